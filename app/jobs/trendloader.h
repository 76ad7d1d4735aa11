#pragma once

#include "app/jobs/jobqueue.h"
#include "models/entry/trend.h"
#include "sync/core/ids.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace daybook {

/// Loads the data of the trend chart in the background.
///
/// A load starts whenever both an account and a range are set. Changing either one cancels the running load,
/// so loaded() always refers to the current values. Lives on the GUI thread.
class TrendLoader final : public QObject
{
    Q_OBJECT

public:
    explicit TrendLoader(QString databasePath, QObject *parent = nullptr);

    void setAccount(const std::optional<AccountId> &account);
    void setRange(const std::optional<TrendRange> &range);
    /// Loads the trend again after a cooldown that is proportional to the duration of the last load.
    void scheduleReload();

Q_SIGNALS:
    void loaded(const daybook::TrendRange &range, const daybook::Trend &trend);

private:
    void restart();

    QString m_databasePath;
    std::optional<AccountId> m_account;
    std::optional<TrendRange> m_range;
    QTimer m_reloadTimer;
    JobQueue m_queue;
};

} // namespace daybook
