#pragma once

#include <QProxyStyle>

namespace daybook {

/// Fusion with flat, rounded controls and Daybook's icons. All colors come from the palette.
///
/// The default button is filled with the highlight color.
class FlatStyle final : public QProxyStyle
{
public:
    explicit FlatStyle(const QString &desktopStyleName);

    /// Returns the name of the style that this style replaced.
    QString desktopStyleName() const { return m_desktopStyleName; }

    int styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                  QStyleHintReturn *data) const override;
    int pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const override;
    QIcon standardIcon(StandardPixmap icon, const QStyleOption *option, const QWidget *widget) const override;
    QSize sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &contentsSize,
                           const QWidget *widget) const override;
    QRect subElementRect(SubElement element, const QStyleOption *option,
                         const QWidget *widget) const override;
    QRect subControlRect(ComplexControl control, const QStyleOptionComplex *option, SubControl subControl,
                         const QWidget *widget) const override;
    void drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                       const QWidget *widget) const override;
    void drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                     const QWidget *widget) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                            const QWidget *widget) const override;

private:
    void drawArrow(PrimitiveElement arrow, ComplexControl control, SubControl subControl,
                   const QStyleOptionComplex *option, QPainter *painter, const QWidget *widget) const;

    QString m_desktopStyleName;
};

} // namespace daybook
