#include "sync/client/recordmodel.h"

#include "sync/client/database.h"
#include "sync/client/editedrecord.h"
#include "sync/core/errordetail.h"
#include "sync/record/merge.h"
#include "sync/record/querydata.h"

#include <QPointer>
#include <QScopedValueRollback>
#include <QTimer>

#include <algorithm>
#include <limits>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QString syncStateLabel(SyncState state)
{
    switch (state) {
    case SyncState::Synced: return RecordModel::tr("Synced");
    case SyncState::Pending:
    case SyncState::Sending:
    case SyncState::AwaitingReply:
    case SyncState::RetryWaiting: break;
    case SyncState::NeedsAttention: return RecordModel::tr("Needs attention");
    case SyncState::Conflict: return RecordModel::tr("Conflict");
    case SyncState::LocalOnly: return RecordModel::tr("Local only");
    }
    return RecordModel::tr("Pending");
}

bool isEditorRole(int role) { return role == Qt::EditRole || role == RecordModel::InputRole; }

bool isContainerField(const Field &field)
{
    return field.type == Field::TextSet || field.type == Field::Map || field.type == Field::Json;
}

QVariant displayedValue(const Field &field, const Record &record)
{
    if (field.type == Field::Boolean)
        return {};
    if (field.type == Field::TextSet)
        return record.value(field.name).toStringList().join(", "_L1);
    if (isContainerField(field))
        return QString::fromUtf8(record.fields.get<JsonText>(field.name).json);
    return record.value(field.name);
}

/// Returns the short format of the default locale. A year with two digits would be read as one of the 20th
/// century, so the year has four.
QString inputDateFormat()
{
    QString format = QLocale().dateFormat(QLocale::ShortFormat);
    return format.count(u'y') == 2 ? format.replace(u'y', "yy"_L1) : format;
}

/// Returns the text that typedInput() converts to exactly \p value.
QString inputText(const QVariant &value)
{
    QLocale locale;
    locale.setNumberOptions(QLocale::OmitGroupSeparator);
    switch (value.typeId()) {
    case QMetaType::LongLong: return locale.toString(value.toLongLong());
    case QMetaType::Double: return locale.toString(value.toDouble(), 'f', QLocale::FloatingPointShortest);
    case QMetaType::QDate: return locale.toString(value.toDate(), inputDateFormat());
    case QMetaType::QDateTime: return value.toDateTime().toString(Qt::ISODateWithMs).remove(".000"_L1);
    default: return value.toString();
    }
}

/// Returns \p text as a number of the default locale or of the C locale. Returns the text itself if it is
/// neither, or if it is ambiguous, like `1.234` in German.
template<typename Number>
QVariant parsedNumber(const QString &text, Number (QLocale::*parse)(const QString &, bool *) const)
{
    QLocale plain = QLocale::c();
    plain.setNumberOptions(QLocale::RejectGroupSeparator);
    bool isLocal = false;
    bool isPlain = false;
    const Number local = (QLocale().*parse)(text, &isLocal);
    const Number other = (plain.*parse)(text, &isPlain);
    if (isLocal == isPlain && (!isLocal || local != other))
        return text;
    return isLocal ? local : other;
}

/// Converts the text of a line edit to the type of \p field. Returns \p value itself if that is impossible,
/// so that Field::fromVariant() reports the error.
QVariant typedInput(const Field &field, const QVariant &value)
{
    if (value.typeId() != QMetaType::QString || field.type == Field::Text || field.type == Field::Boolean ||
        isContainerField(field))
        return value;
    const QString text = value.toString().trimmed();
    if (text.isEmpty())
        return {};
    if (field.type == Field::Integer)
        return parsedNumber<qlonglong>(text, &QLocale::toLongLong);
    if (field.type == Field::Real || field.type == Field::Decimal)
        return parsedNumber<double>(text, &QLocale::toDouble);
    if (field.type == Field::DateTime)
        return QDateTime::fromString(text, Qt::ISODate);
    const QDate date = QLocale().toDate(text, inputDateFormat());
    return date.isValid() ? date : QDate::fromString(text, Qt::ISODate);
}

