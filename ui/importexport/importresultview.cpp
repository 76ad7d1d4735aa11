#include "ui/importexport/importresultview.h"

#include "models/entry/fieldtext.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/placeholderlabel.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/importexport/rowchoicebar.h"
#include "ui/presentation/entrytext.h"

#include <QHeaderView>
#include <QStyledItemDelegate>
#include <QTreeWidget>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Separates the columns and the rows of a list.
class PaddedDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const int lineHeight = option.fontMetrics.height();
        return QStyledItemDelegate::sizeHint(option, index) + QSize(lineHeight, lineHeight / 3);
    }
};

/// Returns the fields that the list of entries shows after the time, the tracker and the values.
QStringList textFieldNames()
{
    QStringList names;
    for (const Field &field : additionalEntryFields())
        names += field.name;
    return names << u"note"_s;
}

/// Names the values if there are several. Includes those for which \p tracker has no field yet.
QString previewValues(const Tracker &tracker, const EntryFields &entry, const QLocale &locale)
{
    if (const auto payment = paymentOf(tracker, entry); payment && payment->kind == PaymentKind::Transfer)
        return (payment->isReceived ? ImportResultView::tr("Transfer, %1 received")
                                    : ImportResultView::tr("Transfer, %1 sent"))
            .arg(formatQuantity(*tracker.spendingField(), {payment->amount, payment->currency}, locale));
    const EntryValues undefined = tracker.undefinedValues(entry);
    if (tracker.fields.size() == 1 && undefined.isEmpty())
        return formatValues(tracker, entry, locale);
    QStringList values;
    for (const TrackerField &field : tracker.fields) {
        if (const auto value = entry.value(field.key))
            values += field.name + u' ' + formatQuantity(field, *value, locale);
    }
    for (const auto &[key, value] : undefined.asKeyValueRange())
        values += key + u' ' + withUnit(value.number.toUserText(locale), value.unit, locale);
    return values.join(u" · "_s);
}

constexpr int isOtherSideRole = Qt::UserRole + 1;

/// Returns the ImportPair::number of the unchecked items in \p list that have \p isOtherSide.
QList<qint64> uncheckedNumbers(const QTreeWidget &list, bool isOtherSide)
{
    QList<qint64> numbers;
    for (int i = 0; i < list.topLevelItemCount(); ++i) {
        const QTreeWidgetItem *item = list.topLevelItem(i);
        if (item->checkState(0) == Qt::Unchecked && item->data(0, isOtherSideRole).toBool() == isOtherSide)
            numbers += item->data(0, Qt::UserRole).toLongLong();
    }
    return numbers;
}

} // namespace

