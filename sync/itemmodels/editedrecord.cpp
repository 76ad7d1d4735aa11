#include "sync/itemmodels/editedrecord.h"

#include "sync/record/merge.h"

namespace daybook {

void EditedRecord::open(const QString &field)
{
    m_openFields.insert(field);
    m_outdatedValues.remove(field);
}

void EditedRecord::close(const QString &field)
{
    m_openFields.remove(field);
    m_outdatedValues.remove(field);
}

QStringList EditedRecord::update(const Record &record)
{
    if (m_outdatedValues.isEmpty())
        m_outdatedServer = m_latest.server;
    QStringList changed = differingFields(m_latest.fields, record.fields);
    changed.removeIf([this](const QString &field) { return !isOpen(field); });
    for (const QString &field : std::as_const(changed)) {
        if (!isOutdated(field))
            m_outdatedValues.insert(field, m_latest.fields.value(field));
    }
    m_latest = record;
    return changed;
}

Record EditedRecord::mergeBase() const
{
    Record base = m_latest;
    if (!m_outdatedValues.isEmpty())
        base.server = m_outdatedServer;
    for (const auto &[field, value] : m_outdatedValues.asKeyValueRange())
        base.fields.set(field, value);
    return base;
}

} // namespace daybook
