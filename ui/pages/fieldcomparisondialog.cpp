#include "ui/pages/fieldcomparisondialog.h"

#include "models/subjects/habit/habitcomparison.h"
#include "sync/internal/widgets/accessibility.h"
#include "ui/chart/fieldcomparisonrenderer.h"
#include "ui/pages/periodselector.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"
#include "ui/widgets/screenfitter.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

/// Shows the charts of a FieldComparison on a card.
class FieldComparisonView final : public QWidget
{
public:
    void setComparison(const std::optional<FieldComparison> &comparison)
    {
        m_comparison = comparison;
        update();
    }
    QSize minimumSizeHint() const override { return QSize(24, 10) * fontMetrics().height(); }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        drawCard(painter, rect(), palette());
        if (m_comparison)
            FieldComparisonRenderer(*m_comparison, scaledFont(font(), 0.9), palette(), locale())
                .paint(painter, rect().adjusted(12, 10, -12, -8));
    }

private:
    std::optional<FieldComparison> m_comparison;
};

FieldComparisonDialog::FieldComparisonDialog(const Clock &clock, const AccountState &state,
                                             const std::optional<RecordId> &trackerId, QWidget *parent)
    : QDialog(parent),
      m_first(new QComboBox),
      m_second(new QComboBox),
      m_day(new QComboBox),
      m_period(new PeriodSelector(clock)),
      m_sentence(createWrappingLabel()),
      m_view(new FieldComparisonView),
      m_reportButton(new QPushButton(tr("&Report…")))
{
    setWindowTitle(tr("Compare"));
    QStringList titles;
    for (const Tracker &tracker : state.trackers().ordered()) {
        QList<TrackerField> fields = tracker.visibleFields();
        for (const CalculatedField &field : tracker.shownCalculatedFields())
            fields += field.toField();
        for (const TrackerField &field : std::as_const(fields)) {
            m_sides.append({tracker.id, field.key});
            titles += DayValues::titleOf(tracker, field);
        }
    }
    for (QComboBox *box : {m_first, m_second}) {
        box->addItems(titles);
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMinimumContentsLength(12);
    }
    const auto indexWhere = [this](const auto &predicate, qsizetype fallback) {
        const auto found =
            std::ranges::find_if(std::as_const(m_sides), predicate, &FieldComparisonRequest::Side::trackerId);
        return static_cast<int>(found == m_sides.cend() ? fallback : found - m_sides.cbegin());
    };
    m_first->setCurrentIndex(indexWhere([&](const RecordId &id) { return id == trackerId; }, 0));
    m_second->setCurrentIndex(
        indexWhere([this](const RecordId &id) { return id != m_sides.at(m_first->currentIndex()).trackerId; },
                   m_sides.size() - 1));
    m_day->addItems({tr("on the same day"), tr("on the next day")});
    m_day->setAccessibleName(tr("Day of the second field"));
    m_period->setCalendar(state.calendar());
    m_period->setPreferredLength(PeriodSelector::Last90Days);
    m_first->setObjectName(u"firstFieldComboBox"_s);
    m_second->setObjectName(u"secondFieldComboBox"_s);
    m_day->setObjectName(u"dayComboBox"_s);
    m_sentence->setObjectName(u"comparisonSentence"_s);
    m_sentence->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_reportButton->setObjectName(u"comparisonReportButton"_s);
    m_reportButton->setEnabled(false);

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    buttons->addButton(m_reportButton, QDialogButtonBox::ActionRole);
    auto *choices = new QHBoxLayout;
    for (const auto &[text, box] : {std::pair(tr("C&ompare:"), m_first), std::pair(tr("&With:"), m_second)}) {
        choices->addWidget(createBuddyLabel(text, box));
        choices->addWidget(box, 1);
    }
    choices->addWidget(m_day);
    auto *column = new QVBoxLayout(this);
    column->setSpacing(10);
    column->addLayout(choices);
    column->addWidget(m_period, 0, Qt::AlignRight);
    column->addWidget(m_view, 1);
    column->addWidget(m_sentence);
    column->addWidget(buttons);
    if (!request()) {
        m_sentence->setText(tr("A comparison needs two fields. Add another tracker first."));
        showCharts({});
    }
    for (QPushButton *button : findChildren<QPushButton *>())
        button->setAutoDefault(false);
    resize((QSize(58, 33) * fontMetrics().height()).boundedTo(availableClientArea(*this).size()));

    for (const QComboBox *box : {m_first, m_second, m_day})
        connect(box, &QComboBox::currentIndexChanged, this, &FieldComparisonDialog::requestChanged);
    connect(m_period, &PeriodSelector::periodChanged, this, &FieldComparisonDialog::requestChanged);
    connect(m_period, &PeriodSelector::inputErrorChanged, this, [this](const QString &text) {
        if (!text.isEmpty())
            m_sentence->setText(text);
    });
    connect(m_reportButton, &QPushButton::clicked, this, &FieldComparisonDialog::reportRequested);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

std::optional<FieldComparisonRequest> FieldComparisonDialog::request() const
{
    if (m_sides.size() < 2)
        return {};
    return FieldComparisonRequest{m_sides.at(m_first->currentIndex()), m_sides.at(m_second->currentIndex()),
                                  m_period->period().range, m_day->currentIndex() == 1};
}

void FieldComparisonDialog::setResult(const Result<FieldComparison> &result)
{
    m_sentence->setText(result ? comparisonLines(*result, locale()).join(u'\n')
                               : readErrorText(result.error()));
    showCharts(result && !result->pairs().isEmpty() ? std::optional(*result) : std::nullopt);
    announce(this, m_sentence->text());
}

/// Without a \p comparison, the sentence takes the place of the charts.
void FieldComparisonDialog::showCharts(const std::optional<FieldComparison> &comparison)
{
    m_view->setComparison(comparison);
    m_view->setVisible(comparison.has_value());
    m_reportButton->setEnabled(comparison.has_value());
    m_sentence->setAlignment(comparison ? Qt::AlignLeft : Qt::AlignCenter);
    static_cast<QVBoxLayout *>(layout())->setStretchFactor(m_sentence, comparison ? 0 : 1);
}

} // namespace daybook
