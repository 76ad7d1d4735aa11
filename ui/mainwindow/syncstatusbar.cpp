#include "ui/mainwindow/syncstatusbar.h"

#include "models/items/datewatcher.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/syncbadge.h"
#include "ui/presentation/timetext.h"
#include "ui/widgets/accessibility.h"
#include "ui/widgets/elidedlabel.h"
#include "ui/widgets/widgetutils.h"

#include <QHBoxLayout>
#include <QTimer>
#include <QUrl>

namespace daybook {

using namespace std::chrono_literals;

namespace {

QString connectionText(WindowFacts::Connection connection)
{
    switch (connection) {
    case WindowFacts::Connection::Online: return FactsBar::tr("Online");
    case WindowFacts::Connection::Offline: return FactsBar::tr("Offline");
    case WindowFacts::Connection::ServerNotResponding: return FactsBar::tr("Server not responding");
    case WindowFacts::Connection::SignInAgain: return FactsBar::tr("Sign in again");
    case WindowFacts::Connection::Paused: return FactsBar::tr("Paused");
    case WindowFacts::Connection::WorkingOffline: return FactsBar::tr("Working offline");
    case WindowFacts::Connection::Unknown: // nothing had to be sent yet
    case WindowFacts::Connection::NoAccount: break;
    }
    return {};
}

QString sentenceOf(QString clause, const QString &whatToDo)
{
    clause.replace(0, 1, clause.left(1).toUpper());
    return whatToDo.isEmpty() ? clause + QLatin1Char('.') : clause + QStringLiteral(". ") + whatToDo;
}

QString connectionText(const WindowFacts &facts)
{
    return facts.untrusted ? FactsBar::tr("Certificate not trusted") : connectionText(facts.connection);
}

/// What stands behind the words for the connection; empty while there is nothing to add to them.
QString connectionHint(const WindowFacts &facts)
{
    if (const SendingHold hold = holdOf(facts); !hold.reason.isEmpty())
        return sentenceOf(hold.reason, hold.whatToDo);
    if (facts.problem.isEmpty())
        return {};
    const ProblemText problem = problemText(facts.problem);
    return sentenceOf(problem.what, problem.whatToDo);
}

/// Counts pending operations. One entry can have several.
QString waitingText(const QueueSummary &queue, Instant now)
{
    const qint64 count = queue.waiting();
    if (count == 0)
        return {};
    const QString text = count == 1 ? FactsBar::tr("1 change waits")
                                    : FactsBar::tr("%1 changes wait").arg(QLocale().toString(count));
    const bool isLong = queue.oldestWaitingAt && now - *queue.oldestWaitingAt >= 1min; // seconds would lag
    return isLong ? FactsBar::tr("%1, oldest %2").arg(text, durationText(now - *queue.oldestWaitingAt))
                  : text;
}

/// Counts as the chips above the list do.
QString attentionText(const EntryCounts &entries)
{
    QStringList texts;
    if (entries.needAttention > 0)
        texts << FactsBar::tr("Attention: %1").arg(QLocale().toString(entries.needAttention));
    if (entries.conflicts > 0)
        texts << FactsBar::tr("Conflicts: %1").arg(QLocale().toString(entries.conflicts));
    return texts.join(QLatin1String(", "));
}

QString attentionHint(const QueueSummary &queue, const EntryCounts &entries)
{
    const QLocale locale;
    QStringList sentences;
    if (queue.permanentFailed > 0)
        sentences << FactsBar::tr("Refused by the server: %1.").arg(locale.toString(queue.permanentFailed));
    if (queue.conflict > 0)
        sentences << FactsBar::tr("In conflict: %1.").arg(locale.toString(queue.conflict));
    if (queue.quarantined > 0)
        sentences << FactsBar::tr("Made by a newer version: %1.").arg(locale.toString(queue.quarantined));
    if (const qint64 failing = entries.needAttention - queue.needAttention(); failing > 0)
        sentences << FactsBar::tr("Tried for a day or longer: %1.").arg(locale.toString(failing));
    sentences << FactsBar::tr("Their entries say what to do.");
    return sentences.join(QLatin1Char(' '));
}

/// What nobody is to miss because they look, or listen, elsewhere.
QStringList newsBetween(const WindowFacts &before, const WindowFacts &now)
{
    using Connection = WindowFacts::Connection;
    QStringList news;
    if (now.connection == Connection::SignInAgain && before.connection != Connection::SignInAgain)
        news << connectionText(now);
    if (now.untrusted && !before.untrusted)
        news << connectionText(now);
    if (now.account.isLocalOnly() && !before.account.isLocalOnly())
        news << accountText(now.account);
    return news;
}

} // namespace

QString accountText(const Account &account)
{
    if (account.isLocalOnly())
        return FactsBar::tr("On this computer only");
    return FactsBar::tr("%1 at %2").arg(account.username, QUrl(account.serverOrigin).authority());
}

QString stateText(const WindowFacts &facts)
{
    if (facts.account.isLocalOnly())
        return accountText(facts.account);
    QueueSummary queue = facts.queue;
    queue.oldestWaitingAt.reset(); // nobody tells when that has become older
    QStringList lines;
    for (const QString &line : {connectionText(facts), attentionText(facts.entries), waitingText(queue, {})})
        if (!line.isEmpty())
            lines << line;
    if (queue.unfinished() == 0 && facts.isQueueKnown)
        lines << FactsBar::tr("Everything is synced");
    return lines.join(QLatin1Char('\n'));
}

FactsBar::FactsBar(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_ticks(new QTimer(this))
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(4, 0, 4, 0);
    row->setSpacing(fontMetrics().averageCharWidth() * 3 / 2);
    // What is no number of its own gives way when there is little room.
    m_account = addFact(tr("Account"), new ElidedLabel);
    m_connection = addFact(tr("Connection"), new QLabel);
    m_busy = addFact(tr("Activity"), new QLabel);
    m_queue = addFact(tr("Not synced yet"), new QLabel);
    m_attention = addFact(tr("Needs attention"), new QLabel);
    m_nextAttempt = addFact(tr("Next try"), new QLabel);
    row->addStretch(1);
    m_lastSynced = addFact(tr("Last synced"), new ElidedLabel);
    m_account->setObjectName(QStringLiteral("accountLabel"));
    m_connection->setObjectName(QStringLiteral("connectionLabel"));
    m_busy->setObjectName(QStringLiteral("activityLabel"));
    m_queue->setObjectName(QStringLiteral("queueLabel"));
    m_attention->setObjectName(QStringLiteral("attentionLabel"));
    m_nextAttempt->setObjectName(QStringLiteral("nextAttemptLabel"));
    m_lastSynced->setObjectName(QStringLiteral("lastSyncedLabel"));
    connect(m_ticks, &QTimer::timeout, this, &FactsBar::refresh);
    connect(new DateWatch(clock, this), &DateWatch::dateChanged, this, &FactsBar::refresh);
}

QLabel *FactsBar::addFact(const QString &name, QLabel *label)
{
    label->setTextFormat(Qt::PlainText);
    label->setProperty("fact", name);
    static_cast<QHBoxLayout *>(layout())->addWidget(label);
    return label;
}

void FactsBar::set(QLabel *label, const QString &text, const QString &toolTip)
{
    label->setVisible(!text.isEmpty());
    if (label->text() != text) {
        label->setText(text);
        label->setAccessibleName(tr("%1: %2").arg(label->property("fact").toString(), text));
    }
    label->setToolTip(plainToolTip(toolTip.isEmpty() ? text : toolTip));
}

void FactsBar::setFacts(const WindowFacts &facts)
{
    const WindowFacts before = std::exchange(m_facts, facts);
    refresh();
    QStringList news = newsBetween(before, facts);
    const qint64 attention = facts.queue.needAttention() + facts.queue.conflict;
    const bool isMore = attention > m_toldAttention;
    const bool isTold =
        isMore && (m_toldAttention == 0 || !facts.busy); // the first, and not each of thousands
    if (isTold)
        news.prepend(attentionText(facts.entries));
    if (isTold || !isMore)
        m_toldAttention = attention;
    if (!news.isEmpty())
        announce(this, news.join(QLatin1Char('\n')));
}

void FactsBar::refresh()
{
    const Instant now = m_clock.now();
    const QueueSummary &queue = m_facts.queue;
    set(m_account, accountText(m_facts.account), m_facts.account.displayName);
    set(m_connection, connectionText(m_facts), connectionHint(m_facts));
    set(m_busy, m_facts.received > 0 ? tr("Received so far: %1").arg(locale().toString(m_facts.received))
                : m_facts.busy       ? tr("Syncing…")
                                     : QString());

    set(m_queue, waitingText(queue, now));

    set(m_attention, attentionText(m_facts.entries), attentionHint(queue, m_facts.entries));

    const bool waitsForTime = !m_facts.busy && m_facts.nextAttemptAt && *m_facts.nextAttemptAt > now;
    QString next;
    if (waitsForTime && *m_facts.nextAttemptAt - now < 60s)
        next = tr("next try in %1").arg(durationText(*m_facts.nextAttemptAt - now + 999ms));
    else if (waitsForTime)
        next = tr("next try %1").arg(momentText(*m_facts.nextAttemptAt, now));
    set(m_nextAttempt, next);
    set(m_lastSynced,
        m_facts.lastSyncedAt ? tr("last synced %1").arg(momentText(*m_facts.lastSyncedAt, now)) : QString());

    if (waitsForTime || queue.waiting() > 0)
        m_ticks->start(waitsForTime ? 1s : 10s);
    else
        m_ticks->stop();
}

} // namespace daybook
