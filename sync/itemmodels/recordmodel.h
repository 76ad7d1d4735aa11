#pragma once

#include <DaybookSync/AbstractRecordModel>
#include <DaybookSync/Database>

namespace daybook {

/// A live, sortable and editable table of the records that a Query selects in the current account.
///
/// There is one column for each field, in the order of Collection::fields, followed by syncStateColumn().
/// Qt::DisplayRole has the value of Field::toVariant(), except that sets and JSON are text, a Boolean is a
/// check box, and a reference shows its Field::displayField. In Qt::EditRole, numbers, dates and times are
/// exact text that QVariant converts back, so that Qt's default editor does not round them. The model becomes
/// empty before the account changes. See AbstractRecordModel for how rows are loaded.
///
/// Reading starts no edit, and dataChanged() names only the cells and roles that have changed. For text that
/// a user types, use a RecordEditor, which detects the concurrent changes of other devices. RecordDelegate
/// does so in a view, and RecordForm replaces QDataWidgetMapper.
class DAYBOOKSYNC_EXPORT RecordModel : public AbstractRecordModel
{
    Q_OBJECT
    Q_PROPERTY(daybook::Database *database READ database WRITE setDatabase NOTIFY databaseChanged)
    Q_PROPERTY(daybook::Query query READ query WRITE setQuery NOTIFY queryChanged)
    Q_PROPERTY(int count READ rowCount NOTIFY countChanged)

public:
    /// The roles in roleNames() have the same value in every column of a row. dataChanged() reports a field's
    /// role, TextsRole and ReferencesRole for the column of that field, and the other roles for
    /// syncStateColumn().
    enum Role {
        RecordIdRole = Qt::UserRole, ///< `recordId`: the RecordId as text
        SyncStateRole,               ///< `syncState`: the name() of the SyncState, `unsaved` or `deleted`
        SyncTextRole,                ///< `syncText`: a short, translated label for the state
        SyncErrorRole,               ///< `syncError`: Record::rejectionReason
        /// `texts`: each field as text in the default locale; see RecordEditor::texts(). A reference has its
        /// ReferencedRecord::displayText().
        TextsRole,
        IsDeletedRole,         ///< `isDeleted`: true for a deletion; see Query::including()
        SyncStatusRole,        ///< the SyncStatus in syncStateColumn(), for SyncBadgeDelegate
        EditorRole,            ///< makes setData() submit a `RecordEditor *` for the cell; for delegates
        WaitingForRole,        ///< `waitingFor`: Record::waitingFor
        ConflictingFieldsRole, ///< `conflictingFields`: Record::conflictingFields
        /// `references`: the ReferencedRecord::values() of each reference field, as in
        /// `references.site.name`. An absent reference has no values.
        ReferencesRole,
        /// `FirstFieldRole + n` has the name and the value of the field in column n. An absent text or
        /// reference is empty, and an absent Boolean is false.
        FirstFieldRole,
    };
    Q_ENUM(Role)

    /// Creates a model that is empty until \p database is open, and again after it is destroyed.
    explicit RecordModel(Database *database = nullptr, const Query &query = Query(),
                         QObject *parent = nullptr);
    ~RecordModel() override;

    Database *database() const;
    void setDatabase(Database *database);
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
    /// Sets \p role of a column's header. The headers are reset if the query gets another collection.
    bool setHeaderData(int section, Qt::Orientation orientation, const QVariant &value,
                       int role = Qt::EditRole) override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    QHash<int, QByteArray> roleNames() const override;

    /// Saves one field immediately, and accepts the values of RecordEditor::setValue(). On failure, emits
    /// saveFailed() and returns false. The row moves or disappears only after control has returned to the
    /// event loop.
    bool setData(const QModelIndex &index, const QVariant &value, int role = Qt::EditRole) override;
    /// Inserts rows for new records, with the values that the query requires with Query::Equal. setData()
    /// saves such a record as soon as it is valid. Until then, its `syncState` is `unsaved`.
    bool insertRows(int row, int count, const QModelIndex &parent = {}) override;
    /// Deletes all records in the rows or none. On failure, emits saveFailed() and returns false.
    bool removeRows(int row, int count, const QModelIndex &parent = {}) override;

public Q_SLOTS:
    /// Emits saveFailed() and returns false if an inserted row has input but is still invalid.
    bool submit() override;
    void revert() override; ///< Removes the inserted rows that have no input.

Q_SIGNALS:
    void databaseChanged();
    void queryChanged();
    void countChanged(); ///< Emitted if rowCount() may have changed. The count is final after loaded().
    void saveFailed(const daybook::Error &error);

protected:
    /// \cond
    void emitRecordsChanged(int first, int last, const QHash<RecordId, Record> &previous) override;
    QHash<RecordId, Record> keptRecords() const override;
    /// \endcond

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
