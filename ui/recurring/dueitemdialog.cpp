#include "ui/recurring/dueitemdialog.h"

#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryinputs.h"
#include "ui/widgets/controls.h"

#include <QLabel>

namespace daybook {

using namespace Qt::StringLiterals;

DueItemDialog::DueItemDialog(const DueItem &item, const TrackerList &trackers, QDate today, QWidget *parent)
    : TrackerDialog(tr("Add Due Entry"), tr("&Add"), parent)
{
    auto *inputs = new EntryInputs(u"due"_s);
    inputs->setTrackers(trackers);
    inputs->setTracker(trackers.forId(item.entry.trackerId));
    inputs->setEntry({{}, item.entry});
    auto *note = new QLineEdit(item.entry.note);
    note->setObjectName(u"dueNote"_s);
    inputs->addInput(u"note"_s, tr("&Note"), note, 5);
    auto *date = new DateTimeEdit(DateTimeEdit::Parts::Date, [today] { return today; });
    date->setObjectName(u"dueDateEdit"_s);
    date->setDate(item.day());
    inputs->addInput(u"date"_s, tr("&Date"), date);
    QLabel *explanation = createHintLabel(tr("Your changes apply only to this entry."));
    explanation->setAlignment(Qt::AlignTop);
    addWidget(inputs);
    addWidget(explanation, 1);
    resize(QSize(37, 13) * fontMetrics().height());
    inputs->focusFirstValue();

    const auto add = [this, inputs, note, date] {
        if (!date->value())
            showMessage(date->errorText(), date);
        else if (const auto entry = inputs->validate(EntryTime(date->date()), {{u"note"_s, note->text()}}))
            Q_EMIT addRequested(*entry);
    };
    connect(this, &TrackerDialog::submitted, this, add);
    connect(inputs, &EntryInputs::submitRequested, this, add);
}

} // namespace daybook
