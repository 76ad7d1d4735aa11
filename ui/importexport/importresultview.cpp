#include "ui/importexport/importresultview.h"

#include "models/entry/fieldtext.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/placeholderlabel.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"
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

} // namespace

ImportResultView::ImportResultView(const TrackerList &trackers, QWidget *parent)
    : QTabWidget(parent),
      m_trackers(trackers)
{
    setAccessibleName(tr("Result of the import"));
    QStringList titles = {fieldTitle(u"time"_s), fieldTitle(u"tracker"_s), fieldTitle(u"values"_s)};
    for (const QString &name : textFieldNames())
        titles += fieldTitle(name);
    m_entryList = addList(tr("Entries"), u"entryList"_s, titles);
    m_tableList = addList(tr("Tables"), u"tableList"_s, {tr("Table"), tr("Rows")});
    m_skippedList = addList(tr("Skipped"), u"skippedList"_s, {tr("Line"), tr("Reason"), tr("Content")});
    m_pairList = addList(tr("Pairs"), u"pairList"_s, {tr("Line"), tr("In the File"), tr("In Daybook")});
    setTabVisible(indexOf(m_pairList), false);
    m_noticeList = addList(tr("Notices"), u"noticeList"_s, {tr("Notice")});
    m_noticeList->setHeaderHidden(true);
    setTabVisible(indexOf(m_noticeList), false);
    connect(m_pairList, &QTreeWidget::itemChanged, this, [this] {
        QList<qint64> numbers;
        for (int i = 0; i < m_pairList->topLevelItemCount(); ++i) {
            if (const QTreeWidgetItem *item = m_pairList->topLevelItem(i);
                item->checkState(0) == Qt::Unchecked)
                numbers += item->data(0, Qt::UserRole).toLongLong();
        }
        Q_EMIT pairsRejected(numbers);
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
    showTables(report.tables);
    showSkipped(report);
    showPairs(report.pairs);
    if (report.question && report.question->topic == ImportQuestion::Topic::Pairs)
        setCurrentWidget(m_pairList);
    if (report.question)
        setTabText(indexOf(m_entryList), tr("Entries"));
    else
        setTabText(indexOf(m_entryList), tr("Entries (%L1)").arg(report.added + report.changed));
}

/// Keeps the list and its position if the entries are unchanged, as they are when an import ends.
void ImportResultView::showEntries(const ImportReport &report)
{
    QHash<RecordId, Tracker> planned;
    for (const Tracker &tracker : report.exportedTrackers)
        planned.insert(tracker.id, tracker);
    for (const ImportSeries &series : report.series)
        planned.insert(series.tracker.id, series.tracker);
    if (report.preview == m_shownEntries && planned == m_shownTrackers)
        return;
    m_shownEntries = report.preview;
    m_shownTrackers = planned;
    m_entryList->clear();
    for (const EntryFields &entry : report.preview) {
        const Tracker tracker = planned.value(entry.trackerId, m_trackers.forId(entry.trackerId));
        const Fields fields = entry;
        QStringList cells = {recordedAtText(entryCollection(), fields, locale()), tracker.title(),
                             previewValues(tracker, entry, locale())};
        for (const QString &name : textFieldNames())
            cells += noteExcerpt(formatFieldValue(fields.value(name), locale())).simplified();
        auto *item = new QTreeWidgetItem(m_entryList, cells);
        item->setToolTip(item->columnCount() - 1, plainToolTip(noteExcerpt(entry.note)));
    }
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

/// Reuses the items like showTables().
void ImportResultView::showPairs(const QList<ImportPair> &pairs)
{
    const QSignalBlocker blocker(m_pairList);
    if (m_pairList->topLevelItemCount() != pairs.size())
        m_pairList->clear();
    for (int i = 0; i < pairs.size(); ++i) {
        const ImportPair &pair = pairs[i];
        QTreeWidgetItem *item = m_pairList->topLevelItem(i);
        if (!item)
            item = new QTreeWidgetItem(m_pairList);
        item->setText(0, QString::number(pair.line));
        item->setText(1, pair.rowText);
        item->setText(2, pair.isDueItem ? tr("Due: %1").arg(pair.entryText) : pair.entryText);
        item->setData(0, Qt::UserRole, pair.number);
        item->setCheckState(0, pair.isRejected ? Qt::Unchecked : Qt::Checked);
    }
    const int tab = indexOf(m_pairList);
    setTabText(tab, tr("Pairs (%L1 of %L2)")
                        .arg(std::ranges::count(pairs, false, &ImportPair::isRejected))
                        .arg(pairs.size()));
    setTabVisible(tab, !pairs.isEmpty());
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
}

} // namespace daybook
