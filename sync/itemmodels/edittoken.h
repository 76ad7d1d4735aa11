#pragma once

#include <QHash>
#include <QObject>

#include <algorithm>
#include <functional>

namespace daybook {

/// The value of RecordModel::EditTokenRole. The editors of a record share its token.
struct EditToken : QObject
{
    bool hasUnsavedInput() const
    {
        return std::ranges::any_of(inputChecks, [](const auto &hasInput) { return hasInput(); });
    }

    /// For each editor that has shown the record, a function that returns true while it has unsaved input.
    QHash<const QObject *, std::function<bool()>> inputChecks;
};

} // namespace daybook
