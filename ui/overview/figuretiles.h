#pragma once

#include "models/statistics/figuretext.h"

#include <QWidget>

namespace daybook {

class FigureTile;
class TileLayout;

/// Shows summary figures as a row of tiles of equal width.
///
/// If the row is too narrow, the tiles use a smaller font. If that is not enough, the row wraps.
///
/// A tile has the object name of its Figure::id followed by `Tile`, and the labels `figureTitle`,
/// `figureValue` and `figureDetail`.
class FigureTiles final : public QWidget
{
    Q_OBJECT

public:
    explicit FigureTiles(QWidget *parent = nullptr);

    void setFigures(const QList<Figure> &figures);
    /// Uses the smaller font at any width, and shows Figure::detail only in the tooltip. Use it in a low
    /// window.
    void setCompact(bool compact);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void updateTiles();

    TileLayout *m_layout;
    QList<FigureTile *> m_tiles;
    QList<Figure> m_figures;
    bool m_isCompact = false;
};

} // namespace daybook
