#pragma once

#include <QAbstractItemDelegate>
#include <QCache>
#include <QTextLayout>

#include <utility>

namespace daybook {

/// Paints a whole entry of a journal in the note column of EntryTableView: the date if the row above has
/// another one, a line with the time, the values and the label, and the wrapped paragraphs of the
/// noteExcerpt(). During a search, it marks the hits, and reduces a long note to their passages.
class JournalDelegate final : public QAbstractItemDelegate
{
    Q_OBJECT

public:
    using QAbstractItemDelegate::QAbstractItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    /// Returns the height that the entry needs in the width of the rectangle of \p option.
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    /// Shows no tooltip, because the cell has the same text.
    bool helpEvent(QHelpEvent *, QAbstractItemView *, const QStyleOptionViewItem &,
                   const QModelIndex &) override
    {
        return false;
    }

private:
    /// The parts of a cell, in the coordinates of the view. The rectangle of an absent part has no height.
    struct Parts
    {
        QString heading;
        QRect headingRect;
        QString details;
        QRect detailsRect;
        const QTextLayout *note = nullptr; ///< valid until the next call of layOut()
        QRect noteRect;
        int height = 0;
    };

    static constexpr int maxCachedLayouts = 200; ///< more than the entries on three large screens

    Parts layOut(const QStyleOptionViewItem &option, const QModelIndex &index) const;
    const QTextLayout &noteLayout(const QString &note, const QString &search, const QFont &font,
                                  int width) const;

    mutable QCache<std::pair<QString, int>, QTextLayout> m_layouts{
        maxCachedLayouts}; ///< by search and note, and width
};

} // namespace daybook
