#include "ui/importexport/importresultview.h"

#include "models/entry/fieldtext.h"
#include "models/tracker/valuetext.h"
#include "sync/widgets/support/placeholderlabel.h"
#include "sync/widgets/support/themedicon.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/editor/suggestionedit.h"
#include "ui/presentation/entrytext.h"

#include <QComboBox>
#include <QHeaderView>
#include <QStyledItemDelegate>
#include <QTreeWidget>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Each series needs two widgets. A file with more series has the wrong Tracker column.
constexpr qsizetype maxListedSeries = 100;

enum SeriesColumn {
    SeriesNameColumn,
    SeriesCountColumn,
    SeriesTrackerColumn,
    SeriesKindColumn,
    SeriesFieldsColumn
};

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
    if (tracker.fields.size() == 1 && entry.values.isEmpty())
        return formatValues(tracker, entry, locale);
    EntryValues remaining = entry.values;
    QStringList values;
    for (const TrackerField &field : tracker.fields) {
        if (const auto value = tracker.valueOf(entry, field.key))
            values += field.name + u' ' + withUnit(formatValue(field, *value, locale), field.unit, locale);
        remaining.remove(field.key);
    }
    for (const auto &[key, value] : remaining.asKeyValueRange())
        values += key + u' ' + fieldText(value, locale);
    return values.join(u" · "_s);
}

} // namespace

ImportResultView::ImportResultView(const TrackerList &trackers, QWidget *parent)
    : QTabWidget(parent),
      m_trackers(trackers)
{
    setAccessibleName(tr("Result of the import"));
    QStringList titles = {fieldTitle(u"recordedAt"_s), fieldTitle(u"category"_s), fieldTitle(u"value"_s)};
    for (const QString &name : textFieldNames())
        titles += fieldTitle(name);
    m_entryList = addList(tr("Entries"), u"entryList"_s, titles);
    m_seriesList = addList(tr("Trackers"), u"seriesList"_s,
                           {tr("Series"), tr("Entries"), tr("Import into"), tr("Kind"), tr("Fields")});
    m_skippedList = addList(tr("Skipped"), u"skippedList"_s, {tr("Line"), tr("Reason"), tr("Content")});
    m_seriesList->setSelectionMode(QAbstractItemView::NoSelection);
    new PlaceholderLabel(tr("No new entries"), m_entryList);
    new PlaceholderLabel(tr("Nothing is skipped"), m_skippedList);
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
    showEntries(report);
    showSeries(report.series.mid(0, maxListedSeries));
    showSkipped(report);
    setTabText(indexOf(m_entryList), tr("Entries (%L1)").arg(report.added + report.changed));
    setTabText(indexOf(m_seriesList), tr("Trackers (%L1)").arg(report.series.size()));
    setTabVisible(indexOf(m_seriesList), report.isCsv);
    if (report.question && report.question->topic == ImportQuestion::Topic::Tracker)
        setCurrentWidget(m_seriesList);
}

void ImportResultView::showEntries(const ImportReport &report)
{
    QHash<QString, Tracker> planned;
    for (const ImportSeries &series : report.series)
        planned.insert(series.tracker.key, series.tracker);
    m_entryList->clear();
    for (const EntryFields &entry : report.preview) {
        const Tracker tracker = planned.value(entry.trackerKey, m_trackers.forKey(entry.trackerKey));
        const Fields fields = entry;
        QStringList cells = {recordedAtText(entryCollection(), fields, locale()), tracker.title(),
                             previewValues(tracker, entry, locale())};
        for (const QString &name : textFieldNames())
            cells += formatFieldValue(fields.value(name), locale()).simplified();
        auto *item = new QTreeWidgetItem(m_entryList, cells);
        item->setToolTip(item->columnCount() - 1, plainToolTip(entry.note));
    }
}

/// Reuses the controls while the series stay the same, so that the user can keep typing.
void ImportResultView::showSeries(const QList<ImportSeries> &series)
{
    if (!std::ranges::equal(series, m_controls, {}, &ImportSeries::name, &SeriesControls::series)) {
        m_seriesList->clear();
        m_controls.clear();
        for (const ImportSeries &added : series)
            addSeriesRow(added.name);
    }
    for (int row = 0; row < series.size(); ++row) {
        const Tracker &tracker = series[row].tracker;
        SeriesControls &controls = m_controls[row];
        if (!m_chosenTrackers.contains(controls.series)) {
            const QSignalBlocker blocker(controls.tracker);
            controls.tracker->setText(tracker.name.isEmpty() ? QString() : tracker.title());
        }
        controls.tracker->setPlaceholderText(tracker.title());
        controls.kind->setCurrentIndex(static_cast<int>(tracker.kind));
        controls.isNewTracker = series[row].isNewTracker;
        QStringList fields;
        for (const TrackerField &field : tracker.visibleFields())
            fields += field.title();
        const QString names = fields.join(", "_L1);
        QTreeWidgetItem *item = m_seriesList->topLevelItem(row);
        item->setText(SeriesCountColumn, locale().toString(series[row].entryCount));
        item->setText(SeriesFieldsColumn, controls.isNewTracker ? tr("New tracker: %1").arg(names) : names);
    }
}

