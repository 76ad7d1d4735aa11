#pragma once

#include "app/desktop/application.h"
#include "tests/app/windowdriver.h"

namespace daybook {

/// Saves an entry with \p note through the form of the default tracker.
inline void addEntry(Application &application, const QString &note)
{
    WindowDriver(application).addEntry(QStringLiteral("0"), {}, note);
}

/// Returns the notes of the current account's entries, newest first.
inline QStringList storedNotes(Application &application)
{
    const auto entries = application.session()->store().entries({}, {}, 1000);
    QStringList notes;
    for (const Entry &entry : *entries)
        notes += entry.fields.note;
    return notes;
}

} // namespace daybook
