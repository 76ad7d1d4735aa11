#pragma once

#include "models/store/entrystore.h"
#include "tests/simulation/trace.h"

namespace daybook {

/// Works with one weekly recurring entry on any device, and checks that each week has it once, as the users
/// left it.
///
/// The check knows only the final rule, and the weeks and amounts that the users have typed, and not the ids
/// or marks of occurrences.
class RecurringRent
{
public:
    RecurringRent(Random &random, Trace &trace) : m_random(random), m_trace(trace) {}

    void create(EntryStore &store);
    /// Does what the application does after a change. Returns true if that has changed a record.
    static bool update(EntryStore &store);
    bool changeRule(EntryStore &store);
    bool changeOccurrence(EntryStore &store, bool deletes);
    /// Returns the text of the entries.
    QStringList checkFinalState(EntryStore &store) const;

private:
    Random &m_random;
    Trace &m_trace;
    QDate m_firstWeek; ///< a week is named by its Monday
    qint64 m_lastAmount = 0;
    QMultiHash<QDate, qint64> m_changes; ///< the edited amounts by week; 0 is a deletion
};

} // namespace daybook
