#pragma once

#include "models/import/types/importtypes.h"

#include <QWidget>

class QCheckBox;

namespace daybook {

class SuggestionEdit;

/// Lets the user label the selected rows of an import, mark them as transfers, or leave them out.
class RowChoiceBar final : public QWidget
{
    Q_OBJECT

public:
    struct Row
    {
        PreviewRow source;
        EntryFields entry;
        bool isPayment = false;
    };

    explicit RowChoiceBar(QWidget *parent = nullptr);

    /// Shows the state of the selected \p rows. The controls are disabled if there are none.
    void setRows(const QList<Row> &rows);
    void setLabels(const QStringList &labels); ///< sets the completions

Q_SIGNALS:
    void changeChosen(const ImportOptions &change);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void choose(const RowChoice &choice);

    QList<Row> m_rows;
    QString m_shownLabel;
    SuggestionEdit *m_label;
    QCheckBox *m_transfer;
    QCheckBox *m_leaveOut;
};

} // namespace daybook
