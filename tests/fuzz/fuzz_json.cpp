#include "sync/protocol/json/jsonreader.h"
#include "sync/protocol/json/jsonwriter.h"

#include <cstdlib>

using namespace daybook;

/// Checks that accepted JSON survives a write and read round trip unchanged.
extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, std::size_t size)
{
    const QByteArray text(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    const Decoded<JsonValue> decoded = readJson(text);
    if (const auto *problem = std::get_if<Problem>(&decoded)) {
        if (problem->status() != 400 && problem->status() != 422)
            std::abort();
        return 0;
    }
    const QByteArray written = serializeJson(std::get<JsonValue>(decoded));
    const Decoded<JsonValue> roundTrip = readJson(written);
    if (!std::holds_alternative<JsonValue>(roundTrip) ||
        serializeJson(std::get<JsonValue>(roundTrip)) != written)
        std::abort();
    return 0;
}
