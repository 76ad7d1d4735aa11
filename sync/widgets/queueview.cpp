#include "sync/widgets/queueview.h"

#include "sync/internal/texts/attempttext.h"
#include "sync/internal/widgets/widgetutils.h"
#include "sync/widgets/inspectortable.h"

#include <QAction>
#include <QBoxLayout>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QTimer>

namespace daybook {

using namespace Qt::StringLiterals;

QueueView::QueueView(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_model(clock),
      m_stateFilter(new QComboBox),
      m_counts(createElidedLabel(u"queueCountsLabel"_s)),
      m_retryButton(
          createIconButton("sync-now"_L1, tr("Retry"), tr("Send the selected operation again now"))),
      m_discardButton(
          createIconButton("discard"_L1, tr("Discard…"),
                           tr("Discard all unsynced changes of the selected operation’s record"))),
      m_table(new InspectorTable(m_model, tr("No operations"), this)),
      m_error(createElidedLabel(u"queueErrorLabel"_s))
{
    setupUi();
    updateButtons();
    connect(m_stateFilter, &QComboBox::currentIndexChanged, this, [this](int index) {
        if (index > 0)
            m_request.state = allOperationStates.at(static_cast<size_t>(index) - 1);
        else
            m_request.state.reset();
        m_request.limit = QueueRequest::pageSize;
        Q_EMIT requestChanged();
    });
    // QTreeView calls QAbstractItemModel::fetchMore() after every layout change, which would load all rows.
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this, [this](int value) {
        if (value < m_table->verticalScrollBar()->maximum() || !std::exchange(m_hasMore, false))
            return;
        m_request.limit += QueueRequest::pageSize;
        Q_EMIT requestChanged();
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &QueueView::updateButtons);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &QueueView::updateError);
    connect(m_table, &InspectorTable::rowSelected, this, [this](int row) {
        m_model.setRelatedIds({});
        Q_EMIT operationSelected(m_model.operationAt(row));
    });
    connect(m_retryButton, &QPushButton::clicked, this,
            [this] { Q_EMIT retryRequested(selectedOperation().value().recordId); });
    connect(m_discardButton, &QPushButton::clicked, this,
            [this] { Q_EMIT discardRequested(selectedOperation().value().recordId); });

    auto *countdown = new QTimer(this);
    countdown->callOnTimeout(m_table->viewport(), qOverload<>(&QWidget::update));
    countdown->start(std::chrono::seconds(1));
}

void QueueView::setupUi()
{
    m_stateFilter->setObjectName(u"stateFilter"_s);
    m_stateFilter->setAccessibleName(tr("State"));
    m_stateFilter->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_stateFilter->setMinimumContentsLength(12);
    m_stateFilter->addItem(tr("All States"));
    for (const OperationState state : allOperationStates) {
        if (isUnfinished(state))
            m_stateFilter->addItem(operationStateText(state));
    }
    m_counts->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_retryButton->setObjectName(u"retryOperationButton"_s);
    m_discardButton->setObjectName(u"discardOperationButton"_s);
    m_table->setObjectName(u"queueTable"_s);
    m_table->setAccessibleName(tr("Queue"));

    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    const auto addCopyAction = [this](const QString &text, auto member) {
        m_table->addAction(text, this, [this, member] {
            if (const auto operation = selectedOperation())
                QGuiApplication::clipboard()->setText(((*operation).*member).toString());
        });
    };
    addCopyAction(tr("Copy Idempotency Key"), &Operation::id);
    addCopyAction(tr("Copy Record ID"), &Operation::recordId);

    auto *row = new QHBoxLayout;
    row->addWidget(m_stateFilter);
    row->addWidget(m_counts, 1);
    row->addWidget(m_retryButton);
    row->addWidget(m_discardButton);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(row);
    column->addWidget(m_table);
    column->addWidget(m_error);
    m_error->hide();
    setFocusProxy(m_table);
    setTabOrder(m_discardButton, m_table);
}

void QueueView::setOperations(const QList<Operation> &operations, bool hasMore)
{
    m_model.setOperations(operations);
    m_hasMore = hasMore;
    if (std::exchange(m_isRecordRequested, false))
        m_table->scrollToRelated();
    updateButtons();
    updateError();
}

void QueueView::setServiceError(const QString &detail)
{
    m_serviceError = detail;
    updateError();
}

void QueueView::setSummary(const QueueSummary &summary)
{
    const std::array counts = {summary.pending,         summary.sending,  summary.retryWaiting,
                               summary.permanentFailed, summary.conflict, summary.quarantined};
    QStringList texts;
    for (size_t i = 0; i < counts.size(); ++i) {
        if (counts.at(i) > 0)
            texts << tr("%1: %L2").arg(operationStateText(allOperationStates.at(i))).arg(counts.at(i));
    }
    m_counts->setText(texts.isEmpty() ? tr("The queue is empty.") : texts.join(u" · "_s));
    m_counts->setToolTip(texts.join(u'\n'));
}

void QueueView::highlight(const QSet<QUuid> &ids, const std::optional<RecordId> &record)
{
    m_table->highlight(ids);
    m_isRecordRequested = std::exchange(m_request.record, record) != record;
    if (m_isRecordRequested)
        Q_EMIT requestChanged();
}

void QueueView::reset()
{
    m_stateFilter->setCurrentIndex(0);
    m_request = {};
    m_serviceError.clear();
    setOperations({}, false);
}

std::optional<Operation> QueueView::selectedOperation() const
{
    const int row = m_table->selectedRow();
    return row < 0 ? std::nullopt : std::optional(m_model.operationAt(row));
}

void QueueView::updateButtons()
{
    using enum OperationState;
    const auto operation = selectedOperation();
    const OperationState state = operation ? operation->state : Done;
    m_retryButton->setEnabled(state == Pending || state == RetryWaiting || state == PermanentFailed);
    m_discardButton->setEnabled(isUnfinished(state) && state != Conflict && !operation->cancelRequested);
}

void QueueView::updateError()
{
    const auto operation = selectedOperation();
    const bool hasOwnError =
        operation && isUnfinished(operation->state) && !operation->lastErrorDetail.isEmpty();
    const QString detail = hasOwnError ? operation->lastErrorDetail : m_serviceError;
    m_error->setText(detail);
    m_error->setToolTip(plainToolTip(detail));
    m_error->setVisible(!detail.isEmpty());
}

} // namespace daybook
