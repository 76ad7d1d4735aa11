#include "ui/pages/setuppanel.h"

#include "models/subjects/subject.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/trackers/scheduleedit.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QSpinBox>

namespace daybook {

using namespace Qt::StringLiterals;

SetupPanel::SetupPanel(const Clock &clock, const AccountState &state, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_state(state),
      m_heading(createHintLabel()),
      m_editorButton(new QPushButton(tr("All Settings…"))),
      m_grid(new QGridLayout),
      m_saveButton(new QPushButton(tr("Save"))),
      m_closeButton(new QPushButton),
      m_message(new InlineMessage)
{
    setObjectName(u"setupPanel"_s);
    m_saveButton->setObjectName(u"setupSaveButton"_s);
    m_closeButton->setObjectName(u"setupCloseButton"_s);
    m_editorButton->setObjectName(u"setupEditorButton"_s);
    m_message->setObjectName(u"setupMessage"_s);

    auto *footer = new QHBoxLayout;
    footer->addWidget(m_heading, 1);
    for (QPushButton *button : {m_saveButton, m_closeButton, m_editorButton}) {
        button->setAutoDefault(true); // Enter triggers the focused button.
        footer->addWidget(button);
    }
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 10);
    column->addLayout(m_grid);
    column->addWidget(m_message);
    column->addLayout(footer);
    hide();

    connect(&state, &AccountState::aboutToReset, this, [this] {
        m_drafts.clear();
        setOpen(false);
    });
    connect(m_saveButton, &QPushButton::clicked, this, &SetupPanel::save);
    connect(m_closeButton, &QPushButton::clicked, this, &SetupPanel::dismiss);
    connect(m_editorButton, &QPushButton::clicked, this, &SetupPanel::editorRequested);
    connect(m_message, &InlineMessage::suggestionChosen, this, [this](const QString &choice) {
        std::exchange(m_handleChoice, {})(choice);
        save();
    });
}

void SetupPanel::setTracker(const std::optional<Tracker> &tracker)
{
    const std::optional<Tracker> previous = std::exchange(m_tracker, tracker);
    if (!tracker || !previous || tracker->id != previous->id ||
        tracker->isSetupPending != previous->isSetupPending) {
        const bool wasSaving = m_isSaving && tracker && previous && tracker->id == previous->id;
        if (previous && (!tracker || tracker->id != previous->id) && !editedTexts().isEmpty())
            m_drafts.insert(previous->id, editedTexts());
        setOpen(tracker && (tracker->isSetupPending || m_drafts.contains(tracker->id)));
        m_isSaving = wasSaving;
        return;
    }
    const auto isCurrent = [](const Input &input, const SetupQuestion &question) {
        return input.question.item == question.item && input.question.answer == question.answer;
    };
    if (!isHidden() && editedTexts().isEmpty() && !std::ranges::equal(m_inputs, questions(), isCurrent))
        setOpen(true);
}

void SetupPanel::toggle()
{
    if (questions().isEmpty()) {
        Q_EMIT editorRequested();
        return;
    }
    setOpen(isHidden());
    if (!isHidden())
        m_inputs.first().control->setFocus();
}

void SetupPanel::focusQuestion(const QString &item)
{
    if (isHidden())
        setOpen(true);
    for (const Input &input : std::as_const(m_inputs)) {
        if (input.question.item == item)
            input.control->setFocus();
    }
}

void SetupPanel::finishSaving()
{
    if (!m_isSaving)
        return;
    setOpen(false);
    Q_EMIT finished();
}

QDate SetupPanel::today() const { return m_state.calendar().dayAt(m_clock.now()); }

QList<SetupQuestion> SetupPanel::questions(const SetupTexts &typed) const
{
    return m_tracker ? setupQuestions(*m_tracker, locale(), today(), typed) : QList<SetupQuestion>();
}

void SetupPanel::setOpen(bool isOpen)
{
    for (const Input &input : std::exchange(m_inputs, {})) {
        input.title->parentWidget()->hide();
        input.title->parentWidget()->deleteLater(); // One of its controls may have caused this call.
    }
    m_answers = {};
    m_isSaving = false;
    m_message->clear();
    if (isOpen)
        createInputs();
    setHidden(m_inputs.isEmpty());
    Q_EMIT visibilityChanged();
}

void SetupPanel::createInputs()
{
    constexpr int columnCount = 4;
    for (int index = 0; index < columnCount; ++index)
        m_grid->setColumnStretch(index, 0);
    const Tracker tracker = m_tracker.value_or(Tracker());
    m_heading->setText(tracker.isSetupPending ? tr("These questions are optional.") : QString());
    m_closeButton->setText(tracker.isSetupPending ? tr("Skip") : tr("Cancel"));
    const SetupTexts draft = m_drafts.take(tracker.id);
    QWidget *previous = m_editorButton;
    for (const SetupQuestion &question : questions(draft)) {
        auto *cell = new QWidget;
        auto *column = new QVBoxLayout(cell);
        column->setContentsMargins({});
        column->setSpacing(2);
        Input &input = m_inputs.emplaceBack(Input{question, createWrappingLabel(question.title)});
        column->addWidget(input.title);
        createControl(input, draft.value(question.item, question.answer), *cell);
        column->addStretch();
        input.control->setObjectName(u"setupAnswer%1"_s.arg(m_inputs.size()));
        input.control->setAccessibleName(question.title);
        const int index = int(m_inputs.size()) - 1;
        m_grid->addWidget(cell, index / columnCount, index % columnCount);
        if (index < columnCount)
            m_grid->setColumnStretch(index, question.otherSchedules.isEmpty() ? 2 : 3);
        cell->show();
        setTabOrder(std::exchange(previous, input.control), input.control);
        if (auto *interval = cell->findChild<QSpinBox *>(u"setupInterval"_s))
            setTabOrder(std::exchange(previous, interval), interval);
        for (const auto boxes = cell->findChildren<QCheckBox *>(); QCheckBox * box : boxes)
            setTabOrder(std::exchange(previous, box), box);
    }
    chainTabOrder(previous, {m_saveButton, m_closeButton, m_editorButton});
}

void SetupPanel::createControl(Input &input, const QString &text, QWidget &cell)
{
    const SetupQuestion &question = input.question;
    const auto onEdited = [this, item = question.item] { handleEdit(item); };
    if (!question.otherSchedules.isEmpty())
        return createDaysControl(input, text, cell);
    if (question.choices.isEmpty()) {
        auto *edit = new QLineEdit(text);
        edit->setPlaceholderText(question.example);
        input.control = edit;
        input.text = [edit] { return edit->text(); };
        connect(edit, &QLineEdit::textChanged, this, onEdited);
    } else {
        auto *box = new QComboBox;
        box->addItems(question.choices);
        box->setCurrentText(text);
        input.control = box;
        input.text = [box] { return box->currentText(); };
        connect(box, &QComboBox::currentIndexChanged, this, onEdited);
        connect(box, &QComboBox::activated, this, [this, item = question.item] { applyChoice(item); });
    }
    input.control->setMaximumWidth(fontMetrics().averageCharWidth() * 50);
    cell.layout()->addWidget(input.control);
}

void SetupPanel::createDaysControl(Input &input, const QString &text, QWidget &cell)
{
    enum { EveryDay, CertainDays };
    const Schedule schedule = Schedule::fromString(text).value_or(Schedule());
    auto *days = new ScheduleEdit(u"setup"_s, ScheduleEdit::Choices::Weekdays, schedule);
    auto *interval = new QSpinBox;
    interval->setObjectName(u"setupInterval"_s);
    interval->setAccessibleName(tr("Number of days"));
    interval->setRange(2, Schedule::maxInterval);
    //: %1 is a number of at least 2.
    const QString intervalText = tr("Every %1 days");
    interval->setPrefix(intervalText.section(u"%1"_s, 0, 0));
    interval->setSuffix(intervalText.section(u"%1"_s, 1));
    interval->setValue(text.left(text.size() - 1).toInt());
    auto *box = new QComboBox;
    box->addItems({tr("Every day"), tr("On certain days")});
    box->setCurrentIndex(schedule == Schedule() ? EveryDay : CertainDays);
    const auto answerOf = [interval](QString pattern) {
        return pattern.replace(u"%1"_s, QString::number(interval->value()));
    };
    for (const ScheduleChoice &choice : std::as_const(input.question.otherSchedules)) {
        box->addItem(choice.text, choice.answer);
        if (answerOf(choice.answer) == text)
            box->setCurrentIndex(box->count() - 1);
    }
    for (QWidget *widget : QWidgetList{box, interval, days})
        cell.layout()->addWidget(widget);
    const auto showDetails = [box, interval, days] {
        interval->setVisible(box->currentData().toString().contains(u"%1"));
        days->setVisible(box->currentIndex() == CertainDays);
    };
    showDetails();

    input.control = box;
    input.text = [box, days, answerOf] {
        if (box->currentData().isValid())
            return answerOf(box->currentData().toString());
        const std::optional<Schedule> chosen =
            box->currentIndex() == EveryDay ? Schedule() : days->schedule();
        return chosen ? chosen->toString() : QString();
    };
    const auto onEdited = [this, showDetails, item = input.question.item] {
        showDetails();
        handleEdit(item);
    };
    connect(box, &QComboBox::currentIndexChanged, this, onEdited);
    connect(interval, &QSpinBox::valueChanged, this, onEdited);
    connect(days, &ScheduleEdit::edited, this, onEdited);
}

SetupTexts SetupPanel::editedTexts() const
{
    SetupTexts texts;
    for (const Input &input : m_inputs) {
        if (input.text() != input.question.answer)
            texts.insert(input.question.item, input.text());
    }
    return texts;
}

void SetupPanel::handleEdit(const QString &item)
{
    m_answers.confirmed.removeAll(item);
    m_answers.corrections.remove(item);
    m_message->clear();
    for (const SetupQuestion &question : questions(editedTexts())) {
        for (const Input &input : std::as_const(m_inputs)) {
            if (input.question.item != question.item)
                continue;
            input.title->setText(question.title);
            input.control->setAccessibleName(question.title);
        }
    }
}

/// Saves a unit at once if the tracker has no entries, so that the first entry gets that unit.
void SetupPanel::applyChoice(const QString &item)
{
    if (!m_tracker || m_tracker->stored.latestEntryAt)
        return;
    Input &input = *std::ranges::find(m_inputs, item, [](const Input &other) { return other.question.item; });
    input.question.answer = input.text();
    Tracker edited =
        applySetup(*m_tracker, {{{item, input.text()}}}, m_state.calendar(), today(), locale()).tracker;
    edited.isSetupPending = m_tracker->isSetupPending;
    m_isSaving = false;
    Q_EMIT saveRequested(edited, {});
}

void SetupPanel::showProblem(const SetupProblem &problem)
{
    const auto input = std::ranges::find(std::as_const(m_inputs), problem.item,
                                         [](const Input &other) { return other.question.item; });
    QWidget *control = input == m_inputs.cend() ? m_saveButton : input->control;
    control->setFocus();
    switch (problem.kind) {
    case SetupProblem::Impossible: return m_message->showError(problem.text);
    case SetupProblem::Unlikely:
        m_handleChoice = [this, problem](const QString &) { m_answers.confirmed += problem.item; };
        return m_message->showQuestion(problem.text, {tr("Save Anyway")}, control);
    case SetupProblem::ReplacesPast: break;
    }
    const QString correction = tr("It Was Wrong");
    m_handleChoice = [this, problem, correction](const QString &choice) {
        m_answers.corrections[problem.item] = choice == correction;
    };
    m_message->showQuestion(problem.text, {tr("It Has Changed"), correction}, control);
}

void SetupPanel::save()
{
    if (!m_tracker)
        return;
    m_answers.texts = editedTexts();
    const SetupResult result =
        applySetup(*m_tracker, m_answers, m_state.calendar(), today(), locale(), m_clock.now());
    if (result.problem)
        return showProblem(*result.problem);
    const auto isOther = [this](const Tracker &other) { return other.id != m_tracker->id; };
    if (result.tracker.name != m_tracker->name &&
        std::ranges::any_of(m_state.trackers().named(result.tracker.name), isOther))
        return showProblem({u"name"_s, SetupProblem::Impossible,
                            tr("Another tracker has this name. Choose a different name.")});
    m_message->clear();
    m_isSaving = true;
    Q_EMIT saveRequested(result.tracker, result.targetStart);
}

/// Discards the typed answers.
void SetupPanel::dismiss()
{
    m_isSaving = true;
    if (!m_tracker || !m_tracker->isSetupPending)
        return finishSaving();
    Tracker skipped = *m_tracker;
    skipped.isSetupPending = false;
    Q_EMIT saveRequested(skipped, {});
}

void SetupPanel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    drawCard(painter, rect(), palette());
}

/// Handles the Enter key that the inputs ignore.
void SetupPanel::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        save();
    else
        QWidget::keyPressEvent(event);
}

} // namespace daybook
