#include "ui/overview/figuretile.h"

#include "ui/presentation/themedicon.h"
#include "ui/widgets/elidedlabel.h"
#include "ui/widgets/iconlabel.h"
#include "ui/widgets/painting.h"
#include "ui/widgets/widgetutils.h"

#include <QBoxLayout>
#include <QPainter>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QFont tileValueFont(const QFont &font, FigureTile::Size size)
{
    return scaledFont(font, size == FigureTile::Size::Large ? 1.7 : 1.25, QFont::Bold);
}

QMargins tileMargins(FigureTile::Size size)
{
    return size == FigureTile::Size::Large ? QMargins(14, 8, 10, 8) : QMargins(9, 4, 5, 4);
}

} // namespace

FigureTile::FigureTile(QWidget *parent)
    : QWidget(parent),
      m_title(createElidedLabel(u"figureTitle"_s, QPalette::PlaceholderText)),
      m_value(createElidedLabel(u"figureValue"_s)),
      m_detail(createElidedLabel(u"figureDetail"_s, QPalette::PlaceholderText)),
      m_warningIcon(new IconLabel(themedIcon("needs-attention"_L1, Severity::Warning)))
{
    m_title->setFont(scaledFont(font(), 0.92));
    m_detail->setFont(scaledFont(font(), 0.88));
    auto *titleRow = new QHBoxLayout;
    titleRow->addWidget(m_title, 1);
    titleRow->addWidget(m_warningIcon);
    auto *column = new QVBoxLayout(this);
    column->setSpacing(0);
    column->addLayout(titleRow);
    column->addWidget(m_value);
    column->addWidget(m_detail);
}

void FigureTile::setFigure(const Figure &figure, Size size)
{
    setObjectName(figure.id + u"Tile"_s);
    layout()->setContentsMargins(tileMargins(size));
    m_title->setText(figure.title);
    m_warningIcon->setVisible(figure.isWarning);
    m_value->setFont(tileValueFont(font(), size));
    m_value->setText(figure.value);
    m_detail->setText(figure.detail);
    m_detail->setVisible(size != Size::SmallWithoutDetail);
    const QString description = QStringList{figure.title, figure.value, figure.detail}.join(u'\n').trimmed();
    setAccessibleName(description);
    setToolTip(plainToolTip(description));
}

int FigureTile::widthFor(const Figure &figure, Size size, const QFont &font)
{
    const int lineHeight = QFontMetrics(font).height();
    const int valueWidth = QFontMetrics(tileValueFont(font, size)).horizontalAdvance(figure.value) + 2;
    const int textWidth = std::clamp(valueWidth, lineHeight * (size == Size::Large ? 7 : 4), lineHeight * 14);
    return textWidth + tileMargins(size).left() + tileMargins(size).right();
}

void FigureTile::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    drawCard(painter, rect(), palette());
}

} // namespace daybook
