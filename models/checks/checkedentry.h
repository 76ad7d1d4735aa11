#pragma once

#include "models/checks/plausibility.h"

namespace daybook {

class CheckedEntry;

/// Checks \p draft as an entry of \p tracker. Every way to add or edit an entry uses this function. It is
/// pure, and can be called in any thread.
///
/// Fails if the entry is empty or too long, or if a value contradicts the definition; see checkValue().
/// Without \p adjacent entries, the result has only the questions that need none.
///
/// \p original is the stored state if the draft is an edit. Its unchanged values are accepted even if the
/// definition has changed since.
Result<CheckedEntry> checkEntry(EntryFields draft, const Tracker &tracker,
                                const AdjacentEntries &adjacent = {},
                                const std::optional<EntryFields> &original = {});

/// Replaces the visible values of \p entry with those in \p text. Fails with InvalidValue if a value is
/// invalid or ambiguous, if there is no value, or if there are more values than fields. Applies
/// withTypedSign().
Result<void> parseValues(const Tracker &tracker, const QString &text, EntryFields &entry,
                         const QLocale &locale = {});

/// An entry that checkEntry() has accepted. EntryStore stores no other entries.
class CheckedEntry
{
public:
    const EntryFields &fields() const
    {
        return m_fields;
    } ///< with the id of the tracker, and normalized values
    /// Returns the doubt about which a user should be asked. If the entry is stored without an answer, the
    /// window marks it.
    const std::optional<UnusualValue> &question() const { return m_question; }
    /// Returns this entry after a user has answered that it is correct.
    CheckedEntry confirmed() const;

private:
    friend Result<CheckedEntry> checkEntry(EntryFields, const Tracker &, const AdjacentEntries &,
                                           const std::optional<EntryFields> &);
    explicit CheckedEntry(EntryFields fields) : m_fields(std::move(fields)) {}

    EntryFields m_fields;
    std::optional<UnusualValue> m_question;
};

} // namespace daybook
