#pragma once

#include "ui/presentation/viewstate.h"

#include <QMenu>
#include <QSystemTrayIcon>

namespace daybook {

struct WindowActions;

/// The program in the system's tray, where there is one: what became of the entries, as a picture and in
/// words.
class TrayIcon final : public QObject
{
    Q_OBJECT

public:
    /// \p actions: what its menu offers; they must outlive it.
    explicit TrayIcon(const WindowActions &actions, QObject *parent = nullptr);

    void setFacts(const WindowFacts &facts);
    QString text() const { return m_icon.toolTip(); }
    bool isThere() const { return m_icon.isVisible(); }

Q_SIGNALS:
    void openRequested();

private:
    const WindowActions &m_actions;
    QMenu m_menu;
    QSystemTrayIcon m_icon;
    QLatin1StringView m_mark; ///< what the picture says
};

} // namespace daybook
