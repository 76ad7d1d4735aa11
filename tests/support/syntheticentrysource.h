#pragma once

#include "models/entry/entrysource.h"

#include <QHashFunctions>
#include <QSet>

#include <algorithm>
#include <set>

namespace daybook {

/// An EntrySource of any length that generates its entries on demand, one per minute, newest first.
///
/// Tests can add, replace and remove entries. The public counters record how the source was queried.
class SyntheticEntrySource final : public EntrySource
{
public:
    explicit SyntheticEntrySource(int count) : m_count(count) {}

    static ClientEntryId idAt(int number)
    {
        // Qt 6.4 hashes a QUuid by XORing its fields. Consecutive ids would form long probe sequences in
        // QHash.
        const auto scatter = static_cast<ushort>(::qHash(number));
        return ClientEntryId(
            QUuid(static_cast<uint>(number + 1), scatter, 0x4000, 0x80, 0, 0, 0, 0, 0, 0, 0));
    }

    /// Returns the generated entry for row \p number of the unmodified list.
    static Entry entry(int number)
    {
        Entry result;
        result.id = idAt(number);
        result.fields.value = *Decimal::fromThousandths(1000LL * number);
        result.fields.recordedAt = {newest() - std::chrono::minutes(number), {}};
        result.position = positionOf(result.fields.recordedAt.instant);
        result.fields.category = QStringLiteral("Weight (kg)");
        result.fields.note = QStringLiteral("note %1").arg(number);
        result.sync.state = SyncState::Pending;
        return result;
    }

    static Instant newest() { return fromEpochMilliseconds(1'768'291'200'000); } // 2026-01-13T08:00:00Z

    /// Inserts \p entry, or replaces the entry with the same ID.
    ///
    /// The entry sorts above other entries with the same timestamp, and keeps its position until its
    /// timestamp changes.
    void put(Entry entry)
    {
        const QList<Entry> previous = findByIds({entry.id});
        const bool keepsPosition = !previous.isEmpty() && previous.first().fields.recordedAt.instant ==
                                                              entry.fields.recordedAt.instant;
        entry.position = keepsPosition ? previous.first().position
                                       : positionOf(entry.fields.recordedAt.instant) + ++m_putCount;
        remove(entry.id);
        m_overrides.insert(firstOverrideAfter(keyBefore(keyOf(entry))), entry);
    }

    void remove(const ClientEntryId &id)
    {
        m_overrides.removeIf([&id](const Entry &entry) { return entry.id == id; });
        if (const int number = numberOf(id); number >= 0)
            m_removed.insert(number);
    }

    qint64 count() const { return m_count - static_cast<qint64>(m_removed.size()) + m_overrides.size(); }

    Result<QList<Entry>> entriesAfter(const EntryFilter &, const std::optional<EntryKey> &after, int limit,
                                      qint64 skip = 0) const override
    {
        if (shouldFail)
            return injectedError();
        skipCount += skip > 0 ? 1 : 0;
        maxScanLength = std::max(maxScanLength, skip + limit);
        Iterator iterator(*this, after);
        for (qint64 i = 0; i < skip && !iterator.atEnd(); ++i)
            iterator.next();
        QList<Entry> entries;
        for (; entries.size() < limit && !iterator.atEnd(); iterator.next())
            entries.append(iterator.entry());
        fetchedCount += entries.size();
        return entries;
    }

    Result<EntryRange> countRange(const EntryFilter &filter, const std::optional<EntryKey> &after,
                                  qint64 limit, const std::optional<EntryKey> &until = {}) const override
    {
        if (shouldFail)
            return injectedError();
        EntryRange range;
        for (Iterator iterator(*this, after); range.count < limit && !iterator.atEnd(); iterator.next()) {
            if (until && comesBefore(*until, iterator.key()))
                break;
            ++range.count;
            range.last = iterator.key();
        }
        ++countCalls;
        lastCountFilter = filter;
        maxScanLength = std::max(maxScanLength, range.count);
        return range;
    }

    Result<QList<Entry>> entriesById(const EntryFilter &, const QList<ClientEntryId> &ids) const override
    {
        if (shouldFail)
            return injectedError();
        return findByIds(ids);
    }