/// Returns true if an editor that has read \p field of \p base returns \p value without any user input.
bool isUnchangedInput(const Field &field, const Record &base, const QVariant &value)
{
    const QVariant shown = base.value(field.name);
    if (value.typeId() == QMetaType::QString && value.toString() == shown.toString())
        return true;
    if (shown.isNull() && value == QVariant(value.metaType()))
        return true;
    const auto converted = field.fromVariant(value);
    return converted &&
           differingFields(base.fields, Fields(base.fields).set(field.name, *converted)).isEmpty();
}

/// Returns true if one of Qt's editors may show \p value because it cannot show \p stored. The type of
/// \p value identifies the editor, and the constants are its defaults. The editor has shown \p previous
/// before.
bool isSubstitute(const QVariant &value, const QVariant &stored, const QVariant &previous)
{
    switch (value.typeId()) {
    case QMetaType::Int: // QSpinBox
        return value.toInt() == stored.toInt() || value.toInt() == std::clamp(stored.toInt(), 0, 99);
    case QMetaType::Double: // QDoubleSpinBox. Rounding to fewer decimals than its default is a usual edit.
        for (int decimals = 2; decimals <= std::numeric_limits<double>::digits10; ++decimals) {
            const double rounded = QString::number(stored.toDouble(), 'f', decimals).toDouble();
            if (value.toDouble() == rounded || value.toDouble() == std::clamp(rounded, 0.0, 99.99))
                return true;
        }
        return false;
    case QMetaType::QDate:
    case QMetaType::QDateTime: // QDateTimeEdit
        if (stored.isNull())
            return value == previous || value.toDate() == QDate(2000, 1, 1);
        return value.toDate() == QDate(1752, 9, 14) && stored.toDate() < value.toDate();
    default: return false;
    }
}

} // namespace

struct RecordModel::Private
{
    /// Values that setData() could not save.
    struct Rejection
    {
        RecordId id;
        QVariantMap values;
        Error error;
    };

    void reset(bool isEmpty);
    Query sortedQuery() const;
    const Field *fieldAt(const QModelIndex &index, int role) const;
    QVariant startEdit(const Record &record, const QString &field);
    bool rejectSubstitute(const Record &base, const QString &field, const QVariant &value);
    Result<void> save(const Record &base, const QString &field, const QVariant &value);
    void followChanges(const QList<RecordId> &ids, bool isReload);
    void emitLayoutChanged();

    RecordModel &q;
    QPointer<Database> database;
    Query query;
    Collection collection = {};
    int sortColumn = -1;
    Qt::SortOrder sortDirection = Qt::AscendingOrder;
    QHash<RecordId, EditedRecord> edited = {};
    QList<RecordId> closedIds = {}; ///< edited records whose editors must still be notified
    QStringList savedFields = {};   ///< set while setData() writes
    bool isNotifying = false;       ///< set while the model reports a change
    bool isReloading = false;
    std::optional<Rejection> rejection = {};
    std::optional<Error> substituteError = {}; ///< Unlike a Rejection, a substitute is never tried again.
    /// The last present value that an editor has read, by field. Mapped widgets keep it after a reset.
    QVariantMap lastEditorValues = {};
};

RecordModel::RecordModel(Database *database, const Query &query, QObject *parent)
    : AbstractRecordModel(parent),
      d(new Private{*this, database, query})
{
    connect(database, &Database::accountAboutToChange, this, [this] { d->reset(true); });
    connect(database, &QObject::destroyed, this, [this] { d->reset(true); });
    connect(database, &Database::accountChanged, this, [this] { d->reset(false); });
    connect(database, &Database::recordsChanged, this,
            [this](const QList<RecordId> &changedIds) { d->followChanges(changedIds, false); });
    connect(database, &Database::reloaded, this, [this] {
        d->isReloading = true;
        d->followChanges(d->edited.keys(), true);
        refresh();
    });
    connect(this, &AbstractRecordModel::loaded, this, [this] {
        // An edit may have started from the cache before the scan has cleared it.
        if (std::exchange(d->isReloading, false) && !d->edited.isEmpty())
            d->followChanges(d->edited.keys(), true);
    });
    d->reset(false);
}

