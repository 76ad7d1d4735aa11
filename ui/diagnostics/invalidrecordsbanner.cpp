#include "ui/diagnostics/invalidrecordsbanner.h"

#include "sync/internal/widgets/widgetutils.h"

#include <QLabel>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

InvalidRecordsBanner::InvalidRecordsBanner(QWidget *parent) : Banner(parent), m_text(createWrappingLabel())
{
    auto *detailsButton = new QPushButton(tr("Show Details"));
    connect(detailsButton, &QPushButton::clicked, this, &InvalidRecordsBanner::detailsRequested);
    setContents("needs-attention"_L1, m_text, detailsButton);
}

void InvalidRecordsBanner::setCount(qsizetype count)
{
    m_text->setText(
        tr("%Ln entry(s) on the server cannot be read. Update Daybook, or correct them on another device.",
           nullptr, static_cast<int>(count)));
    setVisible(count > 0);
}

} // namespace daybook
