#include "sync/widgets/faultsview.h"

#include "sync/internal/texts/faulttext.h"
#include "sync/internal/widgets/flowlayout.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/placeholderlabel.h"
#include "sync/internal/widgets/secondarytextdelegate.h"
#include "sync/internal/widgets/treerows.h"
#include "sync/internal/widgets/widgetutils.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QShortcut>
#include <QStandardItemModel>
#include <QTreeWidget>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct FaultPreset
{
    const char *label;
    const char *fault;
};

constexpr std::array faultPresets = {
    FaultPreset{QT_TRANSLATE_NOOP("daybook::FaultsView", "Offline"), "offline"},
    FaultPreset{QT_TRANSLATE_NOOP("daybook::FaultsView", "Lose Next Response"), "lose-reply,times=1"},
    FaultPreset{QT_TRANSLATE_NOOP("daybook::FaultsView", "Reject Next"), "status=422,times=1"},
    FaultPreset{QT_TRANSLATE_NOOP("daybook::FaultsView", "Slow"), "latency=1000,on=all"},
    FaultPreset{QT_TRANSLATE_NOOP("daybook::FaultsView", "Random"), "mix,on=all,percent=30"},
};

constexpr std::array offeredFaultEffects = {
    "lose-request",
    "lose-reply",
    "cut-reply",
    "endless-reply",
    "duplicate",
    "late",
    "offline",
    "latency=1000",
    "html",
    "mix",
    "status=401",
    "status=403",
    "status=409",
    "status=412",
    "status=413",
    "status=422",
    "status=429,retry-after=5",
    "status=500",
    "status=503,retry-after=5",
};

/// The target combo box has an item for each Fault::Target, followed by this item.
constexpr int selectedRecordIndex = static_cast<int>(Fault::Target::All) + 1;

QComboBox *createFaultComboBox(const QString &objectName, const QString &accessibleName)
{
    auto *box = new QComboBox;
    box->setObjectName(objectName);
    box->setAccessibleName(accessibleName);
    box->setToolTip(accessibleName);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setMinimumContentsLength(6);
    box->setMaxVisibleItems(offeredFaultEffects.size());
    return box;
}

} // namespace

FaultsView::FaultsView(QWidget *parent)
    : QWidget(parent),
      m_effect(createFaultComboBox(u"faultEffectCombo"_s, tr("Effect"))),
      m_target(createFaultComboBox(u"faultTargetCombo"_s, tr("Affected requests"))),
      m_frequency(createFaultComboBox(u"faultFrequencyCombo"_s, tr("Frequency"))),
      m_faultEdit(new QLineEdit),
      m_error(new InlineMessage),
      m_list(new QTreeWidget),
      m_removeButton(createIconButton("close"_L1, tr("Remove"), tr("Remove the selected faults (Delete)")))
{
    populateComboBoxes();
    setupUi();
    setSelectedRecord({});
    updateFaultText();
    connect(m_effect, &QComboBox::currentIndexChanged, this, [this] {
        if (m_effect->currentData() == "offline"_L1)
            m_target->setCurrentIndex(static_cast<int>(Fault::Target::All));
    });
    for (QComboBox *box : {m_effect, m_target, m_frequency})
        connect(box, &QComboBox::currentIndexChanged, this, &FaultsView::updateFaultText);
    connect(m_faultEdit, &QLineEdit::returnPressed, this, [this] { addFault(m_faultEdit->text()); });
    connect(m_faultEdit, &QLineEdit::textChanged, m_error, &InlineMessage::clear);
    connect(m_removeButton, &QPushButton::clicked, this, &FaultsView::removeSelected);
    connect(new QShortcut(QKeySequence::Delete, m_list, nullptr, nullptr, Qt::WidgetShortcut),
            &QShortcut::activated, this, &FaultsView::removeSelected);
    connect(m_list, &QTreeWidget::itemSelectionChanged, this,
            [this] { m_removeButton->setEnabled(!m_list->selectedItems().isEmpty()); });
}

QLayout *FaultsView::createPresetButtons()
{
    auto *row = new FlowLayout;
    for (const FaultPreset &preset : faultPresets) {
        const QString text = QLatin1StringView(preset.fault);
        const Fault fault = Fault::fromText(text).value();
        auto *button = new QPushButton(faultIcon(fault), tr(preset.label), this);
        button->setObjectName(text);
        button->setToolTip(faultDescription(fault));
        connect(button, &QPushButton::clicked, this, [this, text] { addFault(text); });
        row->addWidget(button);
    }
    return row;
}

