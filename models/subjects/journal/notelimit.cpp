#include "models/subjects/journal/notelimit.h"

#include "models/calendar/datetimeformat.h"
#include "models/subjects/subject.h"
#include "models/units/unit.h"
#include "sync/internal/text.h"

#include <algorithm>

namespace daybook {

namespace {

/// The translation context of this file.
struct NoteLimit
{
    Q_DECLARE_TR_FUNCTIONS(NoteLimit)
};

} // namespace

int noteLimit(const Tracker &tracker, const EntryFields &entry)
{
    const bool isLong = declaredTraitsOf(tracker).isMainlyNote &&
                        std::ranges::none_of(entry.values, isCurrency, &Quantity::unit);
    return isLong ? maximumJournalCodePoints : maximumNoteCodePoints;
}

Result<void> checkNoteLength(const Tracker &tracker, const EntryFields &entry)
{
    if (entry.note.size() <= maximumNoteCodePoints)
        return {};
    return checkText(entry.note, noteLimit(tracker, entry), u"note");
}

Result<void> checkMovedNote(const Tracker &target, const EntryFields &entry)
{
    if (checkNoteLength(target, entry))
        return {};
    const QLocale locale;
    return Error{ErrorKind::InvalidArgument,
                 NoteLimit::tr("The entry of %1 is too long for “%2”, where a note can have %3 characters. "
                               "Shorten the entry, or choose a journal.")
                     .arg(dateTimeText(entry.recordedAt, locale), target.title(),
                          locale.toString(noteLimit(target, entry))),
                 incompatibleTrackers};
}

} // namespace daybook
