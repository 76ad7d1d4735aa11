#pragma once

#include "models/import/types/importoptions.h"

#include <QHeaderView>

class QComboBox;

namespace daybook {

/// A horizontal header with a combo box for the ColumnRole above the name of each column.
class ColumnRoleHeader final : public QHeaderView
{
    Q_OBJECT

public:
    explicit ColumnRoleHeader(QWidget *parent = nullptr);

    /// Shows \p roles for the first sections, and fits all sections to their contents.
    void setRoles(const QList<ColumnRole> &roles);

Q_SIGNALS:
    void roleChosen(int column, daybook::ColumnRole role);
    /// Emitted when the combo box of \p column receives the focus, so that the view can scroll to it.
    void columnFocused(int column);

protected:
    QSize sectionSizeFromContents(int logicalIndex) const override;
    void paintSection(QPainter *painter, const QRect &rect, int logicalIndex) const override;
    void updateGeometries() override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QSize comboBoxSize() const;
    void placeComboBoxes();

    QList<QComboBox *> m_comboBoxes;
};

} // namespace daybook
