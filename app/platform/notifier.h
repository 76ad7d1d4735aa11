#pragma once

#include "ui/mainwindow/notificationpolicy.h"

#include <array>

namespace daybook {

/// Shows notices where the desktop shows those of all programs; where there is no such place, nowhere.
/// **Thread:** the window's.
class Notifier final : public QObject
{
    Q_OBJECT

public:
    explicit Notifier(QObject *parent = nullptr);

    /// In place of what it said before; empty where it is to go.
    void setText(Notice notice, const QString &text);

Q_SIGNALS:
    void chosen(); ///< the person wants to see what it is about

private Q_SLOTS:
    void choose(uint id, const QString &action);

private:
    struct Shown
    {
        uint id = 0; ///< the desktop's; 0 while there is none
        QString text;
    };
    void show(Notice notice);
    void close(uint id);

    std::array<Shown, noticeCount> m_shown;
};

} // namespace daybook
