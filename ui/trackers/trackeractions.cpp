#include "ui/trackers/trackeractions.h"

#include "models/tracker/trackertemplates.h"
#include "sync/widgets/support/themedicon.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/trackers/trackerchoicedialog.h"
#include "ui/trackers/trackereditdialog.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView customTemplateId("custom");

/// Lists the visible fields of \p tracker, such as `Systolic (mmHg), Pulse (bpm)`.
QString fieldsWithUnits(const Tracker &tracker)
{
    QStringList parts;
    for (const TrackerField &field : tracker.visibleFields())
        parts << (field.unit.isEmpty() ? field.name : u"%1 (%2)"_s.arg(field.name, field.unit));
    return parts.join(u", ");
}

/// Joins the first few of \p names, so that a message has a limited size.
QString joinFirstNames(const QStringList &names)
{
    constexpr qsizetype limit = 5;
    return names.mid(0, limit).join(u", ") + (names.size() > limit ? u", …"_s : QString());
}

} // namespace

TrackerActions::TrackerActions(const AccountState &state, QWidget *window)
    : QObject(window),
      m_window(window),
      m_separator(new QAction(this)),
      m_state(state)
{
    const auto createAction = [this](const QString &objectName, const QString &text,
                                     void (TrackerActions::*slot)()) {
        auto *action = new QAction(text, this);
        action->setObjectName(objectName);
        connect(action, &QAction::triggered, this, slot);
        return action;
    };
    m_newAction = createAction(u"newTrackerAction"_s, tr("&New Tracker…"), &TrackerActions::chooseTemplate);
    m_editAction = createAction(u"editTrackerAction"_s, tr("&Edit Tracker…"), &TrackerActions::edit);
    m_renameAction = createAction(u"renameTrackerAction"_s, tr("&Rename…"), &TrackerActions::rename);
    m_mergeAction = createAction(u"mergeTrackerAction"_s, tr("&Merge Into…"), &TrackerActions::merge);
    m_archiveAction = createAction(u"archiveTrackerAction"_s, {}, &TrackerActions::toggleArchived);
    m_deleteAction =
        createAction(u"deleteTrackerAction"_s, tr("&Delete Tracker…"), &TrackerActions::confirmDeletion);
    m_newAction->setIcon(themedIcon("add"_L1));
    m_newAction->setShortcut(Qt::CTRL | Qt::Key_T);
    m_editAction->setIcon(themedIcon("edit"_L1));
    m_renameAction->setShortcut(Qt::Key_F2);
    m_deleteAction->setIcon(themedIcon("delete"_L1));
    m_separator->setSeparator(true);
    updateActions();
    connect(&state, &AccountState::trackersChanged, this, &TrackerActions::updateActions);
    connect(&state, &AccountState::aboutToReset, this, &TrackerActions::closeDialogs);
}

QList<QAction *> TrackerActions::currentTrackerActions() const
{
    return {m_editAction, m_renameAction, m_separator, m_mergeAction, m_archiveAction, m_deleteAction};
}

void TrackerActions::setCurrentTracker(const std::optional<QString> &key)
{
    m_currentKey = key;
    updateActions();
}

Tracker TrackerActions::currentTracker() const
{
    return m_state.trackers().forKey(m_currentKey.value_or(QString()));
}

void TrackerActions::updateActions()
{
    for (QAction *action : currentTrackerActions())
        action->setEnabled(m_currentKey.has_value());
    m_archiveAction->setText(m_currentKey && currentTracker().isArchived ? tr("Un&archive") : tr("&Archive"));
}

bool TrackerActions::hasUnsavedChanges() const
{
    const auto *editor = qobject_cast<TrackerEditDialog *>(m_dialog.get());
    return editor && editor->isVisible() && editor->hasUnsavedChanges();
}

void TrackerActions::openDialog(QDialog *dialog)
{
    m_dialog.reset(dialog);
    dialog->open();
}

void TrackerActions::closeDialogs()
{
    m_dialog.reset();
    m_completion.reset();
}

void TrackerActions::requestSucceeded()
{
    const std::optional<Completion> completion = std::exchange(m_completion, std::nullopt);
    if (!completion)
        return;
    m_dialog.reset();
    if (completion->keyToShow)
        Q_EMIT showTrackerRequested(*completion->keyToShow);
    if (!completion->text.isEmpty())
        Q_EMIT succeeded(completion->text);
}

void TrackerActions::requestFailed(const Error &error)
{
    m_completion.reset();
    if (auto *dialog = qobject_cast<TrackerDialog *>(m_dialog.get()); dialog && dialog->isVisible())
        dialog->showError(error);
    else
        Q_EMIT failed(TrackerDialog::describe(error));
}

void TrackerActions::chooseTemplate()
{
    QList<TrackerChoiceDialog::Choice> choices;
    for (const TrackerTemplate &item : trackerTemplates())
        choices.append({item.id, item.tracker, item.description});
    auto *dialog = new TrackerChoiceDialog(tr("New Tracker"), tr("&Next"),
                                           tr("Choose a template. You can adjust it in the next step."),
                                           choices, m_window);
    connect(dialog, &TrackerDialog::submitted, this,
            [this, dialog] { editTemplate(dialog->choice().id, dialog->choice().tracker); });
    openDialog(dialog);
}

void TrackerActions::createFromTemplate(const QString &templateId)
{
    for (const TrackerTemplate &item : trackerTemplates()) {
        if (item.id != templateId)
            continue;
        if (templateId == customTemplateId || m_state.trackers().findByName(item.tracker.name))
            editTemplate(templateId, item.tracker);
        else
            create(item.tracker);
    }
}

