#include "ui/editor/suggestionedit.h"

#include "sync/internal/widgets/themedicon.h"

#include <QAbstractItemView>
#include <QAction>
#include <QCompleter>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QStringListModel>

namespace daybook {

using namespace Qt::StringLiterals;

SuggestionEdit::SuggestionEdit(QWidget *parent) : QLineEdit(parent), m_suggestions(new QStringListModel(this))
{
    auto *completer = new QCompleter(m_suggestions, this);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    completer->setFilterMode(Qt::MatchContains);
    completer->popup()->installEventFilter(this);
    completer->popup()->setAccessibleName(tr("Suggestions"));
    setCompleter(completer);
    QAction *action = addAction(themedIcon("drop-down"_L1, Severity::Muted), TrailingPosition);
    action->setText(tr("Show suggestions"));
    connect(action, &QAction::triggered, this, &SuggestionEdit::showAllSuggestions);
}

QSize SuggestionEdit::sizeHint() const
{
    return {fontMetrics().averageCharWidth() * 18, QLineEdit::sizeHint().height()};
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
    else
        QLineEdit::keyPressEvent(event);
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
