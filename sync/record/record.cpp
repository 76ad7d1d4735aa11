#include "sync/record/record.h"

#include <QDebug>
#include <QLocale>

namespace daybook {

QVariant ReferencedRecord::value(const QString &name) const
{
    const Field *field = collection.field(name);
    return field ? field->toVariant(fields.value(name)) : QVariant();
}

QVariantMap ReferencedRecord::values() const { return collection.toValues(fields); }

QString ReferencedRecord::displayText() const
{
    const QVariant shown = value(displayField);
    const QLocale locale;
    switch (shown.typeId()) {
    case QMetaType::Double: return locale.toString(shown.toDouble(), 'f', QLocale::FloatingPointShortest);
    case QMetaType::QDate: return locale.toString(shown.toDate(), QLocale::ShortFormat);
    case QMetaType::QDateTime: return locale.toString(shown.toDateTime(), QLocale::ShortFormat);
    default: return shown.toString();
    }
}

QVariant Record::value(const QString &name) const
{
    const Field *field = collection.field(name);
    return field ? field->toVariant(fields.value(name)) : QVariant();
}

QVariantMap Record::values() const { return collection.toValues(fields); }

QVariantMap Record::serverValues() const
{
    if (!server || server->deleted)
        return {};
    return collection.toValues(server->fields);
}

bool Record::operator==(const Record &other) const
{
    return collection == other.collection && id == other.id && fields == other.fields &&
           deleted == other.deleted && server == other.server && sync == other.sync &&
           conflictingFields == other.conflictingFields;
}

QDebug operator<<(QDebug debug, const Record &record)
{
    const QDebugStateSaver saver(debug);
    return debug.nospace() << "Record(" << record.collection.name << ", " << record.id << ", "
                           << record.fields << (record.deleted ? ", deleted" : "") << ", sync state "
                           << int(record.sync.state) << ')';
}

} // namespace daybook
