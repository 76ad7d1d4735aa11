#pragma once

#include "sync/protocol/batchmessages.h"
#include "tests/sync/server/servicefixture.h"

namespace daybook::server {

inline const QByteArray entryOne = "11111111-1111-4111-8111-111111111111";
inline const QByteArray entryTwo = "22222222-2222-4222-8222-222222222222";

enum UserIndex { Ann, Bob };

/// One request and what must come back.
struct Step
{
    UserIndex user = Ann;
    QByteArray method = {};
    QByteArray target = {};
    QByteArray key = {};
    QByteArray ifMatch = {};
    QByteArray body = {};
    int status = 0;
    QByteArray tagOrCode = {}; ///< the entity tag of a success, the code of a problem
    QByteArray replayed = {};  ///< Idempotent-Replayed; empty where the reply is not stored

    Step by(UserIndex otherUser) const;
    Step expect(int expectedStatus, const QByteArray &expectedTagOrCode,
                const QByteArray &expectedReplayed = {}) const;
};

Step create(const QByteArray &key, const QByteArray &value, const QByteArray &id = entryOne);
Step update(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &value,
            const QByteArray &id = entryOne);
Step remove(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &id = entryOne);
Step read(const QByteArray &id = entryOne);
Step receipt(const QByteArray &key);
Step withdraw(const QByteArray &key);

QByteArray createJson(const QByteArray &id, const QByteArray &value, const QByteArray &note = {});
ServerRequest makeRequest(const Step &step, const TestAccount &account);
/// All of them in one `POST /v1/batch`.
ServerRequest makeBatchRequest(const QList<Step> &steps, const TestAccount &account);
/// The replies in that of a batch.
std::vector<ServerResponse> batchResponses(const ServerResponse &batch);

/// Two people who have signed in, and the database that knows them: made once, used for many tests.
struct SeedDatabase
{
    QByteArray database;
    QList<TestAccount> accounts; ///< by Who

    static SeedDatabase build();
};

/// A running service that two people talk to.
class TwoUserService : public ServiceFixture
{
public:
    explicit TwoUserService(const SeedDatabase &seed);

    ServerRequest request(const Step &step) const { return makeRequest(step, m_accounts[step.user]); }
    /// Asks step by step and checks each answer.
    void runSteps(const QList<Step> &steps);
    /// Ann asks all at once, in one batch.
    void runBatch(const QList<Step> &steps);
    /// Lets the time of all records pass and runs the purge.
    void purgeAllRecords();
    /// `username version value` of each entry, with `deleted` behind a tombstone.
    QString entries() const;

private:
    const QList<TestAccount> m_accounts;
};

/// A test that talks to a new service in each of its functions, behind which the database is sound.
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

Q_DECLARE_METATYPE(daybook::server::Step)
