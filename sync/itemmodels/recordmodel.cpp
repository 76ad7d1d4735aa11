#include "sync/itemmodels/recordmodel.h"

#include "sync/database.h"
#include "sync/internal/errordetail.h"
#include "sync/itemmodels/editedrecord.h"
#include "sync/itemmodels/edittoken.h"
#include "sync/itemmodels/mappedforms.h"
#include "sync/record/merge.h"
#include "sync/record/querydata.h"

#include <QPointer>
#include <QScopedValueRollback>
#include <QSharedPointer>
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

/// Separates \p elements with commas. A backslash precedes each comma and backslash in an element.
QString joinedElements(QStringList elements)
{
    return elements.replaceInStrings(u"\\"_s, u"\\\\"_s).replaceInStrings(u","_s, u"\\,"_s).join(", "_L1);
}

/// Reverses joinedElements(), and ignores empty elements and the spaces around an element.
QStringList splitElements(const QString &text)
{
    QStringList elements{QString()};
    for (qsizetype i = 0; i < text.size(); ++i) {
        const bool isEscape =
            text[i] == u'\\' && i + 1 < text.size() && (text[i + 1] == u',' || text[i + 1] == u'\\');
        if (text[i] == u',')
            elements.append(QString());
        else
            elements.last() += text[isEscape ? ++i : i];
    }
    for (QString &element : elements)
        element = element.trimmed();
    elements.removeAll(QString());
    return elements;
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
    case QMetaType::QStringList: return joinedElements(value.toStringList());
    default: return value.toString();
    }
}

/// Returns an error for the text in \p field. \p message has placeholders for the name and for \p example.
Error inputTextError(const char *message, const Field &field, const QVariant &example)
{
    return {ErrorKind::InvalidArgument, errorDetail(message).arg(field.name, inputText(example))};
}

/// Returns \p text as a number of the default locale or of the C locale. Fails if it is neither, or if it is
/// ambiguous, like `1.234` in German.
template<typename Number>
Result<QVariant> parsedNumber(const Field &field, const QString &text,
                              Number (QLocale::*parse)(const QString &, bool *) const)
{
    QLocale plain = QLocale::c();
    plain.setNumberOptions(QLocale::RejectGroupSeparator);
    bool isLocal = false;
    bool isPlain = false;
    const Number local = (QLocale().*parse)(text, &isLocal);
    const Number other = (plain.*parse)(text, &isPlain);
    const QVariant example = field.type == Field::Integer ? QVariant(1234LL) : QVariant(1234.5);
    if (!isLocal && !isPlain)
        return inputTextError(QT_TRANSLATE_NOOP("Error", "the %1 must be a number such as %2"), field,
                              example);
    if (isLocal && isPlain && local != other)
        return inputTextError(
            QT_TRANSLATE_NOOP("Error", "the %1 is ambiguous; omit the thousands separator, as in %2"), field,
            example);
    return QVariant(isLocal ? local : other);
}

/// Returns \p text as a date or time in ISO 8601 or the default locale. The century is never guessed.
Result<QVariant> parsedDate(const Field &field, const QString &text)
{
    const QLocale locale;
    const QString shortFormat = inputDateFormat().replace("dd"_L1, "d"_L1).replace("MM"_L1, "M"_L1);
    const QDate example(2026, 12, 31);
    QDate date = QDate::fromString(text, Qt::ISODate);
    QDateTime time = QDateTime::fromString(text, Qt::ISODate);
    for (const QString &format : {inputDateFormat(), shortFormat}) {
        if (!date.isValid())
            date = locale.toDate(text, format);
        if (!time.isValid())
            time = locale.toDateTime(text, format + u' ' + locale.timeFormat(QLocale::ShortFormat));
    }
    if (field.type == Field::Date && !date.isValid())
        return inputTextError(
            QT_TRANSLATE_NOOP("Error",
                              "the %1 must be a date with a four-digit year and no time, such as %2"),
            field, example);
    if (field.type == Field::DateTime && !time.isValid())
        return inputTextError(
            QT_TRANSLATE_NOOP("Error", "the %1 must be a date with a four-digit year and a time, such as %2"),
            field, QString(inputText(example) + u' ' + locale.toString(QTime(14, 30), QLocale::ShortFormat)));
    return field.type == Field::Date ? QVariant(date) : QVariant(time);
}

