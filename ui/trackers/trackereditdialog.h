#pragma once

#include "models/tracker/tracker.h"
#include "ui/editor/trackerdialog.h"

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QSpinBox;
class QScrollArea;

namespace daybook {

class DateTimeEdit;
class FlowLayout;
class FormulaEditor;
class ScheduleEdit;
class ValueEdit;
class TrackerFieldsEditor;

/// Edits the definition of a new or existing tracker. At first, it shows the settings that fit the subject or
/// are stored. The others appear after More Options.
///
/// The reminder and the default value of a tracker with portions are its schedule, which only the SetupPanel
/// edits.
class TrackerEditDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    enum class Mode { Create, Edit };

    /// A changed target starts on \p today, and a budget with its period in \p calendar, unless the user
    /// applies it to the past.
    TrackerEditDialog(const Tracker &tracker, Mode mode, Calendar calendar, QDate today,
                      QWidget *parent = nullptr);

    bool hasUnsavedChanges() const { return m_isEdited; }
    void showError(const Error &error) override;

Q_SIGNALS:
    /// Emitted if the input is valid. \p tracker has the id and the record of the initial tracker.
    void saveRequested(const daybook::Tracker &tracker, QDate targetStart);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addNameAndKind();
    void addFieldsAndTarget(Mode mode);
    void addReminder();
    void addGoal();
    void addReminderTime(QTime time);
    void markEdited();
    bool fail(InlineMessage *message, QWidget *control, const QString &text);
    bool applyGoal(Tracker &tracker);
    bool applyReminder(Tracker &tracker);
    void addMoreOptions();
    InlineMessage *addMessageRow(const QString &objectName);
    void updateRows();
    void fitContents();
    QDate targetStart(const Tracker &edited) const;
    bool applyTo(Tracker &tracker);

    Tracker m_tracker;
    Calendar m_calendar;
    QDate m_today;
    bool m_isEdited = false;
    bool m_hadTargetDaysRow = false;
    bool m_isPastChosen = false; ///< the user has clicked `m_appliesToPast`
    bool m_showsAllOptions = false;
    QScrollArea *m_scrollArea = nullptr;
    QFormLayout *m_form = nullptr;
    QLineEdit *m_name = nullptr;
    InlineMessage *m_nameError = nullptr;
    QComboBox *m_color = nullptr;
    QComboBox *m_kind = nullptr;
    QLabel *m_kindNote = nullptr;
    QLayout *m_kindRow = nullptr;
    TrackerFieldsEditor *m_fields = nullptr;
    QLabel *m_targetNote = nullptr;
    QComboBox *m_targetPeriod = nullptr;
    ScheduleEdit *m_targetDays = nullptr;
    InlineMessage *m_targetDaysError = nullptr;
    QSpinBox *m_monthStart = nullptr;
    QWidget *m_goalRow = nullptr;
    ValueEdit *m_goal = nullptr;
    DateTimeEdit *m_goalStart = nullptr;
    InlineMessage *m_goalError = nullptr;
    FormulaEditor *m_formulas = nullptr;
    QLineEdit *m_group = nullptr;
    QCheckBox *m_appliesToPast = nullptr;
    QCheckBox *m_reminder = nullptr;
    QList<DateTimeEdit *> m_reminderTimes;
    FlowLayout *m_reminderRow = nullptr;
    QPushButton *m_addTimeButton = nullptr;
    ScheduleEdit *m_reminderDays = nullptr;
    InlineMessage *m_reminderError = nullptr;
    QLayout *m_defaultValueRow = nullptr;
    QLineEdit *m_defaultValue = nullptr;
    InlineMessage *m_defaultValueError = nullptr;
};

} // namespace daybook
