#pragma once

#include "sync/storage/recordstore.h"
#include "tests/simulation/weightedchoice.h"

namespace daybook {

/// Changes the related records of siteSchema() at random. It never leaves an orphan on purpose.
class SiteUser
{
public:
    /// The names of new records start with \p name. If \p changesOnlyOwnRecords is true, the user neither
    /// changes other records nor refers to them.
    SiteUser(QString name, bool changesOnlyOwnRecords, Random &random, Coverage &coverage);
    Q_DISABLE_COPY_MOVE(SiteUser)

    /// Returns the name of the action for the trace.
    QString performRandomAction(RecordStore &store) { return m_actions.runRandom(store); }
    /// Resolves the conflicts, rejections and orphans. Returns the number of records that needed this.
    int resolveFailures(RecordStore &store);
    /// Returns the records that the user may change, of \p collection or of all collections.
    QList<Record> records(const RecordStore &store, const QString &collection = {}) const;

private:
    bool create(RecordStore &store);
    bool edit(RecordStore &store, bool changesReference);
    bool removeWithReferrers(RecordStore &store, const RecordId &root);
    QVariant randomTarget(const RecordStore &store, const Field &field);
    QString newName() { return m_name + u' ' + QString::number(++m_nameCount); }
    qsizetype randomIndex(qsizetype count) { return qsizetype(m_random.next64() % quint64(count)); }

    QString m_name;
    bool m_changesOnlyOwnRecords;
    Random &m_random;
    WeightedChoice<RecordStore &> m_actions;
    int m_nameCount = 0;
};

} // namespace daybook
