#include "ui/trackers/trackeractions.h"

#include "models/tracker/trackertemplates.h"
#include "models/tracker/valuetext.h"
#include "sync/widgets/support/themedicon.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/trackers/mappingeditor.h"
#include "ui/trackers/tariffdialog.h"
#include "ui/trackers/trackerchoicedialog.h"
#include "ui/trackers/trackereditdialog.h"
#include "ui/widgets/prompts.h"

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
        parts << field.title();
    return parts.join(u", ");
}

/// Joins the first few of \p names, so that a message has a limited size.
QString joinFirstNames(const QStringList &names)
{
    constexpr qsizetype limit = 5;
    return names.mid(0, limit).join(u", ") + (names.size() > limit ? u", …"_s : QString());
}

} // namespace

TrackerActions::TrackerActions(const Clock &clock, const AccountState &state, QWidget *window)
    : QObject(window),
      m_window(window),
      m_separator(new QAction(this)),
      m_clock(clock),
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
    m_moveUpAction = createAction(u"moveTrackerUpAction"_s, tr("Move &Up"), &TrackerActions::moveUp);
    m_moveDownAction = createAction(u"moveTrackerDownAction"_s, tr("Move Do&wn"), &TrackerActions::moveDown);
    m_moveUpAction->setShortcut(Qt::ALT | Qt::SHIFT | Qt::Key_Up);
    m_moveDownAction->setShortcut(Qt::ALT | Qt::SHIFT | Qt::Key_Down);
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
    return {m_editAction, m_renameAction, m_moveUpAction,  m_moveDownAction,
            m_separator,  m_mergeAction,  m_archiveAction, m_deleteAction};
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

void TrackerActions::requestSucceeded(const std::optional<QString> &keyToShow)
{
    const std::optional<Completion> completion = std::exchange(m_completion, std::nullopt);
    if (!completion)
        return;
    m_dialog.reset();
    if (const auto key = keyToShow ? keyToShow : completion->keyToShow)
        Q_EMIT showTrackerRequested(*key);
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
        if (item.id == templateId)
            editTemplate(templateId, item.tracker);
    }
}

void TrackerActions::editTemplate(const QString &templateId, Tracker definition)
{
    if (templateId == customTemplateId) {
        definition.name.clear();
        definition.color = trackerColors()[m_state.trackers().listed().size() % trackerColors().size()];
    }
    auto *dialog = new TrackerEditDialog(definition, true, m_state.calendar().dayAt(m_clock.now()), m_window);
    connect(dialog, &TrackerEditDialog::saveRequested, this, &TrackerActions::create);
    openDialog(dialog);
}

void TrackerActions::edit()
{
    auto *dialog =
        new TrackerEditDialog(currentTracker(), false, m_state.calendar().dayAt(m_clock.now()), m_window);
    connect(dialog, &TrackerEditDialog::saveRequested, this, &TrackerActions::saveEdited);
    openDialog(dialog);
}

void TrackerActions::editPrices()
{
    const Tracker original = currentTracker();
    auto *dialog = new TariffDialog(original, m_state.calendar().dayAt(m_clock.now()), m_window);
    connect(dialog, &TariffDialog::saveRequested, this, [this, original](const Tracker &edited) {
        m_completion = Completion();
        Q_EMIT settingsSaveRequested(original, edited);
    });
    openDialog(dialog);
}

void TrackerActions::move(int step)
{
    if (const auto moved = m_state.trackers().moved(currentTracker(), step))
        save(*moved, {});
}

