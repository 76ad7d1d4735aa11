#include "sync/network/requestbuilder.h"
#include "sync/network/responseclassifier.h"
#include "sync/storage/queue/payload.h"
#include "tests/support/batchreply.h"
#include "tests/support/testcollections.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"

namespace daybook::tst_responsevalidation {

using namespace std::chrono_literals;
using Kind = ClassifiedResponse::Kind;

namespace {

constexpr OperationType create = OperationType::Create;
constexpr OperationType update = OperationType::Update;
constexpr OperationType deletion = OperationType::Delete;

constexpr Instant now = fromEpochMilliseconds(1'768'291'200'000);
constexpr qint64 baseVersion = 3;
/// A restored server continues with versions derived from the time of the restore.
constexpr qint64 restoredVersion = 1'768'291'200;
const RecordId entryId = *RecordId::fromString(u"11111111-1111-4111-8111-111111111111");
const RecordId otherId = *RecordId::fromString(u"22222222-2222-4222-8222-222222222222");

EntryFields sentFields() { return fieldsWith(70, QStringLiteral("note")); }

Operation sentOperation(OperationType type, quint64 seed = 1)
{
    SeededRandom random(seed);
    return makeOperation(entryCollection(), type, entryId,
                         type == deletion ? std::nullopt : std::optional<Fields>(sentFields()),
                         type == create ? std::nullopt : std::optional(baseVersion), {}, random, now);
}

Operation operationFor(const Collection &collection, OperationType type, const Fields &fields)
{
    SeededRandom random(1);
    return makeOperation(collection, type, entryId, type == deletion ? std::nullopt : std::optional(fields),
                         type == create ? std::nullopt : std::optional(baseVersion), {}, random, now);
}

EntryFields labeledFields(const char *label)
{
    EntryFields fields = sentFields();
    fields.label = QString::fromLatin1(label);
    return fields;
}

struct Success
{
    int status = 200;
    qint64 version = baseVersion + 1;
    Fields fields = sentFields();
    RecordId id = entryId;
    bool isReplay = false;
    QByteArray tagPrefix = {};
};

TransportReply success(const Success &response)
{
    const RecordResource entry{response.id, response.version, response.fields, now, now};
    return serverReply(response.status, response.status == 204 ? QByteArray() : encodeRecord(entry),
                       {{"ETag", response.tagPrefix + versionTag(response.version)},
                        {header::idempotentReplayed, response.isReplay ? "true" : "false"}});
}

TransportReply rejection(ProblemCode code, qint64 version, bool isDeleted)
{
    Problem problem{code};
    problem.current = CurrentRecord{entryId, version, isDeleted, sentFields(), now, now};
    return serverReply(problem.status(), encodeProblem(problem));
}

TransportReply unknownError(int status, bool isRetryable)
{
    TransportReply reply = problemReply(status, "FUTURE_ERROR");
    if (isRetryable)
        reply.body.replace("false", "true");
    return reply;
}

void addColumns()
{
    QTest::addColumn<OperationType>("type");
    QTest::addColumn<TransportReply>("reply");
    QTest::addColumn<Kind>("kind");
}

void addRow(const QByteArray &tag, OperationType type, const TransportReply &reply, Kind kind)
{
    QTest::addRow("%s %s", name(type).latin1(), tag.constData()) << type << reply << kind;
}

/// Classifies the response of the current row to \p operation, both alone and as a batch result.
void verifyClassification(const Operation &operation)
{
    QFETCH(const TransportReply, reply);
    QFETCH(const Kind, kind);
    QList<Lease> leases(2);
    leases[0].operation = operation;
    leases[1].operation = sentOperation(create, 2);
    QCOMPARE(classifyResponse(leases[0].operation, reply, now).kind, kind);

    const TransportReply batch =
        batchReply(batchRequest({}, leases, {}), [&](const TransportRequest &request) {
            const bool isFirst =
                request.header(header::idempotencyKey) == leases[0].operation.id.toString().toLatin1();
            return isFirst ? reply : success({.status = 201});
        });
    const QList<ClassifiedResponse> responses = classifyBatch(leases, batch, now);
    QCOMPARE(responses[0].kind, kind);
    QCOMPARE(responses[1].kind, Kind::Acknowledged);
}

void verifyClassification()
{
    QFETCH(const OperationType, type);
    verifyClassification(sentOperation(type));
}

} // namespace

class TestResponseValidation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void validatesMinimalResult()
    {
        const Operation operation = sentOperation(update);
        const QByteArray fingerprint = operation.fingerprint.first(shortFingerprintBytes);
        const auto classify = [&](int status, qint64 version, const QByteArray &echoed) {
            const BatchConfirmation confirmation{version, 42, echoed};
            const QByteArray body =
                encodeBatchResults({{operation.id.toString(), status, {}, {}, confirmation}});
            return classifyBatch({{operation}}, serverReply(200, body), now).first();
        };
        const ClassifiedResponse valid = classify(200, baseVersion + 1, fingerprint);
        QCOMPARE(valid.kind, Kind::Acknowledged);
        QCOMPARE(valid.serverState, (ServerState{baseVersion + 1, sentFields(), false}));
        QCOMPARE(valid.changeNumber, 42);
        for (const ClassifiedResponse &invalid :
             {classify(201, baseVersion + 1, fingerprint), classify(200, baseVersion, fingerprint),
              classify(200, baseVersion + 1, "12345678"), classify(200, baseVersion + 1, {})}) {
            QCOMPARE(invalid.kind, Kind::Unexpected);
            QCOMPARE(invalid.changeNumber, 0);
        }
    }

