#include "ui/entries/unsyncedrecordlist.h"

#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/entrytext.h"

#include <DaybookSync/SyncBadge>

#include <QKeyEvent>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

bool matchesSyncFilter(const SyncStatus &status, const EntryFilter &filter)
{
    switch (filter.sync) {
    case EntryFilter::Sync::All: return false;
    case EntryFilter::Sync::NotSynced: return isUnsynced(status.state);
    case EntryFilter::Sync::Conflicts: return status.state == SyncState::Conflict;
    case EntryFilter::Sync::NeedsAttention: break;
    }
    return status.state == SyncState::NeedsAttention &&
           filter.errorCode.value_or(status.errorCode) == status.errorCode;
}

} // namespace

UnsyncedRecordList::UnsyncedRecordList(const Clock &clock, QWidget *parent)
    : QListWidget(parent),
      m_clock(clock)
{
    setObjectName(u"unsyncedRecordList"_s);
    setAccessibleName(tr("Trackers and settings"));
    setFrameShape(NoFrame);
    const int iconExtent = style()->pixelMetric(QStyle::PM_SmallIconSize);
    setIconSize({iconExtent, iconExtent});
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(this, &QListWidget::doubleClicked, this, &UnsyncedRecordList::openRequested);
    hide();
}

void UnsyncedRecordList::setRecords(const QList<Record> &records, const TrackerList &trackers,
                                    const EntryFilter &filter, const SyncBlocker &blocker)
{
    const int rowHeight = fontMetrics().height() * 7 / 4;
    QList<RecordId> ids;
    int problemCount = 0;
    for (const Record &record : records) {
        if (!matchesSyncFilter(record.sync, filter))
            continue;
        ids.append(record.id);
        QListWidgetItem *row = item(rowOf(record.id));
        if (!row) {
            row = new QListWidgetItem(this);
            row->setData(Qt::UserRole, QVariant::fromValue(record.id));
        }
        const QString description = badgeToolTip(record.sync, m_clock.now(), blocker);
        row->setIcon(badgeIcon(record.sync.state));
        row->setText(u"%1 · %2"_s.arg(recordTitle(record, trackers), badgeLabel(record.sync.state)));
        row->setToolTip(plainToolTip(description));
        row->setData(Qt::AccessibleDescriptionRole, description);
        row->setSizeHint({0, rowHeight});
        if (record.sync.state == SyncState::NeedsAttention || record.sync.state == SyncState::Conflict)
            model()->moveRow({}, rowOf(record.id), {}, problemCount++);
    }
    for (int row = count() - 1; row >= 0; --row) {
        if (ids.contains(item(row)->data(Qt::UserRole).value<RecordId>()))
            continue;
        if (item(row)->isSelected())
            selectionModel()->clear(); // Otherwise the view would select another record.
        delete item(row);
    }
    constexpr int maxVisibleRows = 3;
    setFixedHeight(std::min(count(), maxVisibleRows) * rowHeight);
    setHidden(count() == 0);
}

std::optional<RecordId> UnsyncedRecordList::selectedId() const
{
    const QListWidgetItem *selected = selectedItems().value(0);
    return selected ? std::optional(selected->data(Qt::UserRole).value<RecordId>()) : std::nullopt;
}

void UnsyncedRecordList::select(const RecordId &id)
{
    setCurrentRow(rowOf(id), QItemSelectionModel::ClearAndSelect);
}

void UnsyncedRecordList::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        setCurrentRow(currentRow(), QItemSelectionModel::ClearAndSelect);
        Q_EMIT openRequested();
    } else {
        QListWidget::keyPressEvent(event);
    }
}

int UnsyncedRecordList::rowOf(const RecordId &id) const
{
    for (int row = 0; row < count(); ++row) {
        if (item(row)->data(Qt::UserRole).value<RecordId>() == id)
            return row;
    }
    return -1;
}

} // namespace daybook