void TrackerActions::saveEdited(const Tracker &edited, QDate targetStart)
{
    const Tracker stored = m_state.trackers().forKey(edited.key);
    const Tracker original = edited.record ? *Tracker::from(edited.record->fields) : stored;
    const Reading latest = m_state.summaries().value(stored.key).latest.value_or(Reading());
    QStringList converted;
    QStringList corrected;
    bool canConvert = true;
    for (const TrackerField &field : edited.fields) {
        const TrackerField *old = original.field(field.key);
        const auto conversion =
            old && !field.unit.isEmpty() ? conversionBetween(old->unit, field.unit) : std::nullopt;
        if (!old || old->storedUnit.isEmpty() || (conversion && conversion->isIdentity()) ||
            (field.isDuration() && field.unit.isEmpty()))
            continue;
        canConvert = canConvert && !field.unit.isEmpty() && field.accepts(field.unit);
        const bool isLeading = field.key == stored.visibleFields().constFirst().key && latest.values.value(0);
        const auto number = Decimal::fromJsonNumber(
            fromSteps(*old, isLeading ? latest.values.value(0).value_or(0) : 0).toString().toStdString());
        const Quantity example(isLeading && number ? *number : *Decimal::fromThousandths(10'000),
                               old->storedUnit);
        TrackerField typed = *old;
        typed.unit = typed.storedUnit;
        const Quantity shown = old->displayed(example.number);
        const auto inStoredUnit = old->toStored(shown);
        const Decimal storedNumber = inStoredUnit ? *inStoredUnit : example.number;
        converted += tr("%1 is shown as %2").arg(formatQuantity(*old, shown), formatQuantity(field, shown));
        corrected += tr("%1 becomes %2")
                         .arg(formatQuantity(typed, storedNumber),
                              withUnit(formatValue(typed, storedNumber), field.unit));
    }
    const auto correct = [this, edited] {
        m_completion = Completion();
        Q_EMIT unitCorrectionRequested(edited);
    };
    if (corrected.isEmpty() || (!stored.latestEntryAt && canConvert))
        return save(edited, {}, targetStart);
    if (!stored.latestEntryAt)
        return correct();

    QWidget *parent = m_dialog && m_dialog->isVisible() ? m_dialog.get() : m_window;
    auto *box = new QMessageBox(QMessageBox::Question, tr("Change Unit"),
                                tr("What does the new unit mean for the existing entries?"),
                                QMessageBox::Cancel, parent);
    const QString correction =
        tr("Correct the Unit keeps the numbers of all existing entries: %1.").arg(corrected.join(u", "_s));
    box->setInformativeText(canConvert
                                ? tr("Convert keeps the quantities: %1.").arg(converted.join(u", "_s)) +
                                      u"\n\n"_s + correction
                                : correction + u"\n\n"_s +
                                      tr("Daybook cannot convert these units. To record both, cancel and add "
                                         "a field or a tracker."));
    if (canConvert) {
        QPushButton *convertButton = box->addButton(tr("Con&vert"), QMessageBox::AcceptRole);
        convertButton->setObjectName(u"convertButton"_s);
        box->setDefaultButton(convertButton);
        connect(convertButton, &QPushButton::clicked, this, [=, this] { save(edited, {}, targetStart); });
    } else {
        box->setDefaultButton(QMessageBox::Cancel);
    }
    QPushButton *correctButton = box->addButton(tr("C&orrect the Unit"), QMessageBox::DestructiveRole);
    correctButton->setObjectName(u"correctButton"_s);
    connect(correctButton, &QPushButton::clicked, this, correct);
    openPrompt(box);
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

void TrackerActions::mergeInto(const std::optional<QString> &targetKey)
{
    const Tracker source = currentTracker();
    QList<Tracker> targets = m_state.trackers().listed();
    if (targetKey) { // The target of an earlier merge can be hidden.
        targets.removeIf(
            [&](const Tracker &target) { return foldTrackerKey(target.key) == foldTrackerKey(*targetKey); });
        targets.prepend(m_state.trackers().forKey(*targetKey));
    }
    QList<TrackerChoiceDialog::Choice> choices;
    QStringList incompatible;
    for (const Tracker &target : std::as_const(targets)) {
        if (TrackerMapping::propose(source, target).isPossible() || (targetKey && choices.isEmpty()))
            choices.append({target.key, target, fieldsWithUnits(target)});
        else if (target.id() != source.id())
            incompatible += target.title();
    }
    const QString prompt =
        choices.isEmpty()
            ? tr("No other tracker has fields and units that suit “%1”.")
            : tr("Choose the tracker that receives all entries of “%1”. You can undo the merge.");
    auto *dialog = new TrackerChoiceDialog(tr("Merge Tracker"), tr("&Merge"), prompt.arg(source.title()),
                                           choices, m_window);
    auto *editor = new MappingEditor;
    dialog->addWidget(editor);
    if (!incompatible.isEmpty())
        dialog->addNote(
            tr("Not offered because the kinds or units differ: %1").arg(joinFirstNames(incompatible)));
    const auto showMapping = [dialog, editor, source] {
        editor->setMappings({TrackerMapping::propose(source, dialog->choice().tracker)});
    };
    connect(dialog, &TrackerChoiceDialog::choiceChanged, editor, showMapping);
    if (!choices.isEmpty())
        showMapping();
    connect(dialog, &TrackerDialog::submitted, this, [this, dialog, editor] {
        const auto mappings = editor->mappings();
        if (!mappings)
            return dialog->showError(mappings.error());
        const TrackerMapping &mapping = mappings->first();
        m_completion = {tr("“%1” was merged into “%2”.").arg(mapping.source.title(), mapping.target.title()),
                        mapping.target.key};
        Q_EMIT mergeRequested(mapping);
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
    const auto count = m_countEntries ? m_countEntries(tracker.key) : std::nullopt;
    const QString question = !count        ? tr("Delete the tracker “%1” and all of its entries?")
                             : *count == 0 ? tr("Delete the tracker “%1”? It has no entries.")
                                           : tr("Delete the tracker “%1” and its %Ln entry(s)?", nullptr,
                                                static_cast<int>(*count));
    const QString text =
        question.arg(tracker.title()) + u"\n\n"_s +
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
                m_completion = {tr("“%1” was deleted.").arg(deleted.title())};
                Q_EMIT deleteRequested(deleted);
            });
    openDialog(box);
}

void TrackerActions::create(const Tracker &definition)
{
    const Tracker tracker = newTracker(definition);
    save(tracker, {.keyToShow = tracker.key});
}

void TrackerActions::save(const Tracker &tracker, const Completion &completion, QDate targetStart)
{
    m_completion = completion;
    Q_EMIT saveRequested(tracker, targetStart);
}

} // namespace daybook
