#pragma once

#include "sync/core/clock.h"

#include <QDialog>

#include <memory>

namespace daybook {

/// A modeless dialog in which testers inject network faults and see the affected requests.
///
/// Faults use the command-line syntax, such as `lose-reply,times=1`.
class NetworkLabDialog final : public QDialog
{
    Q_OBJECT

public:
    /// \p clock must outlive the dialog.
    explicit NetworkLabDialog(const Clock &clock, QWidget *parent = nullptr);
    ~NetworkLabDialog() override;

    /// Shows the active faults with their remaining counts.
    void setFaults(const QStringList &faults);
    void setWorkingOffline(bool offline);
    /// Logs that \p fault affected \p request. \p operationId may be empty.
    void addLogEntry(Instant time, const QString &request, const QString &operationId, const QString &fault);
    void clearLog();
    void showError(const QString &text);

Q_SIGNALS:
    void faultsRequested(const QStringList &faults); ///< Replaces all active faults with \p faults.
    void workOfflineRequested(bool offline);

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
