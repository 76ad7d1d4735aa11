#include "ui/pages/entrypage.h"

#include "models/subjects/meter/advancetext.h"
#include "models/subjects/money/labelbudget.h"
#include "models/tracker/labelrename.h"
#include "models/tracker/trackerview.h"
#include "models/units/unit.h"
#include "sync/internal/widgets/elidedlabel.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/chart/chartview.h"
#include "ui/chart/trackerchart.h"
#include "ui/editor/entryform.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/pages/labelfilterbox.h"
#include "ui/pages/omissionnotice.h"
#include "ui/pages/settingbuttons.h"
#include "ui/pages/setuppanel.h"
#include "ui/pages/trackernotice.h"
#include "ui/recurring/dueitemlist.h"
#include "ui/subjects/money/monthlyspendingview.h"
#include "ui/today/figuretiles.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"

#include <DaybookSync/SyncBadge>

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QMenu>
#include <QMetaEnum>
#include <QPushButton>
#include <QSplitter>
#include <QToolButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

// These keys are stored in the settings file.
constexpr QLatin1StringView chartVisibleKey("chart-visible");
constexpr QLatin1StringView chartSizeKey("chart-size");
constexpr QLatin1StringView lengthKeyPrefix("period-");

/// Returns a rolling length, unless \p tracker has a budget for a calendar period.
PeriodSelector::Length defaultLengthOf(const Tracker &tracker)
{
    if (traitsOf(tracker).isMainlyNote)
        return PeriodSelector::AllTime;
    const TrackerView view(tracker);
    const QList<TrackerField> fields = view.visibleFields();
    if (isAveraged(view.kind)) // Reaching a goal takes months.
        return fields.first().goal() ? PeriodSelector::Last90Days : PeriodSelector::Last30Days;
    const bool isMonthly = view.targetPeriod == PeriodUnit::Month;
    if (fields.at(targetFieldIndex(view).value_or(0)).maximum && view.targetPeriod != PeriodUnit::Day)
        return isMonthly ? PeriodSelector::Month : PeriodSelector::Week;
    if (const auto budgets = currentLabelBudgets(fields.first()); !budgets.isEmpty())
        return budgets.first().period == PeriodUnit::Week ? PeriodSelector::Week : PeriodSelector::Month;
    // Meter readings and monthly quantities, such as fuel, have too few entries for 30 days.
    const bool isSparse = view.kind == TrackerKind::Meter || (isMonthly && !isCurrency(fields.first().unit));
    return isSparse ? PeriodSelector::Last365Days : PeriodSelector::Last30Days;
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
      m_settingsButton(createToolButton(themedIcon("settings"_L1, Severity::Muted), tr("Tracker settings"))),
      m_moreButton(
          createToolButton(themedIcon("menu"_L1, Severity::Muted), tr("Past days, comparison and more"))),
      m_header(new QHBoxLayout),
      m_periodSelector(new PeriodSelector(clock)),
      m_chartButton(createHeaderButton("chartButton", {}, actions.chart)),
      m_reportButton(createHeaderButton("reportButton", tr("Report…"), actions.report)),
      m_fieldBox(new QComboBox),
      m_labelBox(new LabelFilterBox),
      m_allLabelsButton(new QPushButton(tr("Show All"))),
      m_settingButtons(new SettingButtons(actions)),
      m_filters(new QWidget),
      m_notice(new TrackerNotice),
      m_omissionNotice(new OmissionNotice),
      m_dueItems(new DueItemList(clock, state)),
      m_form(new EntryForm(clock)),
      m_setup(new SetupPanel(clock, state)),
      m_tiles(new FigureTiles),
      m_advanceLabel(createWrappingLabel({})),
      m_splitter(new QSplitter(Qt::Vertical)),
      m_chart(new TrackerChart),
      m_browser(new EntryBrowser(clock, state)),
      m_months(new MonthlySpendingView)
{
    setupUi();
    connectActions();
    connect(&state, &AccountState::trackersChanged, this, &EntryPage::updateTrackers);
    connect(m_dueItems, &DueItemList::rowsChanged, this, &EntryPage::updateSections);
    connect(&state, &AccountState::calendarChanged, this, &EntryPage::applyCalendar);
    connect(&state, &AccountState::unsyncedRecordsChanged, this, &EntryPage::updateHeader);
    connect(m_periodSelector, &PeriodSelector::periodChanged, this, &EntryPage::applyPeriod);
    connect(m_periodSelector, &PeriodSelector::lengthChosen, this, [this](PeriodSelector::Length length) {
        if (m_tracker)
            m_chosenLengths[lengthKey()] =
                QString::fromLatin1(QMetaEnum::fromType<PeriodSelector::Length>().valueToKey(length));
    });
    connect(m_fieldBox, &QComboBox::activated, this, &EntryPage::applyPeriod);
    connect(m_labelBox, &QComboBox::activated, this, &EntryPage::applyPeriod);
    connect(m_chart, &TrackerChart::labelActivated, this, &EntryPage::setLabelFilter);
    connect(&m_browser->table(), &EntryTableView::labelClicked, this, &EntryPage::setLabelFilter);
    connect(m_allLabelsButton, &QPushButton::clicked, this, [this] {
        m_labelBox->setFocus(); // The button disappears.
        setLabelFilter(std::nullopt);
    });
    connect(m_settingsButton, &QToolButton::clicked, m_setup, &SetupPanel::toggle);
    connect(m_settingButtons, &SettingButtons::scheduleRequested, m_setup, &SetupPanel::toggle);
    connect(m_setup, &SetupPanel::visibilityChanged, this, &EntryPage::updateSections);
    connect(m_setup, &SetupPanel::finished, this, &EntryPage::focusFirstInput);
    connect(m_moreButton, &QToolButton::clicked, this, [this] {
        auto *menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->addActions({m_actions.enterDays, m_actions.recurringEntries, m_actions.labelBudgets,
                          m_actions.renameLabel, m_actions.prices, m_actions.advance, m_actions.pauseHabit,
                          m_actions.compare});
        menu->popup(m_moreButton->mapToGlobal(m_moreButton->rect().bottomLeft()));
    });
    connect(m_browser, &EntryBrowser::detailsRequested, m_notice, &TrackerNotice::setSelectedEntry);
    connect(m_badgeButton, &QToolButton::clicked, this, [this] {
        if (const auto record = unsyncedTrackerRecord())
            Q_EMIT trackerBadgeClicked(*record);
    });
    connect(&m_chart->view(), &ChartView::entryActivated, this, [this](const RecordId &id) {
        if (!m_hasRoomForBoth)
            setChartShown(false);
        m_browser->revealEntry(id);
    });
    connect(m_browser, &EntryBrowser::detailsRequested, &m_chart->view(), &ChartView::setCurrentEntry);
    connect(m_browser, &EntryBrowser::detailsCloseRequested, actions.syncDetails, &QAction::trigger);
    connect(m_browser, &EntryBrowser::showAllRequested, this, [this] {
        if (isSyncPage())
            m_actions.pageAction(Destination::Page::AllEntries)->trigger();
        m_labelBox->setCurrentIndex(0);
        m_periodSelector->setPeriod({});
        applyPeriod();
    });
    connect(m_browser, &EntryBrowser::allPeriodsRequested, this, [this] { m_periodSelector->setPeriod({}); });
}

void EntryPage::setupUi()
{
    m_title->setFont(scaledFont(font(), 1.6, QFont::Bold));
    m_title->setTextFormat(Qt::PlainText);
    m_title->setObjectName(u"pageTitle"_s);
    m_settingsButton->setObjectName(u"trackerSettingsButton"_s);
    m_moreButton->setObjectName(u"moreButton"_s);
    m_badgeButton->setObjectName(u"trackerBadgeButton"_s);
    m_badgeButton->setAutoRaise(true);
    m_fieldBox->setObjectName(u"fieldComboBox"_s);
    m_fieldBox->setAccessibleName(tr("Field for the figures and the chart"));
    m_fieldBox->setToolTip(m_fieldBox->accessibleName());
    m_fieldBox->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_notice->setObjectName(u"trackerNotice"_s);
    m_advanceLabel->setObjectName(u"advanceLabel"_s);
    m_chartButton->setIcon(m_actions.chart->icon());
    m_chartButton->setAccessibleName(tr("Chart"));
    m_chartButton->setCheckable(true);

    m_labelBox->setObjectName(u"labelComboBox"_s);
    m_allLabelsButton->setObjectName(u"allLabelsButton"_s);
    m_allLabelsButton->setToolTip(tr("Show the entries of all labels"));
    m_allLabelsButton->hide();
    auto *filterRow = new QHBoxLayout(m_filters);
    filterRow->setContentsMargins({});
    filterRow->addWidget(m_settingButtons);
    filterRow->addStretch();
    filterRow->addWidget(m_fieldBox);
    filterRow->addWidget(m_labelBox);
    filterRow->addWidget(m_allLabelsButton);
    for (QWidget *widget : QWidgetList{m_title, m_settingsButton, m_moreButton, m_badgeButton})
        m_header->addWidget(widget);
    m_header->addStretch(1);
    m_header->addWidget(m_filters);
    m_header->addWidget(m_periodSelector);
    m_header->addSpacing(fontMetrics().height() / 2);
    m_header->addWidget(m_chartButton);
    m_header->addWidget(m_reportButton);
    m_header->setSpacing(6);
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
    column->addLayout(m_header);
    column->addWidget(periodError);
    column->addWidget(m_form);
    column->addWidget(m_setup);
    column->addWidget(m_dueItems);
    column->addWidget(m_notice);
    column->addWidget(m_omissionNotice);
    column->addWidget(m_tiles);
    column->addWidget(m_advanceLabel);
    column->addWidget(m_splitter, 1);
    column->addWidget(m_months, 1);
    m_months->hide();
}

void EntryPage::connectActions()
{
    // These actions are in no menu, so their shortcuts need a widget.
    addActions({m_actions.previousPeriod, m_actions.nextPeriod, m_actions.today, m_actions.goToMonth});
    connect(m_actions.previousPeriod, &QAction::triggered, this, [this] { m_periodSelector->shift(-1); });
    connect(m_actions.nextPeriod, &QAction::triggered, this, [this] { m_periodSelector->shift(1); });
    connect(m_actions.today, &QAction::triggered, m_periodSelector, &PeriodSelector::showToday);
    connect(m_actions.goToMonth, &QAction::triggered, m_periodSelector, &PeriodSelector::showMonthMenu);
    connect(m_actions.chart, &QAction::triggered, this, &EntryPage::setChartShown);
    connect(m_actions.labelsByMonth, &QAction::toggled, this, [this](bool isShown) {
        updateSections();
        if (isShown)
            requestStatistics();
    });
    connect(m_actions.syncDetails, &QAction::toggled, this, [this](bool visible) {
        m_actions.labelsByMonth->setChecked(false);
        m_browser->setDetailsVisible(visible);
        m_isChartReplacingTable = false;
        updateSections();
    });
}

void EntryPage::setDestination(const Destination &destination)
{
    m_actions.labelsByMonth->setChecked(false);
    m_destination = destination;
    m_tracker.reset();
    if (destination.page == Destination::Page::Tracker)
        m_tracker = m_state.trackers().forId(destination.trackerId);
    m_isChartReplacingTable = false;
    m_chart->setStatistics({});
    m_months->setStatistics({});
    m_browser->setUnlikelyEntries({});
    // Blank tiles reserve their space, so that the table does not move when the statistics arrive.
    m_tiles->setFigures(QList<Figure>(m_tracker && m_tracker->stored.latestEntryAt ? 4 : 0));
    m_form->setTracker(m_tracker);
    m_setup->setTracker(m_tracker);
    m_notice->setTracker(m_tracker, m_state.trackers());
    m_omissionNotice->clear();
    m_advanceLabel->hide();
    m_dueItems->setDestination(m_tracker ? destination : Destination{Destination::Page::AllEntries});
    m_fieldBox->clear();
    updateFieldBox();
    m_labelBox->clear();
    m_labelBox->setLabels(canFilterByLabel() ? m_form->usedLabels() : QStringList());
    m_actions.updateForTracker(m_tracker);
    m_settingButtons->setTracker(m_tracker);
    m_form->setVisible(m_tracker.has_value());
    m_periodSelector->setHidden(isSyncPage());
    m_browser->resetSearch();
    m_browser->table().selectionModel()->clear();
    {
        const QSignalBlocker blocker(m_periodSelector);
        applyCalendar();
        showInitialPeriod();
    }
    applyPeriod();
    updateSections();
}

void EntryPage::updateTrackers(const TrackerList &trackers)
{
    m_form->setTrackers(trackers);
    if (!m_tracker)
        return;
    const QString label = labelFilter().value_or(QString());
    const QString previousName = currentLabel(*m_tracker, label);
    m_tracker = trackers.forId(m_tracker->id);
    if (const QString name = currentLabel(*m_tracker, label); name != previousName)
        setLabelFilter(name);
    m_form->setTracker(m_tracker);
    m_setup->setTracker(m_tracker);
    m_notice->setTracker(m_tracker, trackers);
    m_actions.updateForTracker(m_tracker);
    m_settingButtons->setTracker(m_tracker);
    applyCalendar();
    updateFieldBox();
    if (preferredLength() != m_periodSelector->preferredLength()) // For example, after setting a budget.
        showInitialPeriod();
    updateSections();
}

void EntryPage::updateFieldBox()
{
    const bool hasSeveralViews = m_tracker && (TrackerView::keysOf(*m_tracker).size() > 1);
    QList<TrackerField> fields;
    if (hasSeveralViews) {
        fields = m_tracker->visibleFields();
        QMap<QString, QString> qualifiers; // They remain after an edit has changed the subject.
        for (const Subject *subject : allSubjects())
            qualifiers.insert(subject->entryStyle(*m_tracker).qualifiers);
        fields.removeIf([&qualifiers](const TrackerField &field) { return qualifiers.contains(field.key); });
        for (const CalculatedField &field : m_tracker->shownCalculatedFields())
            fields += field.toField();
    }
    QVariant selected = m_fieldBox->currentData();
    if (hasSeveralViews && !selected.isValid())
        selected = leadingKeyOf(*m_tracker);
    m_fieldBox->clear();
    for (const TrackerField &field : std::as_const(fields))
        m_fieldBox->addItem(m_tracker->uniqueNameOf(field), field.key);
    m_fieldBox->setCurrentIndex(std::max(m_fieldBox->findData(selected), 0));
    m_fieldBox->setVisible(hasSeveralViews);
}

bool EntryPage::canFilterByLabel() const
{
    return m_tracker &&
           TrackerView(*m_tracker, m_fieldBox->currentData().toString()).kind != TrackerKind::Meter;
}

std::optional<QString> EntryPage::labelFilter() const { return m_labelBox->label(); }

void EntryPage::setLabelFilter(const std::optional<QString> &label)
{
    m_labelBox->setLabel(label);
    applyPeriod();
}

void EntryPage::applyCalendar()
{
    const int monthStartDay = m_tracker ? m_tracker->monthStartDay : 1;
    m_periodSelector->setCalendar(m_state.calendar().withMonthStart(monthStartDay));
}

void EntryPage::setStatistics(const TrackerStatistics &statistics)
{
    if (!m_tracker || statistics.tracker.id != m_tracker->id || statistics.period != period())
        return;
    m_tiles->setFigures(summaryFigures(statistics).mid(0, maxShownFigures));
    m_advanceLabel->setText(advanceText(statistics, locale()));
    m_advanceLabel->setHidden(m_advanceLabel->text().isEmpty());
    m_chart->setStatistics(statistics);
    m_months->setStatistics(statistics);
    m_notice->setStatistics(statistics);
    // Doses are counted, so their units do not matter.
    m_omissionNotice->setOmissions(
        *m_tracker, traitsOf(statistics.tracker).hasPortions ? QList<Omission>() : statistics.omissions);
    if (statistics.tracker.kind == TrackerKind::Meter && labelFilter()) { // A meter needs all readings.
        m_labelBox->setCurrentIndex(0);
        applyPeriod();
    }
    m_labelBox->setLabels(statistics.usedLabels);
    QSet<std::pair<RecordId, QString>> suspects;
    for (const auto &[reading, field, verdict] : statistics.irregularReadings) {
        if (verdict == MeterVerdict::Suspect)
            suspects.insert({reading.id, statistics.tracker.visibleFields().at(field).key});
    }
    m_browser->setSuspectReadings(suspects);
    m_browser->setRowFigures(statistics.rowFigures);
    m_browser->setUnlikelyEntries(statistics.unlikelyEntries);
    updateSections(); // The figures determine the height of the tiles.
}

bool EntryPage::finishAdding(const RecordId &id)
{
    m_form->clear();
    return m_browser->revealAddedEntry(id);
}

void EntryPage::focusFirstInput()
{
    if (m_tracker && isRecordedByOneKey(*m_tracker))
        m_title->setFocus();
    else if (m_tracker)
        m_form->setFocus(Qt::ShortcutFocusReason);
    else
        m_browser->focusList();
}

void EntryPage::focusSearch()
{
    m_actions.labelsByMonth->setChecked(false);
    if (!m_hasRoomForBoth)
        setChartShown(false);
    m_browser->focusSearch();
}

const Period &EntryPage::period() const { return m_periodSelector->period(); }

bool EntryPage::showPeriodOf(const QList<EntryFields> &entries)
{
    QList<QDate> days;
    for (const EntryFields &entry : entries) {
        if (!m_tracker || entry.trackerId == m_tracker->id)
            days += m_state.calendar().dayOf(entry.recordedAt);
    }
    if (days.isEmpty())
        return false;
    m_periodSelector->showDays({std::ranges::min(days), std::ranges::max(days)});
    return true;
}

void EntryPage::revealEntries(const QList<EntryFields> &entries)
{
    if (!showPeriodOf(entries))
        return;
    m_browser->resetSearch();
    m_labelBox->setCurrentIndex(0);
    applyPeriod();
}

void EntryPage::saveState(QVariantMap &state) const
{
    state.insert(m_browser->saveSplitterState());
    state.insert(m_chosenLengths);
    state[chartVisibleKey] = m_prefersChart;
    state[chartSizeKey] = m_splitter->saveState();
}

void EntryPage::restoreState(const QVariantMap &state)
{
    for (auto it = state.begin(); it != state.end(); ++it) {
        if (it.key().startsWith(lengthKeyPrefix))
            m_chosenLengths.insert(it.key(), it.value());
    }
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
    default: return tr("All Entries");
    }
}

