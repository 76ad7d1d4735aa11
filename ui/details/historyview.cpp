#include "ui/details/historyview.h"

#include "models/entry/fieldtext.h"
#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/flowlayout.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/entrytext.h"
#include "ui/widgets/wrappingtreeview.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QStandardItemModel>
#include <QToolTip>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the name of the icon for \p reason, and its description.
std::pair<QLatin1StringView, QString> describeRevisionReason(RevisionReason reason)
{
    using enum RevisionReason;
    switch (reason) {
    case Edited: return {"edit"_L1, HistoryView::tr("Edited on this device")};
    case Deleted: return {"delete"_L1, HistoryView::tr("Deleted on this device")};
    case Merged: return {"sync-now"_L1, HistoryView::tr("Merged with a change from another device")};
    case ChangedRemotely: return {"sync-now"_L1, HistoryView::tr("Changed on another device")};
    case AdjustedByServer: return {"sync-now"_L1, HistoryView::tr("Adjusted by the server")};
    case Discarded: return {"discard"_L1, HistoryView::tr("Discarded on this device")};
    case BulkInsertUndone: return {"delete"_L1, HistoryView::tr("Removed by undoing an import")};
    case ConflictResolved: break;
    }
    return {"conflict"_L1, HistoryView::tr("Replaced when resolving a conflict")};
}

} // namespace

HistoryView::HistoryView(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_model(new QStandardItemModel(this)),
      m_view(new WrappingTreeView),
      m_restoreButton(createIconButton("undo"_L1, tr("Restore"), tr("Restore the selected version"))),
      m_copyButton(createIconButton("copy"_L1, tr("Copy"), tr("Copy the selected version as text")))
{
    m_view->setObjectName(u"revisionView"_s);
    m_restoreButton->setObjectName(u"restoreButton"_s);
    m_copyButton->setObjectName(u"copyRevisionButton"_s);
    m_view->setModel(m_model);
    m_view->setRootIsDecorated(false);
    m_view->setAccessibleName(tr("Earlier versions"));
    m_view->setMinimumHeight(fontMetrics().height() * 5);
    auto *mainLayout = new QVBoxLayout(this);
    mainLayout->setContentsMargins(0, 0, 0, 0);
    auto *buttonLayout = new FlowLayout;
    for (QPushButton *button : {m_restoreButton, m_copyButton})
        buttonLayout->addWidget(button);
    mainLayout->addWidget(m_view, 1);
    mainLayout->addLayout(buttonLayout);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &HistoryView::updateControls);
    connect(m_restoreButton, &QPushButton::clicked, this, [this] {
        if (const Revision *revision = selectedRevision())
            Q_EMIT restoreRequested(Revision(*revision)); // The receiver can replace m_revisions.
    });
    connect(m_copyButton, &QPushButton::clicked, this, [this] {
        const Revision *revision = selectedRevision();
        if (revision == nullptr)
            return;
        QGuiApplication::clipboard()->setText(
            recordText(m_current.collection, revision->fields, m_trackers, locale()));
        QToolTip::showText(m_copyButton->mapToGlobal(m_copyButton->rect().bottomLeft()), tr("Copied"),
                           m_copyButton);
    });
    updateControls();
}

void HistoryView::setRevisions(const QList<Revision> &revisions, const Record &current,
                               const TrackerList &trackers)
{
    m_current = current;
    if (std::exchange(m_trackers, trackers) != trackers || revisions != m_revisions) {
        const Revision *previous = selectedRevision();
        const qsizetype row = previous == nullptr ? -1 : revisions.indexOf(*previous);
        m_revisions = revisions;
        populate();
        m_view->setCurrentIndex(m_model->index(static_cast<int>(row), 0));
    }
    updateControls();
}

void HistoryView::setRestoreEnabled(bool enabled)
{
    m_isRestoreEnabled = enabled;
    updateControls();
}

void HistoryView::populate()
{
    m_model->clear();
    const Instant now = m_clock.now();
    for (const Revision &revision : std::as_const(m_revisions)) {
        const auto [icon, reason] = describeRevisionReason(revision.reason);
        const QString heading = tr("%1 (%2)").arg(reason, timeText(revision.replacedAt, now));
        auto *item = new QStandardItem(
            themedIcon(icon, Severity::Muted),
            heading + QLatin1Char('\n') +
                noteExcerpt(recordText(m_current.collection, revision.fields, m_trackers, locale()))
                    .replace(QLatin1Char('\n'), u" · "_s));
        item->setEditable(false);
        m_model->appendRow(item);
    }
}

const Revision *HistoryView::selectedRevision() const
{
    const QModelIndex current = m_view->currentIndex();
    return current.isValid() ? &m_revisions.at(current.row()) : nullptr;
}

void HistoryView::updateControls()
{
    const Revision *revision = selectedRevision();
    // Restoring does not change fields that the collection does not describe.
    m_restoreButton->setEnabled(m_isRestoreEnabled && revision != nullptr &&
                                m_current.collection.withUnknownFields(revision->fields, m_current.fields) !=
                                    m_current.fields);
    m_copyButton->setEnabled(revision != nullptr);
}

} // namespace daybook
