#pragma once

#include "models/export/formats/exportformat.h"
#include "models/tracker/trackerlist.h"

#include <QSet>

namespace daybook {

/// Formats entries as JSON or CSV. A file consists of header(), the results of format(), and footer().
///
/// A CSV file has only the optional columns that its entries need. Both formats have the definitions of
/// the trackers. See "Import and export" in command-line.md.
class ExportFormatter
{
public:
    enum Content {
        Everything,      ///< includes the definitions of trackers without entries
        Part,            ///< includes only the definitions that the entries use
        UnsyncedChanges, ///< like Part, but each entry also has its change type, error code and version
    };

    ExportFormatter(ExportFormat fileFormat, Content content, TrackerList trackers);

    /// Adds the CSV columns that \p entries need. Pass all entries before calling header().
    void addColumnsFor(const QList<Record> &entries);
    QByteArray header() const;
    QByteArray format(const QList<Record> &entries);
    QByteArray footer() const;

private:
    const Tracker &useTracker(const RecordId &trackerId);
    QByteArrayList encodeDefinitions(const RecordId &trackerId, QSet<RecordId> &encodedIds) const;
    QStringList optionalColumns() const;
    QByteArray toJsonText(const Record &entry, const Tracker &tracker) const;
    QStringList toCells(const Record &entry, const Tracker &tracker);

    ExportFormat m_format;
    Content m_content;
    TrackerList m_trackers;
    QMap<RecordId, Tracker> m_usedTrackers;
    QSet<QString> m_usedFields; ///< names from optionalColumnFields()
    QStringList m_valueKeys;    ///< in the order of the columns
    QStringList m_replacedReadingKeys;
    bool m_hasDefinitionColumn = false;
    QSet<RecordId> m_definedTrackers; ///< those whose definition is in an earlier row
    bool m_isFirst = true;
};

/// Parses one element of the definitions in an export. Fails unless it is a valid record of a tracker, a
/// setting or a rule.
Result<Record> decodeExportedDefinition(const QByteArray &json);

} // namespace daybook
