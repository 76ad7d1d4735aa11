#pragma once

#include "models/recurring/rule/dueitem.h"
#include "models/store/entrystore.h"
#include "models/tracker/trackermapping.h"
#include "tests/simulation/meaningoracle.h"
#include "tests/simulation/trace.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// Simulates a user that works with the trackers of one account on one device, and reports to a
/// MeaningOracle.
class TrackerUser
{
public:
    /// \p database must have a clock and a random generator.
    TrackerUser(const DatabaseHandle &database, MeaningOracle &oracle, Coverage &coverage, Trace &trace);
    Q_DISABLE_COPY_MOVE(TrackerUser)

    EntryStore &store() { return *m_store; }

    bool performRandomAction();
    bool backUp(const QString &path);
    bool restore(const QString &path); ///< fails the run if an existing entry or tracker changes
    bool exportTo(const QString &path);
    bool importFrom(const QString &path);
    /// Resolves each conflict in favor of a random side, and retries each rejected change. Returns false if
    /// there are none.
    bool resolveFailures();
    /// Checks the entries whose tracker and fields have arrived.
    void checkEntries();
    /// Checks that all entries are present and keep their meaning, and returns the text of the entries, due
    /// items and settings.
    QStringList checkFinalState();

private:
    bool createTracker();
    bool addEntry(const Tracker &tracker);
    bool addField(Tracker tracker);
    bool changeUnit(Tracker tracker);
    bool correctUnit(Tracker tracker);
    bool changeSetting(Tracker tracker);
    bool combineFields(const Tracker &tracker);
    bool saveRule(const Tracker &tracker);
    bool settleDueItem();
    bool archiveOrRestore(const Tracker &tracker);
    bool merge(const TrackerMapping &mapping);
    bool move(const Tracker &source, bool isMerge);
    bool deleteTracker(const Tracker &tracker);
    bool revert(UndoHistory::Direction direction);
    bool restoreDeletedEntries();

    bool save(const Tracker &tracker);
    std::optional<Tracker> randomTracker();
    QList<Entry> entriesOf(const Tracker &tracker) const;
    QList<DueItem> dueItemsOf(const Tracker &tracker) const;
    Tracker reread(const Tracker &tracker) const;
    QString randomNumber();
    int randomInt(qsizetype bound) { return static_cast<int>(m_random.next64() % quint64(bound)); }
    template<typename T>
    T pick(const QList<T> &items)
    {
        return items.at(randomInt(items.size()));
    }

    std::unique_ptr<EntryStore> m_store;
    const Clock &m_clock;
    Random &m_random;
    MeaningOracle &m_oracle;
    Trace &m_trace;
    WeightedChoice<> m_actions;
};

} // namespace daybook
