#pragma once

#include <DaybookSync/AbstractRecordModel>

namespace daybook {

class Database;

/// A live, sortable and editable table of the records that a Query selects in the current account.
///
/// There is one column for each field, in the order of Collection::fields, followed by syncStateColumn().
/// Qt::EditRole has the value of Field::toVariant(). So has Qt::DisplayRole, except that sets and JSON are
/// text and a Boolean is a check box. The model becomes empty before the account changes. See
/// AbstractRecordModel for how rows are loaded.
///
/// Each setData() saves immediately. The model protects input in the editors of a view and in the widgets of
/// a QDataWidgetMapper as follows:
///
/// - Reading Qt::EditRole or InputRole starts an edit, and makes that value the merge base. Read another role
///   for any other purpose.
/// - Qt overwrites an editor on dataChanged(). If another device or process changes an edited cell, the model
///   therefore emits layoutChanged() and changedWhileEditing() instead. Views show the new value, and editors
///   keep their content. If the user saves another value, the record gets a conflict.
/// - If an editor writes back the value that it has read, nothing is saved, and the editor is updated.
/// - An edited record keeps its row if it stops matching the query, or if another device or process deletes
///   it. Saving a deleted record emits saveFailed(). The row is removed when the edit moves to another
///   record, and by a deletion through the Database. setQuery() removes it unless a mapped widget or an
///   editor of a RecordDelegate has unsaved input. The model cannot see Qt's own editors close, so the last
///   record whose Qt::EditRole was read counts as edited, and so does an earlier one while it has a
///   persistent index.
/// - Mapped widgets are emptied before the account changes. A combo box needs RecordDelegate for this.
/// - A widget shows a substitute for a value that it cannot represent: a rounded number, the limit of its
///   range, or its previous item or date. If Qt's own delegate writes a substitute back, the model keeps the
///   stored value and emits saveFailed(). The item of a combo box is accepted for an absent value.
///
/// To recognize substitutes, the model calls QDataWidgetMapper::revert() after any mapper has moved. If that
/// mapper reads from the model, the model also calls its submit(), without saving anything.
///
/// Set a RecordDelegate for each view and mapper. It knows whether the user has changed an editor, so it
/// needs no such rejection, and it shows an absent value or an unknown item as an empty widget.
class DAYBOOKSYNC_EXPORT RecordModel : public AbstractRecordModel
{
    Q_OBJECT

public:
    /// The roles in roleNames() have the same value in every column of a row.
    enum Role {
        RecordIdRole = Qt::UserRole, ///< `recordId`: the RecordId as text
        SyncStateRole,               ///< `syncState`: the SyncState as an int
        SyncErrorRole,               ///< `syncError`: SyncStatus::errorCode
        IsDeletedRole,               ///< `isDeleted`: true for a deletion; see Query::including()
        SyncStatusRole,              ///< the SyncStatus in syncStateColumn(), for SyncBadgeDelegate
        /// Replaces Qt::EditRole for a delegate that writes only the values that the user has changed. data()
        /// returns the exact value as text: numbers and dates in the default locale, times in ISO 8601, and
        /// sets with commas between their elements.
        InputRole,
        /// Works like InputRole in setData(), but submit() saves all such values of a record, or none.
        StagedInputRole,
        /// An opaque value for a delegate. A record whose InputRole was read keeps its row while a copy
        /// exists.
        EditTokenRole,
        /// `FirstFieldRole + n` has the name and the value of the field in column n. QML delegates use these
        /// roles.
        FirstFieldRole,
    };
    Q_ENUM(Role)

    /// Creates a model that is empty until \p database is open, and again after it is destroyed.
    RecordModel(Database *database, const Query &query, QObject *parent = nullptr);
    ~RecordModel() override;

    Query query() const;
    /// Replaces the query. The previous rows remain until loaded() is emitted, unless the collection changes.
    void setQuery(const Query &query);
    /// Replaces the order of the query with \p column, or restores it if \p column is -1.
    void sort(int column, Qt::SortOrder direction = Qt::AscendingOrder) override;

    /// Returns the column of \p field, or -1 if the collection has no such field.
    Q_INVOKABLE int columnOf(const QString &field) const;
    /// Returns the last column, which shows the sync state as text.
    Q_INVOKABLE int syncStateColumn() const;

    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    QHash<int, QByteArray> roleNames() const override;

    /// Saves one field, and returns false if \p value is invalid or cannot be saved. See saveFailed().
    ///
    /// Accepts the types of Field::fromVariant(). A number or date can also be text, in the default locale or
    /// in the form in which QVariant converts it; empty text removes the value. A spin box shows an absent
    /// number as 0, so that number counts as unchanged for Qt::EditRole.
    ///
    /// A rejected value is tried again together with the following fields of the same form, because
    /// Collection::validate may accept only the combination.
    bool setData(const QModelIndex &index, const QVariant &value, int role = Qt::EditRole) override;

public Q_SLOTS:
    /// Saves the values of StagedInputRole. Emits saveFailed() and returns false if a value of the preceding
    /// setData() calls has not been saved.
    bool submit() override;

Q_SIGNALS:
    /// Emitted after setData() has failed, by submit() or otherwise from the event loop.
    void saveFailed(const daybook::Error &error);
    /// Emitted if another device or process has changed a cell that may be in an editor. A form without
    /// unsaved input can call QDataWidgetMapper::revert() to show the change.
    void changedWhileEditing(const QModelIndex &index);

protected:
    void emitRowsChanged(int first, int last) override;
    QHash<RecordId, Record> keptRecords() const override;

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
