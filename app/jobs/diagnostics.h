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
    struct Subject
    {
        AccountId account;
        std::optional<Milliseconds> clockDifference; ///< see SyncFacts
    };

    explicit Diagnostics(QString databasePath, QObject *parent = nullptr);

    void readFigures(const Subject &subject);
    void verify();
    void saveReport(const Subject &subject, const QString &path);

Q_SIGNALS:
    void figuresRead(daybook::AccountId account, const QList<daybook::DiagnosticFigure> &figures);
    void verified(const daybook::VerifyOutcome &outcome);
    void damageFound(const daybook::Error &error); ///< by verify, in the file itself
    void reportSaved(const QString &path);
    void failed(const daybook::Error &error);

private:
    using Work = std::function<Result<void>(Connection &)>;
    void run(Work work);

    QString m_databasePath;
    WorkThread m_thread{QStringLiteral("diagnostics")};
};

} // namespace daybook
