#include "ui/editor/entryinputs.h"

#include "models/entry/entryorder.h"
#include "models/entry/fieldtext.h"
#include "models/tracker/valuetext.h"
#include "sync/widgets/support/flowlayout.h"
#include "sync/widgets/support/inlinemessage.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/editor/entrylookup.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/suggestionedit.h"
#include "ui/editor/valueedit.h"
#include "ui/presentation/entrytext.h"

#include <QCheckBox>
#include <QKeyEvent>
#include <QLabel>
#include <QVBoxLayout>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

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
      m_replacedCheckBox(new QCheckBox(tr("Meter re&placed"))),
      m_label(new SuggestionEdit),
      m_message(new InlineMessage)
{
    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->setContentsMargins(0, 0, 0, 0);
    mainLayout->addLayout(m_layout);
    mainLayout->addWidget(m_message);
    m_layout->setSpacing(fontMetrics().height() / 2);

    m_chooser->setObjectName(m_namePrefix + "Category"_L1);
    m_chooser->setAccessibleName(tr("Tracker"));
    m_chooser->setPlaceholderText(Tracker::forKey({}).title());
    m_layout->addWidget(createCell(m_chooser, tr("Trac&ker"), 1));
    m_replacedCheckBox->setObjectName(m_namePrefix + "Replaced"_L1);
    m_replacedCheckBox->setMinimumHeight(m_chooser->sizeHint().height());
    m_layout->addWidget(createCell(m_replacedCheckBox));
    m_label->setObjectName(m_namePrefix + "Label"_L1);
    m_label->setAccessibleName(fieldTitle(u"label"_s));
    m_layout->addWidget(createCell(m_label, tr("&Label"), 1));
    m_inputs = {{u"category"_s, m_chooser}, {u"label"_s, m_label}};
    m_trailingRow->setContentsMargins(0, 0, 0, 0);
    m_trailingRow->setSpacing(m_layout->spacing());
    m_layout->addWidget(m_trailingRow->parentWidget());
    updateTracker();

    connect(m_chooser, &QLineEdit::textChanged, this, &EntryInputs::updateTracker);
    connect(m_replacedCheckBox, &QCheckBox::toggled, this, &EntryInputs::updateInputs);
    connect(m_replacedCheckBox, &QCheckBox::toggled, m_message, &InlineMessage::clear);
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
void EntryInputs::createValueInputs(QList<ValueInput> &inputs, QWidget *predecessor,
                                    const QString &objectName)
{
    while (inputs.size() < m_fields.size()) {
        QWidget *previous = inputs.isEmpty() ? predecessor : inputs.last().edit;
        auto *edit = new ValueEdit;
        edit->setObjectName(m_namePrefix + objectName +
                            (inputs.isEmpty() ? QString() : QString::number(inputs.size() + 1)));
        QWidget *cell = createCell(edit);
        m_layout->insertWidget(m_layout->indexOf(previous->parentWidget()) + 1, cell);
        inputs += {cell->findChild<QLabel *>(), edit};
        setTabOrder(previous, edit);
        connect(edit, &QLineEdit::textEdited, this, [this, edit](const QString &text) {
            if (const qsizetype position = positionOf(edit); position >= 0 && !mayGroupDigits(text, locale()))
                distributeText(position, text, m_fields.size() - position);
        });
    }
}

QList<EntryInputs::BoundInput> EntryInputs::boundInputs() const
{
    const bool isReplacement = m_tracker.kind == TrackerKind::Meter && m_replacedCheckBox->isChecked();
    QList<BoundInput> values;
    QList<BoundInput> oldMeterValues;
    for (qsizetype position = 0; position < m_fields.size(); ++position) {
        TrackerField field = m_fields[position];
        if (isReplacement) {
            TrackerField oldMeter = field;
            oldMeter.key = field.replacedMeterKey();
            oldMeter.name = tr("%1 (old meter)").arg(field.name);
            oldMeterValues += {m_oldMeterInputs[position], oldMeter, EntryOrder::valuesPrefix + oldMeter.key};
            field.name = tr("%1 (new meter)").arg(field.name);
        }
        values += {m_valueInputs[position], field,
                   position == 0 ? u"value"_s : EntryOrder::valuesPrefix + field.key};
    }
    return values + oldMeterValues;
}

void EntryInputs::setTrackers(const TrackerList &trackers)
{
    m_trackers = trackers;
    m_chooser->setSuggestions(activeTrackerNames(trackers));
    updateTracker();
}

void EntryInputs::setTracker(const std::optional<Tracker> &tracker)
{
    m_fixedTracker = tracker;
    m_chooser->parentWidget()->setHidden(tracker.has_value());
    updateTracker();
}

void EntryInputs::setEntry(const Entry &entry)
{
    m_entry = entry;
    const Tracker tracker = m_trackers.forKey(entry.fields.trackerKey);
    QMap<QString, QString> texts{{u"category"_s, tracker.name}, {u"label"_s, entry.fields.label}};
    for (const TrackerField &field : tracker.visibleFields()) {
        for (const QString &key : {field.key, field.replacedMeterKey()}) {
            const bool isPrimary = key == tracker.fields.first().key;
            if (const auto value = tracker.valueOf(entry.fields, key))
                texts[isPrimary ? u"value"_s : EntryOrder::valuesPrefix + key] =
                    formatValue(field, *value, locale());
        }
    }
    m_initialTexts = texts;
    setTexts(texts);
    for (QList<ValueInput> *inputs : {&m_valueInputs, &m_oldMeterInputs}) {
        for (ValueInput &input : *inputs)
            input.initialText = input.edit->text();
    }
    int nameWidth = fontMetrics().horizontalAdvance(tracker.name);
    for (const QString &name : activeTrackerNames(m_trackers))
        nameWidth = std::max(nameWidth, fontMetrics().horizontalAdvance(name));
    // Leave room for the margins and the drop-down button.
    m_chooser->setMinimumWidth(std::min(nameWidth, fontMetrics().averageCharWidth() * 32) +
                               fontMetrics().height() * 3 + 4);
    m_chooser->setCursorPosition(0);
    m_valueInputs.first().edit->selectAll();
}

/// Shows the fields of the fixed or chosen tracker. If the user has chosen a different tracker, the first
/// typed value stays in the first input, and so on.
void EntryInputs::updateTracker()
{
    const QMap<QString, QString> typed = texts();
    const Tracker previous = m_tracker;
    if (m_fixedTracker)
        m_tracker = *m_fixedTracker;
    else if (m_entry && m_chooser->text() == m_initialTexts.value(u"category"_s)) // Names can be ambiguous.
        m_tracker = m_trackers.forKey(m_entry->fields.trackerKey);
    else
        m_tracker = m_trackers.resolve(m_chooser->text().trimmed());

    const bool isSameTracker = !m_fields.isEmpty() && m_tracker.id() == previous.id();
    const QList<TrackerField> oldFields = std::exchange(m_fields, m_tracker.visibleFields());
    for (const TrackerField &field : oldFields) {
        const bool isRemoved = std::ranges::find(m_fields, field.key, &TrackerField::key) == m_fields.end();
        if (isSameTracker && isRemoved && typed.contains(EntryOrder::valuesPrefix + field.key))
            m_fields += field;
    }
    updateInputs();
    if (isSameTracker && texts() != typed)
        setValueTexts(typed);
}

void EntryInputs::updateInputs()
{
    const bool isMeter = m_tracker.kind == TrackerKind::Meter;
    createValueInputs(m_valueInputs, m_chooser, u"Value"_s);
    if (isMeter)
        createValueInputs(m_oldMeterInputs, m_replacedCheckBox, u"ReplacedValue"_s);
    m_replacedCheckBox->parentWidget()->setVisible(isMeter);

    QList<QWidget *> boundEdits;
    for (const auto &[input, field, name] : boundInputs()) {
        input.caption->setText(
            fontMetrics().elidedText(field.name, Qt::ElideMiddle, fontMetrics().averageCharWidth() * 30));
        input.edit->setAccessibleName(field.unit.isEmpty() ? field.name
                                                           : tr("%1 (%2)").arg(field.name, field.unit));
        input.edit->setUnit(field.unit);
        if (name == u"value" && m_tracker.defaultValue)
            input.edit->setPlaceholderText(formatValue(field, *m_tracker.defaultValue, locale()));
        else
            input.edit->setPlaceholderText(field.isDuration ? tr("h:mm") : QString());
        boundEdits += input.edit;
    }
    for (const ValueInput &input : m_valueInputs + m_oldMeterInputs)
        input.edit->parentWidget()->setVisible(boundEdits.contains(input.edit));
}

QMap<QString, QString> EntryInputs::texts() const
{
    QMap<QString, QString> texts{{u"category"_s, m_fixedTracker ? QString() : m_chooser->text()},
                                 {u"label"_s, m_label->text()}};
    for (const BoundInput &bound : boundInputs())
        texts[bound.name] = bound.input.edit->text();
    texts.removeIf([](const QMap<QString, QString>::iterator &text) { return text.value().isEmpty(); });
    return texts;
}

// Unlike QLineEdit::clear(), setText() resets the undo history, so Undo cannot restore saved input.
void EntryInputs::setTexts(const QMap<QString, QString> &texts)
{
    setValueTexts({});
    m_chooser->setText(texts.value(u"category"_s));
    m_label->setText(texts.value(u"label"_s));
    updateTracker();
    m_replacedCheckBox->setChecked(std::ranges::any_of(m_fields, [&texts](const TrackerField &field) {
        return texts.contains(EntryOrder::valuesPrefix + field.replacedMeterKey());
    }));
    setValueTexts(texts);
    m_questionedTexts.clear();
    m_message->clear();
}

void EntryInputs::setValueTexts(const QMap<QString, QString> &texts)
{
    for (const ValueInput &input : m_valueInputs + m_oldMeterInputs)
        input.edit->setText({});
    for (const BoundInput &bound : boundInputs())
        bound.input.edit->setText(texts.value(bound.name));
}

/// Returns the position of \p edit in m_valueInputs, or -1.
qsizetype EntryInputs::positionOf(const QObject *edit) const
{
    const auto input = std::ranges::find(m_valueInputs, edit, &ValueInput::edit);
    return input == m_valueInputs.end() ? -1 : input - m_valueInputs.begin();
}

void EntryInputs::focusFirstValue() { m_valueInputs.first().edit->setFocus(); }

// With a focus proxy instead, Tab would stop at this widget and skip the chooser.
void EntryInputs::focusInEvent(QFocusEvent *event) { m_valueInputs.first().edit->setFocus(event->reason()); }

bool EntryInputs::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_label && event->type() == QEvent::FocusIn)
        m_label->setSuggestions(m_lookup ? m_lookup->labels(m_tracker.key) : QStringList());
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
    if (position < 0 || m_fields.size() < 2 || (typed != u"/" && typed != u";" && typed != u" "))
        return false;
    // Further separators, as in "120 / 80", have no effect. Only a second slash skips a value.
    const QLineEdit *edit = m_valueInputs[position].edit;
    if ((edit->text().isEmpty() || edit->selectedText() == edit->text()) && !isSecondSlash)
        return true;
    if (position + 1 == m_fields.size() || mayGroupDigits(edit->text() + typed, locale()))
        return false;
    m_valueInputs[position + 1].edit->setFocus(Qt::TabFocusReason);
    return true;
}

