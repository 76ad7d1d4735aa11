#pragma once

#include <QLayout>
#include <QList>

namespace daybook {

/// Arranges widgets in a row and wraps to the next row when the width runs out.
///
/// Widgets whose size policy has a horizontal stretch factor share the spare width of their row.
class FlowLayout final : public QLayout
{
    Q_OBJECT

public:
    explicit FlowLayout(QWidget *parent = nullptr);
    ~FlowLayout() override;

    void insertWidget(qsizetype index, QWidget *widget);
    void addItem(QLayoutItem *item) override;
    QLayoutItem *itemAt(int index) const override;
    QLayoutItem *takeAt(int index) override;
    int count() const override;

    QSize sizeHint() const override;
    QSize minimumSize() const override;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    void setGeometry(const QRect &rect) override;

private:
    enum class LayoutMode { Measure, Apply };
    int doLayout(const QRect &rect, LayoutMode mode) const;

    QList<QLayoutItem *> m_items;
};

} // namespace daybook
