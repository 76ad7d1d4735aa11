#pragma once

#include "models/import/apply/importprofile.h"
#include "models/import/read/table.h"
#include "models/tracker/trackerlist.h"

#include <functional>

namespace daybook {

/// A profile that the user has confirmed for a header and its destinations.
struct ConfirmedProfile
{
    QString signature; ///< see Table::signature()
    /// Distinguishes tables with one header, by their account or their name. A profile for another variant is
    /// only a suggestion.
    QString variant;
    QList<RecordId> trackerIds; ///< in ascending order
    ImportProfile profile;

    bool operator==(const ConfirmedProfile &) const = default;
};

/// The state of the account and the device on which an ImportPlan depends.
struct ImportContext
{
    TrackerList trackers = {};
    QList<ImportProfile> givenProfiles = {};        ///< if not empty, no other profile applies
    QList<ConfirmedProfile> confirmedProfiles = {}; ///< newest first
    bool appliesConfirmedProfiles = true;
    QList<ImportProfile> shippedProfiles = {};
    QByteArray fingerprint = {}; ///< of the file
    QDate today = QDate::currentDate();
    QString currency = {}; ///< is offered first for a new field of money if the file states none
    /// Returns the sign of most recent values of the given tracker, or 0. Can be null.
    std::function<int(const Tracker &)> usualSign = {};
    /// Returns the units of the stored values of the given tracker and field key. Can be null.
    std::function<QStringList(const RecordId &, const QString &)> storedUnits = {};
    /// Calls hasKnownSigns() for the tracker of the given rule. Can be null.
    std::function<bool(const Table &, const ImportProfile &, const ColumnRule &)> hasKnownSigns = {};
};

} // namespace daybook
