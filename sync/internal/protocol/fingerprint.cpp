#include "sync/internal/protocol/fingerprint.h"

#include "sync/internal/protocol/fieldcodec.h"
#include "sync/record/fieldsjson.h"

#include <QCryptographicHash>
#include <QtEndian>

namespace daybook {

namespace {

template<typename Integer>
void appendBigEndian(QByteArray &bytes, Integer value)
{
    const Integer bigEndian = qToBigEndian(value);
    bytes.append(reinterpret_cast<const char *>(&bigEndian), sizeof bigEndian);
}

void appendWithLength(QByteArray &bytes, const QByteArray &part)
{
    appendBigEndian(bytes, static_cast<quint32>(part.size()));
    bytes += part;
}

} // namespace

QByteArray canonicalForm(const Collection &collection, const RecordRequest &request)
{
    QByteArray bytes = QByteArrayLiteral("daybook-fingerprint");
    appendBigEndian(bytes, static_cast<quint8>(recordSchemaVersion));
    appendBigEndian(bytes, static_cast<quint8>(request.type));
    bytes += request.id.uuid().toRfc4122();
    appendWithLength(bytes, collection.name.toUtf8());
    if (request.type != OperationType::Delete)
        appendWithLength(bytes, encodeFields(request.fields));
    return bytes;
}

QByteArray fingerprint(const Collection &collection, const RecordRequest &request)
{
    return QCryptographicHash::hash(canonicalForm(collection, request), QCryptographicHash::Sha256);
}

} // namespace daybook
