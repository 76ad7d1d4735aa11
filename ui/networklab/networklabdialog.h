#pragma once

#include "sync/core/clock.h"

#include <QDialog>

#include <memory>

namespace daybook {

/// A laboratory for testers: breaks the network between Daybook and its server on purpose and lists which
/// request was hit. Speaks of faults as the command line does, such as `lose-reply,times=1`. Not modal.
class NetworkLabDialog final : public QDialog
{
    Q_OBJECT

public:
    /// \p clock must outlive the window.
    explicit NetworkLabDialog(const Clock &clock, QWidget *parent = nullptr);
    ~NetworkLabDialog() override;

    /// What is on now, with what is left of it.
    void setFaults(const QStringList &faults);
    void setWorkingOffline(bool offline);
    /// A line for the log: \p request met \p fault. \p operationId may be empty.
    void addLogEntry(Instant time, const QString &request, const QString &operationId, const QString &fault);
    /// Another account: nothing of the former one's requests stays.
    void clearLog();
    /// What the program could not make sense of.
    void showError(const QString &text);

Q_SIGNALS:
    void faultsRequested(const QStringList &faults); ///< replaces all; empty ends all
    void workOfflineRequested(bool offline);

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
