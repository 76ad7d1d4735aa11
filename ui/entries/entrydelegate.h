#pragma once

#include <DaybookSync/SyncBadgeDelegate>

#include <QCache>
#include <QTextLayout>

namespace daybook {

class ColumnLayout;

/// Paints the cells of EntryTableView.
///
/// Aligns numbers at their decimal point, and marks values outside the target with a symbol and a color.
/// Marks the hits of a search.
class EntryDelegate final : public SyncBadgeDelegate
{
    Q_OBJECT

public:
    /// \p columnLayout must exist whenever the delegate paints.
    EntryDelegate(const ColumnLayout &columnLayout, QObject *parent);

    /// Returns the text of \p index, with a symbol if its value is outside the target.
    static QString cellText(const QModelIndex &index);
    /// Returns the width in pixels of the decimal point and the fraction digits of \p number.
    static int fractionWidth(const QString &number, const QFontMetrics &metrics);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

protected:
    std::optional<Badge> badge(const QModelIndex &index) const override;
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    /// The inputs of a text layout, apart from the font.
    struct LayoutKey
    {
        QString text;
        int width = 0; ///< in pixels
        Qt::Alignment alignment;
        Qt::LayoutDirection direction = Qt::LeftToRight;
        QString search;

        bool operator==(const LayoutKey &) const = default;
        friend size_t qHash(const LayoutKey &key, size_t seed)
        {
            return qHashMulti(seed, key.text, key.width);
        }
    };

    static constexpr int maxCachedLayouts = 500; ///< more than the cells on a large screen

    const QTextLayout &textLayout(const QStyleOptionViewItem &option, const QModelIndex &index,
                                  int width) const;
    void paintText(QPainter &painter, const QStyleOptionViewItem &option, const QModelIndex &index) const;

    const ColumnLayout &m_columnLayout;
    mutable QCache<LayoutKey, QTextLayout> m_layouts{maxCachedLayouts};
};

} // namespace daybook
