#pragma once

#include "models/checks/checkedentry.h"
#include "models/recurring/rule/dueitem.h"
#include "models/tracker/trackerlist.h"
#include "ui/editor/trackerdialog.h"

namespace daybook {

class EntryInputs;

/// Lets the user change the values, the note and the date of a DueItem before it is added.
class DueItemDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    DueItemDialog(const DueItem &item, const TrackerList &trackers, QDate today, QWidget *parent);

    void setLabelSuggestions(const QStringList &labels);

Q_SIGNALS:
    void addRequested(const daybook::CheckedEntry &entry); ///< \p entry settles the period of the item

private:
    EntryInputs *m_inputs;
};

} // namespace daybook
