#include "ui/entries/failuresummary.h"

#include "sync/internal/problemtext.h"
#include "sync/internal/widgets/iconlabel.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/widgets/controls.h"

#include <DaybookSync/Attempt>

#include <QApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QPushButton>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr size_t maxVisibleCauseRows = 3;

ProblemText causeProblem(const FailureGroup &cause)
{
    if (cause.errorCode.isEmpty())
        return {FailureSummary::tr("the change was made by a newer version of Daybook"),
                FailureSummary::tr("Install the latest version of Daybook.")};
    return problemText(cause.errorCode);
}

QString causeText(const FailureGroup &cause)
{
    if (cause.errorCode == clientcode::lostByServer)
        return FailureSummary::tr(
            "%Ln deleted entry(s) reappeared on the server. The restore from a backup "
            "may have been meant to bring them back. Choose whether to delete them again or keep them.",
            nullptr, static_cast<int>(cause.recordCount));
    const ProblemText description = causeProblem(cause);
    const QString summary = FailureSummary::tr("%Ln entry(s) could not be synced: %1.", nullptr,
                                               static_cast<int>(cause.recordCount))
                                .arg(description.reason);
    return description.advice.isEmpty() ? summary : summary + QLatin1Char(' ') + description.advice;
}

/// Lays out \p icon and \p label in \p row. The caller can append buttons to the returned layout.
QHBoxLayout *createSummaryRowLayout(QWidget *row, const QIcon &icon, QLabel *label)
{
    auto *layout = new QHBoxLayout(row);
    const int margin = row->fontMetrics().height() / 4;
    layout->setContentsMargins(2 * margin, margin, margin, margin);
    layout->addWidget(new IconLabel(icon));
    layout->addWidget(label, 1);
    return layout;
}

} // namespace

struct FailureSummary::Row
{
    explicit Row(QString code) : errorCode(std::move(code))
    {
        auto *layout =
            createSummaryRowLayout(widget.get(), themedIcon("needs-attention"_L1, Severity::Error), label);
        layout->addWidget(showButton);
        layout->addWidget(retryButton);
        layout->addWidget(discardButton);
        label->setObjectName(u"causeLabel"_s);
        showButton->setObjectName(u"showCauseButton"_s);
        retryButton->setObjectName(u"retryCauseButton"_s);
        discardButton->setObjectName(u"discardCauseButton"_s);
        showButton->setCheckable(true);
        showButton->setToolTip(tr("Show only the entries with this error"));
        if (isLostDeletion)
            retryButton->setToolTip(tr("Delete all of these entries again"));
        else
            retryButton->setToolTip(tr("Send all entries with this error again"));
        discardButton->setToolTip(tr("Discard the deletions and keep all of these entries"));
        discardButton->setHidden(!isLostDeletion);   // Discarding other changes would lose the user's input.
        retryButton->setHidden(errorCode.isEmpty()); // Quarantined operations cannot be retried.
    }

    void setCause(const FailureGroup &cause)
    {
        const QString text = causeText(cause);
        if (text == label->text())
            return;
        label->setText(text);
        showButton->setAccessibleName(tr("Show entries: %1").arg(text));
        const QString retryName = isLostDeletion ? tr("Delete again: %1") : tr("Retry all: %1");
        retryButton->setAccessibleName(retryName.arg(text));
        discardButton->setAccessibleName(tr("Keep entries: %1").arg(text));
    }

    bool hasFocus() const { return widget->isAncestorOf(QApplication::focusWidget()); }

    QString errorCode;
    bool isLostDeletion = errorCode == clientcode::lostByServer;
    std::unique_ptr<QWidget> widget = std::make_unique<QWidget>();
    QLabel *label = createWrappingLabel();
    QPushButton *showButton = new QPushButton(tr("Show Entries"));
    QPushButton *retryButton = new QPushButton(isLostDeletion ? tr("Delete Again") : tr("Retry All"));
    QPushButton *discardButton = new QPushButton(tr("Keep Entries"));
};

FailureSummary::FailureSummary(QWidget *parent)
    : QScrollArea(parent),
      m_conflictsRow(new QWidget),
      m_conflictsLabel(createWrappingLabel())
{
    setAccessibleName(tr("Needs attention"));
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus); // Only the buttons take focus.
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWidgetResizable(true);
    setWidget(new QWidget);
    auto *rowsLayout = new QVBoxLayout(widget());
    rowsLayout->setContentsMargins(0, 0, 0, 0);
    rowsLayout->setSpacing(0);
    addConflictsRow();
    updateHeight();
}

