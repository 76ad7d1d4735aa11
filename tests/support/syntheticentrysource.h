#pragma once

#include "models/entry/entrysource.h"

#include <QHashFunctions>
#include <QSet>

#include <algorithm>
#include <set>

namespace daybook {

/// A list of any length that takes no memory: entry number n is made when it is asked for, one a minute,
/// newest first. Entries can be put over it, changed and taken away; what was asked for is counted.
class SyntheticEntries final : public EntrySource
{
public:
    explicit SyntheticEntries(int count) : m_count(count) {}

    static ClientEntryId idOf(int number)
    {
        // Qt 6.4 hashes a QUuid by XORing its fields. Consecutive ids would form long probe sequences in
        // QHash.
        const auto scatter = static_cast<ushort>(::qHash(number));
        return ClientEntryId(
            QUuid(static_cast<uint>(number + 1), scatter, 0x4000, 0x80, 0, 0, 0, 0, 0, 0, 0));
    }

    /// Entry \p number as it was made; row \p number of the untouched list.
    static Entry entry(int number)
    {
        Entry made;
        made.id = idOf(number);
        made.fields.value = *DecimalValue::fromThousandths(1000LL * number);
        made.fields.recordedAt = {newest() - std::chrono::minutes(number), {}};
        made.position = positionOf(made.fields.recordedAt.instant);
        made.fields.category = QStringLiteral("Weight (kg)");
        made.fields.note = QStringLiteral("note %1").arg(number);
        made.sync.state = SyncState::Waiting;
        return made;
    }

    static Instant newest() { return fromEpochMilliseconds(1'768'291'200'000); } // 2026-01-13T08:00:00Z

    /// Adds \p entry, or replaces the one with its id. Its place is that of its time, above others of the
    /// same; it keeps it until it has another time.
    void put(Entry entry)
    {
        const QList<Entry> former = byId({entry.id});
        const bool stays =
            !former.isEmpty() && former.first().fields.recordedAt.instant == entry.fields.recordedAt.instant;
        entry.position =
            stays ? former.first().position : positionOf(entry.fields.recordedAt.instant) + ++m_placed;
        remove(entry.id);
        m_own.insert(ownBehind(rightAbove(keyOf(entry))), entry);
    }

    void remove(const ClientEntryId &id)
    {
        m_own.removeIf([&id](const Entry &entry) { return entry.id == id; });
        if (const int number = numberOf(id); number >= 0)
            m_hidden.insert(number);
    }

    /// How many entries there are.
    qint64 count() const { return m_count - static_cast<qint64>(m_hidden.size()) + m_own.size(); }

    Result<QList<Entry>> entriesAfter(const EntryFilter &, const std::optional<EntryKey> &after, int limit,
                                      qint64 skip = 0) const override
    {
        if (failing)
            return madeToFail();
        jumps += skip > 0 ? 1 : 0;
        longestWalk = std::max(longestWalk, skip + limit);
        Walk walk(*this, after);
        for (qint64 i = 0; i < skip && !walk.atEnd(); ++i)
            walk.next();
        QList<Entry> entries;
        for (; entries.size() < limit && !walk.atEnd(); walk.next())
            entries.append(walk.entry());
        fetched += entries.size();
        return entries;
    }

    Result<EntryStretch> measure(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                 qint64 limit, const std::optional<EntryKey> &until = {}) const override
    {
        if (failing)
            return madeToFail();
        EntryStretch stretch;
        for (Walk walk(*this, after); stretch.count < limit && !walk.atEnd(); walk.next()) {
            if (until && comesBefore(*until, walk.key()))
                break;
            ++stretch.count;
            stretch.last = walk.key();
        }
        ++measures;
        measuredFilter = filter;
        longestWalk = std::max(longestWalk, stretch.count);
        return stretch;
    }

