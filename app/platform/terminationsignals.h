#pragma once

#include <QObject>

namespace daybook {

/// Emits received() on SIGTERM, SIGINT or SIGHUP, so that the application can quit normally. On Windows,
/// emits it when the user presses Ctrl+C or Ctrl+Break in the console.
///
/// Create at most one instance, in a thread with an event loop.
class TerminationSignals final : public QObject
{
    Q_OBJECT

public:
    explicit TerminationSignals(QObject *parent = nullptr);

Q_SIGNALS:
    void received();
};

} // namespace daybook
