#pragma once

#include "sync/storage/queue/lease.h"

#include <QList>
#include <QSet>

namespace daybook {

/// Acknowledgments that differ only in their records, so that one SQL statement can store all of them. The
/// results of a batch usually form one group.
///
/// A group refers to its acknowledgments, which must outlive it. It is never empty.
class AcknowledgmentGroup
{
public:
    /// Groups the \p acknowledgments for which the server has stored exactly the payload. Omits the others.
    static QList<AcknowledgmentGroup> ofUnchanged(const QList<Acknowledgment> &acknowledgments);

    const Acknowledgment &first() const { return *m_members.first(); }
    QList<qint64> sequences() const; ///< of all operations in the group
    /// Returns the sequence numbers of the operations of the records \p ids.
    QList<qint64> sequencesOf(const QSet<RecordId> &ids) const;

private:
    explicit AcknowledgmentGroup(const Acknowledgment &first) : m_members{&first} {}

    QList<const Acknowledgment *> m_members;
};

} // namespace daybook
