#include "ui/importexport/exportscopedialog.h"

#include "models/tracker/trackerlist.h"
#include "ui/widgets/controls.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QStyle>
#include <QVBoxLayout>

namespace daybook {

using namespace Qt::StringLiterals;

ExportScopeDialog::ExportScopeDialog(const ExportScope &view, const QList<RecordId> &selectedIds,
                                     const TrackerList &trackers, QWidget *parent)
    : QDialog(parent)
{
    setWindowTitle(tr("Export Entries"));
    setMinimumWidth(fontMetrics().averageCharWidth() * 66);
    auto *column = new QVBoxLayout(this);
    const int indent = style()->pixelMetric(QStyle::PM_ExclusiveIndicatorWidth) +
                       style()->pixelMetric(QStyle::PM_RadioButtonLabelSpacing);
    const auto addChoice = [&](const QString &objectName, const QString &text, const QString &description,
                               const ExportScope &scope) {
        auto *button = new QRadioButton(text);
        button->setObjectName(objectName);
        button->setAccessibleDescription(description);
        QLabel *label = createHintLabel(description);
        label->setContentsMargins(indent, 0, 0, fontMetrics().height() / 3);
        column->addWidget(button);
        column->addWidget(label);
        connect(this, &QDialog::accepted, button, [this, button, scope] {
            if (button->isChecked())
                Q_EMIT scopeChosen(scope);
        });
        return button;
    };
    QRadioButton *selection = nullptr;
    if (!selectedIds.isEmpty())
        selection = addChoice(u"exportSelectionButton"_s, tr("&Selection"),
                              tr("%Ln selected entry(s)", nullptr, static_cast<int>(selectedIds.size())),
                              {.ids = selectedIds});
    QRadioButton *currentView =
        addChoice(u"exportViewButton"_s, tr("Current &view"), describeView(*view.filter, trackers), view);
    addChoice(u"exportEverythingButton"_s, tr("Ever&ything"), tr("All entries of all trackers"), {});

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    buttons->addButton(tr("&Export…"), QDialogButtonBox::AcceptRole)->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    column->addStretch();
    column->addWidget(buttons);

    // A single selected row is usually just the row that the user clicked last.
    QRadioButton *initial = selectedIds.size() > 1 ? selection : currentView;
    initial->setChecked(true);
    initial->setFocus();
}

QString ExportScopeDialog::describeView(const EntryFilter &filter, const TrackerList &trackers) const
{
    QStringList parts = {filter.trackerId ? trackers.forId(*filter.trackerId).title() : tr("All trackers")};
    const auto dateText = [this](QDate day) {
        return day.isValid() ? locale().toString(day, QLocale::ShortFormat) : u"…"_s;
    };
    if (filter.from.isValid() || filter.to.isValid())
        parts += u"%1 – %2"_s.arg(dateText(filter.from), dateText(filter.to));
    if (!filter.search.isEmpty() || filter.sync != EntryFilter::Sync::All || filter.errorCode)
        parts += tr("Only the listed entries");
    return parts.join(u" · ");
}

} // namespace daybook
