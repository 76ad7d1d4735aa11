#include "ui/entries/searchfield.h"

#include "sync/internal/widgets/themedicon.h"

#include <QKeyEvent>

namespace daybook {

using namespace Qt::StringLiterals;

SearchField::SearchField(QWidget *parent) : QLineEdit(parent)
{
    setObjectName(u"searchEdit"_s);
    setAccessibleName(tr("Search"));
    setPlaceholderText(tr("Search"));
    setToolTip(tr("Show only entries that contain these words or values (Ctrl+F)"));
    setClearButtonEnabled(true);
    addAction(themedIcon("search"_L1, Severity::Muted), LeadingPosition);
    m_debounceTimer.setSingleShot(true);
    m_debounceTimer.setInterval(std::chrono::milliseconds(60));
    connect(&m_debounceTimer, &QTimer::timeout, this, &SearchField::apply);
    connect(this, &QLineEdit::textChanged, &m_debounceTimer, qOverload<>(&QTimer::start));
    connect(this, &QLineEdit::returnPressed, this, &SearchField::apply);
}

void SearchField::reset()
{
    setText({}); // Unlike clear(), this erases the undo history, which the next user must not see.
    m_preeditText.clear();
    m_search.clear();
    m_debounceTimer.stop();
}

void SearchField::inputMethodEvent(QInputMethodEvent *event)
{
    m_preeditText = event->preeditString();
    m_debounceTimer.start();
    QLineEdit::inputMethodEvent(event);
}

void SearchField::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        clear();
    else if (event->key() == Qt::Key_Down)
        Q_EMIT tableFocusRequested();
    else
        QLineEdit::keyPressEvent(event);
}

void SearchField::apply()
{
    m_debounceTimer.stop();
    const QString search = text().insert(cursorPosition(), m_preeditText).simplified();
    if (std::exchange(m_search, search) != search)
        Q_EMIT searchChanged();
}

} // namespace daybook
