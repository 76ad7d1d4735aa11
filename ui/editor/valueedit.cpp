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
    int width = 0;
    if (!unit.isEmpty())
        width = fontMetrics().horizontalAdvance(unit) + fontMetrics().averageCharWidth();
    if (isRightToLeft())
        setTextMargins(width, 0, 0, 0);
    else
        setTextMargins(0, 0, width, 0);
}

void ValueEdit::setChoices(const QStringList &choices)
{
    if (std::exchange(m_choices, choices) == choices)
        return;
    delete std::exchange(m_chooseAction, nullptr);
    if (choices.isEmpty())
        return;
    const QLatin1StringView icon = isCheckMark() ? "synced"_L1 : "drop-down"_L1;
    m_chooseAction = addAction(themedIcon(icon, Severity::Muted), TrailingPosition);
    m_chooseAction->setText(isCheckMark() ? tr("Check or uncheck") : tr("Show ratings"));
    connect(m_chooseAction, &QAction::triggered, this, &ValueEdit::choose);
}

void ValueEdit::choose()
{
    const auto replaceText = [this](const QString &text) {
        selectAll();
        insert(text);
    };
    setFocus();
    if (isCheckMark())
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
    const Qt::Key chooseKey = isCheckMark() ? Qt::Key_Space : Qt::Key_Down;
    if (!m_choices.isEmpty() && event->key() == chooseKey)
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
