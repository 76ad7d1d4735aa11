#include "sync/store/recordlistmodel.h"

#include "sync/store/recordstore.h"

#include <algorithm>

namespace daybook {

namespace {

bool isListedRecord(const Record &record)
{
    return !record.deleted || record.sync.state == SyncState::Conflict ||
           record.sync.state == SyncState::NeedsAttention;
}

QVariant fieldToVariant(const Field &field, const Fields &fields)
{
    const QString &name = field.name;
    switch (field.type) {
    case Field::Text: return fields.get<QString>(name);
    case Field::Decimal:
        return fields.contains(name) ? fields.get<Decimal>(name).toUserText(QLocale()) : QString();
    case Field::DateTime:
        return fields.contains(name) ? fields.get<OffsetDateTime>(name).wallClock() : QDateTime();
    case Field::Boolean: return fields.get<bool>(name);
    case Field::Json: return QString::fromUtf8(fields.get<JsonText>(name).json);
    default: return field.toVariant(fields.value(name));
    }
}

Result<FieldValue> variantToField(const Field &field, const QVariant &value)
{
    const QString text = value.toString();
    if (text.isEmpty())
        return FieldValue();
    switch (field.type) {
    case Field::Text: break;
    case Field::Decimal: {
        TRY_ASSIGN(const Decimal number, value.typeId() == QMetaType::QString
                                             ? Decimal::fromUserText(text, QLocale())
                                             : Decimal::fromJsonNumber(text.toStdString()));
        return FieldValue(number);
    }
    case Field::DateTime: {
        const QDateTime time = value.toDateTime();
        if (!time.isValid())
            return Error{ErrorKind::InvalidTime,
                         QStringLiteral("%1 must be a date and time").arg(field.name)};
        return FieldValue(OffsetDateTime{fromEpochMilliseconds(time.toMSecsSinceEpoch()),
                                         std::chrono::minutes(time.offsetFromUtc() / 60)});
    }
    case Field::Boolean: return FieldValue(value.toBool());
    case Field::Json: return FieldValue(JsonText{text.toUtf8()});
    default: return field.fromVariant(value);
    }
    return FieldValue(text);
}

} // namespace

RecordListModel::RecordListModel(Collection collection, QObject *parent)
    : QAbstractTableModel(parent),
      m_collection(std::move(collection))
{
}

void RecordListModel::setStore(RecordStore *store)
{
    if (m_store)
        m_store->disconnect(this);
    m_store = store;
    Result<QList<Record>> records = QList<Record>();
    if (store) {
        connect(store, &RecordStore::recordsChanged, this, &RecordListModel::refresh);
        connect(store, &QObject::destroyed, this, [this] { setStore(nullptr); });
        records = store->records(m_collection.name);
    }
    beginResetModel();
    m_records.clear();
    if (records)
        std::copy_if(records->cbegin(), records->cend(), std::back_inserter(m_records), isListedRecord);
    endResetModel();
    if (!records)
        Q_EMIT failed(records.error());
}

void RecordListModel::refresh(const QList<RecordId> &ids)
{
    for (const RecordId &id : ids) {
        if (!m_store)
            return;
        const auto current = m_store->record(id);
        if (!current && current.error().kind != ErrorKind::NotFound) {
            Q_EMIT failed(current.error());
            return;
        }
        const bool isListed =
            current && current->collection.name == m_collection.name && isListedRecord(*current);
        updateRow(id, isListed ? std::optional(*current) : std::nullopt);
    }
}

/// Inserts or updates the row of record \p id, or removes it if \p current is empty.
void RecordListModel::updateRow(const RecordId &id, const std::optional<Record> &current)
{
    const auto position = std::partition_point(m_records.cbegin(), m_records.cend(),
                                               [&id](const Record &r) { return r.id < id; });
    const int row = int(position - m_records.cbegin());
    const bool hasRow = position != m_records.cend() && position->id == id;
    if (current && !hasRow) {
        beginInsertRows({}, row, row);
        m_records.insert(row, *current);
        endInsertRows();
    } else if (!current && hasRow) {
        beginRemoveRows({}, row, row);
        m_records.removeAt(row);
        endRemoveRows();
    } else if (current && *current != *position) {
        m_records[row] = *current;
        Q_EMIT dataChanged(index(row, 0), index(row, columnCount() - 1));
    }
}

int RecordListModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_records.size());
}

int RecordListModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_collection.fields.size());
}

QVariant RecordListModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Record &current = record(index.row());
    const Field &field = m_collection.fields.at(index.column());
    const bool isCheckBox = field.type == Field::Boolean;
    switch (role) {
    case Qt::DisplayRole: return isCheckBox ? QVariant() : fieldToVariant(field, current.fields);
    case Qt::EditRole: return fieldToVariant(field, current.fields);
    case Qt::CheckStateRole:
        return isCheckBox ? int(current.fields.get<bool>(field.name) ? Qt::Checked : Qt::Unchecked)
                          : QVariant();
    case RecordIdRole: return current.id.toString();
    case SyncStateRole: return int(current.sync.state);
    case IsDeletedRole: return current.deleted;
    default: break;
    }
    if (role >= FirstFieldRole && role < FirstFieldRole + columnCount())
        return fieldToVariant(m_collection.fields.at(role - FirstFieldRole), current.fields);
    return {};
}

QVariant RecordListModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::DisplayRole)
        return m_collection.fields.value(section).name;
    return QAbstractTableModel::headerData(section, orientation, role);
}

Qt::ItemFlags RecordListModel::flags(const QModelIndex &index) const
{
    const Qt::ItemFlags readOnly = QAbstractTableModel::flags(index);
    if (!index.isValid() || record(index.row()).deleted)
        return readOnly;
    const bool isCheckBox = m_collection.fields.at(index.column()).type == Field::Boolean;
    return readOnly | (isCheckBox ? Qt::ItemIsUserCheckable : Qt::ItemIsEditable);
}

QHash<int, QByteArray> RecordListModel::roleNames() const
{
    QHash<int, QByteArray> names = QAbstractTableModel::roleNames();
    names.insert({{RecordIdRole, "recordId"}, {SyncStateRole, "syncState"}, {IsDeletedRole, "isDeleted"}});
    for (int column = 0; column < columnCount(); ++column)
        names.insert(FirstFieldRole + column, m_collection.fields.at(column).name.toLatin1());
    return names;
}

bool RecordListModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    const bool isFieldRole = role >= FirstFieldRole && role < FirstFieldRole + columnCount();
    const bool isCheckRole = role == Qt::CheckStateRole && flags(index).testFlag(Qt::ItemIsUserCheckable);
    if (!index.isValid() || !m_store || !(role == Qt::EditRole || isFieldRole || isCheckRole))
        return false;
    const Field &field = m_collection.fields.at(isFieldRole ? role - FirstFieldRole : index.column());
    const auto saved = saveField(index.row(), field, isCheckRole ? value.toInt() == Qt::Checked : value);
    if (!saved)
        Q_EMIT failed(saved.error());
    return saved.has_value();
}

/// Uses the displayed record as the merge base, so that a change that the model has not read yet is merged
/// instead of overwritten.
Result<void> RecordListModel::saveField(int row, const Field &field, const QVariant &value)
{
    TRY_ASSIGN(const FieldValue converted, variantToField(field, value));
    const Record &shown = record(row);
    RecordEdit edit{shown.id, shown.fields, std::nullopt, shown.fields};
    if (shown.server)
        edit.baseVersion = shown.server->version;
    edit.fields.set(field.name, converted);
    return m_store->update(edit);
}

} // namespace daybook
