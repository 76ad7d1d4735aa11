#include "ui/trackers/trackeractions.h"

#include "models/subjects/money/labelbudget.h"
#include "models/subjects/subject.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/subjects/meter/advancedialog.h"
#include "ui/subjects/meter/tariffdialog.h"
#include "ui/subjects/money/labelbudgetdialog.h"
#include "ui/trackers/currencydialog.h"
#include "ui/trackers/labelrenamedialog.h"
#include "ui/trackers/mappingeditor.h"
#include "ui/trackers/mergequestionlist.h"
#include "ui/trackers/trackerchoicedialog.h"
#include "ui/trackers/trackereditdialog.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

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
    const QString joined = names.mid(0, limit).join(u", ");
    return names.size() > limit ? joined + u", …"_s : joined;
}

QString storedUnitOf(const TrackerField &field)
{
    const auto value = field.normalized(field.displayed({}));
    return value ? value->unit : field.unit;
}

/// Returns the corrections that would give the numbers of \p original the units of \p edited.
QList<UnitCorrection> changedUnits(const Tracker &original, const Tracker &edited)
{
    QList<UnitCorrection> changes;
    for (const TrackerField &field : edited.fields) {
        const TrackerField *old = original.field(field.key);
        if (!old)
            continue;
        const QString from = storedUnitOf(*old);
        const auto conversion = conversionBetween(from, storedUnitOf(field));
        const bool isSameUnit =
            old->displayUnit() == field.displayUnit() || (conversion && conversion->isIdentity());
        const bool staysTime = old->isDuration() && conversion;
        // A new dose, such as 1 g instead of 500 mg, must not change the earlier doses.
        if (!isSameUnit && !staysTime && !traitsOf(original).hasPortions)
            changes.append({field.key, from, field.displayUnit()});
    }
    return changes;
}

} // namespace

TrackerActions::TrackerActions(const Clock &clock, const AccountState &state, QWidget *window)
    : QObject(window),
      m_window(window),
      m_clock(clock),
      m_state(state)
{
    const auto createAction = [this](const QString &objectName, const QString &text, const auto &slot) {
        auto *action = new QAction(text, this);
        action->setObjectName(objectName);
        connect(action, &QAction::triggered, this, slot);
        return action;
    };
    m_newAction = createAction(u"newTrackerAction"_s, tr("&New Tracker…"), &TrackerActions::chooseTemplate);
    QAction *editAction = createAction(u"editTrackerAction"_s, tr("&Edit Tracker…"), &TrackerActions::edit);
    QAction *renameAction = createAction(u"renameTrackerAction"_s, tr("&Rename…"), &TrackerActions::rename);
    QAction *moveUpAction = createAction(u"moveTrackerUpAction"_s, tr("Move &Up"), [this] { move(-1); });
    QAction *moveDownAction = createAction(u"moveTrackerDownAction"_s, tr("Move Do&wn"), [this] { move(1); });
    moveUpAction->setShortcut(Qt::ALT | Qt::SHIFT | Qt::Key_Up);
    moveDownAction->setShortcut(Qt::ALT | Qt::SHIFT | Qt::Key_Down);
    QAction *mergeAction = createAction(u"mergeTrackerAction"_s, tr("&Merge Into…"),
                                        [this] { mergeInto(currentTracker().id, {}); });
    m_archiveAction = createAction(u"archiveTrackerAction"_s, {}, &TrackerActions::toggleArchived);
    QAction *deleteAction =
        createAction(u"deleteTrackerAction"_s, tr("&Delete Tracker…"), &TrackerActions::confirmDeletion);
    m_newAction->setIcon(themedIcon("add"_L1));
    m_newAction->setShortcut(Qt::CTRL | Qt::Key_T);
    editAction->setIcon(themedIcon("edit"_L1));
    renameAction->setShortcut(Qt::Key_F2);
    deleteAction->setIcon(themedIcon("delete"_L1));
    auto *separator = new QAction(this);
    separator->setSeparator(true);
    m_trackerActions = {editAction, renameAction, moveUpAction,    moveDownAction,
                        separator,  mergeAction,  m_archiveAction, deleteAction};
    updateActions();
    connect(&state, &AccountState::trackersChanged, this, &TrackerActions::updateActions);
    connect(&state, &AccountState::aboutToReset, this, &TrackerActions::closeDialogs);
}

