#pragma once

#include "models/io/csvformat.h"
#include "sync/record/recorddetails.h"

namespace daybook {

/// What a person wants of a file with entries: a table, or an export in JSON.
struct ImportRequest
{
    QString path;
    CsvRules rules;         ///< of a table; what is empty is for the file to tell
    bool skipsKnown = true; ///< leave out entries that are here already
    bool writes = false;    ///< else it is only looked through
    QByteArray text{};      ///< that was pasted, where there is no path
};

/// What came, or would come, of it.
struct ImportReport
{
    bool isWritten = false; ///< else the file was only looked through
    bool isTable = true;
    CsvRules rules;         ///< of a table, completed; nothing is read while they are not complete
    QStringList columns;    ///< as the file names them
    QString doubtfulNumber; ///< an example of what can be read in two ways; empty where the rules are clear
    QString doubtfulDate;

    qint64 added = 0;
    qint64 changed = 0; ///< again, as they were before an unsynced change was exported and given up
    qint64 known = 0;   ///< left out, since they are here already
    qint64 bad = 0;
    QList<BadRow> badRows;      ///< the first ones
    QList<EntryFields> first;   ///< the first entries, as they are stored
    QList<EntryChange> changes; ///< all that was done, to be taken back
    std::optional<Error> error; ///< what ended it; what was added before stays

    qint64 taken() const { return added + changed; }
};

} // namespace daybook

Q_DECLARE_METATYPE(daybook::ImportRequest)
Q_DECLARE_METATYPE(daybook::ImportReport)
