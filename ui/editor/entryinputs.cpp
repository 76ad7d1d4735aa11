#include "ui/editor/entryinputs.h"

#include "models/entry/fieldtext.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/sleep/clockchange.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"
#include "sync/internal/textsearch.h"
#include "sync/internal/widgets/flowlayout.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/editor/entrylookup.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/paymentinputs.h"
#include "ui/editor/suggestionedit.h"
#include "ui/editor/valueedit.h"
#include "ui/editor/valueinput.h"
#include "ui/presentation/entrytext.h"
#include "ui/widgets/choicebuttons.h"

#include <QCheckBox>
#include <QKeyEvent>
#include <QLabel>
#include <QRegularExpression>
#include <QVBoxLayout>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The indexes of the buttons that switch an amount.
constexpr int spendingButton = 0;
constexpr int incomeButton = 1;

QString valueInputName(const QString &fieldKey) { return "values."_L1 + fieldKey; }

QString oldMeterInputName(const QString &fieldKey) { return "replacedReadings."_L1 + fieldKey; }

void addHorizontalStretch(QWidget &widget, int stretch)
{
    QSizePolicy policy = widget.sizePolicy();
    policy.setHorizontalStretch(policy.horizontalStretch() + stretch);
    widget.setSizePolicy(policy);
}

} // namespace

EntryInputs::EntryInputs(QString namePrefix, QWidget *parent)
    : QWidget(parent),
      m_namePrefix(std::move(namePrefix)),
      m_layout(new FlowLayout),
      m_trailingRow(new QHBoxLayout(new QWidget(this))),
      m_chooser(new SuggestionEdit),
      m_parts(new SplitEdit([this] { return m_lookup ? m_lookup->labels(m_tracker.id) : QStringList(); })),
      m_payment(new PaymentInputs(m_namePrefix, *m_parts)),
      m_amountSwitch(new ChoiceButtons),
      m_replacedCheckBox(new QCheckBox(tr("Meter re&placed"))),
      m_labelButtons(new ChoiceButtons),
      m_label(new SuggestionEdit),
      m_message(new InlineMessage)
{
    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->setContentsMargins(0, 0, 0, 0);
    mainLayout->addLayout(m_layout);
    mainLayout->addWidget(m_parts);
    mainLayout->addWidget(m_message);
    m_layout->setSpacing(fontMetrics().height() / 2);

    m_chooser->setInlineCompletionEnabled(false);
    m_chooser->setObjectName(m_namePrefix + "Tracker"_L1);
    m_chooser->setAccessibleName(tr("Tracker"));
    m_chooser->setPlaceholderText(defaultTracker().title());
    m_layout->addWidget(createCell(m_chooser, tr("Trac&ker"), 1));
    m_layout->addWidget(m_payment);
    m_amountSwitch->setObjectName(m_namePrefix + "AmountSwitch"_L1);
    m_amountSwitch->setAccessibleName(tr("Spending or income"));
    m_layout->addWidget(createCell(m_amountSwitch));
    m_replacedCheckBox->setObjectName(m_namePrefix + "Replaced"_L1);
    m_replacedCheckBox->setMinimumHeight(m_chooser->sizeHint().height());
    m_layout->addWidget(createCell(m_replacedCheckBox));
    m_labelButtons->setObjectName(m_namePrefix + "LabelButtons"_L1);
    m_labelButtons->setAccessibleName(fieldTitle(u"label"_s));
    m_layout->addWidget(createCell(m_labelButtons));
    m_label->setObjectName(m_namePrefix + "Label"_L1);
    m_label->setAccessibleName(fieldTitle(u"label"_s));
    m_layout->addWidget(createCell(m_label, tr("&Label"), 1));
    m_inputs = {{u"tracker"_s, m_chooser}, {u"label"_s, m_label}};
    m_trailingRow->setContentsMargins(0, 0, 0, 0);
    m_trailingRow->setSpacing(m_layout->spacing());
    m_layout->addWidget(m_trailingRow->parentWidget());
    for (QWidget *previous = m_label; QLineEdit * edit : m_parts->findChildren<QLineEdit *>())
        setTabOrder(std::exchange(previous, edit), edit);
    updateTracker();

    connect(m_payment, &PaymentInputs::changed, this, &EntryInputs::updateInputs);
    connect(m_payment, &PaymentInputs::changed, m_message, &InlineMessage::clear);
    connect(m_parts, &SplitEdit::edited, m_message, &InlineMessage::clear);
    connect(m_payment, &PaymentInputs::transferClicked, this, &EntryInputs::focusFirstValue);
    connect(m_payment, &PaymentInputs::splitStarted, this, &EntryInputs::startSplit);
    connect(m_chooser, &QLineEdit::textChanged, this, &EntryInputs::updateTracker);
    connect(m_replacedCheckBox, &QCheckBox::toggled, this, &EntryInputs::updateInputs);
    connect(m_replacedCheckBox, &QCheckBox::toggled, m_message, &InlineMessage::clear);
    connect(m_amountSwitch, &ChoiceButtons::chosen, this, &EntryInputs::switchAmount);
    connect(m_labelButtons, &ChoiceButtons::chosen, this, &EntryInputs::toggleLabel);
    connect(m_label, &QLineEdit::textChanged, this, &EntryInputs::updateLabelButtons);
    connect(m_message, &InlineMessage::suggestionChosen, this,
            [this](const QString &choice) { std::exchange(m_handleChoice, {})(choice); });
}

