#include "app/server/storage/storedids.h"

namespace daybook::server {
namespace {

constexpr qsizetype uuidBytes = 16;

} // namespace

std::optional<RecordId> unpackRecordId(const QByteArray &stored)
{
    if (stored.size() != uuidBytes)
        return std::nullopt;
    return RecordId(QUuid::fromRfc4122(stored));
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
    if (stored.size() != uuidBytes)
        return stored.trimmed();
    return QUuid::fromRfc4122(stored).toByteArray(QUuid::WithoutBraces);
}

} // namespace daybook::server