void TrackerActions::setCurrentTracker(const std::optional<RecordId> &id)
{
    m_currentId = id;
    updateActions();
}

QDate TrackerActions::today() const { return m_state.calendar().dayAt(m_clock.now()); }

Tracker TrackerActions::currentTracker() const
{
    return m_state.trackers().forId(m_currentId.value_or(RecordId()));
}

void TrackerActions::updateActions()
{
    for (QAction *action : std::as_const(m_trackerActions))
        action->setEnabled(m_currentId.has_value());
    const bool isArchived = m_currentId && currentTracker().isArchived();
    m_archiveAction->setText(isArchived ? tr("Un&archive") : tr("&Archive"));
}

bool TrackerActions::hasUnsavedChanges() const
{
    const auto *editor = qobject_cast<TrackerEditDialog *>(m_dialog.get());
    return editor && editor->isVisible() && editor->hasUnsavedChanges();
}

void TrackerActions::openDialog(QDialog *dialog)
{
    m_onCounted = {};
    m_dialog.reset(dialog);
    dialog->open();
}

void TrackerActions::closeDialogs()
{
    m_unitQuestion.reset();
    m_dialog.reset();
    m_completion.reset();
    m_onCounted = {};
}

void TrackerActions::requestSucceeded()
{
    const std::optional<Completion> completion = std::exchange(m_completion, std::nullopt);
    if (!completion)
        return;
    closeDialogs();
    Q_EMIT saved();
    if (completion->idToShow)
        Q_EMIT showTrackerRequested(*completion->idToShow);
    if (!completion->text.isEmpty())
        Q_EMIT succeeded(completion->text);
}

void TrackerActions::requestFailed(const Error &error)
{
    m_completion.reset();
    m_unitQuestion.reset();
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
    auto *dialog =
        new TrackerChoiceDialog(tr("New Tracker"), tr("C&reate"),
                                tr("Choose a template. You can adjust it afterward."), choices, m_window);
    connect(dialog, &TrackerDialog::submitted, this,
            [this, dialog] { createFromTemplate(dialog->choice().id); });
    openDialog(dialog);
}

void TrackerActions::createFromTemplate(const QString &templateId)
{
    const std::optional<Tracker> definition = templateTracker(templateId);
    if (!definition)
        return;
    if (templateId == customTemplateId)
        return editCustomTracker(*definition);
    Tracker tracker = newTracker(*definition, m_clock.now());
    tracker.isSetupPending = true;
    for (int number = 2; !m_state.trackers().named(tracker.name).isEmpty(); ++number)
        tracker.name = definition->name + u' ' + QString::number(number);
    save(tracker, {.idToShow = tracker.id});
}

void TrackerActions::editCustomTracker(Tracker definition)
{
    definition.name.clear();
    definition.color = trackerColors()[m_state.trackers().listed().size() % trackerColors().size()];
    auto *dialog = new TrackerEditDialog(definition, TrackerEditDialog::Mode::Create, m_state.calendar(),
                                         today(), m_window);
    connect(dialog, &TrackerEditDialog::saveRequested, this,
            [this](const Tracker &edited, QDate targetStart) {
                const Tracker tracker = newTracker(edited, m_clock.now());
                save(tracker, {.idToShow = tracker.id}, targetStart);
            });
    openDialog(dialog);
}

void TrackerActions::edit()
{
    auto *dialog = new TrackerEditDialog(currentTracker(), TrackerEditDialog::Mode::Edit, m_state.calendar(),
                                         today(), m_window);
    connect(dialog, &TrackerEditDialog::saveRequested, this, &TrackerActions::saveEdited);
    openDialog(dialog);
}

