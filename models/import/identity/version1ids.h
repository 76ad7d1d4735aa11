#pragma once

#include "models/import/apply/profilereader.h"

namespace daybook {

/// Derives the ids that Daybook 1.0 gave to imported rows, so that the rows deleted since then stay deleted.
class Version1Ids
{
public:
    explicit Version1Ids(const ProfileReader &reader); ///< \p reader must outlive the object

    /// Returns true if version 1.0 may have imported rows into the tracker \p trackerId.
    static bool appliesTo(const RecordId &trackerId);
    /// Returns the id of \p entry. Call it once for each entry of a series, in the order of the rows.
    RecordId next(const RowEntry &entry, const RowContent &content);

private:
    const ProfileReader &m_reader;
    QStringList m_columnNames;
    QList<int> m_textColumns;
    QHash<RecordId, int> m_occurrences;
};

} // namespace daybook
