#include "ui/pages/entrypage.h"

#include "sync/widgets/support/elidedlabel.h"
#include "sync/widgets/support/inlinemessage.h"
#include "sync/widgets/support/widgetutils.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/chart/trackerchart.h"
#include "ui/editor/entryform.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/overview/figuretiles.h"
#include "ui/pages/periodselector.h"
#include "ui/pages/trackernotice.h"
#include "ui/widgets/painting.h"

#include <DaybookSync/SyncBadgeDelegate>

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QPushButton>
#include <QSplitter>
#include <QToolButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

// These keys are stored in the settings file.
constexpr QLatin1StringView chartVisibleKey("chart-visible");
constexpr QLatin1StringView chartSizeKey("chart-size");

EntryFilter::Sync syncFilterOf(Destination::Page page)
{
    switch (page) {
    case Destination::Page::NotSynced: return EntryFilter::Sync::NotSynced;
    case Destination::Page::Errors: return EntryFilter::Sync::NeedsAttention;
    case Destination::Page::Conflicts: return EntryFilter::Sync::Conflicts;
    default: return EntryFilter::Sync::All;
    }
}

QPushButton *createHeaderButton(const char *name, const QString &text, QAction *action)
{
    auto *button = new QPushButton(text);
    button->setObjectName(QLatin1StringView(name));
    button->setToolTip(action->toolTip());
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

int preferredHeight(const QWidget &widget, int width)
{
    return widget.hasHeightForWidth() ? widget.heightForWidth(width) : widget.sizeHint().height();
}

} // namespace