ImportResultView::ImportResultView(const TrackerList &trackers, QWidget *parent)
    : QTabWidget(parent),
      m_trackers(trackers),
      m_choices(new RowChoiceBar)
{
    setAccessibleName(tr("Result of the import"));
    QStringList titles = {fieldTitle(u"time"_s), fieldTitle(u"tracker"_s), fieldTitle(u"values"_s)};
    for (const QString &name : textFieldNames())
        titles += fieldTitle(name);
    m_entryList = addList(tr("Entries"), u"entryList"_s, titles);
    m_entryList->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_tableList = addList(tr("Tables"), u"tableList"_s, {tr("Table"), tr("Rows")});
    m_skippedList = addList(tr("Skipped"), u"skippedList"_s, {tr("Line"), tr("Reason"), tr("Content")});
    m_pairList = addList(tr("Pairs"), u"pairList"_s, {tr("Line"), tr("In the File"), tr("In Daybook")});
    setTabVisible(indexOf(m_pairList), false);
    m_transferList =
        addList(tr("Transfers"), u"transferList"_s, {tr("Line"), tr("In the File"), tr("Reason")});
    setTabVisible(indexOf(m_transferList), false);
    m_noticeList = addList(tr("Notices"), u"noticeList"_s, {tr("Notice")});
    m_noticeList->setHeaderHidden(true);
    setTabVisible(indexOf(m_noticeList), false);
    setCornerWidget(m_choices);
    connect(m_choices, &RowChoiceBar::changeChosen, this, &ImportResultView::changeChosen);
    connect(m_entryList, &QTreeWidget::itemSelectionChanged, this, &ImportResultView::showSelectedRows);
    connect(this, &QTabWidget::currentChanged, this, &ImportResultView::showSelectedRows);
    connect(m_pairList, &QTreeWidget::itemChanged, this,
            [this] { Q_EMIT pairsRejected(uncheckedNumbers(*m_pairList, false)); });
    connect(m_transferList, &QTreeWidget::itemChanged, this, [this](const QTreeWidgetItem *item) {
        const RowChoice choice{.isTransfer = item->checkState(0) == Qt::Checked};
        if (item->data(0, isOtherSideRole).toBool())
            Q_EMIT transfersRejected(uncheckedNumbers(*m_transferList, true));
        else
            Q_EMIT changeChosen({.rows = {{item->data(0, Qt::UserRole).toLongLong(), choice}}});
    });
    connect(m_tableList, &QTreeWidget::itemChanged, this, [this](QTreeWidgetItem *changed) {
        QStringList numbers;
        for (int i = 0; i < m_tableList->topLevelItemCount(); ++i) {
            if (m_tableList->topLevelItem(i)->checkState(0) == Qt::Checked)
                numbers += QString::number(i + 1);
        }
        if (numbers.isEmpty())
            changed->setCheckState(0, Qt::Checked);
        else
            Q_EMIT tablesChosen(numbers);
    });
    m_entryPlaceholder = new PlaceholderLabel({}, m_entryList);
    m_skippedPlaceholder = new PlaceholderLabel({}, m_skippedList);
}

QTreeWidget *ImportResultView::addList(const QString &title, const QString &name, const QStringList &columns)
{
    auto *list = new QTreeWidget;
    list->setObjectName(name);
    list->setHeaderLabels(columns);
    list->setAccessibleName(title);
    list->setItemDelegate(new PaddedDelegate(list));
    list->setRootIsDecorated(false);
    list->setAllColumnsShowFocus(true);
    list->header()->setSectionsMovable(false);
    list->header()->setResizeContentsPrecision(100);
    list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    addTab(list, title);
    return list;
}

void ImportResultView::setReport(const ImportReport &report)
{
    // An empty list proves nothing until the whole file has been examined.
    const bool isComplete = !report.question && !report.error && !report.isCanceled;
    m_entryPlaceholder->setText(isComplete ? tr("No new entries") : QString());
    m_skippedPlaceholder->setText(isComplete ? tr("Nothing is skipped") : QString());
    showEntries(report);
    m_choices->setLabels(report.labels);
    showSelectedRows();
    showTables(report.tables);
    showSkipped(report);
    showPairs(m_pairList, report.pairs, tr("Pairs (%L1 of %L2)"));
    showPairs(m_transferList, report.transfers, tr("Transfers (%L1 of %L2)"));
    QWidget *askedList = nullptr;
    if (report.question && report.question->topic == ImportQuestion::Topic::Transfers)
        askedList = m_transferList;
    if (report.question && report.question->topic == ImportQuestion::Topic::Pairs)
        askedList = m_pairList;
    // The user may work on the rows while the question is open.
    if (std::exchange(m_askedList, askedList) != askedList && askedList)
        setCurrentWidget(askedList);
    if (report.question)
        setTabText(indexOf(m_entryList), tr("Entries"));
    else
        setTabText(indexOf(m_entryList), tr("Entries (%L1)").arg(report.added + report.changed));
}

