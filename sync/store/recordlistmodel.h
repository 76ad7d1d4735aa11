#pragma once

#include "sync/record/record.h"

#include <QAbstractTableModel>
#include <QPointer>

namespace daybook {

class RecordStore;

/// An editable table of the records in one collection, with one column per described field.
///
/// Rows are in ascending order of their ids, which is the order of creation. A deleted record has no row,
/// unless its deletion is in conflict or needs attention. Changes insert, update or remove single rows, so
/// views keep their selection. Use QSortFilterProxyModel to sort and filter.
///
/// | Field type | Value of Qt::EditRole |
/// | --- | --- |
/// | Text, Json | QString |
/// | Decimal | QString in the default locale, which keeps the value exact; setData() also accepts numbers |
/// | Time | QDateTime with the original UTC offset |
/// | Boolean | bool; views show a check box |
///
/// The model keeps all records in memory and reads them in the thread of the store. A collection with more
/// than about 10,000 records needs a model that loads pages.
class RecordListModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    /// These roles have the same value in every column of a row.
    enum Role {
        RecordIdRole = Qt::UserRole, ///< `recordId`: the RecordId as text
        SyncStateRole,               ///< `syncState`: the SyncState as an int
        IsDeletedRole, ///< `isDeleted`: true for a deletion that is in conflict or needs attention
        /// `FirstFieldRole + n` has the name of the field in column n, and its Qt::EditRole value. QML
        /// delegates use these roles.
        FirstFieldRole,
    };

    /// Creates an empty model. Call setStore() to load the records.
    explicit RecordListModel(Collection collection, QObject *parent = nullptr);

    /// Resets the model to the records in \p store, which may be null, and follows the mutations that are
    /// made through \p store. The model does not own the store, and becomes empty if it is destroyed.
    void setStore(RecordStore *store);
    /// Reads the records \p ids again. Connect Database::recordsChanged()
    /// to this function.
    void refresh(const QList<daybook::RecordId> &ids);

    /// Returns the record in \p row, which must exist.
    const Record &record(int row) const { return m_records.at(row); }

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    QHash<int, QByteArray> roleNames() const override;
    /// Saves one field through RecordStore::update(). A null or empty \p value removes the field.
    ///
    /// If the value is invalid or cannot be saved, emits failed() and returns false.
    bool setData(const QModelIndex &index, const QVariant &value, int role = Qt::EditRole) override;

Q_SIGNALS:
    /// Emitted if records cannot be read or an edit cannot be saved.
    void failed(const daybook::Error &error);

private:
    void updateRow(const RecordId &id, const std::optional<Record> &current);
    Result<void> saveField(int row, const Field &field, const QVariant &value);

    Collection m_collection;
    QPointer<RecordStore> m_store;
    QList<Record> m_records;
};

} // namespace daybook
