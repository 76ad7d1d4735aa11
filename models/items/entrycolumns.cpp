#include "models/items/entrycolumns.h"

#include "models/items/datetimeformat.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

namespace daybook {

namespace {

/// Provides the translation context.
struct EntryColumns
{
    Q_DECLARE_TR_FUNCTIONS(EntryColumns)
};

/// Replaces line breaks with a return symbol.
QString withVisibleLineBreaks(const QString &note)
{
    static const QRegularExpression lineBreaks(QStringLiteral("\\s*[\\n\\r\\x{2028}\\x{2029}]\\s*"));
    return note.trimmed().replace(lineBreaks, QStringLiteral(" ↵ ")).simplified();
}

} // namespace

QString columnTitle(EntryTableModel::Column column)
{
    switch (column) {
    case EntryTableModel::Badge: return EntryColumns::tr("Sync");
    case EntryTableModel::Day: return EntryColumns::tr("Day");
    case EntryTableModel::Time: return EntryColumns::tr("Time");
    case EntryTableModel::Category: return EntryColumns::tr("Category");
    case EntryTableModel::Value: return EntryColumns::tr("Value");
    case EntryTableModel::Note: return EntryColumns::tr("Note");
    case EntryTableModel::ColumnCount: break;
    }
    return {};
}

Qt::Alignment columnAlignment(EntryTableModel::Column column)
{
    return Qt::AlignVCenter | (column == EntryTableModel::Value ? Qt::AlignRight : Qt::AlignLeft);
}

QString columnText(EntryTableModel::Column column, const Entry &entry, QDate today)
{
    const EntryFields &fields = entry.fields;
    switch (column) {
    case EntryTableModel::Day: return dayText(recordedDay(fields.recordedAt), today, QLocale());
    case EntryTableModel::Time: return timeOfDayText(fields.recordedAt, QLocale());
    case EntryTableModel::Category: return fields.category;
    case EntryTableModel::Value: return fields.value.toUserText(QLocale());
    case EntryTableModel::Note: return withVisibleLineBreaks(fields.note);
    case EntryTableModel::Badge:
    case EntryTableModel::ColumnCount: break;
    }
    return {};
}

QString fullColumnText(EntryTableModel::Column column, const Entry &entry, QDate today)
{
    const EntryFields &fields = entry.fields;
    switch (column) {
    case EntryTableModel::Day: return QLocale().toString(recordedDay(fields.recordedAt), QLocale::LongFormat);
    case EntryTableModel::Time: return dateTimeText(fields.recordedAt, QLocale());
    case EntryTableModel::Note: return fields.note;
    default: return columnText(column, entry, today);
    }
}

} // namespace daybook
