#include "ui/subjects/habit/pausedialog.h"

#include "models/subjects/habit/habitpause.h"
#include "ui/editor/datetimeedit.h"
#include "ui/widgets/controls.h"

#include <QFormLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>
#include <memory>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns a field in which a date without a year can be up to nine months ahead, instead of only one.
DateTimeEdit *createPauseDayEdit(QDate today)
{
    const auto reference = std::make_shared<QDate>(today);
    auto *edit = new DateTimeEdit(DateTimeEdit::Parts::Date, [reference] { return *reference; });
    QObject::connect(edit, &QLineEdit::textChanged, edit, [reference, today](const QString &text) {
        const bool isNamedDay = std::ranges::none_of(text, [](QChar c) { return c.isDigit(); });
        *reference = isNamedDay ? today : today.addMonths(8);
    });
    return edit;
}

} // namespace

PauseDialog::PauseDialog(const Tracker &habit, QDate today, QWidget *parent)
    : TrackerDialog(tr("Pause Habit"), tr("&Pause"), parent),
      m_first(createPauseDayEdit(today)),
      m_last(createPauseDayEdit(today))
{
    const DateRange days = nextPause(habit, today).value_or(DateRange{today, today.addDays(6)});
    m_first->setObjectName(u"pauseFirstDayEdit"_s);
    m_first->setDate(days.from);
    m_last->setObjectName(u"pauseLastDayEdit"_s);
    m_last->setDate(days.to);
    auto *dates = new QWidget;
    auto *form = new QFormLayout(dates);
    form->setContentsMargins({});
    form->addRow(tr("&First day:"), m_first);
    form->addRow(tr("&Last day:"), m_last);
    addWidget(createWrappingLabel(
        tr("On paused days, “%1” has no reminder, and its streak does not break.").arg(habit.title())));
    addWidget(dates, 1);

    auto *resumeButton = new QPushButton(tr("&Resume"));
    resumeButton->setObjectName(u"resumeButton"_s);
    resumeButton->setToolTip(tr("Count these days again"));
    addExtraButton(resumeButton);
    resumeButton->setVisible(!habit.skippedDays.isEmpty());
    resize(QSize(24, 11) * fontMetrics().height());
    m_first->setFocus();
    m_first->selectAll();

    connect(this, &TrackerDialog::submitted, this, [this] { requestChange(true); });
    connect(resumeButton, &QPushButton::clicked, this, [this] { requestChange(false); });
}

void PauseDialog::showError(const Error &error)
{
    if (error.kind == ErrorKind::InvalidArgument)
        showMessage(error.detail, m_last);
    else
        TrackerDialog::showError(error);
}

void PauseDialog::requestChange(bool isPaused)
{
    for (DateTimeEdit *edit : {m_first, m_last}) {
        if (!edit->value())
            return showMessage(edit->errorText(), edit);
    }
    Q_EMIT changeRequested({m_first->date(), m_last->date()}, isPaused);
}

} // namespace daybook
