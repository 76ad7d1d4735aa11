#include "ui/conflict/conflictdialog.h"

#include "ui/conflict/conflictgrid.h"
#include "ui/presentation/entrytext.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/dialogsize.h"
#include "ui/widgets/flowlayout.h"
#include "ui/widgets/iconlabel.h"
#include "ui/widgets/inlinemessage.h"
#include "ui/widgets/widgetutils.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <utility>

namespace daybook {

using Side = ConflictGrid::Side;

namespace {

/// More than that is reached by scrolling, so that the dialog fits a small screen.
constexpr int mostLinesInSight = 11;

/// No higher than it has to be, as long as nobody makes the dialog larger.
class GridArea final : public QScrollArea
{
public:
    QSize sizeHint() const override { return minimumSize(); }
};

QPushButton *choice()
{
    auto *made = new QPushButton;
    made->setCheckable(true);
    made->setAutoDefault(false);
    return made;
}

} // namespace

ConflictDialog::ConflictDialog(const EntryConflict &conflict, QWidget *parent)
    : QDialog(parent),
      m_conflict(conflict),
      m_headline(wrappingLabel()),
      m_question(wrappingLabel()),
      m_grid(new ConflictGrid),
      m_area(new GridArea),
      m_keepMine(choice()),
      m_keepTheirs(choice()),
      m_keepBoth(choice()),
      m_outcome(wrappingLabel()),
      m_message(new MessageLine)
{
    setWindowTitle(tr("Conflict"));
    m_keepMine->setObjectName(QStringLiteral("keepMineButton"));
    m_keepTheirs->setObjectName(QStringLiteral("keepTheirsButton"));
    m_keepBoth->setObjectName(QStringLiteral("keepBothButton"));
    setMinimumWidth(fontMetrics().averageCharWidth() * 76);
    resize(fontMetrics().averageCharWidth() * 92, 0);
    layOut();
    showConflict();
    connect(m_grid, &ConflictGrid::choiceChanged, this, [this] {
        m_keepBoth->setChecked(false);
        adapt();
    });
}

void ConflictDialog::layOut()
{
    QFont bold = m_headline->font();
    bold.setBold(true);
    m_headline->setFont(bold);
    auto *head = new QGridLayout;
    head->setColumnStretch(1, 1);
    head->addWidget(new IconLabel(glyph(QLatin1StringView("conflict"), Tone::Decision)), 0, 0, Qt::AlignTop);
    head->addWidget(m_headline, 0, 1);
    head->addWidget(m_question, 1, 1);

    m_area->setWidget(m_grid);
    m_area->setWidgetResizable(true);
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_area->setFocusPolicy(Qt::NoFocus); // its choices come into view as they are reached

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel);
    m_save = buttons->button(QDialogButtonBox::Save);
    m_save->setObjectName(QStringLiteral("saveButton"));
    m_save->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &ConflictDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *column = new QVBoxLayout(this);
    column->setSpacing(fontMetrics().height() * 2 / 3);
    column->addLayout(head);
    column->addWidget(m_area, 1);
    column->addLayout(wholeChoices());
    column->addWidget(m_outcome);
    column->addWidget(m_message);
    column->addWidget(buttons);
}

QLayout *ConflictDialog::wholeChoices()
{
    auto *row = new FlowLayout;
    for (QPushButton *each : {m_keepMine, m_keepTheirs, m_keepBoth})
        row->addWidget(each);
    connect(m_keepMine, &QPushButton::clicked, m_grid, [this] { m_grid->chooseAll(Side::Mine); });
    connect(m_keepTheirs, &QPushButton::clicked, m_grid, [this] { m_grid->chooseAll(Side::Theirs); });
    connect(m_keepBoth, &QPushButton::clicked, this, &ConflictDialog::keepBoth);
    return row;
}