void EntryInputs::addInput(const QString &field, const QString &caption, QWidget *input, int stretch)
{
    m_trailingRow->addWidget(createCell(input, caption, stretch), 0, Qt::AlignTop);
    addHorizontalStretch(*m_trailingRow->parentWidget(), stretch);
    m_inputs[field] = input;
    if (const auto *innerEdit = input->findChild<QLineEdit *>())
        connect(innerEdit, &QLineEdit::textChanged, m_message, &InlineMessage::clear);
}

void EntryInputs::setInputHidden(QWidget *input, bool hidden)
{
    QWidget *cell = input->parentWidget();
    if (hidden == cell->isHidden())
        return;
    cell->setHidden(hidden);
    const int stretch = cell->sizePolicy().horizontalStretch();
    addHorizontalStretch(*m_trailingRow->parentWidget(), hidden ? -stretch : stretch);
}

/// Returns a widget that holds the caption \p text above \p input.
QWidget *EntryInputs::createCell(QWidget *input, const QString &text, int stretch)
{
    auto *cell = new QWidget(this);
    auto *caption = new QLabel(text);
    caption->setTextFormat(Qt::PlainText);
    caption->setFixedHeight(fontMetrics().height()); // A fallback font must not move the input down.
    caption->setForegroundRole(QPalette::PlaceholderText);
    auto *cellLayout = new QVBoxLayout(cell);
    cellLayout->setContentsMargins(0, 0, 0, 0);
    cellLayout->setSpacing(2);
    cellLayout->addWidget(caption);
    cellLayout->addWidget(input);
    if (!text.isEmpty())
        caption->setBuddy(input);
    addHorizontalStretch(*cell, stretch);
    if (auto *lineEdit = qobject_cast<QLineEdit *>(input)) {
        connect(lineEdit, &QLineEdit::textEdited, m_message, &InlineMessage::clear);
        lineEdit->installEventFilter(this);
    }
    return cell;
}

/// Extends \p inputs to one input per field. The first input follows \p predecessor.
void EntryInputs::createValueInputs(QList<ValueInput *> &inputs, QWidget *predecessor,
                                    const QString &objectName)
{
    while (inputs.size() < m_fields.size()) {
        QWidget *previous = inputs.isEmpty() ? predecessor : inputs.last()->lastInTabOrder();
        const QString number = inputs.isEmpty() ? QString() : QString::number(inputs.size() + 1);
        auto *input = new ValueInput(m_namePrefix + objectName + number,
                                     std::bind_front(&EntryInputs::describe, this), this);
        m_layout->insertWidget(m_layout->indexOf(previous->parentWidget()) + 1, input);
        inputs += input;
        input->setTabOrderAfter(previous);
        input->lineEdit().installEventFilter(this);
        connect(input, &ValueInput::edited, m_message, &InlineMessage::clear);
        connect(&input->lineEdit(), &QLineEdit::textEdited, this, [this, input](const QString &text) {
            const qsizetype position = m_valueInputs.indexOf(input);
            if (position >= 0 && !mayGroupDigits(text, locale()) && !slashDivides(m_fields.mid(position)))
                distributeText(position, text, m_fields.size() - position);
        });
    }
}

void EntryInputs::updateDescriptions()
{
    for (ValueInput *input : std::as_const(m_valueInputs))
        input->updateDescription();
}

QString EntryInputs::describe(const TrackerField &field, const QString &text) const
{
    if (m_timeSource && field.isDuration()) {
        if (const Result<EntryTime> time = m_timeSource())
            return describeInputAt(m_tracker, field, text, locale(), *time);
    }
    return describeInput(field, text, locale());
}

QString EntryInputs::BoundInput::name() const
{
    return isOldMeter ? oldMeterInputName(field.key) : valueInputName(field.key);
}

std::optional<Quantity> EntryInputs::BoundInput::valueIn(const EntryFields &entry) const
{
    return isOldMeter ? entry.replacedReading(field.key) : entry.value(field.key);
}

void EntryInputs::BoundInput::setValueIn(EntryFields &entry, const std::optional<Quantity> &value) const
{
    if (isOldMeter)
        entry.setReplacedReading(field.key, value);
    else
        entry.setValue(field.key, value);
}

