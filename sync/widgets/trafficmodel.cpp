#include "sync/widgets/trafficmodel.h"

#include "sync/internal/texts/attempttext.h"
#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/themedicon.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Laying out more text would stall the window.
constexpr qsizetype maxShownBodyLength = 16'000;

QList<InspectorModel::Column> trafficColumns()
{
    return {{TrafficModel::tr("Time"), u"00:00:00"_s},
            {TrafficModel::tr("Request"), {}},
            //: The idempotency key of an operation.
            {TrafficModel::tr("Key"), u"00000000"_s},
            {TrafficModel::tr("Status"), TrafficModel::tr("%1 replayed").arg(201) + "MM"_L1},
            {TrafficModel::tr("Duration"), preciseDurationText(Milliseconds(100))},
            {TrafficModel::tr("Fault"), u"lose-request"_s}};
}

/// Returns the resource that \p url addresses, such as "entries". The whole path does not fit the column.
QString resourceText(const QUrl &url)
{
    static const QRegularExpression omitted(u"^.*/v1/(collections/)?|/records(?=/|$)|/[0-9a-f-]{36}$"_s);
    return url.path().remove(omitted);
}

QString exchangeStatusText(const HttpExchange &exchange)
{
    if (!exchange.duration)
        return TrafficModel::tr("In flight");
    if (exchange.isAborted)
        return TrafficModel::tr("Aborted");
    if (exchange.status == 0)
        return TrafficModel::tr("No response");
    //: %1 is an HTTP status that the server sent, but that the client did not receive.
    if (!exchange.error.isEmpty())
        return TrafficModel::tr("%1 lost").arg(exchange.status);
    if (exchange.replayedCount > 0)
        return TrafficModel::tr("%1 replayed").arg(exchange.status);
    return QString::number(exchange.status);
}

QIcon exchangeIcon(const HttpExchange &exchange)
{
    if (exchange.isAborted)
        return themedIcon("interrupted"_L1, Severity::Muted);
    if (!exchange.duration)
        return themedIcon("waiting"_L1, Severity::Muted);
    if (!exchange.error.isEmpty())
        return themedIcon("unreachable"_L1, Severity::Warning);
    if (exchange.replayedCount > 0)
        return themedIcon("replayed"_L1, Severity::Information);
    if (exchange.status < 300)
        return themedIcon("synced"_L1, Severity::Muted);
    return themedIcon("needs-attention"_L1, Severity::Error);
}

QString exchangeFaultText(const HttpExchange &exchange)
{
    QStringList faults;
    for (const Fault &fault : exchange.faults)
        faults << fault.toText();
    //: %1 is a fault that has sent a second copy of a request.
    return exchange.isCopy ? TrafficModel::tr("%1 (copy)").arg(faults.join(u' ')) : faults.join(u' ');
}

QString exchangeKeyText(const RequestPurpose &purpose)
{
    if (purpose.operations.size() > 1)
        return TrafficModel::tr("%Ln key(s)", nullptr, static_cast<int>(purpose.operations.size()));
    return purpose.operations.isEmpty() ? QString() : shortIdText(purpose.operations.first().uuid());
}

bool exchangeContains(const HttpExchange &exchange, const QStringList &words)
{
    QStringList texts{QString::fromLatin1(exchange.method), resourceText(exchange.url),
                      exchangeStatusText(exchange), exchangeFaultText(exchange)};
    for (const OperationId &id : exchange.purpose.operations)
        texts << shortIdText(id.uuid()) << id.toString();
    // Matching only the start of a word keeps a status such as 503 from matching within a key.
    const QString text = u' ' + texts.join(u' ');
    return std::ranges::all_of(words, [&text](const QString &word) {
        return text.contains(QString(u' ' + word), Qt::CaseInsensitive);
    });
}

QString httpMessageText(const HttpMessage &message)
{
    QString text;
    for (const auto &[name, value] : message.headers)
        text += QString::fromLatin1(name + ": " + value + '\n');
    if (message.body.isEmpty())
        return text;
    const QJsonDocument json = QJsonDocument::fromJson(message.body);
    const QString body = QString::fromUtf8(json.isNull() ? message.body + '\n' : json.toJson());
    if (body.size() <= maxShownBodyLength)
        return text + u'\n' + body;
    return text + u'\n' + body.left(maxShownBodyLength) + u'\n' +
           TrafficModel::tr("… Export the traffic to see the whole body.") + u'\n';
}

} // namespace

TrafficModel::TrafficModel(QObject *parent) : InspectorModel(trafficColumns(), parent) {}

void TrafficModel::setExchanges(const QList<HttpExchange> &exchanges)
{
    m_allExchanges = exchanges;
    QList<HttpExchange> matches;
    QList<qint64> keys;
    for (const HttpExchange &exchange : exchanges) {
        if (m_filterWords.isEmpty() || exchangeContains(exchange, m_filterWords)) {
            matches.append(exchange);
            keys.append(exchange.number);
        }
    }
    replaceRows(keys, [&] { m_exchanges = matches; });
}

void TrafficModel::setFilter(const QString &text)
{
    m_filterWords = text.split(u' ', Qt::SkipEmptyParts);
    setExchanges(m_allExchanges);
}

QString TrafficModel::detailsText(int row) const
{
    const HttpExchange &exchange = exchangeAt(row);
    QStringList summary{exchangeStatusText(exchange)};
    if (!exchange.faults.isEmpty())
        summary << tr("Fault: %1").arg(exchangeFaultText(exchange));
    if (!exchange.error.isEmpty())
        summary << tr("Error: %1").arg(exchange.error);
    if (exchange.replayedCount > 0)
        summary << tr("The server returned its stored response for %Ln operation(s).", nullptr,
                      static_cast<int>(exchange.replayedCount));
    return u"→ %1 %2\n%3\n← %4\n%5"_s.arg(QString::fromLatin1(exchange.method), exchange.url.toString(),
                                          httpMessageText(exchange.request), summary.join(u" · "_s),
                                          httpMessageText(exchange.response));
}

bool TrafficModel::isRelated(int row) const
{
    const RequestPurpose &purpose = exchangeAt(row).purpose;
    const auto isRelatedId = [this](const auto &id) { return relatedIds().contains(id.uuid()); };
    return !relatedIds().isEmpty() && (std::ranges::any_of(purpose.operations, isRelatedId) ||
                                       std::ranges::any_of(purpose.records, isRelatedId));
}

QVariant TrafficModel::cell(int row, int column, int role) const
{
    const HttpExchange &exchange = exchangeAt(row);
    if (role == Qt::DecorationRole && column == StatusColumn)
        return exchangeIcon(exchange);
    if (role == Qt::ToolTipRole && column == StatusColumn && !exchange.error.isEmpty())
        return exchange.error;
    const bool isToolTip = role == Qt::ToolTipRole;
    if (role != Qt::DisplayRole && !isToolTip)
        return {};
    switch (column) {
    case TimeColumn: {
        const QStringView format = isToolTip ? u"yyyy-MM-dd HH:mm:ss.zzz" : u"HH:mm:ss";
        return toUtcDateTime(exchange.startedAt).toLocalTime().toString(format);
    }
    case RequestColumn: {
        const QString target = isToolTip ? exchange.url.toString() : resourceText(exchange.url);
        return QString::fromLatin1(exchange.method) + u' ' + target;
    }
    case KeyColumn: return exchangeKeyText(exchange.purpose);
    case StatusColumn: return exchangeStatusText(exchange);
    case DurationColumn: return exchange.duration ? preciseDurationText(*exchange.duration) : QString();
    default: return exchangeFaultText(exchange);
    }
}

} // namespace daybook
