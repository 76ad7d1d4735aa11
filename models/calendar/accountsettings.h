#pragma once

#include <DaybookSync/Record>
#include <DaybookSync/RecordChange>

namespace daybook {

/// Returns the descriptor of the collection `settings`. Each record has the text fields `name` and `value`,
/// and its id is derived from the name.
const Collection &settingCollection();

/// The settings that all devices of an account share. If a choice is empty, the automatic value applies, and
/// without that the system's setting.
struct AccountSettings
{
    std::optional<Qt::DayOfWeek> weekStart = {}; ///< the record `weekStart`: 1 (Monday) to 7
    int dayStartHour = 0;                        ///< the record `dayStartHour`: 0 to 23
    QByteArray timeZone = {};                    ///< the record `timeZone`: an IANA id
    /// The system settings of the first device that used the account, from the record `automatic`.
    std::optional<Qt::DayOfWeek> automaticWeekStart = {};
    QByteArray automaticTimeZone = {}; ///< see `automaticWeekStart`

    /// Returns the change that stores the system's settings as the automatic ones. It never conflicts with
    /// the same change of another device.
    static RecordChange automaticChange();

    /// Reads \p records of settingCollection(). Ignores unknown names and invalid values.
    static AccountSettings from(const QList<Record> &records);
    /// Returns the changes for RecordStore::apply() that replace the settings in \p records with these
    /// settings.
    QList<RecordChange> changesTo(const QList<Record> &records) const;

    bool operator==(const AccountSettings &) const = default;
};

} // namespace daybook