/// Keeps the position and the selection if the rows are the same, as they are after a decision on a row.
void ImportResultView::showEntries(const ImportReport &report)
{
    QHash<RecordId, Tracker> planned;
    for (const Tracker &tracker : report.exportedTrackers)
        planned.insert(tracker.id, tracker);
    for (const ImportSeries &series : report.series)
        planned.insert(series.tracker.id, series.tracker);
    if (report.preview == m_shownEntries && report.previewRows == m_shownRows && planned == m_shownTrackers)
        return;
    if (report.preview.size() != m_shownEntries.size())
        m_entryList->clear();
    m_shownEntries = report.preview;
    m_shownRows = report.previewRows;
    m_shownTrackers = planned;
    for (int i = 0; i < report.preview.size(); ++i) {
        const EntryFields &entry = report.preview[i];
        const bool isLeftOut = m_shownRows.value(i).isLeftOut;
        const Tracker tracker = planned.value(entry.trackerId, m_trackers.forId(entry.trackerId));
        Fields fields = entry;
        if (!entry.parts.isEmpty())
            fields.set(u"label"_s, entry.parts.keys().join(u" + "_s));
        QStringList cells = {recordedAtText(entryCollection(), fields, locale()),
                             isLeftOut ? tr("Left out") : tracker.title(),
                             previewValues(tracker, entry, locale())};
        for (const QString &name : textFieldNames())
            cells += noteExcerpt(formatFieldValue(fields.value(name), locale())).simplified();
        QTreeWidgetItem *item = m_entryList->topLevelItem(i);
        if (!item)
            item = new QTreeWidgetItem;
        QFont font = m_entryList->font();
        font.setStrikeOut(true);
        for (int column = 0; column < cells.size(); ++column) {
            item->setText(column, cells[column]);
            item->setData(column, Qt::FontRole, isLeftOut && column != 1 ? QVariant(font) : QVariant());
        }
        item->setToolTip(item->columnCount() - 1, plainToolTip(noteExcerpt(entry.note)));
        if (!item->treeWidget())
            m_entryList->addTopLevelItem(item);
    }
}

void ImportResultView::showSelectedRows()
{
    QList<RowChoiceBar::Row> rows;
    for (int i = 0; i < std::min<qsizetype>(m_shownRows.size(), m_entryList->topLevelItemCount()); ++i) {
        const EntryFields &entry = m_shownEntries.at(i);
        if (m_entryList->topLevelItem(i)->isSelected())
            rows.append({m_shownRows.at(i), entry,
                         paymentOf(m_shownTrackers.value(entry.trackerId), entry).has_value()});
    }
    m_choices->setRows(rows);
    m_choices->setVisible(currentWidget() == m_entryList && !m_shownRows.isEmpty());
}

/// Reuses the items, so that the list keeps its position.
void ImportResultView::showTables(const QList<ImportTable> &tables)
{
    const QSignalBlocker blocker(m_tableList);
    if (m_tableList->topLevelItemCount() != tables.size())
        m_tableList->clear();
    for (int i = 0; i < tables.size(); ++i) {
        QTreeWidgetItem *item = m_tableList->topLevelItem(i);
        if (!item)
            item = new QTreeWidgetItem(m_tableList);
        item->setText(0, tables[i].name.simplified());
        item->setText(1, locale().toString(tables[i].rowCount));
        item->setCheckState(0, tables[i].isSelected ? Qt::Checked : Qt::Unchecked);
    }
    const int tab = indexOf(m_tableList);
    setTabText(tab, tr("Tables (%L1 of %L2)")
                        .arg(std::ranges::count(tables, true, &ImportTable::isSelected))
                        .arg(tables.size()));
    setTabVisible(tab, tables.size() > 1);
}

/// Reuses the items like showTables(). \p title has placeholders for the accepted pairs and for all pairs.
void ImportResultView::showPairs(QTreeWidget *list, const QList<ImportPair> &pairs, const QString &title)
{
    const QSignalBlocker blocker(list);
    if (list->topLevelItemCount() != pairs.size())
        list->clear();
    for (int i = 0; i < pairs.size(); ++i) {
        const ImportPair &pair = pairs[i];
        QTreeWidgetItem *item = list->topLevelItem(i);
        if (!item)
            item = new QTreeWidgetItem(list);
        item->setText(0, QString::number(pair.line));
        item->setText(1, pair.rowText);
        item->setText(2, partnerText(list, pair));
        item->setData(0, Qt::UserRole, pair.number);
        item->setData(0, isOtherSideRole, pair.isOtherSide);
        item->setCheckState(0, pair.isRejected ? Qt::Unchecked : Qt::Checked);
    }
    const int tab = indexOf(list);
    setTabText(tab, title.arg(std::ranges::count(pairs, false, &ImportPair::isRejected)).arg(pairs.size()));
    setTabVisible(tab, !pairs.isEmpty());
}

