#include "tests/simulation/simulateduser.h"

#include "sync/record/merge.h"
#include "tests/support/storefixture.h"

namespace daybook {

std::optional<EntryFields> shownFields(const AccountStore &store, const ClientEntryId &id)
{
    const auto entry = store.entry(id);
    if (!entry && entry.error().kind != ErrorKind::NotFound)
        qFatal("%s", qUtf8Printable(entry.error().detail));
    return entry && !entry->deleted ? std::optional(entry->fields) : std::nullopt;
}

User::User(Computer &computer, Ledger &ledger, Witness &witness, Random &random, Coverage &coverage,
           Story &story)
    : m_computer(computer),
      m_ledger(ledger),
      m_witness(witness),
      m_random(random),
      m_story(story),
      m_acts("person", random, coverage)
{
    const auto toUnfinished = [this](bool (User::*what)(const ClientEntryId &)) {
        return [this, what] {
            const auto id = anyEntry(true);
            return id && (this->*what)(*id);
        };
    };
    m_acts.add("add", 30, [this] { return add(); });
    m_acts.add("add many", 2, [this] { return addMany(); });
    m_acts.add("edit", 25, [this] { return edit(); });
    m_acts.add("open editor", 8, [this] { return openEditor(); });
    m_acts.add("save open editor", 10, [this] { return saveOpenEditor(); });
    m_acts.add("delete", 10, [this] { return remove(); });
    m_acts.add("undo", 7, [this] { return undo(); });
    m_acts.add("redo", 7, [this] { return redo(); });
    m_acts.add("retry", 6, toUnfinished(&User::retry));
    m_acts.add("discard", 8, toUnfinished(&User::discard));
    m_acts.add("send as new", 6, toUnfinished(&User::sendAsNew));
    m_acts.add("sync now", 5, [this] {
        m_computer.window->process->run([this] { m_computer.window->worker->syncNow(); });
        return true;
    });
}

void User::act()
{
    if (m_computer.window && !m_computer.window->process->isStopped())
        m_story.tell(QStringLiteral("%1: %2").arg(m_computer.name, m_acts.draw()));
}

/// What the store says it changed is what the person sees and means from now on. False: nothing came of it.
bool User::perform(const Last &last, const Act &work)
{
    const Owner owner = m_computer.window->owner;
    m_undecided[owner] = last;
    if (last.id)
        noteWriter(meanings()[*last.id]);
    QList<ClientEntryId> ids;
    AccountStore &onScreen = store();
    const auto connection = QObject::connect(&onScreen, &AccountStore::entriesChanged, &onScreen,
                                             [&ids](const QList<ClientEntryId> &changed) { ids += changed; });
    Result<void> done = Error{ErrorKind::Internal, QStringLiteral("it crashed")};
    m_computer.window->process->run([&] { done = work(onScreen); });
    QObject::disconnect(connection);
    if (!m_computer.window->process->isAlive())
        return false;
    m_undecided.erase(owner);
    if (!done && done.error().kind != ErrorKind::Stale && done.error().kind != ErrorKind::NotFound)
        m_story.fail(QStringLiteral("an act failed: ") + done.error().detail);
    if (!done)
        return false;
    for (const ClientEntryId &id : std::as_const(ids)) {
        Meant &meant = meanings()[id];
        noteWriter(meant);
        meant.fields = shownFields(onScreen, id);
        if (meant.fields)
            meant.saved.append(*meant.fields);
        m_latest = id;
        m_story.tell(
            QStringLiteral("%1 shows %2 as %3").arg(m_computer.name, id.toString(), describe(meant.fields)));
    }
    if (last.id && last.wanted && shownFields(onScreen, *last.id) != last.wanted)
        m_story.fail(QStringLiteral("what was saved is not what is shown"));
    return true;
}

/// Who writes what was recorded on another computer is another device to that.
void User::noteWriter(Meant &meant)
{
    meant.isContested = meant.isContested || (meant.computer != nullptr && meant.computer != &m_computer);
    meant.computer = &m_computer;
}

bool User::add()
{
    const EntryFields fields = newFields();
    std::optional<ClientEntryId> id;
    const bool isMade = perform({{}, fields, true, false}, [&](AccountStore &onScreen) -> Result<void> {
        const auto added = onScreen.addEntry(fields);
        if (!added)
            return added.error();
        id = *added;
        return {};
    });
    if (isMade && shownFields(store(), *id) != fields)
        m_story.fail(QStringLiteral("what was added is not what is shown"));
    return isMade;
}

/// As an import does it, so that much waits at once.
bool User::addMany()
{
    for (int left = 10 + dice(10); left > 0; --left) {
        if (!add())
            return false;
    }
    return true;
}

bool User::edit()
{
    const auto id = anyEntry();
    const auto editor = id ? editorOf(*id) : std::nullopt;
    return editor && save(*editor);
}

bool User::openEditor()
{
    const auto id = m_editor ? std::nullopt : anyEntry();
    if (!id)
        return false;
    m_latest = *id;
    m_editor = editorOf(*id);
    return m_editor.has_value();
}

bool User::saveOpenEditor()
{
    return m_editor && m_editor->owner == m_computer.window->owner &&
           save(*std::exchange(m_editor, std::nullopt));
}

/// An editor that was left open while the same field was changed is as good as another device.
bool User::save(const Editor &editor)
{
    const EntryFields fields = changed(editor.base);
    const auto entry = store().entry(editor.id);
    const EntryFields shown = entry && !entry->deleted ? entry->fields : editor.base;
    const MergeOutcome merged = mergeFields(editor.base, fields, shown);
    if (!merged.isClean()) {
        meanings()[editor.id].isContested = true;
        if (entry->sync.state == SyncState::Synced && m_witness.isLatest(editor.id, shown))
            m_witness.noteUnseen(editor.id, editor.base, shown);
    }
    return perform({editor.id, merged.fields, false, false}, [&](AccountStore &onScreen) {
        return onScreen.editEntry({editor.id, editor.base, editor.baseVersion, fields});
    });
}

bool User::remove()
{
    const auto id = anyEntry();
    if (!id || !perform({*id, {}, false, false},
                        [&](AccountStore &onScreen) { return onScreen.deleteEntries({*id}); }))
        return false;
    if (shownFields(store(), *id))
        m_story.fail(QStringLiteral("what was deleted is still shown"));
    return true;
}

bool User::undo()
{
    return perform({{}, {}, false, true}, [](AccountStore &onScreen) { return onScreen.undo(); });
}

bool User::redo()
{
    return perform({{}, {}, false, true}, [](AccountStore &onScreen) { return onScreen.redo(); });
}

bool User::retry(const ClientEntryId &id)
{
    return perform({id, {}, false, true}, [&](AccountStore &onScreen) { return onScreen.retryChange(id); });
}

bool User::sendAsNew(const ClientEntryId &id)
{
    return perform({id, {}, false, true}, [&](AccountStore &onScreen) { return onScreen.sendAsNew(id); });
}

/// What is shown then is what shall be; the server may have to be asked first.
bool User::discard(const ClientEntryId &id)
{
    return perform({id, {}, false, true}, [&](AccountStore &onScreen) { return onScreen.discardChange(id); });
}

/// One side stays, or each of them as an entry.
bool User::decide(const ClientEntryId &id)
{
    const auto details = store().details(id);
    const auto conflict = details ? conflictOf(*details) : std::nullopt;
    if (!conflict)
        return false;
    ConflictDecision decision{id, conflict->version, conflict->theirs, {}};
    switch (dice(3)) {
    case 0: break;
    case 1: decision.fields = conflict->mine; break;
    default: decision.apart = conflict->theirs ? conflict->mine : std::nullopt;
    }
    return perform({id, {}, false, true},
                   [&](AccountStore &onScreen) { return onScreen.decideConflict(decision); });
}

void User::resolveAll()
{
    for (const Entry &entry : entries()) {
        if (entry.sync.state == SyncState::NeedsAttention || entry.sync.state == SyncState::Conflict)
            resolve(entry);
    }
}

bool User::resolve(const Entry &entry)
{
    const auto conflict = conflictOf(must(store().details(entry.id)));
    if (conflict && conflict->mine == conflict->theirs)
        m_story.fail(
            QStringLiteral("a conflict about %1, of which both say the same").arg(entry.id.toString()));
    const int way = dice(4);
    if (way == 0)
        return discard(entry.id);
    if (way == 1 && !entry.deleted)
        return save(*editorOf(entry.id));
    if (way == 3 && entry.sync.state == SyncState::Conflict)
        return decide(entry.id);
    if (way == 2 || entry.sync.state == SyncState::Conflict)
        return sendAsNew(entry.id);
    return retry(entry.id);
}

std::vector<Entry> User::entries()
{
    std::vector<Entry> entries;
    for (const auto &[id, meant] : meanings()) {
        if (const auto entry = store().entry(id))
            entries.push_back(*entry);
    }
    return entries;
}

/// Often the one that was written or opened last: that is where people are at work. Sometimes one that was
/// recorded on another computer.
std::optional<ClientEntryId> User::anyEntry(bool unfinished)
{
    const bool isFromElsewhere = dice(4) == 0;
    std::vector<ClientEntryId> ids;
    for (const Entry &entry : entries()) {
        const bool fits = unfinished ? entry.sync.state != SyncState::Synced
                                     : isFromElsewhere || meanings()[entry.id].computer == &m_computer;
        if (fits)
            ids.push_back(entry.id);
    }
    if (ids.empty())
        return std::nullopt;
    if (dice(2) == 0 && std::find(ids.begin(), ids.end(), m_latest) != ids.end())
        return m_latest;
    return ids[static_cast<size_t>(dice(static_cast<int>(ids.size())))];
}

std::optional<User::Editor> User::editorOf(const ClientEntryId &id)
{
    const auto entry = store().entry(id);
    if (!entry || entry->deleted)
        return std::nullopt;
    return Editor{m_computer.window->owner, id, entry->fields,
                  entry->server ? std::optional(entry->server->version) : std::nullopt};
}

EntryFields User::newFields()
{
    EntryFields fields;
    fields.value = DecimalValue::fromThousandths(1 + dice(900'000)).value();
    fields.recordedAt = {m_computer.clock.now(), std::chrono::minutes(60 * (dice(24) - 11))};
    fields.category = dice(2) == 0 ? QString() : QStringLiteral("weight");
    fields.note = QStringLiteral("%1 %2").arg(m_computer.name).arg(++m_made);
    return fields;
}

EntryFields User::changed(EntryFields fields)
{
    if (dice(2) == 0)
        fields.value = DecimalValue::fromThousandths(1 + dice(900'000)).value();
    else
        fields.note = QStringLiteral("%1 %2").arg(m_computer.name).arg(++m_made);
    return fields;
}

} // namespace daybook
