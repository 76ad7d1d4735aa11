#include "ui/entries/recentlydeleteddialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/placeholderlabel.h"
#include "ui/widgets/controls.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QHash>
#include <QHeaderView>
#include <QPushButton>
#include <QTableView>

namespace daybook {

using namespace Qt::StringLiterals;

QList<RecentlyDeletedDialog::Group> RecentlyDeletedDialog::groupByTracker(const QList<DeletedRecord> &entries)
{
    QStringList ids;
    QHash<QString, QList<DeletedRecord>> byTracker;
    for (const DeletedRecord &entry : entries) {
        const auto id = entry.revision.fields.get<QString>(u"tracker"_s);
        QList<DeletedRecord> &members = byTracker[id];
        if (members.isEmpty())
            ids += id;
        members += entry;
    }
    QList<Group> groups{Group{{}, makeLargeList(entries)}};
    for (const QString &id : std::as_const(ids))
        groups += Group{RecordId::fromString(id).value_or(RecordId()), makeLargeList(byTracker.take(id))};
    return groups;
}

RecentlyDeletedDialog::RecentlyDeletedDialog(QWidget *parent)
    : QDialog(parent),
      m_model(new DeletedEntryModel(this)),
      m_filter(new QComboBox),
      m_view(new QTableView),
      m_message(new InlineMessage)
{
    setWindowTitle(tr("Recently Deleted"));
    QLabel *hint = createWrappingLabel(tr("Deleted entries are kept on this device for 30 days. If an entry "
                                          "is missing, restore it on the device that has deleted it."));
    m_filter->setAccessibleName(tr("Tracker"));
    m_filter->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_filter->setMinimumContentsLength(16);
    m_view->setAccessibleName(windowTitle());
    m_view->setModel(m_model);
    m_view->setShowGrid(false);
    m_view->setWordWrap(false);
    m_view->setTabKeyNavigation(false);
    m_view->verticalHeader()->hide();
    QHeaderView *titles = m_view->horizontalHeader();
    titles->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    titles->setSectionsClickable(false);
    titles->setStretchLastSection(true);
    titles->setResizeContentsPrecision(50);
    // With the view's selection model, the header would examine every selected row while it paints.
    titles->setSelectionModel(new QItemSelectionModel(m_model, titles));
    m_view->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_view->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_placeholder = new PlaceholderLabel(tr("Loading…"), m_view);

    // In Qt 6.4, Tab skips buttons that are added to a button box out of order.
    auto *buttons = new QDialogButtonBox;
    QPushButton *selectAllButton = buttons->addButton(tr("Select &All"), QDialogButtonBox::ResetRole);
    selectAllButton->setObjectName(u"selectAllButton"_s);
    QPushButton *restoreButton = buttons->addButton(tr("&Restore"), QDialogButtonBox::AcceptRole);
    restoreButton->setObjectName(u"restoreButton"_s);
    restoreButton->setEnabled(false);
    buttons->addButton(QDialogButtonBox::Close);

    auto *column = new QVBoxLayout(this);
    auto *header = new QHBoxLayout;
    column->addLayout(header);
    header->addWidget(hint, 1);
    header->addWidget(m_filter);
    column->addWidget(m_view, 1);
    column->addWidget(m_message);
    column->addWidget(buttons);
    restoreButton->setDefault(true);
    resize(fontMetrics().averageCharWidth() * 115, fontMetrics().height() * 26);
    m_view->setFocus();

    connect(m_filter, &QComboBox::activated, this, &RecentlyDeletedDialog::applyFilter);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this, restoreButton] { restoreButton->setEnabled(m_view->selectionModel()->hasSelection()); });
    connect(selectAllButton, &QPushButton::clicked, m_view, &QTableView::selectAll);
    connect(buttons, &QDialogButtonBox::accepted, this, &RecentlyDeletedDialog::restoreSelection);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void RecentlyDeletedDialog::setEntries(const QList<Group> &groups, const TrackerList &trackers)
{
    const bool isFirstList = m_filter->count() == 0;
    m_groups = groups;
    m_trackers = trackers;
    m_placeholder->setText(tr("No deleted entries"));
    const QVariant chosen = m_filter->currentData();
    m_filter->clear();
    m_filter->addItem(tr("All Trackers"));
    for (qsizetype i = 1; i < groups.size(); ++i)
        m_filter->addItem(trackers.forId(groups[i].trackerId).title(), groups[i].trackerId.toString());
    m_filter->setCurrentIndex(std::max(m_filter->findData(chosen), 0));
    applyFilter();
    if (isFirstList) // After a restore, a double click must not restore the next entry too.
        m_view->selectionModel()->setCurrentIndex(m_model->index(0, 0),
                                                  QItemSelectionModel::Select | QItemSelectionModel::Rows);
}

void RecentlyDeletedDialog::showStatus(const QString &text) { m_message->showSuccess(text); }

void RecentlyDeletedDialog::showError(const QString &text)
{
    m_placeholder->clear();
    m_message->showError(text);
}

void RecentlyDeletedDialog::applyFilter()
{
    m_view->clearSelection(); // A model reset does not emit selectionChanged().
    m_model->setEntries(m_groups.at(m_filter->currentIndex()).entries, m_trackers);
    for (int column = 0; column < DeletedEntryModel::DetailsColumn; ++column) {
        m_view->resizeColumnToContents(column);
        m_view->setColumnWidth(column, m_view->columnWidth(column) + fontMetrics().height());
    }
}

void RecentlyDeletedDialog::restoreSelection()
{
    QList<RecordId> ids;
    const QItemSelection selection = m_view->selectionModel()->selection();
    for (const QItemSelectionRange &range : selection) { // selectedRows() is slow for many rows.
        for (int row = range.top(); row <= range.bottom(); ++row)
            ids += m_model->idAt(row);
    }
    m_view->setFocus();
    m_view->clearSelection();
    m_message->showSuccess(tr("Restoring…"));
    Q_EMIT restoreRequested(ids);
}

} // namespace daybook
