#include "sync/core/ids.h"

#include "sync/core/clock.h"
#include "sync/core/random.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <array>

namespace daybook {

namespace {

constexpr qsizetype uuidTextLength = 36;

/// Returns a UUID of \p version with the remaining bits taken from \p high and \p low.
QUuid makeUuid(uchar version, quint64 high, quint64 low)
{
    std::array<uchar, 16> bytes{};
    qToBigEndian(high, bytes.data());
    qToBigEndian(low, bytes.data() + 8);
    bytes[6] = static_cast<uchar>((bytes[6] & 0x0FU) | (uint{version} << 4U));
    bytes[8] = static_cast<uchar>((bytes[8] & 0x3FU) | 0x80U); // variant of RFC 9562
    return QUuid::fromRfc4122(QByteArrayView(bytes.data(), static_cast<qsizetype>(bytes.size())));
}

} // namespace

template<typename Tag>
UuidId<Tag> UuidId<Tag>::random(Random &random)
{
    const quint64 high = random.next64();
    return UuidId(makeUuid(4, high, random.next64()));
}

template<typename Tag>
UuidId<Tag> UuidId<Tag>::timeOrdered(Random &random, Instant now, const UuidId &previous)
{
    const auto time = static_cast<quint64>(toEpochMilliseconds(now));
    const quint64 high = (time << 16U) | (random.next64() & 0xFFFFU);
    const quint64 low = random.next64();
    const QUuid &last = previous.uuid();
    if (previous.isNull() || ((quint64{last.data1} << 16U) | last.data2) != time)
        return UuidId(makeUuid(7, high, low));
    const quint64 increment = 1 + (low & 0xFF'FFFFU);
    return UuidId(makeUuid(7, (time << 16U) | last.data3, qFromBigEndian<quint64>(last.data4) + increment));
}

template<typename Tag>
UuidId<Tag> UuidId<Tag>::derived(Instant time, const QByteArray &content)
{
    const QByteArray hash = QCryptographicHash::hash(content, QCryptographicHash::Sha256);
    const quint64 high =
        (static_cast<quint64>(toEpochMilliseconds(time)) << 16U) | qFromBigEndian<quint16>(hash.constData());
    return UuidId(makeUuid(8, high, qFromBigEndian<quint64>(hash.constData() + 2)));
}

template<typename Tag>
std::optional<UuidId<Tag>> UuidId<Tag>::fromString(QStringView text)
{
    if (text.size() != uuidTextLength)
        return std::nullopt;
    const QUuid uuid = QUuid::fromString(text);
    if (uuid.isNull())
        return std::nullopt;
    return UuidId(uuid);
}

template DAYBOOKSYNC_EXPORT RecordId UuidId<RecordIdTag>::random(Random &);
template DAYBOOKSYNC_EXPORT RecordId UuidId<RecordIdTag>::timeOrdered(Random &, Instant, const RecordId &);
template DAYBOOKSYNC_EXPORT RecordId UuidId<RecordIdTag>::derived(Instant, const QByteArray &);
template DAYBOOKSYNC_EXPORT std::optional<RecordId> UuidId<RecordIdTag>::fromString(QStringView);
template DAYBOOKSYNC_EXPORT OperationId UuidId<OperationIdTag>::random(Random &);
template DAYBOOKSYNC_EXPORT OperationId UuidId<OperationIdTag>::timeOrdered(Random &, Instant,
                                                                            const OperationId &);
template DAYBOOKSYNC_EXPORT OperationId UuidId<OperationIdTag>::derived(Instant, const QByteArray &);
template DAYBOOKSYNC_EXPORT std::optional<OperationId> UuidId<OperationIdTag>::fromString(QStringView);

} // namespace daybook
