#include "sync/internal/protocol/jsonreader.h"
#include "sync/internal/protocol/jsonwriter.h"

#include <cstdlib>

using namespace daybook;

/// Checks that accepted JSON survives a write and read round trip unchanged.
extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, std::size_t size)
{
    const QByteArray text(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    const Decoded<JsonValue> decodedJson = readJson(text);
    if (const auto *problem = std::get_if<Problem>(&decodedJson)) {
        if (problem->status() != 400 && problem->status() != 422)
            std::abort();
        return 0;
    }
    const QByteArray serializedJson = serializeJson(std::get<JsonValue>(decodedJson));
    const Decoded<JsonValue> roundTrip = readJson(serializedJson);
    if (!std::holds_alternative<JsonValue>(roundTrip) ||
        serializeJson(std::get<JsonValue>(roundTrip)) != serializedJson)
        std::abort();
    return 0;
}
