#include "sync/internal/protocol/fingerprint.h"
#include "tests/support/testcollections.h"

#include <cstdlib>

using namespace daybook;

namespace {

void checkRoundTrip(const Collection &collection, const QByteArray &body)
{
    const Decoded<RecordRequest> request = decodeRecordRequest(collection, OperationType::Create, body);
    if (!request || checkRecordRequest(collection, *request))
        return;
    const Decoded<RecordRequest> copy =
        decodeRecordRequest(collection, OperationType::Create, encodeRecordRequest(*request));
    if (!copy || *copy != *request || fingerprint(collection, *copy) != fingerprint(collection, *request))
        std::abort();
}

} // namespace

/// Checks that an accepted request keeps its content and fingerprint after it is encoded and decoded again.
extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, std::size_t size)
{
    const QByteArray body(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    for (const Collection &collection : entryAndTaskSchema().collections)
        checkRoundTrip(collection, body);
    return 0;
}
