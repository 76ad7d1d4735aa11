#include "ui/details/attemptproxymodel.h"

#include "models/items/attemptmodel.h"
#include "sync/internal/texts/attempttext.h"
#include "sync/internal/widgets/widgetutils.h"

namespace daybook {

namespace {

QVariant operationData(const Operation &operation, Instant now, int role)
{
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole: return operationSummary(operation, now);
    case Qt::DecorationRole: return operationTypeIcon(operation.type);
    case Qt::ToolTipRole: {
        const QString id = AttemptProxyModel::tr("Operation ID: %1").arg(operation.id.toString());
        if (operation.lastErrorDetail.isEmpty())
            return id;
        return plainToolTip(AttemptProxyModel::tr("%1\nLast error: %2").arg(id, operation.lastErrorDetail));
    }
    default: return {};
    }
}

QVariant attemptData(const Attempt &attempt, Instant now, int role)
{
    switch (role) {
    case Qt::DisplayRole:
    case Qt::ToolTipRole: {
        const QString text = attemptSummary(attempt, now) + QLatin1Char('\n') + attemptResultText(attempt);
        return role == Qt::ToolTipRole ? plainToolTip(text) : text;
    }
    case Qt::AccessibleTextRole:
        return AttemptProxyModel::tr("Attempt %1. %2.")
            .arg(attemptSummary(attempt, now), attemptResultText(attempt));
    case Qt::DecorationRole: return attemptResultIcon(attempt);
    default: return {};
    }
}

} // namespace

AttemptProxyModel::AttemptProxyModel(const Clock &clock, QObject *parent)
    : QIdentityProxyModel(parent),
      m_clock(clock)
{
}

QVariant AttemptProxyModel::data(const QModelIndex &index, int role) const
{
    if (role >= Qt::UserRole)
        return QIdentityProxyModel::data(index, role);
    if (const QVariant attempt = QIdentityProxyModel::data(index, AttemptModel::AttemptRole);
        attempt.isValid())
        return attemptData(attempt.value<Attempt>(), m_clock.now(), role);
    const QVariant operation = QIdentityProxyModel::data(index, AttemptModel::OperationRole);
    if (!operation.isValid())
        return {};
    return operationData(operation.value<Operation>(), m_clock.now(), role);
}

} // namespace daybook
