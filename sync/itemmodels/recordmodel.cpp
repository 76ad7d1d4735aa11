#include "sync/itemmodels/recordmodel.h"

#include "sync/databaseinternals.h"
#include "sync/itemmodels/inputtext.h"
#include "sync/itemmodels/recordeditor.h"
#include "sync/record/querydata.h"

#include <QPointer>
#include <QScopedValueRollback>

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

bool isContainerField(const Field &field)
{
    return field.type == Field::TextSet || field.type == Field::Map || field.type == Field::Json;
}

QVariant displayedValue(const Field &field, const Record &record)
{
    if (field.type == Field::Boolean)
        return {};
    if (field.type == Field::Reference)
        return record.references.value(field.name).displayText();
    if (field.type == Field::TextSet)
        return record.value(field.name).toStringList().join(", "_L1);
    if (isContainerField(field))
        return QString::fromUtf8(record.fields.get<JsonText>(field.name).json);
    return record.value(field.name);
}

/// Qt's editors for numbers, dates and times would round or limit the value, so these types become text.
QVariant editedValue(const Field &field, const Record &record)
{
    const QVariant value = record.value(field.name);
    switch (value.typeId()) {
    case QMetaType::Double: return QString::number(value.toDouble(), 'f', QLocale::FloatingPointShortest);
    case QMetaType::LongLong:
    case QMetaType::QDate:
    case QMetaType::QDateTime: return value.toString();
    default: return value;
    }
}

/// QML cannot assign a null value to a string or Boolean property.
QVariant roleValue(const Field &field, const Record &record)
{
    const QVariant value = record.value(field.name);
    if (field.type == Field::Text || field.type == Field::Reference)
        return value.toString();
    return field.type == Field::Boolean ? value.toBool() : value;
}

QVariantMap shownTexts(const Record &record)
{
    QVariantMap texts = inputTexts(record);
    for (const auto &[name, referenced] : record.references.asKeyValueRange())
        texts.insert(name, referenced.displayText());
    return texts;
}

QVariantMap referencedValues(const Record &record)
{
    QVariantMap values;
    for (const Field &field : record.collection.fields) {
        if (field.type == Field::Reference)
            values.insert(field.name, record.references.value(field.name).values());
    }
    return values;
}

} // namespace

struct RecordModel::Private
{
    void reset(const RecordStore *next);
    RecordStore *openStore() const;
    Query sortedQuery() const;
    const Field *fieldAt(const QModelIndex &index, int role) const;
    QString syncText(const Record &record) const;
    Fields initialFields() const;
    void setDraft(const RecordId &id, const Fields &fields);
    Result<void> save(const Record &record, const Field &field, const QVariant &input);
    Result<void> submit(RecordEditor &editor, const Record &record, const Field &field);
    bool report(const Result<void> &result);
    void emitRecordChanged(int row, const Record &previous);

    RecordModel &q;
    Query query;
    QPointer<Database> database = {};
    Collection collection = {};
    int sortColumn = -1;
    Qt::SortOrder sortDirection = Qt::AscendingOrder;
    QHash<std::pair<int, int>, QVariant> headers = {}; ///< by column and role
    QHash<RecordId, Record> drafts = {};               ///< the inserted rows that have not been saved
    bool isSaving = false;
};

RecordModel::RecordModel(Database *database, const Query &query, QObject *parent)
    : AbstractRecordModel(parent),
      d(new Private{*this, query})
{
    connect(this, &RecordModel::rowsInserted, this, &RecordModel::countChanged);
    connect(this, &RecordModel::rowsRemoved, this, &RecordModel::countChanged);
    connect(this, &RecordModel::modelReset, this, &RecordModel::countChanged);
    setDatabase(database);
}

RecordModel::~RecordModel() = default;

Database *RecordModel::database() const { return d->database; }

