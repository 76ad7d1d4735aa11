#include "sync/protocol/fingerprint.h"
#include "sync/protocol/messages.h"

#include <cstdlib>

using namespace daybook;

namespace {

QByteArray fingerprintOf(const EntryRequest &request)
{
    return fingerprint(OperationType::CreateEntry, request.clientEntryId, &request.fields);
}

} // namespace

/// Checks that an accepted request keeps its content and fingerprint after it is encoded and decoded again.
extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, std::size_t size)
{
    const QByteArray body(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    const Decoded<EntryRequest> decodedRequest = decodeCreateEntry(body);
    const auto *request = std::get_if<EntryRequest>(&decodedRequest);
    if (request == nullptr)
        return 0;
    const Decoded<EntryRequest> roundTrip =
        decodeCreateEntry(encodeCreateEntry(request->clientEntryId, request->fields));
    if (!std::holds_alternative<EntryRequest>(roundTrip) ||
        fingerprintOf(std::get<EntryRequest>(roundTrip)) != fingerprintOf(*request) ||
        std::get<EntryRequest>(roundTrip) != *request)
        std::abort();
    return 0;
}
