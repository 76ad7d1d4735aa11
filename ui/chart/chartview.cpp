#include "ui/chart/chartview.h"

#include "sync/internal/widgets/accessibility.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/chart/chartrenderer.h"
#include "ui/presentation/theme.h"
#include "ui/widgets/painting.h"

#include <QAccessibleWidget>
#include <QKeyEvent>
#include <QPainter>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QAccessibleInterface *createChartViewInterface(const QString &, QObject *object)
{
    auto *view = qobject_cast<ChartView *>(object);
    return view ? new QAccessibleWidget(view, QAccessible::Chart) : nullptr;
}

} // namespace

ChartView::ChartView(QWidget *parent) : QWidget(parent)
{
    QAccessible::installFactory(createChartViewInterface); // Repeated calls have no effect.
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setChartData({});
}

QSize ChartView::sizeHint() const { return QSize(20, 12) * fontMetrics().height(); }

QSize ChartView::minimumSizeHint() const { return QSize(10, 5) * fontMetrics().height(); }

void ChartView::setChartData(const ChartData &chartData)
{
    const TrackerStatistics &statistics = chartData.statistics();
    const bool hasSameItems = chartData.items().size() == m_data.items().size() &&
                              statistics.tracker.id == m_data.statistics().tracker.id &&
                              statistics.overall.range == m_data.statistics().overall.range;
    m_data = chartData;
    if (m_data.fields().isEmpty())
        setAccessibleName(tr("Chart"));
    else
        setAccessibleName(tr("Chart of %1").arg(statistics.tracker.title()));
    if (!hasSameItems)
        setHoveredItem(-1);
    if (m_data.hasBars())
        setCurrentItem(hasSameItems ? m_currentItem : -1);
    else
        setCurrentEntry(m_currentEntry);
}

void ChartView::setCurrentEntry(const std::optional<RecordId> &id)
{
    if (!m_data.hasBars())
        setCurrentItem(id ? m_data.indexOf(*id) : -1);
    m_currentEntry = id;
}

void ChartView::setCurrentItem(qsizetype item)
{
    m_currentItem = item;
    if (item >= 0) {
        m_currentEntry = m_data.entryId(item);
        setAccessibleDescription(m_data.itemText(item, locale()).join(u", "_s));
    } else {
        setAccessibleDescription(m_data.summary(locale()));
    }
    update();
}

/// Makes \p item current for the keyboard, and announces it. \p item can be out of range.
void ChartView::moveToItem(qsizetype item)
{
    if (m_data.items().isEmpty())
        return;
    m_isKeyboardUsed = true;
    setHoveredItem(-1);
    setCurrentItem(std::clamp<qsizetype>(item, 0, m_data.items().size() - 1));
    announce(this, accessibleDescription());
}

void ChartView::setHoveredItem(qsizetype item)
{
    if (std::exchange(m_hoveredItem, item) == item)
        return;
    const bool isClickable = item >= 0 && m_data.entryId(item);
    setCursor(isClickable ? Qt::PointingHandCursor : Qt::ArrowCursor);
    update();
}

void ChartView::activateCurrentItem()
{
    if (m_currentItem < 0)
        return;
    if (const auto id = m_data.entryId(m_currentItem))
        Q_EMIT entryActivated(*id);
}

ChartRenderer ChartView::createRenderer() const
{
    return {m_data, rect().adjusted(2, 2, -4, -2), scaledFont(font(), 0.9), palette(), locale()};
}

void ChartView::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const ChartRenderer renderer = createRenderer();
    renderer.paint(painter);
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_isKeyboardUsed) {
        painter.setPen(accentColor(palette()));
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
    }
    if (m_currentItem >= 0 && (!m_data.hasBars() || m_isKeyboardUsed))
        renderer.paintHighlight(painter, m_currentItem);
    if (m_hoveredItem >= 0) {
        renderer.paintHighlight(painter, m_hoveredItem);
        paintDetails(painter, m_hoveredItem, renderer.positionOf(m_hoveredItem));
    } else if (m_isKeyboardUsed && m_currentItem >= 0) {
        paintDetails(painter, m_currentItem, renderer.positionOf(m_currentItem));
    }
}