/// Splits \p text, such as `120/80`, across the input at \p position and the following inputs. Does nothing
/// if the text has more than \p inputCount values.
void EntryInputs::distributeText(qsizetype position, const QString &text, qsizetype inputCount)
{
    const QStringList parts = splitValues(text);
    if (parts.size() < 2 || parts.size() > inputCount)
        return;
    for (qsizetype i = 0; i < parts.size(); ++i)
        m_valueInputs[position + i].edit->setText(parts[i]);
    m_valueInputs[position + parts.size() - 1].edit->setFocus();
}

/// Splits the texts that still contain several values, without overwriting a typed value. Returns false after
/// asking which of two meanings a text has.
bool EntryInputs::distributeTexts()
{
    const auto isEdited = [](const ValueInput &input) { return input.edit->text() != input.initialText; };
    for (qsizetype position = 0; position < m_fields.size(); ++position) {
        const auto input = m_valueInputs.cbegin() + position;
        const auto inputCount =
            std::find_if(input + 1, m_valueInputs.cbegin() + m_fields.size(), isEdited) - input;
        const QStringList meanings = possibleMeanings(input->edit->text(), inputCount, locale());
        if (meanings.size() > 1) {
            showValueError(input->edit, ambiguousValueError(input->edit->text(), meanings));
            return false;
        }
        distributeText(position, meanings.first(), inputCount);
    }
    return true;
}

