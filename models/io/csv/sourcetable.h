#pragma once

#include "models/io/vocabulary.h"

#include <DaybookSync/Record>

// The values that TableReader has read from a table, before they are divided into entries.

namespace daybook {

/// One quantity that a table records. Usually, it corresponds to one column.
struct SourceMeasurement
{
    QString name;
    QString sourceName; ///< the folded name of the column, which is the same in every language of the UI
    Phrase phrase;      ///< the terms that describe the measurement
    QString unit = {};  ///< the unit of most values
    bool isMoney = false;
    bool hasCents = false;
    QString key = {}; ///< for a further value in Daybook's format, the key in EntryFields::values
};

struct SourceValue
{
    Decimal number; ///< in hours if it is a duration
    QString unit = {};
    bool isDuration = false;
    bool isNegated = false; ///< the sign comes from another column or row, and is not part of the derived id
};

struct SourceRow
{
    qint64 line = 0;
    Instant clockTime = {}; ///< the date and time as written; see TimeResolver
    OffsetDateTime recordedAt = {};
    QString series = {};                           ///< from the Tracker column
    QList<std::optional<SourceValue>> values = {}; ///< in the order of SourceTable::measurements
    Fields textFields = {};                        ///< the note and the additional fields
    QString text = {}; ///< all cells that identify the row, except for numbers and times
    std::optional<RecordId> exportedId = {};
    std::optional<qint64> baseVersion = {}; ///< see ImportedEntry::baseVersion
};

struct SourceTable
{
    QList<SourceMeasurement> measurements;
    QList<SourceRow> rows;
    bool isDaybookFormat = false;
    bool hasTrackerNames = true; ///< see MappedTable::hasTrackerNames
    bool hasTrackerKeys = false; ///< SourceRow::series is a Tracker::key instead of a name
};

} // namespace daybook
