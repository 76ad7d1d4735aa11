#pragma once

#include "ui/widgets/banner.h"

#include <QStringList>

class QLabel;

namespace daybook {

/// The line that is there while any fault of the network lab is on, so that nobody takes what the lab does
/// for the real network.
class FaultBanner final : public Banner
{
    Q_OBJECT

public:
    explicit FaultBanner(QWidget *parent = nullptr);
    void setFaults(const QStringList &faults);

Q_SIGNALS:
    void removeAllRequested();

private:
    QLabel *m_text;
};

} // namespace daybook
