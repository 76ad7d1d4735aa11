#include "ui/entries/entryactions.h"

#include "models/tracker/valuetext.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/editor/entrylookup.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/suggestionedit.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/presentation/entrytext.h"
#include "ui/trackers/mappingeditor.h"
#include "ui/trackers/trackerdialog.h"
#include "ui/widgets/prompts.h"

#include <QAction>
#include <QClipboard>
#include <QComboBox>
#include <QFormLayout>
#include <QGuiApplication>
#include <QLabel>
#include <QLocale>
#include <QSet>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Limits deleting and copying, which read every selected entry on the GUI thread.
constexpr int maxEntriesPerAction = 10'000;

QString confirmationSummary(const Collection &collection, const Fields &fields, const TrackerList &trackers)
{
    const QString headline = headlineText(collection, fields, trackers, QLocale());
    const QString time = recordedAtText(collection, fields, QLocale());
    return time.isEmpty() ? headline : headline + u", "_s + time;
}

/// Explains why \p text cannot be stored in the entry field \p name. Returns an empty string if it can.
QString textProblem(const QString &name, const QString &text)
{
    const auto result = validateTexts({}, {{name, text}}, QLocale());
    const auto *error = std::get_if<FieldError>(&result);
    return error ? error->text : QString();
}

} // namespace

EntryActions::EntryActions(const MainWindowActions &actions, EntryBrowser &browser, const EntryLookup *lookup,
                           QObject *parent)
    : QObject(parent),
      m_browser(browser),
      m_lookup(lookup)
{
    const auto connectAction = [this](const QAction *action, const auto &handler) {
        connect(action, &QAction::triggered, this, handler);
    };
    connectAction(actions.edit, [this] { edit(); });
    connectAction(actions.remove, [this] { remove(); });
    connectAction(actions.moveToTracker, [this] { moveToTracker(); });
    connectAction(actions.changeLabel, [this] { changeLabel(); });
    connectAction(actions.correctUnit, [this] { correctUnit(); });
    connectAction(actions.undoDeletion, [this] { emitForShownRecord(&EntryActions::undoDeletionRequested); });
    connectAction(actions.copyEntries, [this] { copyEntries(); });
    connectAction(actions.resolveConflict, [this] { resolveConflict(); });
    connectAction(actions.retry, [this] { emitForShownRecord(&EntryActions::retryRequested); });
    connectAction(actions.sendAsNew, [this] { emitForShownRecord(&EntryActions::sendAsNewRequested); });
    connectAction(actions.discard, [this] { discard(); });
    connectAction(actions.copyDetails, [this] { copyDetails(); });
    connect(&browser.table(), &EntryTableView::openRequested, this, &EntryActions::edit);
    const SyncDetailsPanel *panel = &browser.detailsPanel();
    connect(panel, &SyncDetailsPanel::editRequested, this, &EntryActions::edit);
    connect(panel, &SyncDetailsPanel::resolveRequested, this, &EntryActions::resolveConflict);
    connect(panel, &SyncDetailsPanel::discardRequested, this, &EntryActions::discard);
    connect(panel, &SyncDetailsPanel::undoDeletionRequested, this, &EntryActions::undoDeletionRequested);
    connect(panel, &SyncDetailsPanel::retryRequested, this, &EntryActions::retryRequested);
    connect(panel, &SyncDetailsPanel::sendAsNewRequested, this, &EntryActions::sendAsNewRequested);
    connect(&browser, &EntryBrowser::badgeActivated, this, [this, showDetails = actions.syncDetails] {
        if (m_browser.conflict())
            resolveConflict();
        else
            showDetails->setChecked(true);
    });
}

void EntryActions::emitForShownRecord(void (EntryActions::*signal)(const RecordId &))
{
    if (const auto details = m_browser.detailsPanel().details())
        Q_EMIT(this->*signal)(details->record.id);
}

TrackerList EntryActions::trackers() const
{
    const EntryTableModel *model = m_browser.table().entryModel();
    return model ? model->columns().trackers() : TrackerList();
}