QString ImportResultView::partnerText(const QTreeWidget *list, const ImportPair &pair) const
{
    if (list == m_pairList)
        return pair.isDueItem ? tr("Due: %1").arg(pair.entryText) : pair.entryText;
    if (pair.isOtherSide)
        return tr("Other side: %1").arg(pair.entryText);
    return pair.entryText.isEmpty() ? tr("You have marked it")
                                    : tr("Same counterparty: %1").arg(pair.entryText);
}

void ImportResultView::showSkipped(const ImportReport &report)
{
    m_skippedText.clear();
    m_skippedList->clear();
    m_noticeList->clear();
    for (const QString &notice : report.notices) {
        (new QTreeWidgetItem(m_noticeList, {notice.simplified()}))->setToolTip(0, plainToolTip(notice));
        m_skippedText += notice.simplified() + u'\n';
    }
    setTabText(indexOf(m_noticeList), tr("Notices (%L1)").arg(report.notices.size()));
    setTabVisible(indexOf(m_noticeList), !report.notices.isEmpty());

    QList<QTreeWidgetItem *> items;
    const QIcon warning = themedIcon("needs-attention"_L1, Severity::Error);
    for (const SkippedRow &row : report.invalidRows + report.skippedRows) {
        QString location = QString::number(row.line);
        if (!row.table.isEmpty())
            location = tr("%1 in %2").arg(row.line).arg(row.table.simplified());
        const QStringList cells = {location, reasonText(row), row.text.simplified()};
        items += new QTreeWidgetItem(cells);
        if (row.isInvalid())
            items.last()->setIcon(1, warning);
        m_skippedText += cells.join(u'\t') + u'\n';
    }
    m_skippedList->addTopLevelItems(items);

    const auto unremarkable = std::ranges::count_if(
        report.skippedRows, [](const SkippedRow &row) { return row.reason < SkippedRow::Reason::Existing; });
    const int tab = indexOf(m_skippedList);
    setTabText(tab,
               tr("Skipped (%L1)").arg(report.invalid + report.duplicates + report.deleted + unremarkable));
    setTabIcon(tab, report.invalid > 0 ? warning : QIcon());
}

QString ImportResultView::reasonText(const SkippedRow &row)
{
    const auto inColumn = [&row](const QString &problem) {
        return row.column.isEmpty() ? problem : tr("%1 in “%2”").arg(problem, row.column.simplified());
    };
    using enum SkippedRow::Reason;
    switch (row.reason) {
    case InvalidValue: return inColumn(row.text.isEmpty() ? tr("Missing value") : tr("Invalid number"));
    case InvalidTime: return inColumn(row.text.isEmpty() ? tr("Missing time") : tr("Invalid date or time"));
    case AmbiguousTime: return tr("This hour occurs twice; import a longer period");
    case InvalidText: return inColumn(tr("Text too long"));
    case Malformed: return tr("Malformed row");
    case UnknownDirection: return tr("Unknown whether money goes out or in");
    case BalanceMismatch: return tr("Contradicts the balance");
    case ExportedDeletion: return tr("Deleted before the export");
    case NotAnEntry: return tr("Not an entry");
    case Summary: return tr("Total or balance");
    case NoValues: return tr("No values");
    case FailedPayment: return tr("Failed, canceled or pending payment");
    case Filtered: return tr("Excluded by the profile");
    case LeftOut: return tr("Left out");
    case Existing: return tr("Already exists");
    case Different: return tr("Differs from the stored entry, not applied");
    case Deleted: return tr("Deleted after an earlier import");
    }
    return {};
}

void ImportResultView::setEditable(bool isEditable)
{
    m_tableList->setEnabled(isEditable);
    m_pairList->setEnabled(isEditable);
    m_transferList->setEnabled(isEditable);
    m_choices->setEnabled(isEditable);
}

} // namespace daybook
