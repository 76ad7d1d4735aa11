#pragma once

#include "ui/widgets/banner.h"

class QLabel;

namespace daybook {

/// A banner that is visible while the server has records that this client cannot read.
class InvalidRecordsBanner final : public Banner
{
    Q_OBJECT

public:
    explicit InvalidRecordsBanner(QWidget *parent = nullptr);
    /// Sets the number of invalid records. Hides the banner if \p count is 0.
    void setCount(qsizetype count);

Q_SIGNALS:
    void detailsRequested();

private:
    QLabel *m_text;
};

} // namespace daybook
