#pragma once

#include "models/import/apply/profilereader.h"

// The ids of imported rows. See "Identity" in import.md.

namespace daybook {

/// Returns the id of the first occurrence of \p entry, before the IdScope of its tracker is applied.
///
/// Do not change the result. Otherwise, earlier imports are not recognized, and deleted entries return.
RecordId rowId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content);
/// Works like rowId(), as if the source had given the row the id \p sourceId, which can be empty.
RecordId rowId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content,
               const QString &sourceId);

/// Works like rowId(), but derives the id from the selected cells, even if the source has given the row an
/// id.
RecordId rowContentId(const ProfileReader &reader, const RowEntry &entry, const RowContent &content);

} // namespace daybook
