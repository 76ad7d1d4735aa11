#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/trafficchecker.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// Whoever sits at a computer: does what people do with its window, and knows what they mean by it.
class User
{
public:
    User(Computer &computer, Ledger &ledger, Witness &witness, Random &random, Coverage &coverage,
         Story &story);
    Q_DISABLE_COPY_MOVE(User)

    /// Does one thing. Nothing where no window answers.
    void act();
    /// Does something about each entry that goes no further without a person.
    void resolveAll();
    /// The window was started, perhaps after a crash: what is there is what was meant before or by the last
    /// act.
    void lookAround();
    /// Every entry is shown as it is meant.
    void lookAtAll();
    /// What is shown of it may have changed without the person.
    void look(const Computer::Program &program, const ClientEntryId &id);
    /// The entry that was written or opened last.
    const ClientEntryId &latest() const { return m_latest; }

private:
    using Act = std::function<Result<void>(AccountStore &)>;

    /// What an act is about, in case it does not return.
    struct Last
    {
        std::optional<ClientEntryId> id; ///< empty: one that it makes, or any
        std::optional<EntryFields> wanted;
        bool adds = false;
        bool canChangeAny = false;
    };

    /// An editor stays open while other things happen.
    struct Editor
    {
        Owner owner;
        ClientEntryId id;
        EntryFields base;
        std::optional<qint64> baseVersion;
    };

    bool perform(const Last &last, const Act &work);
    void noteWriter(Meant &meant);
    bool add();
    bool addMany();
    bool edit();
    bool openEditor();
    bool saveOpenEditor();
    bool save(const Editor &editor);
    bool remove();
    bool undo();
    bool redo();
    bool retry(const ClientEntryId &id);
    bool discard(const ClientEntryId &id);
    bool sendAsNew(const ClientEntryId &id);
    bool decide(const ClientEntryId &id);
    bool resolve(const Entry &entry);

    Meanings &meanings() { return m_ledger[m_computer.window->owner]; }
    AccountStore &store() { return *m_computer.window->store; }
    std::vector<Entry> entries();
    std::optional<ClientEntryId> anyEntry(bool unfinished = false);
    std::optional<Editor> editorOf(const ClientEntryId &id);
    EntryFields newFields();
    EntryFields changed(EntryFields fields);
    int dice(int sides) { return static_cast<int>(m_random.bits() % static_cast<quint64>(sides)); }

    Computer &m_computer;
    Ledger &m_ledger;
    Witness &m_witness;
    Random &m_random;
    Story &m_story;
    Lot<> m_acts;
    std::map<Owner, Last> m_undecided; ///< it is not known yet whether it was done
    std::optional<Editor> m_editor;
    ClientEntryId m_latest;
    int m_made = 0;
};

/// As the window shows it; empty where it does not.
std::optional<EntryFields> shownFields(const AccountStore &store, const ClientEntryId &id);

} // namespace daybook
