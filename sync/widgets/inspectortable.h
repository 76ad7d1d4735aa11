#pragma once

#include <QTreeView>

namespace daybook {

class InspectorModel;

/// Shows an InspectorModel, and lets the user select one row.
class InspectorTable final : public QTreeView
{
    Q_OBJECT

public:
    /// Shows \p placeholderText while \p model, which must outlive the table, is empty.
    InspectorTable(InspectorModel &model, const QString &placeholderText, QWidget *parent = nullptr);

    int selectedRow() const; ///< Returns -1 if no row is selected.
    /// Clears the selection, highlights the rows that refer to \p ids, and calls scrollToRelated().
    void highlight(const QSet<QUuid> &ids);
    void scrollToRelated(); ///< Scrolls to the last highlighted row.

Q_SIGNALS:
    void rowSelected(int row);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    InspectorModel &m_model;
};

} // namespace daybook
