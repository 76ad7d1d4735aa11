#include "app/server/storage/storedids.h"

namespace daybook::server {
namespace {

constexpr qsizetype uuidBytes = 16;

} // namespace

std::optional<RecordId> unpackRecordId(const QByteArray &stored)
{
    return stored.size() == uuidBytes ? std::optional(RecordId(QUuid::fromRfc4122(stored))) : std::nullopt;
}

QByteArray packKey(const QByteArray &key)
{
    const QUuid uuid = QUuid::fromString(QLatin1StringView(key));
    if (uuid.toByteArray(QUuid::WithoutBraces) == key)
        return uuid.toRfc4122();
    return key.size() == uuidBytes ? key + ' ' : key;
}

QByteArray unpackKey(const QByteArray &stored)
{
    return stored.size() == uuidBytes ? QUuid::fromRfc4122(stored).toByteArray(QUuid::WithoutBraces)
                                      : stored.trimmed();
}

} // namespace daybook::server
