#pragma once

#include "sync/core/clock.h"
#include "sync/record/conflict.h"

#include <QObject>
#include <QStringList>

namespace daybook {

class EntryBrowser;
class WindowDialogs;
struct WindowActions;

/// What can be done with the selected entries, from menu, keys and Why? panel alike: asks the person first
/// where it cannot be taken back. **Owner:** the window, which owns all that is borrowed here.
class EntryCommands final : public QObject
{
    Q_OBJECT

public:
    EntryCommands(const WindowActions &actions, EntryBrowser &browser, WindowDialogs &dialogs,
                  const Clock &clock, QObject *parent);
    /// What the editor offers.
    void setCategories(const QStringList &categories) { m_categories = categories; }
    void decide(); ///< of the selected entry, where it is in conflict

Q_SIGNALS:
    void deleteRequested(const QList<daybook::ClientEntryId> &ids);
    void retryRequested(const daybook::ClientEntryId &id);
    void undoDeletionRequested(const daybook::ClientEntryId &id);
    void sendAsNewRequested(const daybook::ClientEntryId &id);
    void discardRequested(const daybook::ClientEntryId &id);
    void decisionRequested(const daybook::ConflictDecision &decision);
    void putBackRequested(const daybook::EntryEdit &edit);
    void pasteRequested(const QString &rows);
    void declined(const QString &reason); ///< what was asked for is not done

private:
    void connectWhyPanel();
    void forward(void (EntryCommands::*request)(const ClientEntryId &));
    void edit();
    QList<Entry> selectedEntries();
    void remove();
    void discard();
    void copyEntries();
    void copyDetails();

    EntryBrowser &m_browser;
    WindowDialogs &m_dialogs;
    const Clock &m_clock;
    QStringList m_categories;
};

} // namespace daybook
