#include "sync/storage/queue/acknowledgmentgroup.h"

#include <algorithm>
#include <tuple>

namespace daybook {

namespace {

bool matchesPayload(const Acknowledgment &acknowledgment)
{
    const auto &[lease, outcome, server] = acknowledgment;
    if (server.deleted)
        return lease.operation.type == OperationType::Delete && server.version > 0;
    return lease.operation.fields == server.fields;
}

/// Returns the values that the members of a group have in common.
auto sharedValues(const Acknowledgment &acknowledgment)
{
    const auto &[lease, outcome, server] = acknowledgment;
    return std::tie(lease.operation.collection.name, lease.operation.type, lease.attemptNumber,
                    server.version, outcome.httpStatus, outcome.receiptStatus, outcome.replayed);
}

} // namespace

QList<AcknowledgmentGroup> AcknowledgmentGroup::ofUnchanged(const QList<Acknowledgment> &acknowledgments)
{
    QList<AcknowledgmentGroup> groups;
    for (const Acknowledgment &acknowledgment : acknowledgments) {
        if (!matchesPayload(acknowledgment))
            continue;
        const auto group = std::find_if(groups.begin(), groups.end(), [&](const AcknowledgmentGroup &other) {
            return sharedValues(other.first()) == sharedValues(acknowledgment);
        });
        if (group == groups.end())
            groups.append(AcknowledgmentGroup(acknowledgment));
        else
            group->m_members.append(&acknowledgment);
    }
    return groups;
}

QList<qint64> AcknowledgmentGroup::sequences() const
{
    QList<qint64> numbers;
    for (const Acknowledgment *member : m_members)
        numbers.append(member->lease.operation.sequence);
    return numbers;
}

QList<qint64> AcknowledgmentGroup::sequencesOf(const QSet<RecordId> &ids) const
{
    QList<qint64> numbers;
    for (const Acknowledgment *member : m_members)
        if (ids.contains(member->lease.operation.recordId))
            numbers.append(member->lease.operation.sequence);
    return numbers;
}

} // namespace daybook
