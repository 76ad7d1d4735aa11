#include "ui/networklab/networklabdialog.h"

#include "ui/networklab/faulteditor.h"
#include "ui/networklab/faultlogmodel.h"
#include "ui/networklab/faultlogview.h"
#include "ui/networklab/faulttext.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/elidedlabel.h"
#include "ui/widgets/inlinemessage.h"
#include "ui/widgets/placeholderlabel.h"
#include "ui/widgets/secondarytextdelegate.h"
#include "ui/widgets/treerows.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QScreen>
#include <QShortcut>
#include <QSplitter>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace daybook {

namespace {

struct Preset
{
    const char *words;
    const char *fault;
};

constexpr std::array presets = {
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLab", "Lose the next re&quest"), "lose-request,times=1"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLab", "Lose the next re&ply"), "lose-reply,times=1"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLab", "Refuse the ne&xt (422)"), "status=422,times=1"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLab", "&Slow network (1 s)"), "latency=1000"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLab", "Lo&gin page"), "html"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLab", "Ever&ything goes wrong (30 %)"),
           "mix,percent=30,seed=1"},
};
constexpr int presetColumns = 3;

QLabel *heading(const QString &text, QWidget *buddy)
{
    auto *label = new QLabel(text);
    QFont font;
    font.setBold(true);
    label->setFont(font);
    label->setBuddy(buddy);
    return label;
}

/// What runs out is the same fault while it does.
QString withoutTimes(const QString &fault)
{
    QStringList parts = fault.split(QLatin1Char(','));
    parts.removeIf([](const QString &part) { return part.startsWith(QLatin1StringView("times=")); });
    return parts.join(QLatin1Char(','));
}

/// A key of this view alone.
template<typename Function>
void onKey(const QKeySequence &key, QWidget *view, Function then)
{
    auto *shortcut = new QShortcut(key, view);
    shortcut->setContext(Qt::WidgetShortcut);
    QObject::connect(shortcut, &QShortcut::activated, view, then);
}

} // namespace

struct NetworkLab::Private
{
    Private(NetworkLab *l, const Clock &clock)
        : lab(l),
          workOffline(new QCheckBox(tr("Work &offline"))),
          error(new MessageLine),
          active(new QTreeWidget),
          remove(new QPushButton(tr("Re&move"))),
          endAll(new QPushButton(tr("End a&ll"))),
          log(new HitLog(clock, l))
    {
    }

    void layOut();
    QLayout *presetButtons();
    QWidget *activePart();
    QWidget *logPart();
    void prepareActive();
    void add(const QString &fault);
    void request(const QStringList &wanted);
    void removeSelected();

    NetworkLab *lab;
    QCheckBox *workOffline;
    MessageLine *error;
    QTreeWidget *active;
    QPushButton *remove;
    QPushButton *endAll;
    HitLog *log;
    QStringList faults;
};

void NetworkLab::Private::layOut()
{
    auto *offlineHint = new ElidedLabel(tr("Nothing is sent while this is on."));
    offlineHint->setForegroundRole(QPalette::PlaceholderText);
    offlineHint->setToolTip(offlineHint->text());
    workOffline->setObjectName(QStringLiteral("workOfflineCheckBox"));
    auto *offline = new QHBoxLayout;
    offline->addWidget(workOffline);
    offline->addWidget(offlineHint, 1);

    auto *lists = new QSplitter(Qt::Vertical);
    lists->setChildrenCollapsible(false);
    lists->addWidget(activePart());
    lists->addWidget(logPart());
    lists->setStretchFactor(0, 1);
    lists->setStretchFactor(1, 2);

    auto *column = new QVBoxLayout(lab);
    column->addLayout(offline);
    column->addWidget(heading(tr("Break the network with one click"), nullptr));
    column->addLayout(presetButtons());
    column->addWidget(heading(tr("Or put a fault together"), nullptr));
    auto *composer = new FaultComposer(lab); // in its turn for Tab
    connect(composer, &FaultComposer::switchOnRequested, lab, [this](const QString &fault) { add(fault); });
    column->addWidget(composer);
    column->addWidget(error);
    column->addWidget(lists, 1);
}

QLayout *NetworkLab::Private::presetButtons()
{
    auto *grid = new QGridLayout;
    for (size_t i = 0; i < presets.size(); ++i) {
        const QString fault = QLatin1StringView(presets[i].fault);
        auto *button = new QPushButton(glyph(faultGlyph(fault)), tr(presets[i].words));
        button->setToolTip(tr("%1 (%2)").arg(faultWords(fault), fault));
        button->setObjectName(fault);
        connect(button, &QPushButton::clicked, lab, [this, fault] { add(fault); });
        const int at = static_cast<int>(i);
        grid->addWidget(button, at / presetColumns, at % presetColumns);
    }
    return grid;
}

QWidget *NetworkLab::Private::activePart()
{
    prepareActive();
    remove->setObjectName(QStringLiteral("removeButton"));
    remove->setIcon(glyph(QLatin1StringView("close")));
    remove->setToolTip(tr("End the selected faults (Delete)"));
    endAll->setObjectName(QStringLiteral("removeAllButton"));
    endAll->setIcon(glyph(QLatin1StringView("discard")));
    endAll->setToolTip(tr("The network is as it is again"));
    connect(remove, &QPushButton::clicked, lab, [this] { removeSelected(); });
    connect(endAll, &QPushButton::clicked, lab, [this] { request({}); });
    onKey(QKeySequence::Delete, active, [this] { removeSelected(); });

    auto *part = new QWidget;
    auto *grid = new QGridLayout(part);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(heading(tr("&Faults that are on"), active), 0, 0);
    grid->addWidget(remove, 0, 1);
    grid->addWidget(endAll, 0, 2);
    grid->addWidget(active, 1, 0, 1, 3);
    grid->setColumnStretch(0, 1);
    return part;
}

