#include "ui/editor/entryeditdialog.h"

#include "ui/editor/categoryedit.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/timestampedit.h"
#include "ui/editor/valueedit.h"
#include "ui/widgets/inlinemessage.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QShortcut>

namespace daybook {

EntryEditDialog::EntryEditDialog(const Entry &entry, const QStringList &categories, const Clock &clock,
                                 QWidget *parent)
    : QDialog(parent),
      m_entry(entry),
      m_value(new ValueEdit),
      m_category(new CategoryEdit),
      m_time(new TimestampEdit(clock)),
      m_note(new QPlainTextEdit),
      m_error(new InlineMessage)
{
    setWindowTitle(tr("Edit entry"));
    m_value->setObjectName(QStringLiteral("valueEdit"));
    m_category->setObjectName(QStringLiteral("categoryEdit"));
    m_time->setObjectName(QStringLiteral("timeEdit"));
    m_note->setObjectName(QStringLiteral("noteEdit"));
    m_value->setText(entry.fields.value.toUserText(locale()));
    m_category->setCategories(categories);
    m_category->setText(entry.fields.category);
    m_time->setRecordedAt(entry.fields.recordedAt);
    m_note->setPlainText(entry.fields.note);
    m_note->setTabChangesFocus(true);
    m_initialValue = m_value->text();
    m_initialCategory = m_category->text();
    m_initialNote = m_note->document()->toRawText();

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel);
    connect(buttons, &QDialogButtonBox::accepted, this, &EntryEditDialog::save);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    connect(m_value, &QLineEdit::textEdited, m_error, &InlineMessage::clear);
    connect(m_error, &InlineMessage::suggestionChosen, this, [this](const QString &value) {
        m_value->setText(value);
        save();
    });

    auto *form = new QFormLayout(this);
    const auto addField = [form](const QString &label, QWidget *field, const QString &name) {
        field->setAccessibleName(name);
        form->addRow(label, field);
    };
    addField(tr("&Value"), m_value, tr("Value"));
    addField(tr("&Category"), m_category, tr("Category"));
    addField(tr("&Time"), m_time, tr("Time"));
    m_time->setEditorAccessibleName(tr("Time"));
    addField(tr("&Note"), m_note, tr("Note"));
    form->addRow(m_error);
    form->addRow(buttons);
    m_value->selectAll();
    // A plain Enter starts a new line in the note.
    for (const Qt::Key enter : {Qt::Key_Return, Qt::Key_Enter})
        new QShortcut(Qt::CTRL | enter, this, this, &EntryEditDialog::save);
}

void EntryEditDialog::showError(const QString &text) { m_error->showError(text); }

bool EntryEditDialog::hasUnsavedChanges() const
{
    const auto recordedAt = m_time->recordedAt();
    return m_value->text() != m_initialValue || !recordedAt || *recordedAt != m_entry.fields.recordedAt ||
           category() != m_entry.fields.category || note() != m_entry.fields.note;
}

/// Returns the category to save. An unchanged category is not trimmed.
QString EntryEditDialog::category() const
{
    return m_category->text() == m_initialCategory ? m_entry.fields.category : m_category->text().trimmed();
}

/// Returns the note to save. An unchanged note keeps its original line endings, which the widget normalizes.
QString EntryEditDialog::note() const
{
    QString text = m_note->document()->toRawText();
    if (text == m_initialNote)
        return m_entry.fields.note;
    return text.replace(QChar::ParagraphSeparator, QLatin1Char('\n'));
}

void EntryEditDialog::save()
{
    const auto result = validateEntry({m_value->text(), m_time->recordedAt(), category(), note()}, locale());
    if (const auto *error = std::get_if<FieldError>(&result)) {
        m_error->showSuggestions(error->text, error->suggestions, m_value);
        switch (error->field) {
        case EntryField::Value: m_value->setFocus(); break;
        case EntryField::RecordedAt: m_time->setFocus(); break;
        case EntryField::Category: m_category->setFocus(); break;
        case EntryField::Note: m_note->setFocus(); break;
        }
        return;
    }
    m_error->clear();
    const auto baseVersion = m_entry.server ? std::optional(m_entry.server->version) : std::nullopt;
    Q_EMIT saveRequested({m_entry.id, m_entry.fields, baseVersion, std::get<EntryFields>(result)});
}

} // namespace daybook
