#include "app/server/phone/grantedtrackers.h"

namespace daybook::server {

GrantedTrackers::GrantedTrackers(const QList<Record> &records, const std::optional<QStringList> &grants)
    : m_trackers(records),
      m_includesAll(!grants || grants->contains(allTrackersGrant))
{
    for (const QStringList all = grants.value_or(QStringList()); const QString &grant : all) {
        if (!grant.startsWith(trackerGrantPrefix))
            continue;
        if (const auto id = RecordId::fromString(grant.sliced(trackerGrantPrefix.size()))) {
            m_ids += *id;
            m_targets += mergeTarget(m_trackers.forId(*id));
        }
    }
}

bool GrantedTrackers::contains(const Tracker &tracker) const
{
    return tracker.stored.record && (m_includesAll || m_targets.contains(mergeTarget(tracker)));
}

std::optional<QSet<RecordId>> GrantedTrackers::ids() const
{
    if (m_includesAll)
        return {};
    QSet<RecordId> covered = m_ids;
    for (const QList<Tracker> all = m_trackers.all(); const Tracker &tracker : all) {
        if (contains(tracker))
            covered += tracker.id;
    }
    return covered;
}

RecordId GrantedTrackers::mergeTarget(Tracker tracker) const
{
    constexpr int maxMerges = 32; // Merges on two devices can form a cycle.
    for (int i = 0; i < maxMerges && tracker.isMerged(); ++i)
        tracker = m_trackers.forId(tracker.mergedInto);
    return tracker.id;
}

} // namespace daybook::server
