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

/// A taller grid scrolls, so that the dialog fits a small screen.
constexpr int maxVisibleGridLines = 11;

/// A scroll area that prefers its minimum size.
class CompactScrollArea final : public QScrollArea
{
public:
    QSize sizeHint() const override { return minimumSize(); }
};

QPushButton *createKeepButton()
{
    auto *button = new QPushButton;
    button->setCheckable(true);
    button->setAutoDefault(false);
    return button;
}

} // namespace

ConflictDialog::ConflictDialog(const EntryConflict &conflict, QWidget *parent)
    : QDialog(parent),
      m_conflict(conflict),
      m_headline(createWrappingLabel()),
      m_description(createWrappingLabel()),
      m_grid(new ConflictGrid),
      m_scrollArea(new CompactScrollArea),
      m_keepLocalButton(createKeepButton()),
      m_keepServerButton(createKeepButton()),
      m_keepBothButton(createKeepButton()),
      m_outcome(createWrappingLabel()),
      m_message(new InlineMessage)
{
    setWindowTitle(tr("Conflict"));
    m_keepLocalButton->setObjectName(QStringLiteral("keepMineButton"));
    m_keepServerButton->setObjectName(QStringLiteral("keepTheirsButton"));
    m_keepBothButton->setObjectName(QStringLiteral("keepBothButton"));
    setMinimumWidth(fontMetrics().averageCharWidth() * 76);
    resize(fontMetrics().averageCharWidth() * 92, 0);
    setupUi();
    updateConflict();
    connect(m_grid, &ConflictGrid::selectionChanged, this, [this] {
        m_keepBothButton->setChecked(false);
        updateControls();
    });
}

void ConflictDialog::setupUi()
{
    QFont bold = m_headline->font();
    bold.setBold(true);
    m_headline->setFont(bold);
    auto *header = new QGridLayout;
    header->setColumnStretch(1, 1);
    header->addWidget(new IconLabel(themedIcon(QLatin1StringView("conflict"), Severity::Conflict)), 0, 0,
                      Qt::AlignTop);
    header->addWidget(m_headline, 0, 1);
    header->addWidget(m_description, 1, 1);

    m_scrollArea->setWidget(m_grid);
    m_scrollArea->setWidgetResizable(true);
    m_scrollArea->setFrameShape(QFrame::NoFrame);
    m_scrollArea->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scrollArea->setFocusPolicy(Qt::NoFocus); // The area scrolls to the focused option.

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel);
    m_saveButton = buttons->button(QDialogButtonBox::Save);
    m_saveButton->setObjectName(QStringLiteral("saveButton"));
    m_saveButton->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &ConflictDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *column = new QVBoxLayout(this);
    column->setSpacing(fontMetrics().height() * 2 / 3);
    column->addLayout(header);
    column->addWidget(m_scrollArea, 1);
    column->addLayout(createKeepButtons());
    column->addWidget(m_outcome);
    column->addWidget(m_message);
    column->addWidget(buttons);
}

QLayout *ConflictDialog::createKeepButtons()
{
    auto *row = new FlowLayout;
    for (QPushButton *button : {m_keepLocalButton, m_keepServerButton, m_keepBothButton})
        row->addWidget(button);
    connect(m_keepLocalButton, &QPushButton::clicked, m_grid, [this] { m_grid->selectAll(Side::Local); });
    connect(m_keepServerButton, &QPushButton::clicked, m_grid, [this] { m_grid->selectAll(Side::Server); });
    connect(m_keepBothButton, &QPushButton::clicked, this, &ConflictDialog::setKeepBoth);
    return row;
}