/// Opens a dialog that passes the entered text to \p submit. If \p submit returns an error message, the
/// dialog shows it and stays open.
QLineEdit *EntryActions::askForText(const TextPrompt &prompt,
                                    const std::function<QString(const QString &)> &submit)
{
    auto *dialog = new TrackerDialog(prompt.title, prompt.acceptText, m_browser.window());
    dialog->setObjectName(u"bulkEditDialog"_s);
    m_dialog.reset(dialog);
    auto *edit = new SuggestionEdit;
    edit->setObjectName(u"textEdit"_s);
    edit->setSuggestions(prompt.suggestions);
    edit->setText(prompt.initialText);
    edit->selectAll();
    edit->setMinimumWidth(edit->fontMetrics().averageCharWidth() * 50);
    auto *label = new QLabel(prompt.label);
    QLabel *hint = createWrappingLabel();
    hint->setText(prompt.hint);
    hint->setForegroundRole(QPalette::PlaceholderText);
    for (QWidget *widget : QWidgetList{label, edit, hint})
        dialog->addWidget(widget);
    if (prompt.details)
        dialog->addWidget(prompt.details);
    label->setBuddy(edit);
    connect(dialog, &TrackerDialog::submitted, this, [dialog, edit, submit] {
        const QString problem = submit(TrackerDialog::cleanText(*edit));
        if (problem.isEmpty()) {
            dialog->accept();
            return;
        }
        dialog->showMessage(problem);
        edit->setFocus();
    });
    edit->setFocus();
    dialog->open();
    return edit;
}

void EntryActions::moveToTracker()
{
    const QList<RecordId> ids = m_browser.table().selectedIds();
    if (ids.isEmpty())
        return;
    // The trackers of a very large selection are unknown without reading it, so assume all that it can have.
    QList<Tracker> sources;
    if (const auto shown = m_browser.table().entryModel()->columns().tracker()) {
        sources = {*shown};
    } else if (ids.size() > maxEntriesPerAction) {
        sources = trackers().listed();
    } else {
        QSet<QString> trackerKeys;
        for (const Entry &entry : m_browser.selectedEntries())
            trackerKeys += entry.fields.trackerKey;
        for (const QString &trackerKey : std::as_const(trackerKeys))
            sources += trackers().forKey(trackerKey);
    }
    std::ranges::sort(sources, {}, &Tracker::title);
    auto *editor = new MappingEditor;
    const auto submit = [this, ids, editor](const QString &name) {
        QString problem = name.isEmpty() ? tr("Choose a tracker.") : textProblem(u"category"_s, name);
        if (!problem.isEmpty())
            return problem;
        const auto mappings = editor->mappings();
        if (mappings && !mappings->isEmpty())
            Q_EMIT moveRequested(ids, *mappings);
        return mappings ? QString() : mappings.error().detail;
    };
    const QLineEdit *edit = askForText(
        {tr("Move to Tracker"),
         tr("&Move"),
         tr("Move %Ln entry(s) &to:", nullptr, static_cast<int>(ids.size())),
         tr("Choose a tracker, or type a name to create one with the same fields. Units are converted."),
         activeTrackerNames(trackers()),
         {},
         editor},
        submit);
    connect(edit, &QLineEdit::textChanged, editor, [edit, editor, sources, all = trackers()] {
        const QString name = TrackerDialog::cleanText(*edit);
        std::optional<Tracker> target = all.findByTitle(name);
        QList<TrackerMapping> mappings;
        const auto widest = std::ranges::max_element(sources, {}, [](const Tracker &source) {
            return std::pair(source.fields.size(), source.record.has_value());
        });
        if (!target && widest != sources.end()) {
            mappings += TrackerMapping::toNewTracker(*widest, name);
            target = mappings.first().target;
        }
        for (const Tracker &source : sources) {
            if (source.id() != target->id() &&
                (mappings.isEmpty() || source.id() != mappings.first().source.id()))
                mappings += TrackerMapping::propose(source, *target);
        }
        editor->setMappings(name.isEmpty() ? QList<TrackerMapping>() : mappings);
    });
}

