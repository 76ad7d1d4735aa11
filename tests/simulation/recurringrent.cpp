#include "tests/simulation/recurringrent.h"

#include "models/store/recurringentries.h"
#include "tests/support/storefixture.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QDate weekOf(QDate day) { return day.addDays(Qt::Monday - day.dayOfWeek()); }
QDate weekOf(const Entry &entry) { return weekOf(entry.fields.recordedAt.wallClock().date()); }

} // namespace

void RecurringRent::create(EntryStore &store)
{
    m_firstWeek = weekOf(unwrap(RecurringEntries::open(store)).today());
    ++m_lastAmount;
    Tracker tracker = Tracker::forKey(u"Rent"_s);
    tracker.kind = TrackerKind::Amount;
    unwrap(store.saveTracker(tracker));
    const EntryFields entry{unwrap(Decimal::fromThousandths(m_lastAmount)), {}, tracker.key, {}};
    unwrap(unwrap(RecurringEntries::open(store))
               .save({u"rent"_s, {{entry, {.weekdays = 1}, m_firstWeek}}}, nullptr));
}

bool RecurringRent::update(EntryStore &store)
{
    return unwrap(unwrap(RecurringEntries::open(store)).update(RecurringEntries::Answer::Create)).isChanged;
}

bool RecurringRent::changeRule(EntryStore &store)
{
    update(store);
    RecurringEntries recurring = unwrap(RecurringEntries::open(store));
    const QList<Recurrence> rules = recurring.rulesOf(u"Rent"_s);
    if (rules.isEmpty())
        return false;
    Recurrence rule = rules.first();
    ++m_lastAmount;
    Recurrence::Term term = rule.editableTerm(recurring.today());
    term.entry.value = unwrap(Decimal::fromThousandths(m_lastAmount));
    term.schedule.weekdays = 1 << m_random.next64() % 7;
    term.schedule.interval = m_random.next64() % 3 == 0 ? 2 : 1;
    term.from = std::max(m_firstWeek, recurring.today().addDays(qint64(m_random.next64() % 28) - 10));
    rule.setTerm(term, recurring.today());
    m_trace.log(u"the rent is %1 on %2 from %3"_s.arg(m_lastAmount)
                    .arg(term.schedule.toString(), term.from.toString(Qt::ISODate)));
    return bool(recurring.save(rule, &rules.first())); // A rule with a conflict cannot be changed.
}

bool RecurringRent::changeOccurrence(EntryStore &store, bool deletes)
{
    const QList<Entry> entries = unwrap(store.entries({}, {}, 2));
    if (entries.isEmpty())
        return false;
    const Entry &entry = entries.at(qsizetype(m_random.next64() % quint64(entries.size())));
    EntryFields edited = entry.fields;
    edited.value = unwrap(Decimal::fromThousandths(++m_lastAmount));
    if (!(deletes ? RecurringEntries::remove(store, {entry.id})
                  : store.editEntry({entry.id, entry.fields, {}, edited}, {})))
        return false;
    unwrap(unwrap(RecurringEntries::open(store)).recordDeletions()); // As in the window and the CLI.
    m_changes.insert(weekOf(entry), deletes ? 0 : m_lastAmount);
    m_trace.log(
        u"%1 is now %2"_s.arg(weekOf(entry).toString(Qt::ISODate)).arg(m_changes.value(weekOf(entry))));
    return true;
}

QStringList RecurringRent::checkFinalState(EntryStore &store) const
{
    QMultiMap<QDate, qint64> amounts;
    QStringList lines;
    for (const Entry &entry : unwrap(store.entries())) {
        amounts.insert(weekOf(entry), entry.fields.value->thousandths());
        lines += QString::fromUtf8(encodeFields(entry.fields));
    }
    const QDate today = unwrap(RecurringEntries::open(store)).today();
    const Recurrence rule = unwrap(store.trackers()).recurrences().constFirst();
    for (QDate week = m_firstWeek; week < weekOf(today); week = week.addDays(7)) {
        const QDate day = rule.next(week);
        const qint64 scheduled = weekOf(day) == week ? rule.termOn(day).entry.value->thousandths() : 0;
        const QList<qint64> allowed = m_changes.contains(week) ? m_changes.values(week) : QList{scheduled};
        if (amounts.count(week) > 1 || !allowed.contains(amounts.value(week)))
            m_trace.fail(
                u"the week of %1 has %2 entries, with the amount %3"_s.arg(week.toString(Qt::ISODate))
                    .arg(amounts.count(week))
                    .arg(amounts.value(week)));
    }
    return lines;
}

} // namespace daybook
