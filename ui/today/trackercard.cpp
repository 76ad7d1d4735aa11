#include "ui/today/trackercard.h"

#include "models/subjects/sleep/clockchange.h"
#include "models/tracker/trackerview.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/iconlabel.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/editor/entrylookup.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/suggestionedit.h"
#include "ui/editor/valueedit.h"
#include "ui/presentation/theme.h"
#include "ui/subjects/habit/habitstrip.h"
#include "ui/widgets/choicebuttons.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"

#include <DaybookSync/Clock>
#include <DaybookSync/SyncBadge>

#include <QBoxLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the names of the visible fields in the order in which the user types their values.
QString fieldNamesOf(const Tracker &tracker)
{
    QStringList names;
    for (const TrackerField &field : tracker.visibleFields()) {
        const bool isOnlyInForm = !names.isEmpty() && (field.isIncome || field.type == FieldType::CheckMark);
        if (isOnlyInForm)
            break;
        names += field.name.isEmpty() ? TrackerCard::tr("Value") : tracker.uniqueNameOf(field);
    }
    return names.join(u" / "_s);
}

} // namespace

TrackerCard::TrackerCard(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_icon(new IconLabel),
      m_sparklineArea(new QWidget),
      m_progressArea(new QWidget),
      m_name(createElidedLabel(u"cardName"_s)),
      m_syncIcon(new IconLabel),
      m_value(createElidedLabel(u"cardValue"_s)),
      m_age(createElidedLabel(u"cardAge"_s, QPalette::PlaceholderText)),
      m_target(createElidedLabel(u"cardTarget"_s, QPalette::PlaceholderText)),
      m_reading(createElidedLabel(u"cardReading"_s, QPalette::PlaceholderText)),
      m_days(new HabitStrip),
      m_choices(new ChoiceButtons),
      m_input(new ValueEdit),
      m_label(new SuggestionEdit),
      m_addButton(new QPushButton),
      m_message(new InlineMessage)
{
    setupUi();
    connect(m_input, &QLineEdit::returnPressed, this, &TrackerCard::submit);
    connect(m_label, &QLineEdit::returnPressed, this, &TrackerCard::submit);
    connect(m_days, &HabitStrip::checkRequested, this, &TrackerCard::dayCheckRequested);
    connect(m_choices, &ChoiceButtons::chosen, this, [this](int index) {
        if (isRating())
            return submitRating(index);
        m_chosenIndex = index == m_chosenIndex ? -1 : index;
        m_choices->setCurrentIndex(m_chosenIndex);
        m_input->setFocus();
    });
    m_message->placeButtonsBelowText();
    connect(m_message, &InlineMessage::suggestionChosen, this, [this](const QString &suggestion) {
        m_input->setText(suggestion);
        m_input->setFocus();
        submit();
    });
    connect(m_addButton, &QPushButton::clicked, this, &TrackerCard::submit);
    connect(m_input, &QLineEdit::textChanged, this, [this] {
        m_message->clear();
        updateInput();
    });
}

void TrackerCard::setupUi()
{
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);

    m_sparklineArea->setFixedWidth(fontInfo().pixelSize() * 6);
    m_progressArea->setFixedHeight(14);
    m_name->setFont(scaledFont(font(), 1, QFont::Bold));
    m_value->setFont(scaledFont(font(), 1.7, QFont::Bold));
    m_input->setObjectName(u"cardInput"_s);
    m_choices->setObjectName(u"cardChoices"_s);
    m_label->setObjectName(u"cardLabel"_s);
    m_label->installEventFilter(this);
    m_label->setPlaceholderText(tr("Label"));
    m_label->setAccessibleName(m_label->placeholderText());
    m_addButton->setObjectName(u"cardAddButton"_s);
    m_addButton->setCursor(Qt::ArrowCursor);
    m_addButton->setAutoDefault(true); // Enter triggers the focused button.

    const auto createRow = [](QWidget *stretched, QWidget *last) {
        auto *row = new QHBoxLayout;
        row->setSpacing(8);
        row->addWidget(stretched, 1);
        row->addWidget(last);
        return row;
    };
    QHBoxLayout *titleRow = createRow(m_name, m_syncIcon);
    titleRow->insertWidget(0, m_icon);
    QHBoxLayout *inputRow = createRow(m_input, m_addButton);
    inputRow->insertWidget(1, m_label, 1);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(14, 12, 14, 14);
    column->setSpacing(2);
    column->addLayout(titleRow);
    column->addSpacing(4);
    column->addLayout(createRow(m_value, m_sparklineArea));
    column->addWidget(m_age);
    column->addWidget(m_progressArea);
    column->addWidget(m_target);
    column->addSpacing(8);
    column->addStretch();
    auto *inputs = new QVBoxLayout;
    inputs->setSpacing(6);
    inputs->addWidget(m_days);
    inputs->addWidget(m_choices);
    inputs->addLayout(inputRow);
    inputs->addWidget(m_reading);
    column->addLayout(inputs);
    column->addWidget(m_message);
}