/// Lets the user declare that the numbers of the selected entries were meant in another unit.
void EntryActions::correctUnit()
{
    const int count = m_browser.table().selectedCount();
    const QList<Entry> entries = count > maxEntriesPerAction ? QList<Entry>() : m_browser.selectedEntries();
    const Tracker tracker = trackers().forKey(entries.value(0).fields.trackerKey);
    QList<TrackerField> fields = tracker.visibleFields();
    fields.removeIf(
        [](const TrackerField &field) { return field.convertibleUnits().isEmpty() || field.isDuration(); });
    const auto isInTracker = [&tracker](const Entry &entry) {
        return foldTrackerKey(entry.fields.trackerKey) == foldTrackerKey(tracker.key);
    };
    if (entries.isEmpty() || fields.isEmpty() || !std::ranges::all_of(entries, isInTracker)) {
        Q_EMIT failed(tr("Select up to %L1 entries of one tracker whose unit can be converted. To correct "
                         "another unit, edit the tracker.")
                          .arg(maxEntriesPerAction));
        return;
    }
    auto *dialog = new TrackerDialog(tr("Correct the Unit"), tr("C&orrect"), m_browser.window());
    m_dialog.reset(dialog);
    auto *fieldBox = new QComboBox;
    auto *unitBox = new QComboBox;
    unitBox->setObjectName(u"unitComboBox"_s);
    QLabel *preview = createWrappingLabel();
    preview->setObjectName(u"previewLabel"_s);
    auto *contents = new QWidget;
    auto *form = new QFormLayout(contents);
    form->setContentsMargins({});
    form->addRow(tr("&Field:"), fieldBox);
    form->addRow(tr("The &numbers were meant as:"), unitBox);
    form->addRow(preview);
    form->setRowVisible(fieldBox, fields.size() > 1);
    dialog->addWidget(contents);
    connect(fieldBox, &QComboBox::currentIndexChanged, dialog, [unitBox, fields](int index) {
        unitBox->clear();
        unitBox->addItems(fields.at(index).convertibleUnits());
        unitBox->setCurrentText(unitSymbol(fields.at(index).unit));
    });
    connect(unitBox, &QComboBox::currentTextChanged, dialog, [=](const QString &unit) {
        constexpr qsizetype maxLines = 8;
        const TrackerField &typed = fields.at(fieldBox->currentIndex());
        QStringList lines{tr("%Ln entry(s) selected:", nullptr, count)};
        for (qsizetype i = 0; i < entries.size() && lines.size() <= maxLines; ++i) {
            if (const auto value = tracker.valueOf(entries[i].fields, typed.key)) {
                const QString number = value->number.toUserText(QLocale());
                lines += tr("%1 becomes %2")
                             .arg(withUnit(number, value->unit.isEmpty() ? typed.storedUnit : value->unit),
                                  number + u' ' + unit);
            }
        }
        preview->setText(lines.join(u'\n') + (entries.size() > maxLines ? u"\n…"_s : QString()));
    });
    for (const TrackerField &field : std::as_const(fields))
        fieldBox->addItem(field.name, field.key);
    connect(dialog, &TrackerDialog::submitted, this, [=, this] {
        QList<RecordId> ids;
        for (const Entry &entry : entries)
            ids += entry.id;
        dialog->accept();
        Q_EMIT unitCorrectionRequested(ids, tracker, fieldBox->currentData().toString(),
                                       unitBox->currentText());
    });
    unitBox->setFocus();
    dialog->open();
}

void EntryActions::changeLabel()
{
    const EntryTableView &table = m_browser.table();
    const QList<RecordId> ids = table.selectedIds();
    if (ids.isEmpty())
        return;
    const EntryFields first = table.entryModel()->entry(table.firstSelectedRow()).value_or(Entry()).fields;
    askForText({tr("Change Label"), tr("C&hange"),
                tr("&Label for %Ln entry(s):", nullptr, static_cast<int>(ids.size())),
                tr("Leave the field empty to remove the label."),
                m_lookup ? m_lookup->labels(first.trackerKey) : QStringList(), first.label},
               [this, ids](const QString &label) {
                   QString problem = textProblem(u"label"_s, label);
                   if (problem.isEmpty())
                       Q_EMIT labelChangeRequested(ids, label);
                   return problem;
               });
}

