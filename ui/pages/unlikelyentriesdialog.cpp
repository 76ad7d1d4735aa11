#include "ui/pages/unlikelyentriesdialog.h"

#include "models/calendar/datetimeformat.h"
#include "ui/trackers/unitcorrectiondialog.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/screenfitter.h"

#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>

namespace daybook {

using namespace Qt::StringLiterals;

UnlikelyEntriesDialog::UnlikelyEntriesDialog(const Tracker &tracker, const QList<UnlikelyEntry> &entries,
                                             QWidget *parent)
    : TrackerDialog(tr("Unlikely Entries"), tr("&Keep"), parent),
      m_entries(entries),
      m_list(new QTreeWidget)
{
    m_list->setObjectName(u"unlikelyEntryList"_s);
    m_list->setAccessibleName(windowTitle());
    m_list->setHeaderLabels({tr("Time"), tr("Description")});
    m_list->setRootIsDecorated(false);
    m_list->setAllColumnsShowFocus(true);
    m_list->setUniformRowHeights(true);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    for (const auto &[entry, value] : entries) {
        auto *item = new QTreeWidgetItem(
            m_list, {dateTimeText(entry.fields.recordedAt, locale()), value.question(locale())});
        item->setToolTip(1, plainToolTip(item->text(1)));
        item->setSizeHint(1, {0, fontMetrics().height() * 7 / 4});
    }
    m_list->resizeColumnToContents(0);
    m_list->setColumnWidth(0, m_list->columnWidth(0) + fontMetrics().height());
    addWidget(createWrappingLabel(tr("Select entries, and correct them or keep them as they are.")));
    addWidget(m_list, 1);
    auto *editButton = new QPushButton(tr("C&orrect…"), this);
    editButton->setObjectName(u"correctEntryButton"_s);
    auto *unitButton = new QPushButton(tr("Correct the &Unit…"), this);
    unitButton->setObjectName(u"correctUnitButton"_s);
    addExtraButton(unitButton);
    addExtraButton(editButton);
    resize((QSize(44, 20) * fontMetrics().height()).boundedTo(availableClientArea(*this).size()));

    connect(m_list, &QTreeWidget::itemSelectionChanged, this, [this, tracker, editButton, unitButton] {
        const QList<Entry> selected = selectedEntries();
        acceptButton().setEnabled(!selected.isEmpty());
        editButton->setEnabled(selected.size() == 1);
        unitButton->setEnabled(UnitCorrectionDialog::canCorrect(tracker, selected));
    });
    connect(m_list, &QTreeWidget::doubleClicked, editButton, &QPushButton::click);
    connect(editButton, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT editRequested(selectedEntries().constFirst().id);
    });
    connect(unitButton, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT unitCorrectionRequested(selectedEntries());
    });
    connect(this, &TrackerDialog::submitted, this, [this] {
        QList<RecordId> ids;
        for (const Entry &entry : selectedEntries())
            ids += entry.id;
        accept();
        Q_EMIT keepRequested(ids);
    });
    m_list->selectAll();
    m_list->setFocus();
}

QList<Entry> UnlikelyEntriesDialog::selectedEntries() const
{
    QList<Entry> selected;
    for (const QModelIndex &index : m_list->selectionModel()->selectedRows())
        selected += m_entries.at(index.row()).entry;
    return selected;
}

} // namespace daybook
