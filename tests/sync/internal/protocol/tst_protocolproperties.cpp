#include "sync/internal/protocol/fingerprint.h"
#include "tests/support/entrygenerators.h"
#include "tests/support/testing.h"

namespace daybook::tst_protocolproperties {

namespace {

QByteArray escapedJsonString(const QString &text)
{
    QByteArray json = "\"";
    for (const QChar unit : text)
        json += "\\u" + QByteArray::number(unit.unicode(), 16).rightJustified(4, '0');
    return json + '"';
}

/// Encodes \p fields differently from Daybook's encoder: with an exponent, another order and fully
/// escaped strings.
QByteArray alternativeEncoding(const EntryFields &fields, int exponent)
{
    const qint64 thousandths = fields.values.first().number.thousandths();
    QByteArray digits = QByteArray::number(thousandths);
    if (thousandths != 0) // JSON does not allow leading zeros.
        digits +=
            exponent < 0 ? QByteArray(-exponent, '0') + 'e' + QByteArray::number(exponent - 3) : ".0E-03";
    return "{ \"fields\":{ \"note\" : " + escapedJsonString(fields.note) +
           ",\"time\":" + escapedJsonString(fields.recordedAt.toString()) +
           ",\"date\":" + escapedJsonString(fields.recordedAt.date().toString(Qt::ISODate)) +
           ",\n\"tracker\":\t" + escapedJsonString(fields.trackerId.toString()) +
           ",\"label\":" + escapedJsonString(fields.label) + ",\"values\":{\"value\":{ \"number\":" + digits +
           "}}},\"\\u0073chemaVersion\":2e0 }\r\n";
}

RecordRequest entryRequest(OperationType type, const RecordId &id, const Fields &fields)
{
    return {type, id, type == OperationType::Delete ? Fields() : fields};
}

QByteArray encode(const RecordRequest &request) { return encodeRecordRequest(request); }

Decoded<RecordRequest> decodeUpdate(const QByteArray &body)
{
    return decodeRecordRequest(entryCollection(), OperationType::Update, body);
}

/// The inputs of a fingerprint.
struct Request
{
    OperationType type = OperationType::Create;
    RecordId id;
    EntryFields fields;

    QByteArray canonicalBytes() const
    {
        return canonicalForm(entryCollection(), entryRequest(type, id, fields));
    }
    QByteArray digest() const { return fingerprint(entryCollection(), entryRequest(type, id, fields)); }
    bool isEquivalentTo(const Request &other) const
    {
        return type == other.type && id == other.id &&
               (type == OperationType::Delete || fields == other.fields);
    }
};

void showValue(const Request &request, std::ostream &out)
{
    out << request.canonicalBytes().toHex().toStdString();
}

/// Draws from few ids and field values, so that equal requests are frequent.
rc::Gen<Request> requests()
{
    const auto id = gen::map(gen::inRange(1, 3), [](int number) {
        return RecordId(QUuid(1, 2, 0x4000, 0x80, 0, 0, 0, 0, 0, 0, static_cast<uchar>(number)));
    });
    return gen::apply(
        [](OperationType type, const RecordId &entry, const EntryFields &fields) {
            return Request{type, entry, fields};
        },
        gen::element(OperationType::Create, OperationType::Update, OperationType::Delete), id,
        similarFields());
}

} // namespace

class TestProtocolProperties : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void requestsRoundTrip();
    void entriesRoundTrip();
    void equalFingerprintsMeanEqualContent();
    void fingerprintIgnoresJsonFormatting();
    void corruptedBodyIsRejectedOrRoundTrips();
};

void TestProtocolProperties::requestsRoundTrip()
{
    const bool holds = rc::check("a create request round-trips", [] {
        const auto id = *arbitraryEntryId();
        const RecordRequest request = entryRequest(OperationType::Create, id, *arbitraryFields());
        const auto decodedRequest =
            decodeRecordRequest(entryCollection(), OperationType::Create, encode(request));
        RC_ASSERT(decodedRequest.has_value());
        RC_ASSERT(*decodedRequest == request);
        RC_ASSERT(encode(*decodedRequest) == encode(request));
    });
    QVERIFY(holds);
}

void TestProtocolProperties::entriesRoundTrip()
{
    const bool holds = rc::check("an entry response round-trips", [] {
        RecordResource entry;
        entry.id = *arbitraryEntryId();
        entry.version = *gen::inRange<qint64>(1, 1'000'000'000'000);
        entry.fields = *arbitraryFields();
        entry.createdAt = (*arbitraryTime()).instant;
        entry.updatedAt = (*arbitraryTime()).instant;
        RC_ASSERT(decodeRecord(entryCollection(), encodeRecord(entry)) == entry);
    });
    QVERIFY(holds);
}

void TestProtocolProperties::equalFingerprintsMeanEqualContent()
{
    const bool holds = rc::check("fingerprints are equal if and only if the stored content is equal", [] {
        const Request a = *requests();
        const Request otherRequest = *requests();
        const Request b{*gen::element(a.type, otherRequest.type), *gen::element(a.id, otherRequest.id),
                        *gen::element(a.fields, otherRequest.fields)};
        RC_CLASSIFY(a.isEquivalentTo(b), "alike");
        RC_ASSERT((a.canonicalBytes() == b.canonicalBytes()) == a.isEquivalentTo(b));
        RC_ASSERT((a.digest() == b.digest()) == a.isEquivalentTo(b));
    });
    QVERIFY(holds);
}

void TestProtocolProperties::fingerprintIgnoresJsonFormatting()
{
    const bool holds = rc::check("JSON formatting does not change the fingerprint", [] {
        const auto id = *arbitraryEntryId();
        const auto fields = *arbitraryFields();
        const auto body = alternativeEncoding(fields, *gen::inRange(-9, 1));
        const auto decodedRequest = decodeUpdate(body);
        RC_LOG() << body.toStdString();
        RC_ASSERT(decodedRequest.has_value());
        const auto &decodedFields = decodedRequest->fields;
        RC_ASSERT(EntryFields::from(decodedFields) == fields);
        RC_ASSERT(fingerprint(entryCollection(), entryRequest(OperationType::Update, id, decodedFields)) ==
                  fingerprint(entryCollection(), entryRequest(OperationType::Update, id, fields)));
    });
    QVERIFY(holds);
}

void TestProtocolProperties::corruptedBodyIsRejectedOrRoundTrips()
{
    const bool holds = rc::check("a body with one changed byte is rejected or round-trips", [] {
        QByteArray body = encode(entryRequest(OperationType::Update, {}, *arbitraryFields()));
        body[*gen::inRange<qsizetype>(0, body.size())] = *gen::arbitrary<char>();
        const auto decodeResult = decodeUpdate(body);
        if (!decodeResult) {
            const int status = decodeResult.error().status();
            RC_ASSERT(status == 400 || status == 422);
            return;
        }
        const auto &request = *decodeResult;
        RC_ASSERT(*decodeUpdate(encode(request)) == request);
    });
    QVERIFY(holds);
}

DAYBOOK_TEST(TestProtocolProperties)

} // namespace daybook::tst_protocolproperties

#include "tst_protocolproperties.moc"
