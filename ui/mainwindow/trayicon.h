#pragma once

#include "ui/presentation/viewstate.h"

#include <QMenu>
#include <QSystemTrayIcon>

namespace daybook {

struct MainWindowActions;

/// The program in the system's tray, where there is one: what became of the entries, as a picture and in
/// words.
class TrayIcon final : public QObject
{
    Q_OBJECT

public:
    /// \p actions: what its menu offers; they must outlive it.
    explicit TrayIcon(const MainWindowActions &actions, QObject *parent = nullptr);

    void setViewState(const ViewState &viewState);
    QString toolTip() const { return m_icon.toolTip(); }
    bool isVisible() const { return m_icon.isVisible(); }

Q_SIGNALS:
    void openRequested();

private:
    const MainWindowActions &m_actions;
    QMenu m_menu;
    QSystemTrayIcon m_icon;
    QLatin1StringView m_emblem; ///< what the picture says
};

} // namespace daybook
