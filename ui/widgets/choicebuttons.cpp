#include "ui/widgets/choicebuttons.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QSignalBlocker>
#include <QStyleOptionButton>

#include <algorithm>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// A push button without the usual minimum width, which has the accent color while it is checked.
class CompactToggleButton final : public QPushButton
{
public:
    using QPushButton::QPushButton;

    QSize sizeHint() const override
    {
        const int textWidth = fontMetrics().size(Qt::TextShowMnemonic, text()).width();
        return {textWidth + fontMetrics().height() * 3 / 2, QPushButton::sizeHint().height()};
    }

    QSize minimumSizeHint() const override { return sizeHint() - QSize(fontMetrics().height() / 2, 0); }

protected:
    void initStyleOption(QStyleOptionButton *option) const override
    {
        QPushButton::initStyleOption(option);
        option->features.setFlag(QStyleOptionButton::DefaultButton, isChecked());
    }
};

} // namespace

ChoiceButtons::ChoiceButtons(QWidget *parent) : QWidget(parent)
{
    setFocusPolicy(Qt::StrongFocus); // setTabOrder() ignores a widget that accepts no focus.
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(2);
}

void ChoiceButtons::setChoices(const QStringList &texts)
{
    if (std::exchange(m_texts, texts) == texts)
        return;
    setFocusProxy(nullptr);
    qDeleteAll(std::exchange(m_buttons, {}));
    QWidget *previous = this;
    for (int index = 0; index < texts.size(); ++index) {
        auto *button = new CompactToggleButton(QString(texts[index]).replace(u'&', "&&"_L1), this);
        button->setCheckable(true);
        button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
        button->setAutoDefault(false);
        button->installEventFilter(this);
        // Screen readers toggle a button without clicking it.
        connect(button, &QPushButton::toggled, this, [this, index] { choose(index); });
        layout()->addWidget(button);
        button->show(); // Show it now, so that it can receive the focus at once.
        setTabOrder(previous, button);
        previous = button;
        m_buttons.append(button);
    }
    setTabStop(m_buttons.value(0));
}

int ChoiceButtons::currentIndex() const
{
    const auto checked = std::ranges::find_if(m_buttons, &QPushButton::isChecked);
    return checked == m_buttons.end() ? -1 : static_cast<int>(checked - m_buttons.begin());
}

void ChoiceButtons::setCurrentIndex(int index)
{
    QPushButton *current = m_buttons.value(index);
    for (QPushButton *button : std::as_const(m_buttons)) {
        const QSignalBlocker blocker(button);
        button->setChecked(button == current);
    }
    if (!hasFocus())
        setTabStop(current ? current : m_buttons.value(0));
}

void ChoiceButtons::choose(int index)
{
    setCurrentIndex(index);
    Q_EMIT chosen(index);
}

/// Makes \p stop the only button that Tab reaches. It is null if there are no buttons.
void ChoiceButtons::setTabStop(QPushButton *stop)
{
    for (QPushButton *button : std::as_const(m_buttons))
        button->setFocusPolicy(button == stop ? Qt::StrongFocus : Qt::ClickFocus);
    setFocusProxy(stop);
}

bool ChoiceButtons::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::FocusIn && event->type() != QEvent::KeyPress)
        return false;
    auto *button = static_cast<QPushButton *>(watched);
    if (event->type() == QEvent::KeyPress)
        return handleKey(*static_cast<QKeyEvent *>(event), m_buttons.indexOf(button));
    setTabStop(button);
    return false;
}

/// Handles the arrow keys and the digits. Returns false for all other keys.
bool ChoiceButtons::handleKey(const QKeyEvent &event, qsizetype focusedIndex)
{
    const bool isForward =
        event.key() == Qt::Key_Down || event.key() == (isRightToLeft() ? Qt::Key_Left : Qt::Key_Right);
    const bool isBackward =
        event.key() == Qt::Key_Up || event.key() == (isRightToLeft() ? Qt::Key_Right : Qt::Key_Left);
    if (isForward || isBackward) {
        if (QPushButton *neighbor = m_buttons.value(focusedIndex + (isForward ? 1 : -1)))
            neighbor->setFocus(Qt::TabFocusReason);
        return true;
    }
    const QString typed = event.text();
    if (typed.size() != 1 || !typed.front().isDigit())
        return false;
    for (int index = 0; index < m_texts.size(); ++index) {
        const QString number = m_texts.at(index).section(u' ', 0, 0);
        if (number.isEmpty() || number.back().digitValue() != typed.front().digitValue())
            continue;
        m_buttons.at(index)->setFocus(Qt::TabFocusReason);
        if (index != currentIndex()) // Unlike a second click, typing the number again clears nothing.
            choose(index);
        return true;
    }
    return false;
}

} // namespace daybook
