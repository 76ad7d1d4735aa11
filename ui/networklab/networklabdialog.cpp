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
    const char *label;
    const char *fault;
};

constexpr std::array faultPresets = {
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLabDialog", "Lose Next Re&quest"), "lose-request,times=1"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLabDialog", "Lose Next Res&ponse"), "lose-reply,times=1"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLabDialog", "Reject Ne&xt (422)"), "status=422,times=1"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLabDialog", "&Slow Network (1 s)"), "latency=1000"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLabDialog", "Cap&tive Portal"), "html"},
    Preset{QT_TRANSLATE_NOOP("daybook::NetworkLabDialog", "Random Faults (&30%)"), "mix,percent=30,seed=1"},
};
constexpr int presetColumns = 3;

QLabel *createHeading(const QString &text, QWidget *buddy)
{
    auto *label = new QLabel(text);
    QFont font;
    font.setBold(true);
    label->setFont(font);
    label->setBuddy(buddy);
    return label;
}

/// Removes the remaining count, so that a fault keeps its row while the count decreases.
QString withoutTimes(const QString &fault)
{
    QStringList parts = fault.split(QLatin1Char(','));
    parts.removeIf([](const QString &part) { return part.startsWith(QLatin1StringView("times=")); });
    return parts.join(QLatin1Char(','));
}

/// Calls \p callback when \p key is pressed while \p view has the focus.
template<typename Function>
void addWidgetShortcut(const QKeySequence &key, QWidget *view, Function callback)
{
    auto *shortcut = new QShortcut(key, view);
    shortcut->setContext(Qt::WidgetShortcut);
    QObject::connect(shortcut, &QShortcut::activated, view, callback);
}

} // namespace

struct NetworkLabDialog::Private
{
    Private(NetworkLabDialog *owner, const Clock &clock)
        : q(owner),
          workOffline(new QCheckBox(tr("Work &Offline"))),
          error(new InlineMessage),
          activeFaults(new QTreeWidget),
          removeButton(new QPushButton(tr("Re&move"))),
          removeAllButton(new QPushButton(tr("Remove A&ll"))),
          log(new FaultLogModel(clock, owner))
    {
    }

    void setupUi();
    QLayout *createPresetButtons();
    QWidget *createActiveFaultsPane();
    QWidget *createLogPane();
    void setupActiveFaultsView();
    void addFault(const QString &fault);
    void requestFaults(const QStringList &newFaults);
    void removeSelected();

    NetworkLabDialog *q;
    QCheckBox *workOffline;
    InlineMessage *error;
    QTreeWidget *activeFaults;
    QPushButton *removeButton;
    QPushButton *removeAllButton;
    FaultLogModel *log;
    QStringList faults;
};

void NetworkLabDialog::Private::setupUi()
{
    auto *offlineHint = new ElidedLabel(tr("No requests are sent while you work offline."));
    offlineHint->setForegroundRole(QPalette::PlaceholderText);
    offlineHint->setToolTip(offlineHint->text());
    workOffline->setObjectName(QStringLiteral("workOfflineCheckBox"));
    auto *offline = new QHBoxLayout;
    offline->addWidget(workOffline);
    offline->addWidget(offlineHint, 1);

    auto *lists = new QSplitter(Qt::Vertical);
    lists->setChildrenCollapsible(false);
    lists->addWidget(createActiveFaultsPane());
    lists->addWidget(createLogPane());
    lists->setStretchFactor(0, 1);
    lists->setStretchFactor(1, 2);

    auto *column = new QVBoxLayout(q);
    column->addLayout(offline);
    column->addWidget(createHeading(tr("Presets"), nullptr));
    column->addLayout(createPresetButtons());
    column->addWidget(createHeading(tr("Custom Fault"), nullptr));
    auto *editor = new FaultEditor(q); // Setting the parent here determines the tab order.
    connect(editor, &FaultEditor::addRequested, q, [this](const QString &fault) { addFault(fault); });
    column->addWidget(editor);
    column->addWidget(error);
    column->addWidget(lists, 1);
}

QLayout *NetworkLabDialog::Private::createPresetButtons()
{
    auto *grid = new QGridLayout;
    for (size_t i = 0; i < faultPresets.size(); ++i) {
        const QString fault = QLatin1StringView(faultPresets[i].fault);
        auto *button = new QPushButton(themedIcon(faultIconName(fault)), tr(faultPresets[i].label));
        button->setToolTip(tr("%1 (%2)").arg(faultDescription(fault), fault));
        button->setObjectName(fault);
        connect(button, &QPushButton::clicked, q, [this, fault] { addFault(fault); });
        const int index = static_cast<int>(i);
        grid->addWidget(button, index / presetColumns, index % presetColumns);
    }
    return grid;
}

QWidget *NetworkLabDialog::Private::createActiveFaultsPane()
{
    setupActiveFaultsView();
    removeButton->setObjectName(QStringLiteral("removeButton"));
    removeButton->setIcon(themedIcon(QLatin1StringView("close")));
    removeButton->setToolTip(tr("Remove the selected faults (Delete)"));
    removeAllButton->setObjectName(QStringLiteral("removeAllButton"));
    removeAllButton->setIcon(themedIcon(QLatin1StringView("discard")));
    removeAllButton->setToolTip(tr("Remove all network faults"));
    connect(removeButton, &QPushButton::clicked, q, [this] { removeSelected(); });
    connect(removeAllButton, &QPushButton::clicked, q, [this] { requestFaults({}); });
    addWidgetShortcut(QKeySequence::Delete, activeFaults, [this] { removeSelected(); });

    auto *pane = new QWidget;
    auto *grid = new QGridLayout(pane);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(createHeading(tr("Active &Faults"), activeFaults), 0, 0);
    grid->addWidget(removeButton, 0, 1);
    grid->addWidget(removeAllButton, 0, 2);
    grid->addWidget(activeFaults, 1, 0, 1, 3);
    grid->setColumnStretch(0, 1);
    return pane;
}

