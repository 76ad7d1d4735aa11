#include "sync/protocol/fingerprint.h"

#include "sync/protocol/fieldcodec.h"
#include "sync/protocol/flatformat.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <limits>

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

void appendTopLevelField(QByteArray &bytes, const Field &spec, const Fields &fields)
{
    if (omitsDecimal(spec, fields)) // No Decimal has this value.
        appendBigEndian(bytes, std::numeric_limits<qint64>::min());
    else if (spec.type == Field::Decimal)
        appendBigEndian(bytes, fields.get<Decimal>(spec.name).thousandths());
    else if (spec.type == Field::DateTime)
        appendBigEndian(bytes, toEpochMilliseconds(fields.get<OffsetDateTime>(spec.name).instant));
    else
        appendWithLength(bytes, fields.get<QString>(spec.name).toUtf8());
}

} // namespace

QByteArray canonicalForm(const Collection &collection, const RecordRequest &request)
{
    const bool isNested = request.schemaVersion != flatSchemaVersion;
    QByteArray bytes = QByteArrayLiteral("daybook-fingerprint");
    appendBigEndian(bytes, static_cast<quint8>(request.schemaVersion));
    appendBigEndian(bytes, static_cast<quint8>(request.type));
    bytes += request.id.uuid().toRfc4122();
    if (isNested)
        appendWithLength(bytes, collection.name.toUtf8());
    if (request.type == OperationType::Delete)
        return bytes;
    for (const QString &name : flatFieldNames(collection))
        appendTopLevelField(bytes, *collection.field(name), request.fields);
    if (isNested)
        appendWithLength(bytes, encodeFields(nestedFields(collection, request.fields)));
    return bytes;
}

QByteArray fingerprint(const Collection &collection, const RecordRequest &request)
{
    return QCryptographicHash::hash(canonicalForm(collection, request), QCryptographicHash::Sha256);
}

} // namespace daybook
