#include "sync/internal/protocol/jsonreader.h"
#include "sync/internal/protocol/jsonwriter.h"

#include <cstdlib>

using namespace daybook;

/// Checks that accepted JSON survives a write and read round trip unchanged.
extern "C" int LLVMFuzzerTestOneInput(const unsigned char *data, std::size_t size)
{
    const QByteArray text(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    const Decoded<JsonValue> decodedJson = readJson(text);
    if (!decodedJson) {
        if (const int status = decodedJson.error().status(); status != 400 && status != 422)
            std::abort();
        return 0;
    }
    const QByteArray serializedJson = serializeJson(*decodedJson);
    const Decoded<JsonValue> roundTrip = readJson(serializedJson);
    if (!roundTrip || serializeJson(*roundTrip) != serializedJson)
        std::abort();
    return 0;
}
