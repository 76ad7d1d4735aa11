#pragma once

#include "ui/presentation/viewstate.h"

#include <QWidget>

class QLabel;
class QTimer;

namespace daybook {

/// The contents of the status bar: separate facts, each a label of its own. A timer runs only while one of
/// them is a countdown or an age.
class SyncStatusBar final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the bar.
    explicit SyncStatusBar(const Clock &clock, QWidget *parent = nullptr);
    void setViewState(const ViewState &viewState);

private:
    QLabel *addLabel(const QString &name, QLabel *label);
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
    qint64 m_announcedFailureCount = 0; ///< how many changes needed somebody when that was last announced
};

/// "demo at 127.0.0.1:8640", or that there is none.
QString accountText(const Account &account);
/// What the person may want to know of it all, in short, a line each.
QString statusSummary(const ViewState &viewState);

} // namespace daybook
