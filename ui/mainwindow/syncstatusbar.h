#pragma once

#include "ui/presentation/accountstate.h"

#include <QWidget>

class QLabel;
class QTimer;

namespace daybook {

/// Shows the connection and queue status as a row of labels in the status bar, after a colored dot.
///
/// Announces new problems to screen readers. The refresh timer runs only while a countdown or an age can
/// change.
class SyncStatusBar final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the bar.
    SyncStatusBar(const Clock &clock, const AccountState &state, QWidget *parent = nullptr);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void updateStatus(const ViewState &viewState);
    QLabel *addLabel(const char *name, const QString &caption, QLabel *label);
    static void updateLabel(QLabel *label, const QString &text, const QString &toolTip = {});
    void refresh();

    const Clock &m_clock;
    ViewState m_viewState;
    QLabel *m_accountLabel;
    QLabel *m_connectionLabel;
    QLabel *m_activityLabel;
    QLabel *m_queueLabel;
    QLabel *m_attentionLabel;
    QLabel *m_nextAttemptLabel;
    QLabel *m_lastSyncedLabel;
    QTimer *m_refreshTimer;
    qint64 m_announcedFailureCount = 0;
};

/// Returns the user name and server, for example "demo at 127.0.0.1:8640", or a text for local-only use.
QString accountText(const Account &account);
/// Returns a multi-line summary of the sync status for the tray icon's tooltip.
QString statusSummary(const ViewState &viewState);

} // namespace daybook
