#include "models/import/types/importtypes.h"

#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

QString ImportTable::titleOf(int column) const
{
    const QString title = header.value(column).simplified();
    return title.isEmpty() ? tr("Column %1").arg(column + 1) : title;
}

QString ImportTable::examplesOf(int column, int part) const
{
    constexpr qsizetype maxExamples = 3;
    constexpr qsizetype maxLength = 24;
    QStringList examples;
    for (const auto &[line, cells] : sampleRows) {
        const QString cell =
            part > 0 ? cells.value(column).section(u'/', part - 1, part - 1) : cells.value(column);
        const QString text = cell.simplified().left(maxLength);
        if (!text.isEmpty() && !examples.contains(text) && examples.size() < maxExamples)
            examples += text;
    }
    return examples.join(u" · "_s);
}

void ImportReport::skip(SkippedRow row)
{
    constexpr qsizetype maxExcerptLength = 80; // Long enough for the user to identify the row.
    if (row.isInvalid())
        ++invalid;
    else if (row.reason == SkippedRow::Reason::Existing || row.reason == SkippedRow::Reason::Different)
        ++duplicates;
    else if (row.reason == SkippedRow::Reason::Deleted)
        ++deleted;
    QList<SkippedRow> &rows = row.isInvalid() ? invalidRows : skippedRows;
    if (rows.size() == maxListedRows)
        return;
    row.text = row.text.left(maxExcerptLength);
    const auto position = [](const SkippedRow &listed) { return std::tie(listed.table, listed.line); };
    rows.insert(std::ranges::upper_bound(std::as_const(rows), position(row), {}, position), row);
}

void ImportReport::skip(qint64 line, SkippedRow::Reason reason, const EntryFields &entry)
{
    QStringList parts;
    if (skippedRows.size() < maxListedRows) {
        const auto &time = entry.recordedAt.time();
        parts += time ? time->wallClock().toString(u"yyyy-MM-dd HH:mm"_s) : entry.recordedAt.toString();
        for (const Quantity &value : entry.values)
            parts += value.toString();
        parts += entry.note;
    }
    skip({line, reason, parts.join(u' ').trimmed()});
}

void ImportReport::accept(const EntryFields &entry, bool isChange)
{
    if (isChange)
        ++changed;
    else
        ++added;
    if (preview.size() < maxPreviewEntries)
        preview += entry;
}

void ImportReport::extendTimeSpan(const EntryFields &entry)
{
    const auto timeOf = [](const EntryFields &other) { return other.recordedAt.sortKey(); };
    if (timeOf(entry) <= timeOf(oldestEntries.value(entry.trackerId, entry)))
        oldestEntries.insert(entry.trackerId, entry);
    if (timeOf(entry) >= timeOf(newestEntries.value(entry.trackerId, entry)))
        newestEntries.insert(entry.trackerId, entry);
}

void ImportReport::ask(const ImportQuestion &next)
{
    if (!question)
        question = next;
}

QString entrySummary(const Tracker &tracker, const EntryFields &entry)
{
    constexpr qsizetype maxTextLength = 80; // An account number can follow a long name.
    const QLocale locale;
    QString values = formatValues(tracker, entry);
    if (const auto payment = paymentOf(tracker, entry); payment && payment->kind == PaymentKind::Transfer) {
        const PaymentKind kind = payment->isReceived ? PaymentKind::Refund : PaymentKind::Spending;
        values = formatValues(tracker, withPaymentKind(tracker, entry, kind));
    }
    const QString &text = entry.note.isEmpty() ? entry.label : entry.note;
    QStringList words{locale.toString(entry.recordedAt.date(), QLocale::ShortFormat), values,
                      text.simplified().left(maxTextLength)};
    if (const TrackerField *field = tracker.spendingField(); field && !entry.parts.isEmpty()) {
        QStringList parts;
        for (const auto &[label, amount] : entry.parts.asKeyValueRange())
            parts += label + u' ' + formatValue(*field, Quantity(amount, field->unit), locale);
        words += u"(%1)"_s.arg(parts.join(u" + "_s));
    }
    return words.join(u' ').simplified();
}

Error importFileError(const QString &message)
{
    return {ErrorKind::InvalidArgument, message, u"FILE_ERROR"_s};
}

} // namespace daybook