void ConflictDialog::updateConflict()
{
    const bool isDeletedLocally = !m_conflict.local;
    const bool isDeletedOnServer = !m_conflict.remote;
    for (const auto &side : {m_conflict.local, m_conflict.remote, m_conflict.base})
        if (side) {
            m_headline->setText(headlineText(*side, locale()));
            break;
        }
    m_description->setText(
        isDeletedLocally    ? tr("You deleted this entry here, and it was changed elsewhere meanwhile.")
        : isDeletedOnServer ? tr("You changed this entry here, and it was deleted elsewhere meanwhile.")
                            : tr("This entry was changed here and elsewhere. Choose what it shall be."));
    m_keepLocalButton->setText(isDeletedLocally    ? tr("&Delete it")
                               : isDeletedOnServer ? tr("&Bring it back")
                                                   : tr("Keep &mine"));
    m_keepServerButton->setText(isDeletedLocally    ? tr("&Keep it")
                                : isDeletedOnServer ? tr("&Let it go")
                                                    : tr("Keep &theirs"));
    m_keepBothButton->setText(tr("Keep &both as two entries"));
    m_keepBothButton->setHidden(isDeletedLocally || isDeletedOnServer);
    m_grid->setConflict(m_conflict);
    updateControls();
}

void ConflictDialog::setConflict(const std::optional<EntryConflict> &conflict)
{
    const bool isResolved = !conflict || conflict->id != m_conflict.id;
    const bool wasResolved = std::exchange(m_isResolved, isResolved);
    // The conflict can reappear: a large import briefly drops the entry from the list.
    if (isResolved != wasResolved) {
        m_message->clear();
        updateControls();
    }
    if (isResolved && !wasResolved)
        showError(tr("There is nothing to decide any more: the conflict ended meanwhile."));
    if (isResolved || *conflict == m_conflict)
        return;
    const bool keepsBoth = m_keepBothButton->isChecked() && conflict->local && conflict->remote;
    m_conflict = *conflict;
    updateConflict();
    if (keepsBoth)
        setKeepBoth(true);
    showError(
        tr("The entry has changed again meanwhile. What you chose is still chosen; please look again."));
}

/// Keeping both versions clears the per-field selection, which no longer applies.
void ConflictDialog::setKeepBoth(bool enabled)
{
    if (enabled)
        m_grid->clearSelection();
    m_keepBothButton->setChecked(enabled);
    updateControls();
}

void ConflictDialog::showError(const QString &text)
{
    m_message->showError(text);
    growToFit(*this);
}

void ConflictDialog::updateControls()
{
    const bool keepsBoth = m_keepBothButton->isChecked();
    m_keepLocalButton->setChecked(!keepsBoth && m_grid->isAllSelected(Side::Local));
    m_keepServerButton->setChecked(!keepsBoth && m_grid->isAllSelected(Side::Server));
    for (QWidget *widget :
         std::initializer_list<QWidget *>{m_grid, m_keepLocalButton, m_keepServerButton, m_keepBothButton})
        widget->setDisabled(m_isResolved);
    m_saveButton->setEnabled(!m_isResolved && (keepsBoth || m_grid->isComplete()));
    m_outcome->setText(outcomeText());
    updateGridHeight();
}

/// Describes the result of saving the current selection.
QString ConflictDialog::outcomeText() const
{
    if (m_isResolved)
        return {};
    if (m_keepBothButton->isChecked())
        return tr("The entry becomes what the server has. Yours becomes an entry of its own.");
    if (!m_grid->isComplete())
        return tr("Choose above what stays.");
    const std::optional<EntryFields> fields = m_grid->selectedFields();
    if (!fields)
        return tr("The entry is deleted everywhere.");
    return tr("The entry becomes %1. The rest stays among its earlier values.")
        .arg(headlineText(*fields, locale()));
}

void ConflictDialog::submit()
{
    m_message->clear();
    if (m_keepBothButton->isChecked())
        Q_EMIT resolveRequested(
            {m_conflict.id, m_conflict.serverVersion, m_conflict.remote, m_conflict.local});
    else
        Q_EMIT resolveRequested({m_conflict.id, m_conflict.serverVersion, m_grid->selectedFields(), {}});
}

void ConflictDialog::updateGridHeight()
{
    const int requiredHeight = m_grid->layout()->totalHeightForWidth(m_scrollArea->viewport()->width());
    m_scrollArea->setMinimumHeight(
        std::clamp(requiredHeight, 0, fontMetrics().height() * maxVisibleGridLines));
    growToFit(*this);
}

void ConflictDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    updateGridHeight();
}

void ConflictDialog::resizeEvent(QResizeEvent *event)
{
    QDialog::resizeEvent(event);
    updateGridHeight();
}

} // namespace daybook
