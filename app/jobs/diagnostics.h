#pragma once

#include "app/workthread.h"
#include "sync/core/clock.h"
#include "sync/core/ids.h"
#include "sync/core/result.h"
#include "ui/diagnostics/diagnosticsdialog.h"

#include <QObject>

#include <functional>

namespace daybook {

class Connection;

/// Answers the diagnostics of the window. Figures, *Verify* and the report read the whole file, so they do it
/// on a thread and a connection of their own, one after the other.
/// **Thread:** the window's. **Ends:** the destructor waits for the one that runs.
class Diagnostics final : public QObject
{
    Q_OBJECT

public:
    /// What is asked about.
    struct Context
    {
        AccountId account;
        std::optional<Milliseconds> clockDifference; ///< see ServiceStatus
    };

    explicit Diagnostics(QString databasePath, QObject *parent = nullptr);

    void loadMetrics(const Context &context);
    void verify();
    void saveReport(const Context &context, const QString &path);

Q_SIGNALS:
    void metricsLoaded(daybook::AccountId account, const QList<daybook::DiagnosticMetric> &rows);
    void verified(const daybook::VerificationResult &outcome);
    void corruptionDetected(const daybook::Error &error); ///< by verify, in the file itself
    void reportSaved(const QString &path);
    void failed(const daybook::Error &error);

private:
    using Work = std::function<Result<void>(Connection &)>;
    void run(Work work);

    QString m_databasePath;
    WorkThread m_thread{QStringLiteral("diagnostics")};
};

} // namespace daybook