/// Returns m_tracker with a field that accepts each value of the edited entry. It must not be saved.
Tracker EntryInputs::shownTracker() const
{
    Tracker tracker = m_tracker;
    for (TrackerField &field : tracker.fields) {
        if (const auto value = m_shownValues.value(field.key); value && !field.accepts(value->unit)) {
            field.unit = value->unit;
            if (field.isDuration())
                field.type = FieldType::Number;
        }
    }
    if (const EntryValues undefined = tracker.undefinedValues(m_shownValues); !undefined.isEmpty())
        tracker.fields += Tracker::placeholder({}, undefined).fields;
    return tracker;
}

/// Returns the default value for the input \p bound on \p day; see applyDefaultValue().
std::optional<Quantity> EntryInputs::defaultValue(const BoundInput &bound, QDate day) const
{
    const bool isFirstField = !bound.isOldMeter && bound.field.key == m_tracker.fields.first().key;
    if (!isFirstField || m_entry)
        return {};
    return defaultValueOn(m_tracker, day);
}

QString EntryInputs::placeholderText(const BoundInput &bound) const
{
    const TrackerField &field = bound.field;
    if (const auto value = defaultValue(bound, m_today))
        return formatValue(field, withTypedSign(m_tracker, field.key, *value), locale());
    if (field.isDuration())
        return tr("h:mm");
    return field.unit == stonesAndPounds ? u"12st8"_s : QString();
}

QList<EntryInputs::BoundInput> EntryInputs::boundInputs() const
{
    QList<BoundInput> values;
    QList<BoundInput> oldMeterValues;
    for (qsizetype position = 0; position < m_fields.size(); ++position) {
        TrackerField field = m_fields[position];
        field.name = m_tracker.uniqueNameOf(field);
        if (isMeter(field) && m_replacedCheckBox->isChecked()) {
            TrackerField oldMeter = field;
            oldMeter.name = tr("%1 (old meter)").arg(field.name);
            oldMeterValues += {.input = m_oldMeterInputs[position], .field = oldMeter, .isOldMeter = true};
            field.name = tr("%1 (new meter)").arg(field.name);
        }
        values += {m_valueInputs[position], field};
    }
    return values + oldMeterValues;
}

void EntryInputs::setTrackers(const TrackerList &trackers)
{
    m_trackers = trackers;
    m_chooser->setSuggestions(activeTrackerNames(trackers));
    m_chooser->setPlaceholderText(trackers.forId(defaultTracker().id).title());
}

void EntryInputs::setTracker(const Tracker &tracker)
{
    m_fixedTracker = tracker;
    m_chooser->parentWidget()->hide();
    updateTracker();
}

void EntryInputs::setEntry(const Entry &entry)
{
    m_entry = entry;
    const Tracker tracker = m_trackers.forId(entry.fields.trackerId);
    m_sourceValues = m_shownValues = withEditableTransfer(tracker, entry.fields);
    m_initialTexts = {{u"tracker"_s, tracker.title()}, {u"label"_s, entry.fields.label}};
    m_tracker = tracker;
    m_fields = shownTracker().visibleFields();
    updateInputs();
    setTexts(m_initialTexts);
    m_payment->setEntry(tracker, entry.fields);
    showEntryValues();
    int nameWidth = fontMetrics().horizontalAdvance(tracker.name);
    for (const QString &name : activeTrackerNames(m_trackers))
        nameWidth = std::max(nameWidth, fontMetrics().horizontalAdvance(name));
    // Leave room for the margins and the drop-down button.
    m_chooser->setMinimumWidth(std::min(nameWidth, fontMetrics().averageCharWidth() * 32) +
                               fontMetrics().height() * 3 + 4);
    m_chooser->setCursorPosition(0);
    firstShownInput()->lineEdit().selectAll();
}

/// Shows m_shownValues in the inputs.
void EntryInputs::showEntryValues()
{
    const auto hasOldReading = [this](const TrackerField &field) {
        return isMeter(field) && m_shownValues.replacedReading(field.key);
    };
    m_replacedCheckBox->setChecked(std::ranges::any_of(m_fields, hasOldReading));
    const Tracker tracker = shownTracker();
    QMap<QString, QString> texts;
    for (const BoundInput &bound : boundInputs()) {
        if (const auto value = bound.valueIn(m_shownValues))
            texts[bound.name()] =
                formatValue(bound.field, withTypedSign(tracker, bound.field.key, *value), locale());
    }
    setValueTexts(texts);
    for (ValueInput *input : m_valueInputs + m_oldMeterInputs)
        input->markUnmodified();
}

