#pragma once

#include "sync/record/recordchange.h"

namespace daybook {

class Transaction;
struct StoreContext;

/// Retries the rejected operations that a server with foreign keys may accept after \p changes of its
/// records: the writes that refer to a record that the server has stored, and the deletions of records to
/// which no record refers any longer. The protocol does not name the cause of a rejection, and a needless
/// retry does no harm.
///
/// \returns the records of the retried operations.
Result<QList<RecordId>> retryRelatedRejections(StoreContext &context, Transaction &transaction,
                                               const QList<RecordChange> &changes);

} // namespace daybook
