#include "ui/chart/labelbreakdown.h"

#include "models/figures/numbertext.h"
#include "models/figures/targettext.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/theme.h"

#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int labelTotalRole = Qt::UserRole;
constexpr int labelShareRole = Qt::UserRole + 1; ///< the length of the bar in percent
constexpr int labelColorRole = Qt::UserRole + 2;
constexpr int labelFilterRole = Qt::UserRole + 3;    ///< the label; empty if the row cannot be activated
constexpr int labelShareTextRole = Qt::UserRole + 4; ///< empty if the bar shows a budget
constexpr int labelBudgetRole = Qt::UserRole + 5;    ///< see labelBudgetText()
constexpr int labelExceededRole = Qt::UserRole + 6;

/// Paints the label, the total and the share in one line, and the bar below them. The state of a budget
/// follows in another line.
class LabelShareDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const int lineCount = index.data(labelBudgetRole).toString().isEmpty() ? 1 : 2;
        return {0, lineCount * option.fontMetrics.height() + 15};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const QFontMetrics &metrics = option.fontMetrics;
        const QString total = index.data(labelTotalRole).toString();
        const int share = index.data(labelShareRole).toInt();
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        if ((option.state & QStyle::State_MouseOver) && !index.data(labelFilterRole).toString().isEmpty()) {
            painter->setPen(Qt::NoPen);
            painter->setBrush(option.palette.alternateBase());
            painter->drawRoundedRect(option.rect, 5, 5);
        }
        if (option.state & QStyle::State_HasFocus) {
            painter->setBrush(Qt::NoBrush);
            painter->setPen(accentColor(option.palette));
            painter->drawRoundedRect(QRectF(option.rect).adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);
        }
        QRect line(option.rect.left() + 4, option.rect.top() + 3, option.rect.width() - 8, metrics.height());
        QRectF bar(line.left(), line.bottom() + 4, line.width(), 4);
        const bool isExceeded = index.data(labelExceededRole).toBool();
        const QColor warningColor = severityColor(Severity::Warning, option.palette);
        painter->setPen(isExceeded ? warningColor : option.palette.placeholderText().color());
        painter->drawText(
            line.translated(0, metrics.height() + 9), Qt::AlignRight,
            metrics.elidedText(index.data(labelBudgetRole).toString(), Qt::ElideRight, line.width()));
        if (const QString shareText = index.data(labelShareTextRole).toString(); !shareText.isEmpty()) {
            painter->drawText(line, Qt::AlignRight, shareText);
            line.setWidth(line.width() -
                          metrics.horizontalAdvance(u' ' + formatPercentage(100, option.locale)));
        }
        painter->setPen(option.palette.text().color());
        painter->drawText(line, Qt::AlignRight, total);
        const int labelWidth = line.width() - metrics.horizontalAdvance(total + u"  "_s);
        painter->drawText(line, Qt::AlignLeft,
                          metrics.elidedText(index.data().toString(), Qt::ElideRight, labelWidth));

        QColor color = isExceeded ? warningColor : index.data(labelColorRole).value<QColor>();
        painter->setPen(Qt::NoPen);
        for (const auto &[percentage, alpha] : {std::pair(100, 30), std::pair(share, 200)}) {
            color.setAlpha(alpha);
            painter->setBrush(color);
            painter->drawRoundedRect(bar.adjusted(0, 0, bar.width() * (percentage - 100) / 100, 0), 2, 2);
        }
        painter->restore();
    }
};

} // namespace

LabelBreakdown::LabelBreakdown(QWidget *parent) : QListWidget(parent)
{
    setAccessibleName(tr("Totals by label"));
    setItemDelegate(new LabelShareDelegate(this));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::TabFocus);
    setSelectionMode(NoSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Expanding);
    viewport()->setAutoFillBackground(false);
    viewport()->setAttribute(Qt::WA_Hover);

    const auto activate = [this](const QModelIndex &index) {
        if (const QString label = index.data(labelFilterRole).toString(); !label.isEmpty())
            Q_EMIT labelActivated(label);
    };
    connect(this, &QListWidget::clicked, this, activate);
    connect(this, &QListWidget::activated, this, activate);
}

bool LabelBreakdown::appliesTo(const TrackerStatistics &statistics)
{
    return statistics.tracker.kind == TrackerKind::Amount &&
           std::ranges::any_of(statistics.labels,
                               [](const LabelTotal &total) { return !total.label.isEmpty(); });
}

QString LabelBreakdown::labelText(const LabelTotal &total)
{
    return total.label.isEmpty() ? tr("No label") : total.label;
}

void LabelBreakdown::setStatistics(const TrackerStatistics &statistics, const QColor &color)
{
    constexpr qsizetype maxRows = 100; // Imported data can have a different label for each entry.
    const int rowCount =
        appliesTo(statistics) ? static_cast<int>(std::min(statistics.labels.size(), maxRows)) : 0;
    while (count() > rowCount)
        delete item(count() - 1);
    for (int row = 0; row < rowCount; ++row) {
        const TrackerField field = statistics.tracker.visibleFields().constFirst();
        const LabelTotal &label = statistics.labels[row];
        const QString total = labelAmountText(field, label, locale());
        const QString share = label.budget ? QString() : formatPercentage(label.percentage, locale());
        const QString budget = labelBudgetText(field, label, locale());
        QStringList details{share, budget};
        details.removeAll(QString());
        const QString text = tr("%1: %2 (%3)").arg(labelText(label), total, details.join(u", "_s));
        if (row == count())
            addItem(QString());
        QListWidgetItem *shown = item(row);
        shown->setText(labelText(label));
        const QString filterLabel = statistics.label ? QString() : label.label;
        const QString hint = filterLabel.isEmpty() ? QString() : tr("Click to show only this label.");
        shown->setToolTip(plainToolTip((text + u'\n' + hint).trimmed()));
        shown->setData(labelFilterRole, filterLabel);
        shown->setData(Qt::AccessibleTextRole, text);
        shown->setData(labelTotalRole, total);
        shown->setData(labelShareRole, label.budget ? label.budget->percentage() : label.percentage);
        shown->setData(labelShareTextRole, share);
        shown->setData(labelBudgetRole, budget);
        shown->setData(labelExceededRole, label.budget && label.budget->isExceeded());
        shown->setData(labelColorRole, color);
    }
    scheduleDelayedItemsLayout(); // A budget changes the height of its row.
}

QSize LabelBreakdown::sizeHint() const { return QSize(15, 5) * fontMetrics().height(); }

QSize LabelBreakdown::minimumSizeHint() const { return QSize(13, 2) * fontMetrics().height(); }

} // namespace daybook