FailureSummary::~FailureSummary() = default;

void FailureSummary::setCauses(const QList<FailureGroup> &causes)
{
    const auto hasErrorCode = [](const QString &code) {
        return [&code](const auto &row) { return row->errorCode == code; };
    };
    const auto isRetained = [&causes](const std::unique_ptr<Row> &row) {
        return std::any_of(causes.begin(), causes.end(),
                           [&row](const FailureGroup &cause) { return cause.errorCode == row->errorCode; });
    };
    const auto firstRemoved = std::stable_partition(m_rows.begin(), m_rows.end(), isRetained);
    const bool losesFocus =
        std::any_of(firstRemoved, m_rows.end(), [](const auto &row) { return row->hasFocus(); });
    m_rows.erase(firstRemoved, m_rows.end());
    for (const FailureGroup &cause : causes) {
        if (std::none_of(m_rows.begin(), m_rows.end(), hasErrorCode(cause.errorCode)))
            addRow(cause.errorCode);
        (*std::find_if(m_rows.begin(), m_rows.end(), hasErrorCode(cause.errorCode)))->setCause(cause);
    }
    updateHeight();
    if (losesFocus && !m_rows.empty())
        m_rows.front()->showButton->setFocus();
    if (m_selectedCause && std::none_of(m_rows.begin(), m_rows.end(), hasErrorCode(*m_selectedCause)))
        selectCause({});
}

void FailureSummary::addConflictsRow()
{
    auto *rowLayout = createSummaryRowLayout(m_conflictsRow, themedIcon("conflict"_L1, Severity::Conflict),
                                             m_conflictsLabel);
    auto *resolveButton = new QPushButton(tr("Resolve…"));
    resolveButton->setObjectName(u"resolveConflictsButton"_s);
    m_conflictsLabel->setObjectName(u"conflictsLabel"_s);
    resolveButton->setToolTip(tr("Compare both versions and choose which to keep"));
    rowLayout->addWidget(resolveButton);
    connect(resolveButton, &QPushButton::clicked, this, &FailureSummary::resolveRequested);
    widget()->layout()->addWidget(m_conflictsRow);
    m_conflictsRow->hide();
}

void FailureSummary::setConflictCount(qint64 count)
{
    m_conflictsLabel->setText(tr("%Ln entry(s) also changed on another device. Choose which version to keep.",
                                 nullptr, static_cast<int>(count)));
    m_conflictsRow->setVisible(count > 0);
    updateHeight();
}

void FailureSummary::addRow(const QString &errorCode)
{
    QWidget *previousButton =
        m_rows.empty() ? m_conflictsRow->findChild<QPushButton *>() : m_rows.back()->discardButton;
    Row &row = *m_rows.emplace_back(std::make_unique<Row>(errorCode));
    widget()->layout()->addWidget(row.widget.get());
    chainTabOrder(previousButton, {row.showButton, row.retryButton, row.discardButton});
    connect(row.showButton, &QPushButton::clicked, this, [this, errorCode](bool checked) {
        selectCause(checked ? std::optional(errorCode) : std::nullopt);
    });
    connect(row.retryButton, &QPushButton::clicked, this,
            [this, errorCode] { Q_EMIT retryCauseRequested(errorCode); });
    connect(row.discardButton, &QPushButton::clicked, this,
            [this, errorCode] { Q_EMIT discardCauseRequested(errorCode); });
}

void FailureSummary::selectCause(const std::optional<QString> &errorCode)
{
    m_selectedCause = errorCode;
    for (const auto &row : m_rows)
        row->showButton->setChecked(row->errorCode == errorCode);
    Q_EMIT causeSelected(errorCode);
}

void FailureSummary::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    updateHeight();
}

void FailureSummary::changeEvent(QEvent *event)
{
    QScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        updateHeight();
}

void FailureSummary::updateHeight()
{
    const auto rowHeight = [this](const QWidget *row) {
        return row->layout()->totalHeightForWidth(viewport()->width());
    };
    const bool hasConflicts = !m_conflictsRow->isHidden();
    int height = hasConflicts ? rowHeight(m_conflictsRow) : 0;
    const size_t maxRows = hasConflicts ? maxVisibleCauseRows - 1 : maxVisibleCauseRows;
    for (size_t row = 0; row < std::min(m_rows.size(), maxRows); ++row)
        height += rowHeight(m_rows[row]->widget.get());
    setFixedHeight(height);
}

} // namespace daybook