/// Converts the text of a line edit to the type of \p field. Returns any other \p value unchanged.
Result<QVariant> typedInput(const Field &field, const QVariant &value, int role)
{
    if (value.typeId() != QMetaType::QString)
        return value;
    const QString text = value.toString().trimmed();
    // A line edit cannot show the list of another role, so its text would replace unseen elements.
    if (field.type == Field::TextSet &&
        (role == RecordModel::InputRole || role == RecordModel::StagedInputRole))
        return QVariant(splitElements(text));
    if (field.type == Field::Text || field.type == Field::Boolean || isContainerField(field))
        return value;
    if (text.isEmpty())
        return QVariant();
    if (field.type == Field::Integer)
        return parsedNumber<qlonglong>(field, text, &QLocale::toLongLong);
    if (field.type == Field::Real || field.type == Field::Decimal)
        return parsedNumber<double>(field, text, &QLocale::toDouble);
    return parsedDate(field, text);
}

/// Returns the Qt::EditRole that empties an editor of \p field. A date editor ignores a null value.
QVariant blankValue(const Field &field)
{
    const QDate initialDate(2000, 1, 1);
    if (field.type == Field::Date)
        return initialDate;
    return field.type == Field::DateTime ? QVariant(initialDate.startOfDay()) : QVariant();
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

/// Returns true if the editor of a view may show \p value because it cannot show \p stored. The type of
/// \p value identifies the editor.
bool isSubstituteInView(const QVariant &value, const QVariant &stored)
{
    switch (value.typeId()) {
    case QMetaType::Int: return value.toInt() == stored.toInt(); // QSpinBox
    case QMetaType::Double: // QDoubleSpinBox. Rounding to fewer decimals than its default is a usual edit.
        for (int decimals = 2; decimals <= std::numeric_limits<double>::digits10; ++decimals) {
            if (value.toDouble() == QString::number(stored.toDouble(), 'f', decimals).toDouble())
                return true;
        }
        return false;
    case QMetaType::QDate:
    case QMetaType::QDateTime: // QDateTimeEdit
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
    void keepForPlainEditor(const RecordId &id);
    QVariant editToken(const RecordId &id);
    void clearEditors();
    void removeLocalDeletions(const QList<RecordId> &ids);
    void rejectInput(const Error &error);
    void saveStaged(const RecordId &id, const QVariantMap &values);
    void updateOutdatedEditor(const RecordId &id, const QString &field);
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
    std::optional<Error> inputError = {}; ///< Unlike a Rejection, this input is never tried again.
    QHash<RecordId, QVariantMap> stagedValues = {};
    MappedForms forms = {};

    QHash<RecordId, QWeakPointer<EditToken>> editTokens = {};
    QSet<RecordId> plainEditIds = {}; ///< records whose Qt::EditRole was read
    RecordId lastPlainEditId = {};
    QSet<RecordId> modifiedFormIds = {}; ///< MappedForms::modifiedIds() at the last setQuery()
    QSet<RecordId> missingIds = {};      ///< edited records that no longer exist
    QSet<RecordId> removedIds = {};      ///< edited records that this Database has deleted
    QMetaObject::Connection localWrites = {};
    bool isReplacingQuery = false;
    bool isRemovingRows = false;
    bool isClearingEditors = false;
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
        d->isReplacingQuery = false;
        // An edit may have started from the cache before the scan has cleared it.
        if (std::exchange(d->isReloading, false) && !d->edited.isEmpty())
            d->followChanges(d->edited.keys(), true);
    });
    connect(this, &RecordModel::rowsAboutToBeRemoved, this, [this] { d->isRemovingRows = true; });
    connect(this, &RecordModel::rowsRemoved, this, [this] { d->isRemovingRows = false; });
    connect(&d->forms, &MappedForms::recordReleased, this, [this] { releaseKeptRows(); });
    d->reset(false);
}

RecordModel::~RecordModel() = default;

Query RecordModel::query() const { return d->query; }

