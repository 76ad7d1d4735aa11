#pragma once

#include <QRectF>
#include <QString>

class QPainter;

namespace daybook {

/// Draws one line of \p text that starts at \p baseline, like QPainter::drawText(). Use it for all text of
/// the user that can appear in a report.
///
/// Qt writes only the outlines of glyphs to a PDF file or a printer, and color emoji have none. This function
/// draws them as images. A character that no font can show becomes a box. Usable in any thread.
void drawPrintableText(QPainter &painter, const QPointF &baseline, const QString &text);

/// Draws one line of \p text with \p alignment in \p rect, without clipping it.
void drawPrintableText(QPainter &painter, const QRectF &rect, Qt::Alignment alignment, const QString &text);

} // namespace daybook
