#include "ui/conflict/conflictdialog.h"

#include "sync/internal/widgets/flowlayout.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/presentation/entrytext.h"
#include "ui/widgets/dialogsize.h"
#include "ui_conflictdialog.h"

#include <utility>

#include <QScrollBar>

namespace daybook {

using namespace Qt::StringLiterals;

using Side = ConflictGrid::Side;

namespace {

/// The grid scrolls if the dialog would not fit into its parent window. Both heights are in lines of text.
constexpr int gridLinesInSmallWindow = 9;
constexpr int linesAroundGrid = 27;

} // namespace

ConflictDialog::ConflictDialog(const RecordConflict &conflict, TrackerList trackers, QWidget *parent)
    : QDialog(parent),
      ui(std::make_unique<Ui::ConflictDialog>()),
      m_conflict(conflict),
      m_trackers(std::move(trackers))
{
    ui->setupUi(this);
    setMinimumWidth(fontMetrics().averageCharWidth() * 76);
    resize(fontMetrics().averageCharWidth() * 100, 0);
    ui->conflictIcon->setIcon(themedIcon("conflict"_L1, Severity::Conflict));
    QPushButton *saveButton = ui->buttonBox->button(QDialogButtonBox::Save);
    saveButton->setObjectName(u"saveButton"_s);
    saveButton->setDefault(true);
    // Qt Designer does not support custom layouts.
    auto *keepButtonLayout = new FlowLayout(ui->keepButtonBar);
    for (QPushButton *button : {ui->keepLocalButton, ui->keepServerButton, ui->keepBothButton})
        keepButtonLayout->addWidget(button);
    updateConflict();
    setConflictCount(1);

    connect(ui->applyToAllCheckBox, &QCheckBox::toggled, this, &ConflictDialog::updateControls);
    connect(ui->keepLocalButton, &QPushButton::clicked, this, [this] { ui->grid->selectAll(Side::Local); });
    connect(ui->keepServerButton, &QPushButton::clicked, this, [this] { ui->grid->selectAll(Side::Server); });
    connect(ui->keepBothButton, &QPushButton::clicked, this, &ConflictDialog::setKeepBoth);
    connect(ui->grid, &ConflictGrid::selectionChanged, this, [this] {
        ui->keepBothButton->setChecked(false);
        updateControls();
    });
    connect(ui->buttonBox, &QDialogButtonBox::accepted, this, &ConflictDialog::submit);
    connect(ui->buttonBox, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

ConflictDialog::~ConflictDialog() = default;

void ConflictDialog::updateConflict()
{
    const bool isEntry = holdsEntries(m_conflict.collection);
    const bool isDeletedLocally = isEntry && !m_conflict.local;
    const bool isDeletedOnServer = isEntry && !m_conflict.remote;
    for (const auto &side : {m_conflict.local, m_conflict.remote, m_conflict.base})
        if (side) {
            QString headline = headlineText(m_conflict.collection, *side, m_trackers, locale());
            if (isEntry)
                headline += u'\n' + recordedAtText(m_conflict.collection, *side, locale());
            ui->headlineLabel->setText(headline);
            break;
        }
    if (isDeletedLocally) {
        ui->descriptionLabel->setText(tr("You deleted this entry, but it was changed on another device."));
        ui->keepLocalButton->setText(tr("&Delete Entry"));
        ui->keepServerButton->setText(tr("&Keep Entry"));
    } else if (isDeletedOnServer) {
        ui->descriptionLabel->setText(tr("You changed this entry, but it was deleted on another device."));
        ui->keepLocalButton->setText(tr("&Restore Entry"));
        ui->keepServerButton->setText(tr("&Delete Entry"));
    } else {
        if (isEntry)
            ui->descriptionLabel->setText(
                tr("This entry was also changed on another device. Choose which version to keep."));
        else
            ui->descriptionLabel->setText(
                tr("Another device made a different change. Choose which version to keep."));
        ui->keepLocalButton->setText(tr("Keep &Local Version"));
        ui->keepServerButton->setText(tr("Keep Server &Version"));
    }
    if (m_conflict.isRaisedByRepair)
        ui->descriptionLabel->setText(
            tr("The server no longer has the version that this device synced, possibly because it was "
               "restored from a backup. Choose which version to keep."));
    ui->keepBothButton->setVisible(canKeepBoth());
    ui->grid->setConflict(m_conflict, m_trackers);
    updateControls();
}

void ConflictDialog::setConflict(const std::optional<RecordConflict> &conflict)
{
    const bool isResolved = !conflict || conflict->id != m_conflict.id;
    const bool wasResolved = std::exchange(m_isResolved, isResolved);
    // The conflict can reappear: a large import briefly drops the entry from the list.
    if (isResolved != wasResolved) {
        ui->errorMessage->clear();
        updateControls();
    }
    if (isResolved && !wasResolved)
        showError(tr("This conflict has already been resolved."));
    if (isResolved || *conflict == m_conflict)
        return;
    m_conflict = *conflict;
    const bool keepsBoth = ui->keepBothButton->isChecked() && canKeepBoth();
    updateConflict();
    if (keepsBoth)
        setKeepBoth(true);
    showError(tr("A version has changed again. Review your selection before saving."));
}

void ConflictDialog::setConflictCount(qint64 count)
{
    ui->applyToAllCheckBox->setText(tr("&Apply to all %Ln conflict(s)", nullptr, static_cast<int>(count)));
    ui->applyToAllCheckBox->setVisible(count > 1);
    if (count <= 1)
        ui->applyToAllCheckBox->setChecked(false);
    updateGridHeight();
}

/// Returns true only for entries. A copy of a tracker would have no entries, and a copy of a rule would be
/// due twice.
bool ConflictDialog::canKeepBoth() const
{
    return holdsEntries(m_conflict.collection) && m_conflict.local && m_conflict.remote;
}

/// Checks or unchecks Keep Both. Checking it clears the per-field selection, which no longer applies.
void ConflictDialog::setKeepBoth(bool enabled)
{
    if (enabled)
        ui->grid->clearSelection();
    ui->keepBothButton->setChecked(enabled);
    updateControls();
}

void ConflictDialog::showError(const QString &text)
{
    ui->errorMessage->showError(text);
    growToFit(*this);
}

void ConflictDialog::updateControls()
{
    const bool keepsBoth = ui->keepBothButton->isChecked();
    ui->keepLocalButton->setChecked(!keepsBoth && ui->grid->isAllSelected(Side::Local));
    ui->keepServerButton->setChecked(!keepsBoth && ui->grid->isAllSelected(Side::Server));
    ui->grid->setDisabled(m_isResolved);
    ui->keepButtonBar->setDisabled(m_isResolved);
    ui->applyToAllCheckBox->setDisabled(m_isResolved);
    const bool isComplete = keptVersion() || (ui->grid->isComplete() && !ui->applyToAllCheckBox->isChecked());
    ui->buttonBox->button(QDialogButtonBox::Save)->setEnabled(!m_isResolved && isComplete);
    ui->outcomeLabel->setText(outcomeText());
    updateGridHeight();
}

/// Returns no value if the selection is incomplete or is not that of a Keep button.
std::optional<KeptVersion> ConflictDialog::keptVersion() const
{
    if (ui->keepBothButton->isChecked())
        return KeptVersion::Both;
    const bool keepsLocal = ui->grid->isAllSelected(Side::Local);
    if (keepsLocal == ui->grid->isAllSelected(Side::Server))
        return {};
    return keepsLocal ? KeptVersion::Local : KeptVersion::Remote;
}

QString ConflictDialog::outcomeForAllText() const
{
    const std::optional<KeptVersion> kept = keptVersion();
    if (kept == KeptVersion::Local)
        return tr("The local version will be kept in every conflict, even if it is a deletion.");
    if (kept == KeptVersion::Remote)
        return tr("The server version will be kept in every conflict, even if it is a deletion.");
    if (kept == KeptVersion::Both)
        return tr(
            "Both versions of every entry will be kept. Conflicts of trackers and settings will remain.");
    return tr("To resolve all conflicts, select the same version in each row.");
}

/// Describes the result of saving the current selection.
QString ConflictDialog::outcomeText() const
{
    if (m_isResolved)
        return {};
    if (ui->applyToAllCheckBox->isChecked())
        return outcomeForAllText();
    if (ui->keepBothButton->isChecked())
        return tr("The server version will be kept, and your version will be saved as a new entry.");
    if (!ui->grid->isComplete())
        return tr("Select the version to keep in each row.");
    if (!holdsEntries(m_conflict.collection))
        return tr("Your selection will apply on all devices.");
    const std::optional<Fields> fields = ui->grid->selectedFields();
    if (!fields)
        return tr("The entry will be deleted on all devices.");
    return tr("The entry will be saved as “%1”. The other values remain in its history.")
        .arg(headlineText(m_conflict.collection, *fields, m_trackers, locale()));
}

void ConflictDialog::submit()
{
    ui->errorMessage->clear();
    const std::optional<KeptVersion> kept = keptVersion();
    if (kept && ui->applyToAllCheckBox->isChecked()) {
        accept();
        Q_EMIT resolveAllRequested(*kept);
    } else if (kept == KeptVersion::Both) {
        Q_EMIT resolveRequested(*makeResolution(m_conflict, *kept));
    } else {
        Q_EMIT resolveRequested({m_conflict.id, m_conflict.serverVersion, ui->grid->selectedFields(), {}});
    }
}

void ConflictDialog::updateGridHeight()
{
    // The scroll area has no valid width before the dialog is shown. Allow for the scroll bar, which would
    // otherwise stay if it makes the text wrap.
    const int gridWidth = rect().marginsRemoved(layout()->contentsMargins()).width() -
                          ui->scrollArea->verticalScrollBar()->sizeHint().width();
    const int requiredHeight = ui->grid->layout()->totalHeightForWidth(gridWidth);
    const int lineHeight = fontMetrics().height();
    const int windowHeight = parentWidget() ? parentWidget()->window()->height() : 0;
    const int maxHeight =
        std::max(gridLinesInSmallWindow * lineHeight, windowHeight - linesAroundGrid * lineHeight);
    ui->scrollArea->setMinimumHeight(std::clamp(requiredHeight, 0, maxHeight));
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
