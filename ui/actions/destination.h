#pragma once

#include <DaybookSync/Record>

#include <QMetaType>

namespace daybook {

/// Identifies a page of the main window.
struct Destination
{
    enum class Page { Overview, AllEntries, NotSynced, Tracker };

    Page page = Page::Overview;
    RecordId trackerId = {}; ///< only for Page::Tracker

    static Destination forTracker(const RecordId &id) { return {Page::Tracker, id}; }

    bool operator==(const Destination &) const = default;
};

} // namespace daybook
