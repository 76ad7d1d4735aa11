#include "ui/entries/selectionsummary.h"

#include "models/figures/numbertext.h"
#include "models/tracker/trackerview.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/entries/entrytableview.h"

namespace daybook {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

/// Takes a few milliseconds to read.
constexpr qsizetype entriesPerBatch = 200;
constexpr qsizetype entriesPerProgressStep = 50 * entriesPerBatch;
constexpr QStringView summarySeparator = u"  ·  ";

} // namespace

SelectionSummary::SelectionSummary(const EntryTableView &table, QWidget *parent)
    : ElidedLabel(parent),
      m_table(table)
{
    setObjectName(u"selectionSummary"_s);
    setTextFormat(Qt::PlainText);
    setForegroundRole(QPalette::PlaceholderText);
    m_checkTimer.setSingleShot(true);
    m_checkTimer.setInterval(50ms);
    connect(&m_checkTimer, &QTimer::timeout, this, &SelectionSummary::checkSelection);
    connect(&m_batchTimer, &QTimer::timeout, this, &SelectionSummary::readBatch);
    connect(&table, &EntryTableView::selectionChangedOrUpdated, this, [this] {
        if (!m_checkTimer.isActive())
            m_checkTimer.start();
    });
}

void SelectionSummary::setSearchTotals(const SearchTotals &totals)
{
    m_searchTotals = totals;
    if (m_ids.isEmpty())
        showSummary(false);
}

void SelectionSummary::checkSelection()
{
    QList<RecordId> ids = m_table.selectedIds();
    if (ids.size() < 2)
        ids.clear();
    const bool isSameSelection = std::exchange(m_ids, ids) == ids;
    // Restarting for each change would never finish during a long sync.
    m_isOutdated = isSameSelection && m_batchTimer.isActive();
    if (m_isOutdated)
        return;
    if (!isSameSelection)
        showSummary(false);
    m_readCount = 0;
    m_leftOutCount = 0;
    m_suspectCount = 0;
    m_tracker.reset();
    m_batchTimer.stop();
    if (!ids.isEmpty())
        m_batchTimer.start();
}

void SelectionSummary::readBatch()
{
    const EntryTableModel *model = m_table.entryModel();
    const auto entries = model ? model->readEntries(m_ids.mid(m_readCount, entriesPerBatch)) : QList<Entry>();
    const bool hasTotals = entries && addEntries(*entries) && m_tracker;
    m_readCount += entriesPerBatch;
    if (hasTotals && m_readCount < m_ids.size()) {
        if (!m_showsTotals && m_readCount % entriesPerProgressStep == 0)
            setText(tr("%L1 selected").arg(m_ids.size()) + summarySeparator.toString() +
                    tr("Calculating… %L1%").arg(100 * m_readCount / m_ids.size()));
        return;
    }
    m_batchTimer.stop();
    showSummary(hasTotals);
    if (m_isOutdated)
        m_checkTimer.start();
}

/// Adds the values of \p entries to m_totals. Returns false if an entry belongs to another tracker.
bool SelectionSummary::addEntries(const QList<Entry> &entries)
{
    if (entries.isEmpty())
        return true;
    if (!m_tracker) {
        m_tracker = m_table.entryModel()->columns().trackers().forId(entries.first().fields.trackerId);
        m_totals = QList<FieldTotal>(m_tracker->visibleFields().size());
    }
    const QList<TrackerField> fields = m_tracker->visibleFields();
    for (const Entry &entry : entries) {
        if (entry.fields.trackerId != m_tracker->id)
            return false;
        for (qsizetype i = 0; i < fields.size(); ++i) {
            const auto value = entry.fields.value(fields[i].key);
            if (m_table.entryModel()->isSuspect(entry.id, fields[i].key))
                ++m_suspectCount;
            else if (const auto number = fields[i].toDisplay(value))
                m_totals[i] = {m_totals[i].sum + *number, m_totals[i].count + 1};
            else if (value)
                ++m_leftOutCount;
        }
    }
    return true;
}

void SelectionSummary::showSummary(bool hasTotals)
{
    m_showsTotals = hasTotals;
    QStringList parts;
    if (!m_ids.isEmpty())
        parts += tr("%L1 selected").arg(m_ids.size());
    else if (m_searchTotals.count > 0)
        parts = m_searchTotals.texts(locale());
    if (hasTotals && std::ranges::any_of(m_totals, [](const FieldTotal &total) { return total.count > 0; })) {
        const QList<TrackerField> fields = m_tracker->visibleFields();
        QStringList sums(fields.size());
        QStringList means(fields.size());
        for (qsizetype i = 0; i < fields.size(); ++i) {
            if (m_totals[i].count == 0)
                continue;
            sums[i] = formatExact(fields[i], m_totals[i].sum, locale());
            means[i] = formatRounded(fields[i], m_totals[i].sum / Rational(m_totals[i].count), locale());
        }
        parts += tr("Sum %1").arg(joinValues(fields, sums, locale()));
        // The label elides its end, so the more useful figure comes first.
        parts.insert(TrackerView(*m_tracker).kind == TrackerKind::Amount ? 2 : 1,
                     tr("Mean %1").arg(joinValues(fields, means, locale())));
    }
    if (hasTotals && m_leftOutCount > 0)
        parts += tr("%Ln value(s) in other units left out", nullptr, m_leftOutCount);
    if (hasTotals && m_suspectCount > 0)
        parts += tr("%Ln suspect value(s) left out", nullptr, m_suspectCount);
    setText(parts.join(summarySeparator));
    setToolTip(plainToolTip(parts.join(u'\n')));
}

} // namespace daybook
