#include "models/entry/entryfilter.h"

#include <QDateTime>
#include <QLocale>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QList<SyncState> syncStatesOf(EntryFilter::Sync sync)
{
    using enum SyncState;
    if (sync == EntryFilter::Sync::NotSynced)
        return {Pending, Sending, AwaitingReply, RetryWaiting, NeedsAttention, Conflict};
    return {sync == EntryFilter::Sync::Conflicts ? Conflict : NeedsAttention};
}

/// Lets \p search examine the values if it has a word that is a number. A value matches only if it or its
/// whole part is that number, because the digits of most values contain any short number.
void addValueTexts(const QString &search, QHash<QString, Query::SearchedText> &texts)
{
    const QStringList words = search.split(u' ');
    QMultiHash<qint64, QString> byNumber;
    for (const QString &word : words) {
        const QStringList parts = word.split(u':');
        if (parts.size() == 2 && parts.last().size() == 2 && parts.first().toInt() + parts.last().toInt() > 0)
            byNumber.insert(qRound64((parts.first().toInt() + parts.last().toInt() / 60.0) * 1000), word);
        for (const Decimal number : Decimal::parseCandidates(word, QLocale()))
            byNumber.insert(std::abs(number.thousandths()), word);
    }
    if (byNumber.isEmpty())
        return;
    const auto wordsFor = [byNumber](Decimal number) {
        const qint64 magnitude = std::abs(number.thousandths());
        return (byNumber.values(magnitude) + byNumber.values(magnitude / 1000 * 1000)).join(u' ');
    };
    texts[u"value"_s] = [wordsFor](const QString &json) {
        const auto number = Decimal::fromJsonNumber(json.toStdString());
        return number ? wordsFor(*number) : QString();
    };
    texts[u"values"_s] = [wordsFor](const QString &json) {
        QString found;
        const auto values = decodeEntryValues(json.toUtf8());
        for (const Decimal number : values ? *values : EntryValues())
            found += wordsFor(number) + u' ';
        return found;
    };
}

} // namespace

Query EntryFilter::toQuery(const EntryOrder &order) const
{
    const auto trackerName = [names = trackerNames](const QString &key) {
        return names.value(foldTrackerKey(key), key);
    };
    QHash<QString, Query::SearchedText> texts{{u"category"_s, trackerName}};
    addValueTexts(search, texts);
    Query query = Query(entryCollection().name).search(search, texts);
    if (label)
        query = query.where(u"label"_s, Query::EqualIgnoringCase, *label);
    if (sync != Sync::All)
        query = query.whereSyncState(syncStatesOf(sync)).including(Query::AllDeletions);
    if (errorCode)
        query = query.whereErrorCode(*errorCode);
    if (trackerKey)
        query = query.where(u"category"_s, Query::EqualIgnoringCase, *trackerKey);
    const QTime dayStart(dayStartHour, 0);
    return order.applyTo(query.whereLocalTime(EntryOrder::timeField, QDateTime(from, dayStart, utcZone),
                                              QDateTime(to.addDays(1), dayStart, utcZone)));
}

} // namespace daybook
