#include "models/entry/importedid.h"

#include "sync/internal/textsearch.h"

#include <QCryptographicHash>

namespace daybook {

IdScope::IdScope(const RecordId &trackerId) : m_mask(trackerId.uuid().toRfc4122().last(8)) {}

IdScope::IdScope(const QString &name)
    : m_mask(QCryptographicHash::hash(foldCase(name).toUtf8(), QCryptographicHash::Sha256))
{
}

RecordId IdScope::apply(const RecordId &id) const
{
    constexpr uint nonVariantBits = 0x3f; // RFC 9562, section 4.1
    QUuid uuid = id.uuid();
    for (int i = 0; uchar & byte : uuid.data4) {
        const uint changeableBits = i == 0 ? nonVariantBits : 0xffU;
        byte ^= uchar(uchar(m_mask[i]) & changeableBits);
        ++i;
    }
    return RecordId(uuid);
}

} // namespace daybook
