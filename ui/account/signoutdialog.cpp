#include "ui/account/signoutdialog.h"

#include "ui/presentation/errortext.h"
#include "ui/presentation/syncbadge.h"
#include "ui/widgets/dialogsize.h"
#include "ui/widgets/inlinemessage.h"
#include "ui/widgets/savefiledialog.h"
#include "ui/widgets/widgetutils.h"

#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// How long the dialog shows sync progress after it opens.
constexpr auto initialSyncDuration = 2s;

/// Escapes ampersands, which would otherwise mark a mnemonic.
QString escapeMnemonics(QString name) { return name.replace(QLatin1Char('&'), QLatin1String("&&")); }

} // namespace

SignOutDialog::SignOutDialog(const ViewState &state, QWidget *parent)
    : QDialog(parent),
      m_viewState(state),
      m_counts(new QLabel),
      m_activity(new QLabel),
      m_progress(new QProgressBar),
      m_confirmationLabel(
          new QLabel(tr("&Type %1 to confirm:").arg(escapeMnemonics(state.account.username)))),
      m_confirmation(new QLineEdit),
      m_error(new InlineMessage)
{
    setWindowTitle(tr("Sign out"));
    m_counts->setObjectName(QStringLiteral("countsLabel"));
    m_activity->setObjectName(QStringLiteral("syncStatusLabel"));
    m_confirmation->setObjectName(QStringLiteral("confirmationEdit"));
    setMinimumWidth(fontMetrics().averageCharWidth() * 72);
    setupUi();
    m_keep->setChecked(true);
    m_keep->setFocus();
    m_initialSyncTimer.setSingleShot(true);
    connect(&m_initialSyncTimer, &QTimer::timeout, this, [this] {
        if (m_phase == Phase::InitialSync)
            setPhase(Phase::Choosing);
    });
    m_initialSyncTimer.start(initialSyncDuration);
    updateControls();
}

void SignOutDialog::setupUi()
{
    auto *column = new QVBoxLayout(this);
    m_counts->setWordWrap(true);
    m_counts->setTextFormat(Qt::PlainText);
    column->addWidget(m_counts);
    auto *activity = new QHBoxLayout;
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Progress of syncing"));
    m_activity->setTextFormat(Qt::PlainText);
    activity->addWidget(m_activity);
    activity->addWidget(m_progress, 1);
    column->addLayout(activity);
    column->addSpacing(fontMetrics().height() / 2);

    m_keep = addChoice(column, tr("&Keep here for %1").arg(escapeMnemonics(m_viewState.account.username)));
    m_sync = addChoice(column, tr("&Sync first"));
    m_export = addChoice(column, tr("&Export, then remove"));
    m_discard = addChoice(column, tr("&Discard"));
    m_keep->setObjectName(QStringLiteral("keepRadioButton"));
    m_sync->setObjectName(QStringLiteral("syncRadioButton"));
    m_export->setObjectName(QStringLiteral("exportRadioButton"));
    m_discard->setObjectName(QStringLiteral("discardRadioButton"));
    auto *confirmation = new QHBoxLayout;
    confirmation->setContentsMargins(fontMetrics().height() * 3 / 2, 0, 0, 0);
    m_confirmationLabel->setTextFormat(Qt::PlainText);
    m_confirmationLabel->setBuddy(m_confirmation);
    m_confirmation->setAccessibleName(
        tr("&Type %1 to confirm:").remove(QLatin1Char('&')).arg(m_viewState.account.username));
    confirmation->addWidget(m_confirmationLabel);
    confirmation->addWidget(m_confirmation, 1);
    column->addLayout(confirmation);
    connect(m_confirmation, &QLineEdit::textChanged, this, &SignOutDialog::updateControls);
    connect(m_discard, &QRadioButton::clicked, m_confirmation, qOverload<>(&QWidget::setFocus));

    column->addSpacing(fontMetrics().height() / 2);
    auto *note = new QLabel(tr("Signing in again needs a connection to the server."));
    note->setObjectName(QStringLiteral("connectionHintLabel"));
    note->setWordWrap(true);
    column->addWidget(note);
    column->addWidget(m_error);
    column->addStretch(1);
    auto *buttons = new QDialogButtonBox;
    m_submit = buttons->addButton(tr("Sign out"), QDialogButtonBox::AcceptRole);
    m_submit->setObjectName(QStringLiteral("signOutButton"));
    buttons->addButton(QDialogButtonBox::Cancel); // Add it last, or Tab skips it.
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &SignOutDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &SignOutDialog::reject);
}

