#include "ui/entries/filterbar.h"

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

/// From the last key to the search: shorter than anybody notices, longer than a burst of keys.
constexpr auto searchDelay = 60ms;

} // namespace

struct FilterBar::Private
{
    explicit Private(FilterBar *b);
    void layOut();
    void addChip(EntryFilter::Sync sync, const QString &words, const QString &hint);
    Chip *chip(EntryFilter::Sync sync) const { return chips[static_cast<size_t>(sync)]; }
    void apply();
    void chooseRows();

    FilterBar *bar;
    QBoxLayout *rows;
    QBoxLayout *fields;
    QWidget *chipRow;
    std::array<Chip *, 4> chips{};
    QComboBox *category;
    QLineEdit *search;
    QTimer *searchTimer;
    QString composed; ///< what an input method has not put into the search field yet, as the last syllable of
                      ///< Korean
    QStringList categories;
    std::optional<QString> cause;
    EntryFilter filter;
};

FilterBar::Private::Private(FilterBar *b)
    : bar(b),
      rows(new QBoxLayout(QBoxLayout::LeftToRight, b)),
      fields(new QHBoxLayout),
      chipRow(new QWidget),
      category(new QComboBox),
      search(new QLineEdit),
      searchTimer(new QTimer(b))
{
    searchTimer->setSingleShot(true);
    searchTimer->setInterval(searchDelay);
    connect(searchTimer, &QTimer::timeout, bar, [this] { apply(); });
}

void FilterBar::Private::layOut()
{
    auto *chipLayout = new QHBoxLayout(chipRow);
    chipLayout->setContentsMargins(0, 0, 0, 0);
    chipLayout->setSpacing(bar->fontMetrics().averageCharWidth() * 3 / 4);
    addChip(EntryFilter::Sync::All, tr("All"), tr("Show all entries"));
    addChip(EntryFilter::Sync::NotSynced, tr("Not synced"), tr("Only entries the server does not have yet"));
    addChip(EntryFilter::Sync::NeedsAttention, tr("Needs attention"),
            tr("Only entries that wait for you to decide something"));
    addChip(EntryFilter::Sync::Conflicts, tr("Conflicts"),
            tr("Only entries that were changed elsewhere at the same time"));
    chipLayout->addStretch(1);
    chip(EntryFilter::Sync::All)->setObjectName(QStringLiteral("allChip"));
    chip(EntryFilter::Sync::NotSynced)->setObjectName(QStringLiteral("notSyncedChip"));
    chip(EntryFilter::Sync::NeedsAttention)->setObjectName(QStringLiteral("needsAttentionChip"));
    chip(EntryFilter::Sync::Conflicts)->setObjectName(QStringLiteral("conflictsChip"));
    chip(EntryFilter::Sync::All)->setChecked(true);

    category->setObjectName(QStringLiteral("categoryFilterCombo"));
    category->setAccessibleName(tr("Category"));
    category->setToolTip(tr("Only entries of this category"));
    category->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    category->setMinimumContentsLength(14);
    category->addItem(tr("All categories"));
    connect(category, &QComboBox::currentIndexChanged, bar, [this] { apply(); });

    search->setObjectName(QStringLiteral("searchEdit"));
    search->setAccessibleName(tr("Search"));
    search->setPlaceholderText(tr("Search categories and notes"));
    search->setToolTip(tr("Only entries with words that begin like these (Ctrl+F)"));
    search->setClearButtonEnabled(true);
    search->addAction(glyph(QLatin1StringView("search"), Tone::Quiet), QLineEdit::LeadingPosition);
    search->setMinimumWidth(bar->fontMetrics().averageCharWidth() * 18);
    search->installEventFilter(bar);
    connect(search, &QLineEdit::textChanged, searchTimer, qOverload<>(&QTimer::start));
    connect(search, &QLineEdit::returnPressed, bar, [this] { apply(); });
    auto *escape = new QShortcut(Qt::Key_Escape, search);
    escape->setContext(Qt::WidgetShortcut);
    connect(escape, &QShortcut::activated, search, &QLineEdit::clear);
    auto *down = new QShortcut(Qt::Key_Down, search);
    down->setContext(Qt::WidgetShortcut);
    connect(down, &QShortcut::activated, bar, &FilterBar::listRequested);

    fields->addWidget(category, 1);
    fields->addWidget(search, 2);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->addWidget(chipRow);
    rows->addLayout(fields, 1);
}

