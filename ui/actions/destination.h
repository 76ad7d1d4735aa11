#pragma once

#include <QMetaType>
#include <QString>

namespace daybook {

/// Identifies a page of the main window.
struct Destination
{
    enum class Page { Overview, AllEntries, NotSynced, Errors, Conflicts, Tracker };

    Page page = Page::Overview;
    QString trackerKey = {}; ///< Tracker::key; only for Page::Tracker

    static Destination forTracker(const QString &key) { return {Page::Tracker, key}; }

    bool operator==(const Destination &) const = default;
};

} // namespace daybook
