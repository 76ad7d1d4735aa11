#include "ui/widgets/inlinemessage.h"

#include "ui/presentation/themedicon.h"
#include "ui/widgets/accessibility.h"
#include "ui/widgets/iconlabel.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace daybook {

MessageLine::MessageLine(Closing closing, QWidget *parent)
    : QWidget(parent),
      m_row(new QHBoxLayout(this)),
      m_icon(new IconLabel),
      m_text(new QLabel)
{
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);

    m_row->setContentsMargins(0, 0, 0, 0);
    m_row->addWidget(m_icon, 0, Qt::AlignVCenter);
    m_row->addWidget(m_text, 1);
    if (closing == Closing::ByPerson) {
        auto *close = new QToolButton;
        close->setIcon(glyph(QLatin1StringView("close")));
        close->setAutoRaise(true);
        close->setToolTip(tr("Close this message"));
        close->setAccessibleName(close->toolTip());
        connect(close, &QToolButton::clicked, this, &MessageLine::clear);
        m_row->addWidget(close, 0, Qt::AlignTop);
    }
    hide();
}

QString MessageLine::text() const { return m_text->text(); }

void MessageLine::ask(const QString &text, const QStringList &answers, QWidget *field)
{
    show(text);
    for (const QString &answer : answers) {
        auto *button = new QPushButton(answer);
        connect(button, &QPushButton::clicked, this, [this, answer] { Q_EMIT answered(answer); });
        button->setAutoDefault(true); // Enter is for the one with the focus
        m_row->addWidget(button);
        button->show(); // now, so that the very next key can lead there
        setTabOrder(m_answers.isEmpty() ? field : m_answers.last(), button);
        m_answers.append(button);
    }
}

void MessageLine::removeAnswers()
{
    for (QWidget *answer : std::as_const(m_answers)) {
        answer->hide();
        answer->deleteLater(); // it may be the one that was pressed
    }
    m_answers.clear();
}

void MessageLine::show(const QString &text)
{
    removeAnswers();
    m_icon->setIcon(glyph(QLatin1StringView("needs-attention"), Tone::Alarm));
    m_text->setText(text);
    setAccessibleName(text);
    setVisible(true);
    announce(this, text);
}

void MessageLine::append(const QString &text)
{
    const QString current = m_text->text();
    if (current.isEmpty())
        show(text);
    else if (!current.contains(text))
        show(current + QLatin1Char('\n') + text);
}

void MessageLine::showDone(const QString &text)
{
    show(text);
    m_icon->setIcon(glyph(QLatin1StringView("synced"), Tone::Quiet));
}

void MessageLine::clear()
{
    removeAnswers();
    m_text->clear();
    hide();
}

} // namespace daybook
