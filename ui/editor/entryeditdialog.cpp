#include "ui/editor/entryeditdialog.h"

#include "ui/editor/entryvalidation.h"
#include "ui_entryeditdialog.h"

#include <QShortcut>

namespace daybook {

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
    m_initialCategory = ui->categoryEdit->text();
    m_initialNote = ui->noteEdit->document()->toRawText();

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

void EntryEditDialog::showError(const QString &text) { ui->errorMessage->showError(text); }

bool EntryEditDialog::hasUnsavedChanges() const
{
    const auto recordedAt = ui->timeEdit->recordedAt();
    return ui->valueEdit->text() != m_initialValue || !recordedAt ||
           *recordedAt != m_entry.fields.recordedAt || category() != m_entry.fields.category ||
           note() != m_entry.fields.note;
}

/// Returns the category to save. An unchanged category is not trimmed.
QString EntryEditDialog::category() const
{
    return ui->categoryEdit->text() == m_initialCategory ? m_entry.fields.category
                                                         : ui->categoryEdit->text().trimmed();
}

/// Returns the note to save. An unchanged note keeps its original line endings, which the widget normalizes.
QString EntryEditDialog::note() const
{
    QString text = ui->noteEdit->document()->toRawText();
    if (text == m_initialNote)
        return m_entry.fields.note;
    return text.replace(QChar::ParagraphSeparator, QLatin1Char('\n'));
}

void EntryEditDialog::save()
{
    const auto result =
        validateEntry({ui->valueEdit->text(), ui->timeEdit->recordedAt(), category(), note()}, locale());
    if (const auto *error = std::get_if<FieldError>(&result)) {
        ui->errorMessage->showSuggestions(error->text, error->suggestions, ui->valueEdit);
        switch (error->field) {
        case EntryField::Value: ui->valueEdit->setFocus(); break;
        case EntryField::RecordedAt: ui->timeEdit->setFocus(); break;
        case EntryField::Category: ui->categoryEdit->setFocus(); break;
        case EntryField::Note: ui->noteEdit->setFocus(); break;
        }
        return;
    }
    ui->errorMessage->clear();
    const auto baseVersion = m_entry.server ? std::optional(m_entry.server->version) : std::nullopt;
    Q_EMIT saveRequested({m_entry.id, m_entry.fields, baseVersion, std::get<EntryFields>(result)});
}

} // namespace daybook
