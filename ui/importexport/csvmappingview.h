#pragma once

#include "models/import/types/importtypes.h"

#include <QWidget>

class QComboBox;
class QGridLayout;
class QTableWidget;

namespace daybook {

class ColumnRoleHeader;

/// Shows the format of a table and its first rows, with a role selector above each column.
class CsvMappingView final : public QWidget
{
    Q_OBJECT

public:
    explicit CsvMappingView(QWidget *parent = nullptr);

    void setReport(const ImportReport &report);
    /// Enables or disables the controls. The rows can always be scrolled.
    void setEditable(bool isEditable);

Q_SIGNALS:
    void changeChosen(const ImportOptions &change);

private:
    /// The text and the change of each item of a combo box.
    using Items = QList<ImportAnswer>;

    QComboBox *addComboBox(const QString &label, const QString &name, const Items &items);
    void select(const QString &name, const ImportOptions &change, const QString &text = {});
    void setComboBoxVisible(QComboBox *comboBox, bool isVisible);
    void showTable();

    QList<ImportTable> m_tables;
    QGridLayout *m_grid;
    QMap<QString, QComboBox *> m_comboBoxes; ///< by name
    QTableWidget *m_rows;
    ColumnRoleHeader *m_header;
};

} // namespace daybook