void FaultsView::populateComboBoxes()
{
    for (const char *effect : offeredFaultEffects) {
        const Fault fault = Fault::fromText(QLatin1StringView(effect)).value();
        m_effect->addItem(faultIcon(fault), faultEffectText(fault), fault.toText());
    }
    for (int target = 0; target < selectedRecordIndex; ++target)
        m_target->addItem(faultTargetText(static_cast<Fault::Target>(target)));
    m_target->addItem(tr("Selected record"));
    m_frequency->addItem(tr("Once"), u",times=1"_s);
    m_frequency->addItem(tr("Three times"), u",times=3"_s);
    m_frequency->addItem(tr("Randomly"), u",percent=30,seed=1"_s);
    m_frequency->addItem(tr("Always"), QString());
}

void FaultsView::setupUi()
{
    m_faultEdit->setObjectName(u"faultEdit"_s);
    m_faultEdit->setAccessibleName(tr("Fault"));
    m_faultEdit->setToolTip(tr("The fault as text. You can edit it."));
    QPushButton *addButton = createIconButton("add"_L1, tr("Add"), tr("Activate this fault"));
    addButton->setObjectName(u"addFaultButton"_s);
    connect(addButton, &QPushButton::clicked, m_faultEdit, &QLineEdit::returnPressed);
    m_removeButton->setObjectName(u"removeFaultButton"_s);
    m_removeButton->setEnabled(false);

    m_list->setObjectName(u"activeFaultsList"_s);
    m_list->setAccessibleName(tr("Active faults"));
    m_list->setColumnCount(2);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setItemDelegateForColumn(1, new SecondaryTextDelegate(m_list));
    m_list->header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    m_list->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    new PlaceholderLabel(tr("No active faults"), m_list);

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 4, 0, 0);
    column->addLayout(createPresetButtons());
    auto *choices = new QHBoxLayout;
    column->addLayout(choices);
    choices->addWidget(m_effect, 2);
    choices->addWidget(m_target, 1);
    choices->addWidget(m_frequency, 1);
    auto *input = new QHBoxLayout;
    column->addLayout(input);
    input->addWidget(m_faultEdit);
    input->addWidget(addButton);
    input->addWidget(m_removeButton);
    column->addWidget(m_error);
    column->addWidget(m_list, 1);
}

void FaultsView::setFaults(const QList<Fault> &faults)
{
    if (std::exchange(m_faults, faults) == faults)
        return;
    QStringList keys;
    for (Fault fault : faults) {
        fault.remainingHits = -1; // A fault keeps its row while the count decreases.
        keys.append(fault.toText());
    }
    updateChildItems(m_list->invisibleRootItem(), keys);
    for (int row = 0; row < faults.size(); ++row) {
        QTreeWidgetItem *item = m_list->topLevelItem(row);
        item->setIcon(0, faultIcon(faults[row]));
        item->setText(0, faultDescription(faults[row]));
        item->setText(1, faults[row].toText());
    }
}

void FaultsView::setSelectedRecord(const std::optional<RecordId> &id)
{
    m_selectedRecord = id;
    qobject_cast<QStandardItemModel *>(m_target->model())
        ->item(selectedRecordIndex)
        ->setEnabled(id.has_value());
    if (m_target->currentIndex() != selectedRecordIndex)
        return;
    if (!id)
        m_target->setCurrentIndex(0);
    updateFaultText();
}

void FaultsView::updateFaultText()
{
    Fault fault =
        Fault::fromText(m_effect->currentData().toString() + m_frequency->currentData().toString()).value();
    const auto target = static_cast<Fault::Target>(m_target->currentIndex());
    if (m_target->currentIndex() == selectedRecordIndex)
        fault.record = m_selectedRecord.value_or(RecordId()).toString();
    else if (target != fault.effectiveTarget())
        fault.target = target;
    m_faultEdit->setText(fault.toText());
}

void FaultsView::addFault(const QString &text)
{
    const Result<Fault> fault = Fault::fromText(text.trimmed());
    if (!fault)
        return m_error->showError(tr("The fault is invalid: %1.").arg(fault.error().detail));
    m_error->clear();
    Q_EMIT addRequested(*fault);
}

void FaultsView::removeSelected()
{
    QList<Fault> selected;
    for (const QModelIndex &index : m_list->selectionModel()->selectedRows())
        selected.append(m_faults.at(index.row()));
    for (const Fault &fault : std::as_const(selected))
        Q_EMIT removeRequested(fault);
}

} // namespace daybook
