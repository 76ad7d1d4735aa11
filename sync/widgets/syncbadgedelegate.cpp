#include "sync/widgets/syncbadgedelegate.h"

#include "sync/internal/problemtext.h"
#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/itemmodels/recordmodel.h"
#include "sync/record/operation.h"
#include "sync/widgets/syncbadge.h"

#include <QAbstractItemView>
#include <QCoreApplication>
#include <QHelpEvent>
#include <QPointer>
#include <QTimer>
#include <QToolTip>

#include <algorithm>
#include <array>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct BadgeRow
{
    SyncState state;
    QLatin1StringView icon;
    Severity severity;
    const char *label;
    const char *description; ///< Used unless stateSentence() has a more specific text.
};

constexpr std::array badgeRows = {
    BadgeRow{SyncState::Synced, "synced"_L1, Severity::Muted, "",
             QT_TRANSLATE_NOOP("SyncBadge", "The entry is synced.")},
    BadgeRow{SyncState::Pending, "waiting"_L1, Severity::Information,
             QT_TRANSLATE_NOOP("SyncBadge", "Pending"),
             QT_TRANSLATE_NOOP("SyncBadge", "The change is saved on this device and is waiting to be sent.")},
    BadgeRow{SyncState::Sending, "sending"_L1, Severity::Information,
             QT_TRANSLATE_NOOP("SyncBadge", "Sending"),
             QT_TRANSLATE_NOOP("SyncBadge", "The change is being sent.")},
    BadgeRow{SyncState::AwaitingReply, "awaiting-reply"_L1, Severity::Warning,
             QT_TRANSLATE_NOOP("SyncBadge", "Awaiting response"),
             QT_TRANSLATE_NOOP(
                 "SyncBadge",
                 "The server has not confirmed the change yet. Retrying does not create a duplicate.")},
    BadgeRow{SyncState::RetryWaiting, "retry-waiting"_L1, Severity::Warning,
             QT_TRANSLATE_NOOP("SyncBadge", "Will retry"),
             QT_TRANSLATE_NOOP("SyncBadge", "The change will be sent again.")},
    BadgeRow{SyncState::NeedsAttention, "needs-attention"_L1, Severity::Error,
             QT_TRANSLATE_NOOP("SyncBadge", "Needs attention"),
             QT_TRANSLATE_NOOP("SyncBadge", "The change was made by a newer version of %1.")},
    BadgeRow{SyncState::Conflict, "conflict"_L1, Severity::Conflict,
             QT_TRANSLATE_NOOP("SyncBadge", "Conflict"),
             QT_TRANSLATE_NOOP("SyncBadge", "The entry conflicts with the version on the server.")},
    BadgeRow{SyncState::LocalOnly, "local-only"_L1, Severity::Muted,
             QT_TRANSLATE_NOOP("SyncBadge", "On this device"),
             QT_TRANSLATE_NOOP(
                 "SyncBadge",
                 "The entry is stored only on this device because it was created without an account.")},
};

const BadgeRow &badgeRow(SyncState state)
{
    const BadgeRow &row = badgeRows[static_cast<size_t>(state)];
    Q_ASSERT(row.state == state);
    return row;
}

/// Provides the translation context.
struct SyncBadge
{
    Q_DECLARE_TR_FUNCTIONS(SyncBadge)
};

/// Returns true for an entry that needs attention because it has been failing for a long time but is still
/// retried.
bool isStillRetried(const SyncStatus &status)
{
    return status.state == SyncState::NeedsAttention && status.nextAttemptAt;
}

bool isAwaitingAttempt(const SyncStatus &status)
{
    return status.state == SyncState::Pending || status.state == SyncState::AwaitingReply ||
           status.state == SyncState::RetryWaiting || isStillRetried(status);
}

QString stateSentence(const SyncStatus &status)
{
    if (status.errorCode == clientcode::cancelRequested)
        return withApplicationName(SyncBadge::tr(
            "The discarded or replaced change may have reached the server. %1 will check with the server."));
    if (isStillRetried(status))
        return withApplicationName(
            SyncBadge::tr("The change has been failing for a day or longer. %1 keeps retrying."));
    return withApplicationName(SyncBadge::tr(badgeRow(status.state).description));
}

} // namespace

