#include "ui/editor/suggestionedit.h"

#include "sync/internal/widgets/themedicon.h"

#include <QAbstractItemView>
#include <QAction>
#include <QCompleter>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QStringListModel>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

SuggestionEdit::SuggestionEdit(QWidget *parent) : QLineEdit(parent), m_suggestions(new QStringListModel(this))
{
    auto *completer = new QCompleter(m_suggestions, this);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->setFilterMode(Qt::MatchContains);

    setCompleter(completer);
    QAction *action = addAction(themedIcon("drop-down"_L1, Severity::Muted), TrailingPosition);
    action->setText(tr("Show suggestions"));
    connect(action, &QAction::triggered, this, &SuggestionEdit::showAllSuggestions);
}

QSize SuggestionEdit::sizeHint() const
{
    return {fontMetrics().averageCharWidth() * 18, QLineEdit::sizeHint().height()};
}

/// Creating the popup takes half a millisecond, and most cards on Today never show their SuggestionEdit.
void SuggestionEdit::showEvent(QShowEvent *event)
{
    completer()->popup()->installEventFilter(this);
    completer()->popup()->setAccessibleName(tr("Suggestions"));
    QLineEdit::showEvent(event);
}

void SuggestionEdit::showAllSuggestions()
{
    setFocus();
    completer()->setCompletionPrefix({});
    completer()->complete();
}

void SuggestionEdit::keyPressEvent(QKeyEvent *event)
{
    if ((event->key() == Qt::Key_Down || event->key() == Qt::Key_F4) && !completer()->popup()->isVisible())
        showAllSuggestions();
    else if (m_isInlineCompletionEnabled)
        editWithInlineCompletion(event);
    else
        QLineEdit::keyPressEvent(event);
}

// QCompleter::InlineCompletion has no list, and would leave the case of a suggestion in a new text.
void SuggestionEdit::editWithInlineCompletion(QKeyEvent *event)
{
    const QString typed = event->text();
    const bool isTyping =
        !typed.isEmpty() && typed.front().isPrint() && event->modifiers() != Qt::ControlModifier;
    const bool isErasing = event->key() == Qt::Key_Backspace || event->key() == Qt::Key_Delete;
    const bool showsCompletion = !m_completion.isEmpty() && text() == m_completion &&
                                 cursorPosition() == m_completion.size() &&
                                 selectionLength() == m_completion.size() - m_typedText.size();
    if (showsCompletion && (isTyping || isErasing)) {
        const bool hasAddedPart = hasSelectedText();
        setText(m_typedText);
        m_completion.clear();
        if (isErasing && hasAddedPart) {
            event->accept();
            return;
        }
    }
    QLineEdit::keyPressEvent(event);
    if (isTyping && event->isAccepted() && !hasSelectedText() && cursorPosition() == text().size())
        completeInline();
}

/// Shows the suggestion that equals the text, or else the first one that starts with it. Ignores case.
void SuggestionEdit::completeInline()
{
    const QString typed = text();
    QStringList matches = m_suggestions->stringList();
    matches.removeIf(
        [&typed](const QString &other) { return !other.startsWith(typed, Qt::CaseInsensitive); });
    if (typed.isEmpty() || matches.isEmpty() || matches.contains(typed))
        return;
    const auto equal = std::find_if(matches.cbegin(), matches.cend(),
                                    [&typed](const QString &other) { return other.size() == typed.size(); });
    m_typedText = typed;
    m_completion = equal == matches.cend() ? matches.constFirst() : *equal;
    setText(m_completion);
    setSelection(static_cast<int>(typed.size()), static_cast<int>(m_completion.size() - typed.size()));
}

void SuggestionEdit::setSuggestions(const QStringList &suggestions)
{
    if (suggestions.isEmpty()) // The account changed; hide the previous account's suggestions.
        completer()->popup()->hide();
    // Resetting the model would lose the selection.
    const bool isPopupOpen = completer()->popup()->isVisible();
    if (!isPopupOpen && suggestions != m_suggestions->stringList())
        m_suggestions->setStringList(suggestions);
}

bool SuggestionEdit::eventFilter(QObject *watched, QEvent *event)
{
    auto *popup = completer()->popup();
    if (watched != popup || event->type() != QEvent::KeyPress || popup->currentIndex().isValid())
        return QLineEdit::eventFilter(watched, event);
    const auto *key = static_cast<QKeyEvent *>(event);
    if (key->key() != Qt::Key_Return && key->key() != Qt::Key_Enter)
        return QLineEdit::eventFilter(watched, event);
    popup->hide();
    QCoreApplication::postEvent(this, key->clone());
    return true;
}

} // namespace daybook
