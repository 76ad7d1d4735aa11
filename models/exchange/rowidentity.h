#pragma once

#include "models/io/profile/profilereader.h"

// The ids of imported rows. See "Identity" in import.md.

namespace daybook {

/// Returns the id of the first occurrence of \p entry, before the IdScope of its tracker is applied.
///
/// Do not change the result. Otherwise, earlier imports are not recognized, and deleted entries return.
RecordId rowId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content,
               bool usesSourceId);

/// Computes the ids that version 1.0 has derived from the rows of one table.
class Version1Ids
{
public:
    explicit Version1Ids(const ProfileReader &reader); ///< \p reader must outlive the object

    /// Call it once for each entry of a series, in the order of the rows.
    RecordId next(const RowEntry &entry, const RowContent &content);

private:
    const ProfileReader &m_reader;
    QStringList m_columnNames;
    QList<int> m_textColumns;
    QHash<RecordId, int> m_occurrences;
};

} // namespace daybook
