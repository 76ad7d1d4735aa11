#include "ui/chart/trackerchart.h"

#include "models/subjects/medication/medication.h"
#include "models/subjects/subject.h"
#include "sync/internal/widgets/elidedlabel.h"
#include "sync/internal/widgets/flowlayout.h"
#include "ui/chart/chartview.h"
#include "ui/chart/labelbreakdown.h"
#include "ui/presentation/theme.h"
#include "ui/subjects/habit/habitcalendar.h"
#include "ui/subjects/medication/dosetable.h"
#include "ui/widgets/controls.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QEvent>
#include <QPainter>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

/// A check box in the legend of a chart. Its indicator is a dot that is filled while the field is shown.
class LegendButton final : public QCheckBox
{
public:
    explicit LegendButton(QWidget *parent = nullptr);

    /// Sets the \p name of the field, which is displayed literally, and its \p color.
    void setField(const QString &name, const QColor &color);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    bool hitButton(const QPoint &position) const override { return rect().contains(position); }

private:
    QString m_name;
    QColor m_color;
};

LegendButton::LegendButton(QWidget *parent) : QCheckBox(parent)
{
    setAttribute(Qt::WA_Hover);
    setFocusPolicy(Qt::TabFocus);
}

void LegendButton::setField(const QString &name, const QColor &color)
{
    m_name = name;
    m_color = color;
    setText(QString(name).replace(u'&', u"&&"_s));
    update();
}

QSize LegendButton::sizeHint() const
{
    const int lineHeight = fontMetrics().height();
    return {fontMetrics().horizontalAdvance(m_name) + lineHeight * 2, lineHeight + 6};
}

QSize LegendButton::minimumSizeHint() const
{
    return sizeHint().boundedTo({fontMetrics().height() * 6, QWIDGETSIZE_MAX});
}

void LegendButton::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(accentColor(palette())) : QPen(Qt::NoPen));
    painter.setBrush(underMouse() ? palette().alternateBase() : QBrush());
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);

    const int lineHeight = fontMetrics().height();
    const QColor textColor = palette().color(isChecked() ? QPalette::Text : QPalette::PlaceholderText);
    painter.setPen(isChecked() ? m_color : textColor);
    painter.setBrush(isChecked() ? QBrush(m_color) : QBrush());
    painter.drawEllipse(QPointF(lineHeight * 0.65, height() / 2.0), lineHeight / 4.0, lineHeight / 4.0);
    const QRect textRect = rect().adjusted(lineHeight * 13 / 10, 0, 0, 0);
    painter.setPen(textColor);
    painter.drawText(textRect, Qt::AlignVCenter,
                     fontMetrics().elidedText(m_name, Qt::ElideRight, textRect.width()));
}

TrackerChart::TrackerChart(QWidget *parent)
    : QWidget(parent),
      m_legend(new FlowLayout),
      m_fieldLabel(new ElidedLabel),
      m_caption(new ElidedLabel),
      m_view(new ChartView),
      m_calendar(new HabitCalendar),
      m_doses(new DoseTable),
      m_labels(new LabelBreakdown)
{
    m_view->setObjectName(u"chartView"_s);
    m_calendar->setObjectName(u"habitCalendar"_s);
    m_doses->setObjectName(u"doseTable"_s);
    m_labels->setObjectName(u"labelBreakdown"_s);
    for (QLabel *label : {m_fieldLabel, m_caption}) {
        label->setTextFormat(Qt::PlainText);
        label->setForegroundRole(QPalette::PlaceholderText);
        label->setMinimumHeight(fontMetrics().height() + 6); // The height of a LegendButton.
    }
    m_legend->addWidget(m_fieldLabel);

    auto *header = new QHBoxLayout;
    header->addLayout(m_legend, 1);
    header->addWidget(m_caption, 0, Qt::AlignTop);
    auto *column = new QVBoxLayout;
    column->setSpacing(2);
    column->addLayout(header);
    column->addWidget(m_view, 1);
    column->addWidget(m_calendar, 1);
    column->addWidget(m_doses, 1);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(fontMetrics().height());
    row->addLayout(column, 3);
    row->addWidget(m_labels, 1);
    chainTabOrder(m_view, {m_calendar, m_doses, m_labels});

    connect(m_labels, &LabelBreakdown::labelActivated, this, &TrackerChart::labelActivated);
    updateLegend();
}

void TrackerChart::setStatistics(const TrackerStatistics &statistics)
{
    m_view->setChartData(ChartData(statistics, m_shownFields.value(statistics.tracker.id)));
    m_calendar->setStatistics(statistics);
    m_doses->setStatistics(statistics);
    updateLegend();
}

/// Updates the legend, the caption and the label breakdown. Reuses the buttons, so that they keep the focus.
void TrackerChart::updateLegend()
{
    const ChartData &chart = m_view->chartData();
    const qsizetype fieldCount = chart.isCalendar() ? 1 : chart.statistics().tracker.visibleFields().size();
    const bool showsDoses = medicationStateOf(chart.statistics()).has_value();
    m_view->setHidden(chart.isCalendar() || showsDoses);
    m_doses->setVisible(showsDoses);
    m_caption->setHidden(showsDoses);
    m_calendar->setVisible(chart.isCalendar());
    bool offersOtherField = false;
    for (qsizetype field = 1; field < fieldCount; ++field)
        offersOtherField = offersOtherField || chart.isOffered(field);
    const bool hasOneField = fieldCount > 0 && !offersOtherField;
    // A tracker can lose its other fields while the primary field is hidden, so keep that button.
    const bool showsOnlyField = hasOneField && (chart.isCalendar() || !chart.fields().isEmpty());
    const qsizetype buttonCount = showsOnlyField ? 0 : fieldCount;
    while (m_legendButtons.size() > buttonCount) {
        m_legendButtons.last()->hide();
        m_legendButtons.takeLast()->deleteLater();
    }
    for (qsizetype field = m_legendButtons.size(); field < buttonCount; ++field) {
        auto *button = new LegendButton(this);
        button->setToolTip(tr("Show or hide this field in the chart"));
        m_legend->addWidget(button);
        QWidget *previous = m_view;
        if (field > 0)
            previous = m_legendButtons.last();
        setTabOrder(previous, button);
        m_legendButtons.append(button);
        connect(button, &LegendButton::clicked, this, [this, field](bool isShown) {
            const ChartData current = m_view->chartData();
            m_shownFields[current.statistics().tracker.id][current.definition(field).key] = isShown;
            setStatistics(current.statistics());
        });
    }
    for (qsizetype field = 0; field < buttonCount; ++field) {
        m_legendButtons[field]->setField(chart.legendText(field), chart.color(field, palette()));
        m_legendButtons[field]->setChecked(chart.fields().contains(field));
        m_legendButtons[field]->setVisible(chart.isOffered(field));
    }
    m_fieldLabel->setText(hasOneField ? chart.legendText(0) : QString());
    m_fieldLabel->setVisible(buttonCount == 0 && !showsDoses);
    m_caption->setText(chart.isCalendar() ? m_calendar->caption() : chart.caption());
    m_labels->setStatistics(chart.statistics(), chart.color(0, palette()));
    m_labels->setVisible(LabelBreakdown::appliesTo(chart.statistics()));
}

void TrackerChart::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        updateLegend();
    QWidget::changeEvent(event);
}

} // namespace daybook
