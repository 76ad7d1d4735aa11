#pragma once

#include "models/statistics/figuretext.h"

#include <QWidget>

class QLabel;

namespace daybook {

/// Shows one Figure in FigureTiles.
class FigureTile final : public QWidget
{
    Q_OBJECT

public:
    enum class Size { Large, Small, SmallWithoutDetail };

    explicit FigureTile(QWidget *parent = nullptr);

    void setFigure(const Figure &figure, Size size);
    /// Returns the width that a tile of \p size needs for \p figure. Its title and detail may be elided.
    static int widthFor(const Figure &figure, Size size, const QFont &font);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QLabel *m_title;
    QLabel *m_value;
    QLabel *m_detail;
    QWidget *m_warningIcon;
};

} // namespace daybook