void RecordModel::setQuery(const Query &query)
{
    if (std::exchange(d->query, query).collection() == query.collection()) {
        d->isReplacingQuery = true;
        d->modifiedFormIds = d->forms.modifiedIds();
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
    const bool isMissing = d->missingIds.contains(shown->id);
    switch (role) {
    case RecordIdRole: return shown->id.toString();
    case SyncStateRole: return int(shown->sync.state);
    case SyncErrorRole: return shown->sync.errorCode;
    case SyncStatusRole:
        return index.column() == syncStateColumn() && !isMissing ? QVariant::fromValue(shown->sync)
                                                                 : QVariant();
    case IsDeletedRole: return shown->deleted || isMissing;
    case EditTokenRole: return d->editToken(shown->id);
    default: break;
    }
    const Field *field = d->fieldAt(index, role);
    if (d->isClearingEditors && isEditorRole(role))
        return field && role == Qt::EditRole ? blankValue(*field) : QVariant();
    if (!field && (role == Qt::DisplayRole || isEditorRole(role)))
        return isMissing ? tr("Deleted") : syncStateLabel(shown->sync.state);
    if (!field)
        return {};
    switch (role) {
    case Qt::DisplayRole: return displayedValue(*field, *shown);
    case Qt::EditRole: d->keepForPlainEditor(shown->id); return d->startEdit(*shown, field->name);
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
    if (!shown || d->isClearingEditors ||
        !(isEditorRole(role) || role == StagedInputRole || role >= FirstFieldRole ||
          (role == Qt::CheckStateRole && target->type == Field::Boolean)))
        return false;
    if (MappedForms::isCapturing()) {
        if (role == Qt::EditRole)
            MappedForms::capture({shown->id, target->name}, value);
        return role == Qt::EditRole;
    }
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
        const Result<QVariant> typed = typedInput(field, input, role);
        if (!typed) {
            d->rejectInput(typed.error());
            return false;
        }
        if (role == StagedInputRole) {
            if (!d->edited.contains(base.id))
                d->edited.insert(base.id, EditedRecord(base));
            d->stagedValues[base.id].insert(field.name, *typed);
            return true;
        }
        if (!d->save(base, field.name, *typed))
            return false;
    }
    d->updateOutdatedEditor(shown->id, field.name);
    return true;
}

bool RecordModel::submit()
{
    if (MappedForms::isCapturing())
        return true;
    const auto stagedValues = std::exchange(d->stagedValues, {});
    for (const auto &[id, values] : stagedValues.asKeyValueRange()) {
        if (!d->inputError)
            d->saveStaged(id, values);
    }
    const auto rejection = std::exchange(d->rejection, std::nullopt);
    const auto inputError = std::exchange(d->inputError, std::nullopt);
    if (inputError)
        Q_EMIT saveFailed(*inputError);
    if (rejection)
        Q_EMIT saveFailed(rejection->error);
    return !rejection && !inputError;
}

/// If the row of an editor were removed, a form would move to a neighbor and store the next keys there.
QHash<RecordId, Record> RecordModel::keptRecords() const
{
    QSet<RecordId> keptIds = d->isReplacingQuery ? d->modifiedFormIds : d->forms.ids();
    for (const auto &[id, weakToken] : std::as_const(d->editTokens).asKeyValueRange()) {
        const QSharedPointer<EditToken> token = weakToken.toStrongRef();
        if (token && (!d->isReplacingQuery || token->hasUnsavedInput()))
            keptIds += id;
    }
    if (!d->isReplacingQuery) {
        keptIds += d->lastPlainEditId;
        for (const QModelIndexList indexes = persistentIndexList(); const QModelIndex &index : indexes) {
            if (const RecordId id = ids().value(index.row()); d->plainEditIds.contains(id))
                keptIds += id;
        }
    }
    QHash<RecordId, Record> records;
    for (const RecordId &id : std::as_const(keptIds)) {
        if (d->edited.contains(id) && !d->removedIds.contains(id))
            records.insert(id, d->edited.value(id).latest());
    }
    return records;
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
    d->forms.update();
}

void RecordModel::Private::reset(bool isEmpty)
{
    const RecordStore *store = !isEmpty && database && database->isOpen() ? &database->store() : nullptr;
    isReplacingQuery = false;
    if (database) // Otherwise, the rows can no longer be read.
        clearEditors();
    q.beginResetModel();
    QObject::disconnect(localWrites);
    if (store) {
        // This follows Database::recordsChanged(), which does not tell where a change comes from.
        localWrites = QObject::connect(store, &RecordStore::recordsChanged, &q,
                                       [this](const QList<RecordId> &ids) { removeLocalDeletions(ids); });
        const Collection *described = store->schema().find(query.collection());
        collection = described ? *described : Collection();
    }
    edited.clear();
    forms.clear();
    editTokens.clear();
    plainEditIds.clear();
    lastPlainEditId = {};
    missingIds.clear();
    removedIds.clear();
    stagedValues.clear();
    if (rejection)
        rejection->values.clear(); // The next account may use the same id.
    q.load(store, sortedQuery());
    q.endResetModel();
}

/// QDataWidgetMapper ignores a reset, so it would continue to show the previous record.
void RecordModel::Private::clearEditors()
{
    const QScopedValueRollback clearing(isClearingEditors, true);
    const QList<RecordId> keptIds = q.keptRecords().keys();
    for (const QList<int> rows = q.rowsOf({keptIds.begin(), keptIds.end()}); const int row : rows)
        q.AbstractRecordModel::emitRowsChanged(row, row);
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
    QVariant value = editors->latest().value(field);
    if (!editors->isOutdated(field) || !(isNotifying || q.isApplyingScan())) {
        editors->open(field);
        forms.cellRead({record.id, field}, value);
    }
    return value;
}

void RecordModel::Private::keepForPlainEditor(const RecordId &id)
{
    plainEditIds += id;
    // A proxy model reads in response to a change. After a removal, the reader is a form that has moved.
    const bool mayBeProxy = (isNotifying || q.isApplyingScan()) && !isRemovingRows;
    if (!mayBeProxy && std::exchange(lastPlainEditId, id) != id)
        q.releaseKeptRows();
}

QVariant RecordModel::Private::editToken(const RecordId &id)
{
    QSharedPointer<EditToken> token = editTokens.value(id).toStrongRef();
    if (!token) {
        token = QSharedPointer<EditToken>::create();
        editTokens.insert(id, token);
        QObject::connect(token.data(), &QObject::destroyed, &q, [this, id] {
            if (editTokens.value(id).isNull()) // After a reset, the id can have a newer token.
                editTokens.remove(id);
            q.releaseKeptRows();
        });
    }
    return QVariant::fromValue(token);
}

/// Removes the kept rows of those \p ids that the user has deleted on this device.
void RecordModel::Private::removeLocalDeletions(const QList<RecordId> &ids)
{
    QList<RecordId> deletedIds = ids;
    deletedIds.removeIf([this](const RecordId &id) { return !edited.contains(id); });
    if (deletedIds.isEmpty())
        return;
    const auto records = database->store().recordsById(collection.name, deletedIds);
    if (!records)
        return;
    for (const Record &record : *records) {
        if (!record.deleted)
            deletedIds.removeAll(record.id);
    }
    if (deletedIds.isEmpty())
        return;
    removedIds += QSet<RecordId>(deletedIds.begin(), deletedIds.end());
    const QScopedValueRollback notifying(isNotifying, true);
    q.recordsChanged(deletedIds);
}

void RecordModel::Private::rejectInput(const Error &error)
{
    inputError = error;
    QTimer::singleShot(0, &q, &RecordModel::submit);
}

void RecordModel::Private::saveStaged(const RecordId &id, const QVariantMap &values)
{
    const QStringList fields = values.keys();
    const QScopedValueRollback saving(savedFields, fields);
    if (const auto saved = database->store().update(edited.value(id).mergeBase(), values); !saved) {
        inputError = saved.error();
        return;
    }
    for (const QString &field : fields)
        updateOutdatedEditor(id, field);
}

/// Makes the editors of \p field show the stored value if they have missed a change.
void RecordModel::Private::updateOutdatedEditor(const RecordId &id, const QString &field)
{
    if (const auto entry = edited.find(id); entry != edited.end() && entry->isOutdated(field)) {
        entry->close(field);
        if (const int row = q.rowOf(id); row >= 0)
            q.emitRowsChanged(row, row);
    }
}

/// Returns true and schedules an error if an editor may show \p value instead of the value in \p base.
bool RecordModel::Private::rejectSubstitute(const Record &base, const QString &field, const QVariant &value)
{
    forms.update(); // A form can be submitted before the event loop runs after its revert().
    const QVariant stored = base.value(field);
    // In a new record, the user accepts the preselected item of a combo box by leaving it unchanged.
    const bool isDefaultItem = stored.isNull() && value.typeId() == QMetaType::QString;
    if (isDefaultItem ||
        !(forms.isInitialValue({base.id, field}, value) || isSubstituteInView(value, stored)))
        return false;
    rejectInput(
        {ErrorKind::InvalidArgument,
         errorDetail(QT_TRANSLATE_NOOP(
                         "Error",
                         "the %1 was not changed, because its editor may be unable to show the stored value"))
             .arg(field)});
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
    if (records)
        missingIds += QSet<RecordId>(editedIds.begin(), editedIds.end());
    for (const Record &record : records ? *records : QList<Record>()) {
        missingIds.remove(record.id);
        if (!record.deleted)
            removedIds.remove(record.id);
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
    forms.update(); // A receiver may have filled its form again.
}

/// Makes views and proxy models read all cells again. Unlike dataChanged(), this does not affect editors.
void RecordModel::Private::emitLayoutChanged()
{
    Q_EMIT q.layoutAboutToBeChanged({}, VerticalSortHint);
    Q_EMIT q.layoutChanged({}, VerticalSortHint);
}

} // namespace daybook