void ConflictDialog::showConflict()
{
    const bool isGoneHere = !m_conflict.mine;
    const bool isGoneThere = !m_conflict.theirs;
    for (const auto &side : {m_conflict.mine, m_conflict.theirs, m_conflict.base})
        if (side) {
            m_headline->setText(headlineText(*side, locale()));
            break;
        }
    m_question->setText(
        isGoneHere    ? tr("You deleted this entry here, and it was changed elsewhere meanwhile.")
        : isGoneThere ? tr("You changed this entry here, and it was deleted elsewhere meanwhile.")
                      : tr("This entry was changed here and elsewhere. Choose what it shall be."));
    m_keepMine->setText(isGoneHere    ? tr("&Delete it")
                        : isGoneThere ? tr("&Bring it back")
                                      : tr("Keep &mine"));
    m_keepTheirs->setText(isGoneHere ? tr("&Keep it") : isGoneThere ? tr("&Let it go") : tr("Keep &theirs"));
    m_keepBoth->setText(tr("Keep &both as two entries"));
    m_keepBoth->setHidden(isGoneHere || isGoneThere);
    m_grid->setConflict(m_conflict);
    adapt();
}

void ConflictDialog::setConflict(const std::optional<EntryConflict> &conflict)
{
    const bool isOver = !conflict || conflict->id != m_conflict.id;
    const bool wasOver = std::exchange(m_isOver, isOver);
    if (isOver != wasOver) { // also back: the list loses sight of an entry while much is imported
        m_message->clear();
        adapt();
    }
    if (isOver && !wasOver)
        showError(tr("There is nothing to decide any more: the conflict ended meanwhile."));
    if (isOver || *conflict == m_conflict)
        return;
    const bool keepsBoth = m_keepBoth->isChecked() && conflict->mine && conflict->theirs;
    m_conflict = *conflict;
    showConflict();
    if (keepsBoth)
        keepBoth(true);
    showError(
        tr("The entry has changed again meanwhile. What you chose is still chosen; please look again."));
}

/// Which side each line takes says nothing then.
void ConflictDialog::keepBoth(bool keeps)
{
    if (keeps)
        m_grid->chooseNone();
    m_keepBoth->setChecked(keeps);
    adapt();
}

void ConflictDialog::showError(const QString &text)
{
    m_message->show(text);
    makeRoom(*this);
}

void ConflictDialog::adapt()
{
    const bool keepsBoth = m_keepBoth->isChecked();
    m_keepMine->setChecked(!keepsBoth && m_grid->isAll(Side::Mine));
    m_keepTheirs->setChecked(!keepsBoth && m_grid->isAll(Side::Theirs));
    for (QWidget *part : std::initializer_list<QWidget *>{m_grid, m_keepMine, m_keepTheirs, m_keepBoth})
        part->setDisabled(m_isOver);
    m_save->setEnabled(!m_isOver && (keepsBoth || m_grid->isComplete()));
    m_outcome->setText(outcomeText());
    adaptHeight();
}

/// What saving would do, before it is done.
QString ConflictDialog::outcomeText() const
{
    if (m_isOver)
        return {};
    if (m_keepBoth->isChecked())
        return tr("The entry becomes what the server has. Yours becomes an entry of its own.");
    if (!m_grid->isComplete())
        return tr("Choose above what stays.");
    const std::optional<EntryFields> chosen = m_grid->chosen();
    if (!chosen)
        return tr("The entry is deleted everywhere.");
    return tr("The entry becomes %1. The rest stays among its earlier values.")
        .arg(headlineText(*chosen, locale()));
}

void ConflictDialog::submit()
{
    m_message->clear();
    if (m_keepBoth->isChecked())
        Q_EMIT decisionRequested({m_conflict.id, m_conflict.version, m_conflict.theirs, m_conflict.mine});
    else
        Q_EMIT decisionRequested({m_conflict.id, m_conflict.version, m_grid->chosen(), {}});
}

void ConflictDialog::adaptHeight()
{
    const int needed = m_grid->layout()->totalHeightForWidth(m_area->viewport()->width());
    m_area->setMinimumHeight(std::clamp(needed, 0, fontMetrics().height() * mostLinesInSight));
    makeRoom(*this);
}

void ConflictDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    adaptHeight();
}

void ConflictDialog::resizeEvent(QResizeEvent *event)
{
    QDialog::resizeEvent(event);
    adaptHeight();
}

} // namespace daybook