struct SyncBadgeDelegate::Private
{
    QTimer *countdown = nullptr; ///< runs while a visible badge has a countdown
    QPointer<QWidget> viewport;
};

SyncBadgeDelegate::SyncBadgeDelegate(QObject *parent)
    : QStyledItemDelegate(parent),
      d(std::make_unique<Private>())
{
    d->countdown = new QTimer(this);
    d->countdown->setObjectName(u"countdown"_s);
    d->countdown->setSingleShot(true);
    d->countdown->setInterval(std::chrono::seconds(1));
    connect(d->countdown, &QTimer::timeout, this, [this] {
        if (d->viewport)
            d->viewport->update();
    });
}

SyncBadgeDelegate::~SyncBadgeDelegate() = default;

std::optional<SyncBadgeDelegate::Badge> SyncBadgeDelegate::badge(const QModelIndex &index) const
{
    const QVariant value = index.data(RecordModel::SyncStatusRole);
    if (!value.isValid())
        return {};
    const auto status = value.value<SyncStatus>();
    const Instant now = systemClock().now();
    if (!index.data(RecordModel::WaitingForRole).toString().isEmpty())
        return Badge{status, index.data(RecordModel::SyncTextRole).toString()};
    return Badge{status, badgeLabel(status, now), nextAttemptTime(status) > now};
}

void SyncBadgeDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    const QSize iconSize = option->decorationSize;
    QStyledItemDelegate::initStyleOption(option, index);
    const std::optional<Badge> shown = badge(index);
    if (!shown)
        return;
    option->features |= QStyleOptionViewItem::HasDecoration | QStyleOptionViewItem::HasDisplay;
    option->icon = badgeIcon(shown->status.state);
    option->decorationSize = iconSize;
    // Show only the icon if too little of the label would fit. A size hint has no rectangle yet.
    const int textWidth = option->rect.width() - iconSize.width();
    constexpr int minLabelCharacters = 6;
    const bool isNarrow =
        !option->rect.isNull() && textWidth < option->fontMetrics.averageCharWidth() * minLabelCharacters;
    option->text = isNarrow ? QString() : shown->label;

    const auto *view = qobject_cast<const QAbstractItemView *>(option->widget);
    if (view && shown->hasCountdown && !d->countdown->isActive()) {
        d->viewport = view->viewport();
        d->countdown->start();
    }
}

bool SyncBadgeDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view,
                                  const QStyleOptionViewItem &option, const QModelIndex &index)
{
    if (event->type() != QEvent::ToolTip)
        return QStyledItemDelegate::helpEvent(event, view, option, index);
    QString text = index.data(Qt::ToolTipRole).toString();
    if (text.isEmpty()) {
        if (const std::optional<Badge> shown = badge(index))
            text = badgeToolTip(shown->status, systemClock().now());
        // The model's text adds the server's reason, but lacks the explanation of a restored deletion.
        const QVariant status = index.data(RecordModel::SyncStatusRole);
        const QString error = index.data(RecordModel::SyncErrorRole).toString();
        if (status.canConvert<SyncStatus>() && !error.isEmpty() &&
            status.value<SyncStatus>().errorCode != clientcode::lostByServer)
            text = error;
        else if (status.canConvert<SyncStatus>() &&
                 !index.data(RecordModel::WaitingForRole).toString().isEmpty())
            text += u'\n' + index.data(RecordModel::SyncTextRole).toString();
    }
    if (!text.isEmpty())
        text = u"<p style='white-space: pre-wrap'>%1</p>"_s.arg(text.toHtmlEscaped());
    QToolTip::showText(event->globalPos(), text, view, view->visualRect(index));
    return true;
}

QIcon badgeIcon(SyncState state)
{
    const BadgeRow &row = badgeRow(state);
    return themedIcon(row.icon, row.severity);
}

QString badgeLabel(SyncState state) { return badgeLabel({state, {}, {}}, {}); }