    void rejectsMismatchedResponse_data()
    {
        addColumns();
        const auto row = [](const QByteArray &tag, OperationType type, const TransportReply &reply) {
            addRow(tag, type, reply, Kind::Unexpected);
        };
        row("base version", update, success({.version = baseVersion}));
        row("older version", update, success({.version = 1}));
        row("replayed base version", update, success({.version = baseVersion, .isReplay = true}));
        row("base version", deletion, success({.status = 204, .version = baseVersion}));
        row("201", update, success({.status = 201}));

        const Fields invalid = withField(sentFields(), "note", true);
        TransportReply deleted = success({});
        deleted.body.insert(1, "\"deleted\":true,");
        for (const OperationType type : {create, update}) {
            row("202", type, success({.status = 202}));
            row("other entry", type, success({.id = otherId}));
            row("deleted", type, deleted);
            row("blank but not replayed", type, success({.fields = {}}));
            row("wrong type", type, success({.fields = invalid}));
            row("replayed wrong type", type, success({.fields = invalid, .isReplay = true}));
        }
        row("410 with a live entry", deletion, rejection(ProblemCode::EntryDeleted, 4, false));
        row("404 with a live entry", deletion, rejection(ProblemCode::EntryNotFound, 4, false));
        row("412", create, rejection(ProblemCode::VersionConflict, 4, false));
        row("id taken", update, rejection(ProblemCode::ClientEntryIdTaken, 4, false));
        addRow("older entry", update, rejection(ProblemCode::VersionConflict, 1, false), Kind::Unexpected);
        addRow("older tombstone", deletion, rejection(ProblemCode::EntryDeleted, 2, true), Kind::Unexpected);
    }
    void rejectsMismatchedResponse() { verifyClassification(); }

    void acceptsReplaysAndRestoredVersions_data()
    {
        addColumns();
        EntryFields inUtc = sentFields();
        inUtc.recordedAt = OffsetDateTime{now, {}};
        addRow("exists with another offset", create, success({.fields = inUtc}), Kind::Acknowledged);
        addRow("replay", update, success({.isReplay = true}), Kind::Acknowledged);
        addRow("blank replay", update, success({.fields = {}, .isReplay = true}), Kind::Acknowledged);
        addRow("restored", create, success({.status = 201, .version = restoredVersion}), Kind::Acknowledged);
        addRow("restored", update, success({.version = restoredVersion}), Kind::Acknowledged);
        addRow("restored", deletion, success({.status = 204, .version = restoredVersion}),
               Kind::Acknowledged);
        addRow("blank conflict", update, rejection(ProblemCode::VersionConflict, 4, true), Kind::Conflict);
    }
    void acceptsReplaysAndRestoredVersions() { verifyClassification(); }