EntryPage::EntryPage(const Clock &clock, const AccountState &state, const MainWindowActions &actions,
                     QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_state(state),
      m_actions(actions),
      m_title(new ElidedLabel),
      m_badgeButton(new QToolButton),
      m_periodSelector(new PeriodSelector(clock)),
      m_chartButton(createHeaderButton("chartButton", {}, actions.chart)),
      m_reportButton(createHeaderButton("reportButton", tr("Report…"), actions.report)),
      m_exportButton(createHeaderButton("exportButton", tr("Export…"), actions.exportEntries)),
      m_fieldBox(new QComboBox),
      m_notice(new TrackerNotice),
      m_form(new EntryForm(clock)),
      m_tiles(new FigureTiles),
      m_splitter(new QSplitter(Qt::Vertical)),
      m_chart(new TrackerChart),
      m_browser(new EntryBrowser(clock, state))
{
    setupUi();
    connectActions();
    connect(&state, &AccountState::trackersChanged, this, &EntryPage::updateTrackers);
    connect(&state, &AccountState::calendarChanged, m_periodSelector, &PeriodSelector::setCalendar);
    connect(&state, &AccountState::unsyncedRecordsChanged, this, &EntryPage::updateHeader);
    connect(m_periodSelector, &PeriodSelector::periodChanged, this, &EntryPage::applyPeriod);
    connect(m_fieldBox, &QComboBox::activated, this, &EntryPage::applyPeriod);
    connect(m_browser, &EntryBrowser::detailsRequested, m_notice, &TrackerNotice::setSelectedEntry);
    connect(m_badgeButton, &QToolButton::clicked, this, [this] {
        if (const auto record = unsyncedTrackerRecord())
            Q_EMIT trackerBadgeClicked(*record);
    });
    connect(m_form, &EntryForm::saveRequested, this,
            [this](const EntryFields &fields) { m_savedDay = m_state.calendar().dayOf(fields.recordedAt); });
    connect(m_chart, &TrackerChart::entryActivated, this, [this](const RecordId &id) {
        if (!m_hasRoomForBoth)
            setChartShown(false);
        m_browser->revealEntry(id);
    });
    connect(m_browser, &EntryBrowser::detailsRequested, m_chart, &TrackerChart::setSelectedEntry);
    connect(m_browser, &EntryBrowser::conflictsRequested, actions.pageAction(Destination::Page::Conflicts),
            &QAction::trigger);
    connect(m_browser, &EntryBrowser::detailsCloseRequested, actions.syncDetails, &QAction::trigger);
    connect(m_browser, &EntryBrowser::showAllRequested, this, [this] {
        if (isSyncPage())
            m_actions.pageAction(Destination::Page::AllEntries)->trigger();
        m_periodSelector->setPeriod({});
    });
}

void EntryPage::setupUi()
{
    m_title->setFont(scaledFont(font(), 1.6, QFont::Bold));
    m_title->setTextFormat(Qt::PlainText);
    m_title->setObjectName(u"pageTitle"_s);
    m_badgeButton->setObjectName(u"trackerBadgeButton"_s);
    m_badgeButton->setAutoRaise(true);
    m_fieldBox->setObjectName(u"fieldComboBox"_s);
    m_fieldBox->setAccessibleName(tr("Field for the figures and the chart"));
    m_fieldBox->setToolTip(m_fieldBox->accessibleName());
    m_fieldBox->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_notice->setObjectName(u"trackerNotice"_s);
    m_chartButton->setIcon(m_actions.chart->icon());
    m_chartButton->setAccessibleName(tr("Chart"));
    m_chartButton->setCheckable(true);

    auto *header = new QHBoxLayout;
    header->addWidget(m_title);
    header->addWidget(m_badgeButton);
    header->addStretch(1);
    header->addWidget(m_fieldBox);
    header->addWidget(m_periodSelector);
    header->addSpacing(fontMetrics().height() / 2);
    header->addWidget(m_chartButton);
    header->addWidget(m_reportButton);
    header->addWidget(m_exportButton);
    header->setSpacing(6);

    m_splitter->addWidget(m_chart);
    m_splitter->addWidget(m_browser);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setHandleWidth(6);
    m_splitter->setSizes({1000, 1000});

    auto *periodError = new InlineMessage;
    connect(m_periodSelector, &PeriodSelector::inputErrorChanged, periodError,
            [periodError](const QString &text) {
                if (text.isEmpty())
                    periodError->clear();
                else
                    periodError->showError(text);
            });

    auto *column = new QVBoxLayout(this);
    column->addLayout(header);
    column->addWidget(periodError);
    column->addWidget(m_form);
    column->addWidget(m_notice);
    column->addWidget(m_tiles);
    column->addWidget(m_splitter, 1);
}

void EntryPage::connectActions()
{
    connect(m_actions.previousPeriod, &QAction::triggered, this, [this] { m_periodSelector->shift(-1); });
    connect(m_actions.nextPeriod, &QAction::triggered, this, [this] { m_periodSelector->shift(1); });
    connect(m_actions.today, &QAction::triggered, m_periodSelector, &PeriodSelector::showToday);
    connect(m_actions.goToMonth, &QAction::triggered, m_periodSelector, &PeriodSelector::showMonthMenu);
    connect(m_actions.chart, &QAction::triggered, this, &EntryPage::setChartShown);
    connect(m_actions.syncDetails, &QAction::toggled, this, [this](bool visible) {
        m_browser->setDetailsVisible(visible);
        m_isChartReplacingTable = false;
        updateSections();
    });
}

void EntryPage::setDestination(const Destination &destination)
{
    m_destination = destination;
    m_tracker.reset();
    if (destination.page == Destination::Page::Tracker)
        m_tracker = m_state.trackers().forKey(destination.trackerKey);
    m_isChartReplacingTable = false;
    m_chart->clear();
    // Blank tiles reserve their space, so that the table does not move when the statistics arrive.
    m_tiles->setFigures(QList<Figure>(m_tracker ? 4 : 0));
    m_form->setTracker(m_tracker);
    m_notice->setTracker(m_tracker, m_state.trackers());
    m_fieldBox->clear();
    updateFieldBox();
    m_form->setHidden(isSyncPage());
    m_periodSelector->setHidden(isSyncPage());
    m_browser->resetSearch();
    m_browser->table().selectionModel()->clear();
    {
        const QSignalBlocker blocker(m_periodSelector);
        m_periodSelector->setPeriod(initialPeriod());
    }
    applyPeriod();
    updateSections();
}

void EntryPage::updateTrackers(const TrackerList &trackers)
{
    m_form->setTrackers(trackers);
    if (!m_tracker)
        return;
    m_tracker = trackers.forKey(m_tracker->key);
    m_form->setTracker(m_tracker);
    m_notice->setTracker(m_tracker, trackers);
    updateFieldBox();
    updateSections();
}

void EntryPage::updateFieldBox()
{
    const bool hasSeveralKinds = m_tracker && m_tracker->leadingFieldKeys().size() > 1;
    const QList<TrackerField> fields = hasSeveralKinds ? m_tracker->visibleFields() : QList<TrackerField>();
    const QVariant selected = m_fieldBox->currentData();
    m_fieldBox->clear();
    for (const TrackerField &field : fields)
        m_fieldBox->addItem(field.name, field.key);
    m_fieldBox->setCurrentIndex(std::max(m_fieldBox->findData(selected), 0));
    m_fieldBox->setVisible(hasSeveralKinds);
}

void EntryPage::setStatistics(const TrackerStatistics &statistics)
{
    if (!m_tracker || statistics.tracker.id() != m_tracker->id() || statistics.period != period())
        return;
    m_tiles->setFigures(summaryFigures(statistics));
    m_chart->setStatistics(statistics);
    m_notice->setStatistics(statistics);
    QSet<std::pair<RecordId, QString>> suspects;
    for (const auto &[reading, field, verdict] : statistics.irregularReadings) {
        if (verdict == MeterVerdict::Suspect)
            suspects.insert({reading.id, statistics.tracker.visibleFields().at(field).key});
    }
    m_browser->setSuspectReadings(suspects);
    updateSections(); // The figures determine the height of the tiles.
}

bool EntryPage::finishAdding(const RecordId &id)
{
    if (m_savedDay.isValid())
        m_periodSelector->showDay(std::exchange(m_savedDay, {}));
    m_form->clear();
    return m_browser->revealAddedEntry(id);
}

void EntryPage::focusFirstInput()
{
    if (isSyncPage())
        m_browser->focusList();
    else
        m_form->setFocus(Qt::ShortcutFocusReason);
}

void EntryPage::focusSearch()
{
    if (!m_hasRoomForBoth)
        setChartShown(false);
    m_browser->focusSearch();
}

const Period &EntryPage::period() const { return m_periodSelector->period(); }

void EntryPage::saveState(QVariantMap &state) const
{
    state.insert(m_browser->saveSplitterState());
    state[chartVisibleKey] = m_prefersChart;
    state[chartSizeKey] = m_splitter->saveState();
}

void EntryPage::restoreState(const QVariantMap &state)
{
    m_browser->restoreSplitterState(state);
    m_prefersChart = state.value(chartVisibleKey, true).toBool();
    m_splitter->restoreState(state.value(chartSizeKey).toByteArray());
    updateSections();
}

int EntryPage::heightForWidth(int width) const { return layout()->minimumHeightForWidth(width); }

void EntryPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    updateSections();
}

