#include "ui/overview/figuretiles.h"

#include "ui/overview/figuretile.h"
#include "ui/overview/tilelayout.h"

namespace daybook {

FigureTiles::FigureTiles(QWidget *parent)
    : QWidget(parent),
      m_layout(new TileLayout(TileLayout::Columns::Balanced, 1, this))
{
    setObjectName(QStringLiteral("figureTiles"));
}

void FigureTiles::setFigures(const QList<Figure> &figures)
{
    m_figures = figures;
    while (m_tiles.size() > figures.size())
        delete m_tiles.takeLast();
    while (m_tiles.size() < figures.size()) {
        m_tiles.append(new FigureTile);
        m_layout->addWidget(m_tiles.last());
        m_tiles.last()->show();
    }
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
    const auto tileWidth = [this](Size size) {
        int widest = 1;
        for (const Figure &figure : std::as_const(m_figures))
            widest = std::max(widest, FigureTile::widthFor(figure, size, font()));
        return widest;
    };
    const int gap = m_layout->spacing();
    const bool fitsLargeTiles = (tileWidth(Size::Large) + gap) * m_figures.size() - gap <= width();
    const Size size = m_isCompact ? Size::SmallWithoutDetail : fitsLargeTiles ? Size::Large : Size::Small;
    // The minimum is that of small tiles, so that large tiles do not prevent the window from shrinking.
    m_layout->setMinTileWidth(tileWidth(Size::Small));
    for (qsizetype i = 0; i < m_tiles.size(); ++i)
        m_tiles.at(i)->setFigure(m_figures.at(i), size);
}

} // namespace daybook