RecordModel::~RecordModel() = default;

Query RecordModel::query() const { return d->query; }

void RecordModel::setQuery(const Query &query)
{
    if (std::exchange(d->query, query).collection() == query.collection()) {
        applyQuery(d->sortedQuery());
    } else {
        d->sortColumn = -1;
        d->reset(false);
    }
}

void RecordModel::sort(int column, Qt::SortOrder direction)
{
    d->sortColumn = column;
    d->sortDirection = direction;
    applyQuery(d->sortedQuery());
}

int RecordModel::columnOf(const QString &field) const
{
    const Field *described = d->collection.field(field);
    return described ? int(d->collection.fields.indexOf(*described)) : -1;
}

int RecordModel::syncStateColumn() const { return int(d->collection.fields.size()); }

int RecordModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : syncStateColumn() + 1;
}

QVariant RecordModel::data(const QModelIndex &index, int role) const
{
    const bool hasData =
        role == Qt::DisplayRole || role == Qt::EditRole || role == Qt::CheckStateRole || role >= Qt::UserRole;
    const std::optional<Record> shown = hasData ? record(index.row()) : std::nullopt;
    if (!shown)
        return {};
    switch (role) {
    case RecordIdRole: return shown->id.toString();
    case SyncStateRole: return int(shown->sync.state);
    case SyncErrorRole: return shown->sync.errorCode;
    case SyncStatusRole:
        return index.column() == syncStateColumn() ? QVariant::fromValue(shown->sync) : QVariant();
    case IsDeletedRole: return shown->deleted;
    default: break;
    }
    const Field *field = d->fieldAt(index, role);
    if (!field)
        return role == Qt::DisplayRole || isEditorRole(role) ? syncStateLabel(shown->sync.state) : QVariant();
    switch (role) {
    case Qt::DisplayRole: return displayedValue(*field, *shown);
    case Qt::EditRole: return d->startEdit(*shown, field->name);
    case InputRole: return inputText(d->startEdit(*shown, field->name));
    case Qt::CheckStateRole:
        if (field->type != Field::Boolean)
            return {};
        return int(shown->value(field->name).toBool() ? Qt::Checked : Qt::Unchecked);
    default: return shown->value(field->name);
    }
}

QVariant RecordModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return AbstractRecordModel::headerData(section, orientation, role);
    return section == syncStateColumn() ? tr("Sync") : d->collection.fields.value(section).name;
}

Qt::ItemFlags RecordModel::flags(const QModelIndex &index) const
{
    const Qt::ItemFlags readOnly = AbstractRecordModel::flags(index);
    const Field *field = d->fieldAt(index, Qt::EditRole);
    if (!field || isContainerField(*field))
        return readOnly;
    // A selection asks for the flags of every row, so the record is read only if it can be a deletion.
    if (QueryData::of(d->query).deletions != Query::NoDeletions &&
        record(index.row()).value_or(Record()).deleted)
        return readOnly;
    return readOnly | (field->type == Field::Boolean ? Qt::ItemIsUserCheckable : Qt::ItemIsEditable);
}

QHash<int, QByteArray> RecordModel::roleNames() const
{
    QHash<int, QByteArray> names = AbstractRecordModel::roleNames();
    names.insert({{RecordIdRole, "recordId"},
                  {SyncStateRole, "syncState"},
                  {SyncErrorRole, "syncError"},
                  {IsDeletedRole, "isDeleted"}});
    for (int column = 0; column < syncStateColumn(); ++column)
        names.insert(FirstFieldRole + column, d->collection.fields.at(column).name.toLatin1());
    return names;
}

