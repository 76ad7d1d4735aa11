#include "sync/internal/widgets/inlinemessage.h"

#include "sync/internal/widgets/accessibility.h"
#include "sync/internal/widgets/iconlabel.h"
#include "sync/internal/widgets/themedicon.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace daybook {

using namespace Qt::StringLiterals;

InlineMessage::InlineMessage(CloseMode closeMode, QWidget *parent)
    : QWidget(parent),
      m_content(new QBoxLayout(QBoxLayout::LeftToRight)),
      m_buttonRow(new QHBoxLayout),
      m_icon(new IconLabel),
      m_text(new QLabel)
{
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);

    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_icon, 0, Qt::AlignVCenter);
    row->addLayout(m_content, 1);
    m_content->addWidget(m_text, 1);
    m_content->addLayout(m_buttonRow);
    if (closeMode == CloseMode::CloseButton) {
        auto *close = new QToolButton;
        close->setIcon(themedIcon("close"_L1));
        close->setAutoRaise(true);
        close->setToolTip(tr("Close message"));
        close->setAccessibleName(close->toolTip());
        connect(close, &QToolButton::clicked, this, &InlineMessage::clear);
        row->addWidget(close, 0, Qt::AlignTop);
    }
    hide();
}

QString InlineMessage::text() const { return m_text->text(); }

void InlineMessage::placeButtonsBelowText()
{
    m_content->setDirection(QBoxLayout::TopToBottom);
    m_buttonRow->addStretch(); // Otherwise the maximum width of this row would also limit the text.
}

void InlineMessage::showSuggestions(const QString &text, const QStringList &suggestions, QWidget *field)
{
    showError(text);
    for (const QString &suggestion : suggestions) {
        auto *button = new QPushButton(suggestion);
        connect(button, &QPushButton::clicked, this,
                [this, suggestion] { Q_EMIT suggestionChosen(suggestion); });
        button->setAutoDefault(true); // Enter triggers the focused button.
        m_buttonRow->addWidget(button);
        button->show(); // Show it now, so that an immediate Tab reaches it.
        setTabOrder(m_suggestionButtons.isEmpty() ? field : m_suggestionButtons.last(), button);
        m_suggestionButtons.append(button);
    }
}

void InlineMessage::showQuestion(const QString &text, const QStringList &choices, QWidget *field)
{
    showSuggestions(text, choices, field);
    m_icon->setIcon(themedIcon("question"_L1, Severity::Warning));
}

void InlineMessage::showOffer(const QString &text, const QString &offer)
{
    showSuggestions(text, {offer}, findChild<QToolButton *>());
    m_icon->setIcon(themedIcon("synced"_L1, Severity::Muted));
}

void InlineMessage::removeSuggestions()
{
    for (QWidget *button : std::as_const(m_suggestionButtons)) {
        button->hide();
        button->deleteLater(); // The button may be emitting clicked().
    }
    m_suggestionButtons.clear();
}

void InlineMessage::showError(const QString &text)
{
    removeSuggestions();
    m_icon->setIcon(themedIcon("needs-attention"_L1, Severity::Error));
    m_text->setText(text);
    setAccessibleName(text);
    setVisible(true);
    announce(this, text);
}

void InlineMessage::appendError(const QString &text)
{
    const QString current = m_text->text();
    if (current.isEmpty())
        showError(text);
    else if (!current.contains(text))
        showError(current + QLatin1Char('\n') + text);
}

void InlineMessage::showSuccess(const QString &text)
{
    showError(text);
    m_icon->setIcon(themedIcon("synced"_L1, Severity::Muted));
}

void InlineMessage::clear()
{
    removeSuggestions();
    m_text->clear();
    setAccessibleName({});
    hide();
}

} // namespace daybook
