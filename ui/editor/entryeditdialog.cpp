#include "ui/editor/entryeditdialog.h"

#include "models/entry/fieldtext.h"
#include "ui/editor/entryvalidation.h"
#include "ui/widgets/widgetutils.h"
#include "ui_entryeditdialog.h"

#include <QShortcut>

namespace daybook {

using namespace Qt::StringLiterals;

EntryEditDialog::EntryEditDialog(const Entry &entry, const QStringList &categories, const Clock &clock,
                                 QWidget *parent)
    : QDialog(parent),
      ui(std::make_unique<Ui::EntryEditDialog>()),
      m_entry(entry)
{
    ui->setupUi(this);
    ui->timeEdit->setClock(clock);
    ui->timeEdit->setEditorAccessibleName(ui->timeEdit->accessibleName());
    ui->valueEdit->setText(entry.fields.value.toUserText(locale()));
    ui->categoryEdit->setCategories(categories);
    ui->categoryEdit->setText(entry.fields.category);
    ui->timeEdit->setRecordedAt(entry.fields.recordedAt);
    ui->noteEdit->setPlainText(entry.fields.note);
    ui->valueEdit->selectAll();
    m_initialValue = ui->valueEdit->text();
    m_lineEditors[u"category"_s] = {ui->categoryEdit, ui->categoryEdit->text()};
    addAdditionalEditors();
    m_initialNote = ui->noteEdit->document()->toRawText();
    m_initialOptionalFields = optionalFields();

    connect(ui->buttonBox, &QDialogButtonBox::accepted, this, &EntryEditDialog::save);
    connect(ui->buttonBox, &QDialogButtonBox::rejected, this, &QDialog::reject);

    connect(ui->valueEdit, &QLineEdit::textEdited, ui->errorMessage, &InlineMessage::clear);
    connect(ui->errorMessage, &InlineMessage::suggestionChosen, this, [this](const QString &value) {
        ui->valueEdit->setText(value);
        save();
    });

    // A plain Enter starts a new line in the note.
    for (const Qt::Key enter : {Qt::Key_Return, Qt::Key_Enter})
        new QShortcut(Qt::CTRL | enter, this, this, &EntryEditDialog::save);
}

EntryEditDialog::~EntryEditDialog() = default;

/// Inserts a row for each of the additionalEntryFields() between the category and the time.
void EntryEditDialog::addAdditionalEditors()
{
    QWidget *previous = ui->categoryEdit;
    for (const FieldSpec &field : additionalEntryFields()) {
        auto *edit = new QLineEdit(formatFieldValue(Fields(m_entry.fields).value(field.name), locale()));
        edit->setObjectName(field.name + "Edit"_L1);
        edit->setAccessibleName(fieldTitle(field.name));
        auto *label = new QLabel(tr("%1:").arg(fieldTitle(field.name)));
        int timeRow = 0;
        ui->formLayout->getWidgetPosition(ui->timeEdit, &timeRow, nullptr);
        ui->formLayout->insertRow(timeRow, label, edit);
        label->setBuddy(edit);
        setTabOrder(std::exchange(previous, edit), edit);
        m_lineEditors[field.name] = {edit, edit->text()};
    }
    assignMissingMnemonics(*this);
}

void EntryEditDialog::showError(const QString &text) { ui->errorMessage->showError(text); }

bool EntryEditDialog::hasUnsavedChanges() const
{
    const auto recordedAt = ui->timeEdit->recordedAt();
    return ui->valueEdit->text() != m_initialValue || !recordedAt ||
           *recordedAt != m_entry.fields.recordedAt || optionalFields() != m_initialOptionalFields;
}

/// Returns the text to save for each optional field. An unchanged field keeps its stored text, including
/// surrounding spaces and the line endings that the widgets normalize.
QMap<QString, QString> EntryEditDialog::optionalFields() const
{
    const Fields stored = m_entry.fields;
    QMap<QString, QString> texts;
    for (const auto &[name, editor] : m_lineEditors.asKeyValueRange()) {
        const QString text = editor.edit->text();
        texts[name] =
            text == editor.initialText ? formatFieldValue(stored.value(name), locale()) : text.trimmed();
    }
    QString note = ui->noteEdit->document()->toRawText();
    texts[u"note"_s] =
        note == m_initialNote ? m_entry.fields.note : note.replace(QChar::ParagraphSeparator, u'\n');
    return texts;
}

void EntryEditDialog::save()
{
    const auto result =
        validateEntry({ui->valueEdit->text(), ui->timeEdit->recordedAt(), optionalFields()}, locale());
    if (const auto *error = std::get_if<FieldError>(&result)) {
        ui->errorMessage->showSuggestions(error->text, error->suggestions, ui->valueEdit);
        if (m_lineEditors.contains(error->field))
            m_lineEditors[error->field].edit->setFocus();
        else if (error->field == u"note")
            ui->noteEdit->setFocus();
        else if (error->field == u"recordedAt")
            ui->timeEdit->setFocus();
        else
            ui->valueEdit->setFocus();
        return;
    }
    ui->errorMessage->clear();
    const auto baseVersion = m_entry.server ? std::optional(m_entry.server->version) : std::nullopt;
    Q_EMIT saveRequested({m_entry.id, m_entry.fields, baseVersion, std::get<EntryFields>(result)});
}

} // namespace daybook