bool EntryPage::isSyncPage() const { return m_destination.page == Destination::Page::NotSynced; }

/// Returns the settings key for the current account and tracker. It does not contain the tracker's name.
QString EntryPage::lengthKey() const
{
    return lengthKeyPrefix + QString::number(m_state.status().account.id.key()) + u'-' +
           m_tracker->id.toString();
}

PeriodSelector::Length EntryPage::preferredLength() const
{
    if (!m_tracker)
        return PeriodSelector::AllTime;
    const QByteArray name = m_chosenLengths.value(lengthKey()).toByteArray();
    bool isValid = false;
    const int length = QMetaEnum::fromType<PeriodSelector::Length>().keyToValue(name.constData(), &isValid);
    return isValid ? static_cast<PeriodSelector::Length>(length) : defaultLengthOf(*m_tracker);
}

void EntryPage::showInitialPeriod()
{
    m_periodSelector->setPreferredLength(preferredLength());
    if (!m_tracker)
        return;
    const Calendar &calendar = m_state.calendar();
    QDate day = calendar.dayAt(m_clock.now());
    // A traveler's date can be ahead of the account's. Days to check and portions stay on today.
    if (const QDate ownToday = m_state.summaries().value(m_tracker->id).today; ownToday > day)
        day = ownToday;
    else if (m_tracker->stored.latestEntryAt && !traitsOf(*m_tracker).hasCheckedDays &&
             !traitsOf(*m_tracker).hasPortions)
        day = std::min(day, calendar.dayOf(*m_tracker->stored.latestEntryAt));
    m_periodSelector->showDays({day, day});
}

