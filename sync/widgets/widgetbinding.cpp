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
    const QDateTime local = value.toDateTime().toLocalTime();
    const int type = valueProperty(edit).typeId();
    // A QDateEdit and a QTimeEdit work in UTC, so they must not receive a QDateTime.
    if (value.isNull())
        edit.setDateTime(edit.minimumDateTime());
    else if (value.typeId() == QMetaType::QDate)
        edit.setDate(value.toDate());
    else if (type == QMetaType::QDate)
        edit.setDate(local.date());
    else if (type == QMetaType::QTime)
        edit.setTime(local.time());
    else
        edit.setDateTime(local);
}

/// Returns the value of \p edit for \p field. If it shows only a part of a time, \p current provides the
/// rest.
QVariant dateEditValue(const QDateTimeEdit &edit, const Field *field, const QDateTime &current)
{
    if (showsAbsentDate(edit))
        return {};
    if (field && field->type == Field::Date)
        return edit.date();
    const QDateTime local = current.isValid() ? current.toLocalTime() : QDate::currentDate().startOfDay();
    switch (valueProperty(edit).typeId()) {
    case QMetaType::QDate: return QDateTime(edit.date(), local.time());
    case QMetaType::QTime: return QDateTime(local.date(), edit.time());
    default: return edit.dateTime();
    }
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
    const QByteArray changed = QByteArray::number(QSIGNAL_CODE) +
                               widget.metaObject()->userProperty().notifySignal().methodSignature();
    connect(&widget, changed.constData(), this, SLOT(storeInput()));
    if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(&widget)) {
        spinBox->setKeyboardTracking(true); // A shortcut can submit before the box loses the focus.
        spinBox->installEventFilter(this);
        // The value stays the same if the user empties the box, or types that value into an empty box.
        connect(spinBox->findChild<QLineEdit *>(), &QLineEdit::textEdited, this, &WidgetBinding::storeInput);
    }
}

/// A combo box selects another item by itself if its items change. That is not input.
void WidgetBinding::bindComboBox(QComboBox &comboBox)
{
    connect(&comboBox, &QComboBox::currentIndexChanged, this, &WidgetBinding::storeInput);
    connect(&comboBox, &QComboBox::editTextChanged, this, &WidgetBinding::storeInput);
    const auto suspend = [this] { m_isUpdating = true; };
    const auto resume = [this] {
        m_isUpdating = false;
        fill();
    };
    const QAbstractItemModel *items = comboBox.model();
    connect(items, &QAbstractItemModel::rowsAboutToBeInserted, this, suspend);
    connect(items, &QAbstractItemModel::rowsAboutToBeRemoved, this, suspend);
    connect(items, &QAbstractItemModel::layoutAboutToBeChanged, this, suspend);
    connect(items, &QAbstractItemModel::modelAboutToBeReset, this, suspend);
    connect(items, &QAbstractItemModel::rowsInserted, this, resume);
    connect(items, &QAbstractItemModel::rowsRemoved, this, resume);
    connect(items, &QAbstractItemModel::layoutChanged, this, resume);
    connect(items, &QAbstractItemModel::modelReset, this, resume);
}

/// Returns no value if the widget shows input that the field cannot store.
std::optional<QVariant> WidgetBinding::input() const
{
    if (const auto *comboBox = qobject_cast<QComboBox *>(&m_widget)) {
        const QString text = comboBox->currentText();
        const int row = text == comboBox->itemText(comboBox->currentIndex()) ? comboBox->currentIndex()
                                                                             : comboBox->findText(text);
        if (row >= 0)
            return itemValue(*comboBox, row);
        const bool listsReferences = comboBox->itemData(0).isValid();
        if (listsReferences && !text.isEmpty())
            return std::nullopt;
    }
    if (const auto *dateEdit = qobject_cast<QDateTimeEdit *>(&m_widget)) {
        const Record record = m_editor.record();
        return dateEditValue(*dateEdit, record.collection.field(m_field),
                             m_editor.values().value(m_field).toDateTime());
    }
    return isEmptySpinBox(m_widget) ? QVariant() : valueProperty(m_widget).read(&m_widget);
}

/// Extends the range of a spin box to \p value, so that it does not show its limit instead. Restores the
/// range that an earlier call has extended.
void WidgetBinding::fitRange(const QVariant &value)
{
    if (m_extendedLimit)
        m_widget.setProperty(m_extendedLimit, m_originalLimit);
    m_extendedLimit = nullptr;
    if (!value.isNull() && value.toDouble() > m_widget.property("maximum").toDouble())
        m_extendedLimit = "maximum";
    else if (!value.isNull() && value.toDouble() < m_widget.property("minimum").toDouble())
        m_extendedLimit = "minimum";
    if (m_extendedLimit) {
        m_originalLimit = m_widget.property(m_extendedLimit);
        m_widget.setProperty(m_extendedLimit, value);
    }
}

void WidgetBinding::storeInput()
{
    if (m_isUpdating)
        return;
    // A spin box also reports an unchanged value after Enter. QVariant compares doubles only approximately.
    const std::optional<QVariant> value = input();
    const std::optional<QVariant> previous = std::exchange(m_lastInput, value);
    if (value == previous &&
        value.value_or(QVariant()).toString() == previous.value_or(QVariant()).toString())
        return;
    m_isUpdating = true;
    if (value)
        m_editor.setValue(m_field, *value);
    else
        m_editor.setInvalid(m_field, tr("the %1 must be an item of the list").arg(m_field));
    m_isUpdating = false;
    m_shown.second = m_editor.texts().value(m_field).toString();
}

void WidgetBinding::follow()
{
    const bool hasDiscardedInput = !m_lastInput && !m_editor.isModified();
    if (hasDiscardedInput ||
        m_shown != std::pair(m_editor.recordId(), m_editor.texts().value(m_field).toString()))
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
    const Record record = m_editor.record();
    if (!record.collection.fields.isEmpty() && !record.collection.field(m_field))
        qWarning("RecordForm: the collection has no field %ls", qUtf16Printable(m_field));
    const QMetaProperty property = valueProperty(m_widget);
    if (auto *comboBox = qobject_cast<QComboBox *>(&m_widget)) {
        // The id of a missing record means nothing to the user, so show its last known name.
        const ReferencedRecord referenced = record.references.value(m_field);
        const bool isOrphan = referenced.isMissing && value == record.value(m_field);
        fillComboBox(*comboBox, value, isOrphan ? referenced.displayText() : text);
    } else if (auto *dateEdit = qobject_cast<QDateTimeEdit *>(&m_widget)) {
        fillDateEdit(*dateEdit, value);
    } else if (property.typeId() == QMetaType::QString) {
        property.write(&m_widget, text);
    } else if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(&m_widget)) {
        const bool fitsType = property.typeId() != QMetaType::Int || value.toInt() == value.toDouble();
        fitRange(fitsType ? value : QVariant());
        property.write(spinBox, value.isValid() ? value : QVariant(property.metaType()));
        if (value.isNull() || !fitsType)
            spinBox->clear();
    } else {
        property.write(&m_widget, value.isValid() ? value : QVariant(property.metaType()));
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
        if (qobject_cast<QTimeEdit *>(dateEdit))
            dateEdit->setTime(QTime(12, 0));
        else
            dateEdit->setDate(QDate::currentDate());
        dateEdit->setSelectedSection(dateEdit->sectionAt(0));
    }
    return QObject::eventFilter(watched, event);
}

} // namespace daybook
