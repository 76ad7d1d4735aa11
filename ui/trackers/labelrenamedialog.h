#pragma once

#include "models/tracker/labelrename.h"
#include "ui/editor/trackerdialog.h"

class QComboBox;
class QFormLayout;
class QLabel;

namespace daybook {

class SuggestionEdit;

/// Asks for a label of one tracker and its new name, and for the budget if two merged labels each have one.
class LabelRenameDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    /// Suggests \p labels and the settingLabels(). \p label is the initial label to rename, and can be empty.
    LabelRenameDialog(const Tracker &tracker, const QStringList &labels, const QString &label,
                      QWidget *parent = nullptr);

    void showError(const Error &error) override;

Q_SIGNALS:
    void renameRequested(const daybook::LabelRename &rename); ///< emitted if the input is valid

private:
    QString budgetText(const Target &budget) const;
    void updateEffect();
    void submit();

    Tracker m_tracker;
    QStringList m_labels;
    QFormLayout *m_form;
    SuggestionEdit *m_from;
    SuggestionEdit *m_to;
    QComboBox *m_budget; ///< the data of each item is a LabelRename::Budget
    QLabel *m_effect;
};

} // namespace daybook