    Result<QList<Entry>> entriesById(const EntryFilter &, const QList<ClientEntryId> &ids) const override
    {
        if (failing)
            return madeToFail();
        return byId(ids);
    }

    mutable qint64 fetched = 0;         ///< entries handed out
    mutable int jumps = 0;              ///< reads that passed over entries
    mutable int measures = 0;           ///< pieces counted
    mutable qint64 longestWalk = 0;     ///< the most entries that one call went through
    mutable EntryFilter measuredFilter; ///< of the last piece counted
    bool failing = false;

private:
    static constexpr qint64 positionsAMinute = 60'000LL * 32768;

    /// The lowest position of an instant.
    static qint64 positionOf(Instant at) { return toEpochMilliseconds(at) * 32768; }
    static Error madeToFail() { return {ErrorKind::StoreUnavailable, QStringLiteral("made to fail")}; }

    /// The way through numbered and own entries together, newest first.
    class Walk
    {
    public:
        Walk(const SyntheticEntries &list, const std::optional<EntryKey> &after)
            : m_list(list),
              m_hidden(list.m_hidden.begin())
        {
            if (after) {
                const qint64 below = positionOf(newest()) - after->position;
                m_number = below < 0 ? 0 : std::min<qint64>(below / positionsAMinute + 1, list.m_count);
                m_own = list.ownBehind(*after);
                m_hidden = list.m_hidden.lower_bound(static_cast<int>(m_number));
            }
            passHidden();
        }

        bool atEnd() const { return !hasNumber() && m_own == m_list.m_own.size(); }
        EntryKey key() const { return isOwn() ? keyOf(m_list.m_own[m_own]) : numberedKey(); }
        Entry entry() const
        {
            return isOwn() ? m_list.m_own[m_own] : SyntheticEntries::entry(static_cast<int>(m_number));
        }
        void next()
        {
            if (isOwn()) {
                ++m_own;
            } else {
                ++m_number;
                passHidden();
            }
        }

    private:
        bool hasNumber() const { return m_number < m_list.m_count; }
        EntryKey numberedKey() const { return {positionOf(newest()) - m_number * positionsAMinute}; }
        bool isOwn() const
        {
            return m_own < m_list.m_own.size() &&
                   (!hasNumber() || comesBefore(keyOf(m_list.m_own[m_own]), numberedKey()));
        }
        void passHidden()
        {
            for (; m_hidden != m_list.m_hidden.end() && *m_hidden == m_number; ++m_hidden)
                ++m_number;
        }

        const SyntheticEntries &m_list;
        qint64 m_number = 0;
        qsizetype m_own = 0;
        std::set<int>::const_iterator m_hidden; ///< the next
    };

    /// The first of the own entries behind \p key.
    qsizetype ownBehind(const EntryKey &key) const
    {
        const auto at = std::partition_point(m_own.begin(), m_own.end(), [&key](const Entry &entry) {
            return !comesBefore(key, keyOf(entry));
        });
        return at - m_own.begin();
    }

    int numberOf(const ClientEntryId &id) const
    {
        const qint64 number = static_cast<qint64>(id.uuid().data1) - 1;
        return number >= 0 && number < m_count && idOf(static_cast<int>(number)) == id
                   ? static_cast<int>(number)
                   : -1;
    }

    /// What is named twice comes twice, as it may from the store.
    QList<Entry> byId(const QList<ClientEntryId> &ids) const
    {
        QList<Entry> found;
        for (const ClientEntryId &id : ids) {
            const int number = numberOf(id);
            if (number >= 0 && !m_hidden.contains(number))
                found.append(entry(number));
            std::copy_if(m_own.begin(), m_own.end(), std::back_inserter(found),
                         [&id](const Entry &entry) { return entry.id == id; });
        }
        return found;
    }

    int m_count;
    QList<Entry> m_own; ///< in the order of the list
    std::set<int> m_hidden;
    int m_placed = 0; ///< each gets a position of its own
};

} // namespace daybook
