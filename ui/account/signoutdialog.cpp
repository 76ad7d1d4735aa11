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

/// So long what waits is tried before somebody has to decide about it.
constexpr auto lastTryLength = 2s;

/// For a text in which & marks a letter for the keyboard.
QString asLabel(QString name) { return name.replace(QLatin1Char('&'), QLatin1String("&&")); }

} // namespace

SignOutDialog::SignOutDialog(const WindowFacts &facts, QWidget *parent)
    : QDialog(parent),
      m_facts(facts),
      m_counts(new QLabel),
      m_activity(new QLabel),
      m_progress(new QProgressBar),
      m_confirmationLabel(new QLabel(tr("&Type %1 to confirm:").arg(asLabel(facts.account.username)))),
      m_confirmation(new QLineEdit),
      m_error(new MessageLine)
{
    setWindowTitle(tr("Sign out"));
    m_counts->setObjectName(QStringLiteral("countsLabel"));
    m_activity->setObjectName(QStringLiteral("syncStatusLabel"));
    m_confirmation->setObjectName(QStringLiteral("confirmationEdit"));
    setMinimumWidth(fontMetrics().averageCharWidth() * 72);
    layOut();
    m_keep->setChecked(true);
    m_keep->setFocus();
    m_lastTry.setSingleShot(true);
    connect(&m_lastTry, &QTimer::timeout, this, [this] {
        if (m_phase == Phase::LastTry)
            enter(Phase::Choosing);
    });
    m_lastTry.start(lastTryLength);
    adapt();
}

void SignOutDialog::layOut()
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

    m_keep = addChoice(column, tr("&Keep here for %1").arg(asLabel(m_facts.account.username)));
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
        tr("&Type %1 to confirm:").remove(QLatin1Char('&')).arg(m_facts.account.username));
    confirmation->addWidget(m_confirmationLabel);
    confirmation->addWidget(m_confirmation, 1);
    column->addLayout(confirmation);
    connect(m_confirmation, &QLineEdit::textChanged, this, &SignOutDialog::adapt);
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
    buttons->addButton(QDialogButtonBox::Cancel); // second, or Tab would pass it by
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::accepted, this, &SignOutDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &SignOutDialog::reject);
}

QRadioButton *SignOutDialog::addChoice(QVBoxLayout *column, const QString &text)
{
    auto *choice = new QRadioButton(text);
    auto *words = wrappingLabel();
    m_hints.insert(choice, words);
    words->setForegroundRole(QPalette::PlaceholderText);
    words->setContentsMargins(fontMetrics().height() * 3 / 2, 0, 0, 0);
    auto *both = new QVBoxLayout;
    both->setSpacing(0);
    both->addWidget(choice);
    both->addWidget(words);
    column->addLayout(both);
    connect(choice, &QRadioButton::toggled, this, &SignOutDialog::adapt);
    return choice;
}

void SignOutDialog::explain(QRadioButton *choice, const QString &hint)
{
    choice->setAccessibleDescription(hint);
    m_hints.value(choice)->setText(hint);
}

/// What is refused or in conflict is not sent by itself, and what got no answer may have arrived.
void SignOutDialog::explainChoices()
{
    const QString &name = m_facts.account.username;
    const bool hasWaiting = m_facts.queue.waiting() > 0;
    const bool isHeld = m_facts.queue.waiting() < m_facts.queue.unfinished();
    explain(m_keep, !isHeld ? tr("Sent after %1 has signed in here again.").arg(name)
                    : hasWaiting
                        ? tr("After %1 has signed in here again, what waits is sent; the rest needs "
                             "a decision first.")
                              .arg(name)
                        : tr("Not sent before %1 has signed in here again and decided about it.").arg(name));
    explain(m_sync, isHeld ? tr("What waits is sent. Then you choose what becomes of the rest.")
                           : tr("You are signed out as soon as the server has everything."));
    explain(m_export,
            m_facts.unanswered == 0
                ? tr("Written to a file that you choose, then given up here.")
                : tr("Written to a file that you choose, then given up here. What got no answer may have "
                     "reached the server, and waits here until %1 signs in again.")
                      .arg(name));
    explain(m_discard,
            m_facts.unanswered == 0
                ? tr("Given up for good; what the server has stays.")
                : tr("Given up for good. What got no answer may have reached the server, and stays "
                     "there until %1 signs in here again.")
                      .arg(name));
}

