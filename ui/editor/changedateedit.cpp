#include "ui/editor/changedateedit.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "ui/editor/datetimeedit.h"
#include "ui/widgets/controls.h"

#include <QHBoxLayout>
#include <QRadioButton>

namespace daybook {

using namespace Qt::StringLiterals;

ChangeDateEdit::ChangeDateEdit(QDate today, QWidget *parent)
    : QWidget(parent),
      m_correction(new QRadioButton(tr("The old value was wrong"))),
      m_change(new QRadioButton(tr("The value changes on:"))),
      m_date(new DateTimeEdit(DateTimeEdit::Parts::Date, [today] { return today; }))
{
    m_correction->setObjectName(u"correctionButton"_s);
    m_change->setObjectName(u"changeButton"_s);
    m_date->setObjectName(u"changeDateEdit"_s);
    m_date->setAccessibleName(m_change->text());
    m_date->setDate(today);
    m_date->setEnabled(false);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(fontMetrics().height(), 2, 0, 2);
    for (QWidget *control : QWidgetList{m_correction, m_change, m_date})
        row->addWidget(control);
    row->addStretch();
    hide();
    connect(m_change, &QRadioButton::toggled, m_date, &QWidget::setEnabled);
    for (const QRadioButton *button : {m_correction, m_change})
        connect(button, &QRadioButton::toggled, this, &ChangeDateEdit::edited);
    connect(m_date, &QLineEdit::textEdited, this, &ChangeDateEdit::edited);
}

std::optional<QDate> ChangeDateEdit::validate(QDate previousStart, InlineMessage &message)
{
    const auto fail = [&message](QWidget *control, const QString &text) {
        message.showError(text);
        control->setFocus();
        return std::nullopt;
    };
    if (isHidden() || m_correction->isChecked())
        return QDate();
    if (!m_change->isChecked())
        return fail(m_correction,
                    tr("Choose whether the old value was wrong, or stays valid for earlier days."));
    if (!m_date->value())
        return fail(m_date, m_date->errorText());
    if (m_date->date() <= previousStart)
        return fail(m_date, tr("The old value starts on %1. Choose a later date.")
                                .arg(locale().toString(previousStart, QLocale::ShortFormat)));
    return m_date->date();
}

QWidget *ChangeDateEdit::appendToTabOrder(QWidget *previous)
{
    return chainTabOrder(previous, {m_correction, m_change, m_date});
}

} // namespace daybook