void TrackerActions::editTemplate(const QString &templateId, Tracker definition)
{
    if (templateId == customTemplateId) {
        definition.name.clear();
        definition.color = trackerColors()[m_state.trackers().listed().size() % trackerColors().size()];
    }
    auto *dialog = new TrackerEditDialog(definition, true, m_window);
    connect(dialog, &TrackerEditDialog::saveRequested, this, &TrackerActions::create);
    openDialog(dialog);
}

void TrackerActions::edit()
{
    auto *dialog = new TrackerEditDialog(currentTracker(), false, m_window);
    connect(dialog, &TrackerEditDialog::saveRequested, this,
            [this](const Tracker &tracker) { save(tracker, {}); });
    openDialog(dialog);
}

void TrackerActions::rename()
{
    const Tracker tracker = currentTracker();
    auto *dialog = new TrackerDialog(tr("Rename Tracker"), tr("&Rename"), m_window);
    auto *nameEdit = new QLineEdit(tracker.name);
    nameEdit->setObjectName(u"nameEdit"_s);
    nameEdit->setMinimumWidth(360);
    nameEdit->selectAll();
    auto *label = new QLabel(tr("&Name:"));
    label->setBuddy(nameEdit);
    dialog->addWidget(label);
    dialog->addWidget(nameEdit);
    nameEdit->setFocus();
    connect(dialog, &TrackerDialog::submitted, this, [this, dialog, nameEdit, key = tracker.key] {
        Tracker renamed = m_state.trackers().forKey(key);
        renamed.name = TrackerDialog::cleanText(*nameEdit);
        nameEdit->setFocus();
        if (const QString problem = TrackerDialog::nameProblem(renamed.name); !problem.isEmpty())
            dialog->showMessage(problem);
        else
            save(renamed, {});
    });
    openDialog(dialog);
}

void TrackerActions::merge()
{
    const Tracker source = currentTracker();
    QList<TrackerChoiceDialog::Choice> choices;
    QStringList otherKind;
    QStringList otherUnits;
    for (const Tracker &target : m_state.trackers().listed()) {
        if (target.id() == source.id())
            continue;
        if (source.canMergeInto(target))
            choices.append({target.key, target, fieldsWithUnits(target)});
        else
            (target.kind == source.kind ? otherUnits : otherKind).append(target.title());
    }
    const QString prompt =
        choices.isEmpty()
            ? tr("No other tracker has the same kind and units as “%1”. To merge it, first edit the trackers "
                 "so that they match.")
            : tr("Choose the tracker that receives all entries of “%1”. You can undo the merge.");
    auto *dialog = new TrackerChoiceDialog(tr("Merge Tracker"), tr("&Merge"), prompt.arg(source.title()),
                                           choices, m_window);
    if (!otherKind.isEmpty())
        dialog->addNote(tr("Not offered because the kind differs: %1").arg(joinFirstNames(otherKind)));
    if (!otherUnits.isEmpty())
        dialog->addNote(
            tr("Not offered because the fields or units differ: %1").arg(joinFirstNames(otherUnits)));
    connect(dialog, &TrackerDialog::submitted, this, [this, dialog, key = source.key] {
        // Another device may have changed the trackers since the dialog was opened.
        const Tracker from = m_state.trackers().forKey(key);
        const Tracker to = m_state.trackers().forKey(dialog->choice().id);
        m_completion = {tr("“%1” was merged into “%2”.").arg(from.title(), to.title()), to.key};
        Q_EMIT mergeRequested(from, to);
    });
    openDialog(dialog);
}

void TrackerActions::toggleArchived()
{
    Tracker tracker = currentTracker();
    tracker.isArchived = !tracker.isArchived;
    const QString text = tracker.isArchived ? tr("“%1” was archived. Its entries are kept.")
                                            : tr("“%1” is no longer archived.");
    save(tracker, {text.arg(tracker.title())});
}

void TrackerActions::confirmDeletion()
{
    const Tracker tracker = currentTracker();
    const QString text =
        tr("Delete the tracker “%1” and all of its entries?").arg(tracker.title()) + u"\n\n"_s +
        tr("Edit > Recently Deleted restores the entries for 30 days. To keep them, archive the "
           "tracker instead.");
    auto *box = new QMessageBox(QMessageBox::Warning, tr("Delete Tracker"), text, {}, m_window);
    QPushButton *deleteButton = box->addButton(tr("&Delete"), QMessageBox::DestructiveRole);
    deleteButton->setObjectName(u"acceptButton"_s);
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    disableRichText(*box);
    connect(box, &QMessageBox::buttonClicked, this,
            [this, deleteButton, key = tracker.key](QAbstractButton *button) {
                if (button != deleteButton)
                    return;
                const Tracker deleted = m_state.trackers().forKey(key);
                m_completion = {
                    tr("“%1” was deleted. To restore it, choose Edit > Undo.").arg(deleted.title())};
                Q_EMIT deleteRequested(deleted);
            });
    openDialog(box);
}

void TrackerActions::create(const Tracker &definition)
{
    // The store would accept the name of a category that has no record yet, and redefine that tracker.
    if (m_state.trackers().findByName(definition.name)) {
        requestFailed({ErrorKind::InvalidArgument, definition.name, duplicateTrackerName});
        return;
    }
    const Tracker tracker = m_state.trackers().prepareNew(definition);
    save(tracker, {.keyToShow = tracker.key});
}

void TrackerActions::save(const Tracker &tracker, const Completion &completion)
{
    m_completion = completion;
    Q_EMIT saveRequested(tracker);
}

} // namespace daybook
