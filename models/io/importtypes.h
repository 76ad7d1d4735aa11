#pragma once

#include "models/io/csvformat.h"
#include "sync/record/recorddetails.h"

namespace daybook {

/// What a person wants of a file with entries: a table, or an export in JSON.
struct ImportRequest
{
    QString path;
    CsvFormat format;           ///< of a table; what is empty is for the file to tell
    bool skipDuplicates = true; ///< leave out entries that are here already
    bool writeEntries = false;  ///< else it is only looked through
    QByteArray pastedText{};    ///< that was pasted, where there is no path
};

/// What came, or would come, of it.
struct ImportReport
{
    bool isWritten = false; ///< else the file was only looked through
    bool isCsv = true;
    CsvFormat format;        ///< of a table, completed; nothing is read while they are not complete
    QStringList columns;     ///< as the file names them
    QString ambiguousNumber; ///< an example of what can be read in two ways; empty where the rules are clear
    QString ambiguousDate;

    qint64 added = 0;
    qint64 changed = 0;    ///< again, as they were before an unsynced change was exported and given up
    qint64 duplicates = 0; ///< left out, since they are here already
    qint64 invalid = 0;
    QList<InvalidRow> invalidRows; ///< the first ones
    QList<EntryFields> preview;    ///< the first entries, as they are stored
    QList<EntryChange> changes;    ///< all that was done, to be taken back
    std::optional<Error> error;    ///< what ended it; what was added before stays

    qint64 importedCount() const { return added + changed; }
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::ImportRequest)
Q_DECLARE_METATYPE(daybook::ImportReport)