QRadioButton *SignOutDialog::addChoice(QVBoxLayout *column, const QString &text)
{
    auto *choice = new QRadioButton(text);
    auto *words = createWrappingLabel();
    m_hints.insert(choice, words);
    words->setForegroundRole(QPalette::PlaceholderText);
    words->setContentsMargins(fontMetrics().height() * 3 / 2, 0, 0, 0);
    auto *both = new QVBoxLayout;
    both->setSpacing(0);
    both->addWidget(choice);
    both->addWidget(words);
    column->addLayout(both);
    connect(choice, &QRadioButton::toggled, this, &SignOutDialog::updateControls);
    return choice;
}

void SignOutDialog::setHint(QRadioButton *choice, const QString &hint)
{
    choice->setAccessibleDescription(hint);
    m_hints.value(choice)->setText(hint);
}

/// Rejected and conflicting changes are not sent automatically, and unacknowledged changes may already be on
/// the server. The hints mention these cases only if they apply.
void SignOutDialog::updateHints()
{
    const QString &name = m_viewState.account.username;
    const bool hasPending = m_viewState.queue.queued() > 0;
    const bool hasFailed = m_viewState.queue.queued() < m_viewState.queue.unfinished();
    setHint(m_keep, !hasFailed ? tr("Sent after %1 has signed in here again.").arg(name)
                    : hasPending
                        ? tr("After %1 has signed in here again, what waits is sent; the rest needs "
                             "a decision first.")
                              .arg(name)
                        : tr("Not sent before %1 has signed in here again and decided about it.").arg(name));
    setHint(m_sync, hasFailed ? tr("What waits is sent. Then you choose what becomes of the rest.")
                              : tr("You are signed out as soon as the server has everything."));
    setHint(m_export,
            m_viewState.unacknowledgedCount == 0
                ? tr("Written to a file that you choose, then given up here.")
                : tr("Written to a file that you choose, then given up here. What got no answer may have "
                     "reached the server, and waits here until %1 signs in again.")
                      .arg(name));
    setHint(m_discard,
            m_viewState.unacknowledgedCount == 0
                ? tr("Given up for good; what the server has stays.")
                : tr("Given up for good. What got no answer may have reached the server, and stays "
                     "there until %1 signs in here again.")
                      .arg(name));
}

QString SignOutDialog::countsText() const
{
    const QueueSummary &queue = m_viewState.queue;
    const qint64 total = queue.unfinished();
    QString text = total == 1
                       ? tr("1 change is not confirmed by the server:")
                       : tr("%1 changes are not confirmed by the server:").arg(locale().toString(total));
    const auto addLine = [&text, this](const QString &pattern, qint64 count) {
        if (count > 0)
            text += QStringLiteral("\n• ") + pattern.arg(locale().toString(count));
    };
    const qint64 unanswered = std::min(m_viewState.unacknowledgedCount, queue.queued());
    addLine(tr("waiting to be sent: %1"), queue.queued() - unanswered);
    addLine(tr("sent, without an answer so far: %1"), unanswered);
    addLine(tr("refused, or in need of your attention: %1"), queue.needAttention());
    addLine(tr("in conflict with a change from elsewhere: %1"), queue.conflict);
    return text;
}

