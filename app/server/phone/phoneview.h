#pragma once

#include "app/server/phone/grantedtrackers.h"
#include "app/server/records/recorddraft.h"
#include "models/calendar/accountsettings.h"

namespace daybook::server {

/// The part of an account that a phone shows.
struct PhoneView
{
    GrantedTrackers granted;
    QList<Tracker> shownTrackers;
    AccountSettings settings;
    /// False if the trackers lack their settings or rules, because the account has too many of them. The
    /// forms also work without them.
    bool isComplete = true;
};

Decoded<PhoneView> readPhoneView(const DraftContext &context);
/// Returns the data of other devices that the sender may read.
PhoneReading allowedReading(const DraftContext &context);
/// Returns the parameter `date` of \p query, which is the phone's current day. Fails with Forbidden unless
/// the sender may read \p needed.
Decoded<QDate> checkPhoneRead(const DraftContext &context, const QUrlQuery &query, PhoneReading needed);

} // namespace daybook::server