void RecordModel::setDatabase(Database *database)
{
    if (d->database == database)
        return;
    if (d->database) {
        d->database->disconnect(this);
        d->database->internals().disconnect(this);
    }
    d->database = database;
    if (database) {
        connect(database, &Database::accountAboutToChange, this, [this] { d->reset(nullptr); });
        connect(database, &QObject::destroyed, this, [this] { d->reset(nullptr); });
        connect(database, &Database::accountChanged, this, [this] { d->reset(d->openStore()); });
        connect(database, &Database::reloaded, this, &RecordModel::refresh);
        connect(database, &Database::recordsChanged, this, [this](const QList<RecordId> &changedIds) {
            // The caller of setData() may set the next column of the same row.
            if (d->isSaving)
                reloadRecords(changedIds);
            else
                recordsChanged(changedIds);
        });
        connect(&database->internals(), &DatabaseInternals::editEnded, this, [this] { releaseKeptRows(); });
    }
    d->reset(d->openStore());
    Q_EMIT databaseChanged();
}

Query RecordModel::query() const { return d->query; }

void RecordModel::setQuery(const Query &query)
{
    if (std::exchange(d->query, query).collection() == query.collection()) {
        applyQuery(d->sortedQuery());
    } else {
        d->sortColumn = -1;
        d->headers.clear();
        d->reset(d->openStore());
    }
    Q_EMIT queryChanged();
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
    const bool isDraft = d->drafts.contains(shown->id);
    switch (role) {
    case RecordIdRole: return shown->id.toString();
    case SyncStateRole: return isDraft ? u"unsaved"_s : syncStateName(*shown);
    case TextsRole: return shownTexts(*shown);
    case SyncTextRole: return d->syncText(*shown);
    case SyncErrorRole: return shown->rejectionReason;
    case IsDeletedRole: return shown->deleted;
    case WaitingForRole: return shown->waitingFor;
    case ConflictingFieldsRole: return shown->conflictingFields;
    case ReferencesRole: return referencedValues(*shown);
    case EditorRole: return {};
    case SyncStatusRole: {
        const bool hasBadge = index.column() == syncStateColumn() && !isDraft && !isGone(*shown);
        return hasBadge ? QVariant::fromValue(shown->sync) : QVariant();
    }
    default: break;
    }
    const Field *field = d->fieldAt(index, role);
    if (!field)
        return role == Qt::DisplayRole || role == Qt::EditRole ? d->syncText(*shown) : QVariant();
    switch (role) {
    case Qt::DisplayRole: return displayedValue(*field, *shown);
    case Qt::EditRole: return editedValue(*field, *shown);
    case Qt::CheckStateRole:
        if (field->type != Field::Boolean)
            return {};
        return int(shown->value(field->name).toBool() ? Qt::Checked : Qt::Unchecked);
    default: return roleValue(*field, *shown);
    }
}

QVariant RecordModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && d->headers.contains({section, role}))
        return d->headers.value({section, role});
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return AbstractRecordModel::headerData(section, orientation, role);
    return section == syncStateColumn() ? tr("Sync") : d->collection.fields.value(section).name;
}

bool RecordModel::setHeaderData(int section, Qt::Orientation orientation, const QVariant &value, int role)
{
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount())
        return false;
    d->headers.insert({section, role == Qt::EditRole ? Qt::DisplayRole : role}, value);
    Q_EMIT headerDataChanged(orientation, section, section);
    return true;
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
                  {SyncTextRole, "syncText"},
                  {TextsRole, "texts"},
                  {SyncErrorRole, "syncError"},
                  {IsDeletedRole, "isDeleted"},
                  {WaitingForRole, "waitingFor"},
                  {ConflictingFieldsRole, "conflictingFields"},
                  {ReferencesRole, "references"}});
    for (int column = 0; column < syncStateColumn(); ++column)
        names.insert(FirstFieldRole + column, d->collection.fields.at(column).name.toLatin1());
    return names;
}

bool RecordModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    const Field *target = d->fieldAt(index, role);
    const std::optional<Record> shown = target ? record(index.row()) : std::nullopt;
    if (!shown)
        return false;
    const Field field = *target; // A receiver of the signals can reset the model.
    if (role == Qt::CheckStateRole && field.type == Field::Boolean)
        return d->report(d->save(*shown, field, value.toInt() == Qt::Checked));
    if (auto *editor = role == EditorRole ? value.value<RecordEditor *>() : nullptr)
        return d->report(d->submit(*editor, *shown, field));
    // A line edit cannot show the list or map in Qt::EditRole, so its text would replace unseen elements.
    const bool isBlindInput =
        role == Qt::EditRole && isContainerField(field) && value.typeId() == QMetaType::QString;
    if (isBlindInput)
        return d->report(
            Error{ErrorKind::InvalidArgument, u"the %1 needs a list or a map, not text"_s.arg(field.name)});
    return (role == Qt::EditRole || role >= FirstFieldRole) && d->report(d->save(*shown, field, value));
}

