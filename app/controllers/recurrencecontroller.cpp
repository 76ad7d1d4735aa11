#include "app/controllers/recurrencecontroller.h"

#include "app/controllers/accountsession.h"
#include "models/items/datetimeformat.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/pages/pagearea.h"
#include "ui/presentation/errortext.h"
#include "ui/trackers/recurrenceeditdialog.h"
#include "ui/trackers/recurrencelistdialog.h"
#include "ui/widgets/prompts.h"

#include <QAction>

namespace daybook {

RecurrenceController::RecurrenceController(AccountSession &session, MainWindow &window, QObject *parent)
    : QObject(parent),
      m_session(session),
      m_window(window),
      m_schedule({.delay = Milliseconds(500)})
{
    using enum RecurringEntries::Answer;
    connect(window.windowActions().recurringEntries, &QAction::triggered, this,
            &RecurrenceController::openList);
    connect(&window.banners(), &BannerArea::recurringAnswered, this, [this](bool creates) {
        m_window.banners().setRecurringQuestion({});
        update(creates ? Create : Skip);
    });
    connect(&m_schedule, &RefreshScheduler::due, this, [this] {
        // During a download, an entry may be missing only because it has not arrived yet.
        if (m_jobs.isBusy() || m_window.state().status().service.receivedCount > 0)
            m_schedule.schedule();
        else
            update(None);
    });
    connect(&window.state(), &AccountState::trackersChanged, this, &RecurrenceController::scheduleUpdate);
    connect(&session, &AccountSession::recordsChanged, this, &RecurrenceController::scheduleUpdate);
    scheduleUpdate();
}

void RecurrenceController::scheduleUpdate()
{
    if (m_window.state().trackers().recurrences().isEmpty())
        m_window.banners().setRecurringQuestion({});
    else
        m_schedule.schedule();
}

void RecurrenceController::update(RecurringEntries::Answer answer)
{
    m_jobs.run(
        [database = m_session.store().handle(),
         answer](const Progress &) -> Result<RecurringEntries::Outcome> {
            TRY_ASSIGN(const auto store, EntryStore::open(database));
            TRY_ASSIGN(RecurringEntries recurring, RecurringEntries::open(*store));
            return recurring.update(answer);
        },
        [this](const Result<RecurringEntries::Outcome> &outcome, bool) {
            if (!outcome)
                return m_window.showWarning(
                    tr("The recurring entries could not be created. %1").arg(errorText(outcome.error())));
            if (outcome->isChanged)
                m_session.database().reloadRecords();
            const auto &[count, since, today] = outcome->unconfirmed;
            const QLocale locale;
            const QString question = tr("%Ln recurring entry(s) became due since %1. If today is not %2, "
                                        "correct the clock of this computer first.",
                                        nullptr, static_cast<int>(count))
                                         .arg(locale.toString(since, dateFormat(locale)),
                                              locale.toString(today, dateFormat(locale)));
            m_window.banners().setRecurringQuestion(count > 0 ? question : QString());
        });
}

void RecurrenceController::openList()
{
    m_trackerKey = m_window.pages().currentTrackerKey().value_or(QString());
    m_list.reset(new RecurrenceListDialog(&m_window));
    connect(m_list.get(), &RecurrenceListDialog::editRequested, this, &RecurrenceController::openEditor);
    connect(m_list.get(), &RecurrenceListDialog::endRequested, this, [this](const Recurrence &original) {
        Recurrence ended = original;
        ended.until = m_window.state().calendar().dayAt(m_session.store().handle().clock->now());
        if (const auto saved = save(ended, original); !saved)
            m_list->message().showError(errorText(saved.error()));
        else
            m_list->message().showSuccess(tr("The recurring entry was stopped. Its past entries are kept."));
    });
    const bool hasRules = showRules();
    m_list->open();
    if (!hasRules)
        openEditor({});
}

/// Returns false if the tracker has no rules.
bool RecurrenceController::showRules()
{
    const auto recurring = RecurringEntries::open(m_session.store());
    if (!recurring) {
        m_list->message().showError(readErrorText(recurring.error()));
        return true;
    }
    const QList<Recurrence> rules = recurring->rulesOf(m_trackerKey);
    m_list->setRules(m_window.state().trackers().forKey(m_trackerKey), rules, recurring->today());
    return !rules.isEmpty();
}

void RecurrenceController::openEditor(const std::optional<Recurrence> &original)
{
    const TrackerList &trackers = m_window.state().trackers();
    m_list->message().clear();
    m_editor.reset(new RecurrenceEditDialog(
        trackers.forKey(m_trackerKey), trackers, original,
        m_window.state().calendar().dayAt(m_session.store().handle().clock->now()), m_list.get()));
    connect(m_editor.get(), &RecurrenceEditDialog::saveRequested, this,
            [this, original](const Recurrence &rule) {
                const auto finish = [this, original, rule] {
                    if (const auto saved = save(rule, original); !saved)
                        m_editor->showError(saved.error());
                    else
                        m_editor->accept();
                };
                const auto recurring = RecurringEntries::open(m_session.store());
                const auto backlog = recurring ? recurring->backlogOf(rule) : recurring.error();
                if (!backlog)
                    m_editor->showError(backlog.error());
                else if (backlog->isLarge())
                    openConfirmation(
                        m_editor.get(),
                        tr("Create %Ln past entry(s)?", nullptr, static_cast<int>(backlog->count)),
                        tr("If you have recorded these entries already, cancel and choose a later date."),
                        tr("C&reate"), finish);
                else
                    finish();
            });
    m_editor->open();
}

Result<void> RecurrenceController::save(const Recurrence &rule, const std::optional<Recurrence> &original)
{
    TRY_ASSIGN(RecurringEntries recurring, RecurringEntries::open(m_session.store()));
    TRY(recurring.save(rule, original ? &*original : nullptr));
    showRules();
    return {};
}

} // namespace daybook
