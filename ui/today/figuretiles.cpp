#include "ui/today/figuretiles.h"

#include "sync/internal/widgets/elidedlabel.h"
#include "sync/internal/widgets/iconlabel.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/today/tilelayout.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"

#include <QBoxLayout>
#include <QPainter>

namespace daybook {

using namespace Qt::StringLiterals;

/// Shows one Figure in FigureTiles.
class FigureTile final : public QWidget
{
public:
    enum class Size { Large, Small, SmallWithoutDetail };

    explicit FigureTile(QWidget *parent = nullptr);

    void setFigure(const Figure &figure, Size size);
    /// Returns the width that a tile of \p size needs for \p figure. Its title and detail may wrap.
    static int widthFor(const Figure &figure, Size size, const QFont &font);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QLabel *m_title;
    QLabel *m_value;
    QLabel *m_detail;
    QWidget *m_warningIcon;
};

namespace {

QLabel *createCaption(const QString &name)
{
    QLabel *label = createHintLabel();
    label->setObjectName(name);
    label->setTextInteractionFlags(Qt::NoTextInteraction);
    return label;
}

QFont tileValueFont(const QFont &font, FigureTile::Size size)
{
    return scaledFont(font, size == FigureTile::Size::Large ? 1.9 : 1.3, QFont::Bold);
}

QMargins tileMargins(FigureTile::Size size)
{
    return size == FigureTile::Size::SmallWithoutDetail ? QMargins(9, 4, 5, 4) : QMargins(12, 7, 6, 7);
}

} // namespace

FigureTile::FigureTile(QWidget *parent)
    : QWidget(parent),
      m_title(createCaption(u"figureTitle"_s)),
      m_value(createElidedLabel(u"figureValue"_s)),
      m_detail(createCaption(u"figureDetail"_s)),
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
    column->addStretch();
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
    const int minWidthInLines = size == Size::SmallWithoutDetail ? 4 : 5;
    constexpr int maxWidthInLines = 14;
    const int textWidth = std::clamp(valueWidth, lineHeight * minWidthInLines, lineHeight * maxWidthInLines);
    return textWidth + tileMargins(size).left() + tileMargins(size).right();
}

void FigureTile::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    drawCard(painter, rect(), palette());
}

FigureTiles::FigureTiles(QWidget *parent)
    : QWidget(parent),
      m_layout(new TileLayout(TileLayout::Columns::Balanced, 1, this))
{
    setObjectName(u"figureTiles"_s);
}

void FigureTiles::setFigures(const QList<Figure> &figures)
{
    m_figures = figures;
    while (m_tiles.size() > figures.size())
        delete m_tiles.takeLast();
    while (m_tiles.size() < figures.size())
        m_tiles.append(new FigureTile(this));
    updateTiles();
}

void FigureTiles::setCompact(bool compact)
{
    m_isCompact = compact;
    updateTiles();
}

void FigureTiles::resizeEvent(QResizeEvent *) { updateTiles(); }

void FigureTiles::updateTiles()
{
    using Size = FigureTile::Size;
    int leadWidth = 0;
    int otherWidth = 1;
    for (qsizetype i = 0; i < m_tiles.size(); ++i) {
        Size size = i == 0 ? Size::Large : Size::Small;
        if (m_isCompact)
            size = Size::SmallWithoutDetail;
        m_tiles.at(i)->setFigure(m_figures.at(i), size);
        int &widest = size == Size::Large ? leadWidth : otherWidth;
        widest = std::max(widest, FigureTile::widthFor(m_figures.at(i), size, font()));
    }
    // A low window has room for only one row.
    const qsizetype fittingCount =
        std::max(1, (width() + m_layout->spacing()) / (otherWidth + m_layout->spacing()));
    for (qsizetype i = 0; i < m_tiles.size(); ++i) {
        const bool isShown = !m_isCompact || i < fittingCount;
        if (!isShown)
            m_layout->removeWidget(m_tiles.at(i));
        else if (m_layout->indexOf(m_tiles.at(i)) < 0)
            m_layout->addWidget(m_tiles.at(i));
        m_tiles.at(i)->setVisible(isShown);
    }
    m_layout->setMinTileWidth(otherWidth);
    m_layout->setLeadExtraWidth(std::max(leadWidth - otherWidth, 0));
}

} // namespace daybook
