#pragma once

#include "ui/widgets/banner.h"

class QLabel;
class QPushButton;

namespace daybook {

struct ViewState;

/// A banner that is visible while any fault is active or syncing is paused, so that a test is not mistaken
/// for a real network problem.
class FaultBanner final : public Banner
{
    Q_OBJECT

public:
    explicit FaultBanner(QWidget *parent = nullptr);
    void setViewState(const ViewState &viewState);

Q_SIGNALS:
    void resetRequested(); ///< Requests to remove all faults and to resume syncing.

private:
    QLabel *m_text;
    QPushButton *m_button;
};

} // namespace daybook
