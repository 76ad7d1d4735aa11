#pragma once

#include "models/calendar/timeresolver.h"
#include "models/tracker/trackerlist.h"

namespace daybook {

/// Formats entries as CSV for a spreadsheet: the date, the time, the tracker, one column per field, and the
/// texts. Dates and numbers follow a locale. Values are in their display units. A value that cannot be
/// converted is in a column for its own unit.
class SpreadsheetFormatter
{
public:
    SpreadsheetFormatter(TrackerList trackers, const QLocale &locale, QLatin1Char separator);

    /// Returns \p entries with a header, separated by tabs and with dates in ISO 8601.
    static QString clipboardText(const QList<Entry> &entries, const TrackerList &trackers,
                                 const QLocale &locale);

    /// Adds the columns that \p entries need. Pass all entries before calling header().
    void addColumnsFor(const QList<Record> &entries);
    QByteArray header() const;
    QByteArray format(const QList<Record> &entries) const;

private:
    /// Returns the titles and the texts of the values of \p entry.
    QList<std::pair<QString, QString>> valuesOf(const EntryFields &entry) const;
    QString cellText(TrackerField field, const Rational &number) const;
    QString zoneOf(const EntryTime &recordedAt) const;

    TrackerList m_trackers;
    QLocale m_locale;
    QLatin1Char m_separator;
    QString m_dateFormat;
    bool m_keepsMilliseconds = false;
    QStringList m_valueTitles;
    QStringList m_textFields;
    bool m_hasPartsColumn = false;
    bool m_hasZoneColumn = false;
    mutable TimeResolver m_localZone;
};

} // namespace daybook
