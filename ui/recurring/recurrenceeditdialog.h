#pragma once

#include "models/tracker/trackerlist.h"
#include "ui/editor/trackerdialog.h"

class QLabel;

namespace daybook {

class DateTimeEdit;
class EntryInputs;
class ScheduleEdit;

/// Edits one Recurrence.
class RecurrenceEditDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    /// Edits \p rule, which belongs to \p tracker, or a new rule without an id if it is empty.
    RecurrenceEditDialog(const Tracker &tracker, const TrackerList &trackers,
                         const std::optional<Recurrence> &rule, QDate today, QWidget *parent = nullptr);

    void setLabelSuggestions(const QStringList &labels);

Q_SIGNALS:
    void saveRequested(const daybook::Recurrence &rule); ///< emitted if the input is valid

private:
    std::optional<Recurrence> scheduledRule(const EntryFields &entry) const;
    void updatePreview();
    void save();

    Recurrence m_rule;       ///< a new rule has no terms
    Recurrence::Term m_term; ///< the initial content of the form
    QDate m_today;
    EntryInputs *m_inputs;
    QLineEdit *m_note;
    ScheduleEdit *m_schedule;
    DateTimeEdit *m_from;
    DateTimeEdit *m_until;
    QLabel *m_preview;
};

} // namespace daybook
