#pragma once

#include "models/query/entryorder.h"
#include "models/subjects/subject.h"
#include "models/tracker/calculator.h"
#include "models/tracker/trackerlist.h"

#include <QCoreApplication>
#include <QLocale>

namespace daybook {

/// Formats the value of \p field in \p entry without its unit, unless it cannot be converted. A meter
/// replacement has both readings, as in `5550 → 3`. Returns an empty string if the value is absent.
QString readingText(const Tracker &tracker, const TrackerField &field, const EntryFields &entry,
                    const QLocale &locale);
/// Joins the readingText() of all visible fields with their units.
QString readingsText(const Tracker &tracker, const EntryFields &entry, const QLocale &locale);

/// Returns a text such as `Pulse: 64` for each value of \p entry that readingsText() omits.
QStringList otherValueTexts(const Tracker &tracker, const EntryFields &entry, const QLocale &locale);

/// Describes the columns of EntryTableModel, and formats their cells.
class EntryColumns
{
    Q_DECLARE_TR_FUNCTIONS(EntryColumns)

public:
    /// Describes a table of all trackers, or of the tracker \p trackerId if it is set.
    explicit EntryColumns(TrackerList trackers = {}, const std::optional<RecordId> &trackerId = {},
                          Calendar calendar = Calendar());

    const TrackerList &trackers() const { return m_trackers; }
    const std::optional<Tracker> &tracker() const { return m_tracker; } ///< empty for all trackers
    const Calendar &calendar() const { return m_calendar; }
    bool isMainlyNote() const { return m_tracker && traitsOf(*m_tracker).isMainlyNote; }

    /// Returns false if \p entry belongs to another tracker than tracker().
    bool appliesTo(const EntryFields &entry) const;

    /// Returns the number of columns that every table has. The columns of further values follow them.
    static int commonCount();
    int count() const;
    /// Returns true if \p column holds the numbers of one tracker field.
    bool isNumeric(int column) const { return trackerField(column) != nullptr; }
    /// Returns true if \p column shows RowFigures. Its texts are empty, because they need other entries.
    bool isRowFigure(int column) const { return column >= count() - m_rowFigureFields.size(); }
    QString title(int column) const;
    /// Returns the title with the unit of a numeric column.
    QString fullTitle(int column) const;
    Qt::Alignment alignment(int column) const;
    EntryOrder order(int column, Qt::SortOrder direction) const;

    /// Returns the single-line text of a cell. The badge column is empty, because the view provides its text.
    QString text(int column, const EntryFields &entry, QDate today) const;
    /// Returns the unabridged text of a cell: the date with its year, the time with its date, values with
    /// their units and their relation to the target, and text with its line breaks.
    QString fullText(int column, const EntryFields &entry) const;
    /// Returns -1 or 1 if a value in the cell is below or above the target of a measurement, and 0 otherwise.
    int compareWithTarget(int column, const EntryFields &entry) const;

    /// Returns the field that \p column shows in the table of one tracker, or null.
    const TrackerField *trackerField(int column) const;

private:
    int compareWithTarget(const Tracker &tracker, const TrackerField &field, const EntryFields &entry) const;
    QString noteText(const EntryFields &entry) const;
    Tracker trackerOf(const EntryFields &entry) const;
    QList<TrackerField> fieldsIn(int column, const Tracker &tracker) const;
    QString describeValues(int column, const EntryFields &entry) const;

    TrackerList m_trackers;
    std::optional<Tracker> m_tracker;
    QList<TrackerField> m_fields; ///< the visible and calculated fields of m_tracker, then m_rowFigureFields
    QList<TrackerField> m_rowFigureFields;
    QMap<QString, Calculator> m_calculators; ///< by field key
    Calendar m_calendar;
};

} // namespace daybook
