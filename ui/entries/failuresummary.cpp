#include "ui/entries/failuresummary.h"

#include "ui/presentation/errortext.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/iconlabel.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QPushButton>

#include <algorithm>

namespace daybook {

namespace {

constexpr size_t mostRowsInSight = 3;

QString causeSentence(const AttentionCause &cause)
{
    const ProblemText problem = cause.errorCode.isEmpty()
                                    ? ProblemText{AttentionView::tr("made by a newer version of Daybook"),
                                                  AttentionView::tr("Install the latest version of Daybook.")}
                                    : problemText(cause.errorCode);
    const QString sentence =
        cause.entries == 1
            ? AttentionView::tr("1 entry: %1.").arg(problem.what)
            : AttentionView::tr("%1 entries: %2.").arg(QLocale().toString(cause.entries), problem.what);
    return problem.whatToDo.isEmpty() ? sentence : sentence + QLatin1Char(' ') + problem.whatToDo;
}

QPushButton *button(const QString &text)
{
    auto *made = new QPushButton(text);
    made->setAutoDefault(false);
    return made;
}

/// An icon and a sentence, which buttons can follow.
QHBoxLayout *lineOf(QWidget *row, const QIcon &icon, QLabel *text)
{
    auto *line = new QHBoxLayout(row);
    const int room = row->fontMetrics().height() / 4;
    line->setContentsMargins(2 * room, room, room, room);
    line->addWidget(new IconLabel(icon));
    line->addWidget(text, 1);
    text->setTextFormat(Qt::PlainText);
    text->setWordWrap(true);
    return line;
}

} // namespace

struct AttentionView::Row
{
    explicit Row(QString code) : errorCode(std::move(code))
    {
        auto *line = lineOf(widget.get(), glyph(QLatin1StringView("needs-attention"), Tone::Alarm), text);
        line->addWidget(show);
        line->addWidget(retry);
        text->setObjectName(QStringLiteral("causeLabel"));
        show->setObjectName(QStringLiteral("showCauseButton"));
        retry->setObjectName(QStringLiteral("retryCauseButton"));
        show->setCheckable(true);
        show->setToolTip(tr("List only the entries with this cause"));
        retry->setToolTip(tr("Send all entries with this cause once more as they are"));
        retry->setHidden(errorCode.isEmpty()); // nobody refused it
    }

    void set(const AttentionCause &cause)
    {
        const QString sentence = causeSentence(cause);
        if (sentence == text->text())
            return;
        text->setText(sentence);
        show->setAccessibleName(tr("Show these: %1").arg(sentence));
        retry->setAccessibleName(tr("Retry all: %1").arg(sentence));
    }

    bool hasFocus() const { return show->hasFocus() || retry->hasFocus(); }

    QString errorCode;
    std::unique_ptr<QWidget> widget = std::make_unique<QWidget>();
    QLabel *text = new QLabel;
    QPushButton *show = button(tr("Show these"));
    QPushButton *retry = button(tr("Retry all"));
};

AttentionView::AttentionView(QWidget *parent)
    : QScrollArea(parent),
      m_conflicts(new QWidget),
      m_conflictsText(new QLabel)
{
    setAccessibleName(tr("Needs attention"));
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus); // its buttons are reached one by one, and come into view then
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWidgetResizable(true);
    setWidget(new QWidget);
    auto *rows = new QVBoxLayout(widget());
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    addConflictsRow();
    adaptHeight();
}

AttentionView::~AttentionView() = default;

void AttentionView::setCauses(const QList<AttentionCause> &causes)
{
    const auto isOf = [](const QString &code) {
        return [&code](const auto &each) { return each->errorCode == code; };
    };
    const auto stays = [&causes](const std::unique_ptr<Row> &row) {
        return std::any_of(causes.begin(), causes.end(),
                           [&row](const AttentionCause &cause) { return cause.errorCode == row->errorCode; });
    };
    const auto gone = std::stable_partition(m_rows.begin(), m_rows.end(), stays);
    const bool losesFocus = std::any_of(gone, m_rows.end(), [](const auto &row) { return row->hasFocus(); });
    m_rows.erase(gone, m_rows.end());
    for (const AttentionCause &cause : causes) {
        if (std::none_of(m_rows.begin(), m_rows.end(), isOf(cause.errorCode)))
            addRow(cause.errorCode);
        (*std::find_if(m_rows.begin(), m_rows.end(), isOf(cause.errorCode)))->set(cause);
    }
    adaptHeight();
    if (losesFocus && !m_rows.empty())
        m_rows.front()->show->setFocus();
    if (m_chosen && std::none_of(m_rows.begin(), m_rows.end(), isOf(*m_chosen)))
        choose({});
}

void AttentionView::addConflictsRow()
{
    auto *line = lineOf(m_conflicts, glyph(QLatin1StringView("conflict"), Tone::Decision), m_conflictsText);
    QPushButton *show = button(tr("Show conflicts"));
    show->setObjectName(QStringLiteral("showConflictsButton"));
    m_conflictsText->setObjectName(QStringLiteral("conflictsLabel"));
    show->setToolTip(tr("List only the entries in conflict, each of which can be decided there"));
    line->addWidget(show);
    connect(show, &QPushButton::clicked, this, &AttentionView::conflictsRequested);
    widget()->layout()->addWidget(m_conflicts);
    m_conflicts->hide();
}

void AttentionView::setConflicts(qint64 count)
{
    m_conflictsText->setText(count == 1 ? tr("1 entry was changed here and elsewhere. Decide what stays.")
                                        : tr("%1 entries were changed here and elsewhere. Decide what stays.")
                                              .arg(locale().toString(count)));
    m_conflicts->setVisible(count > 0);
    adaptHeight();
}

void AttentionView::addRow(const QString &errorCode)
{
    QWidget *above = m_rows.empty() ? m_conflicts->findChild<QPushButton *>() : m_rows.back()->retry;
    Row &row = *m_rows.emplace_back(std::make_unique<Row>(errorCode));
    widget()->layout()->addWidget(row.widget.get());
    setTabOrder(above, row.show);
    setTabOrder(row.show, row.retry);
    connect(row.show, &QPushButton::clicked, this,
            [this, errorCode](bool chosen) { choose(chosen ? std::optional(errorCode) : std::nullopt); });
    connect(row.retry, &QPushButton::clicked, this,
            [this, errorCode] { Q_EMIT retryCauseRequested(errorCode); });
}

void AttentionView::choose(const std::optional<QString> &errorCode)
{
    m_chosen = errorCode;
    for (const auto &row : m_rows)
        row->show->setChecked(row->errorCode == errorCode);
    Q_EMIT causeChosen(errorCode);
}

void AttentionView::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    adaptHeight();
}

void AttentionView::changeEvent(QEvent *event)
{
    QScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        adaptHeight();
}

void AttentionView::adaptHeight()
{
    const auto heightOf = [this](const QWidget *row) {
        return row->layout()->totalHeightForWidth(viewport()->width());
    };
    const bool hasConflicts = !m_conflicts->isHidden();
    int height = hasConflicts ? heightOf(m_conflicts) : 0;
    for (size_t row = 0; row < std::min(m_rows.size(), mostRowsInSight - (hasConflicts ? 1 : 0)); ++row)
        height += heightOf(m_rows[row]->widget.get());
    setFixedHeight(height);
}

} // namespace daybook