bool RecordModel::insertRows(int row, int count, const QModelIndex &parent)
{
    if (parent.isValid() || row < 0 || row > rowCount() || count < 1 || d->collection.name.isEmpty() ||
        !d->openStore())
        return false;
    const DatabaseHandle handle = d->database->handle();
    QList<RecordId> rowIds = ids();
    RecordId id;
    for (int i = 0; i < count; ++i) {
        id = RecordId::timeOrdered(*handle.random, handle.clock->now(), id);
        d->setDraft(id, d->initialFields());
        rowIds.insert(row + i, id);
    }
    setIds(rowIds);
    return true;
}

bool RecordModel::removeRows(int row, int count, const QModelIndex &parent)
{
    if (parent.isValid() || row < 0 || count < 1 || count > rowCount() - row)
        return false;
    const QList<RecordId> removedIds = ids().mid(row, count);
    const QScopedValueRollback saving(d->isSaving, true);
    const auto removed = d->database->transaction([&]() -> Result<void> {
        for (int i = row; i < row + count; ++i) {
            const std::optional<Record> shown = record(i);
            if (shown && !shown->deleted && !d->drafts.contains(shown->id))
                TRY(d->database->remove(*shown));
        }
        return {};
    });
    if (!d->report(removed))
        return false;
    const QSet<RecordId> removedSet(removedIds.begin(), removedIds.end());
    QList<RecordId> rowIds = ids();
    rowIds.removeIf([&removedSet](const RecordId &id) { return removedSet.contains(id); });
    setIds(rowIds);
    for (const RecordId &id : removedIds)
        d->drafts.remove(id);
    return true;
}

bool RecordModel::submit()
{
    for (const QList<Record> drafts = d->drafts.values(); const Record &draft : drafts) {
        if (draft.fields != d->initialFields())
            return d->report(draft.collection.check(draft.fields));
    }
    return true;
}

void RecordModel::revert()
{
    // A view calls this function for Esc in any cell, which must not discard the input in other cells.
    for (const QList<Record> drafts = d->drafts.values(); const Record &draft : drafts) {
        if (draft.fields == d->initialFields())
            removeRow(rowOf(draft.id));
    }
}

/// Qt's editors and QML's bindings discard their input for each reported cell or role, even if it is equal.
void RecordModel::emitRecordsChanged(int first, int last, const QHash<RecordId, Record> &previous)
{
    if (first == last && previous.contains(ids().value(first)))
        return d->emitRecordChanged(first, previous.value(ids().value(first)));
    const QList<int> rows = first < last ? rowsOf({previous.keyBegin(), previous.keyEnd()}) : QList<int>();
    for (const int row : rows) {
        emitRowsChanged(first, std::min(row, rowCount()) - 1);
        d->emitRecordChanged(row, previous.value(ids().value(row)));
        first = row + 1;
    }
    emitRowsChanged(first, std::min(last, rowCount() - 1));
}

/// Removing a row would close its editor, and the user's next keys would go to a neighbor.
QHash<RecordId, Record> RecordModel::keptRecords() const
{
    QHash<RecordId, Record> kept;
    for (Record record : d->database ? d->database->internals().editedRecords() : QList<Record>()) {
        record.deleted = true; // This state is shown only if the record no longer exists.
        record.sync = {};
        kept.insert(record.id, record);
    }
    kept.insert(d->drafts);
    return kept;
}

/// Shows the records of \p next, which may be null.
void RecordModel::Private::reset(const RecordStore *next)
{
    q.beginResetModel();
    if (next) {
        const Collection *described = next->schema().find(query.collection());
        collection = described ? *described : Collection();
    }
    drafts.clear();
    q.load(query.collection().isEmpty() ? nullptr : next, sortedQuery()); // QML sets the query later.
    q.endResetModel();
}

