#pragma once

#include "sync/storage/maintenance/accounttransfer.h"
#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/fieldgenerator.h"
#include "tests/simulation/recoverychecker.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// Simulates and verifies the actions around signing in and out.
///
/// Users add records without an account and later move them into an account. They also export unsynced
/// changes and then discard them.
class AccountLifecycle
{
public:
    AccountLifecycle(Device &device, ExpectedState &expectedState, RecoveryChecker &checker,
                     FieldGenerator &generator, Random &random, Coverage &coverage, Trace &trace);
    Q_DISABLE_COPY_MOVE(AccountLifecycle)

    /// Performs one random action, unless the app is closed or suspended.
    void performRandomAction();

private:
    bool addLocalRecord();
    bool backUp();
    bool adoptLocalRecords();
    bool exportUnsynced();
    bool discardExported();

    /// Returns all records of \p account, including records that are marked as deleted.
    std::map<RecordId, Fields> recordsOf(AccountId account) const;
    /// Returns the records that belong to no server account.
    std::map<RecordId, Fields> localOnlyRecords() const;
    std::unique_ptr<RecordStore> openStore(AccountId account);
    void run(const std::function<void()> &action);
    void wakeWorker();

    Device &m_device;
    ExpectedState &m_expectedState;
    RecoveryChecker &m_checker;
    FieldGenerator &m_generator;
    Random &m_random;
    Trace &m_trace;
    WeightedChoice<> m_actions;
    QList<Record> m_exported; ///< The unsynced records of the last export.
    UserName m_exportUser = UserName::Ann;
    int m_seenRestoreCount = 0; ///< Detects a restore since the last action.
};

} // namespace daybook
