#include "ui/chart/trendpanel.h"

#include "models/items/datewatcher.h"
#include "ui/chart/trendchart.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/elidedlabel.h"

#include <QHBoxLayout>
#include <QKeyEvent>

namespace daybook {

TrendPanel::TrendPanel(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_dateWatcher(new DateWatcher(clock, this)),
      m_title(new ElidedLabel),
      m_summary(new ElidedLabel),
      m_chart(new TrendChart)
{
    QFont bold = m_title->font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setTextFormat(Qt::PlainText);
    m_summary->setForegroundRole(QPalette::PlaceholderText);
    auto *header = new QHBoxLayout;
    header->addWidget(m_title);
    header->addWidget(m_summary, 1);
    const std::array labels{tr("Week"), tr("Month"), tr("Year"), tr("All Time")};
    for (size_t i = 0; i < labels.size(); ++i) {
        m_spanChips[i] = new Chip(labels[i]);
        m_spanChips[i]->setToolTip(tr("Chart period (press + or − in the chart to change it)"));
        header->addWidget(m_spanChips[i]);
        connect(m_spanChips[i], &Chip::toggled, this, [this, i](bool on) {
            if (on)
                setSpan(static_cast<TrendSpan>(i));
        });
    }
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(header);
    column->addWidget(m_chart, 1);
    m_spanChips[static_cast<size_t>(m_span)]->setChecked(true);

    connect(m_dateWatcher, &DateWatcher::dateChanged, this, &TrendPanel::updateRequest);
    connect(m_chart, &TrendChart::entryActivated, this, &TrendPanel::entryActivated);
    connect(m_chart, &TrendChart::summaryChanged, this, [this] { m_summary->setText(m_chart->summary()); });
    m_summary->setText(m_chart->summary());
    m_chart->setAccessibleName(tr("Chart"));
}

void TrendPanel::setCategory(const std::optional<QString> &category)
{
    if (std::exchange(m_category, category) == category)
        return;
    if (!category) {
        m_title->clear();
        m_chart->setAccessibleName(tr("Chart"));
        m_chart->setTrend({}, {});
    }
    updateRequest();
}

void TrendPanel::setSpan(TrendSpan span)
{
    if (std::exchange(m_span, span) == span)
        return;
    m_spanChips[static_cast<size_t>(span)]->setChecked(true);
    updateRequest();
    Q_EMIT spanChanged(span);
}

void TrendPanel::updateRequest()
{
    const auto range = isVisible() && m_category
                           ? std::optional(trendRange(*m_category, m_span, m_dateWatcher->today()))
                           : std::nullopt;
    if (std::exchange(m_requestedRange, range) != range)
        Q_EMIT trendRequested(range);
}

void TrendPanel::setTrend(const TrendRange &range, const Trend &trend)
{
    if (range != m_requestedRange)
        return;
    m_title->setText(range.category.isEmpty() ? tr("No category") : range.category);
    m_chart->setAccessibleName(tr("Chart of %1").arg(m_title->text()));
    m_chart->setTrend(range, trend);
}

void TrendPanel::setCurrentEntry(const std::optional<RecordId> &id) { m_chart->setCurrentEntry(id); }

void TrendPanel::keyPressEvent(QKeyEvent *event)
{
    const bool isZoomIn = event->key() == Qt::Key_Plus || event->key() == Qt::Key_Equal;
    if (!isZoomIn && event->key() != Qt::Key_Minus) {
        QWidget::keyPressEvent(event);
        return;
    }
    const int span = static_cast<int>(m_span) + (isZoomIn ? -1 : 1);
    setSpan(static_cast<TrendSpan>(std::clamp(span, 0, static_cast<int>(m_spanChips.size()) - 1)));
}

void TrendPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    updateRequest();
}

void TrendPanel::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    updateRequest();
}

} // namespace daybook
