#include "tests/simulation/simulateduser.h"

#include "tests/support/storefixture.h"

namespace daybook {

void User::lookAround()
{
    const auto undecided = m_undecided.extract(m_computer.window->owner);
    const Last last = undecided ? undecided.mapped() : Last();
    m_editor.reset();
    const auto shown = must(store().entriesAfter({}, {}, 1'000'000));
    int made = 0;
    for (const Entry &entry : shown) {
        // What came from elsewhere may be what somebody there saved in a crash, and has not looked at yet.
        if (meanings().count(entry.id) > 0 || must(store().operations(entry.id)).isEmpty())
            continue;
        ++made;
        const bool isTheOne = last.canChangeAny || (last.adds && entry.fields == last.wanted);
        if (!isTheOne)
            m_story.fail(QStringLiteral("after a crash there is an entry that nobody made"));
        meanings()[entry.id] = {entry.fields, &m_computer};
    }
    if (made > 1)
        m_story.fail(QStringLiteral("after a crash one entry is there twice"));
    for (auto &[id, meant] : meanings()) {
        if (meant.computer != &m_computer || meant.isContested || meant.isGivenUp)
            continue;
        const auto fields = shownFields(store(), id);
        if (fields == meant.fields)
            continue;
        const bool isLast = last.canChangeAny || (last.id == id && fields == last.wanted);
        if (!isLast)
            m_story.fail(QStringLiteral("after a crash %1 is %2, neither as before (%3) nor as saved")
                             .arg(id.toString(), describe(fields), describe(meant.fields)));
        meant.fields = fields;
    }
}

void User::lookAtAll()
{
    for (const auto &[id, meant] : meanings()) {
        if (meant.computer == &m_computer)
            look(*m_computer.window, id);
    }
}

void User::look(const Computer::Program &program, const ClientEntryId &id)
{
    const Meanings &known = m_ledger[program.owner];
    const auto found = known.find(id);
    if (m_undecided.count(program.owner) > 0 || found == known.end() || found->second.isContested ||
        found->second.isGivenUp || found->second.computer != &m_computer)
        return;
    const Meant &meant = found->second;
    const auto fields = shownFields(*program.store, id);
    if (fields != meant.fields)
        m_story.fail(QStringLiteral("%1 shows %2 instead of %3")
                         .arg(id.toString(), describe(fields), describe(meant.fields)));
    const auto entry = program.store->entry(id);
    if (entry && entry->sync.state == SyncState::Conflict && !meant.wasRefused)
        m_story.fail(QStringLiteral("a conflict about %1, which nobody else wrote").arg(id.toString()));
}

} // namespace daybook