QString SignOutDialog::countsText() const
{
    const QueueSummary &queue = m_facts.queue;
    const qint64 all = queue.unfinished();
    QString text = all == 1 ? tr("1 change is not confirmed by the server:")
                            : tr("%1 changes are not confirmed by the server:").arg(locale().toString(all));
    const auto line = [&text, this](const QString &words, qint64 count) {
        if (count > 0)
            text += QStringLiteral("\n• ") + words.arg(locale().toString(count));
    };
    const qint64 unanswered = std::min(m_facts.unanswered, queue.waiting());
    line(tr("waiting to be sent: %1"), queue.waiting() - unanswered);
    line(tr("sent, without an answer so far: %1"), unanswered);
    line(tr("refused, or in need of your attention: %1"), queue.needAttention());
    line(tr("in conflict with a change from elsewhere: %1"), queue.conflict);
    return text;
}

void SignOutDialog::setFacts(const WindowFacts &facts)
{
    if (m_phase == Phase::Removing || m_phase == Phase::Left)
        return;
    if (!facts.isQueueKnown)
        return;
    m_facts = facts;
    if (facts.queue.unfinished() == 0) {
        enter(Phase::Left);
        Q_EMIT keepRequested();
        return;
    }
    if (facts.queue.waiting() == 0 && m_phase == Phase::Syncing) {
        enter(Phase::Choosing);
        m_error->show(tr("The rest cannot be synced before you decide about it."));
        makeRoom(*this);
        return;
    }
    if (facts.queue.waiting() == 0 && m_phase == Phase::LastTry)
        m_phase = Phase::Choosing;
    adapt();
}

void SignOutDialog::showError(const QString &text)
{
    enter(Phase::Choosing);
    m_error->show(text);
    makeRoom(*this);
}

void SignOutDialog::enter(Phase phase)
{
    m_phase = phase;
    m_error->clear();
    adapt();
}

void SignOutDialog::adapt()
{
    const bool isChoosing = m_phase == Phase::LastTry || m_phase == Phase::Choosing;
    const bool hasWaiting = m_facts.queue.waiting() > 0;
    const SendingHold hold = holdOf(m_facts);
    m_counts->setText(countsText());
    explainChoices();
    for (QRadioButton *choice : {m_keep, m_export, m_discard})
        choice->setEnabled(isChoosing);
    m_sync->setEnabled(isChoosing && !hold.lasts && hasWaiting);
    if (isChoosing && m_sync->isChecked() && !m_sync->isEnabled())
        m_keep->setChecked(true);

    const bool isTrying = hold.reason.isEmpty() && m_phase != Phase::Choosing && hasWaiting;
    m_activity->setVisible(hasWaiting);
    m_activity->setText(!hold.reason.isEmpty() ? tr("Not syncing: %1.").arg(hold.reason)
                        : !isTrying            ? tr("The server has not taken everything yet.")
                        : m_facts.busy || m_facts.problem.isEmpty()
                            ? tr("Syncing…")
                            : tr("Not syncing: %1.").arg(problemText(m_facts.problem).what));
    m_progress->setVisible(isTrying);
    m_toSync = std::max(m_toSync, m_facts.queue.waiting());
    m_progress->setMaximum(static_cast<int>(m_toSync));
    m_progress->setValue(static_cast<int>(m_toSync - m_facts.queue.waiting()));

    const bool needsWord = m_discard->isChecked();
    m_confirmationLabel->setVisible(needsWord);
    m_confirmation->setVisible(needsWord);
    m_confirmation->setEnabled(isChoosing);
    const bool isConfirmed = m_confirmation->text().trimmed() == m_facts.account.username;
    m_submit->setEnabled(isChoosing && (!needsWord || isConfirmed));
    makeRoom(*this);
}

void SignOutDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    resize(width(), layout()->totalHeightForWidth(width())); // texts that wrap ask for more than they need
}

void SignOutDialog::submit()
{
    if (m_keep->isChecked()) {
        enter(Phase::Left);
        Q_EMIT keepRequested();
    } else if (m_sync->isChecked()) {
        m_toSync = 0;
        enter(Phase::Syncing);
        Q_EMIT syncRequested();
    } else if (m_export->isChecked()) {
        askForPath();
    } else {
        enter(Phase::Removing);
        Q_EMIT removeRequested({});
    }
}

void SignOutDialog::askForPath()
{
    askForNewFile(this, tr("Export unsynced entries"), {tr("Table (*.csv)"), tr("JSON (*.json)")},
                  QStringLiteral("daybook-%1-unsynced").arg(m_facts.account.username),
                  [this](const QString &path) {
                      enter(Phase::Removing);
                      Q_EMIT removeRequested(path);
                  });
}

/// While it syncs, giving up leads back to the choices.
void SignOutDialog::reject()
{
    if (m_phase == Phase::Syncing)
        enter(Phase::Choosing);
    else if (m_phase != Phase::Removing)
        QDialog::reject();
}

} // namespace daybook
