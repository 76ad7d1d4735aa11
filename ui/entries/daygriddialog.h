#pragma once

#include "models/calendar/calendar.h"
#include "models/checks/checkedentry.h"
#include "ui/editor/trackerdialog.h"

#include <functional>

class QTableWidget;

namespace daybook {

class DateTimeEdit;
class SuggestionEdit;

/// Adds entries of one tracker in a grid with one row per day. It never changes an existing entry.
///
/// Enter moves to the next day, and from the last day to the accept button. A cell can have all values of its
/// row, such as `120/80 64`.
class DayGridDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    static constexpr int maxDays = 366;
    /// Returns the tracker's newest `limit` entries in a range of days, oldest first.
    using EntryReader = std::function<QList<Entry>(const DateRange &, int limit)>;

    /// Starts with the two weeks that end on \p today.
    DayGridDialog(const Tracker &tracker, const Calendar &calendar, QDate today, EntryReader readEntries,
                  QWidget *parent = nullptr);
    ~DayGridDialog() override;

    void setLabelSuggestions(const QStringList &labels);
    bool hasUnsavedChanges() const { return !m_texts.isEmpty(); }
    void reject() override;

Q_SIGNALS:
    /// Emitted if the input is valid. \p entries is not empty, and is in chronological order.
    void saveRequested(const QList<daybook::CheckedEntry> &entries);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showDays();
    void showRecorded(int row);
    void storeCell(int row, int column);
    int firstInputColumn() const;
    void advance();
    std::nullopt_t showCellError(QDate day, int column, const QString &text);
    std::optional<EntryFields> readDay(QDate day);
    std::optional<CheckedEntry> checkDay(const EntryFields &draft, const AdjacentEntries &adjacent);
    std::optional<QList<CheckedEntry>> checkDays(const QList<EntryFields> &drafts);
    void save();

    Tracker m_tracker;
    QList<TrackerField> m_fields; ///< by column; the note and the existing entries follow
    Calendar m_calendar;
    QDate m_today;
    EntryReader m_readEntries;
    QDate m_firstDay;                 ///< of the first row
    QMap<QDate, QStringList> m_texts; ///< by column; only the days with input
    QList<EntryFields> m_questioned;  ///< the drafts about which the user was asked
    DateTimeEdit *m_from;
    DateTimeEdit *m_time;
    SuggestionEdit *m_label;
    QTableWidget *m_table;
};

} // namespace daybook
