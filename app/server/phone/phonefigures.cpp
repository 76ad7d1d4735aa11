#include "app/server/phone/phonefigures.h"

#include "app/server/phone/phonecard.h"
#include "app/server/phone/threadlanguage.h"
#include "app/server/trackers/entrydraft.h"
#include "models/calendar/calendar.h"
#include "sync/internal/protocol/jsonwriter.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

Decoded<QByteArray> encodeCards(const DraftContext &context, const PhoneView &view, const QLocale &locale)
{
    QList<QByteArray> cards;
    for (const Tracker &tracker : view.shownTrackers) {
        if (!view.granted.containsDirectly(tracker))
            continue;
        const Result<QByteArray> card = encodePhoneCard(context, view, tracker, locale);
        if (card)
            cards += *card;
        else if (card.error().kind != ErrorKind::InvalidValue) // A computer explains that error.
            return Problem{ProblemCode::InternalError, u"The figures cannot be computed now. Try again."_s};
    }
    return JsonWriter().rawJson("trackers", jsonArray(cards)).object();
}

} // namespace

Decoded<QByteArray> PhoneFigures::read(const DraftContext &context, const QUrlQuery &query)
{
    TRY_ASSIGN(const QDate phoneDay, checkPhoneRead(context, query, PhoneReading::Figures));
    const QString language = query.queryItemValue(u"language"_s);
    const QLocale locale(query.queryItemValue(u"locale"_s));
    // During a trip, the day of the figures can change with the phone's day; see findToday().
    const QString key = QStringList{context.accountId, context.grants.value_or(QStringList()).join(u','),
                                    phoneDay.toString(Qt::ISODate), locale.name(), language}
                            .join(u' ');
    const QByteArray stamp = context.series->changeStamp();
    {
        const std::lock_guard lock(m_mutex);
        const Response *cached = m_responses.object(key);
        if (cached && cached->changeStamp == stamp && context.now >= cached->dayStart &&
            context.now < cached->dayEnd)
            return cached->body;
    }

    TRY_ASSIGN(const PhoneView view, readPhoneView(context));
    if (!view.isComplete)
        return tooManyTrackersProblem();
    const ThreadLanguage translation(language);
    TRY_ASSIGN(const QByteArray body, encodeCards(context, view, locale));
    if (!context.series->hasFailed()) {
        const Calendar calendar(view.settings);
        const QDate today = calendar.dayAt(context.now);
        const std::lock_guard lock(m_mutex);
        m_responses.insert(
            key, new Response{body, stamp, calendar.startOf(today), calendar.startOf(today.addDays(1))},
            body.size() + 2 * key.size());
    }
    return body;
}

} // namespace daybook::server