void EntryInputs::showValueError(ValueEdit *edit, const FieldError &error)
{
    m_handleChoice = [this, edit](const QString &suggestion) {
        edit->setText(suggestion);
        edit->setFocus();
        Q_EMIT submitRequested();
    };
    m_message->showSuggestions(error.text, error.suggestions, edit);
    edit->setFocus();
}

std::optional<EntryFields> EntryInputs::validate(const Result<OffsetDateTime> &recordedAt,
                                                 QMap<QString, QString> otherTexts)
{
    const auto showError = [this](const QString &field, const QString &text) {
        m_message->showError(text);
        m_inputs.value(field, this)->setFocus();
        return std::nullopt;
    };
    EntryFields entry = m_entry ? m_entry->fields : EntryFields();
    if (const Tracker source = m_trackers.forKey(entry.trackerKey);
        !m_entry || source.id() != m_tracker.id()) {
        if (m_entry)
            m_tracker.adopt(entry, source);
        otherTexts[u"category"_s] = m_tracker.key;
    }
    if (m_label->text() != m_initialTexts.value(u"label"_s))
        otherTexts[u"label"_s] = m_label->text().trimmed();
    if (!distributeTexts() || !readValues(entry))
        return {};
    if (!recordedAt)
        return showError(u"recordedAt"_s, recordedAt.error().detail);
    entry.recordedAt = *recordedAt;
    const auto result = validateTexts(entry, otherTexts, locale());
    if (const auto *error = std::get_if<FieldError>(&result))
        return showError(error->field, error->text);
    if (!confirmValues(entry))
        return {};
    m_message->clear();
    return std::get<EntryFields>(result);
}