bool RecordModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    const Field *target = d->fieldAt(index, role);
    const std::optional<Record> shown = target ? record(index.row()) : std::nullopt;
    if (!shown || !(isEditorRole(role) || role >= FirstFieldRole ||
                    (role == Qt::CheckStateRole && target->type == Field::Boolean)))
        return false;
    const Field field = *target; // A receiver of the signals can reset the model.
    const QVariant input = role == Qt::CheckStateRole ? value.toInt() == Qt::Checked : value;

    // The other roles come from delegates that always show the latest value.
    const EditedRecord editors = isEditorRole(role) ? d->edited.value(shown->id) : EditedRecord();
    const bool isOpen = editors.isOpen(field.name);
    const Record base = isOpen ? editors.mergeBase() : *shown;
    // Qt's delegates write the value of an editor even if the user has not changed it.
    const bool mayBeUnchanged = isOpen && role == Qt::EditRole;
    if (!mayBeUnchanged || !isUnchangedInput(field, base, input)) {
        if (mayBeUnchanged && d->rejectSubstitute(base, field.name, input))
            return false;
        if (!d->save(base, field.name, typedInput(field, input)))
            return false;
    }
    if (const auto entry = d->edited.find(shown->id);
        entry != d->edited.end() && entry->isOutdated(field.name)) {
        entry->close(field.name);
        emitRowsChanged(index.row(), index.row());
    }
    return true;
}

bool RecordModel::submit()
{
    const auto rejection = std::exchange(d->rejection, std::nullopt);
    const auto substituteError = std::exchange(d->substituteError, std::nullopt);
    if (substituteError)
        Q_EMIT saveFailed(*substituteError);
    if (rejection)
        Q_EMIT saveFailed(rejection->error);
    return !rejection && !substituteError;
}

/// Omits the cells that may be in an editor.
void RecordModel::emitRowsChanged(int first, int last)
{
    if (first >= 0 && first == last) {
        const EditedRecord editors = d->edited.value(ids().value(first));
        const QList<Field> fields = d->collection.fields;
        for (int column = 0; column <= fields.size(); ++column) {
            const int start = column;
            while (column < fields.size() && !editors.isOpen(fields[column].name))
                ++column;
            const int end = column < fields.size() ? column - 1 : column;
            if (start <= end)
                Q_EMIT dataChanged(index(first, start), index(first, end));
        }
    } else if (d->edited.isEmpty()) {
        AbstractRecordModel::emitRowsChanged(first, last);
    } else if (first < last) {
        // A sorting proxy model widens a range of rows, so it is not enough to omit the edited rows.
        d->emitLayoutChanged();
        for (const QList<int> rows = rowsOf({d->closedIds.begin(), d->closedIds.end()}); const int row : rows)
            emitRowsChanged(row, row);
    }
}

void RecordModel::Private::reset(bool isEmpty)
{
    const RecordStore *store = !isEmpty && database && database->isOpen() ? &database->store() : nullptr;
    q.beginResetModel();
    if (store) {
        const Collection *described = store->schema().find(query.collection());
        collection = described ? *described : Collection();
    }
    edited.clear();
    q.load(store, sortedQuery());
    q.endResetModel();
}

Query RecordModel::Private::sortedQuery() const
{
    if (sortColumn < 0 || sortColumn > q.syncStateColumn())
        return query;
    return query.unordered().orderBy(
        sortColumn == q.syncStateColumn() ? Query::syncStateField : collection.fields.at(sortColumn).name,
        sortDirection);
}

/// Returns the field that \p role addresses in \p index, or null if there is none.
const Field *RecordModel::Private::fieldAt(const QModelIndex &index, int role) const
{
    const int column = role >= FirstFieldRole ? role - FirstFieldRole : index.column();
    return index.isValid() && column < collection.fields.size() ? &collection.fields.at(column) : nullptr;
}