void TrackerCard::setTracker(const Tracker &tracker, const std::optional<TrackerSummary> &summary)
{
    m_tracker = tracker;
    m_summary = summary.value_or(TrackerSummary());
    const SummaryText texts = summary ? summaryText(tracker, *summary, locale()) : SummaryText();
    setAccessibleName(tracker.title());
    m_name->setText(tracker.title());
    m_name->setToolTip(plainToolTip(tracker.title()));
    const SyncState syncState =
        tracker.stored.record ? tracker.stored.record->sync.state : SyncState::LocalOnly;
    m_syncIcon->setIcon(badgeIcon(syncState));
    m_syncIcon->setToolTip(tr("The changes to this tracker are not synced."));
    m_syncIcon->setVisible(isUnsynced(syncState));
    m_value->setText(texts.value);
    m_value->setToolTip(plainToolTip(texts.value));
    m_age->setText(texts.when);
    m_age->setToolTip(plainToolTip(texts.when));
    m_target->setText(texts.target);
    m_target->setToolTip(plainToolTip(texts.target));
    m_icon->setIcon(trackerIcon(tracker, palette()));

    const TrackerView view(tracker);
    m_style = entryStyleOf(tracker);
    const SubjectTraits &traits = traitsOf(tracker);
    const bool hasGoal = isAveraged(view.kind) && view.visibleFields().constFirst().goal();
    m_sparklineArea->setVisible(m_style.hasTrend && m_summary.sparkline.size() > 1);
    m_target->setVisible(m_style.hasTarget);
    m_progressArea->setVisible(hasGoal ||
                               (m_style.hasTrend && targetFieldIndex(view) && !isAveraged(view.kind)));

    const TrackerField first = view.visibleFields().constFirst();
    QStringList choices = isRating() ? first.ratingWords : m_style.labelTexts();
    if (!m_style.cardCheckKey.isEmpty())
        choices = QStringList{tracker.field(m_style.cardCheckKey)->name};
    constexpr qsizetype maxWords = 5; // More words do not fit into a card.
    for (qsizetype i = 0; isRating() && i < choices.size(); ++i) {
        if (choices[i].isEmpty() || choices.size() > maxWords)
            choices[i] = locale().toString(i + 1);
    }
    m_choices->setChoices(choices);
    if (isRating()) {
        const bool isRatedToday = m_summary.latest && m_summary.latestDay == m_summary.today;
        const qint64 steps = isRatedToday ? m_summary.latest->values.value(0).value_or(0) : 0;
        m_chosenIndex = int(fromSteps(first, steps).toDouble()) - 1;
        m_choices->setCurrentIndex(m_chosenIndex);
    }
    m_choices->setAccessibleName(tracker.title());
    m_choices->setVisible(!choices.isEmpty());
    m_days->setVisible(traits.hasCheckedDays);
    if (traits.hasCheckedDays)
        m_days->setDays(tracker, habitDaysOf(m_summary));
    const bool takesText = m_style.cardInput == EntryStyle::CardInput::Text || traits.isMainlyNote;
    m_input->setHidden(!takesText && text().isEmpty());
    m_addButton->setHidden(m_input->isHidden());
    m_label->setVisible(traits.hasPayments);
    updateInput();
    update();
}

