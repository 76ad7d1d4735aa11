#pragma once

#include <DaybookSync/Record>

#include <QMetaType>

namespace daybook {

/// Identifies a page of the main window.
struct Destination
{
    enum class Page { Today, AllEntries, NotSynced, Tracker };

    Page page = Page::Today;
    RecordId trackerId = {}; ///< only for Page::Tracker

    static Destination forTracker(const RecordId &id) { return {Page::Tracker, id}; }

    bool operator==(const Destination &) const = default;
};

} // namespace daybook
