#pragma once

#include "models/tracker/tracker.h"
#include "ui/trackers/trackerdialog.h"

#include <array>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QScrollArea;

namespace daybook {

class DateTimeEdit;
class TrackerFieldsEditor;

/// Edits the definition of a new or existing tracker. Rarely needed options appear after More Options.
class TrackerEditDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    /// A changed target starts on \p today, unless the user applies it to the past.
    TrackerEditDialog(const Tracker &tracker, bool isNew, QDate today, QWidget *parent = nullptr);

    bool hasUnsavedChanges() const { return m_isEdited; }
    void showError(const Error &error) override;

Q_SIGNALS:
    /// Emitted if the input is valid. \p tracker has the key and the record of the initial tracker.
    void saveRequested(const daybook::Tracker &tracker, QDate targetStart);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addNameAndKind();
    void addFieldsAndTarget(bool isNew);
    void addReminder();
    void addMoreOptions();
    InlineMessage *addMessageRow(const QString &objectName);
    void updateRows();
    void fitContents();
    void save();

    Tracker m_tracker;
    QDate m_today;
    bool m_isEdited = false;
    QScrollArea *m_scrollArea;
    QFormLayout *m_form = nullptr;
    QLineEdit *m_name = nullptr;
    InlineMessage *m_nameError = nullptr;
    QComboBox *m_color = nullptr;
    QComboBox *m_kind = nullptr;
    QLabel *m_kindNote = nullptr;
    TrackerFieldsEditor *m_fields = nullptr;
    QLabel *m_targetNote = nullptr;
    QComboBox *m_targetPeriod = nullptr;
    QCheckBox *m_appliesToPast = nullptr;
    QCheckBox *m_reminder = nullptr;
    DateTimeEdit *m_reminderTime = nullptr;
    QWidget *m_weekdayRow = nullptr;
    std::array<QCheckBox *, 7> m_weekdays{}; ///< Monday first
    InlineMessage *m_reminderError = nullptr;
    QLineEdit *m_defaultValue = nullptr;
    InlineMessage *m_defaultValueError = nullptr;
};

} // namespace daybook
