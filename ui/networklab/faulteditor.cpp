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
constexpr int usualRetryAfter = 5;

QSpinBox *spinBox(int from, int to, int value, const QString &name)
{
    auto *box = new QSpinBox;
    box->setRange(from, to);
    box->setValue(value);
    box->setGroupSeparatorShown(true);
    box->setAccessibleName(name);
    return box;
}

/// As wide as the layout makes it, whatever is in the list.
QComboBox *choice(const QString &name, int characters)
{
    auto *box = new QComboBox;
    box->setAccessibleName(name);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    box->setMinimumContentsLength(characters);
    return box;
}

} // namespace

FaultComposer::FaultComposer(QWidget *parent)
    : QWidget(parent),
      m_what(choice(tr("Fault"), 24)),
      m_retryAfter(spinBox(noRetryAfter, 86'400, usualRetryAfter, tr("Retry after, in seconds"))),
      m_latency(spinBox(1, 600'000, 1000, tr("Delay, in milliseconds"))),
      m_often(choice(tr("How often"), 9)),
      m_times(spinBox(2, 1'000'000, 3, tr("Number of times"))),
      m_percent(spinBox(1, 99, 30, tr("Per cent of requests"))),
      m_seed(spinBox(0, 999'999, 1, tr("Seed"))),
      m_text(new ElidedLabel)
{
    m_what->setObjectName(QStringLiteral("faultCombo"));
    m_retryAfter->setObjectName(QStringLiteral("retryAfterSpinBox"));
    m_latency->setObjectName(QStringLiteral("latencySpinBox"));
    m_often->setObjectName(QStringLiteral("frequencyCombo"));
    m_times->setObjectName(QStringLiteral("timesSpinBox"));
    m_percent->setObjectName(QStringLiteral("percentSpinBox"));
    m_seed->setObjectName(QStringLiteral("seedSpinBox"));
    m_retryAfter->setSuffix(tr(" s"));
    m_retryAfter->setSpecialValueText(tr("not said"));
    m_latency->setSuffix(tr(" ms"));
    m_latency->setSingleStep(100);
    m_times->setSuffix(tr(" times"));
    m_percent->setSuffix(tr(" %"));
    m_seed->setGroupSeparatorShown(false); // it is a name, not an amount
    m_seed->setToolTip(tr("The same seed hits the same requests in the same way."));
    m_text->setForegroundRole(QPalette::PlaceholderText);
    m_text->setToolTip(tr("What to type on the command line for the same."));
    fillChoices();
    layOut();
    connect(m_what, &QComboBox::currentIndexChanged, this, [this] { // with a time, 409 is another refusal
        m_retryAfter->setValue(m_what->currentData() == QStringLiteral("status=409") ? noRetryAfter
                                                                                     : usualRetryAfter);
    });
    for (QComboBox *box : {m_what, m_often})
        connect(box, &QComboBox::currentIndexChanged, this, &FaultComposer::adapt);
    for (QSpinBox *box : {m_retryAfter, m_latency, m_times, m_percent, m_seed})
        connect(box, &QSpinBox::valueChanged, this, &FaultComposer::adapt);
    adapt();
}

void FaultComposer::fillChoices()
{
    const auto offer = [this](const QString &kind, const QString &words) {
        m_what->addItem(glyph(faultGlyph(kind)), tr("%1 (%2)").arg(words, kind), kind);
    };
    for (const QLatin1StringView kind : faultKinds) {
        if (kind != QLatin1StringView("status")) {
            offer(kind, faultKindWords(kind));
            continue;
        }
        for (const int status : refusalStatuses) {
            const QString refusal = QStringLiteral("status=%1").arg(status);
            offer(refusal, faultEffect(refusal));
        }
    }
    m_what->setMaxVisibleItems(m_what->count());
    m_often->addItem(tr("Once"));
    m_often->addItem(tr("Several times"));
    m_often->addItem(tr("Always"));
    m_often->addItem(tr("By chance"));
}

void FaultComposer::layOut()
{
    auto *what = new QHBoxLayout;
    auto *often = new QHBoxLayout;
    const auto add = [this](QHBoxLayout *row, const QString &text, QWidget *field) {
        auto *label = new QLabel(text);
        label->setBuddy(field);
        m_labels.append(label);
        row->addWidget(label);
        row->addWidget(field);
    };
    what->addWidget(m_what, 1);
    add(what, tr("Retry &after"), m_retryAfter);
    add(what, tr("&Delay"), m_latency);
    often->addWidget(m_often);
    often->addWidget(m_times);
    often->addWidget(m_percent);
    add(often, tr("S&eed"), m_seed);
    often->addWidget(m_text, 1);
    auto *switchOn = new QPushButton(glyph(QLatin1StringView("add")), tr("Switch o&n"));
    switchOn->setObjectName(QStringLiteral("addFaultButton"));
    connect(switchOn, &QPushButton::clicked, this, [this] { Q_EMIT switchOnRequested(fault()); });
    often->addWidget(switchOn);

    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    const auto addRow = [grid](int row, const QString &text, QWidget *buddy, QLayout *fields) {
        auto *label = new QLabel(text);
        label->setBuddy(buddy);
        grid->addWidget(label, row, 0);
        grid->addLayout(fields, row, 1);
    };
    addRow(0, tr("Fa&ult"), m_what, what);
    addRow(1, tr("Ho&w often"), m_often, often);
    grid->setColumnStretch(1, 1);
    switchOn->setDefault(true); // known to the dialog only now
}

/// Shows what belongs to the choice, and nothing else.
void FaultComposer::adapt()
{
    m_retryAfter->setVisible(hasRetryAfter());
    m_latency->setVisible(hasLatency());
    m_times->setVisible(often() == Often::Times);
    m_percent->setVisible(often() == Often::Percent);
    m_seed->setVisible(hasSeed());
    for (QLabel *label : std::as_const(m_labels))
        label->setVisible(!label->buddy()->isHidden());
    m_text->setText(QStringLiteral("--fault ") + fault());
}

bool FaultComposer::hasLatency() const { return m_what->currentData() == QStringLiteral("latency"); }

bool FaultComposer::hasRetryAfter() const
{
    const QString what = m_what->currentData().toString();
    return what == QLatin1StringView("status=409") || what == QLatin1StringView("status=429") ||
           what == QLatin1StringView("status=503");
}

bool FaultComposer::hasSeed() const
{
    return often() == Often::Percent || m_what->currentData() == QStringLiteral("mix");
}

FaultComposer::Often FaultComposer::often() const { return static_cast<Often>(m_often->currentIndex()); }

QString FaultComposer::fault() const
{
    QString text = m_what->currentData().toString();
    if (hasLatency())
        text += QStringLiteral("=%1").arg(m_latency->value());
    if (hasRetryAfter() && m_retryAfter->value() != noRetryAfter)
        text += QStringLiteral(",retry-after=%1").arg(m_retryAfter->value());
    switch (often()) {
    case Often::Once: text += QStringLiteral(",times=1"); break;
    case Often::Times: text += QStringLiteral(",times=%1").arg(m_times->value()); break;
    case Often::Percent: text += QStringLiteral(",percent=%1").arg(m_percent->value()); break;
    case Often::Always: break;
    }
    if (hasSeed())
        text += QStringLiteral(",seed=%1").arg(m_seed->value());
    return text;
}

} // namespace daybook