void NetworkLab::Private::prepareActive()
{
    active->setAccessibleName(tr("Faults that are on"));
    active->setHeaderLabels({tr("What happens"), tr("On the command line")});
    active->setRootIsDecorated(false);
    active->setSelectionMode(QAbstractItemView::ExtendedSelection);
    active->setItemDelegateForColumn(1, new QuietDelegate(active));
    active->setMinimumHeight(active->fontMetrics().lineSpacing() * 5);
    active->header()->setSectionsMovable(false);
    active->header()->setStretchLastSection(false);
    active->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    active->header()->resizeSection(1, active->fontMetrics().averageCharWidth() * 30);
    new EmptyText(tr("None: the network is as it is."), active);
    for (const Qt::Key enter :
         {Qt::Key_Return, Qt::Key_Enter}) // would press the default button of the dialog
        onKey(enter, active, [] {});
    connect(active, &QTreeWidget::itemSelectionChanged, lab,
            [this] { remove->setEnabled(!active->selectedItems().isEmpty()); });
}

QWidget *NetworkLab::Private::logPart()
{
    auto *hits = new HitView(log);
    auto *copy = new QPushButton(glyph(QLatin1StringView("copy")), tr("&Copy"));
    copy->setObjectName(QStringLiteral("copyButton"));
    copy->setToolTip(tr("Copy the selected lines, or all of them"));
    auto *clear = new QPushButton(glyph(QLatin1StringView("delete")), tr("Clea&r"));
    clear->setObjectName(QStringLiteral("clearButton"));
    clear->setToolTip(tr("Empty the list of requests"));
    connect(copy, &QPushButton::clicked, hits, &HitView::copy);
    connect(clear, &QPushButton::clicked, lab, &NetworkLab::clearLog);
    const auto adapt = [this, copy, clear] {
        copy->setEnabled(log->rowCount() > 0);
        clear->setEnabled(log->rowCount() > 0);
    };
    connect(log, &HitLog::rowsInserted, lab, adapt);
    connect(log, &HitLog::modelReset, lab, adapt);
    adapt();

    auto *part = new QWidget;
    auto *grid = new QGridLayout(part);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(heading(tr("Requests that were &hit"), hits), 0, 0);
    grid->addWidget(copy, 0, 1);
    grid->addWidget(clear, 0, 2);
    grid->addWidget(hits, 1, 0, 1, 3);
    grid->setColumnStretch(0, 1);
    return part;
}

/// In front of the others: it is the one the next request is to meet.
void NetworkLab::Private::add(const QString &fault) { request(QStringList(fault) + faults); }

void NetworkLab::Private::request(const QStringList &wanted)
{
    error->clear();
    Q_EMIT lab->faultsRequested(wanted);
}

void NetworkLab::Private::removeSelected()
{
    QStringList left;
    for (int row = 0; row < active->topLevelItemCount(); ++row) {
        if (!active->topLevelItem(row)->isSelected())
            left.append(faults.value(row));
    }
    if (left.size() < faults.size())
        request(left);
}

NetworkLab::NetworkLab(const Clock &clock, QWidget *parent)
    : QDialog(parent),
      d(std::make_unique<Private>(this, clock))
{
    setWindowTitle(tr("Network lab"));
    d->layOut();
    resize(QSize(fontMetrics().averageCharWidth() * 120, fontMetrics().lineSpacing() * 42)
               .boundedTo(screen()->availableSize() * 9 / 10));
    connect(d->workOffline, &QCheckBox::clicked, this, &NetworkLab::workOfflineRequested);
    d->remove->setEnabled(false);
    d->endAll->setEnabled(false);
}

NetworkLab::~NetworkLab() = default;

void NetworkLab::setFaults(const QStringList &faults)
{
    if (d->faults == faults)
        return;
    d->faults = faults;
    QStringList keys;
    for (const QString &fault : faults)
        keys.append(withoutTimes(fault));
    QTreeWidgetItem *root = d->active->invisibleRootItem();
    alignRows(root, keys);
    for (int row = 0; row < faults.size(); ++row) {
        QTreeWidgetItem *item = root->child(row);
        item->setText(0, faultWords(faults[row]));
        item->setIcon(0, glyph(faultGlyph(faults[row]), Tone::Caution));
        item->setText(1, QStringLiteral("--fault ") + faults[row]);
        for (const int column : {0, 1})
            item->setToolTip(column, item->text(column));
    }
    d->endAll->setEnabled(!faults.isEmpty());
}

void NetworkLab::setWorkingOffline(bool offline) { d->workOffline->setChecked(offline); }

void NetworkLab::addHit(Instant at, const QString &request, const QString &operationId, const QString &fault)
{
    d->log->add({at, request, fault, operationId});
}

void NetworkLab::clearLog() { d->log->clear(); }

void NetworkLab::showError(const QString &text) { d->error->show(text); }

} // namespace daybook
