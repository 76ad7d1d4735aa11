#pragma once

#include "sync/server/common/request.h"
#include "sync/server/storage/transactionexecutor.h"

namespace daybook {

/// Answers a request within one transaction.
using Handler = std::function<ServerReply(StorageTransaction &)>;

/// The work whose reply goes to \p done when the transaction has ended.
Storage::Work workFor(Handler handler, ReplyHandler done);

/// The reply where the storage did not do what was asked of it.
ServerReply notDone(Storage::Outcome outcome);

} // namespace daybook