bool TrackerCard::isRating() const { return m_style.cardInput == EntryStyle::CardInput::Rating; }

QString TrackerCard::label() const
{
    if (!m_label->isHidden())
        return m_label->text().trimmed();
    const SuggestedLabel chosen = m_style.labels.value(m_choices->currentIndex());
    return m_lookup && !chosen.text.isEmpty() ? chosen.toStore(m_lookup->labels(m_tracker.id)) : chosen.text;
}

void TrackerCard::updateInput()
{
    if (text().isEmpty() || m_typedFor.id != m_tracker.id)
        m_typedFor = m_tracker;
    const QList<TrackerField> fields = m_tracker.visibleFields();
    const TrackerField &primary = fields.first();
    const QString names = fieldNamesOf(m_tracker);
    if (traitsOf(m_tracker).isMainlyNote)
        m_input->setPlaceholderText(isRating() ? tr("Note, then %1").arg(primary.name) : tr("Note"));
    else if (fields.size() > 1 || primary.unit.isEmpty())
        m_input->setPlaceholderText(names);
    else
        m_input->setPlaceholderText(u"%1 (%2)"_s.arg(names, unitSymbol(primary.unit)));
    m_input->setAccessibleName(tr("New entry for %1").arg(m_tracker.title()));
    m_input->setAccessibleDescription(
        QStringList{m_value->text(), m_age->text(), m_target->text()}.join(u'\n').trimmed());
    if (m_tracker.defaultValue && text().isEmpty() && !m_style.addDefaultText.isEmpty())
        m_addButton->setText(m_style.addDefaultText);
    else if (m_tracker.defaultValue && text().isEmpty())
        m_addButton->setText(
            tr("Add %1").arg(formatQuantity(primary, *defaultValueOn(m_tracker, m_summary.today), locale())));
    else
        m_addButton->setText(tr("Add"));
    m_addButton->setAccessibleDescription(m_tracker.title());
    m_reading->setText(describeInputAt(m_tracker, primary, text(), locale(), withLocalOffset(m_clock.now())));
    m_reading->setHidden(m_reading->text().isEmpty());
}

QString TrackerCard::text() const { return m_input->text().trimmed(); }

QString TrackerCard::valuesText() const
{
    if (m_style.cardCheckKey.isEmpty() || m_chosenIndex < 0 || text().isEmpty())
        return text();
    const QList<TrackerField> fields = m_tracker.visibleFields();
    const qsizetype checked =
        std::ranges::find(fields, m_style.cardCheckKey, &TrackerField::key) - fields.begin();
    QStringList parts = splitValues(text(), fields);
    parts.resize(std::max(parts.size(), checked + 1));
    parts[checked] = u"x"_s;
    return parts.join(u'/');
}

void TrackerCard::clear()
{
    m_input->setText({}); // Unlike clear(), this erases the undo history, which holds the saved input.
    if (m_label->hasFocus())
        m_input->setFocus();
    m_label->setText({});
    if (!isRating())
        m_choices->setCurrentIndex(m_chosenIndex = -1);
    m_message->clear();
}

void TrackerCard::showError(const QString &text)
{
    m_message->showError(text);
    if (isRating())
        m_choices->setCurrentIndex(m_chosenIndex = -1);
    focusInput();
}

// With a focus proxy instead, Tab would return from the last card to the first.
void TrackerCard::focusInput()
{
    if (!m_input->isHidden())
        m_input->setFocus();
    else if (isRating())
        m_choices->setFocus();
    else
        m_days->todayButton()->setFocus();
}

