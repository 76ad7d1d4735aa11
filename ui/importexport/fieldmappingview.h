#pragma once

#include "models/import/types/importtypes.h"

#include <QTreeWidget>

class QComboBox;
class QLineEdit;

namespace daybook {

/// Lists each field of the destinations with the column that it comes from, followed by the columns that are
/// not imported.
class FieldMappingView final : public QTreeWidget
{
    Q_OBJECT

public:
    explicit FieldMappingView(QStringList trackerNames, QWidget *parent = nullptr);

    /// Shows the series and the tables of \p report. The focus and any unfinished text stay in their row.
    void setReport(const ImportReport &report);
    void setEditable(bool isEditable);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void changeChosen(const ImportOptions &change);

private:
    using SourceHandler = std::function<void(const QList<ColumnIndex> &)>;

    void addTrackerRow(const ImportSeries &series);
    void addFieldRow(const ImportSeries &series, const ImportField &field);
    void addRoleRow(int table, ColumnRole role);
    void addUnselectedRow(ColumnIndex index);
    QTreeWidgetItem *addRow(const QString &title, const QList<ColumnIndex> &columns);
    QComboBox *createSourceComboBox(int table, const QList<ColumnIndex> &columns, bool canCombine,
                                    const SourceHandler &choose);
    void onEdited(QLineEdit *edit, const std::function<void(const QString &)> &apply);
    void setControl(QTreeWidgetItem *item, int column, QWidget *control, const QString &name);
    QString titleOf(ColumnIndex index) const;

    QStringList m_trackerNames;
    QList<ImportTable> m_tables;
    QList<QWidget *> m_controls; ///< in tab order
    bool m_isEditable = true;
};

} // namespace daybook