/// Requests the conflict dialog for an entry in conflict, because the editor shows only the local version.
void EntryActions::edit()
{
    if (m_browser.conflict())
        resolveConflict();
    else if (const auto entry = m_browser.selectedEntry(); entry && !entry->deleted)
        Q_EMIT editorRequested(*entry, false);
}

void EntryActions::resolveConflict()
{
    if (const auto conflict = m_browser.conflict())
        Q_EMIT conflictDialogRequested(*conflict);
}

QList<Entry> EntryActions::selectedEntries()
{
    const QList<Entry> entries = m_browser.selectedEntries();
    if (entries.isEmpty())
        Q_EMIT failed(tr("The list has changed. Select the entries again."));
    return entries;
}

void EntryActions::remove()
{
    // A conflicting entry that is already deleted locally can only be resolved.
    if (const auto conflict = m_browser.conflict(); conflict && !conflict->local) {
        resolveConflict();
        return;
    }
    const QLocale locale;
    if (const int count = m_browser.table().selectedCount(); count > maxEntriesPerAction) {
        Q_EMIT failed(tr("Cannot delete %Ln entry(s) at once. Select at most %1.", nullptr, count)
                          .arg(locale.toString(maxEntriesPerAction)));
        return;
    }
    QList<Entry> entries = selectedEntries();
    entries.removeIf([](const Entry &entry) { return entry.deleted; });
    if (!entries.isEmpty())
        confirmDeletion(entries);
}

void EntryActions::confirmDeletion(const QList<Entry> &entries)
{
    QList<RecordId> ids;
    for (const Entry &entry : entries)
        ids.append(entry.id);
    const bool isSingle = ids.size() == 1;
    openConfirmation(m_browser.window(), tr("Delete %Ln entry(s)?", nullptr, static_cast<int>(ids.size())),
                     isSingle ? confirmationSummary(entryCollection(), entries.first().fields, trackers())
                              : QString(),
                     tr("&Delete"), [this, ids] {
                         const int row = m_browser.table().firstSelectedRow();
                         Q_EMIT deleteRequested(ids);
                         m_browser.table().selectNearestRow(row);
                     });
}

void EntryActions::discard()
{
    const std::optional<RecordDetails> details = m_browser.detailsPanel().details();
    if (!details)
        return;
    // Keeping an entry whose deletion the server has lost needs no confirmation, because no input is lost.
    if (const auto available = m_browser.availableActions(); available && available->isLostDeletion)
        Q_EMIT discardRequested(details->record.id);
    else
        confirmDiscard(details->record);
}

void EntryActions::confirmDiscard(const Record &record)
{
    const bool existsOnServer = record.server && !record.server->deleted;
    QString outcome = tr("The entry will be deleted, including any copy that has reached the server.");
    if (!holdsEntries(record.collection))
        outcome = existsOnServer
                      ? tr("The version on the server will be restored. No entries will be deleted.")
                      : tr("The default will be restored. No entries will be deleted.");
    else if (existsOnServer)
        outcome = record.deleted ? tr("The deletion will be discarded, and the entry will be kept.")
                                 : tr("The entry will be reverted to the version on the server.");
    openConfirmation(m_browser.window(), tr("Discard this change?"),
                     confirmationSummary(record.collection, record.fields, trackers()) + QLatin1Char('\n') +
                         outcome,
                     tr("&Discard"), [this, id = record.id] { Q_EMIT discardRequested(id); });
}

void EntryActions::copyEntries()
{
    const QLocale locale;
    if (const int count = m_browser.table().selectedCount(); count > maxEntriesPerAction)
        Q_EMIT failed(
            tr("Cannot copy %Ln entry(s) at once. Select at most %1, or use File > Export.", nullptr, count)
                .arg(locale.toString(maxEntriesPerAction)));
    else if (const QList<Entry> entries = selectedEntries(); !entries.isEmpty())
        QGuiApplication::clipboard()->setText(clipboardText(entries, trackers(), locale));
}

void EntryActions::copyDetails()
{
    QGuiApplication::clipboard()->setText(m_browser.detailsPanel().detailsText());
}

} // namespace daybook
