#pragma once

#include "models/io/timeresolver.h"
#include "models/tracker/trackerlist.h"

#include <QCoreApplication>

namespace daybook {

/// Formats entries as CSV for a spreadsheet: the date, the time, the tracker, one column per field, and the
/// texts. Dates, numbers and the separator follow a locale. Values are in their display units.
class SpreadsheetFormatter
{
    Q_DECLARE_TR_FUNCTIONS(SpreadsheetFormatter)

public:
    SpreadsheetFormatter(TrackerList trackers, const QLocale &locale);

    /// Adds the columns that \p entries need. Pass all entries before calling header().
    void addColumnsFor(const QList<Record> &entries);
    QByteArray header() const;
    QByteArray format(const QList<Record> &entries) const;

private:
    /// Returns the titles and the texts of the values of \p entry.
    QList<std::pair<QString, QString>> valuesOf(const EntryFields &entry) const;
    QString zoneOf(const OffsetDateTime &time) const;
    QByteArray toLine(const QStringList &cells) const;

    TrackerList m_trackers;
    QLocale m_locale;
    QLatin1Char m_separator;
    QString m_dateFormat;
    QStringList m_valueTitles;
    QStringList m_textFields;
    bool m_hasZoneColumn = false;
    mutable TimeResolver m_localZone;
};

} // namespace daybook
