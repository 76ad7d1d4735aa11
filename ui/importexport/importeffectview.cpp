#include "ui/importexport/importeffectview.h"

#include "sync/internal/widgets/widgetutils.h"
#include "ui/editor/suggestionedit.h"
#include "ui/presentation/entrytext.h"

#include <QComboBox>
#include <QHeaderView>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Each value needs four widgets.
constexpr qsizetype maxListedValues = 100;

enum EffectColumn { SourceColumn, TrackerColumn, FieldNameColumn, UnitColumn, KindColumn, ResultColumn };

} // namespace

ImportEffectView::ImportEffectView(QStringList trackerNames, QWidget *parent)
    : QTreeWidget(parent),
      m_trackerNames(std::move(trackerNames))
{
    setObjectName(u"effectList"_s);
    setAccessibleName(tr("Imported values"));
    setHeaderLabels({tr("Column"), tr("Tracker"), tr("Field"), tr("Unit in File"), tr("Kind"), tr("Result")});
    setRootIsDecorated(false);
    setSelectionMode(QAbstractItemView::NoSelection);
    setTextElideMode(Qt::ElideMiddle); // The name of a column follows that of its table.
    header()->setSectionsMovable(false);
    const int width = fontMetrics().averageCharWidth();
    for (int column = 0; const int characters : {19, 25, 19, 14, 21})
        header()->resizeSection(column++, width * characters);
}

/// Reuses the controls, so that the focus stays where it is.
void ImportEffectView::setSeries(const QList<ImportSeries> &series)
{
    qsizetype index = 0;
    for (const ImportSeries &described : series) {
        for (const ImportField &field : described.fields.mid(0, maxListedValues - index)) {
            if (index == m_rows.size())
                addRow();
            Row &row = m_rows[index];
            row.field = field;
            row.series = described.name;
            row.trackerTitle = described.tracker.title();
            row.isFirst = field.column == described.fields.first().column &&
                          field.name == described.fields.first().name;
            for (const auto &[edit, text] :
                 {std::pair(row.tracker, row.trackerTitle), {row.name, field.name}, {row.unit, field.unit}}) {
                if (!edit->hasFocus() || !edit->isModified())
                    edit->setText(text);
                edit->setCursorPosition(edit->hasFocus() ? edit->cursorPosition() : 0);
            }
            row.tracker->setPlaceholderText(described.tracker.title());
            row.kind->setCurrentIndex(int(field.kind));
            const bool isAdded = field.isNew && !described.isNewTracker;
            const QString result = isAdded ? tr("%1, in a new field").arg(field.effect) : field.effect;
            QTreeWidgetItem *item = topLevelItem(int(index++));
            item->setText(SourceColumn, field.header.simplified());
            item->setToolTip(SourceColumn, plainToolTip(field.header));
            item->setText(ResultColumn, result);
            item->setToolTip(ResultColumn, plainToolTip(result));
        }
    }
    for (; m_rows.size() > index; m_rows.removeLast()) {
        for (QWidget *control :
             std::initializer_list<QWidget *>{m_rows.last().tracker, m_rows.last().name, m_rows.last().unit})
            control->disconnect(this);
        delete takeTopLevelItem(topLevelItemCount() - 1);
    }
    setEditable(m_isEditable);
    updateGeometry();
}

void ImportEffectView::addRow()
{
    const qsizetype index = m_rows.size();
    auto *tracker = new SuggestionEdit;
    tracker->setSuggestions(m_trackerNames);
    const Row row{tracker, new QLineEdit, new QLineEdit, new QComboBox};
    row.unit->setMaxLength(maximumUnitCodePoints);
    row.unit->setPlaceholderText(tr("None"));
    row.kind->addItems(trackerKindTexts());
    auto *item = new QTreeWidgetItem(this);
    item->setSizeHint(KindColumn, row.kind->sizeHint());
    QWidget *previous = this;
    if (!m_rows.isEmpty())
        previous = m_rows.last().kind;
    const std::pair<QWidget *, QString> controls[] = {{row.tracker, u"trackerEdit"_s},
                                                      {row.name, u"fieldEdit"_s},
                                                      {row.unit, u"unitEdit"_s},
                                                      {row.kind, u"kindCombo"_s}};
    for (int column = TrackerColumn; const auto &[control, name] : controls) {
        control->setObjectName(name + QString::number(index));
        control->setAccessibleName(tr("%1 of value %2").arg(headerItem()->text(column)).arg(index + 1));
        setItemWidget(item, column++, control);
        setTabOrder(std::exchange(previous, control), control);
    }
    m_rows += row;

    const auto choose = [this, index](const QString &option, const QString &value) {
        const Row &current = m_rows.at(index);
        const bool isForSeries = current.isFirst && option == u"map";
        const QString subject = isForSeries ? current.series : current.field.column.toString();
        Q_EMIT optionChosen(option, subject + u'=' + value);
    };
    const auto onEdited = [this](QLineEdit *edit, const std::function<void(const QString &)> &apply) {
        connect(edit, &QLineEdit::editingFinished, this, [edit, apply] {
            edit->setModified(false);
            apply(edit->text().trimmed());
        });
    };
    onEdited(row.tracker, [this, index, choose](const QString &text) {
        if (text != m_rows.at(index).trackerTitle)
            choose(u"map"_s, text);
    });
    onEdited(row.name, [this, index](const QString &) { chooseName(index); });
    onEdited(row.unit, [this, index, choose](const QString &text) {
        if (text != m_rows.at(index).field.unit)
            choose(u"unit"_s, text);
    });
    connect(row.kind, &QComboBox::activated, this,
            [choose](int kind) { choose(u"kind"_s, trackerKindName(TrackerKind(kind))); });
}

/// One option has the names of all numbers in a cell.
void ImportEffectView::chooseName(qsizetype index)
{
    const Row &edited = m_rows.at(index);
    QStringList names;
    for (const Row &row : std::as_const(m_rows)) {
        if (row.field.column == edited.field.column && row.series == edited.series)
            names += row.name->text().trimmed();
    }
    if (edited.name->text().trimmed() != edited.field.name)
        Q_EMIT optionChosen(u"name"_s, edited.field.column.toString() + u'=' + names.join(u'/'));
}

void ImportEffectView::setEditable(bool isEditable)
{
    m_isEditable = isEditable;
    for (const Row &row : std::as_const(m_rows)) {
        for (QLineEdit *edit : {row.tracker, row.name, row.unit})
            edit->setEnabled(isEditable);
        row.kind->setEnabled(isEditable && row.field.isNew);
    }
}

QSize ImportEffectView::sizeHint() const
{
    constexpr int maxVisibleRows = 7;
    const int rowHeight = std::max(sizeHintForRow(0), fontMetrics().lineSpacing());
    return {QTreeWidget::sizeHint().width(),
            header()->sizeHint().height() + rowHeight * std::clamp(topLevelItemCount(), 1, maxVisibleRows) +
                rowHeight / 2};
}

QSize ImportEffectView::minimumSizeHint() const
{
    return QTreeWidget::minimumSizeHint().boundedTo(sizeHint());
}

} // namespace daybook
