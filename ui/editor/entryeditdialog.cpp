#include "ui/editor/entryeditdialog.h"

#include "models/entry/fieldtext.h"
#include "models/subjects/subject.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/editor/entryinputs.h"
#include "ui/editor/timestampedit.h"
#include "ui/widgets/dialogsize.h"
#include "ui/widgets/prompts.h"

#include <QDialogButtonBox>
#include <QEvent>
#include <QHideEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QShortcut>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

EntryEditDialog::EntryEditDialog(const Entry &entry, const TrackerList &trackers, const EntryLookup *lookup,
                                 const Clock &clock, QWidget *parent)
    : QDialog(parent),
      m_entry(entry),
      m_inputs(new EntryInputs(u"editor"_s)),
      m_time(new TimestampEdit(clock)),
      m_note(new QPlainTextEdit)
{
    setWindowTitle(tr("Edit Entry"));
    m_inputs->setLookup(lookup);
    m_inputs->setTrackers(trackers);
    m_inputs->setEntry(entry);
    addAdditionalEditors();

    m_inputs->addInput(u"time"_s, tr("Ti&me"), m_time);
    m_inputs->setTimeSource([this] { return m_time->recordedAt(); });
    connect(m_time, &TimestampEdit::changed, m_inputs, &EntryInputs::updateDescriptions);
    m_note->setObjectName(u"noteEdit"_s);
    m_note->setAccessibleName(fieldTitle(u"note"_s));
    m_note->setTabChangesFocus(true);
    m_note->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_note->setMinimumHeight(fontMetrics().height() * 4);
    m_inputs->setExternalInput(u"note"_s, m_note);
    showEntry();

    auto *noteLabel = new QLabel(tr("&Note"));
    noteLabel->setForegroundRole(QPalette::PlaceholderText);
    auto *buttonBox = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel);
    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->addWidget(m_inputs);
    mainLayout->addWidget(noteLabel);
    mainLayout->addWidget(m_note, 1);
    mainLayout->addWidget(buttonBox);
    noteLabel->setBuddy(m_note);
    assignMissingMnemonics(*this);
    resize(fontMetrics().averageCharWidth() * 90, fontMetrics().height() * 17);
    m_inputs->focusFirstValue();
    if (traitsOf(trackers.forId(entry.fields.trackerId)).isMainlyNote) {
        resize(width(), fontMetrics().height() * 26);
        m_note->moveCursor(QTextCursor::End);
        m_note->setFocus();
    }

    connect(buttonBox, &QDialogButtonBox::accepted, this, &EntryEditDialog::save);
    connect(buttonBox, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_inputs, &EntryInputs::submitRequested, this, &EntryEditDialog::save);
    // A plain Enter starts a new line in the note.
    for (const Qt::Key enter : {Qt::Key_Return, Qt::Key_Enter})
        new QShortcut(Qt::CTRL | enter, this, this, &EntryEditDialog::save);
}

/// Adds an input for each of the additionalEntryFields() that EntryInputs does not cover.
void EntryEditDialog::addAdditionalEditors()
{
    for (const Field &field : additionalEntryFields()) {
        if (field.name == u"label")
            continue;
        auto *edit = new QLineEdit;
        edit->setObjectName(field.name + "Edit"_L1);
        edit->setAccessibleName(fieldTitle(field.name));
        m_inputs->addInput(field.name, fieldTitle(field.name), edit, 1);
        m_additionalEditors[field.name] = edit;
    }
}

void EntryEditDialog::setEntry(const Entry &entry)
{
    if (std::exchange(m_entry, entry).fields == entry.fields)
        return;
    m_inputs->setEntry(entry);
    showEntry();
}

/// Fills the inputs that EntryInputs does not own.
void EntryEditDialog::showEntry()
{
    m_time->setRecordedAt(m_entry.fields.recordedAt);
    m_note->setPlainText(m_entry.fields.note);
    for (const auto &[name, edit] : m_additionalEditors.asKeyValueRange())
        edit->setText(formatFieldValue(Fields(m_entry.fields).value(name), locale()));
    m_initialTexts = texts();
}

void EntryEditDialog::showError(const QString &text) { m_inputs->message().showError(text); }

void EntryEditDialog::setValueText(const QString &fieldKey, const QString &text)
{
    QMap<QString, QString> inputTexts = m_inputs->texts();
    inputTexts[u"values."_s + fieldKey] = text;
    m_inputs->setTexts(inputTexts);
}

/// A dismissed dialog can outlive its lookup, and still receives the events that were already queued.
void EntryEditDialog::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous())
        m_inputs->setLookup(nullptr);
    QDialog::hideEvent(event);
}

bool EntryEditDialog::hasUnsavedChanges() const
{
    const auto recordedAt = m_time->recordedAt();
    return !recordedAt || *recordedAt != m_entry.fields.recordedAt || texts() != m_initialTexts;
}

void EntryEditDialog::reject()
{
    constexpr qsizetype maxDiscardedLength = 80;
    const QString note = texts().value(u"note"_s);
    if (note.size() <= maxDiscardedLength || note == m_initialTexts.value(u"note"_s))
        return QDialog::reject();
    openConfirmation(this, tr("Discard the changes to the note?"), {}, tr("&Discard"),
                     [this] { QDialog::reject(); });
}

/// Makes room for a message and for the inputs of another tracker.
bool EntryEditDialog::event(QEvent *event)
{
    const bool isHandled = QDialog::event(event);
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize)
        growToFit(*this);
    return isHandled;
}

QMap<QString, QString> EntryEditDialog::texts() const
{
    QMap<QString, QString> texts = m_inputs->texts();
    for (const auto &[name, edit] : m_additionalEditors.asKeyValueRange())
        texts[name] = edit->text().trimmed();
    texts[u"note"_s] = m_note->document()->toRawText().replace(QChar::ParagraphSeparator, u'\n');
    return texts;
}

void EntryEditDialog::save()
{
    // An unchanged field keeps its stored text, including the line endings that the widgets normalize.
    const QMap<QString, QString> current = texts();
    QMap<QString, QString> changed;
    const QStringList names = QStringList{u"note"_s} + m_additionalEditors.keys();
    for (const QString &name : names) {
        if (current[name] != m_initialTexts[name])
            changed[name] = current[name];
    }
    if (const auto edited = m_inputs->validate(m_time->recordedAt(), changed))
        Q_EMIT saveRequested(*edited);
}

} // namespace daybook
