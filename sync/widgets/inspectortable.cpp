#include "sync/widgets/inspectortable.h"

#include "sync/internal/widgets/placeholderlabel.h"
#include "sync/widgets/inspectormodel.h"

#include <QHeaderView>

namespace daybook {

using namespace Qt::StringLiterals;

InspectorTable::InspectorTable(InspectorModel &model, const QString &placeholderText, QWidget *parent)
    : QTreeView(parent),
      m_model(model)
{
    setModel(&model);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setTextElideMode(Qt::ElideMiddle); // Keeps the value of a record and the id in a path visible.
    setAllColumnsShowFocus(true);
    header()->setStretchLastSection(false);
    header()->setSectionsMovable(false);
    for (int column = 0; column < model.columnCount(); ++column) {
        const int valueWidth =
            fontMetrics().horizontalAdvance(model.columns().at(column).typicalValue + "MM"_L1);
        const int titleWidth = fontMetrics().horizontalAdvance(model.columns().at(column).title + u'M');
        setColumnWidth(column, std::max(valueWidth - fontMetrics().averageCharWidth(), titleWidth));
    }
    new PlaceholderLabel(placeholderText, this);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (selectedRow() >= 0)
            Q_EMIT rowSelected(selectedRow());
    });
}

int InspectorTable::selectedRow() const { return selectionModel()->selectedRows().value(0).row(); }

void InspectorTable::highlight(const QSet<QUuid> &ids)
{
    clearSelection();
    m_model.setRelatedIds(ids);
    scrollToRelated();
}

void InspectorTable::scrollToRelated()
{
    for (int row = m_model.rowCount() - 1; row >= 0; --row) {
        if (m_model.isRelated(row))
            return scrollTo(m_model.index(row, 0));
    }
}

/// Unlike QHeaderView::Stretch, this keeps the flexible column readable in a narrow table.
void InspectorTable::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    for (int column = 0; column < m_model.columnCount(); ++column) {
        if (m_model.columns().at(column).typicalValue.isEmpty())
            setColumnWidth(column, std::max(fontMetrics().averageCharWidth() * 16,
                                            columnWidth(column) + viewport()->width() - header()->length()));
    }
}

} // namespace daybook