void SignOutDialog::setViewState(const ViewState &state)
{
    if (m_phase == Phase::Discarding || m_phase == Phase::SignedOut)
        return;
    if (!state.isQueueKnown)
        return;
    m_viewState = state;
    if (state.queue.unfinished() == 0) {
        setPhase(Phase::SignedOut);
        Q_EMIT signOutRequested();
        return;
    }
    if (state.queue.queued() == 0 && m_phase == Phase::Syncing) {
        setPhase(Phase::Choosing);
        m_error->showError(tr("The rest cannot be synced before you decide about it."));
        growToFit(*this);
        return;
    }
    if (state.queue.queued() == 0 && m_phase == Phase::InitialSync)
        m_phase = Phase::Choosing;
    updateControls();
}

void SignOutDialog::showError(const QString &text)
{
    setPhase(Phase::Choosing);
    m_error->showError(text);
    growToFit(*this);
}

void SignOutDialog::setPhase(Phase phase)
{
    m_phase = phase;
    m_error->clear();
    updateControls();
}

void SignOutDialog::updateControls()
{
    const bool isChoosing = m_phase == Phase::InitialSync || m_phase == Phase::Choosing;
    const bool hasPending = m_viewState.queue.queued() > 0;
    const SyncBlocker blocker = syncBlockerFor(m_viewState);
    m_counts->setText(countsText());
    updateHints();
    for (QRadioButton *choice : {m_keep, m_export, m_discard})
        choice->setEnabled(isChoosing);
    m_sync->setEnabled(isChoosing && !blocker.needsUserAction && hasPending);
    if (isChoosing && m_sync->isChecked() && !m_sync->isEnabled())
        m_keep->setChecked(true);

    const bool isSyncing = blocker.reason.isEmpty() && m_phase != Phase::Choosing && hasPending;
    m_activity->setVisible(hasPending);
    m_activity->setText(!blocker.reason.isEmpty() ? tr("Not syncing: %1.").arg(blocker.reason)
                        : !isSyncing              ? tr("The server has not taken everything yet.")
                        : m_viewState.isBusy || m_viewState.lastErrorCode.isEmpty()
                            ? tr("Syncing…")
                            : tr("Not syncing: %1.").arg(problemText(m_viewState.lastErrorCode).reason));
    m_progress->setVisible(isSyncing);
    m_syncTotal = std::max(m_syncTotal, m_viewState.queue.queued());
    m_progress->setMaximum(static_cast<int>(m_syncTotal));
    m_progress->setValue(static_cast<int>(m_syncTotal - m_viewState.queue.queued()));

    const bool needsConfirmation = m_discard->isChecked();
    m_confirmationLabel->setVisible(needsConfirmation);
    m_confirmation->setVisible(needsConfirmation);
    m_confirmation->setEnabled(isChoosing);
    const bool isConfirmed = m_confirmation->text().trimmed() == m_viewState.account.username;
    m_submit->setEnabled(isChoosing && (!needsConfirmation || isConfirmed));
    growToFit(*this);
}

void SignOutDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    resize(width(), layout()->totalHeightForWidth(width())); // The size hint of wrapped labels is too tall.
}

void SignOutDialog::submit()
{
    if (m_keep->isChecked()) {
        setPhase(Phase::SignedOut);
        Q_EMIT signOutRequested();
    } else if (m_sync->isChecked()) {
        m_syncTotal = 0;
        setPhase(Phase::Syncing);
        Q_EMIT syncRequested();
    } else if (m_export->isChecked()) {
        chooseExportFile();
    } else {
        setPhase(Phase::Discarding);
        Q_EMIT discardRequested({});
    }
}

void SignOutDialog::chooseExportFile()
{
    openSaveFileDialog(this, tr("Export unsynced entries"), {tr("Table (*.csv)"), tr("JSON (*.json)")},
                       QStringLiteral("daybook-%1-unsynced").arg(m_viewState.account.username),
                       [this](const QString &path) {
                           setPhase(Phase::Discarding);
                           Q_EMIT discardRequested(path);
                       });
}

/// While syncing, returns to the choices instead of closing the dialog.
void SignOutDialog::reject()
{
    if (m_phase == Phase::Syncing)
        setPhase(Phase::Choosing);
    else if (m_phase != Phase::Discarding)
        QDialog::reject();
}

} // namespace daybook