QStringList allBadgeLabels()
{
    QStringList labels{SyncBadge::tr("Retry in %1 s").arg(59), SyncBadge::tr("Outdated")};
    for (const BadgeRow &row : badgeRows)
        labels << SyncBadge::tr(row.label);
    return labels;
}

QString badgeLabel(const SyncStatus &status, Instant now, const SyncBlocker &blocker)
{
    if (status.errorCode == clientcode::outdated)
        return SyncBadge::tr("Outdated");
    const BadgeRow &row = badgeRow(status.state);
    if (!*row.label)
        return {};
    const std::optional<Instant> next = nextAttemptTime(status, blocker);
    if (status.state != SyncState::RetryWaiting || !next || *next <= now)
        return SyncBadge::tr(row.label);
    const Milliseconds remaining = *next - now;
    if (remaining > std::chrono::minutes(1))
        return SyncBadge::tr("Retry at %1").arg(timeText(*next, now));
    return SyncBadge::tr("Retry in %1 s").arg(std::chrono::ceil<std::chrono::seconds>(remaining).count());
}

BadgeText badgeText(const SyncStatus &status, Instant now, const SyncBlocker &blocker)
{
    if (status.state == SyncState::NeedsAttention && status.errorCode.isEmpty()) // The change is quarantined.
        return {withApplicationName(SyncBadge::tr(badgeRow(status.state).description)),
                withApplicationName(SyncBadge::tr("Install the latest version of %1."))};

    if (status.errorCode == clientcode::outdated)
        return {SyncBadge::tr("The server has a newer version of the entry, which this device cannot read."),
                withApplicationName(SyncBadge::tr("Install the latest version of %1."))};
    if (status.errorCode == clientcode::brokenReference)
        return {SyncBadge::tr("The entry refers to a record that is missing or cannot be synced."),
                SyncBadge::tr("Correct or restore that record, or choose another one.")};
    if (status.errorCode == clientcode::lostByServer && status.state == SyncState::NeedsAttention)
        return {SyncBadge::tr(
                    "The entry was deleted, but the server has it again after a restore from a backup."),
                SyncBadge::tr("The restore may have been meant to bring it back. Choose whether to "
                              "delete the entry again or keep it.")};
    if (status.errorCode == clientcode::lostByServer && status.state == SyncState::Conflict)
        return {SyncBadge::tr("The server no longer has the version that this device synced, possibly "
                              "because it was restored from a backup."),
                SyncBadge::tr("Resolve the conflict.")};

    const bool hasError = !status.errorCode.isEmpty() && status.errorCode != clientcode::cancelRequested;
    const ProblemText error = hasError ? problemText(status.errorCode) : ProblemText();
    if (hasError && status.state == SyncState::Conflict)
        return {SyncBadge::tr("The change could not be synced: %1.").arg(error.reason), error.advice};
    if (hasError && status.state == SyncState::NeedsAttention && !isStillRetried(status))
        return {SyncBadge::tr("The server rejected the change: %1.").arg(error.reason), error.advice};

    QStringList sentences{stateSentence(status)};
    const bool isBlocked = isAwaitingAttempt(status) && !blocker.reason.isEmpty();
    if (isBlocked)
        sentences << SyncBadge::tr("Not syncing: %1.").arg(blocker.reason);
    if (hasError && !(isBlocked && blocker.reason == error.reason))
        sentences << SyncBadge::tr("Last error: %1.").arg(error.reason);
    if (const std::optional<Instant> attemptTime = nextAttemptTime(status, blocker))
        sentences << countdownText(*attemptTime, now);
    return {sentences.join(QLatin1Char(' ')), isBlocked ? blocker.advice : error.advice};
}

QString badgeToolTip(const SyncStatus &status, Instant now, const SyncBlocker &blocker)
{
    const BadgeText text = badgeText(status, now, blocker);
    return text.advice.isEmpty() ? text.description : text.description + QLatin1Char(' ') + text.advice;
}

std::optional<Instant> nextAttemptTime(const SyncStatus &status, const SyncBlocker &blocker)
{
    if (!isAwaitingAttempt(status) || blocker.needsUserAction)
        return {};
    return std::max(status.nextAttemptAt, blocker.until); // std::nullopt compares less than any time.
}

} // namespace daybook