/// Writes the changed values to \p entry. Shows an error and returns false if a value is invalid.
bool EntryInputs::readValues(EntryFields &entry)
{
    const bool isMeter = m_tracker.kind == TrackerKind::Meter;
    for (const TrackerField &field : std::as_const(m_fields)) {
        if (isMeter && !m_replacedCheckBox->isChecked())
            m_tracker.setValue(entry, field.replacedMeterKey(), {});
    }
    for (const auto &[input, field, name] : boundInputs()) {
        const QString text = input.edit->text();
        const bool isPrimary = name == u"value";
        if (m_entry && text == input.initialText) // The text of a duration is rounded.
            continue;
        if (text.trimmed().isEmpty() && (!isPrimary || m_tracker.defaultValue)) {
            m_tracker.setValue(entry, field.key, isPrimary ? m_tracker.defaultValue : std::nullopt);
            continue;
        }
        const auto result = validateValue(field, text, locale());
        if (const auto *error = std::get_if<FieldError>(&result)) {
            showValueError(input.edit, *error);
            return false;
        }
        m_tracker.setValue(entry, field.key, std::get<Decimal>(result));
    }
    const auto hasOldReading = [&](const TrackerField &field) {
        return m_tracker.valueOf(entry, field.replacedMeterKey()).has_value();
    };
    if (isMeter && m_replacedCheckBox->isChecked() && std::ranges::none_of(m_fields, hasOldReading)) {
        m_message->showError(tr("Enter the last reading of the old meter."));
        m_oldMeterInputs.first().edit->setFocus();
        return false;
    }
    return true;
}

/// Compares the new values of \p entry with the adjacent entries. Returns false after asking a question.
bool EntryInputs::confirmValues(const EntryFields &entry)
{
    const bool isUnchanged =
        m_entry && entry.value == m_entry->fields.value && entry.values == m_entry->fields.values;
    if (!m_lookup || isUnchanged || texts() == m_questionedTexts)
        return true;
    const auto unusual = findUnusualValue(
        m_tracker, entry,
        m_lookup->adjacentEntries(m_tracker, entry.recordedAt, m_entry ? m_entry->id : RecordId()));
    if (!unusual)
        return true;

    const bool mayBeReplacement =
        unusual->reason == UnusualValue::Reason::BelowPreviousReading && !unusual->isOldMeter;
    const QString key = unusual->isOldMeter ? unusual->field.replacedMeterKey() : unusual->field.key;
    const QList<BoundInput> inputs = boundInputs();
    const auto bound =
        std::ranges::find(inputs, key, [](const BoundInput &input) { return input.field.key; });
    ValueEdit *edit = bound->input.edit;
    const QString saveText = tr("Save Anyway");
    if (!mayBeReplacement) // Submitting the same input again confirms it.
        m_questionedTexts = texts();
    m_handleChoice = [this, edit, saveText, questioned = texts()](const QString &choice) {
        edit->setFocus();
        if (choice == saveText) {
            m_questionedTexts = questioned;
            Q_EMIT submitRequested();
            return;
        }
        m_message->clear();
        m_replacedCheckBox->setChecked(true);
        m_oldMeterInputs[positionOf(edit)].edit->setFocus();
    };
    QStringList choices{saveText};
    if (mayBeReplacement)
        choices.prepend(tr("Yes, It Was Replaced"));
    m_message->showQuestion(confirmationQuestion(*unusual, locale()), choices, edit);
    // Enter must mean "yes", so focus the first button if the question is about a replacement.
    (mayBeReplacement ? edit->nextInFocusChain() : edit)->setFocus();
    return false;
}

} // namespace daybook