/// Returns no value if the chooser has a name that no tracker has.
std::optional<Tracker> EntryInputs::chosenTracker() const
{
    if (m_fixedTracker)
        return m_fixedTracker;
    if (m_entry && m_chooser->text() == m_initialTexts.value(u"tracker"_s))
        return m_trackers.forId(m_entry->fields.trackerId);
    const QString name = removeUnstorableCharacters(m_chooser->text()).trimmed();
    if (const auto titled = m_trackers.findByTitle(name); titled)
        return titled;
    // The default tracker is not listed before its first entry.
    if (Tracker general = m_trackers.forId(defaultTracker().id);
        name.isEmpty() || (general.isActive() && foldCase(name) == foldCase(general.name)))
        return general;
    return {};
}

std::optional<Tracker> EntryInputs::trackerToSave() const
{
    if (m_mapping)
        return m_tracker;
    return {};
}

/// Shows the edited entry as it will be in \p target, so that each value keeps its field and its quantity.
void EntryInputs::moveEntry(const Tracker &target)
{
    const Tracker source = m_trackers.forId(m_entry->fields.trackerId);
    const TrackerMapping back =
        m_mapping ? m_mapping->reversed() : TrackerMapping::identity(shownTracker(), shownTracker());
    for (const BoundInput &bound : boundInputs()) { // Keep the values that the user has typed so far.
        const QString text = bound.input->text();
        const auto value = parseValue(bound.field, text, locale());
        const TrackerField *own = back.target.field(back.keys.value(bound.field.key));
        if (!own || !bound.input->isModified())
            continue;
        const BoundInput original{bound.input, *own, bound.isOldMeter};
        if (value)
            original.setValueIn(
                m_sourceValues,
                back.convert(bound.field, withTypedSign(shownTracker(), bound.field.key, *value)));
        else if (text.isEmpty())
            original.setValueIn(m_sourceValues, std::nullopt);
    }
    const TrackerMapping proposed = TrackerMapping::propose(source, target);
    const TrackerMapping complete = proposed.completed();
    const auto moved = complete.apply(m_sourceValues);
    const bool isMove = source.id != target.id;
    const bool hidesValue = std::ranges::any_of(source.fields, [&](const TrackerField &field) {
        return m_sourceValues.values.contains(field.key) && proposed.hidesValuesOf(field);
    });
    const bool canMove = isMove && moved && !proposed.isAmbiguous && !hidesValue && proposed.check();
    m_moveProblem.clear();
    if (isMove && !canMove)
        m_moveProblem = tr("The fields or units of “%1” differ. To choose where each value goes, "
                           "right-click the entry in the list and choose Move to Tracker.")
                            .arg(target.title());
    if (canMove) {
        m_mapping = complete;
        m_tracker = complete.target;
        m_shownValues = *moved;
    } else {
        m_mapping.reset();
        m_tracker = source;
        m_shownValues = m_sourceValues;
    }
    m_fields = shownTracker().visibleFields();
    updateInputs();
    showEntryValues();
}

/// Shows the fields of the fixed or chosen tracker.
void EntryInputs::updateTracker()
{
    const auto chosen = chosenTracker();
    if (!chosen)
        return;
    if (m_entry) {
        if (chosen->id != m_tracker.id || !m_moveProblem.isEmpty())
            moveEntry(*chosen);
        return;
    }
    const QMap<QString, QString> shown = texts();
    QMap<QString, QString> typed = shown;
    const bool isSameTracker = !m_fields.isEmpty() && chosen->id == m_tracker.id;
    m_tracker = *chosen;
    const QList<TrackerField> oldFields = isSameTracker ? m_fields : QList<TrackerField>();
    m_fields = m_tracker.visibleFields();
    for (const TrackerField &field : oldFields) {
        const auto current = std::ranges::find(std::as_const(m_fields), field.key, &TrackerField::key);
        const auto text = typed.find(valueInputName(field.key));
        if (text == typed.end())
            continue;
        if (current == m_fields.cend())
            m_fields += field;
        else if (!field.unit.isEmpty() && current->unit != field.unit &&
                 Decimal::fromUserText(*text, locale()))
            *text +=
                u' ' + field.unit; // Another device has changed the display unit while the user was typing.
    }
    updateInputs();
    if (isSameTracker && texts() != typed)
        setValueTexts(typed);
}