RecordStore *RecordModel::Private::openStore() const
{
    return database && database->isOpen() ? &database->internals().store() : nullptr;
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

QString RecordModel::Private::syncText(const Record &record) const
{
    if (drafts.contains(record.id))
        return tr("Not saved");
    if (record.sync.errorCode == clientcode::outdated)
        return tr("Outdated");
    if (!record.waitingFor.isEmpty())
        return tr("Waiting for %1").arg(record.waitingFor);
    return isGone(record) ? tr("Deleted") : syncStateLabel(record.sync.state);
}

/// Returns the values that a new record needs to meet the Query::Equal conditions.
Fields RecordModel::Private::initialFields() const
{
    Fields fields;
    const auto conditions = QueryData::of(query).check(collection);
    for (const auto &condition : conditions ? *conditions : QList<QueryData::CheckedCondition>()) {
        if (condition.op == Query::Equal && collection.field(condition.field.name))
            fields.set(condition.field.name, condition.values.first());
    }
    return fields;
}

void RecordModel::Private::setDraft(const RecordId &id, const Fields &fields)
{
    Record &draft = drafts[id] = {collection, id, fields};
    if (const auto references = openStore()->referencedRecords(draft))
        draft.references = *references;
}

Result<void> RecordModel::Private::save(const Record &record, const Field &field, const QVariant &input)
{
    // Qt's delegates also write an editor that the user has not changed. Its text can be ambiguous in the
    // default locale.
    if (input.typeId() == QMetaType::QString && input == editedValue(field, record))
        return {};
    TRY_ASSIGN(const FieldValue value, parseInput(field, input));
    const Fields fields = Fields(record.fields).set(field.name, value);
    const QScopedValueRollback saving(isSaving, true);
    if (!drafts.contains(record.id)) {
        const bool isUnchanged = differingFields(record.fields, fields).isEmpty();
        return isUnchanged ? Result<void>()
                           : database->update(record, {{field.name, field.toVariant(value)}});
    }
    if (value != FieldValue())
        TRY(field.check(value));
    if (fields == initialFields() || !collection.check(fields)) {
        setDraft(record.id, fields);
        q.reloadRecords({record.id});
        return {};
    }
    const Record draft = drafts.take(record.id);
    const auto inserted = openStore()->insert(collection.name, {{record.id, fields}}, {});
    if (!inserted)
        drafts.insert(record.id, draft);
    return inserted ? Result<void>() : inserted.error();
}

Result<void> RecordModel::Private::submit(RecordEditor &editor, const Record &record, const Field &field)
{
    if (drafts.contains(record.id)) { // The editor cannot save a record that lacks its required fields.
        const QString text = editor.texts().value(field.name).toString();
        TRY(save(record, field, field.type == Field::Boolean ? editor.values().value(field.name) : text));
        editor.setRecord(q.record(q.rowOf(record.id)).value_or(record));
        return {};
    }
    const QScopedValueRollback saving(isSaving, true);
    return editor.submit() ? Result<void>() : editor.error();
}

bool RecordModel::Private::report(const Result<void> &result)
{
    if (!result)
        Q_EMIT q.saveFailed(result.error());
    return result.has_value();
}

void RecordModel::Private::emitRecordChanged(int row, const Record &previous)
{
    const Record current = q.record(row).value_or(previous);
    for (int column = 0; column < q.syncStateColumn(); ++column) {
        const QString name = collection.fields.at(column).name;
        if (const QModelIndex cell = q.index(row, column);
            current.fields.value(name) != previous.fields.value(name)) {
            Q_EMIT q.dataChanged(cell, cell,
                                 {Qt::DisplayRole, Qt::EditRole, Qt::CheckStateRole, TextsRole,
                                  ReferencesRole, FirstFieldRole + column});
        } else if (current.references.value(name) != previous.references.value(name)) {
            Q_EMIT q.dataChanged(cell, cell, {Qt::DisplayRole, TextsRole, ReferencesRole});
        }
    }
    // A saved draft gets an account.
    if (current.sync != previous.sync || current.deleted != previous.deleted ||
        current.account != previous.account || current.waitingFor != previous.waitingFor ||
        current.rejectionReason != previous.rejectionReason ||
        current.conflictingFields != previous.conflictingFields) {
        const QModelIndex cell = q.index(row, q.syncStateColumn());
        Q_EMIT q.dataChanged(cell, cell,
                             {Qt::DisplayRole, Qt::EditRole, SyncStateRole, SyncTextRole, SyncErrorRole,
                              IsDeletedRole, SyncStatusRole, WaitingForRole, ConflictingFieldsRole});
    }
}

} // namespace daybook
