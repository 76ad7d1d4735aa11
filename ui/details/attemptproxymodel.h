#pragma once

#include <DaybookSync/Clock>

#include <QIdentityProxyModel>

namespace daybook {

/// Adds translated text, icons and tooltips to the rows of an AttemptModel.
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