void NetworkLabDialog::Private::setupActiveFaultsView()
{
    activeFaults->setAccessibleName(tr("Active faults"));
    activeFaults->setHeaderLabels({tr("Effect"), tr("Command-Line Option")});
    activeFaults->setRootIsDecorated(false);
    activeFaults->setSelectionMode(QAbstractItemView::ExtendedSelection);
    activeFaults->setItemDelegateForColumn(1, new SecondaryTextDelegate(activeFaults));
    activeFaults->setMinimumHeight(activeFaults->fontMetrics().lineSpacing() * 5);
    activeFaults->header()->setSectionsMovable(false);
    activeFaults->header()->setStretchLastSection(false);
    activeFaults->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    activeFaults->header()->resizeSection(1, activeFaults->fontMetrics().averageCharWidth() * 30);
    new PlaceholderLabel(tr("No active faults"), activeFaults);
    // Consume Enter, which would otherwise trigger the dialog's default button.
    for (const Qt::Key enter : {Qt::Key_Return, Qt::Key_Enter})
        addWidgetShortcut(enter, activeFaults, [] {});
    connect(activeFaults, &QTreeWidget::itemSelectionChanged, q,
            [this] { removeButton->setEnabled(!activeFaults->selectedItems().isEmpty()); });
}

QWidget *NetworkLabDialog::Private::createLogPane()
{
    auto *logView = new FaultLogView(log);
    auto *copy = new QPushButton(themedIcon(QLatin1StringView("copy")), tr("&Copy"));
    copy->setObjectName(QStringLiteral("copyButton"));
    copy->setToolTip(tr("Copy the selected rows, or all rows if none is selected"));
    auto *clear = new QPushButton(themedIcon(QLatin1StringView("delete")), tr("Clea&r"));
    clear->setObjectName(QStringLiteral("clearButton"));
    clear->setToolTip(tr("Clear the list of requests"));
    connect(copy, &QPushButton::clicked, logView, &FaultLogView::copy);
    connect(clear, &QPushButton::clicked, q, &NetworkLabDialog::clearLog);
    const auto updateButtons = [this, copy, clear] {
        copy->setEnabled(log->rowCount() > 0);
        clear->setEnabled(log->rowCount() > 0);
    };
    connect(log, &FaultLogModel::rowsInserted, q, updateButtons);
    connect(log, &FaultLogModel::modelReset, q, updateButtons);
    updateButtons();

    auto *pane = new QWidget;
    auto *grid = new QGridLayout(pane);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(createHeading(tr("Request &History"), logView), 0, 0);
    grid->addWidget(copy, 0, 1);
    grid->addWidget(clear, 0, 2);
    grid->addWidget(logView, 1, 0, 1, 3);
    grid->setColumnStretch(0, 1);
    return pane;
}

/// Prepends \p fault, so that it applies to the next request.
void NetworkLabDialog::Private::addFault(const QString &fault) { requestFaults(QStringList(fault) + faults); }

void NetworkLabDialog::Private::requestFaults(const QStringList &newFaults)
{
    error->clear();
    Q_EMIT q->faultsRequested(newFaults);
}

void NetworkLabDialog::Private::removeSelected()
{
    QStringList remaining;
    for (int row = 0; row < activeFaults->topLevelItemCount(); ++row) {
        if (!activeFaults->topLevelItem(row)->isSelected())
            remaining.append(faults.value(row));
    }
    if (remaining.size() < faults.size())
        requestFaults(remaining);
}

NetworkLabDialog::NetworkLabDialog(const Clock &clock, QWidget *parent)
    : QDialog(parent),
      d(std::make_unique<Private>(this, clock))
{
    setWindowTitle(tr("Network Lab"));
    d->setupUi();
    resize(QSize(fontMetrics().averageCharWidth() * 120, fontMetrics().lineSpacing() * 42)
               .boundedTo(screen()->availableSize() * 9 / 10));
    connect(d->workOffline, &QCheckBox::clicked, this, &NetworkLabDialog::workOfflineRequested);
    d->removeButton->setEnabled(false);
    d->removeAllButton->setEnabled(false);
}

NetworkLabDialog::~NetworkLabDialog() = default;

void NetworkLabDialog::setFaults(const QStringList &faults)
{
    if (d->faults == faults)
        return;
    d->faults = faults;
    QStringList keys;
    for (const QString &fault : faults)
        keys.append(withoutTimes(fault));
    QTreeWidgetItem *root = d->activeFaults->invisibleRootItem();
    updateChildItems(root, keys);
    for (int row = 0; row < faults.size(); ++row) {
        QTreeWidgetItem *item = root->child(row);
        item->setText(0, faultDescription(faults[row]));
        item->setIcon(0, themedIcon(faultIconName(faults[row]), Severity::Warning));
        item->setText(1, QStringLiteral("--fault ") + faults[row]);
        for (const int column : {0, 1})
            item->setToolTip(column, item->text(column));
    }
    d->removeAllButton->setEnabled(!faults.isEmpty());
}

void NetworkLabDialog::setWorkingOffline(bool offline) { d->workOffline->setChecked(offline); }

void NetworkLabDialog::addLogEntry(Instant time, const QString &request, const QString &operationId,
                                   const QString &fault)
{
    d->log->append({time, request, fault, operationId});
}

void NetworkLabDialog::clearLog() { d->log->clear(); }

void NetworkLabDialog::showError(const QString &text) { d->error->showError(text); }

} // namespace daybook
