#include "models/items/entrycolumns.h"

#include "models/entry/fieldtext.h"
#include "models/items/datetimeformat.h"
#include "models/items/entrytablemodel.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct EntryColumns
{
    Q_DECLARE_TR_FUNCTIONS(EntryColumns)
};

/// Returns the field of each column, in the order of EntryTableModel::Column.
const QStringList &columnFields()
{
    static const QStringList fields = [] {
        QStringList names{EntryOrder::syncStateField,
                          EntryOrder::timeField,
                          EntryOrder::timeField,
                          u"category"_s,
                          u"value"_s,
                          u"note"_s};
        for (const FieldSpec &field : additionalEntryFields())
            names += field.name;
        return names;
    }();
    return fields;
}

QString fieldText(int column, const Entry &entry)
{
    return formatFieldValue(Fields(entry.fields).value(columnField(column)), QLocale());
}

/// Replaces line breaks with a return symbol.
QString withVisibleLineBreaks(const QString &text)
{
    static const QRegularExpression lineBreaks(QStringLiteral("\\s*[\\n\\r\\x{2028}\\x{2029}]\\s*"));
    return text.trimmed().replace(lineBreaks, QStringLiteral(" ↵ ")).simplified();
}

} // namespace

int entryColumnCount() { return static_cast<int>(columnFields().size()); }

QString columnField(int column) { return columnFields().at(column); }

QString columnTitle(int column)
{
    switch (column) {
    case EntryTableModel::Badge: return EntryColumns::tr("Sync");
    case EntryTableModel::Day: return EntryColumns::tr("Day");
    default: return fieldTitle(columnField(column));
    }
}

Qt::Alignment columnAlignment(int column)
{
    return Qt::AlignVCenter | (column == EntryTableModel::Value ? Qt::AlignRight : Qt::AlignLeft);
}

QString columnText(int column, const Entry &entry, QDate today)
{
    const EntryFields &fields = entry.fields;
    switch (column) {
    case EntryTableModel::Badge: return {};
    case EntryTableModel::Day: return dayText(recordedDay(fields.recordedAt), today, QLocale());
    case EntryTableModel::Time: return timeOfDayText(fields.recordedAt, QLocale());
    case EntryTableModel::Category: return fields.category;
    case EntryTableModel::Value: return fields.value.toUserText(QLocale());
    default: return withVisibleLineBreaks(fieldText(column, entry));
    }
}

QString fullColumnText(int column, const Entry &entry, QDate today)
{
    const EntryFields &fields = entry.fields;
    switch (column) {
    case EntryTableModel::Day: return QLocale().toString(recordedDay(fields.recordedAt), QLocale::LongFormat);
    case EntryTableModel::Time: return dateTimeText(fields.recordedAt, QLocale());
    case EntryTableModel::Value: return columnText(column, entry, today);
    default: return fieldText(column, entry);
    }
}

} // namespace daybook
