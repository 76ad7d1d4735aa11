#pragma once

#include "models/figures/figurebuilder.h"

#include <QWidget>

namespace daybook {

class FigureTile;
class TileLayout;

/// Shows summary figures as a row of tiles that wraps if it is too narrow. The first figure is the largest.
///
/// A tile has the object name of its Figure::id followed by `Tile`, and the labels `figureTitle`,
/// `figureValue` and `figureDetail`.
class FigureTiles final : public QWidget
{
    Q_OBJECT

public:
    explicit FigureTiles(QWidget *parent = nullptr);

    void setFigures(const QList<Figure> &figures);
    /// Shows only the tiles that fit into one row, in the smaller font and with Figure::detail in the
    /// tooltip. Use it in a low window.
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
