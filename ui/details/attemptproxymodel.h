#pragma once

#include "sync/core/clock.h"

#include <QIdentityProxyModel>

namespace daybook {

/// The attempt model as people meet it: shapes and words, see attempttext.h. An attempt is two lines.
class AttemptProxyModel final : public QIdentityProxyModel
{
    Q_OBJECT

public:
    /// \p clock must outlive the model.
    AttemptProxyModel(const Clock &clock, QObject *parent);
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

private:
    const Clock &m_clock;
};

} // namespace daybook