void EntryInputs::updateInputs()
{
    const bool hasMeter =
        std::ranges::any_of(m_fields, [this](const TrackerField &field) { return isMeter(field); });
    createValueInputs(m_valueInputs, m_amountSwitch, u"Value"_s);
    if (hasMeter)
        createValueInputs(m_oldMeterInputs, m_replacedCheckBox, u"ReplacedValue"_s);
    const EntryStyle style = entryStyleOf(m_tracker);
    const bool offersReplacement = style.offersMeterReplacement || m_replacedCheckBox->isChecked();
    m_replacedCheckBox->parentWidget()->setVisible(hasMeter && offersReplacement);

    const bool isTransfer = m_payment->isTransfer();
    m_payment->setVisible(traitsOf(m_tracker).hasPayments || isTransfer || m_payment->isSplit());
    m_label->setEnabled(!m_payment->isSplit());
    const int direction = std::max(m_amountSwitch->currentIndex(), spendingButton);
    m_amountSwitch->setChoices(isTransfer ? QStringList{tr("Sent"), tr("Received")}
                                          : QStringList{tr("Spending"), tr("Income")});
    m_amountSwitch->setCurrentIndex(direction);

    const std::optional<QString> incomeKey = pairedIncomeKey(shownTracker());
    m_incomeInput = nullptr;
    for (const BoundInput &bound : boundInputs()) {
        TrackerField field = bound.field;
        if (incomeKey && field.key == *incomeKey)
            m_incomeInput = bound.input;
        if (incomeKey && bound.input == m_valueInputs.constFirst())
            field.spendingSign = 1; // See withTypedSign().
        if (isTransfer && bound.input == m_incomeInput)
            field.name = m_fields.constFirst().name;
        bound.input->setField(field);
        bound.input->setToolTip(style.qualifiers.value(field.key));
        bound.input->lineEdit().setPlaceholderText(placeholderText(bound));
    }
    updateVisibleValues();
    updateLabelButtons();
}

/// Shows the inputs that have a field. Of spending and income, shows those with text, or else the chosen one.
void EntryInputs::updateVisibleValues()
{
    QList<ValueInput *> shown;
    for (const BoundInput &bound : boundInputs())
        shown.append(bound.input);
    bool showsSwitch = false;
    if (m_incomeInput) {
        ValueInput *spending = m_valueInputs.constFirst();
        const bool hasSpending = !spending->text().isEmpty();
        const bool hasIncome = !m_incomeInput->text().isEmpty();
        if (hasSpending != hasIncome)
            m_amountSwitch->setCurrentIndex(hasIncome ? incomeButton : spendingButton);
        showsSwitch = !hasSpending || !hasIncome;
        if (showsSwitch)
            shown.removeOne(m_amountSwitch->currentIndex() == incomeButton ? spending : m_incomeInput);
    }
    m_amountSwitch->parentWidget()->setVisible(showsSwitch);
    for (ValueInput *input : m_valueInputs + m_oldMeterInputs)
        input->setVisible(shown.contains(input));
}

/// Moves the amount to the input that the button \p choice of the switch selects.
void EntryInputs::switchAmount(int choice)
{
    ValueInput *source = m_valueInputs.constFirst();
    ValueInput *target = m_incomeInput;
    if (choice == spendingButton)
        std::swap(source, target);
    if (!source->text().isEmpty()) {
        target->setText(source->text());
        source->setText({});
    }
    m_message->clear();
    updateVisibleValues();
    focusFirstValue();
}

/// Returns the first input, or the input for income while that replaces it.
ValueInput *EntryInputs::firstShownInput() const
{
    return m_incomeInput && m_valueInputs.first()->isHidden() ? m_incomeInput : m_valueInputs.first();
}

void EntryInputs::updateLabelButtons()
{
    if (!label().isEmpty())
        setLabelHidden(false);
    const EntryStyle style = entryStyleOf(m_tracker);
    m_labelButtons->setChoices(style.labelTexts());
    m_labelButtons->parentWidget()->setHidden(style.labels.isEmpty());
    int current = -1;
    for (int index = 0; index < style.labels.size(); ++index) {
        if (style.labels[index].matches(m_label->text().trimmed()))
            current = index;
    }
    m_labelButtons->setCurrentIndex(current);
}

/// Sets the label to that of the button at \p index, or clears it if it is that label already.
void EntryInputs::toggleLabel(int index)
{
    const SuggestedLabel chosen = entryStyleOf(m_tracker).labels.value(index);
    if (chosen.matches(m_label->text().trimmed()))
        m_label->setText({});
    else
        m_label->setText(chosen.toStore(m_lookup ? m_lookup->labels(m_tracker.id) : QStringList()));
    m_message->clear();
    if (firstShownInput()->text().isEmpty())
        focusFirstValue();
}

void EntryInputs::startMeterReplacement(const QString &fieldKey)
{
    const auto field = std::ranges::find_if(std::as_const(m_fields), [&](const TrackerField &other) {
        return isMeter(other) && (fieldKey.isEmpty() || other.key == fieldKey);
    });
    if (field == m_fields.cend())
        return;
    m_replacedCheckBox->setChecked(true);
    m_oldMeterInputs[field - m_fields.cbegin()]->editor()->setFocus();
}

void EntryInputs::startSplit()
{
    m_payment->startSplit(m_label->text());
    if (firstShownInput()->text().isEmpty())
        focusFirstValue();
}

