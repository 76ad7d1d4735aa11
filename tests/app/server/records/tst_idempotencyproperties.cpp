#include "app/server/common/response.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/entrygenerators.h"
#include "tests/support/testing.h"

#include <algorithm>
#include <array>
#include <vector>

namespace daybook::server::tst_idempotencyproperties {

namespace {

/// A random operation on one of two entries. It may conflict with the entry's state.
struct Change
{
    OperationType type = OperationType::Create;
    size_t entry = 0;
    qint64 ifMatch = 1;
    int value = 0;

    Step step(const QByteArray &key, const QByteArray &id) const
    {
        const QByteArray number = QByteArray::number(value);
        if (type == OperationType::Create)
            return create(key, number, id);
        const QByteArray tag = entityTag(ifMatch);
        return type == OperationType::Update ? update(key, tag, number, id) : remove(key, tag, id);
    }
};

void showValue(const Change &change, std::ostream &out)
{
    out << name(change.type).data() << " of " << change.entry << " v" << change.ifMatch << " to "
        << change.value;
}

rc::Gen<Change> changes()
{
    using enum OperationType;
    return gen::apply(
        [](OperationType type, size_t entry, qint64 ifMatch, int value) {
            return Change{type, entry, ifMatch, value};
        },
        gen::element(Create, Create, Update, Update, Delete), gen::inRange<size_t>(0, 2),
        gen::inRange<qint64>(1, 4), gen::inRange(0, 3));
}

/// An operation and the responses received for it.
struct SentOperation
{
    Change change;
    ServerRequest request;
    std::vector<ServerResponse> responses = {};

    int executions() const
    {
        int count = 0;
        for (const ServerResponse &response : responses)
            count += headerValue(response, "Idempotent-Replayed") == "false" ? 1 : 0;
        return count;
    }
    bool hasIdenticalResponses() const
    {
        const ServerResponse &first = responses.front();
        return std::all_of(responses.begin(), responses.end(), [&first](const ServerResponse &response) {
            return response.status == first.status && response.body == first.body &&
                   response.contentType == first.contentType &&
                   headerValue(response, "ETag") == headerValue(first, "ETag");
        });
    }
    /// Returns whether the operation wrote a new version. Creating an identical entry does not.
    bool createdVersion() const
    {
        const int status = responses.front().status;
        return status == 201 || status == 204 || (status == 200 && change.type == OperationType::Update);
    }
};

} // namespace

/// Property tests for retries in any order and concurrency, across two service instances.
class TestIdempotencyProperties : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_server = std::make_unique<TwoUserService>(SeedDatabase::build());
        auto opened = Service::open(m_server->options, m_server->clock);
        QVERIFY(opened);
        m_secondInstance = std::move(opened).value();
    }
    void cleanupTestCase()
    {
        m_secondInstance.reset();
        m_server.reset();
    }

    void executesOperationExactlyOnce();
    void fingerprintMatchesStoredContent();

private:
    QByteArray newId() { return RecordId::random(m_random).toString().toLatin1(); }
    /// Sends the selected operations concurrently, alternating between the two instances.
    void deliver(const std::vector<size_t> &numbers, std::vector<SentOperation> &operations);

    std::unique_ptr<TwoUserService> m_server;
    std::unique_ptr<Service> m_secondInstance; ///< shares the database, like a second process
    SeededRandom m_random{1};
};

void TestIdempotencyProperties::deliver(const std::vector<size_t> &numbers,
                                        std::vector<SentOperation> &operations)
{
    std::vector<std::future<ServerResponse>> futures;
    for (const size_t number : numbers) {
        Service &service = futures.size() % 2 == 0 ? m_server->service() : *m_secondInstance;
        futures.push_back(sendAsync(service, operations[number].request));
    }
    for (size_t i = 0; i < numbers.size(); ++i)
        operations[numbers[i]].responses.push_back(futures[i].get());
    m_server->clock.advance(Milliseconds(1)); // A second execution would have a different timestamp.
}

void TestIdempotencyProperties::executesOperationExactlyOnce()
{
    const bool holds =
        rc::check("an operation executes once, for any order and concurrency of retries", [this] {
            const std::array entries = {newId(), newId()};
            std::vector<SentOperation> operations;
            for (const Change &change : *gen::nonEmpty(gen::container<std::vector<Change>>(changes())))
                operations.push_back(
                    {change, m_server->request(change.step(newId(), entries.at(change.entry)))});
            const auto number = gen::inRange<size_t>(0, operations.size());
            const auto concurrentGroup = gen::container<std::vector<size_t>>(number);
            for (const auto &numbers : *gen::container<std::vector<std::vector<size_t>>>(concurrentGroup))
                deliver(numbers, operations);

            std::array<int, 2> versions = {};
            for (const SentOperation &operation : operations) {
                if (operation.responses.empty())
                    continue;
                RC_ASSERT(operation.executions() == 1);
                RC_ASSERT(operation.hasIdenticalResponses());
                versions.at(operation.change.entry) += operation.createdVersion() ? 1 : 0;
            }
            for (size_t i = 0; i < entries.size(); ++i) {
                const ServerResponse stored = m_server->send(m_server->request(read(entries.at(i))));
                const auto problem = decodeProblem(stored.body, stored.status, entryCollection());
                const qint64 storedVersion =
                    problem ? problem->current.value_or(CurrentRecord()).version
                            : decodeRecord(entryCollection(), stored.body).value().version;
                RC_ASSERT(storedVersion == versions.at(i));
            }
        });
    QVERIFY(holds);
}

/// Covers both the fingerprint in the idempotency record and the comparison with the stored entry.
void TestIdempotencyProperties::fingerprintMatchesStoredContent()
{
    const bool holds = rc::check("requests match if and only if they would store the same content", [this] {
        const auto id = RecordId::random(m_random);
        const EntryFields first = *gen::oneOf(arbitraryFields(), similarFields());
        const EntryFields otherFields = *gen::oneOf(arbitraryFields(), similarFields());
        const EntryFields second{*gen::element(first.trackerId, first.trackerId, otherFields.trackerId),
                                 *gen::element(first.recordedAt, first.recordedAt, otherFields.recordedAt),
                                 *gen::element(first.values, first.values, otherFields.values),
                                 *gen::element(first.note, first.note, otherFields.note)};
        const bool isEqual = first == second;
        RC_CLASSIFY(isEqual, "same content");
        const auto sendCreate = [&](const QByteArray &key, const EntryFields &fields) {
            Step step = create(key, {});
            step.body = encodeRecordRequest({OperationType::Create, id, fields});
            return m_server->send(m_server->request(step)).status;
        };
        const QByteArray key = newId();
        RC_ASSERT(sendCreate(key, first) == 201);
        RC_ASSERT(sendCreate(key, second) == (isEqual ? 201 : 409));
        RC_ASSERT(sendCreate(newId(), second) == (isEqual ? 200 : 409));
    });
    QVERIFY(holds);
}

DAYBOOK_TEST(TestIdempotencyProperties)

} // namespace daybook::server::tst_idempotencyproperties

#include "tst_idempotencyproperties.moc"
