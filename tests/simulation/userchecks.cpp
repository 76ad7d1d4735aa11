#include "tests/simulation/simulateduser.h"

#include "tests/support/storefixture.h"

namespace daybook {

void SimulatedUser::verifyAfterRestart()
{
    const auto interrupted = m_interruptedActions.extract(m_device.app->user);
    const ActionInfo action = interrupted ? interrupted.mapped() : ActionInfo();
    m_editor.reset();
    const auto visible = unwrap(store().entriesAfter({}, {}, 1'000'000));
    int createdCount = 0;
    for (const Entry &entry : visible) {
        // Skip pulled entries. Another device may have saved them during a crash that it has not verified
        // yet.
        if (expectedEntries().count(entry.id) > 0 || unwrap(store().operations(entry.id)).isEmpty())
            continue;
        ++createdCount;
        const bool isExpected =
            action.canChangeAny || (action.addsEntry && entry.fields == action.expectedFields);
        if (!isExpected)
            m_trace.fail(QStringLiteral("an unexpected entry exists after a crash"));
        expectedEntries()[entry.id] = {entry.fields, &m_device};
    }
    if (createdCount > 1)
        m_trace.fail(QStringLiteral("an entry is duplicated after a crash"));
    for (auto &[id, expected] : expectedEntries()) {
        if (expected.device != &m_device || expected.isConcurrentlyEdited || expected.isCancelRequested)
            continue;
        const auto fields = visibleFields(store(), id);
        if (fields == expected.fields)
            continue;
        const bool isFromLastAction =
            action.canChangeAny || (action.id == id && fields == action.expectedFields);
        if (!isFromLastAction)
            m_trace.fail(
                QStringLiteral(
                    "after a crash, %1 is %2, which is neither the old state (%3) nor the saved state")
                    .arg(id.toString(), describe(fields), describe(expected.fields)));
        expected.fields = fields;
    }
}

void SimulatedUser::verifyAllEntries()
{
    for (const auto &[id, expected] : expectedEntries()) {
        if (expected.device == &m_device)
            verifyEntry(*m_device.app, id);
    }
}

void SimulatedUser::verifyEntry(const Device::Client &client, const ClientEntryId &id)
{
    const ExpectedEntries &expectedEntries = m_expectedState[client.user];
    const auto it = expectedEntries.find(id);
    if (m_interruptedActions.count(client.user) > 0 || it == expectedEntries.end() ||
        it->second.isConcurrentlyEdited || it->second.isCancelRequested || it->second.device != &m_device)
        return;
    const ExpectedEntry &expected = it->second;
    const auto fields = visibleFields(*client.store, id);
    if (fields != expected.fields)
        m_trace.fail(QStringLiteral("%1 is %2 locally, expected %3")
                         .arg(id.toString(), describe(fields), describe(expected.fields)));
    const auto entry = client.store->entry(id);
    if (entry && entry->sync.state == SyncState::Conflict && !expected.wasRejected)
        m_trace.fail(QStringLiteral("%1 has a conflict without a concurrent edit").arg(id.toString()));
}

} // namespace daybook