void FilterBar::Private::addChip(EntryFilter::Sync sync, const QString &words, const QString &hint)
{
    auto *made = new Chip(words);
    made->setToolTip(hint);
    connect(made, &QAbstractButton::toggled, bar, [this](bool on) {
        if (on)
            apply();
    });
    chips[static_cast<size_t>(sync)] = made;
    chipRow->layout()->addWidget(made);
}

void FilterBar::Private::apply()
{
    searchTimer->stop();
    EntryFilter chosen;
    for (size_t i = 0; i < chips.size(); ++i) {
        if (chips[i]->isChecked())
            chosen.sync = static_cast<EntryFilter::Sync>(i);
    }
    chosen.search = search->text().insert(search->cursorPosition(), composed).simplified();
    if (category->currentIndex() > 0)
        chosen.category = category->currentText();
    if (chosen.sync == EntryFilter::Sync::NeedsAttention)
        chosen.errorCode = cause;
    if (std::exchange(filter, chosen) != chosen)
        Q_EMIT bar->filterChanged(filter);
}

/// Two rows where there is no room for one.
void FilterBar::Private::chooseRows()
{
    const int chipsWidth = chipRow->isHidden() ? 0 : chipRow->sizeHint().width() + rows->spacing();
    const bool hasRoom = bar->width() >= chipsWidth + fields->minimumSize().width();
    rows->setDirection(hasRoom ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

FilterBar::FilterBar(QWidget *parent) : QWidget(parent), d(std::make_unique<Private>(this))
{
    d->layOut();
    setCounts({});
}

FilterBar::~FilterBar() = default;

const EntryFilter &FilterBar::filter() const { return d->filter; }

void FilterBar::reset(const std::optional<QString> &category)
{
    {
        const QSignalBlocker quietCategory(d->category);
        d->composed.clear();
        d->search->setText({}); // unlike clear(), not to be undone by whoever signs in next
        d->category->setCurrentIndex(
            category ? d->category->findText(*category, Qt::MatchExactly | Qt::MatchCaseSensitive) : 0);
        d->cause.reset();
    }
    d->chip(EntryFilter::Sync::All)->setChecked(true);
    d->apply();
}

void FilterBar::setCounts(const EntryCounts &counts)
{
    d->chip(EntryFilter::Sync::NotSynced)->setNumber(counts.notSynced);
    d->chip(EntryFilter::Sync::NeedsAttention)->setNumber(counts.needAttention);
    d->chip(EntryFilter::Sync::Conflicts)->setNumber(counts.conflicts);
    d->chooseRows();
}

void FilterBar::setSyncs(bool syncs)
{
    if (!syncs)
        setSync(EntryFilter::Sync::All);
    d->chipRow->setVisible(syncs);
    d->chooseRows();
}

void FilterBar::setCategories(const QStringList &categories)
{
    if (categories.isEmpty()) // of nobody who is still here
        d->category->hidePopup();
    if (d->category->view()->isVisible()) // nothing moves under the hand of who chooses
        return;
    QStringList offered = categories;
    const QString chosen = d->filter.category.value_or(QString());
    if (!chosen.isEmpty() && !offered.contains(chosen))
        offered.prepend(chosen);
    if (std::exchange(d->categories, offered) == offered)
        return;
    const QSignalBlocker quiet(d->category);
    while (d->category->count() > 1)
        d->category->removeItem(1);
    d->category->addItems(offered);
    d->category->setCurrentIndex(
        chosen.isEmpty() ? 0 : d->category->findText(chosen, Qt::MatchExactly | Qt::MatchCaseSensitive));
}

void FilterBar::setSync(EntryFilter::Sync sync) { d->chip(sync)->setChecked(true); }

void FilterBar::setCause(const std::optional<QString> &errorCode)
{
    d->cause = errorCode;
    d->apply();
}

void FilterBar::focusSearch()
{
    d->search->setFocus(Qt::ShortcutFocusReason);
    d->search->selectAll();
}

QSize FilterBar::minimumSizeHint() const
{
    const int fields = d->fields->minimumSize().width();
    const int chips = d->chipRow->isHidden() ? 0 : d->chipRow->minimumSizeHint().width();
    return {std::max(fields, chips), QWidget::minimumSizeHint().height()};
}

bool FilterBar::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::InputMethod) {
        d->composed = static_cast<QInputMethodEvent *>(event)->preeditString();
        d->searchTimer->start();
    }
    return QWidget::eventFilter(watched, event);
}

void FilterBar::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    d->chooseRows();
}

} // namespace daybook
