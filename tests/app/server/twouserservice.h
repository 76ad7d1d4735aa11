#pragma once

#include "sync/internal/protocol/batchmessages.h"
#include "tests/app/server/servicefixture.h"

namespace daybook::server {

inline const QByteArray entryOne = "11111111-1111-4111-8111-111111111111";
inline const QByteArray entryTwo = "22222222-2222-4222-8222-222222222222";

enum UserIndex { Ann, Bob };

/// A request and its expected response.
struct Step
{
    UserIndex user = Ann;
    QByteArray method = {};
    QByteArray target = {};
    QByteArray key = {};
    QByteArray ifMatch = {};
    QByteArray body = {};
    int status = 0;
    QByteArray tagOrCode = {}; ///< the ETag of a success, or the problem code
    QByteArray replayed = {};  ///< Idempotent-Replayed; empty if the response is not stored

    Step by(UserIndex otherUser) const;
    /// Returns this step with the path of the collection \p name.
    Step in(const QByteArray &name) const;
    Step expect(int expectedStatus, const QByteArray &expectedTagOrCode,
                const QByteArray &expectedReplayed = {}) const;
};

Step create(const QByteArray &key, const QByteArray &value, const QByteArray &id = entryOne);
Step update(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &value,
            const QByteArray &id = entryOne);
Step remove(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &id = entryOne);
Step read(const QByteArray &id = entryOne);
/// Like create() and update(), but for the collection `notes`. \p fields is a JSON object.
Step createNote(const QByteArray &key, const QByteArray &fields, const QByteArray &id = entryOne);
Step updateNote(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &fields,
                const QByteArray &id = entryOne);
Step receipt(const QByteArray &key);
Step withdraw(const QByteArray &key);

QByteArray createJson(const QByteArray &id, const QByteArray &value, const QByteArray &note = {});
ServerRequest makeRequest(const Step &step, const TestAccount &account);
/// Returns a `POST /v1/batch` request that contains \p steps.
ServerRequest makeBatchRequest(const QList<Step> &steps, const TestAccount &account);
/// Returns the individual responses in a batch response.
std::vector<ServerResponse> batchResponses(const ServerResponse &batch);

/// A database with two signed-in accounts. Tests share it because password hashing is slow.
struct SeedDatabase
{
    QByteArray database;
    QList<TestAccount> accounts; ///< indexed by UserIndex

    static SeedDatabase build();
};

/// A running service on a copy of a SeedDatabase.
class TwoUserService : public ServiceFixture
{
public:
    explicit TwoUserService(const SeedDatabase &seed);

    ServerRequest request(const Step &step) const { return makeRequest(step, m_accounts[step.user]); }
    /// Sends \p steps one at a time and verifies each response.
    void runSteps(const QList<Step> &steps);
    /// Sends \p steps as one batch from Ann and verifies each response.
    void runBatch(const QList<Step> &steps);
    /// Expires and purges all idempotency records.
    void purgeAllRecords();
    /// Returns `username version value` for each entry, followed by `deleted` for a tombstone.
    QString entries() const;

private:
    const QList<TestAccount> m_accounts;
};

/// Base class that starts a new service for each test function and checks the database integrity afterward.
class TwoUserServiceTest : public QObject
{
    Q_OBJECT

protected Q_SLOTS:
    void initTestCase() { m_seed = SeedDatabase::build(); }
    void init() { m_service = std::make_unique<TwoUserService>(m_seed); }
    void cleanup();

protected:
    SeedDatabase m_seed;
    std::unique_ptr<TwoUserService> m_service;
};

} // namespace daybook::server