    mutable qint64 fetchedCount = 0;     ///< Entries returned by entriesAfter().
    mutable int skipCount = 0;           ///< Reads that skipped entries.
    mutable int countCalls = 0;          ///< Ranges counted.
    mutable qint64 maxScanLength = 0;    ///< Most entries visited by one call.
    mutable EntryFilter lastCountFilter; ///< Filter of the last range counted.
    bool shouldFail = false;

private:
    static constexpr qint64 positionsPerMinute = 60'000LL * 32768;

    /// Returns the lowest position for \p instant.
    static qint64 positionOf(Instant instant) { return toEpochMilliseconds(instant) * 32768; }
    static Error injectedError() { return {ErrorKind::StoreUnavailable, QStringLiteral("injected failure")}; }

    /// Merges the generated entries with the overrides, newest first.
    class Iterator
    {
    public:
        Iterator(const SyntheticEntrySource &source, const std::optional<EntryKey> &after)
            : m_source(source),
              m_removed(source.m_removed.begin())
        {
            if (after) {
                const qint64 distance = positionOf(newest()) - after->position;
                m_number =
                    distance < 0 ? 0 : std::min<qint64>(distance / positionsPerMinute + 1, source.m_count);
                m_overrideIndex = source.firstOverrideAfter(*after);
                m_removed = source.m_removed.lower_bound(static_cast<int>(m_number));
            }
            skipRemoved();
        }

        bool atEnd() const { return !hasGenerated() && m_overrideIndex == m_source.m_overrides.size(); }
        EntryKey key() const
        {
            return isOverride() ? keyOf(m_source.m_overrides[m_overrideIndex]) : generatedKey();
        }
        Entry entry() const
        {
            return isOverride() ? m_source.m_overrides[m_overrideIndex]
                                : SyntheticEntrySource::entry(static_cast<int>(m_number));
        }
        void next()
        {
            if (isOverride()) {
                ++m_overrideIndex;
            } else {
                ++m_number;
                skipRemoved();
            }
        }

    private:
        bool hasGenerated() const { return m_number < m_source.m_count; }
        EntryKey generatedKey() const { return {positionOf(newest()) - m_number * positionsPerMinute}; }
        bool isOverride() const
        {
            return m_overrideIndex < m_source.m_overrides.size() &&
                   (!hasGenerated() ||
                    comesBefore(keyOf(m_source.m_overrides[m_overrideIndex]), generatedKey()));
        }
        void skipRemoved()
        {
            for (; m_removed != m_source.m_removed.end() && *m_removed == m_number; ++m_removed)
                ++m_number;
        }

        const SyntheticEntrySource &m_source;
        qint64 m_number = 0;
        qsizetype m_overrideIndex = 0;
        std::set<int>::const_iterator m_removed; ///< The next removed entry.
    };

    /// Returns the index of the first override that sorts after \p key.
    qsizetype firstOverrideAfter(const EntryKey &key) const
    {
        const auto position =
            std::partition_point(m_overrides.begin(), m_overrides.end(),
                                 [&key](const Entry &entry) { return !comesBefore(key, keyOf(entry)); });
        return position - m_overrides.begin();
    }

    int numberOf(const ClientEntryId &id) const
    {
        const qint64 number = static_cast<qint64>(id.uuid().data1) - 1;
        return number >= 0 && number < m_count && idAt(static_cast<int>(number)) == id
                   ? static_cast<int>(number)
                   : -1;
    }

    /// Returns an entry twice if \p ids lists it twice, because the real store may do the same.
    QList<Entry> findByIds(const QList<ClientEntryId> &ids) const
    {
        QList<Entry> result;
        for (const ClientEntryId &id : ids) {
            const int number = numberOf(id);
            if (number >= 0 && !m_removed.contains(number))
                result.append(entry(number));
            std::copy_if(m_overrides.begin(), m_overrides.end(), std::back_inserter(result),
                         [&id](const Entry &entry) { return entry.id == id; });
        }
        return result;
    }

    int m_count;
    QList<Entry> m_overrides; ///< Entries added by put(), in list order.
    std::set<int> m_removed;
    int m_putCount = 0; ///< Makes the position of each override unique.
};

} // namespace daybook
