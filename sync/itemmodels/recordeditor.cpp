#include "sync/itemmodels/recordeditor.h"

#include "sync/account/accountmanager_p.h"
#include "sync/databaseinternals.h"
#include "sync/itemmodels/inputtext.h"

#include <QPointer>

namespace daybook {

using namespace Qt::StringLiterals;

struct RecordEditor::Private
{
    struct Change
    {
        Result<FieldValue> value;
        std::optional<QString> text = {}; ///< set if the input was text
    };

    bool isOpen() const { return database && database->isOpen(); }
    Record blankRecord() const;
    Record editedRecord() const;
    void start(const Record &record);
    void load(const RecordId &id);
    void reload();
    void update();
    Result<void> save();
    bool perform(const std::function<Result<void>()> &action);
    bool isAdjustedByServer() const;
    void setError(const Error &next);

    RecordEditor &q;
    QPointer<Database> database = {};
    QString collection = {};
    Record latest = {};
    Record base = {}; ///< `latest`, except for the changed fields, which are as the user has seen them
    QMap<QString, Change> changes = {};

    Error error = {};
};

RecordEditor::RecordEditor(Database *database, QObject *parent) : QObject(parent), d(new Private{*this})
{
    setDatabase(database);
}

RecordEditor::~RecordEditor()
{
    if (d->database)
        d->database->internals().setEditedRecord(this, {});
}

Database *RecordEditor::database() const { return d->database; }

void RecordEditor::setDatabase(Database *database)
{
    if (d->database == database)
        return;
    if (d->database) {
        d->database->disconnect(this);
        d->database->internals().setEditedRecord(this, {});
    }
    d->database = database;
    if (database) {
        const auto clear = [this] { d->load({}); };
        connect(database, &Database::accountAboutToChange, this, [this, clear] {
            if (d->isOpen()) // Otherwise, the editor has shown nothing yet.
                clear();
        });
        connect(database, &Database::accountChanged, this, [this] { d->load(d->latest.id); });
        connect(database, &QObject::destroyed, this, clear);
        connect(database, &Database::reloaded, this, [this] { d->reload(); });
        connect(database, &Database::recordsChanged, this, [this](const QList<RecordId> &ids) {
            if (ids.contains(d->latest.id))
                d->reload();
        });
    }
    d->load(d->latest.id); // QML can set the id before the database.
}

QString RecordEditor::collection() const { return d->collection; }

void RecordEditor::setCollection(const QString &name)
{
    if (std::exchange(d->collection, name) != name && d->latest.id.isNull())
        d->load({});
}

QString RecordEditor::recordId() const { return d->latest.id.isNull() ? QString() : d->latest.id.toString(); }

void RecordEditor::setRecordId(const QString &id)
{
    const RecordId parsed = RecordId::fromString(id).value_or(RecordId());
    if (parsed != d->latest.id)
        d->load(parsed);
    if (parsed.isNull() && !id.isEmpty())
        d->setError({ErrorKind::InvalidArgument, u"\"%1\" is not the id of a record"_s.arg(id)});
}

void RecordEditor::setRecord(const Record &record) { d->start(record); }

Record RecordEditor::record() const { return d->latest; }

QVariantMap RecordEditor::values() const
{
    const Record edited = d->editedRecord();
    QVariantMap values;
    for (const Field &field : edited.collection.fields) {
        QVariant value = edited.value(field.name);
        if (field.type == Field::Text || field.type == Field::Reference)
            value = value.toString();
        else if (field.type == Field::Boolean)
            value = value.toBool();
        values.insert(field.name, value);
    }
    return values;
}

QVariantMap RecordEditor::texts() const
{
    QVariantMap texts = inputTexts(d->editedRecord());
    for (const auto &[name, change] : std::as_const(d->changes).asKeyValueRange()) {
        if (change.text)
            texts.insert(name, *change.text);
    }
    return texts;
}

QVariantMap RecordEditor::serverTexts() const
{
    const std::optional<ServerState> &server = d->latest.server;
    return server && !server->deleted ? inputTexts({d->latest.collection, {}, server->fields})
                                      : QVariantMap();
}

QStringList RecordEditor::conflictingFields() const { return d->latest.conflictingFields; }

QString RecordEditor::syncState() const
{
    return d->latest.id.isNull() ? u"unsaved"_s : syncStateName(d->latest);
}

QString RecordEditor::syncError() const { return d->latest.rejectionReason; }

bool RecordEditor::isModified() const { return !d->changes.isEmpty(); }

Error RecordEditor::error() const { return d->error; }

void RecordEditor::setFields(const Fields &fields)
{
    d->changes.clear();
    for (const Field &field : std::as_const(d->base.collection.fields)) {
        if (const FieldValue value = fields.value(field.name); value != d->base.fields.value(field.name))
            d->changes.insert(field.name, {value});
    }
    d->update();
}

void RecordEditor::setValue(const QString &field, const QVariant &value)
{
    const Field *described = d->base.collection.field(field);
    const Error unknown{ErrorKind::InvalidArgument, u"the record has no field \"%1\""_s.arg(field)};
    Private::Change change{described ? parseInput(*described, value) : unknown};
    if (value.typeId() == QMetaType::QString)
        change.text = value.toString();
    // Other text for the same value stays, because "1.50" may become "1.505".
    const bool isUnchanged = change.text ? *change.text == inputText(d->base, field)
                                         : change.value && *change.value == d->base.fields.value(field);
    // If the stored value has changed since, the field must not jump to it while the user types.
    if (isUnchanged && d->base.fields.value(field) == d->latest.fields.value(field))
        d->changes.remove(field);
    else
        d->changes.insert(field, change);
    d->update();
}

void RecordEditor::setInvalid(const QString &field, const QString &reason)
{
    d->changes.insert(field, {Error{ErrorKind::InvalidArgument, reason}});
    d->update();
}

bool RecordEditor::submit()
{
    return d->perform([this] { return d->save(); });
}

void RecordEditor::revert()
{
    d->changes.clear();
    d->reload();
    d->setError({});
}

bool RecordEditor::keepLocal()
{
    return d->perform([this]() -> Result<void> {
        if (isModified()) {
            TRY(d->save());
            d->changes.clear();
            d->reload();
            if (d->latest.sync.state != SyncState::Conflict) // The input equals the server's side.
                return {};
        }
        return d->database->resolve(d->latest, KeptVersion::Local);
    });
}

bool RecordEditor::retry()
{
    return d->perform([this]() -> Result<void> {
        if (!isModified())
            return d->database->retry(d->latest.id);
        TRY(d->save()); // This replaces the rejected change.
        d->database->syncNow();
        return {};
    });
}

bool RecordEditor::keepRemote()
{
    return d->perform([this] { return d->database->resolve(d->latest, KeptVersion::Remote); });
}

bool RecordEditor::discard()
{
    return d->perform([this] { return d->database->discard(d->latest.id); });
}

bool RecordEditor::remove()
{
    return d->perform([this] { return d->database->remove(d->latest); });
}

Record RecordEditor::Private::blankRecord() const
{
    const Collection *described =
        isOpen() ? database->internals().store().schema().find(collection) : nullptr;
    return {described ? *described : Collection(), {}, {}};
}

Record RecordEditor::Private::editedRecord() const
{
    Record edited = base;
    for (const auto &[name, change] : changes.asKeyValueRange())
        edited.fields.set(name, change.value ? *change.value : FieldValue());
    return edited;
}

void RecordEditor::Private::start(const Record &record)
{
    if (!record.collection.name.isEmpty())
        collection = record.collection.name;
    latest = record;

    changes.clear();
    setError({});
    update();
}

void RecordEditor::Private::load(const RecordId &id)
{
    Record blank = blankRecord();
    blank.id = id;
    const Result<Record> stored = id.isNull() || !isOpen() ? blank : database->record(id);
    start(stored ? *stored : blank);
    if (!stored)
        setError(stored.error());
}

/// Reads the record again. After an error, the merge base stays older than the record, which is safe.
void RecordEditor::Private::reload()
{
    const Result<Record> stored = latest.id.isNull() || !isOpen() ? latest : database->record(latest.id);
    if (stored) {
        if (stored->fields != latest.fields && !changes.isEmpty() && isAdjustedByServer())
            base = *stored;
        latest = *stored;
    } else if (stored.error().kind == ErrorKind::NotFound) {
        latest.deleted = true;
        latest.sync = {};
    }
    update();
}

/// Returns true if the last change of the record is the server's adjustment of the merge base.
bool RecordEditor::Private::isAdjustedByServer() const
{
    const auto revisions = database->revisions(latest.id);
    const Revision last = revisions ? revisions->value(0) : Revision();
    return last.reason == RevisionReason::AdjustedByServer && last.fields == base.fields;
}

/// Lets the unchanged fields follow `latest`, and notifies the form and the models.
void RecordEditor::Private::update()
{
    Record next = latest;
    for (auto name = changes.keyBegin(); name != changes.keyEnd(); ++name) {
        for (const QStringList unit = latest.collection.mergeUnit(*name); const QString &member : unit)
            next.fields.set(member, base.fields.value(member));
    }
    if (next.fields != latest.fields)
        next.server = base.server;
    base = next;
    if (database) {
        const bool keepsRow = !changes.isEmpty() && !latest.id.isNull();
        database->internals().setEditedRecord(&q, keepsRow ? std::optional(latest) : std::nullopt);
    }
    Q_EMIT q.changed();
}

Result<void> RecordEditor::Private::save()
{
    for (const Change &change : std::as_const(changes))
        TRY(change.value);
    RecordStore &store = database->internals().store();
    const Fields fields = editedRecord().fields;
    if (latest.id.isNull()) {
        TRY_ASSIGN(latest.id, store.create(collection, fields));
        return {};
    }
    TRY(store.checkOwner(base));
    const auto stored = store.record(base.id);
    const bool isDeleted = stored ? stored->deleted : stored.error().kind == ErrorKind::NotFound;
    const bool wasShown = !base.fields.isEmpty(); // An id without a record has no fields.
    if (isDeleted && wasShown && !changes.isEmpty()) {
        TRY(store.insert(collection, {{base.id, fields}},
                         {.ifDeleted = InsertPolicy::IfDeleted::RestoreOwn}));
        return {};
    }
    const auto version = base.server ? std::optional(base.server->version) : std::nullopt;
    return store.update({base.id, base.fields, version, fields});
}

/// Runs \p action, which ends the changes if it succeeds.
bool RecordEditor::Private::perform(const std::function<Result<void>()> &action)
{
    const auto restore = [this, editor = QPointer(&q), before = std::tuple(latest, base, changes)] {
        if (!editor)
            return;
        std::tie(latest, base, changes) = before;
        update();
    };
    const Result<void> result = isOpen() ? action() : notOpenError();
    if (result) {
        database->internals().store().onRollback(restore);
        changes.clear();
        reload();
    }
    setError(result ? Error() : result.error());
    return result.has_value();
}

void RecordEditor::Private::setError(const Error &next)
{
    // A repeated error is reported again, because the user has tried again.
    if (std::exchange(error, next) != Error() || next != Error())
        Q_EMIT q.errorChanged();
}

} // namespace daybook
