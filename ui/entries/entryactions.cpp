#include "ui/entries/entryactions.h"

#include "models/items/datetimeformat.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/mainwindow/dialogcontroller.h"
#include "ui/mainwindow/mainwindowactions.h"
#include "ui/presentation/entrytext.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QLocale>

namespace daybook {

namespace {

/// More at once would be read, and asked about, entry by entry.
constexpr int maximumAtOnce = 10'000;

QString summary(const Entry &entry)
{
    const QLocale locale;
    QStringList parts{entry.fields.value.toUserText(locale)};
    if (!entry.fields.category.isEmpty())
        parts << entry.fields.category;
    return parts.join(QLatin1Char(' ')) + QStringLiteral(", ") +
           recordedText(entry.fields.recordedAt, locale);
}

} // namespace

EntryCommands::EntryCommands(const WindowActions &actions, EntryBrowser &browser, WindowDialogs &dialogs,
                             const Clock &clock, QObject *parent)
    : QObject(parent),
      m_browser(browser),
      m_dialogs(dialogs),
      m_clock(clock)
{
    const auto does = [this](const QAction *action, const auto &what) {
        connect(action, &QAction::triggered, this, what);
    };
    does(actions.edit, [this] { edit(); });
    does(actions.remove, [this] { remove(); });
    does(actions.undoDeletion, [this] { forward(&EntryCommands::undoDeletionRequested); });
    does(actions.copyEntries, [this] { copyEntries(); });
    does(actions.pasteEntries, [this] { Q_EMIT pasteRequested(QGuiApplication::clipboard()->text()); });
    does(actions.decide, [this] { decide(); });
    does(actions.retry, [this] { forward(&EntryCommands::retryRequested); });
    does(actions.sendAsNew, [this] { forward(&EntryCommands::sendAsNewRequested); });
    does(actions.discard, [this] { discard(); });
    does(actions.copyDetails, [this] { copyDetails(); });
    connect(&browser.table(), &EntryTable::openRequested, this, &EntryCommands::edit);
    connect(&dialogs, &WindowDialogs::decisionRequested, this, &EntryCommands::decisionRequested);
    connectWhyPanel();
}

void EntryCommands::connectWhyPanel()
{
    const WhyPanel *panel = &m_browser.why();
    connect(panel, &WhyPanel::editRequested, this, &EntryCommands::edit);
    connect(panel, &WhyPanel::decisionRequested, this, &EntryCommands::decide);
    connect(panel, &WhyPanel::putBackRequested, this, &EntryCommands::putBackRequested);
    connect(panel, &WhyPanel::undoDeletionRequested, this, &EntryCommands::undoDeletionRequested);
    connect(panel, &WhyPanel::retryRequested, this, &EntryCommands::retryRequested);
    connect(panel, &WhyPanel::sendAsNewRequested, this, &EntryCommands::sendAsNewRequested);
    connect(panel, &WhyPanel::discardRequested, this, &EntryCommands::discard);
}

void EntryCommands::forward(void (EntryCommands::*request)(const ClientEntryId &))
{
    if (const auto entry = m_browser.selectedEntry())
        Q_EMIT(this->*request)(entry->id);
}

/// An editor shows only one side of a conflict.
void EntryCommands::edit()
{
    if (m_browser.conflict())
        decide();
    else if (const auto entry = m_browser.selectedEntry(); entry && !entry->deleted)
        m_dialogs.openEditor(*entry, m_categories, m_clock);
}

void EntryCommands::decide()
{
    if (const auto conflict = m_browser.conflict())
        m_dialogs.openConflict(*conflict);
}

QList<Entry> EntryCommands::selectedEntries()
{
    const QList<Entry> entries = m_browser.selectedEntries();
    if (entries.isEmpty())
        Q_EMIT declined(tr("The list has just changed. Select the entries again."));
    return entries;
}

void EntryCommands::remove()
{
    if (const auto conflict = m_browser.conflict();
        conflict && !conflict->mine) { // it is deleted here already
        decide();
        return;
    }
    const QLocale locale;
    if (const int count = m_browser.table().selectedCount(); count > maximumAtOnce) {
        Q_EMIT declined(tr("At most %1 entries can be deleted at once; %2 are selected.")
                            .arg(locale.toString(maximumAtOnce), locale.toString(count)));
        return;
    }
    QList<Entry> entries = selectedEntries();
    entries.removeIf([](const Entry &entry) { return entry.deleted; });
    if (entries.isEmpty())
        return;
    QList<ClientEntryId> ids;
    for (const Entry &entry : entries)
        ids.append(entry.id);
    const bool isOne = ids.size() == 1;
    m_dialogs.confirm(isOne ? tr("Delete this entry?")
                            : tr("Delete %1 entries?").arg(locale.toString(ids.size())),
                      isOne ? summary(entries.first()) : QString(), tr("&Delete"), [this, ids] {
                          const int row = m_browser.table().firstSelectedRow();
                          Q_EMIT deleteRequested(ids);
                          m_browser.table().selectNear(row);
                      });
}

void EntryCommands::discard()
{
    const auto entry = m_browser.selectedEntry();
    if (!entry)
        return;
    const bool isKnownThere = entry->server && !entry->server->deleted;
    const QString outcome = isKnownThere
                                ? tr("The entry becomes what the server has.")
                                : tr("The entry disappears, also from the server if it arrived there.");
    m_dialogs.confirm(tr("Discard this change?"), summary(*entry) + QLatin1Char('\n') + outcome,
                      tr("&Discard"), [this, id = entry->id] { Q_EMIT discardRequested(id); });
}

void EntryCommands::copyEntries()
{
    const QLocale locale;
    if (const int count = m_browser.table().selectedCount(); count > maximumAtOnce)
        Q_EMIT declined(tr("At most %1 entries can be copied at once; %2 are selected. Export writes all of "
                           "them to a file.")
                            .arg(locale.toString(maximumAtOnce), locale.toString(count)));
    else if (const QList<Entry> entries = selectedEntries(); !entries.isEmpty())
        QGuiApplication::clipboard()->setText(rowsText(entries, locale));
}

void EntryCommands::copyDetails() { QGuiApplication::clipboard()->setText(m_browser.why().detailsText()); }

} // namespace daybook