QWidget *TrackerCard::appendToTabOrder(QWidget *previous)
{
    return chainTabOrder(previous, {m_days->todayButton(), m_choices, m_input, m_label, m_addButton});
}

void TrackerCard::submit()
{
    EntryFields fields{};
    fields.trackerId = m_tracker.id;
    QMap<QString, QString> texts{{u"label"_s, label()}};
    const bool addsDefault = text().isEmpty() && m_tracker.defaultValue;
    if (traitsOf(m_tracker).isMainlyNote && !text().isEmpty())
        texts[u"note"_s] = text();
    else if (addsDefault)
        fields.setValue(m_tracker.visibleFields().constFirst().key,
                        defaultValueOn(m_tracker, m_summary.today));
    else if (!parseValues(m_typedFor, valuesText(), fields, locale()))
        return explainInvalidInput();
    const auto entry = validateTexts(fields, texts, locale(), m_tracker);
    if (!entry)
        return showError(entry.error().text);
    Q_EMIT addRequested(*entry);
}

void TrackerCard::submitRating(int index)
{
    const QString note = traitsOf(m_tracker).isMainlyNote ? text() : QString();
    if (std::exchange(m_chosenIndex, index) == index && note.isEmpty()) // A double click records one rating.
        return;
    const TrackerField field = m_tracker.visibleFields().constFirst();
    EntryFields fields{m_tracker.id};
    fields.setValue(field.key, field.displayed(*Decimal::fromThousandths(qint64(index + 1) * 1000)));
    const auto entry = validateTexts(fields, {{u"note"_s, note}}, locale());
    if (!entry)
        return showError(entry.error().text);
    Q_EMIT addRequested(*entry);
}

void TrackerCard::explainInvalidInput()
{
    const QList<TrackerField> fields = m_tracker.visibleFields();
    FieldError problem{tr("“%1” is not valid. Enter numbers in this order: %2.")
                           .arg(text().left(maxQuotedInputLength), fieldNamesOf(m_tracker))};
    if (const QStringList meanings = possibleMeanings(text(), fields, locale()); meanings.size() > 1) {
        problem = ambiguousValueError(text(), meanings);
    } else if (fields.size() == 1 || text().isEmpty() || traitsOf(m_tracker).hasPayments) {
        if (const auto value = validateValue(fields.first(), text(), locale()); !value)
            problem = value.error();
    }
    m_message->showSuggestions(problem.text, problem.suggestions, m_input);
    m_input->setFocus();
}

bool TrackerCard::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_label && event->type() == QEvent::FocusIn)
        m_label->setSuggestions(m_lookup ? m_lookup->labels(m_tracker.id) : QStringList());
    return false;
}

void TrackerCard::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const QColor color = trackerColor(m_tracker.color, palette());
    drawCard(painter, rect(), palette(), underMouse());
    if (!m_sparklineArea->isHidden())
        drawSparkline(painter, m_sparklineArea->geometry().adjusted(0, 2, 0, -2), m_summary.sparkline, color);
    if (m_progressArea->isHidden())
        return;
    QRectF bar = m_progressArea->geometry().adjusted(0, 6, 0, -2);
    painter.setPen(Qt::NoPen);
    painter.setBrush(separatorColor(palette()));
    painter.drawRoundedRect(bar, 3, 3);
    double progress = m_summary.progress.value_or(0);
    if (m_summary.goal)
        progress = m_summary.goal->percentage() / 100.0;
    bar.setWidth(bar.width() * std::clamp(progress, 0.0, 1.0));
    painter.setBrush(m_summary.targetComparison > 0 ? severityColor(Severity::Error, palette()) : color);
    painter.drawRoundedRect(bar, 3, 3);
}

void TrackerCard::mousePressEvent(QMouseEvent *event) { event->accept(); }

void TrackerCard::mouseReleaseEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton && rect().contains(event->pos()))
        Q_EMIT clicked();
}

} // namespace daybook
