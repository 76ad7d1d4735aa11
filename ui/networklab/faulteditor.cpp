#include "ui/networklab/faulteditor.h"

#include "ui/networklab/faulttext.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/elidedlabel.h"

#include <QComboBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QSpinBox>

namespace daybook {

namespace {

constexpr int noRetryAfter = -1;
constexpr int defaultRetryAfter = 5;

QSpinBox *createSpinBox(int minimum, int maximum, int value, const QString &name)
{
    auto *box = new QSpinBox;
    box->setRange(minimum, maximum);
    box->setValue(value);
    box->setGroupSeparatorShown(true);
    box->setAccessibleName(name);
    return box;
}

/// Creates a combo box whose size hint does not depend on its items.
QComboBox *createComboBox(const QString &name, int minimumLength)
{
    auto *box = new QComboBox;
    box->setAccessibleName(name);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setMinimumContentsLength(minimumLength);
    return box;
}

} // namespace

FaultEditor::FaultEditor(QWidget *parent)
    : QWidget(parent),
      m_kind(createComboBox(tr("Fault"), 24)),
      m_retryAfter(createSpinBox(noRetryAfter, 86'400, defaultRetryAfter, tr("Retry-After in seconds"))),
      m_latency(createSpinBox(1, 600'000, 1000, tr("Delay in milliseconds"))),
      m_frequency(createComboBox(tr("Frequency"), 9)),
      m_times(createSpinBox(2, 1'000'000, 3, tr("Number of times"))),
      m_percent(createSpinBox(1, 99, 30, tr("Percentage of requests"))),
      m_seed(createSpinBox(0, 999'999, 1, tr("Seed"))),
      m_commandLine(new ElidedLabel)
{
    m_kind->setObjectName(QStringLiteral("faultCombo"));
    m_retryAfter->setObjectName(QStringLiteral("retryAfterSpinBox"));
    m_latency->setObjectName(QStringLiteral("latencySpinBox"));
    m_frequency->setObjectName(QStringLiteral("frequencyCombo"));
    m_times->setObjectName(QStringLiteral("timesSpinBox"));
    m_percent->setObjectName(QStringLiteral("percentSpinBox"));
    m_seed->setObjectName(QStringLiteral("seedSpinBox"));
    m_retryAfter->setSuffix(tr(" s"));
    m_retryAfter->setSpecialValueText(tr("Not set"));
    m_latency->setSuffix(tr(" ms"));
    m_latency->setSingleStep(100);
    m_times->setSuffix(tr(" times"));
    m_percent->setSuffix(tr("%"));
    m_seed->setGroupSeparatorShown(false); // The seed is an identifier, not a quantity.
    m_seed->setToolTip(tr("The same seed produces the same sequence of faults."));
    m_commandLine->setForegroundRole(QPalette::PlaceholderText);
    m_commandLine->setToolTip(tr("The equivalent command-line option"));
    populateComboBoxes();
    setupUi();
    // Default to no Retry-After for 409: with that header, the status means "in progress" instead of "key
    // reused".
    connect(m_kind, &QComboBox::currentIndexChanged, this, [this] {
        m_retryAfter->setValue(m_kind->currentData() == QStringLiteral("status=409") ? noRetryAfter
                                                                                     : defaultRetryAfter);
    });
    for (QComboBox *box : {m_kind, m_frequency})
        connect(box, &QComboBox::currentIndexChanged, this, &FaultEditor::updateControls);
    for (QSpinBox *box : {m_retryAfter, m_latency, m_times, m_percent, m_seed})
        connect(box, &QSpinBox::valueChanged, this, &FaultEditor::updateControls);
    updateControls();
}

void FaultEditor::populateComboBoxes()
{
    const auto addKind = [this](const QString &kind, const QString &label) {
        m_kind->addItem(themedIcon(faultIconName(kind)), tr("%1 (%2)").arg(label, kind), kind);
    };
    for (const QLatin1StringView kind : faultKinds) {
        if (kind != QLatin1StringView("status")) {
            addKind(kind, faultKindText(kind));
            continue;
        }
        for (const int status : faultStatusCodes) {
            const QString spec = QStringLiteral("status=%1").arg(status);
            addKind(spec, faultEffectText(spec));
        }
    }
    m_kind->setMaxVisibleItems(m_kind->count());
    m_frequency->addItem(tr("Once"));
    m_frequency->addItem(tr("Several times"));
    m_frequency->addItem(tr("Always"));
    m_frequency->addItem(tr("Randomly"));
}

void FaultEditor::setupUi()
{
    auto *kindRow = new QHBoxLayout;
    auto *frequencyRow = new QHBoxLayout;
    const auto addField = [this](QHBoxLayout *row, const QString &text, QWidget *field) {
        auto *label = new QLabel(text);
        label->setBuddy(field);
        m_labels.append(label);
        row->addWidget(label);
        row->addWidget(field);
    };
    kindRow->addWidget(m_kind, 1);
    addField(kindRow, tr("Retry &after:"), m_retryAfter);
    addField(kindRow, tr("&Delay:"), m_latency);
    frequencyRow->addWidget(m_frequency);
    frequencyRow->addWidget(m_times);
    frequencyRow->addWidget(m_percent);
    addField(frequencyRow, tr("S&eed:"), m_seed);
    frequencyRow->addWidget(m_commandLine, 1);
    auto *addButton = new QPushButton(themedIcon(QLatin1StringView("add")), tr("E&nable"));
    addButton->setObjectName(QStringLiteral("addFaultButton"));
    connect(addButton, &QPushButton::clicked, this, [this] { Q_EMIT addRequested(fault()); });
    frequencyRow->addWidget(addButton);

    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    const auto addRow = [grid](int row, const QString &text, QWidget *buddy, QLayout *fields) {
        auto *label = new QLabel(text);
        label->setBuddy(buddy);
        grid->addWidget(label, row, 0);
        grid->addLayout(fields, row, 1);
    };
    addRow(0, tr("Fa&ult:"), m_kind, kindRow);
    addRow(1, tr("Ho&w often:"), m_frequency, frequencyRow);
    grid->setColumnStretch(1, 1);
    addButton->setDefault(true); // The button must be inside the dialog before it can become the default.
}

/// Shows only the fields that apply to the selected kind and frequency.
void FaultEditor::updateControls()
{
    m_retryAfter->setVisible(hasRetryAfter());
    m_latency->setVisible(hasLatency());
    m_times->setVisible(frequency() == Frequency::Times);
    m_percent->setVisible(frequency() == Frequency::Percent);
    m_seed->setVisible(hasSeed());
    for (QLabel *label : std::as_const(m_labels))
        label->setVisible(!label->buddy()->isHidden());
    m_commandLine->setText(QStringLiteral("--fault ") + fault());
}

bool FaultEditor::hasLatency() const { return m_kind->currentData() == QStringLiteral("latency"); }

bool FaultEditor::hasRetryAfter() const
{
    const QString kind = m_kind->currentData().toString();
    return kind == QLatin1StringView("status=409") || kind == QLatin1StringView("status=429") ||
           kind == QLatin1StringView("status=503");
}

bool FaultEditor::hasSeed() const
{
    return frequency() == Frequency::Percent || m_kind->currentData() == QStringLiteral("mix");
}

FaultEditor::Frequency FaultEditor::frequency() const
{
    return static_cast<Frequency>(m_frequency->currentIndex());
}

QString FaultEditor::fault() const
{
    QString text = m_kind->currentData().toString();
    if (hasLatency())
        text += QStringLiteral("=%1").arg(m_latency->value());
    if (hasRetryAfter() && m_retryAfter->value() != noRetryAfter)
        text += QStringLiteral(",retry-after=%1").arg(m_retryAfter->value());
    switch (frequency()) {
    case Frequency::Once: text += QStringLiteral(",times=1"); break;
    case Frequency::Times: text += QStringLiteral(",times=%1").arg(m_times->value()); break;
    case Frequency::Percent: text += QStringLiteral(",percent=%1").arg(m_percent->value()); break;
    case Frequency::Always: break;
    }
    if (hasSeed())
        text += QStringLiteral(",seed=%1").arg(m_seed->value());
    return text;
}

} // namespace daybook
