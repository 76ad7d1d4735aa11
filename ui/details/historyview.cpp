#include "ui/details/historyview.h"

#include "ui/presentation/entrytext.h"
#include "ui/presentation/themedicon.h"
#include "ui/presentation/timetext.h"
#include "ui/widgets/flowlayout.h"
#include "ui/widgets/widgetutils.h"
#include "ui/widgets/wrappingtreeview.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QStandardItemModel>
#include <QToolTip>
#include <QVBoxLayout>

namespace daybook {

namespace {

QString reasonText(HistoryReason reason)
{
    switch (reason) {
    case HistoryReason::Edited: return PastView::tr("Until edited here");
    case HistoryReason::Deleted: return PastView::tr("Until deleted here");
    case HistoryReason::Merged: return PastView::tr("Until merged with a change from elsewhere");
    case HistoryReason::ChangedRemotely: return PastView::tr("Until changed elsewhere");
    case HistoryReason::Discarded: return PastView::tr("Until discarded here");
    case HistoryReason::Decided: break;
    }
    return PastView::tr("Not kept in a conflict");
}

QLatin1StringView reasonIcon(HistoryReason reason)
{
    switch (reason) {
    case HistoryReason::Edited: return QLatin1StringView("edit");
    case HistoryReason::Deleted: return QLatin1StringView("delete");
    case HistoryReason::Merged:
    case HistoryReason::ChangedRemotely: return QLatin1StringView("sync-now");
    case HistoryReason::Discarded: return QLatin1StringView("discard");
    case HistoryReason::Decided: break;
    }
    return QLatin1StringView("conflict");
}

} // namespace

PastView::PastView(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_model(new QStandardItemModel(this)),
      m_list(new AttemptView),
      m_putBack(glyphButton(QLatin1StringView("undo"), tr("Put this back"),
                            tr("Make the entry again what is selected; that can be undone"))),
      m_copy(glyphButton(QLatin1StringView("copy"), tr("Copy text"), tr("Copy what is selected")))
{
    m_list->setObjectName(QStringLiteral("revisionView"));
    m_putBack->setObjectName(QStringLiteral("restoreButton"));
    m_copy->setObjectName(QStringLiteral("copyRevisionButton"));
    m_list->setModel(m_model);
    m_list->setRootIsDecorated(false);
    m_list->setAccessibleName(tr("Earlier values"));
    m_list->setMinimumHeight(fontMetrics().height() * 5);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    auto *buttons = new FlowLayout;
    for (QPushButton *each : {m_putBack, m_copy})
        buttons->addWidget(each);
    column->addWidget(m_list, 1);
    column->addLayout(buttons);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &PastView::adapt);
    connect(m_putBack, &QPushButton::clicked, this, [this] {
        if (const PastEntry *past = selected())
            Q_EMIT putBackRequested(past->fields);
    });
    connect(m_copy, &QPushButton::clicked, this, [this] {
        const PastEntry *past = selected();
        if (past == nullptr)
            return;
        QGuiApplication::clipboard()->setText(entryText(past->fields, locale()));
        QToolTip::showText(m_copy->mapToGlobal(m_copy->rect().bottomLeft()), tr("Copied"), m_copy);
    });
    adapt();
}

void PastView::setPast(const QList<PastEntry> &past, const EntryFields &shown)
{
    m_shown = shown;
    if (past != m_past) {
        const PastEntry *before = selected();
        const qsizetype row = before == nullptr ? -1 : past.indexOf(*before);
        m_past = past;
        fill();
        m_list->setCurrentIndex(m_model->index(static_cast<int>(row), 0));
    }
    adapt();
}

void PastView::setMayPutBack(bool may)
{
    m_mayPutBack = may;
    adapt();
}

void PastView::fill()
{
    m_model->clear();
    const Instant now = m_clock.now();
    for (const PastEntry &past : std::as_const(m_past)) {
        const QString when = tr("%1, %2").arg(reasonText(past.reason), momentText(past.replacedAt, now));
        auto *item = new QStandardItem(
            glyph(reasonIcon(past.reason), Tone::Quiet),
            when + QLatin1Char('\n') +
                entryText(past.fields, locale()).replace(QLatin1Char('\n'), QStringLiteral(" · ")));
        item->setEditable(false);
        m_model->appendRow(item);
    }
}

const PastEntry *PastView::selected() const
{
    const QModelIndex current = m_list->currentIndex();
    return current.isValid() ? &m_past.at(current.row()) : nullptr;
}

void PastView::adapt()
{
    const PastEntry *past = selected();
    m_putBack->setEnabled(m_mayPutBack && past != nullptr && past->fields != m_shown);
    m_copy->setEnabled(past != nullptr);
}

} // namespace daybook