    void comparesReturnedFields_data()
    {
        QTest::addColumn<Operation>("operation");
        QTest::addColumn<TransportReply>("reply");
        QTest::addColumn<Kind>("kind");
        const Operation labeled = operationFor(entryCollection(), update, labeledFields("fasting"));
        QTest::newRow("same label") << labeled << success({.fields = labeledFields("fasting")})
                                    << Kind::Acknowledged;
        QTest::newRow("other label") << labeled << success({.fields = labeledFields("late")})
                                     << Kind::Acknowledged;
        QTest::newRow("label dropped") << labeled << success({}) << Kind::Acknowledged;
        const Fields fields = fullTaskFields(QStringLiteral("Shop"));
        const Operation task = operationFor(taskCollection(), update, fields);
        const auto taskReply = [](const Fields &content, const char *replayed) {
            return serverReply(200, encodeRecord({entryId, 4, content, now, now}),
                               {{"ETag", "\"4\""}, {header::idempotentReplayed, replayed}});
        };
        QTest::newRow("same task") << task << taskReply(fields, "false") << Kind::Acknowledged;
        QTest::newRow("other task") << task << taskReply(withField(fields, "tags"), "true")
                                    << Kind::Acknowledged;
        QTest::newRow("required field dropped")
            << task << taskReply(withField(fields, "title"), "false") << Kind::Unexpected;
        QTest::newRow("erased task") << task << taskReply({}, "true") << Kind::Acknowledged;
        QTest::newRow("empty task") << task << taskReply({}, "false") << Kind::Unexpected;

        QTest::newRow("label added") << sentOperation(update) << success({.fields = labeledFields("fasting")})
                                     << Kind::Acknowledged;
    }
    void comparesReturnedFields()
    {
        QFETCH(const Operation, operation);
        verifyClassification(operation);
    }

    void validatesReceipt_data()
    {
        addColumns();
        const auto row = [](const char *tag, OperationType type, int status, qint64 version, Kind kind) {
            addRow(tag, type, serverReply(200, encodeReceipt({status, type, entryId, version, now, now})),
                   kind);
        };
        row("no version", create, 201, 0, Kind::Unexpected);
        row("base version", update, 200, baseVersion, Kind::Unexpected);
        row("base version", deletion, 204, baseVersion, Kind::Unexpected);
        row("status of a deletion", update, 204, 4, Kind::Unexpected);
        row("restored", update, 200, restoredVersion, Kind::Acknowledged);
        row("rejected", update, 412, 1, Kind::Rejected);
    }
    void validatesReceipt()
    {
        QFETCH(const OperationType, type);
        QFETCH(const TransportReply, reply);
        QTEST(classifyReceipt(sentOperation(type), reply, now).kind, "kind");
    }

    void acceptsWeakEntityTag_data()
    {
        addColumns();
        addRow("201", create, success({.status = 201, .tagPrefix = "W/"}), Kind::Acknowledged);
        addRow("200", update, success({.tagPrefix = "W/"}), Kind::Acknowledged);
        addRow("204", deletion, success({.status = 204, .tagPrefix = "W/"}), Kind::Acknowledged);
    }
    void acceptsWeakEntityTag() { verifyClassification(); }

    void classifiesUnknownErrorCode_data()
    {
        addColumns();
        addRow("422", create, unknownError(422, false), Kind::Rejected);
        addRow("422 retryable", create, unknownError(422, true), Kind::ServerError);
        addRow("401", update, unknownError(401, false), Kind::SessionExpired);
        addRow("404", deletion, unknownError(404, false), Kind::Rejected);
        addRow("410", deletion, unknownError(410, false), Kind::Rejected);
        addRow("429", update, unknownError(429, true), Kind::Throttled);
        addRow("507", update, unknownError(507, false), Kind::ServerError);
        addRow("Retry-After", update, problemReply(403, "LOCKED", {{"Retry-After", "5"}}), Kind::Throttled);
        addRow("200", update, unknownError(200, false), Kind::Unexpected);
        addRow("other status in the body", update, serverReply(400, unknownError(422, false).body),
               Kind::Rejected);
        addRow("malformed code", update, problemReply(422, "<b>"), Kind::Rejected);
        addRow("403 with a malformed code", update, problemReply(403, "<b>"), Kind::Unexpected);
    }
    void classifiesUnknownErrorCode() { verifyClassification(); }

    void reportsUnknownErrorCodeAndDetail()
    {
        const ClassifiedResponse response = classifyFailure(unknownError(422, false), now);
        QCOMPARE(response.outcome.errorCode, QStringLiteral("FUTURE_ERROR"));
        QCOMPARE(response.outcome.errorDetail, QStringLiteral("d"));
    }

    void unknownErrorCodeDoesNotProveAbsence()
    {
        QCOMPARE(classifyReceipt(sentOperation(update), unknownError(404, false), now).kind,
                 Kind::ServerError);
    }
};

DAYBOOK_TEST(TestResponseValidation)

} // namespace daybook::tst_responsevalidation

#include "tst_responsevalidation.moc"
