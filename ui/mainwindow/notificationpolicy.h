#pragma once

#include "ui/presentation/viewstate.h"

#include <QObject>

#include <array>

namespace daybook {

/// What the person is told while they do not look at the program.
enum class Notice { SignInAgain, NeedsAttention, Conflict };
constexpr size_t noticeCount = 3;

/// Decides what that is: each cause once, as long as it lasts, and nothing that was to be seen in the window.
class Notices final : public QObject
{
    Q_OBJECT

public:
    explicit Notices(QObject *parent = nullptr);

    void setFacts(const WindowFacts &facts);
    void setEnabled(bool enabled);

Q_SIGNALS:
    void noticeChanged(daybook::Notice notice, const QString &text); ///< empty: it is to go

private:
    void withdrawAll();

    AccountId m_account;
    std::array<bool, noticeCount> m_isThere{}; ///< the cause
    std::array<bool, noticeCount> m_isTold{};
    bool m_isEnabled = true;
};

} // namespace daybook
