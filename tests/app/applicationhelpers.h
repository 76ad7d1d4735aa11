#pragma once

#include "app/application.h"
#include "tests/app/windowdriver.h"

namespace daybook {

/// What somebody types and saves just now.
inline void addEntry(Application &application, const QString &note)
{
    WindowDriver(application).addEntry(QStringLiteral("0"), {}, note);
}

/// Those of the account that is current, the newest first.
inline QStringList storedNotes(Application &application)
{
    const auto entries = application.sessions().session()->store().entriesAfter({}, {}, 1000);
    QStringList notes;
    for (const Entry &entry : *entries)
        notes += entry.fields.note;
    return notes;
}

} // namespace daybook
