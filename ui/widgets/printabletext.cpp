#include "ui/widgets/printabletext.h"

#include <QGlyphRun>
#include <QImage>
#include <QPainter>
#include <QPainterPath>
#include <QRawFont>
#include <QTextLayout>

#include <algorithm>

namespace daybook {

namespace {

/// The index of the glyph that a font uses for characters that it lacks.
constexpr quint32 missingGlyphIndex = 0;

/// Returns true if \p font has color bitmaps or color layers.
///
/// Do not test for an empty QRawFont::pathForGlyph() instead. In Qt 6.4, calling it on a bitmap font corrupts
/// the size of the font's glyphs.
bool isColorFont(const QRawFont &font)
{
    return !font.fontTable("CBLC").isEmpty() || !font.fontTable("COLR").isEmpty();
}

bool mayPrintBlank(const QGlyphRun &run)
{
    return run.glyphIndexes().contains(missingGlyphIndex) || isColorFont(run.rawFont());
}

void drawMissingGlyphBox(QPainter &painter, const QPointF &baseline, qreal size)
{
    painter.save();
    painter.setPen(QPen(painter.pen().color(), size / 16));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(QRectF(size * 0.1, -size * 0.7, size * 0.4, size * 0.7).translated(baseline));
    painter.restore();
}

void drawGlyphAsImage(QPainter &painter, const QPointF &baseline, const QRawFont &font, quint32 glyph)
{
    constexpr qreal scale = 5; // Gives 480 dpi in a report.
    const qreal size = font.pixelSize();
    const QRectF area(0, -size * 1.2, size * 1.5, size * 1.6);
    QImage blank((area.size() * scale).toSize(), QImage::Format_ARGB32_Premultiplied);
    blank.fill(Qt::transparent);
    QGlyphRun run;
    run.setRawFont(font);
    run.setGlyphIndexes({glyph});
    run.setPositions({-area.topLeft()});

    QImage image = blank.copy();
    QPainter imagePainter(&image);
    imagePainter.setRenderHint(QPainter::SmoothPixmapTransform);
    imagePainter.scale(scale, scale);
    imagePainter.setPen(painter.pen());
    imagePainter.drawGlyphRun({}, run);
    imagePainter.end();
    if (image == blank) // Qt cannot render every format of color glyphs.
        drawMissingGlyphBox(painter, baseline, size);
    else
        painter.drawImage(area.translated(baseline), image);
}

void drawPrintableRun(QPainter &painter, const QPointF &origin, const QGlyphRun &run)
{
    const QRawFont font = run.rawFont();
    const bool isColor = isColorFont(font);
    if (!isColor)
        painter.drawGlyphRun(origin, run);
    // Invisible characters, such as the joiner in an emoji sequence, get the glyph of the space.
    const QList<quint32> spaceGlyphs = font.glyphIndexesForString(QStringLiteral(" "));
    const QList<quint32> glyphs = run.glyphIndexes();
    const QList<QPointF> positions = run.positions();
    for (qsizetype i = 0; i < glyphs.size(); ++i) {
        if (isColor && !spaceGlyphs.contains(glyphs[i]))
            drawGlyphAsImage(painter, origin + positions[i], font, glyphs[i]);
        else if (!isColor && glyphs[i] == missingGlyphIndex && font.pathForGlyph(glyphs[i]).isEmpty())
            drawMissingGlyphBox(painter, origin + positions[i], font.pixelSize());
    }
}

} // namespace

void drawPrintableText(QPainter &painter, const QPointF &baseline, const QString &text)
{
    // Most cells of a long report are numbers, which need no second layout.
    if (std::ranges::all_of(text, [](QChar character) { return character.unicode() < 0x80; })) {
        painter.drawText(baseline, text);
        return;
    }
    QTextLayout layout(text, painter.font());
    layout.beginLayout();
    const QTextLine line = layout.createLine();
    layout.endLayout();
    const QList<QGlyphRun> runs = layout.glyphRuns();
    if (std::ranges::none_of(runs, mayPrintBlank)) {
        painter.drawText(baseline, text);
        return;
    }
    painter.save();
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    for (const QGlyphRun &run : runs)
        drawPrintableRun(painter, baseline - QPointF(0, line.ascent()), run);
    painter.restore();
}

void drawPrintableText(QPainter &painter, const QRectF &rect, Qt::Alignment alignment, const QString &text)
{
    const QFontMetricsF metrics(painter.font());
    const QSizeF spare = rect.size() - QSizeF(metrics.horizontalAdvance(text), metrics.height());
    QPointF baseline(rect.left(), rect.top() + metrics.ascent());
    if (alignment.testFlag(Qt::AlignRight))
        baseline.rx() += spare.width();
    else if (alignment.testFlag(Qt::AlignHCenter))
        baseline.rx() += spare.width() / 2;
    if (alignment.testFlag(Qt::AlignBottom))
        baseline.ry() += spare.height();
    else if (alignment.testFlag(Qt::AlignVCenter))
        baseline.ry() += spare.height() / 2;
    drawPrintableText(painter, baseline, text);
}

} // namespace daybook