QMap<QString, QString> EntryInputs::texts() const
{
    const QString trackerName = m_fixedTracker ? QString() : m_chooser->text();
    QMap<QString, QString> texts{{u"tracker"_s, trackerName}, {u"label"_s, m_label->text()}};
    for (const BoundInput &bound : boundInputs())
        texts[bound.name()] = bound.input->text();
    texts.insert(m_payment->texts());
    texts.removeIf([](const QMap<QString, QString>::iterator &text) { return text.value().isEmpty(); });
    return texts;
}

// Unlike QLineEdit::clear(), setText() resets the undo history, so Undo cannot restore saved input.
void EntryInputs::setTexts(const QMap<QString, QString> &texts)
{
    setValueTexts({});
    m_chooser->setText(texts.value(u"tracker"_s));
    m_label->setText(texts.value(u"label"_s));
    updateTracker();
    m_replacedCheckBox->setChecked(std::ranges::any_of(m_fields, [&texts](const TrackerField &field) {
        return texts.contains(oldMeterInputName(field.key));
    }));
    setValueTexts(texts);
    m_payment->setTexts(texts);
    m_answered.reset();
    m_isDefaultValueDeclined = false;
    m_message->clear();
}

QString EntryInputs::label() const { return m_label->text(); }

void EntryInputs::setLabel(const QString &label) { m_label->setText(label); }

void EntryInputs::setLabelHidden(bool hidden)
{
    m_label->parentWidget()->setHidden(hidden && label().isEmpty());
}

void EntryInputs::setValueTexts(const QMap<QString, QString> &texts)
{
    for (ValueInput *input : m_valueInputs + m_oldMeterInputs)
        input->setText({});
    for (const BoundInput &bound : boundInputs())
        bound.input->setText(texts.value(bound.name()));
    m_amountSwitch->setCurrentIndex(spendingButton);
    updateVisibleValues();
}

/// Returns the position of the input in m_valueInputs that has the line edit \p edit, or -1.
qsizetype EntryInputs::positionOf(const QObject *edit) const
{
    const auto input = std::ranges::find_if(
        m_valueInputs, [edit](const ValueInput *other) { return &other->lineEdit() == edit; });
    return input == m_valueInputs.end() ? -1 : input - m_valueInputs.begin();
}

void EntryInputs::focusFirstValue() { firstShownInput()->editor()->setFocus(); }

// With a focus proxy instead, Tab would stop at this widget and skip the chooser.
void EntryInputs::focusInEvent(QFocusEvent *event) { firstShownInput()->editor()->setFocus(event->reason()); }

bool EntryInputs::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_label && event->type() == QEvent::FocusIn)
        m_label->setSuggestions(m_lookup ? m_lookup->labels(m_tracker.id) : m_labelSuggestions);
    if (event->type() == QEvent::KeyPress)
        return handleSeparator(positionOf(watched), static_cast<QKeyEvent *>(event)->text());
    return false;
}

/// Moves the focus to the next value if \p typed is a separator. Returns true if the key was handled.
bool EntryInputs::handleSeparator(qsizetype position, const QString &typed)
{
    if (typed.isEmpty())
        return false;
    const bool isSecondSlash = std::exchange(m_lastTyped, typed) == u"/" && typed == u"/";
    if (position < 0 || m_fields.size() < 2 || (typed != u"/" && typed != u";" && typed != u" ") ||
        slashDivides(m_fields.mid(position)))
        return false;
    // Further separators, as in "120 / 80", have no effect. Only a second slash skips a value.
    const QLineEdit *edit = &m_valueInputs[position]->lineEdit();
    if ((edit->text().isEmpty() || edit->selectedText() == edit->text()) && !isSecondSlash)
        return true;
    // A space can also precede the pounds in "12 st 8", and a slash can belong to a unit.
    // Calculations and durations can contain spaces too.
    const bool mayContinue =
        isCurrency(m_fields[position].unit) || edit->text().endsWith(u'+') || edit->text().endsWith(u'*') ||
        (m_fields[position].isDuration() && edit->text().contains(QRegularExpression(u"[hm-]$"_s)));
    if (position + 1 == m_fields.size() || m_valueInputs[position + 1]->isHidden() ||
        edit->text().endsWith("st"_L1) || (typed == u" " && mayContinue) ||
        (typed == u"/" && edit->text().contains(QRegularExpression(u"(mg|mmol)$"_s))) ||
        mayGroupDigits(edit->text() + typed, locale()))
        return false;
    m_valueInputs[position + 1]->editor()->setFocus(Qt::TabFocusReason);
    return true;
}