void ImportResultView::addSeriesRow(const QString &series)
{
    auto *tracker = new SuggestionEdit;
    tracker->setObjectName(u"trackerEdit"_s);
    tracker->setAccessibleName(tr("Tracker for %1").arg(series));
    tracker->setSuggestions(activeTrackerNames(m_trackers));
    auto *kind = new QComboBox;
    kind->setObjectName(u"kindCombo"_s);
    kind->setAccessibleName(tr("Kind of %1").arg(series));
    kind->addItems(trackerKindTexts());
    connect(tracker, &QLineEdit::textChanged, this, [this, series](const QString &text) {
        m_chosenTrackers[series] = text;
        Q_EMIT choicesChanged();
    });
    connect(kind, &QComboBox::activated, this, [this, series](int index) {
        m_chosenKinds[series] = static_cast<TrackerKind>(index);
        Q_EMIT choicesChanged();
    });
    auto *item = new QTreeWidgetItem(m_seriesList, {series});
    item->setSizeHint(SeriesTrackerColumn,
                      {fontMetrics().averageCharWidth() * 28, kind->sizeHint().height()});
    m_seriesList->setItemWidget(item, SeriesTrackerColumn, tracker);
    m_seriesList->setItemWidget(item, SeriesKindColumn, kind);
    setTabOrder(m_controls.isEmpty() ? static_cast<QWidget *>(m_seriesList) : m_controls.last().kind,
                tracker);
    setTabOrder(tracker, kind);
    m_controls += {series, tracker, kind};
}

void ImportResultView::showSkipped(const ImportReport &report)
{
    m_skippedText.clear();
    m_skippedList->clear();
    QList<QTreeWidgetItem *> items;
    for (const QString &notice : report.notices) {
        items += new QTreeWidgetItem({notice.simplified()});
        items.last()->setToolTip(0, plainToolTip(notice));
        m_skippedText += notice.simplified() + u'\n';
    }
    const QIcon warning = themedIcon("needs-attention"_L1, Severity::Error);
    for (const SkippedRow &row : report.invalidRows + report.skippedRows) {
        const QStringList cells = {QString::number(row.line), reasonText(row), row.text.simplified()};
        items += new QTreeWidgetItem(cells);
        if (row.isInvalid())
            items.last()->setIcon(1, warning);
        m_skippedText += cells.join(u'\t') + u'\n';
    }
    m_skippedList->addTopLevelItems(items);
    for (qsizetype i = 0; i < report.notices.size(); ++i)
        items[i]->setFirstColumnSpanned(true);
    const auto unremarkable = std::ranges::count_if(
        report.skippedRows, [](const SkippedRow &row) { return row.reason < SkippedRow::Reason::Existing; });
    const int tab = indexOf(m_skippedList);
    setTabText(tab, tr("Skipped (%L1)")
                        .arg(report.notices.size() + report.invalid + report.duplicates + report.deleted +
                             unremarkable));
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
    case InvalidText: return inColumn(tr("Text too long"));
    case Malformed: return tr("Malformed row");
    case UnknownDirection: return tr("Unknown whether money goes out or in");
    case ExportedDeletion: return tr("Deleted before the export");
    case NotAnEntry: return tr("Not an entry");
    case Summary: return tr("Total or balance");
    case NoValues: return tr("No values");
    case FailedPayment: return tr("Failed or canceled payment");
    case Existing: return tr("Already exists");
    case Deleted: return tr("Deleted after an earlier import");
    }
    return {};
}

void ImportResultView::setEditable(bool isEditable)
{
    for (const SeriesControls &controls : std::as_const(m_controls)) {
        controls.tracker->setEnabled(isEditable);
        controls.kind->setEnabled(isEditable && controls.isNewTracker);
    }
}

ImportOptions ImportResultView::withChoices(ImportOptions options) const
{
    options.trackers = m_chosenTrackers;
    options.kinds = m_chosenKinds;
    return options;
}

void ImportResultView::clearChoices()
{
    m_chosenTrackers.clear();
    m_chosenKinds.clear();
}

} // namespace daybook
