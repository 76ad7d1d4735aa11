#include "sync/widgets/trafficview.h"

#include "sync/internal/widgets/savefiledialog.h"
#include "sync/internal/widgets/widgetutils.h"
#include "sync/widgets/inspectortable.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QCoreApplication>
#include <QFontDatabase>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QSplitter>

namespace daybook {

using namespace Qt::StringLiterals;

TrafficView::TrafficView(QWidget *parent)
    : QWidget(parent),
      m_table(new InspectorTable(m_model, tr("No requests"))),
      m_details(new QPlainTextEdit),
      m_detailsButton(createIconButton("search"_L1, tr("Details"),
                                       tr("Show the headers and bodies of the selected request"))),
      m_includeValues(new QCheckBox(tr("Export values and notes"))),
      m_filter(new QLineEdit)
{
    setupUi();
    QScrollBar *bar = m_table->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { m_isFollowing = value == bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int maximum) {
        if (m_isFollowing || bar->value() >= maximum) {
            bar->setValue(maximum);
            m_isFollowing = true;
        }
    });
    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_model.setFilter(text);
        updateDetails();
    });
    connect(m_table, &InspectorTable::rowSelected, this, [this](int row) {
        const RequestPurpose purpose = m_model.exchangeAt(row).purpose;
        QSet<QUuid> operations; // The other attempts of these operations are related too.
        for (const OperationId &id : purpose.operations)
            operations.insert(id.uuid());
        m_model.setRelatedIds(operations);
        Q_EMIT requestSelected(purpose);
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &TrafficView::updateDetails);
    connect(m_table, &QTreeView::activated, this, [this] { m_detailsButton->setChecked(true); });
    connect(m_detailsButton, &QPushButton::toggled, this, [this](bool checked) {
        m_details->setVisible(checked);
        updateDetails();
    });
    // The table shrinks after this signal, so the scrolling is queued.
    connect(
        m_detailsButton, &QPushButton::toggled, this,
        [this] { m_table->scrollTo(m_model.index(m_table->selectedRow(), 0)); }, Qt::QueuedConnection);
}

// The table outlives the members, and changes its scroll bar when the model is destroyed.
TrafficView::~TrafficView() { m_table->verticalScrollBar()->disconnect(this); }

void TrafficView::setupUi()
{
    m_table->setObjectName(u"trafficTable"_s);
    m_table->setAccessibleName(tr("Traffic"));
    m_details->setObjectName(u"trafficDetails"_s);
    m_details->setAccessibleName(tr("Headers and bodies"));
    m_details->setPlaceholderText(tr("Select a request."));
    m_details->setReadOnly(true);
    m_details->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_details->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_detailsButton->setObjectName(u"trafficDetailsButton"_s);
    m_detailsButton->setCheckable(true);
    m_includeValues->setObjectName(u"includeValuesCheckBox"_s);
    m_includeValues->setToolTip(tr("Tokens and passwords are never exported."));
    m_filter->setObjectName(u"trafficFilter"_s);
    m_filter->setAccessibleName(tr("Filter"));
    m_filter->setPlaceholderText(tr("Filter"));
    m_filter->setToolTip(tr("Show only requests with this method, resource, key, status or fault"));
    m_filter->setClearButtonEnabled(true);
    QPushButton *clearButton = createIconButton("delete"_L1, tr("Clear"), tr("Clear the list of requests"));
    clearButton->setObjectName(u"clearTrafficButton"_s);
    connect(clearButton, &QPushButton::clicked, this, &TrafficView::clearRequested);
    QPushButton *exportButton =
        createIconButton("save-report"_L1, tr("Export…"), tr("Save all requests as an HTTP Archive (HAR)"));
    exportButton->setObjectName(u"exportTrafficButton"_s);
    connect(exportButton, &QPushButton::clicked, this, &TrafficView::chooseExportFile);

    auto *splitter = new QSplitter(Qt::Vertical);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_table);
    splitter->addWidget(m_details);
    splitter->setSizes({1000, 1000});
    m_details->hide();
    auto *row = new QHBoxLayout;
    row->addWidget(m_detailsButton);
    row->addWidget(clearButton);
    row->addWidget(m_filter, 1);
    row->addWidget(m_includeValues);
    row->addWidget(exportButton);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 4, 0, 0);
    column->addWidget(splitter);
    column->addLayout(row);
}

void TrafficView::setExchanges(const QList<HttpExchange> &exchanges)
{
    m_model.setExchanges(exchanges);
    const qint64 lastNumber = exchanges.isEmpty() ? 0 : exchanges.last().number;
    if (std::exchange(m_lastNumber, lastNumber) != lastNumber && m_isFollowing)
        m_table->scrollToBottom();
    updateDetails();
}

void TrafficView::highlight(const QSet<QUuid> &ids)
{
    const QScopedValueRollback following(m_isFollowing); // The user has not scrolled.
    m_table->highlight(ids);
}

void TrafficView::reset()
{
    setExchanges({});
    m_filter->setText({});
    m_includeValues->setChecked(false);
}

/// Replaces the text only if it has changed, which preserves the scroll position.
void TrafficView::updateDetails()
{
    const int row = m_details->isHidden() ? -1 : m_table->selectedRow();
    std::pair<qint64, bool> shown(0, false);
    if (row >= 0)
        shown = {m_model.exchangeAt(row).number, m_model.exchangeAt(row).duration.has_value()};
    if (std::exchange(m_shownExchange, shown) != shown)
        m_details->setPlainText(row < 0 ? QString() : m_model.detailsText(row));
}

void TrafficView::chooseExportFile()
{
    const HarContent content = m_includeValues->isChecked() ? HarContent::Complete : HarContent::ProtocolOnly;
    openSaveFileDialog(this, tr("Export Traffic"), {tr("HTTP Archives (*.har)")},
                       QCoreApplication::applicationName() + u"-traffic"_s,
                       [this, content](const QString &path) { Q_EMIT exportRequested(path, content); });
}

} // namespace daybook
