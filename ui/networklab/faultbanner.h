#pragma once

#include "ui/widgets/banner.h"

#include <QStringList>

class QLabel;

namespace daybook {

/// A banner that is visible while any fault is active, so that injected faults are not mistaken for real
/// network problems.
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