void TrackerActions::editPrices()
{
    auto *dialog = new TariffDialog(currentTracker(), today(), m_window);
    connect(dialog, &TariffDialog::saveRequested, this, &TrackerActions::saveAnswer);
    openDialog(dialog);
}

void TrackerActions::editAdvance()
{
    auto *dialog = new AdvanceDialog(currentTracker(), today(), m_window);
    connect(dialog, &AdvanceDialog::saveRequested, this, &TrackerActions::saveAnswer);
    openDialog(dialog);
}

void TrackerActions::editLabelBudgets(const QStringList &labels)
{
    const Tracker tracker = currentTracker();
    auto *dialog = new LabelBudgetDialog(tracker, labelBudgetStart(tracker, m_state.calendar(), today()),
                                         labels, m_window);
    connect(dialog, &LabelBudgetDialog::saveRequested, this, &TrackerActions::saveAnswer);
    openDialog(dialog);
}

void TrackerActions::renameLabel(const QString &label, const QStringList &labels)
{
    const Tracker tracker = currentTracker();
    auto *dialog = new LabelRenameDialog(tracker, labels, label, m_window);
    connect(dialog, &LabelRenameDialog::renameRequested, this,
            [this, id = tracker.id](const LabelRename &rename) {
                m_completion = {tr("The label “%1” is now “%2”.").arg(rename.from, rename.to)};
                Q_EMIT labelRenameRequested(m_state.trackers().forId(id), rename);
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
    const Tracker original =
        edited.stored.record ? decodeTracker(*edited.stored.record) : m_state.trackers().forId(edited.id);
    if (!edited.stored.record && edited == original) // Do not store a placeholder.
        return closeDialogs();
    const QList<UnitCorrection> changes = changedUnits(original, edited);
    if (changes.isEmpty())
        return save(edited, {}, targetStart);
    const auto hasEditor = [this] { return m_dialog && m_dialog->isVisible(); };
    countUnits(edited.id, changes,
               [=, this, hadEditor = hasEditor()](const UnitCorrectionDialog::Counts &counts) {
                   if (hasEditor() == hadEditor) // Otherwise the user has closed the editor during the count.
                       askAboutChangedUnits(edited, changes, counts, targetStart);
               });
}

void TrackerActions::countUnits(const RecordId &trackerId, const QList<UnitCorrection> &corrections,
                                const CountsHandler &onCounted)
{
    QStringList keys;
    for (const UnitCorrection &correction : corrections)
        keys += correction.fieldKey;
    keys.removeDuplicates();
    m_onCounted = onCounted;
    Q_EMIT unitCountsRequested(trackerId, keys);
}

void TrackerActions::setUnitCounts(const UnitCorrectionDialog::Counts &counts)
{
    if (const CountsHandler onCounted = std::exchange(m_onCounted, {}))
        onCounted(counts);
}

void TrackerActions::askAboutChangedUnits(const Tracker &edited, QList<UnitCorrection> changes,
                                          const UnitCorrectionDialog::Counts &counts, QDate targetStart)
{

    changes.removeIf([&](const UnitCorrection &change) {
        const bool losesTargets =
            !edited.field(change.fieldKey)->accepts(change.from) && change.affectsTargets(edited);
        return counts.value(change.fieldKey).value(change.from) == 0 && !losesTargets &&
               change.affectedSensors(edited).isEmpty();
    });
    if (changes.isEmpty())
        return save(edited, {}, targetStart);
    m_unitQuestion.reset(
        new UnitCorrectionDialog(edited, changes, counts, UnitCorrectionDialog::Reason::ChangedUnit,
                                 m_dialog && m_dialog->isVisible() ? m_dialog.get() : m_window));
    connect(m_unitQuestion.get(), &UnitCorrectionDialog::keepRequested, this,
            [=, this] { save(edited, {}, targetStart); });
    connect(m_unitQuestion.get(), &UnitCorrectionDialog::correctionRequested, this,
            [=, this](const QList<UnitCorrection> &chosen) {
                m_unitQuestion.reset(); // The progress of a long correction would be a third dialog.
                correct(edited, chosen, {}, targetStart);
            });
    m_unitQuestion->open();
}

void TrackerActions::correctUnits(const QList<UnitCorrection> &corrections)
{
    const Tracker tracker = currentTracker();
    countUnits(
        tracker.id, corrections, [this, tracker, corrections](const UnitCorrectionDialog::Counts &counts) {
            auto *dialog = new UnitCorrectionDialog(tracker, corrections, counts,
                                                    UnitCorrectionDialog::Reason::LeftOutValues, m_window);
            connect(dialog, &UnitCorrectionDialog::correctionRequested, this,
                    [this, tracker](const QList<UnitCorrection> &chosen) { correct(tracker, chosen); });
            openDialog(dialog);
        });
}

void TrackerActions::correctUnitsOf(const QList<Entry> &entries)
{
    const Tracker tracker = currentTracker();
    QList<RecordId> ids;
    for (const Entry &entry : entries)
        ids += entry.id;
    auto *dialog = new UnitCorrectionDialog(tracker, entries, m_window);
    connect(dialog, &UnitCorrectionDialog::correctionRequested, this,
            [this, tracker, ids](const QList<UnitCorrection> &chosen) { correct(tracker, chosen, ids); });
    openDialog(dialog);
}

void TrackerActions::chooseCurrency()
{
    auto *dialog = new CurrencyDialog(currentTracker(), m_window);
    connect(dialog, &CurrencyDialog::correctionRequested, this,
            [this](const Tracker &edited, const QList<UnitCorrection> &corrections) {
                correct(edited, corrections);
            });
    openDialog(dialog);
}

void TrackerActions::correct(const Tracker &edited, const QList<UnitCorrection> &corrections,
                             const std::optional<QList<RecordId>> &ids, QDate targetStart)
{
    m_completion = {tr("The unit was corrected.")};
    Q_EMIT unitCorrectionRequested(edited, corrections, ids, targetStart);
}

void TrackerActions::combineFields(const QString &fromKey, const QString &toKey)
{
    m_completion = {tr("The fields were combined.")};
    Q_EMIT combineRequested(currentTracker(), fromKey, toKey);
}

void TrackerActions::rename()
{
    const Tracker tracker = currentTracker();
    auto *dialog = new TrackerDialog(tr("Rename Tracker"), tr("&Rename"), m_window);
    auto *nameEdit = new QLineEdit(tracker.name);
    nameEdit->setObjectName(u"nameEdit"_s);
    nameEdit->setMinimumWidth(360);
    nameEdit->selectAll();
    dialog->addWidget(createBuddyLabel(tr("&Name:"), nameEdit));
    dialog->addWidget(nameEdit);
    nameEdit->setFocus();
    connect(dialog, &TrackerDialog::submitted, this, [this, dialog, nameEdit, id = tracker.id] {
        Tracker renamed = m_state.trackers().forId(id);
        renamed.name = TrackerDialog::cleanText(*nameEdit);
        nameEdit->setFocus();
        if (const QString problem = TrackerDialog::nameProblem(renamed.name); !problem.isEmpty())
            dialog->showMessage(problem);
        else
            save(renamed, {});
    });
    openDialog(dialog);
}

void TrackerActions::mergeInto(const RecordId &sourceId, const RecordId &targetId)
{
    const Tracker source = m_state.trackers().forId(sourceId);
    QList<Tracker> targets = m_state.trackers().named(source.name);
    std::ranges::sort(targets, std::less(), &Tracker::id);
    for (const Tracker &other : m_state.trackers().listed()) {
        if (!targets.contains(other))
            targets += other;
    }
    targets.removeIf([&](const Tracker &target) { return target.id == targetId || target.isRemoved(); });
    if (!targetId.isNull()) // The target of an earlier merge can be deleted.
        targets.prepend(m_state.trackers().forId(targetId));
    QList<TrackerChoiceDialog::Choice> choices;
    QStringList incompatible;
    for (const Tracker &target : std::as_const(targets)) {
        if (TrackerMapping::propose(source, target).isPossible() || target.id == targetId)
            choices.append({target.id.toString(), target, fieldsWithUnits(target)});
        else if (target.id != source.id)
            incompatible += target.title();
    }
    QString prompt = tr("Choose the tracker that receives all entries and settings "
                        "of “%1”. You can undo the merge.");
    if (choices.isEmpty())
        prompt = tr("No other tracker has fields and units that suit “%1”.");
    auto *dialog = new TrackerChoiceDialog(tr("Merge Tracker"), tr("&Merge"), prompt.arg(source.title()),
                                           choices, m_window);
    auto *editor = new MappingEditor;
    dialog->addWidget(editor);
    auto *questions = new MergeQuestionList;
    dialog->addWidget(questions, 1);
    connect(editor, &MappingEditor::mappingsChanged, questions, [dialog, editor, questions] {
        const auto mappings = editor->mappings();
        questions->setMapping(mappings ? std::optional(mappings->first()) : std::nullopt);
        growToFit(*dialog);
    });
    if (!incompatible.isEmpty()) {
        QLabel *note = createHintLabel(
            tr("Not offered because the kinds or units differ: %1").arg(joinFirstNames(incompatible)));
        note->setObjectName(u"noteLabel"_s);
        dialog->addWidget(note);
    }
    const auto showMapping = [dialog, editor, source] {
        editor->setMappings({TrackerMapping::propose(source, dialog->choice().tracker)});
    };
    connect(dialog, &TrackerChoiceDialog::choiceChanged, editor, showMapping);
    if (!choices.isEmpty())
        showMapping();
    connect(dialog, &TrackerDialog::submitted, this, [this, dialog, editor, questions] {
        const auto mappings = editor->mappings();
        if (!mappings)
            return dialog->showError(mappings.error());
        if (questions->focusOpenQuestion())
            return dialog->showMessage(tr("The trackers have different settings. Choose which to keep."));
        const TrackerMapping &mapping = mappings->first();
        m_completion = {tr("“%1” was merged into “%2”.").arg(mapping.source.title(), mapping.target.title()),
                        mapping.target.id};
        Q_EMIT mergeRequested(mapping, questions->answers());
    });
    openDialog(dialog);
}

void TrackerActions::toggleArchived()
{
    const Tracker tracker = currentTracker();
    if (tracker.isArchived()) {
        m_completion = {tr("“%1” is no longer archived.").arg(tracker.title())};
        Q_EMIT restoreRequested(tracker);
    } else {
        m_completion = {tr("“%1” was archived. Its entries are kept.").arg(tracker.title())};
        Q_EMIT archiveRequested(tracker);
    }
}

void TrackerActions::restore()
{
    Tracker tracker = currentTracker();
    if (tracker.isMerged()) // Do not suggest the same merge again.
        tracker.distinctFrom += tracker.mergedInto;
    m_completion = {tr("“%1” was restored.").arg(tracker.title())};
    Q_EMIT restoreRequested(tracker);
}

void TrackerActions::confirmDeletion()
{
    const Tracker tracker = currentTracker();
    const auto count = m_countEntries ? m_countEntries(tracker.id) : std::nullopt;
    QString question;
    if (!count)
        question = tr("Delete the tracker “%1” and all of its entries?");
    else if (*count == 0)
        question = tr("Delete the tracker “%1”? It has no entries.");
    else
        question = tr("Delete the tracker “%1” and its %Ln entry(s)?", nullptr, static_cast<int>(*count));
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
            [this, deleteButton, id = tracker.id](QAbstractButton *button) {
                if (button != deleteButton)
                    return;
                const Tracker deleted = m_state.trackers().forId(id);
                m_completion = {tr("“%1” was deleted.").arg(deleted.title())};
                Q_EMIT deleteRequested(deleted);
            });
    openDialog(box);
}

void TrackerActions::save(const Tracker &tracker, const Completion &completion, QDate targetStart)
{
    m_completion = completion;
    Q_EMIT saveRequested(tracker, targetStart);
}

} // namespace daybook