std::optional<Record> EntryPage::unsyncedTrackerRecord() const
{
    if (!m_tracker)
        return {};
    const auto record = std::ranges::find_if(m_state.unsyncedRecords(), [this](const Record &other) {
        return other.id == m_tracker->id ||
               (other.fields.get<QString>(u"tracker"_s) == m_tracker->id.toString());
    });
    return record == m_state.unsyncedRecords().end() ? std::nullopt : std::optional(*record);
}

void EntryPage::applyPeriod()
{
    m_form->setDefaultLabel(labelFilter().value_or(QString()));
    m_browser->setScope({.sync = isSyncPage() ? EntryFilter::Sync::NotSynced : EntryFilter::Sync::All,
                         .trackerId = m_tracker ? std::optional(m_tracker->id) : std::nullopt,
                         .from = period().range.from,
                         .to = period().range.to,
                         .label = labelFilter()});
    m_browser->table().setLabelsClickable(canFilterByLabel() && !labelFilter());
    m_allLabelsButton->setVisible(labelFilter().has_value());
    for (QAction *action : {m_actions.previousPeriod, m_actions.nextPeriod, m_actions.today})
        action->setEnabled(period().range.isBounded());
    m_actions.goToMonth->setEnabled(m_tracker || m_destination.page == Destination::Page::AllEntries);
    updateHeader();
    requestStatistics();
}

