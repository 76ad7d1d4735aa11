#include "ui/report/reportpreview.h"

#include "ui/report/reportdocument.h"

#include <QPainter>
#include <QScrollBar>

#include <algorithm>

namespace daybook {

ReportPreview::ReportPreview(QWidget *parent) : QAbstractScrollArea(parent)
{
    // If a page almost fits, showing a scroll bar and fitting the width would trigger each other forever.
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setBackgroundRole(QPalette::Mid);
}

void ReportPreview::setDocument(std::shared_ptr<const ReportDocument> document)
{
    m_document = std::move(document);
    updateLayout();
}

void ReportPreview::resizeEvent(QResizeEvent *) { updateLayout(); }

void ReportPreview::updateLayout()
{
    QScrollBar &bar = *verticalScrollBar();
    const double scrolledPages = double(bar.value()) / pagePitch();
    int pageCount = 0;
    if (m_document) {
        const QSize paper = m_document->pageSize().sizePoints();
        const int width = std::max(viewport()->width() - 2 * pageMargin(), 1);
        m_pageSize = {width, width * paper.height() / paper.width()};
        pageCount = m_document->pageCount();
    }
    m_pages.clear();
    bar.setRange(0, std::max(pageMargin() + pageCount * pagePitch() - viewport()->height(), 0));
    bar.setPageStep(viewport()->height());
    bar.setSingleStep(fontMetrics().height() * 2);
    bar.setValue(qRound(scrolledPages * pagePitch()));
    viewport()->update();
}

void ReportPreview::paintEvent(QPaintEvent *)
{
    if (!m_document)
        return;
    QPainter painter(viewport());
    const int offset = verticalScrollBar()->value();
    for (int page = offset / pagePitch(); page < m_document->pageCount(); ++page) {
        const int top = pageMargin() + page * pagePitch() - offset;
        if (top >= viewport()->height())
            break;
        painter.drawPixmap(pageMargin(), top, pagePixmap(page));
    }
}

QPixmap ReportPreview::pagePixmap(int page)
{
    const qreal ratio = devicePixelRatio(); // Changes when the window moves to another screen.
    if (const QPixmap *cached = m_pages.object(page); cached && cached->devicePixelRatio() == ratio)
        return *cached;
    QPixmap pixmap(m_pageSize * ratio);
    pixmap.fill(Qt::white);
    QPainter painter(&pixmap);
    m_document->paintPage(painter, page);
    painter.end();
    pixmap.setDevicePixelRatio(ratio);
    m_pages.insert(page, new QPixmap(pixmap));
    return pixmap;
}

} // namespace daybook
