#pragma once

#include <QAbstractScrollArea>
#include <QCache>
#include <QPixmap>

#include <memory>

namespace daybook {

class ReportDocument;

/// Shows the pages of a report below each other, fitted to the width.
///
/// Paints only the visible pages. QPrintPreviewWidget would block the GUI thread while it records all pages
/// and loads the print system.
class ReportPreview final : public QAbstractScrollArea
{
    Q_OBJECT

public:
    explicit ReportPreview(QWidget *parent = nullptr);

    /// Shows \p document, or nothing if it is null. Keeps the scroll position as far as possible.
    void setDocument(std::shared_ptr<const ReportDocument> document);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    static constexpr int maxCachedPages = 4;

    int pageMargin() const { return fontMetrics().height(); }
    /// Returns the distance between the tops of two adjacent pages, in pixels.
    int pagePitch() const { return m_pageSize.height() + pageMargin(); }
    void updateLayout();
    QPixmap pagePixmap(int page);

    std::shared_ptr<const ReportDocument> m_document;
    QSize m_pageSize{0, 0}; ///< in device-independent pixels
    QCache<int, QPixmap> m_pages{maxCachedPages};
};

} // namespace daybook
