#pragma once

#include "models/subjects/medication/dosecommand.h"

#include <QCoreApplication>

namespace daybook {

class EntryStore;

/// Carries out the commands for the doses of a medication, for the window and the command line.
class DoseEditor
{
    Q_DECLARE_TR_FUNCTIONS(DoseEditor)

public:
    explicit DoseEditor(EntryStore &store) : m_store(store) {} ///< \p store must outlive the editor.

    /// Reads the doses of \p drug on the bounded \p days, with the ids of their entries.
    Result<Doses> read(const Tracker &drug, const DateRange &days) const;

    /// Applies \p command as one undo step. An entry that loses its dose keeps its note and its other values.
    ///
    /// \returns a translated confirmation. Fails with InvalidArgument and a translated detail if the command
    /// does not fit the stored doses, as after a change on another device.
    Result<QString> apply(const DoseCommand &command, const QLocale &locale);

private:
    Result<QString> take(Tracker drug, const Doses &doses, const ScheduledDose &scheduled,
                         const EntryTime &at);
    Result<QString> assign(Tracker drug, const Doses &doses, const DoseCommand &command);
    Result<void> removeDose(const Tracker &drug, const Dose &dose);
    Result<void> save(const Tracker &drug);

    EntryStore &m_store;
    QLocale m_locale;
};

} // namespace daybook