/// Paints the text of \p item in a box near \p anchor. Unlike a tooltip, the box also follows the keyboard.
void ChartView::paintDetails(QPainter &painter, qsizetype item, const QPointF &anchor) const
{
    constexpr qsizetype valueLine = 1;
    const QStringList lines = m_data.itemText(item, locale());
    QFont bold = font();
    bold.setBold(true);
    const auto fontOf = [&](qsizetype index) { return index == valueLine ? bold : font(); };
    const qreal lineHeight = fontMetrics().height();
    const qreal padding = lineHeight / 2;
    qreal textWidth = 0;
    for (qsizetype i = 0; i < lines.size(); ++i)
        textWidth = std::max(textWidth, QFontMetricsF(fontOf(i)).horizontalAdvance(lines[i]));
    const bool isOnLeft = anchor.x() > width() / 2.0;
    const qreal edgeDistance = isOnLeft ? anchor.x() : width() - anchor.x();
    const qreal space = edgeDistance - lineHeight - padding * 2 - 1;
    textWidth = std::min({textWidth + 2, space, lineHeight * 28});

    QRectF box(0, 0, textWidth + padding * 2, lineHeight * static_cast<qreal>(lines.size()) + padding * 1.5);
    const qreal left = isOnLeft ? anchor.x() - lineHeight - box.width() : anchor.x() + lineHeight;
    const qreal top = std::max(0.0, std::min(anchor.y() - box.height() / 2, height() - box.height() - 1));
    box.moveTo(std::floor(left) + 0.5, std::floor(top) + 0.5);
    painter.setPen(palette().mid().color());
    painter.setBrush(palette().base());
    painter.drawRoundedRect(box, 6, 6);
    QRectF line(box.left() + padding, box.top() + padding * 0.75, textWidth, lineHeight);
    for (qsizetype i = 0; i < lines.size(); ++i, line.translate(0, lineHeight)) {
        painter.setFont(fontOf(i));
        painter.setPen(palette().color(i == 0 ? QPalette::PlaceholderText : QPalette::Text));
        painter.drawText(line, Qt::AlignVCenter | Qt::TextDontClip,
                         QFontMetricsF(painter.font()).elidedText(lines[i], Qt::ElideRight, textWidth));
    }
}

void ChartView::keyPressEvent(QKeyEvent *event)
{
    if (event->modifiers() & ~Qt::KeypadModifier) {
        QWidget::keyPressEvent(event);
        return;
    }
    const qsizetype last = m_data.items().size() - 1;
    switch (event->key()) {
    case Qt::Key_Left: moveToItem(m_currentItem < 0 ? last : m_currentItem - 1); break;
    case Qt::Key_Right: moveToItem(m_currentItem + 1); break;
    case Qt::Key_Home: moveToItem(0); break;
    case Qt::Key_End: moveToItem(last); break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space: activateCurrentItem(); break;
    default: QWidget::keyPressEvent(event);
    }
}

void ChartView::mouseMoveEvent(QMouseEvent *event)
{
    const ChartRenderer renderer = createRenderer();
    constexpr qsizetype maxNotes = 10;
    QStringList notes;
    for (const EntryNote &note : renderer.notesAt(event->position()).mid(0, maxNotes))
        notes += ChartData::noteText(note, locale());
    setToolTip(notes.isEmpty() ? QString() : plainToolTip(notes.join(u'\n')));
    setHoveredItem(notes.isEmpty() ? renderer.itemAt(event->position()) : -1);
}

void ChartView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const qsizetype item = createRenderer().itemAt(event->position());
    if (item < 0)
        return;
    m_isKeyboardUsed = false;
    setCurrentItem(item);
    activateCurrentItem();
}

void ChartView::leaveEvent(QEvent *) { setHoveredItem(-1); }

void ChartView::focusInEvent(QFocusEvent *event)
{
    m_isKeyboardUsed = event->reason() != Qt::MouseFocusReason;
    QWidget::focusInEvent(event);
}

void ChartView::focusOutEvent(QFocusEvent *event)
{
    m_isKeyboardUsed = false;
    QWidget::focusOutEvent(event);
}

} // namespace daybook
