#include "ui/editor/valueinput.h"

#include "models/tracker/valuetext.h"
#include "ui/editor/valueedit.h"
#include "ui/widgets/choicebuttons.h"
#include "ui/widgets/controls.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QLabel>
#include <QSignalBlocker>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns a text for each point of the rating \p field. Omits the words if they would not fit a small
/// window.
QStringList ratingChoices(const TrackerField &field, const QLocale &locale)
{
    constexpr qsizetype maxCharacters = 50;
    QStringList numbers;
    QStringList numbersWithWords;
    for (int point = 1; point <= field.ratingWords.size(); ++point) {
        numbers += locale.toString(point);
        numbersWithWords += formatValue(field, Rational(point), locale);
    }
    return numbersWithWords.join(u' ').size() <= maxCharacters ? numbersWithWords : numbers;
}

} // namespace

ValueInput::ValueInput(const QString &name, Describer describe, QWidget *parent)
    : QWidget(parent),
      m_describe(std::move(describe)),
      m_caption(new QLabel(this)),
      m_description(new QLabel(this)),
      m_lineEdit(new ValueEdit(this)),
      m_checkBox(new QCheckBox(this)),
      m_buttons(new ChoiceButtons(this)),
      m_editor(m_lineEdit)
{
    m_lineEdit->setObjectName(name);
    m_checkBox->setObjectName(name + "CheckBox"_L1);
    m_buttons->setObjectName(name + "Buttons"_L1);
    m_description->setObjectName(name + "Description"_L1);
    for (QLabel *label : {m_caption, m_description}) {
        label->setTextFormat(Qt::PlainText);
        label->setFixedHeight(fontMetrics().height()); // A fallback font must not move the editor down.
    }
    m_caption->setForegroundRole(QPalette::PlaceholderText);
    m_checkBox->setMinimumHeight(m_lineEdit->sizeHint().height());

    auto *captionRow = new QHBoxLayout;
    captionRow->setSpacing(fontMetrics().averageCharWidth());
    captionRow->addWidget(m_caption, 1);
    captionRow->addWidget(m_description);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addLayout(captionRow);
    for (QWidget *widget : QWidgetList{m_lineEdit, m_checkBox, m_buttons})
        column->addWidget(widget);
    selectEditor();

    connect(m_lineEdit, &QLineEdit::textChanged, this, &ValueInput::showText);
    connect(m_lineEdit, &QLineEdit::textEdited, this, &ValueInput::edited);
    connect(m_checkBox, &QCheckBox::toggled, this, [this](bool isChecked) { setPoint(isChecked ? 1 : 0); });
    connect(m_buttons, &ChoiceButtons::chosen, this,
            [this](int index) { setPoint(index + 1 == point() ? 0 : index + 1); });
}

void ValueInput::setField(const TrackerField &field)
{
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    m_field = field;
    QString name =
        fontMetrics().elidedText(field.name, Qt::ElideMiddle, fontMetrics().averageCharWidth() * 70);
    m_caption->setText(name);
    m_checkBox->setText(name.replace(u'&', "&&"_L1));
    m_buttons->setAccessibleName(field.name);
    m_buttons->setChoices(ratingChoices(field, locale()));
    m_lineEdit->setAccessibleName(field.title());
    m_lineEdit->setUnit(unitSymbol(field.unit, locale()));
    // Reserve room for the description, so that typing does not move the other inputs.
    const bool isOftenDescribed = field.isDuration() || holdsMoney(field);
    m_lineEdit->setMinimumWidth(isOftenDescribed ? fontMetrics().horizontalAdvance(u'0') * 22 : 0);
    selectEditor();
    if (hadFocus && !m_editor->hasFocus()) // The focused button has been replaced.
        m_editor->setFocus();
}

QString ValueInput::text() const { return m_lineEdit->text(); }

void ValueInput::setText(const QString &text)
{
    m_lineEdit->setText(text);
    selectEditor();
}

bool ValueInput::isTyped() const { return m_editor == m_lineEdit; }

void ValueInput::setTabOrderAfter(QWidget *previous)
{
    chainTabOrder(previous, {m_lineEdit, m_checkBox, m_buttons});
}

QWidget *ValueInput::lastInTabOrder() const { return m_buttons; }

/// Applies the user's choice of a rating or a check mark. A \p number of 0 removes the value.
void ValueInput::setPoint(int number)
{
    m_lineEdit->setText(number > 0 ? formatValue(m_field, Rational(number), locale()) : QString());
    Q_EMIT edited();
}

/// Returns the rating or the check mark in the text, or 0 if there is none.
int ValueInput::point() const
{
    if (m_field.type != FieldType::Rating && m_field.type != FieldType::CheckMark)
        return 0;
    const auto value = parseValue(m_field, text(), locale());
    return value ? static_cast<int>(value->number.thousandths() / 1000) : 0;
}

void ValueInput::selectEditor()
{
    const auto fits = [this](FieldType type) {
        return m_field.type == type && (text().isEmpty() || parseValue(m_field, text(), locale()));
    };
    const QWidget *previous = m_editor;
    if (fits(FieldType::CheckMark))
        m_editor = m_checkBox;
    else if (fits(FieldType::Rating))
        m_editor = m_buttons;
    else
        m_editor = m_lineEdit;
    m_editor->show();
    showText();
    if (m_editor != previous && previous->isAncestorOf(window()->focusWidget()))
        m_editor->setFocus();
    for (QWidget *widget : QWidgetList{m_lineEdit, m_checkBox, m_buttons})
        widget->setVisible(widget == m_editor);
    m_caption->setVisible(m_editor != m_checkBox); // The box has the name as its text.
}

void ValueInput::showText()
{
    const QSignalBlocker blocker(m_checkBox);
    m_checkBox->setChecked(point() > 0);
    m_buttons->setCurrentIndex(point() - 1);
    updateDescription();
}

void ValueInput::updateDescription()
{
    // The buttons of a long scale lack the words.
    const QString description =
        m_editor == m_buttons ? m_field.ratingWords.value(point() - 1) : m_describe(m_field, text());
    m_description->setText(description);
    m_lineEdit->setAccessibleDescription(description);
}

} // namespace daybook
