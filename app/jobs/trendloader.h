#pragma once

#include "app/workthread.h"
#include "models/entry/trend.h"

#include <QObject>
#include <QTimer>

#include <atomic>

namespace daybook {

/// Reads what the chart shows, and reads it again when entries change, without holding the window up: only
/// the last question counts, and after a long reading it rests.
/// **Thread:** the window's. **Ends:** the destructor gives up what is being read.
class TrendLoader final : public QObject
{
    Q_OBJECT

public:
    explicit TrendLoader(QString databasePath, QObject *parent = nullptr);
    ~TrendLoader() override;

    void load(AccountId account, const TrendRange &range);
    void stop();
    void scheduleReload();

Q_SIGNALS:
    void loaded(const daybook::TrendRange &range, const daybook::Trend &trend);

private:
    void start();
    void answer(int number, const TrendRange &range, const Trend &trend, Milliseconds taken);

    QString m_databasePath;
    AccountId m_account;
    std::optional<TrendRange> m_range;
    std::atomic<int> m_number = 0; ///< of the reading whose answer is wanted
    QTimer m_again;
    WorkThread m_thread{QStringLiteral("trend")};
};

} // namespace daybook