QString EntryPage::title() const
{
    switch (m_destination.page) {
    case Destination::Page::Tracker: return m_tracker->title();
    case Destination::Page::NotSynced: return tr("Not Synced");
    case Destination::Page::Errors: return tr("Errors");
    case Destination::Page::Conflicts: return tr("Conflicts");
    default: return tr("All Entries");
    }
}

bool EntryPage::isSyncPage() const { return syncFilterOf(m_destination.page) != EntryFilter::Sync::All; }

Period EntryPage::initialPeriod() const
{
    if (!m_tracker)
        return {};
    // Meters are read too rarely for a monthly view.
    const PeriodUnit defaultUnit =
        m_tracker->focusedOn().kind == TrackerKind::Meter ? PeriodUnit::Year : PeriodUnit::Month;
    const Instant instant = std::min(m_clock.now(), m_tracker->latestEntryAt.value_or(m_clock.now()));
    return m_state.calendar().period(m_lastUnits.value(m_tracker->id(), defaultUnit),
                                     m_state.calendar().dayAt(instant));
}

std::optional<Record> EntryPage::unsyncedTrackerRecord() const
{
    if (!m_tracker)
        return {};
    const auto record = std::ranges::find_if(m_state.unsyncedRecords(), [this](const Record &other) {
        return other.id == m_tracker->id() ||
               (other.collection.name == targetCollection().name &&
                other.fields.get<QString>(u"tracker"_s) == foldTrackerKey(m_tracker->key));
    });
    return record == m_state.unsyncedRecords().end() ? std::nullopt : std::optional(*record);
}

