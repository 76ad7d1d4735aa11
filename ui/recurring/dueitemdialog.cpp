#include "ui/recurring/dueitemdialog.h"

#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryinputs.h"
#include "ui/widgets/controls.h"

#include <QLabel>

namespace daybook {

using namespace Qt::StringLiterals;

DueItemDialog::DueItemDialog(const DueItem &item, const TrackerList &trackers, QDate today, QWidget *parent)
    : TrackerDialog(tr("Add Due Entry"), tr("&Add"), parent),
      m_inputs(new EntryInputs(u"due"_s))
{
    m_inputs->setTrackers(trackers);
    m_inputs->setTracker(trackers.forId(item.entry.trackerId));
    m_inputs->setEntry({{}, item.entry});
    auto *note = new QLineEdit(item.entry.note);
    note->setObjectName(u"dueNote"_s);
    m_inputs->addInput(u"note"_s, tr("&Note"), note, 5);
    auto *date = new DateTimeEdit(DateTimeEdit::Parts::Date, [today] { return today; });
    date->setObjectName(u"dueDateEdit"_s);
    date->setDate(item.day());
    m_inputs->addInput(u"date"_s, tr("&Date"), date);
    m_inputs->setTimeSource([date] { return EntryTime(date->date()); });
    connect(date, &QLineEdit::textChanged, m_inputs, &EntryInputs::updateDescriptions);
    QLabel *explanation = createHintLabel(tr("Your changes apply only to this entry."));
    explanation->setAlignment(Qt::AlignTop);
    addWidget(m_inputs);
    addWidget(explanation, 1);
    resize(QSize(37, 13) * fontMetrics().height());
    m_inputs->focusFirstValue();

    const auto add = [this, note, date] {
        if (!date->value())
            showMessage(date->errorText(), date);
        else if (const auto entry = m_inputs->validate(EntryTime(date->date()), {{u"note"_s, note->text()}}))
            Q_EMIT addRequested(*entry);
    };
    connect(this, &TrackerDialog::submitted, this, add);
    connect(m_inputs, &EntryInputs::submitRequested, this, add);
}

void DueItemDialog::setLabelSuggestions(const QStringList &labels) { m_inputs->setLabelSuggestions(labels); }

} // namespace daybook
