#include "ui/entries/filterbar.h"

#include "ui/entries/datefilter.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/chip.h"

#include <QAbstractItemView>
#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QInputMethodEvent>
#include <QLineEdit>
#include <QShortcut>
#include <QSignalBlocker>
#include <QTimer>

#include <array>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// The debounce interval of the search field.
constexpr auto searchDelay = 60ms;

} // namespace

struct FilterBar::Private
{
    explicit Private(FilterBar *filterBar);
    void setupUi(const Clock &clock);
    void addChip(EntryFilter::Sync sync, const QString &text, const QString &toolTip);
    Chip *chip(EntryFilter::Sync sync) const { return chips[static_cast<size_t>(sync)]; }
    void apply();
    void updateRowLayout();

    FilterBar *q;
    QBoxLayout *mainLayout;
    QBoxLayout *fieldsLayout;
    QWidget *chipRow;
    std::array<Chip *, 4> chips{};
    QComboBox *categoryCombo;
    QLineEdit *searchEdit;
    DateFilter *dateFilter = nullptr;
    QTimer *searchTimer;
    QString preeditText; ///< Uncommitted input method text, which the search includes.
    QStringList categories;
    std::optional<QString> cause;
    EntryFilter filter;
};

FilterBar::Private::Private(FilterBar *filterBar)
    : q(filterBar),
      mainLayout(new QBoxLayout(QBoxLayout::LeftToRight)),
      fieldsLayout(new QHBoxLayout),
      chipRow(new QWidget),
      categoryCombo(new QComboBox),
      searchEdit(new QLineEdit),
      searchTimer(new QTimer(filterBar))
{
    searchTimer->setSingleShot(true);
    searchTimer->setInterval(searchDelay);
    connect(searchTimer, &QTimer::timeout, q, [this] { apply(); });
}

void FilterBar::Private::setupUi(const Clock &clock)
{
    auto *chipLayout = new QHBoxLayout(chipRow);
    chipLayout->setContentsMargins(0, 0, 0, 0);
    chipLayout->setSpacing(q->fontMetrics().averageCharWidth() * 3 / 4);
    addChip(EntryFilter::Sync::All, tr("All"), tr("Show all entries"));
    addChip(EntryFilter::Sync::NotSynced, tr("Not Synced"), tr("Show only entries with unsynced changes"));
    addChip(EntryFilter::Sync::NeedsAttention, tr("Needs Attention"),
            tr("Show only entries that could not be synced"));
    addChip(EntryFilter::Sync::Conflicts, tr("Conflicts"),
            tr("Show only entries that were also changed on another device"));
    chipLayout->addStretch(1);
    chip(EntryFilter::Sync::All)->setObjectName(QStringLiteral("allChip"));
    chip(EntryFilter::Sync::NotSynced)->setObjectName(QStringLiteral("notSyncedChip"));
    chip(EntryFilter::Sync::NeedsAttention)->setObjectName(QStringLiteral("needsAttentionChip"));
    chip(EntryFilter::Sync::Conflicts)->setObjectName(QStringLiteral("conflictsChip"));

    categoryCombo->setObjectName(QStringLiteral("categoryFilterCombo"));
    categoryCombo->setAccessibleName(tr("Category"));
    categoryCombo->setToolTip(tr("Show only entries in this category"));
    categoryCombo->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    categoryCombo->setMinimumContentsLength(14);
    categoryCombo->addItem(tr("All Categories"));
    connect(categoryCombo, &QComboBox::currentIndexChanged, q, [this] { apply(); });

    searchEdit->setObjectName(QStringLiteral("searchEdit"));
    searchEdit->setAccessibleName(tr("Search"));
    searchEdit->setPlaceholderText(tr("Search entries"));
    searchEdit->setToolTip(tr("Show only entries that contain these words (Ctrl+F)"));
    searchEdit->setClearButtonEnabled(true);
    searchEdit->addAction(themedIcon(QLatin1StringView("search"), Severity::Muted),
                          QLineEdit::LeadingPosition);
    searchEdit->setMinimumWidth(q->fontMetrics().averageCharWidth() * 18);
    searchEdit->installEventFilter(q);
    connect(searchEdit, &QLineEdit::textChanged, searchTimer, qOverload<>(&QTimer::start));
    connect(searchEdit, &QLineEdit::returnPressed, q, [this] { apply(); });
    auto *escape = new QShortcut(Qt::Key_Escape, searchEdit);
    escape->setContext(Qt::WidgetShortcut);
    connect(escape, &QShortcut::activated, searchEdit, &QLineEdit::clear);
    auto *down = new QShortcut(Qt::Key_Down, searchEdit);
    down->setContext(Qt::WidgetShortcut);
    connect(down, &QShortcut::activated, q, &FilterBar::tableFocusRequested);

    fieldsLayout->addWidget(categoryCombo, 1);
    fieldsLayout->addWidget(searchEdit, 2);
    mainLayout->addWidget(chipRow);
    mainLayout->addLayout(fieldsLayout, 1);
    auto *outerLayout = new QVBoxLayout(q);
    outerLayout->setContentsMargins(0, 0, 0, 0);
    outerLayout->addLayout(mainLayout);

    // Create the date filter last, because that determines the tab order.
    dateFilter = new DateFilter(clock, q);
    fieldsLayout->addWidget(dateFilter->periodCombo());
    outerLayout->addWidget(dateFilter);
    connect(dateFilter, &DateFilter::rangeChanged, q, [this] { apply(); });
    chip(EntryFilter::Sync::All)->setChecked(true);
}

