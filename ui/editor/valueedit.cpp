#include "ui/editor/valueedit.h"

#include "sync/internal/widgets/themedicon.h"

#include <QKeyEvent>
#include <QLocale>
#include <QMenu>
#include <QPainter>

namespace daybook {

using namespace Qt::StringLiterals;

void ValueEdit::setUnit(const QString &unit)
{
    m_unit = unit;
    const int width =
        unit.isEmpty() ? 0 : fontMetrics().horizontalAdvance(unit) + fontMetrics().averageCharWidth();
    setTextMargins(isRightToLeft() ? width : 0, 0, isRightToLeft() ? 0 : width, 0);
}

void ValueEdit::setChoices(const QStringList &choices)
{
    if (std::exchange(m_choices, choices) == choices)
        return;
    delete std::exchange(m_chooseAction, nullptr);
    if (choices.isEmpty())
        return;
    m_chooseAction = addAction(
        themedIcon(choices.size() == 1 ? "synced"_L1 : "drop-down"_L1, Severity::Muted), TrailingPosition);
    m_chooseAction->setText(choices.size() == 1 ? tr("Check or uncheck") : tr("Show ratings"));
    connect(m_chooseAction, &QAction::triggered, this, &ValueEdit::choose);
}

void ValueEdit::choose()
{
    const auto replaceText = [this](const QString &text) {
        selectAll();
        insert(text);
    };
    setFocus();
    if (m_choices.size() == 1)
        return replaceText(text() == m_choices.first() ? QString() : m_choices.first());
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const QString &choice : std::as_const(m_choices))
        menu->addAction(QString(choice).replace(u'&', "&&"_L1), this,
                        [replaceText, choice] { replaceText(choice); });
    menu->popup(mapToGlobal(rect().bottomLeft()));
}

QSize ValueEdit::sizeHint() const
{
    const int digitWidth = fontMetrics().horizontalAdvance(u'0');
    return {std::max(14 * digitWidth, 9 * digitWidth + fontMetrics().horizontalAdvance(m_unit)),
            QLineEdit::sizeHint().height()};
}

void ValueEdit::paintEvent(QPaintEvent *event)
{
    QLineEdit::paintEvent(event);
    QPainter painter(this);
    painter.setPen(palette().color(QPalette::PlaceholderText));
    const int margin = fontMetrics().averageCharWidth();
    painter.drawText(rect().adjusted(margin, 0, -margin, 0), Qt::AlignTrailing | Qt::AlignVCenter, m_unit);
}

void ValueEdit::keyPressEvent(QKeyEvent *event)
{
    if (!m_choices.isEmpty() && event->key() == (m_choices.size() == 1 ? Qt::Key_Space : Qt::Key_Down))
        return choose();
    const bool isSeparator = event->text() == "."_L1 || event->text() == ","_L1;
    if (!isSeparator || !event->modifiers().testFlag(Qt::KeypadModifier)) {
        QLineEdit::keyPressEvent(event);
        return;
    }
    QKeyEvent localized(event->type(), event->key(), event->modifiers(), locale().decimalPoint());
    QLineEdit::keyPressEvent(&localized);
}

} // namespace daybook
