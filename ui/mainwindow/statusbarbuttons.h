#pragma once

#include "ui/presentation/accountstate.h"

#include <QWidget>

class QAbstractButton;
class QToolButton;

namespace daybook {

struct MainWindowActions;

/// Shows Sync Now, Work Offline, Sync Inspector and the account menu at the right of the status bar.
///
/// The widget uses only the width that the status labels leave, and hides the buttons that do not fit. The
/// buttons take no focus, because the menus have the same actions.
class StatusBarButtons final : public QWidget
{
    Q_OBJECT

public:
    StatusBarButtons(const AccountState &state, const MainWindowActions &actions, QWidget *parent = nullptr);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void updateStatus(const ViewState &viewState);
    void updateVisibility();

    QToolButton *m_signInButton;
    QToolButton *m_accountButton;
    QList<QAbstractButton *> m_syncButtons; ///< the most important first
    bool m_hasAccount = false;
};

} // namespace daybook