void FilterBar::Private::addChip(EntryFilter::Sync sync, const QString &text, const QString &toolTip)
{
    auto *newChip = new Chip(text);
    newChip->setToolTip(toolTip);
    connect(newChip, &QAbstractButton::toggled, q, [this](bool checked) {
        if (checked)
            apply();
    });
    chips[static_cast<size_t>(sync)] = newChip;
    chipRow->layout()->addWidget(newChip);
}

void FilterBar::Private::apply()
{
    searchTimer->stop();
    EntryFilter newFilter;
    for (size_t i = 0; i < chips.size(); ++i) {
        if (chips[i]->isChecked())
            newFilter.sync = static_cast<EntryFilter::Sync>(i);
    }
    newFilter.search = searchEdit->text().insert(searchEdit->cursorPosition(), preeditText).simplified();
    if (categoryCombo->currentIndex() > 0)
        newFilter.category = categoryCombo->currentText();
    if (newFilter.sync == EntryFilter::Sync::NeedsAttention)
        newFilter.errorCode = cause;
    std::tie(newFilter.from, newFilter.to) = dateFilter->range();
    if (std::exchange(filter, newFilter) != newFilter)
        Q_EMIT q->filterChanged(filter);
}

/// Uses two rows if the controls do not fit in one.
void FilterBar::Private::updateRowLayout()
{
    const int chipsWidth = chipRow->isHidden() ? 0 : chipRow->sizeHint().width() + mainLayout->spacing();
    const bool fitsInOneRow = q->width() >= chipsWidth + fieldsLayout->minimumSize().width();
    mainLayout->setDirection(fitsInOneRow ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

FilterBar::FilterBar(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      d(std::make_unique<Private>(this))
{
    d->setupUi(clock);
    setCounts({});
}

FilterBar::~FilterBar() = default;

const EntryFilter &FilterBar::filter() const { return d->filter; }

void FilterBar::reset(const std::optional<QString> &category)
{
    {
        const QSignalBlocker blocker(d->categoryCombo);
        const QSignalBlocker dateBlocker(d->dateFilter);
        d->dateFilter->reset();
        d->preeditText.clear();
        // Unlike clear(), this erases the undo history, which the next user must not see.
        d->searchEdit->setText({});
        d->categoryCombo->setCurrentIndex(
            category ? d->categoryCombo->findText(*category, Qt::MatchExactly | Qt::MatchCaseSensitive) : 0);
        d->cause.reset();
    }
    d->chip(EntryFilter::Sync::All)->setChecked(true);
    d->apply();
}

void FilterBar::setCounts(const RecordCounts &counts)
{
    d->chip(EntryFilter::Sync::NotSynced)->setCount(counts.notSynced);
    d->chip(EntryFilter::Sync::NeedsAttention)->setCount(counts.needAttention);
    d->chip(EntryFilter::Sync::Conflicts)->setCount(counts.conflicts);
    d->updateRowLayout();
}

void FilterBar::setSyncFiltersVisible(bool visible)
{
    if (!visible)
        setSyncFilter(EntryFilter::Sync::All);
    d->chipRow->setVisible(visible);
    d->updateRowLayout();
}

void FilterBar::setCategories(const QStringList &categories)
{
    if (categories.isEmpty()) // The account may have changed.
        d->categoryCombo->hidePopup();
    if (d->categoryCombo->view()->isVisible()) // Do not reorder the items while the user is choosing.
        return;
    QStringList items = categories;
    const QString selected = d->filter.category.value_or(QString());
    if (!selected.isEmpty() && !items.contains(selected))
        items.prepend(selected);
    if (std::exchange(d->categories, items) == items)
        return;
    const QSignalBlocker blocker(d->categoryCombo);
    while (d->categoryCombo->count() > 1)
        d->categoryCombo->removeItem(1);
    d->categoryCombo->addItems(items);
    d->categoryCombo->setCurrentIndex(
        selected.isEmpty() ? 0
                           : d->categoryCombo->findText(selected, Qt::MatchExactly | Qt::MatchCaseSensitive));
}

void FilterBar::setSyncFilter(EntryFilter::Sync sync) { d->chip(sync)->setChecked(true); }

void FilterBar::setCause(const std::optional<QString> &errorCode)
{
    d->cause = errorCode;
    d->apply();
}

void FilterBar::focusSearch()
{
    d->searchEdit->setFocus(Qt::ShortcutFocusReason);
    d->searchEdit->selectAll();
}

QSize FilterBar::minimumSizeHint() const
{
    const int fieldsWidth = d->fieldsLayout->minimumSize().width();
    const int chipsWidth = d->chipRow->isHidden() ? 0 : d->chipRow->minimumSizeHint().width();
    return {std::max(fieldsWidth, chipsWidth), QWidget::minimumSizeHint().height()};
}

bool FilterBar::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::InputMethod) {
        d->preeditText = static_cast<QInputMethodEvent *>(event)->preeditString();
        d->searchTimer->start();
    }
    return QWidget::eventFilter(watched, event);
}

void FilterBar::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    d->updateRowLayout();
}

} // namespace daybook