/// Splits \p text, such as `120/80`, across the input at \p position and the following inputs. Does nothing
/// if the text has more than \p inputCount values.
void EntryInputs::distributeText(qsizetype position, const QString &text, qsizetype inputCount)
{
    const QStringList parts = splitValues(text, m_fields.mid(position));
    if (parts.size() < 2 || parts.size() > inputCount)
        return;
    for (qsizetype i = 0; i < parts.size(); ++i)
        m_valueInputs[position + i]->setText(parts[i]);
    updateVisibleValues();
    if (const ValueInput *last = m_valueInputs[position + parts.size() - 1]; !last->isHidden())
        last->editor()->setFocus();
}

/// Splits the texts that still contain several values, without overwriting a typed value. Returns false after
/// asking which of two meanings a text has.
bool EntryInputs::distributeTexts()
{
    const auto isEdited = [](const ValueInput *input) { return input->isModified(); };
    for (qsizetype position = 0; position < m_fields.size(); ++position) {
        const auto input = m_valueInputs.cbegin() + position;
        if (!isEdited(*input) || !(*input)->isTyped())
            continue;
        const auto inputCount =
            std::find_if(input + 1, m_valueInputs.cbegin() + m_fields.size(), isEdited) - input;
        const QString text = (*input)->text();
        const QStringList meanings = possibleMeanings(text, m_fields.mid(position, inputCount), locale());
        if (meanings.size() > 1) {
            showValueError(*input, ambiguousValueError(text, meanings));
            return false;
        }
        distributeText(position, meanings.first(), inputCount);
    }
    return true;
}

void EntryInputs::showValueError(ValueInput *input, const FieldError &error)
{
    m_handleChoice = [this, input](const QString &suggestion) {
        input->setText(suggestion);
        input->editor()->setFocus();
        Q_EMIT submitRequested();
    };
    m_message->showSuggestions(error.text, error.suggestions, input->editor());
    input->editor()->setFocus();
}

std::optional<CheckedEntry> EntryInputs::validate(const Result<EntryTime> &recordedAt,
                                                  QMap<QString, QString> otherTexts)
{
    const auto showError = [this](const QString &field, const QString &text) {
        m_message->showError(text);
        m_inputs.value(field, this)->setFocus();
        return std::nullopt;
    };
    if (!chosenTracker())
        return showError(u"tracker"_s, tr("No tracker has this name. Choose a tracker from the list."));
    if (!m_moveProblem.isEmpty())
        return showError(u"tracker"_s, m_moveProblem);
    EntryFields entry = m_shownValues;
    if (m_label->text() != m_initialTexts.value(u"label"_s))
        otherTexts[u"label"_s] = m_label->text().trimmed();
    if (!distributeTexts() || !readValues(entry) || !hasBothMeterReadings(entry))
        return {};
    if (!recordedAt)
        return showError(u"time"_s, recordedAt.error().detail);
    entry.recordedAt = *recordedAt;
    for (const BoundInput &bound : m_timeSource ? boundInputs() : QList<BoundInput>())
        applyClockChange(shownTracker(), {bound.field}, bound.input->text(), locale(), entry);
    if (!applyDefaultValue(entry, otherTexts.value(u"note"_s)))
        return {};
    const auto result = validateTexts(entry, otherTexts, locale(), shownTracker());
    if (!result)
        return showError(result.error().field, result.error().text);

    const Tracker tracker = shownTracker();
    const auto payment = m_payment->applyTo(tracker, *result);
    if (!payment) {
        m_message->showError(payment.error().text);
        (payment.error().input ? static_cast<QWidget *>(payment.error().input) : this)->setFocus();
        return {};
    }
    const RecordId editedId = m_entry ? m_entry->id : RecordId();
    AdjacentEntries adjacent;
    if (m_lookup)
        adjacent = m_lookup->adjacentEntries(tracker, entry.recordedAt, editedId);
    const auto original = m_entry ? std::optional(m_entry->fields) : std::nullopt;
    const auto checked = checkEntry(*payment, tracker, adjacent, original);
    if (!checked && traitsOf(tracker).isMainlyNote && checked.error().kind == ErrorKind::InvalidArgument)
        return showError(u"note"_s, tr("The entry is empty. Write something first."));
    if (!checked)
        return showError(u"values"_s, entryErrorText(checked.error()));
    if (const auto &question = checked->question(); question && m_answered != std::pair(*question, texts())) {
        ask(*question);
        return {};
    }
    m_message->clear();
    return checked->confirmed();
}

