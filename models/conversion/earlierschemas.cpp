#include "models/conversion/earlierschemas.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The values of `PRAGMA user_version`. The numbers between them were never released.
enum ReleasedSchema { SchemaOfVersion01 = 7, SchemaOfVersion1 = 11, SchemaOfVersion2 = 12 };

/// Returns the expression that encodes an entry of 0.1 as JSON. \p pattern turns the name of a column into
/// its value.
QString entryJsonSql(const QString &pattern)
{
    return u"json_object('value', json(printf('%.3f', %1 / 1000.0)), 'category', %2, 'note', %3, "
           u"'recordedAt', "
           "strftime('%Y-%m-%dT%H:%M:%f', %4 / 1000.0 + %5 * 60, 'unixepoch') || iif(%5 < 0, '-', '+') || "
           "strftime('%H:%M', abs(%5) * 60, 'unixepoch'))"_s.arg(
               pattern.arg("value"_L1), pattern.arg("category"_L1), pattern.arg("note"_L1),
               pattern.arg("recorded_at"_L1), pattern.arg("recorded_offset"_L1));
}

/// A temporary view hides the table of the same name.
QStringList stepsFromVersion01()
{
    return {
        uR"(CREATE TEMP VIEW collections AS SELECT 'entries' AS name, '{"fields": [{"name": "value", "type": 2},
{"name": "recordedAt", "type": 3}, {"name": "category", "type": 1}, {"name": "note", "type": 1}]}' AS layout)"_s,
        // A column of the server state is NULL if it equals the local state.
        u"CREATE TEMP VIEW entries AS SELECT account_id, local_id, deleted, version, value, recorded_at, "
        "recorded_offset AS recorded_at_offset, category, note, server_epoch AS server_serial, "
        "ifnull(server_deleted, deleted) AS server_deleted, %1 AS server_fields, NULL AS extra_fields "
        "FROM main.entries"_s.arg(entryJsonSql(u"ifnull(server_%1, %1)"_s)),
        u"CREATE TEMP VIEW record_history AS SELECT history_id, account_id, 'entries' AS collection, "
        u"local_id, "
        "reason, replaced_at, version, %1 AS fields FROM entry_history"_s.arg(entryJsonSql(u"%1"_s)),
        // The cursor has another format.
        u"CREATE TEMP VIEW accounts AS SELECT account_id, server_origin, server_account_id, username, "
        "display_name, signed_in, sign_in_number, '' AS change_cursor, server_epoch AS repair_serial, "
        "compared_epoch AS repaired_serial, server_epoch AS response_serial, NULL AS reuploaded_count "
        "FROM main.accounts"_s,
        u"CREATE TEMP TABLE trackers (account_id)"_s, u"CREATE TEMP TABLE settings (account_id)"_s,
        u"CREATE TEMP TABLE record_tombstones (account_id, local_id, version, server_serial)"_s,
        u"CREATE TEMP TABLE server_checkpoints (account_id, serial, covered_serial, change_number, tag, lost)"_s};
}

QStringList stepsFromVersion1() { return {u"CREATE TEMP TABLE tracker_settings (account_id)"_s}; }

} // namespace

std::optional<QStringList> stepsToVersion2(int version)
{
    switch (version) {
    case SchemaOfVersion01: return stepsFromVersion01() + stepsFromVersion1();
    case SchemaOfVersion1: return stepsFromVersion1();
    case SchemaOfVersion2: return QStringList();
    default: return std::nullopt;
    }
}

} // namespace daybook
