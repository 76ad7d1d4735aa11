#pragma once

#include "models/conversion/version2converter.h"
#include "models/import/exports/csvexportparser.h"

#include <QCoreApplication>

namespace daybook {

struct JsonElement;

/// Collects the content of an export of Daybook 2.0 or earlier, and converts it like an old database.
class Version2Export
{
    Q_DECLARE_TR_FUNCTIONS(Version2Export)

public:
    static bool isJson(const QByteArray &head); ///< \p head is the beginning of a file
    static bool isCsv(const Table &table);
    /// Returns \p table with the names under which CsvExportParser finds its times and numbers.
    static Table withCurrentHeader(Table table);

    void add(const JsonElement &element);
    /// Adds \p row of \p table, which comes from withCurrentHeader() and belongs to \p parser.
    void add(const Table &table, const CsvRow &row, CsvExportParser &parser);

    /// The content in the current format.
    struct Content
    {
        QList<Record> definitions;
        QList<ExportedRow> rows;
    };
    /// Converts the content. The numbers of a tracker without a definition in the file get the fields and
    /// units that it has among \p trackers.
    Content convert(const TrackerList &trackers) const;

private:
    /// Describes a tracker as its entries use it.
    struct Usage
    {
        QString key;
        QString name;
        QStringList valueKeys; ///< of the further values
    };

    void addDefinition(const QByteArray &json, qint64 line);
    void addEntry(ImportedEntry entry, const QString &change, qint64 version);
    static std::optional<Tracker> assumedTracker(const Usage &usage, const TrackerList &trackers);
    QList<CarriedRecord> definitionsOfNewTrackers(const TrackerList &trackers) const;

    QList<CarriedRecord> m_definitions;
    QList<ExportedRow> m_rows;     ///< the entries have their old fields
    QMap<QString, Usage> m_usages; ///< by folded key
    QSet<QString> m_definedKeys;   ///< folded
};

} // namespace daybook
