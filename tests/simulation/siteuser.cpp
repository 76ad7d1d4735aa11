#include "tests/simulation/siteuser.h"

#include "tests/support/sitecollections.h"
#include "tests/support/storefixture.h"

using namespace Qt::StringLiterals;

namespace daybook {

SiteUser::SiteUser(QString name, bool changesOnlyOwnRecords, Random &random, Coverage &coverage)
    : m_name(std::move(name)),
      m_changesOnlyOwnRecords(changesOnlyOwnRecords),
      m_random(random),
      m_actions("sites", random, coverage)
{
    m_actions.add("create", 10, [this](RecordStore &store) { return create(store); });
    m_actions.add("rename", 4, [this](RecordStore &store) { return edit(store, false); });
    m_actions.add("change reference", 8, [this](RecordStore &store) { return edit(store, true); });
    m_actions.add("delete", 3, [this](RecordStore &store) {
        const QList<Record> all = records(store);
        return !all.isEmpty() && removeWithReferrers(store, all[randomIndex(all.size())].id);
    });
    m_actions.add("undo", 3, [](RecordStore &store) { return store.undo().has_value(); });
    m_actions.add("redo", 1, [](RecordStore &store) { return store.redo().has_value(); });
}

QList<Record> SiteUser::records(const RecordStore &store, const QString &collection) const
{
    QList<Record> all;
    for (const Collection &described : siteSchema().collections) {
        if (collection.isEmpty() || collection == described.name)
            all += unwrap(store.records(Query(described.name)));
    }
    all.removeIf([this](const Record &record) {
        return m_changesOnlyOwnRecords && !record.value(u"name"_s).toString().startsWith(m_name);
    });
    return all;
}

/// Prefers the newest records, which the server is likely to lack.
QVariant SiteUser::randomTarget(const RecordStore &store, const Field &field)
{
    const QList<Record> targets = records(store, field.target);
    if (targets.isEmpty() || (!field.isRequired && randomIndex(4) == 0))
        return {};
    return targets[randomIndex(2) == 0 ? targets.size() - 1 : randomIndex(targets.size())].id.toString();
}

bool SiteUser::create(RecordStore &store)
{
    const Collection &collection = siteSchema().collections[randomIndex(siteSchema().collections.size())];
    QVariantMap values{{u"name"_s, newName()}};
    for (const Field &field : collection.fields.sliced(1)) {
        values.insert(field.name, randomTarget(store, field));
        if (field.isRequired && values.value(field.name).isNull())
            return false;
    }
    unwrap(store.create(collection.name, values));
    return true;
}

bool SiteUser::edit(RecordStore &store, bool changesReference)
{
    const QList<Record> all = records(store);
    if (all.isEmpty())
        return false;
    const Record &record = all[randomIndex(all.size())];
    const QList<Field> &fields = record.collection.fields;
    const Field &field = fields[changesReference ? 1 + randomIndex(fields.size() - 1) : 0];
    const QVariant value = changesReference ? randomTarget(store, field) : newName();
    if (field.isRequired && value.isNull())
        return false;
    unwrap(store.update(record, {{field.name, value}}));
    return true;
}

/// Deletes the records that require \p root, and removes the optional references of the other records. The
/// deleted records keep their references, so their deletions can form cycles.
bool SiteUser::removeWithReferrers(RecordStore &store, const RecordId &root)
{
    const QList<Record> all = records(store);
    QList<RecordId> removed{root};
    const auto namesRemoved = [&removed](const Record &record, const Field &field) {
        return removed.contains(
            RecordId::fromString(record.value(field.name).toString()).value_or(RecordId()));
    };
    for (const Record &record : all) { // The inspections precede the findings.
        if (const Field &parent = record.collection.fields[1];
            parent.isRequired && record.id != root && namesRemoved(record, parent))
            removed.insert(randomIndex(removed.size() + 1), record.id);
    }
    unwrap(store.transaction([&]() -> Result<void> {
        TRY(store.remove(removed));
        for (const Record &record : all) {
            for (const Field &field : record.collection.fields) {
                if (!removed.contains(record.id) && namesRemoved(record, field))
                    TRY(store.update(record, {{field.name, QVariant()}}));
            }
        }
        return {};
    }));
    return true;
}

int SiteUser::resolveFailures(RecordStore &store)
{
    QList<RecordId> ids;
    for (const Collection &collection : siteSchema().collections) {
        ids += unwrap(store.ids(Query(collection.name)
                                    .including(Query::AllDeletions)
                                    .whereSyncState({SyncState::NeedsAttention, SyncState::Conflict})));
    }
    for (const RecordId &id : std::as_const(ids)) {
        const auto record = store.record(id);
        if (!record)
            continue;
        if (record->sync.state == SyncState::Conflict) {
            unwrap(store.resolve(*record, randomIndex(2) == 0 ? KeptVersion::Local : KeptVersion::Remote));
        } else if (record->sync.errorCode != clientcode::brokenReference) {
            if (record->sync.state == SyncState::NeedsAttention)
                std::ignore = randomIndex(2) == 0 ? store.retryChange(id) : store.discardChange(id);
        } else {
            for (const Field &field : record->collection.fields) {
                if (!record->references.value(field.name).isMissing)
                    continue;
                if (field.isRequired)
                    removeWithReferrers(store, id);
                else
                    unwrap(store.update(*record, {{field.name, QVariant()}}));
            }
        }
    }
    return int(ids.size());
}

} // namespace daybook