void EntryPage::requestStatistics()
{
    std::optional<StatisticsRequest> request;
    if (m_tracker)
        request =
            StatisticsRequest{m_tracker->id,
                              period(),
                              {},
                              m_fieldBox->currentData().toString(),
                              labelFilter(),
                              m_actions.labelsByMonth->isChecked() || !traitsOf(*m_tracker).hasPayments};
    Q_EMIT statisticsRequested(request);
}

void EntryPage::updateHeader()
{
    m_title->setText(title());
    // The title has priority over the buttons, whose actions are also in the menu.
    const int charWidth = fontMetrics().averageCharWidth();
    const int maxTitleWidth = 45 * charWidth;
    const int minFreeWidth = 18 * charWidth;
    const int buttonsWidth = m_reportButton->sizeHint().width() + minFreeWidth;
    int titleWidth = std::min(m_title->sizeHint().width(), maxTitleWidth);
    if (m_tracker)
        titleWidth += 2 * m_moreButton->sizeHint().width();
    const int spareWidth = width() - titleWidth - m_periodSelector->sizeHint().width();
    m_filters->setHidden(m_settingButtons->isHidden() && m_fieldBox->isHidden() && m_labelBox->isHidden());
    const int filtersWidth = m_filters->isHidden() ? 0 : m_filters->sizeHint().width();
    auto *column = static_cast<QVBoxLayout *>(layout());
    const bool filtersFit = spareWidth >= filtersWidth + minFreeWidth;
    const bool isWide = spareWidth >= (filtersFit ? filtersWidth : 0) + buttonsWidth;
    const bool areFiltersInHeader = m_header->indexOf(m_filters) >= 0;
    if (filtersFit && !areFiltersInHeader) {
        column->removeWidget(m_filters);
        m_header->insertWidget(m_header->indexOf(m_periodSelector), m_filters);
    } else if (!filtersFit && areFiltersInHeader) {
        m_header->removeWidget(m_filters);
        column->insertWidget(1, m_filters);
    }
    m_settingsButton->setVisible(m_tracker.has_value());
    m_moreButton->setVisible(m_tracker.has_value());
    m_reportButton->setVisible(isWide && m_tracker);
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
    // These heights are in lines of text.
    constexpr int minHeightForFullSpacing = 40;
    constexpr int minHeightForFullTiles = 36;
    constexpr int minChartHeight = 11;
    constexpr int journalChartHeight = 8;

    updateHeader();
    const int line = fontMetrics().height();
    const int spacing = height() < minHeightForFullSpacing * line ? line * 2 / 3 : line;
    layout()->setSpacing(spacing);
    const int margin = pageMargin(*this);
    layout()->setContentsMargins(margin, margin * 2 / 3, margin, 0);
    const QRect area = rect().marginsRemoved(layout()->contentsMargins());
    m_tiles->setCompact(area.height() < minHeightForFullTiles * line);
    const int browserLines = m_actions.syncDetails->isChecked() ? 21 : 12;
    const int browserHeight = browserLines * line;
    int spareHeight = area.height() - m_periodSelector->sizeHint().height() -
                      preferredHeight(*m_form, area.width()) - 3 * spacing - browserHeight;
    const bool isJournal = m_tracker && traitsOf(*m_tracker).isMainlyNote;
    if (!isJournal)
        spareHeight -= preferredHeight(*m_tiles, area.width());
    const bool hasFilterRow = !m_filters->isHidden() && m_header->indexOf(m_filters) < 0;
    if (hasFilterRow)
        spareHeight -= m_filters->sizeHint().height() + spacing;
    for (const QWidget *section :
         QWidgetList{m_setup, m_dueItems, m_notice, m_omissionNotice, m_advanceLabel}) {
        if (!section->isHidden())
            spareHeight -= preferredHeight(*section, area.width()) + spacing;
    }
    m_hasRoomForBoth = spareHeight >= (isJournal ? journalChartHeight : minChartHeight) * line;
    const bool wantsChart = m_hasRoomForBoth ? m_prefersChart : m_isChartReplacingTable;
    const bool hasFigures = m_tracker && !isJournal;
    // A journal without a mood has nothing to draw. Unlike the statistics, the summary is loaded already.
    const bool hasChart =
        hasFigures || (isJournal && !m_state.summaries().value(m_tracker->id).sparkline.isEmpty());
    const bool showsMonths = m_actions.labelsByMonth->isVisible() && m_actions.labelsByMonth->isChecked();
    m_splitter->setVisible(!showsMonths);
    m_months->setVisible(showsMonths);
    const bool showsChart = hasChart && wantsChart && !showsMonths;
    const bool showsBoth = m_hasRoomForBoth && showsChart;
    m_tiles->setVisible(hasFigures);
    m_chart->setVisible(showsChart);
    m_chart->setMaximumHeight(isJournal && showsBoth ? journalChartHeight * line : QWIDGETSIZE_MAX);
    m_browser->setMinimumHeight(showsBoth ? browserHeight
                                          : browserHeight * 2 / 3); // Below that, the page scrolls.
    m_browser->setVisible(m_hasRoomForBoth || !showsChart);
    m_chartButton->setVisible(hasChart && !showsBoth && !showsMonths);
    m_chartButton->setChecked(showsChart);
    m_actions.chart->setEnabled(hasChart);
    m_actions.chart->setChecked(showsChart);
}

void EntryPage::setChartShown(bool shown)
{
    if (m_hasRoomForBoth)
        m_prefersChart = shown;
    else
        m_isChartReplacingTable = shown;
    m_actions.labelsByMonth->setChecked(false);
    updateSections();
}

} // namespace daybook
