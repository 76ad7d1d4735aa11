#include "ui/details/attemptproxymodel.h"

#include "models/items/attemptmodel.h"
#include "ui/details/attempttext.h"
#include "ui/widgets/widgetutils.h"

namespace daybook {

namespace {

QVariant operationData(const Operation &operation, Instant now, int role)
{
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole: return operationLine(operation, now);
    case Qt::DecorationRole: return intentIcon(operation.type);
    case Qt::ToolTipRole: {
        const QString id =
            AttemptWords::tr("Operation %1, the same in every attempt").arg(operation.id.toString());
        return operation.lastErrorDetail.isEmpty()
                   ? id
                   : plainToolTip(AttemptWords::tr("%1\nLast told: %2").arg(id, operation.lastErrorDetail));
    }
    default: return {};
    }
}

QVariant attemptData(const Attempt &attempt, Instant now, int role)
{
    switch (role) {
    case Qt::DisplayRole:
    case Qt::ToolTipRole: {
        const QString text = attemptLine(attempt, now) + QLatin1Char('\n') + resultWords(attempt);
        return role == Qt::ToolTipRole ? plainToolTip(text) : text;
    }
    case Qt::AccessibleTextRole:
        return AttemptWords::tr("Attempt %1. %2.").arg(attemptLine(attempt, now), resultWords(attempt));
    case Qt::DecorationRole: return resultIcon(attempt);
    default: return {};
    }
}

} // namespace

AttemptWords::AttemptWords(const Clock &clock, QObject *parent) : QIdentityProxyModel(parent), m_clock(clock)
{
}

QVariant AttemptWords::data(const QModelIndex &index, int role) const
{
    if (role >= Qt::UserRole)
        return QIdentityProxyModel::data(index, role);
    if (const QVariant attempt = QIdentityProxyModel::data(index, AttemptModel::AttemptRole);
        attempt.isValid())
        return attemptData(attempt.value<Attempt>(), m_clock.now(), role);
    const QVariant operation = QIdentityProxyModel::data(index, AttemptModel::OperationRole);
    return operation.isValid() ? operationData(operation.value<Operation>(), m_clock.now(), role)
                               : QVariant();
}

} // namespace daybook