void EntryPage::applyPeriod()
{
    if (m_tracker && period().unit)
        m_lastUnits[m_tracker->id()] = *period().unit;
    m_browser->setScope({.sync = syncFilterOf(m_destination.page),
                         .trackerKey = m_tracker ? std::optional(m_tracker->key) : std::nullopt,
                         .from = period().range.from,
                         .to = period().range.to});
    for (QAction *action : {m_actions.previousPeriod, m_actions.nextPeriod, m_actions.today})
        action->setEnabled(period().range.isBounded());
    m_actions.goToMonth->setEnabled(m_tracker || m_destination.page == Destination::Page::AllEntries);
    updateHeader();
    Q_EMIT statisticsRequested(m_tracker
                                   ? std::optional(StatisticsRequest{
                                         m_tracker->key, period(), {}, m_fieldBox->currentData().toString()})
                                   : std::nullopt);
}

void EntryPage::updateHeader()
{
    m_title->setText(title());
    // The title has priority over the buttons, whose actions are also in the menu.
    const int charWidth = fontMetrics().averageCharWidth();
    const int buttonsWidth =
        m_reportButton->sizeHint().width() + m_exportButton->sizeHint().width() + 18 * charWidth;
    const bool isWide = width() >= std::min(m_title->sizeHint().width(), 45 * charWidth) +
                                       m_periodSelector->sizeHint().width() + buttonsWidth;
    m_reportButton->setVisible(isWide && !isSyncPage());
    m_exportButton->setVisible(isWide);
    const auto record = unsyncedTrackerRecord();
    m_badgeButton->setVisible(record.has_value());
    if (!record)
        return;
    const QString description =
        tr("A change to this tracker has not been synced. %1").arg(badgeToolTip(record->sync, m_clock.now()));
    m_badgeButton->setToolButtonStyle(isWide ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
    m_badgeButton->setIcon(badgeIcon(record->sync.state));
    m_badgeButton->setText(badgeLabel(record->sync.state));
    m_badgeButton->setToolTip(plainToolTip(description));
    m_badgeButton->setAccessibleName(description);
}

/// Shows as many sections as fit. The form and the table have priority, followed by the figures.
void EntryPage::updateSections()
{
    const int line = fontMetrics().height();
    const int spacing = height() < 40 * line ? line * 2 / 3 : line;
    layout()->setSpacing(spacing);
    const int margin = pageMargin(*this);
    layout()->setContentsMargins(margin, margin * 2 / 3, margin, 0);
    const QRect area = rect().marginsRemoved(layout()->contentsMargins());
    m_tiles->setCompact(area.height() < 36 * line);
    const int browserHeight = (m_actions.syncDetails->isChecked() ? 21 : 12) * line;
    const int spareHeight = area.height() - m_periodSelector->sizeHint().height() -
                            preferredHeight(*m_form, area.width()) - preferredHeight(*m_tiles, area.width()) -
                            3 * spacing - browserHeight -
                            (m_notice->isHidden() ? 0 : preferredHeight(*m_notice, area.width()) + spacing);
    m_hasRoomForBoth = spareHeight >= 11 * line;
    const bool showsChart = m_tracker && (m_hasRoomForBoth ? m_prefersChart : m_isChartReplacingTable);
    m_tiles->setVisible(m_tracker && (showsChart || spareHeight >= 0));
    m_chart->setVisible(showsChart);
    m_browser->setMinimumHeight(m_hasRoomForBoth && showsChart ? browserHeight : 0);
    m_browser->setVisible(m_hasRoomForBoth || !showsChart);
    m_chartButton->setVisible(m_tracker && !(m_hasRoomForBoth && showsChart));
    m_chartButton->setChecked(showsChart);
    m_actions.chart->setEnabled(m_tracker.has_value());
    m_actions.chart->setChecked(showsChart);
    updateHeader();
}

void EntryPage::setChartShown(bool shown)
{
    (m_hasRoomForBoth ? m_prefersChart : m_isChartReplacingTable) = shown;
    updateSections();
}

} // namespace daybook
