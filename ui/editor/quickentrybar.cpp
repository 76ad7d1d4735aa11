#include "ui/editor/quickentrybar.h"

#include "ui/editor/categoryedit.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/timestampedit.h"
#include "ui/editor/valueedit.h"
#include "ui/widgets/inlinemessage.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

QuickEntryBar::QuickEntryBar(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_value(new ValueEdit),
      m_category(new CategoryEdit),
      m_time(new TimestampEdit),
      m_note(new QLineEdit),
      m_saveButton(new QPushButton(tr("&Save"))),
      m_error(new InlineMessage)
{
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(2);
    const auto addField = [this, grid](int column, const QString &label, QWidget *field,
                                       const QString &name) {
        auto *caption = new QLabel(label);
        caption->setBuddy(field);
        field->setAccessibleName(name);
        grid->addWidget(caption, 0, column);
        grid->addWidget(field, 1, column);
        if (auto *line = qobject_cast<QLineEdit *>(field))
            connect(line, &QLineEdit::textEdited, m_error, &InlineMessage::clear);
    };
    addField(0, tr("&Value"), m_value, tr("Value of the new entry"));
    addField(1, tr("&Category"), m_category, tr("Category of the new entry"));
    addField(2, tr("&Time"), m_time, tr("Time of the new entry"));
    addField(3, tr("&Note"), m_note, tr("Note of the new entry"));
    // The tests and the guided tour look up these names.
    m_value->setObjectName(QStringLiteral("quickEntryValue"));
    m_category->setObjectName(QStringLiteral("quickEntryCategory"));
    m_time->setObjectName(QStringLiteral("quickEntryTime"));
    m_note->setObjectName(QStringLiteral("quickEntryNote"));
    m_saveButton->setObjectName(QStringLiteral("quickEntrySaveButton"));
    m_time->setEditorAccessibleName(m_time->accessibleName());
    m_value->setAlignment(Qt::AlignRight);
    m_value->setMinimumWidth(fontMetrics().horizontalAdvance(QStringLiteral("0000000000000")));
    m_value->setPlaceholderText(tr("e.g. %1").arg(Decimal::fromThousandths(72'400)->toUserText(locale())));
    m_saveButton->setToolTip(tr("Save the entry (Enter)"));
    grid->addWidget(m_saveButton, 1, 4);
    grid->addWidget(m_error, 2, 0, 1, 5);
    grid->setColumnStretch(0, 2);
    grid->setColumnStretch(1, 3);
    grid->setColumnStretch(3, 5);

    connect(m_saveButton, &QPushButton::clicked, this, &QuickEntryBar::save);
    connect(m_error, &InlineMessage::suggestionChosen, this, [this](const QString &value) {
        m_value->setText(value);
        save();
    });
    setFocusProxy(m_value);
    m_time->setClock(clock);
    m_time->followClock();
}

void QuickEntryBar::setCategories(const QStringList &categories) { m_category->setCategories(categories); }

void QuickEntryBar::clear()
{
    // Unlike QLineEdit::clear(), setText() resets the undo history, so Undo cannot restore saved input.
    for (QLineEdit *line : {m_value, static_cast<QLineEdit *>(m_category), m_note})
        line->setText({});
    m_error->clear();
    m_time->followClock();
    m_value->setFocus();
}

void QuickEntryBar::showError(const QString &text) { m_error->showError(text); }

bool QuickEntryBar::hasUnsavedChanges() const
{
    return !m_value->text().isEmpty() || !m_note->text().isEmpty();
}

void QuickEntryBar::save()
{
    const auto result =
        validateEntry({m_value->text(),
                       m_time->recordedAt(),
                       {{u"category"_s, m_category->text().trimmed()}, {u"note"_s, m_note->text()}}},
                      locale());
    if (const auto *error = std::get_if<FieldError>(&result)) {
        m_error->showSuggestions(error->text, error->suggestions, m_value);
        const QMap<QString, QWidget *> editors{
            {u"recordedAt"_s, m_time}, {u"category"_s, m_category}, {u"note"_s, m_note}};
        editors.value(error->field, m_value)->setFocus();
        return;
    }
    m_error->clear();
    Q_EMIT saveRequested(std::get<EntryFields>(result));
}

/// Handles the Enter and Escape keys that the fields ignore.
void QuickEntryBar::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        save();
    else if (event->key() == Qt::Key_Escape)
        m_error->clear();
    else
        QWidget::keyPressEvent(event);
}

} // namespace daybook
