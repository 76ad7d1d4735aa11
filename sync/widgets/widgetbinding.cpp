#include "sync/widgets/widgetbinding.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMetaProperty>
#include <QScopedValueRollback>
#include <QSpinBox>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

bool isEmptySpinBox(const QObject &widget) { return widget.property("cleanText") == QVariant(u""_s); }

bool showsAbsentDate(const QDateTimeEdit &edit)
{
    return !edit.specialValueText().isEmpty() && edit.dateTime() == edit.minimumDateTime();
}

bool startsDateInput(const QEvent &event)
{
    if (event.type() != QEvent::KeyPress)
        return event.type() == QEvent::MouseButtonPress || event.type() == QEvent::Wheel;
    const auto &press = static_cast<const QKeyEvent &>(event);
    return (!press.text().isEmpty() && press.text().at(0).isDigit()) || press.key() == Qt::Key_Up ||
           press.key() == Qt::Key_PageUp;
}

bool endsInput(const QEvent &event)
{
    if (event.type() != QEvent::KeyPress)
        return event.type() == QEvent::FocusOut;
    const int key = static_cast<const QKeyEvent &>(event).key();
    return key == Qt::Key_Return || key == Qt::Key_Enter;
}

QMetaProperty valueProperty(const QWidget &widget)
{
    const QMetaObject &type = *widget.metaObject();
    const int plainText = type.indexOfProperty("plainText"); // The USER property of a QTextEdit is HTML.
    return plainText >= 0 ? type.property(plainText) : type.userProperty();
}

QVariant itemValue(const QComboBox &comboBox, int row)
{
    const QVariant value = comboBox.itemData(row);
    return value.isValid() ? value : comboBox.itemText(row);
}

void fillComboBox(QComboBox &comboBox, const QVariant &value, const QString &text)
{
    int row = comboBox.findData(value);
    if (row < 0)
        row = comboBox.findText(text);
    if (row >= 0 && itemValue(comboBox, row) != value && itemValue(comboBox, row) != text)
        row = -1;
    comboBox.setCurrentIndex(row);
    if (row < 0 && comboBox.isEditable())
        comboBox.setEditText(text);
}

/// A date editor ignores a null value, so it shows its minimum with a blank text instead.
void fillDateEdit(QDateTimeEdit &edit, const QVariant &value)
{
    if (edit.specialValueText().trimmed().isEmpty())
        edit.setSpecialValueText(value.isNull() ? u" "_s : QString());
    edit.setDateTime(value.isNull() ? edit.minimumDateTime() : value.toDateTime().toLocalTime());
}

} // namespace

WidgetBinding::WidgetBinding(RecordEditor &editor, QString field, QWidget &widget)
    : QObject(&widget),
      m_editor(editor),
      m_field(std::move(field)),
      m_widget(widget)
{
    fill();
    connect(&editor, &RecordEditor::changed, this, &WidgetBinding::follow);
    if (auto *comboBox = qobject_cast<QComboBox *>(&widget)) {
        bindComboBox(*comboBox);
        return;
    }
    connect(&widget, widget.metaObject()->userProperty().notifySignal(), this,
            staticMetaObject.method(staticMetaObject.indexOfSlot("storeInput()")));
    if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(&widget)) {
        spinBox->setKeyboardTracking(true); // A shortcut can submit before the box loses the focus.
        spinBox->installEventFilter(this);
        // The value stays the same if the user empties the box, or types that value into an empty box.
        connect(spinBox->findChild<QLineEdit *>(), &QLineEdit::textEdited, this, &WidgetBinding::storeInput);
    }
}

/// A combo box selects another item by itself if its items change, so only the user's actions are input.
void WidgetBinding::bindComboBox(QComboBox &comboBox)
{
    connect(&comboBox, &QComboBox::activated, this, &WidgetBinding::storeInput);
    if (comboBox.isEditable())
        connect(comboBox.lineEdit(), &QLineEdit::textEdited, this, &WidgetBinding::storeInput);
    const QAbstractItemModel *items = comboBox.model();
    connect(items, &QAbstractItemModel::rowsInserted, this, &WidgetBinding::fill);
    connect(items, &QAbstractItemModel::rowsRemoved, this, &WidgetBinding::fill);
    connect(items, &QAbstractItemModel::layoutChanged, this, &WidgetBinding::fill);
    connect(items, &QAbstractItemModel::modelReset, this, &WidgetBinding::fill);
}

QVariant WidgetBinding::input() const
{
    if (const auto *comboBox = qobject_cast<QComboBox *>(&m_widget)) {
        const int row = comboBox->findText(comboBox->currentText());
        const bool isCurrentItem = comboBox->currentText() == comboBox->itemText(comboBox->currentIndex());
        if (isCurrentItem || row >= 0)
            return itemValue(*comboBox, isCurrentItem ? comboBox->currentIndex() : row);
    }
    const auto *dateEdit = qobject_cast<QDateTimeEdit *>(&m_widget);
    if (isEmptySpinBox(m_widget) || (dateEdit && showsAbsentDate(*dateEdit)))
        return {};
    return valueProperty(m_widget).read(&m_widget);
}

void WidgetBinding::storeInput()
{
    if (m_isUpdating)
        return;
    // A spin box also reports an unchanged value after Enter. QVariant compares doubles only approximately.
    const QVariant value = input();
    const QVariant previous = std::exchange(m_lastInput, value);
    if (value == previous && value.toString() == previous.toString())
        return;
    m_isUpdating = true;
    m_editor.setValue(m_field, value);
    m_isUpdating = false;
    m_shown.second = m_editor.texts().value(m_field).toString();
}

void WidgetBinding::follow()
{
    if (m_shown != std::pair(m_editor.recordId(), m_editor.texts().value(m_field).toString()))
        fill();
}

void WidgetBinding::fill()
{
    if (m_isUpdating)
        return;
    const QScopedValueRollback updating(m_isUpdating, true);
    const QVariant value = m_editor.values().value(m_field);
    const QString text = m_editor.texts().value(m_field).toString();
    m_shown = {m_editor.recordId(), text};
    const QMetaProperty property = valueProperty(m_widget);
    if (auto *comboBox = qobject_cast<QComboBox *>(&m_widget)) {
        fillComboBox(*comboBox, value, text);
    } else if (auto *dateEdit = qobject_cast<QDateTimeEdit *>(&m_widget)) {
        fillDateEdit(*dateEdit, value);
    } else if (property.typeId() == QMetaType::QString) {
        property.write(&m_widget, text);
    } else {
        property.write(&m_widget, value.isValid() ? value : QVariant(property.metaType()));
        if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(&m_widget); spinBox && value.isNull())
            spinBox->clear();
    }
    m_lastInput = input();
}

bool WidgetBinding::eventFilter(QObject *watched, QEvent *event)
{
    // A spin box restores its previous value at the end of the input, unless clear() has emptied it.
    if (endsInput(*event)) {
        if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(watched); spinBox && isEmptySpinBox(*spinBox))
            spinBox->clear();
    }
    // An empty date editor accepts no typing, and would step from its minimum, which is in 1752 by default.
    auto *dateEdit = startsDateInput(*event) ? qobject_cast<QDateTimeEdit *>(watched) : nullptr;
    if (dateEdit && dateEdit->isEnabled() && !dateEdit->isReadOnly() && showsAbsentDate(*dateEdit)) {
        dateEdit->setDate(QDate::currentDate());
        dateEdit->setSelectedSection(dateEdit->sectionAt(0));
    }
    return QObject::eventFilter(watched, event);
}

} // namespace daybook