/// Writes the changed values to \p entry. Shows an error and returns false if a value is invalid.
bool EntryInputs::readValues(EntryFields &entry)
{
    for (const TrackerField &field : std::as_const(m_fields)) {
        if (isMeter(field) && !m_replacedCheckBox->isChecked())
            entry.setReplacedReading(field.key, {});
    }
    for (const BoundInput &bound : boundInputs()) {
        const QString text = bound.input->text();
        if (m_entry && !bound.input->isModified()) // The text of a duration or a converted value is rounded.
            continue;
        if (text.trimmed().isEmpty()) {
            bound.setValueIn(entry, std::nullopt);
            continue;
        }
        const auto following =
            bound.isOldMeter ? QList<TrackerField>() : m_fields.mid(m_valueInputs.indexOf(bound.input) + 1);
        const auto result = validateValue(bound.field, text, locale(), following);
        if (!result) {
            showValueError(bound.input, result.error());
            return false;
        }
        bound.setValueIn(entry, withTypedSign(shownTracker(), bound.field.key, *result));
    }
    return true;
}

/// Gives \p entry the default value if the first input is empty. Asks first and returns false if the user has
/// typed a \p note, which may be all that the user wants to record.
bool EntryInputs::applyDefaultValue(EntryFields &entry, const QString &note)
{
    const BoundInput first = boundInputs().constFirst();
    const std::optional<Quantity> value = defaultValue(first, entry.recordedAt.date());
    if (!value || first.valueIn(entry) || first.input->isHidden())
        return true;
    // Only a line edit shows the default value. If another input has a value, an unchecked box means "no".
    if (!first.input->isTyped() && !entry.values.isEmpty())
        return true;
    if (note.trimmed().isEmpty()) {
        first.setValueIn(entry, value);
        return true;
    }
    if (!m_isDefaultValueDeclined)
        askAboutDefaultValue(first, withTypedSign(m_tracker, first.field.key, *value));
    return m_isDefaultValueDeclined;
}

void EntryInputs::askAboutDefaultValue(const BoundInput &first, const Quantity &value)
{
    const EntryStyle style = entryStyleOf(m_tracker);
    QWidget *note = m_inputs.value(u"note"_s, this);
    m_handleChoice = [this, input = first.input, defaultText = formatValue(first.field, value, locale()),
                      acceptText = style.withDefaultText, note](const QString &choice) {
        if (choice == acceptText)
            input->setText(defaultText);
        else
            m_isDefaultValueDeclined = true;
        note->setFocus();
        Q_EMIT submitRequested();
    };
    m_message->showQuestion(style.noteQuestion.arg(formatQuantity(first.field, value, locale())),
                            {style.withDefaultText, style.withoutDefaultText}, note);
    note->setFocus();
}

/// Shows an error and returns false if the user has filled in only a part of a meter replacement.
bool EntryInputs::hasBothMeterReadings(const EntryFields &entry)
{
    if (!m_replacedCheckBox->isChecked() || m_replacedCheckBox->parentWidget()->isHidden())
        return true;
    const auto isReplaced = [&](const TrackerField &field) {
        return entry.replacedReadings.contains(field.key);
    };
    if (std::ranges::none_of(m_fields, isReplaced)) {
        m_message->showError(tr("Enter the last reading of the old meter."));
        startMeterReplacement();
        return false;
    }
    for (qsizetype position = 0; position < m_fields.size(); ++position) {
        if (isReplaced(m_fields[position]) && !entry.value(m_fields[position].key)) {
            m_message->showError(tr("Enter the first reading of the new meter."));
            m_valueInputs[position]->editor()->setFocus();
            return false;
        }
    }
    return true;
}

void EntryInputs::ask(const UnusualValue &question)
{
    const bool mayBeReplacement =
        question.reason == UnusualValue::Reason::BelowPreviousReading && !question.isOldMeter;
    const QList<BoundInput> inputs = boundInputs();
    const auto bound = std::ranges::find_if(inputs, [&question](const BoundInput &input) {
        return input.field.key == question.field.key && input.isOldMeter == question.isOldMeter;
    });
    // A question about a payment names the spending field, even if the amount is income.
    QWidget *edit = (bound->input->isHidden() ? firstShownInput() : bound->input)->editor();
    if (question.isAboutDate())
        edit = m_inputs.value(u"time"_s, edit);
    const QString saveText = tr("Save Anyway");
    const std::pair answered(question, texts());
    if (!mayBeReplacement) // Submitting the same input again confirms it.
        m_answered = answered;
    m_handleChoice = [this, edit, saveText, answered, key = question.field.key](const QString &choice) {
        edit->setFocus();
        if (choice == saveText) {
            m_answered = answered;
            Q_EMIT submitRequested();
            return;
        }
        m_message->clear();
        startMeterReplacement(key);
    };
    QStringList choices{saveText};
    if (mayBeReplacement)
        choices.prepend(tr("Yes, It Was Replaced"));
    m_message->showQuestion(question.question(locale()), choices, edit);
    // Enter must mean "yes", so focus the first button if the question is about a replacement.
    QWidget *focused = mayBeReplacement ? edit->nextInFocusChain() : edit;
    focused->setFocus();
}

} // namespace daybook
