#pragma once

#include <QAbstractTableModel>
#include <QSet>
#include <QUuid>

#include <functional>

namespace daybook {

/// The base class for the tables of the Sync Inspector. It highlights the rows that are related to the
/// selection, and keeps the selection on its row while the rows change.
class InspectorModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    /// A column, and a typical value that determines its width. The column without a value takes the
    /// remaining width.
    struct Column
    {
        QString title;
        QString typicalValue;
    };

    const QList<Column> &columns() const { return m_columns; }
    /// Highlights the rows that refer to a record or an operation in \p ids.
    void setRelatedIds(const QSet<QUuid> &ids);
    virtual bool isRelated(int row) const = 0;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

protected:
    InspectorModel(QList<Column> columns, QObject *parent);

    const QSet<QUuid> &relatedIds() const { return m_relatedIds; }
    /// Calls \p assign, which must replace the rows of the subclass. \p keys identifies the new rows.
    void replaceRows(const QList<qint64> &keys, const std::function<void()> &assign);
    /// Returns the data of a cell. Without a value for Qt::ToolTipRole, the tooltip shows the whole text.
    virtual QVariant cell(int row, int column, int role) const = 0;

private:
    QList<Column> m_columns;
    QList<qint64> m_keys;
    QSet<QUuid> m_relatedIds;
};

} // namespace daybook
