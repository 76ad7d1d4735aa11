#include "sync/widgets/recorddelegate.h"

#include "sync/itemmodels/edittoken.h"
#include "sync/itemmodels/recordmodel.h"

#include <QComboBox>
#include <QDataWidgetMapper>
#include <QDateTimeEdit>
#include <QItemEditorFactory>
#include <QKeyEvent>
#include <QMetaProperty>
#include <QPointer>
#include <QSharedPointer>
#include <QSpinBox>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

// Dynamic properties of an editor: the text of its cell, and its own value, when it was filled.
constexpr char cellTextProperty[] = "daybookCellText";
constexpr char initialValueProperty[] = "daybookInitialValue";
constexpr char editTokenProperty[] = "daybookEditToken"; // see RecordModel::EditTokenRole
constexpr char followsResetProperty[] = "daybookFollowsReset";

bool isEmptySpinBox(const QObject &editor) { return editor.property("cleanText") == QVariant(u""_s); }

bool showsAbsentDate(const QDateTimeEdit &edit)
{
    return !edit.specialValueText().isEmpty() && edit.dateTime() == edit.minimumDateTime();
}

/// Returns the value of \p editor, or a null QVariant if it is an empty spin box or date editor.
QVariant editorValue(QWidget *editor)
{
    if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(editor)) {
        if (isEmptySpinBox(*spinBox))
            return {};
        if (!spinBox->keyboardTracking())
            spinBox->interpretText();
    }
    if (const auto *dateEdit = qobject_cast<QDateTimeEdit *>(editor); dateEdit && showsAbsentDate(*dateEdit))
        return {};
    return editor->metaObject()->userProperty().read(editor);
}

bool isModified(QWidget *editor)
{
    const QVariant value = editorValue(editor);
    const QVariant initial = editor->property(initialValueProperty);
    // QVariant compares doubles only approximately.
    return value != initial || value.toString() != initial.toString();
}

/// Makes \p editor keep the row of \p index instead of its previous row.
void keepRow(QWidget *editor, const QModelIndex &index)
{
    if (const auto previous = editor->property(editTokenProperty).value<QSharedPointer<EditToken>>())
        previous->inputChecks.remove(editor);
    const auto token = index.data(RecordModel::EditTokenRole).value<QSharedPointer<EditToken>>();
    if (token)
        token->inputChecks.insert(editor, [guard = QPointer(editor)] { return guard && isModified(guard); });
    editor->setProperty(editTokenProperty, QVariant::fromValue(token));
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

/// Shows the value of \p index in \p editor, or empties it if \p index is invalid.
void fillEditor(QWidget *editor, const QModelIndex &index)
{
    const QString text = index.data(RecordModel::InputRole).toString();
    // These widgets ignore a value that they cannot show, and would keep the value of the previous row.
    if (auto *comboBox = qobject_cast<QComboBox *>(editor))
        comboBox->setCurrentIndex(comboBox->findText(text));
    if (auto *dateEdit = qobject_cast<QDateTimeEdit *>(editor)) {
        if (dateEdit->specialValueText().trimmed().isEmpty())
            dateEdit->setSpecialValueText(text.isEmpty() ? u" "_s : QString());
        if (text.isEmpty())
            dateEdit->setDateTime(dateEdit->minimumDateTime());
    }

    const QMetaProperty property = editor->metaObject()->userProperty();
    if (property.typeId() == QMetaType::QString) {
        property.write(editor, text);
    } else if (!text.isEmpty() || !qobject_cast<QDateTimeEdit *>(editor)) {
        const QVariant value = index.data(Qt::EditRole);
        property.write(editor, value.isValid() ? value : QVariant(property.metaType()));
    }
    if (text.isEmpty() && (qobject_cast<QSpinBox *>(editor) || qobject_cast<QDoubleSpinBox *>(editor)))
        static_cast<QAbstractSpinBox *>(editor)->clear();

    keepRow(editor, index);
    editor->setProperty(cellTextProperty, text);
    editor->setProperty(initialValueProperty, editorValue(editor));
}

QString fullDateText(QDate date, const QLocale &locale)
{
    QString format = locale.dateFormat(QLocale::ShortFormat);
    if (format.count(u'y') == 2)
        format.replace(u'y', "yy"_L1);
    return locale.toString(date, format);
}

/// Includes the UTC offset of \p time unless it is the local one.
QString fullTimeText(const QDateTime &time, const QLocale &locale)
{
    QString text =
        fullDateText(time.date(), locale) + u' ' + locale.toString(time.time(), QLocale::ShortFormat);
    if (time.offsetFromUtc() != time.toLocalTime().offsetFromUtc())
        text += u' ' + time.toOffsetFromUtc(time.offsetFromUtc()).timeZoneAbbreviation();
    return text;
}

} // namespace

RecordDelegate::RecordDelegate(QObject *parent) : SyncBadgeDelegate(parent) {}

QString RecordDelegate::displayText(const QVariant &value, const QLocale &locale) const
{
    switch (value.typeId()) {
    case QMetaType::Double: return locale.toString(value.toDouble(), 'f', QLocale::FloatingPointShortest);
    case QMetaType::QDate: return fullDateText(value.toDate(), locale);
    case QMetaType::QDateTime: return fullTimeText(value.toDateTime(), locale);
    default: return SyncBadgeDelegate::displayText(value, locale);
    }
}

QWidget *RecordDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem &,
                                      const QModelIndex &) const
{
    // Only text can represent every value, including an absent one.
    return QItemEditorFactory::defaultFactory()->createEditor(QMetaType::QString, parent);
}

void RecordDelegate::setEditorData(QWidget *editor, const QModelIndex &index) const
{
    fillEditor(editor, index);
    // QDataWidgetMapper ignores a reset, and would continue to show a record of the previous account.
    if (index.isValid() && !editor->property(followsResetProperty).toBool()) {
        editor->setProperty(followsResetProperty, true);
        connect(index.model(), &QAbstractItemModel::modelReset, editor, [editor] { fillEditor(editor, {}); });
    }
}

void RecordDelegate::setModelData(QWidget *editor, QAbstractItemModel *model, const QModelIndex &index) const
{
    if (isModified(editor)) {
        const QVariant value = editorValue(editor);
        const auto *mapper = qobject_cast<QDataWidgetMapper *>(parent());
        if (mapper && mapper->submitPolicy() == QDataWidgetMapper::ManualSubmit)
            model->setData(index, value, RecordModel::StagedInputRole); // Saving fills the editor again.
        else if (model->setData(index, value, RecordModel::InputRole))
            editor->setProperty(initialValueProperty, editorValue(editor));
    } else if (index.data(RecordModel::InputRole) != editor->property(cellTextProperty)) {
        setEditorData(editor, index); // Another device has changed the cell.
    }
}

bool RecordDelegate::eventFilter(QObject *editor, QEvent *event)
{
    // A spin box restores its previous value at the end of the input, unless clear() has emptied it.
    if (endsInput(*event)) {
        if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(editor); spinBox && isEmptySpinBox(*spinBox))
            spinBox->clear();
    }
    // An empty date editor accepts no typing, and would step from its minimum, which is in 1752 by default.
    auto *dateEdit = startsDateInput(*event) ? qobject_cast<QDateTimeEdit *>(editor) : nullptr;
    if (dateEdit && dateEdit->isEnabled() && !dateEdit->isReadOnly() && showsAbsentDate(*dateEdit)) {
        dateEdit->setDate(QDate::currentDate());
        dateEdit->setSelectedSection(dateEdit->sectionAt(0));
    }
    return SyncBadgeDelegate::eventFilter(editor, event);
}

} // namespace daybook
