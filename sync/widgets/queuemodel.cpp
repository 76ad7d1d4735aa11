#include "sync/widgets/queuemodel.h"

#include "sync/internal/texts/attempttext.h"
#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/widgets/syncbadge.h"

#include <QGuiApplication>
#include <QPalette>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Unlike operationTypeText(), avoids the past tense, because the operation may be unsent.
QString queuedTypeText(OperationType type)
{
    if (type == OperationType::Create)
        return QueueModel::tr("Create", "operation type");
    if (type == OperationType::Update)
        return QueueModel::tr("Edit", "operation type");
    return QueueModel::tr("Delete", "operation type");
}

/// Describes a record with the name of its collection and the values of its text fields.
QString textFieldsOf(const Collection &collection, const Fields &fields)
{
    QStringList parts{collection.name};
    for (const Field &field : collection.fields) {
        if (field.type == Field::Text && fields.contains(field.name))
            parts << fields.get<QString>(field.name).simplified();
    }
    return parts.join(u" · "_s);
}

QList<InspectorModel::Column> queueColumns()
{
    return {{QueueModel::tr("Record"), {}},
            {QueueModel::tr("Type"), queuedTypeText(OperationType::Create)},
            //: The idempotency key of an operation.
            {QueueModel::tr("Key"), u"00000000"_s},
            {QueueModel::tr("State"), operationStateText(OperationState::RetryWaiting) + "MM"_L1},
            {QueueModel::tr("Attempts"), u"0"_s},
            {QueueModel::tr("Lease"), durationText(std::chrono::seconds(59))},
            {QueueModel::tr("Next Retry"), durationText(std::chrono::seconds(59))}};
}

} // namespace

QueueModel::QueueModel(const Clock &clock, QObject *parent)
    : InspectorModel(queueColumns(), parent),
      m_clock(clock)
{
}

void QueueModel::setOperations(const QList<Operation> &operations)
{
    QList<qint64> keys;
    for (const Operation &operation : operations)
        keys.append(operation.sequence);
    replaceRows(keys, [&] { m_operations = operations; });
}

bool QueueModel::isRelated(int row) const
{
    const Operation &operation = operationAt(row);
    return relatedIds().contains(operation.id.uuid()) || relatedIds().contains(operation.recordId.uuid());
}

QVariant QueueModel::cell(int row, int column, int role) const
{
    const Operation &operation = operationAt(row);
    const bool isFinished = !isUnfinished(operation.state);
    if (role == Qt::DisplayRole)
        return text(operation, column);
    if (role == Qt::ToolTipRole)
        return toolTip(operation, column);
    if (role == Qt::ForegroundRole && isFinished)
        return QGuiApplication::palette().placeholderText();
    if (role != Qt::DecorationRole || column != StateColumn)
        return {};
    if (!isFinished)
        return badgeIcon(deriveSyncStatus({&operation, 1}, false).state);
    if (operation.state == OperationState::Done)
        return badgeIcon(SyncState::Synced);
    return themedIcon("close"_L1, Severity::Muted);
}

QString QueueModel::text(const Operation &operation, int column) const
{
    switch (column) {
    case RecordColumn:
        if (const auto &fields = operation.fields ? operation.fields : operation.base) {
            if (m_describer)
                return m_describer(operation.collection, *fields);
            return textFieldsOf(operation.collection, *fields);
        }
        return operation.collection.name + u' ' + operation.recordId.toString();
    case TypeColumn: return queuedTypeText(operation.type);
    case KeyColumn: return shortIdText(operation.id.uuid());
    case StateColumn:
        if (operation.cancelRequested && isUnfinished(operation.state))
            return tr("Canceling");
        return operationStateText(operation.state);
    case AttemptsColumn: return QLocale().toString(operation.attemptCount);
    case LeaseColumn:
        return operation.leaseExpiresAt ? durationText(*operation.leaseExpiresAt - m_clock.now()) : QString();
    default: break;
    }
    if (!operation.backoffStartedAt)
        return {};
    const Milliseconds delay = *operation.backoffStartedAt + operation.backoffDuration - m_clock.now();
    return delay < std::chrono::seconds(1) ? tr("Due") : durationText(delay);
}

QVariant QueueModel::toolTip(const Operation &operation, int column) const
{
    if (column == RecordColumn)
        return tr("%1\nRecord %2 in the collection “%3”")
            .arg(text(operation, column), operation.recordId.toString(), operation.collection.name);
    if (column == KeyColumn)
        return tr("Idempotency key: %1").arg(operation.id.toString());
    if (column == StateColumn && !operation.lastErrorCode.isEmpty())
        return tr("%1\nLast error: %2 %3")
            .arg(text(operation, column), operation.lastErrorCode, operation.lastErrorDetail);
    if (column == LeaseColumn && operation.leaseExpiresAt)
        return tr("Leased by process %1 until %2")
            .arg(operation.leaseOwner.section(u'/', 0, 0),
                 preciseTimeText(*operation.leaseExpiresAt, m_clock.now()));
    return {};
}

} // namespace daybook