QVariant RecordModel::Private::startEdit(const Record &record, const QString &field)
{
    auto editors = edited.find(record.id);
    if (editors == edited.end())
        editors = edited.insert(record.id, EditedRecord(record));
    // The editors of an outdated cell are not notified. A reader that reacts to a notification is therefore
    // something else, such as a proxy model, and must not move the merge base.
    if (!editors->isOutdated(field) || !(isNotifying || q.isApplyingScan()))
        editors->open(field);
    QVariant value = editors->latest().value(field);
    if (!value.isNull())
        lastEditorValues.insert(field, value);
    return value;
}

/// Returns true and schedules an error if an editor may show \p value instead of the value in \p base.
bool RecordModel::Private::rejectSubstitute(const Record &base, const QString &field, const QVariant &value)
{
    if (!isSubstitute(value, base.value(field), lastEditorValues.value(field)))
        return false;
    substituteError = Error{
        ErrorKind::InvalidArgument,
        errorDetail(
            QT_TRANSLATE_NOOP(
                "Error", "the %1 was not changed, because its editor may be unable to show the stored value"))
            .arg(field)};
    QTimer::singleShot(0, &q, &RecordModel::submit);
    return true;
}

Result<void> RecordModel::Private::save(const Record &base, const QString &field, const QVariant &value)
{
    const auto update = [&](const QVariantMap &values) {
        const QScopedValueRollback saving(savedFields, values.keys());
        return database->store().update(base, values);
    };
    QVariantMap values = rejection && rejection->id == base.id ? rejection->values : QVariantMap();
    const bool hasRejectedValues = !values.isEmpty();
    values.insert(field, value);
    Result<void> saved = update(values);
    if (saved && hasRejectedValues)
        rejection.reset();
    if (!saved && values.size() > 1)
        saved = update({{field, value}});
    if (!saved) {
        rejection = Rejection{base.id, values, saved.error()};
        QTimer::singleShot(0, &q, &RecordModel::submit);
    }
    return saved;
}

/// Updates the rows of \p ids. Editors follow the changes of this process, but not those of another source.
void RecordModel::Private::followChanges(const QList<RecordId> &ids, bool isReload)
{
    QList<RecordId> editedIds = ids;
    editedIds.removeIf([this](const RecordId &id) { return !edited.contains(id); });
    // After an error, the merge base stays older than the record, which is safe.
    const auto records =
        editedIds.isEmpty() ? QList<Record>() : database->store().recordsById(collection.name, editedIds);
    QList<std::pair<RecordId, QString>> outdatedCells;
    for (const Record &record : records ? *records : QList<Record>()) {
        EditedRecord &editors = edited[record.id];
        const bool isExternal = isReload || editors.latest().server != record.server;
        for (const QStringList fields = editors.update(record); const QString &field : fields) {
            if (isExternal && !savedFields.contains(field)) {
                outdatedCells.append({record.id, field});
            } else {
                editors.close(field);
                closedIds.append(record.id);
            }
        }
    }

    const bool wasNotifying = std::exchange(isNotifying, true);
    // A form saves its fields one by one, so its row must remain even if it no longer matches the query.
    if (isReload || !savedFields.isEmpty())
        q.reloadRecords(ids);
    else
        q.recordsChanged(ids);
    closedIds.clear();

    if (!outdatedCells.isEmpty())
        emitLayoutChanged();
    isNotifying = wasNotifying;
    for (const auto &[id, field] : std::as_const(outdatedCells)) {
        if (const QModelIndex cell = q.index(q.rowOf(id), q.columnOf(field)); cell.isValid())
            Q_EMIT q.changedWhileEditing(cell);
    }
}

/// Makes views and proxy models read all cells again. Unlike dataChanged(), this does not affect editors.
void RecordModel::Private::emitLayoutChanged()
{
    Q_EMIT q.layoutAboutToBeChanged({}, VerticalSortHint);
    Q_EMIT q.layoutChanged({}, VerticalSortHint);
}

} // namespace daybook
