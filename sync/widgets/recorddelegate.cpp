#include "sync/widgets/recorddelegate.h"

#include "sync/itemmodels/recordmodel.h"
#include "sync/record/reference.h"
#include "sync/widgets/recordform.h"

#include <QAbstractItemView>
#include <QAbstractProxyModel>
#include <QComboBox>
#include <QCompleter>
#include <QItemEditorFactory>
#include <QLineEdit>
#include <QTimer>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QModelIndex sourceIndex(QModelIndex index)
{
    while (const auto *proxy = qobject_cast<const QAbstractProxyModel *>(index.model()))
        index = proxy->mapToSource(index);
    return index;
}

RecordEditor *recordEditorOf(const QWidget *widget)
{
    return widget->findChild<RecordEditor *>({}, Qt::FindDirectChildrenOnly);
}

bool isCellEditor(const QWidget &widget)
{
    return widget.parent() && qobject_cast<QAbstractItemView *>(widget.parent()->parent());
}

/// Returns a combo box that lists the targets of the reference \p field. The user can search by typing, and
/// remove the reference by deleting the text. The list does not follow changes, because they would replace
/// that input.
QComboBox *createReferenceEditor(QWidget *parent, const Database &database, const Field &field)
{
    const QString displayField = displayFieldOf(field, *database.handle().schema.find(field.target));
    const auto targets = database.records(Query(field.target).orderBy(displayField));
    auto *comboBox = new QComboBox(parent);
    comboBox->setEditable(true);
    comboBox->setInsertPolicy(QComboBox::NoInsert);
    comboBox->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon); // Measures no items.
    QHash<QString, QString> spellings;
    for (const Record &target : targets ? *targets : QList<Record>()) {
        const QString text = ReferencedRecord{target.collection, target.fields, displayField}.displayText();
        comboBox->addItem(text.isEmpty() ? target.id.toString() : text, target.id.toString());
        // Otherwise the completer would replace an exact name with another record's.
        if (const QString other = std::exchange(spellings[text.toCaseFolded()], text);
            !other.isEmpty() && other != text)
            comboBox->completer()->setCaseSensitivity(Qt::CaseSensitive);
    }
    return comboBox;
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
                                      const QModelIndex &index) const
{
    const QModelIndex cell = sourceIndex(index);
    if (const auto *model = qobject_cast<const RecordModel *>(cell.model())) {
        const Field field =
            model->record(cell.row()).value_or(Record()).collection.fields.value(cell.column());
        if (field.type == Field::Reference)
            return createReferenceEditor(parent, *model->database(), field);
    }
    // Only text can represent every value, including an absent one.
    return QItemEditorFactory::defaultFactory()->createEditor(QMetaType::QString, parent);
}

void RecordDelegate::destroyEditor(QWidget *editor, const QModelIndex &index) const
{
    // The row still exists at this point, and a model must not change while it reports a removal.
    if (RecordEditor *recordEditor = recordEditorOf(editor); recordEditor && recordEditor->isModified()) {
        recordEditor->setParent(parent());
        const QPersistentModelIndex shown = index;
        const QPersistentModelIndex cell = sourceIndex(index);
        QTimer::singleShot(0, recordEditor, [recordEditor, shown, cell] {
            if (!shown.isValid() && cell.isValid() && recordEditor->isModified())
                const_cast<QAbstractItemModel *>(cell.model())
                    ->setData(cell, QVariant::fromValue(recordEditor), RecordModel::EditorRole);
            recordEditor->deleteLater();
        });
    }
    SyncBadgeDelegate::destroyEditor(editor, index);
}

void RecordDelegate::setEditorData(QWidget *editor, const QModelIndex &index) const
{
    const QModelIndex cell = sourceIndex(index);
    const auto *model = qobject_cast<const RecordModel *>(cell.model());
    const std::optional<Record> record = model ? model->record(cell.row()) : std::nullopt;
    if (!record || cell.column() == model->syncStateColumn())
        return SyncBadgeDelegate::setEditorData(editor, index);
    RecordEditor *recordEditor = recordEditorOf(editor);
    // A cell editor follows by itself. A QDataWidgetMapper calls this function to move or to revert.
    if (recordEditor && isCellEditor(*editor))
        return;
    // The mapper also calls it while the RecordEditor is saving, so that editor must not be replaced.
    if (!recordEditor)
        recordEditor = new RecordEditor(model->database(), editor);
    delete recordEditor->findChild<RecordForm *>();
    recordEditor->setDatabase(model->database());
    recordEditor->setRecord(*record);
    if (!(new RecordForm(recordEditor))->bind(editor, record->collection.fields.at(cell.column()).name)) {
        delete recordEditor;
        SyncBadgeDelegate::setEditorData(editor, index);
    }
    // Typing must replace the name, as in a line edit. The view selects the text only there.
    if (const auto *comboBox = qobject_cast<QComboBox *>(editor);
        comboBox && comboBox->isEditable() && isCellEditor(*editor))
        comboBox->lineEdit()->selectAll();
}

void RecordDelegate::setModelData(QWidget *editor, QAbstractItemModel *model, const QModelIndex &index) const
{
    RecordEditor *recordEditor = recordEditorOf(editor);
    if (!recordEditor)
        return SyncBadgeDelegate::setModelData(editor, model, index);
    if (recordEditor->isModified())
        model->setData(index, QVariant::fromValue(recordEditor), RecordModel::EditorRole);
}

} // namespace daybook
