#pragma once

#include <QLayout>

namespace daybook {

/// Arranges widgets in as many columns of equal width as fit.
class TileLayout final : public QLayout
{
    Q_OBJECT

public:
    enum class Columns {
        Fixed,    ///< the number of columns depends only on the width, so adding a widget moves no other
        Balanced, ///< the widgets fill the width, and all rows have about the same number of them
    };

    TileLayout(Columns columns, int minTileWidth, QWidget *parent = nullptr);
    ~TileLayout() override;

    void setMinTileWidth(int width);
    /// Makes the first column wider than the others by \p width.
    void setLeadExtraWidth(int width);

    void addItem(QLayoutItem *item) override;
    QLayoutItem *itemAt(int index) const override { return m_items.value(index); }
    QLayoutItem *takeAt(int index) override;
    int count() const override { return static_cast<int>(m_items.size()); }

    QSize sizeHint() const override;
    QSize minimumSize() const override;
    Qt::Orientations expandingDirections() const override { return Qt::Horizontal; }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    void setGeometry(const QRect &rect) override;

private:
    QList<QRect> cellRects(int width) const;

    Columns m_columns;
    int m_minTileWidth;
    int m_leadExtraWidth = 0;
    QList<QLayoutItem *> m_items;
};

} // namespace daybook
