#pragma once

#include "sync/core/clock.h"

#include <QObject>
#include <QTimer>

namespace daybook {

/// Tracks the local date and emits dateChanged() when it changes, either at midnight or within a minute of a
/// clock adjustment.
class DateWatcher final : public QObject
{
    Q_OBJECT

public:
    /// \p clock must outlive the watcher.
    explicit DateWatcher(const Clock &clock, QObject *parent = nullptr);

    /// Returns the date as of the last dateChanged() signal.
    QDate today() const { return m_today; }

Q_SIGNALS:
    void dateChanged();

private:
    void checkDate();

    const Clock &m_clock;
    QDate m_today;
    QTimer m_timer;
};

} // namespace daybook
