#pragma once

#include <DaybookSync/Database>

#include <memory>

namespace daybook {

/// Holds the unsaved changes to one record, and the state on which they are based. Forms, cell editors and
/// QML use it; see RecordForm for widgets.
///
/// An unchanged field follows the database. A changed field keeps its input and its merge base, so if another
/// device changes it too, submit() gives the record a conflict instead of overwriting that change. While the
/// editor is modified, its record keeps its row in each RecordModel. The editor is emptied before the account
/// changes. Lives on the thread of its Database.
class DAYBOOKSYNC_EXPORT RecordEditor : public QObject
{
    Q_OBJECT
    Q_PROPERTY(daybook::Database *database READ database WRITE setDatabase NOTIFY changed)
    Q_PROPERTY(QString collection READ collection WRITE setCollection NOTIFY changed)
    Q_PROPERTY(QString recordId READ recordId WRITE setRecordId NOTIFY changed)
    Q_PROPERTY(QVariantMap values READ values NOTIFY changed)
    Q_PROPERTY(QVariantMap texts READ texts NOTIFY changed)
    Q_PROPERTY(QVariantMap serverTexts READ serverTexts NOTIFY changed)
    Q_PROPERTY(QStringList conflictingFields READ conflictingFields NOTIFY changed)
    Q_PROPERTY(QString syncState READ syncState NOTIFY changed)
    Q_PROPERTY(QString syncError READ syncError NOTIFY changed)
    Q_PROPERTY(bool modified READ isModified NOTIFY changed)
    Q_PROPERTY(daybook::Error error READ error NOTIFY errorChanged)

public:
    explicit RecordEditor(Database *database = nullptr, QObject *parent = nullptr);
    ~RecordEditor() override;

    Database *database() const;
    void setDatabase(Database *database); ///< Discards the changes. \p database may be destroyed first.
    QString collection() const;
    /// Sets the collection in which submit() creates a record while recordId() is empty.
    void setCollection(const QString &name);
    QString recordId() const; ///< empty for a new record
    /// Discards the changes and edits the record \p id, or a new record if \p id is empty. Does nothing if
    /// that is the current record. If the record cannot be read, sets error(), and submit() fails.
    void setRecordId(const QString &id);
    /// Discards the changes and edits \p record, as the user has seen it. A dialog that does not follow
    /// changed() must call this function right before it sets the values and submits.
    void setRecord(const Record &record);
    /// Returns the last stored state. Record::deleted is true if the record no longer exists.
    Record record() const;

    /// Returns each field as Field::toVariant() converts it, including the changes. Invalid input and absent
    /// values are null, but an absent text or reference is empty, and an absent Boolean is false.
    QVariantMap values() const;
    /// Returns each field as text for a line edit: the user's input if it was text, or else the exact value.
    /// Numbers and dates have the default locale, times are in ISO 8601, and commas separate a set.
    QVariantMap texts() const;
    /// Works like texts() for the last known server state, which is the other side of a conflict.
    /// Empty if the server does not have the record.
    QVariantMap serverTexts() const;
    QStringList conflictingFields() const; ///< Record::conflictingFields
    QString syncState() const;             ///< like RecordModel::SyncStateRole; `unsaved` for a new record
    QString syncError() const;             ///< Record::rejectionReason
    bool isModified() const;
    /// Returns why the last action has failed. Error::detail is empty after a success.
    Error error() const;

    /// Changes each field in which \p fields differs from the record. Unlike a QVariant, Fields are exact.
    void setFields(const Fields &fields);

public Q_SLOTS:
    /// Changes \p field, without saving it. Accepts the types of Field::fromVariant(), and text in the form
    /// of texts(). Empty text removes the value. Invalid input is kept, and makes submit() fail.
    void setValue(const QString &field, const QVariant &value);
    /// Makes submit() fail with \p reason until \p field gets a value, for input that a form cannot convert.
    void setInvalid(const QString &field, const QString &reason);
    /// Saves all changes or none. On failure, keeps them, sets error() and returns false. They also return if
    /// a surrounding Database::transaction() fails.
    ///
    /// After saving a new record, the editor edits that record. If the record has been deleted during the
    /// edit, it is restored; the deletion of another device then becomes a conflict.
    bool submit();
    void revert(); ///< Discards the changes.

    // These functions act on record(), and report like submit().

    bool keepLocal();  ///< Submits, and resolves a conflict with KeptVersion::Local; see Database::resolve().
    bool retry();      ///< Submits the changes, or calls Database::retry() if there are none.
    bool keepRemote(); ///< Discards the changes, and resolves a conflict with KeptVersion::Remote.
    bool discard();    ///< Discards the changes, and calls Database::discard().
    bool remove();     ///< Discards the changes, and calls Database::remove().

Q_SIGNALS:
    void changed(); ///< Emitted if the record or a value may have changed.
    void errorChanged();

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
