#pragma once

#include "models/import/suggest/importplan.h"

namespace daybook {

class RecordStore;

/// Returns the profiles in resources/profiles, with translated names for their trackers and fields.
Result<QList<ImportProfile>> shippedProfiles();

/// Returns the profiles in profileCollection(), newest first. Skips those that a newer version has written.
Result<QList<ConfirmedProfile>> confirmedProfiles(const RecordStore &store);
/// Adds \p confirmed, and deletes the earlier profiles for its header and destinations. A record is never
/// edited, so the profiles of two devices cannot conflict.
Result<void> saveProfile(RecordStore &store, const ConfirmedProfile &confirmed);

/// The ids of the trackers from which the user has left out a row, by the rowId() of that row.
using LeftOutRows = QMultiHash<RecordId, RecordId>;

Result<LeftOutRows> leftOutRows(const RecordStore &store);
/// Adds \p rows to profileCollection(), as records that are no valid profiles. Daybook 3.0 ignores them.
Result<void> saveLeftOutRows(RecordStore &store, const LeftOutRows &rows);

} // namespace daybook
