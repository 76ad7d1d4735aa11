#pragma once

#include "app/server/records/seriesreader.h"
#include "sync/internal/protocol/recordmessages.h"

#include <DaybookSync/Record>

#include <QRegularExpression>
#include <QUrlQuery>

#include <functional>

namespace daybook::server {

/// The `schemaVersion` of a request to `/v1/entries`.
inline constexpr int entryRequestSchemaVersion = 1;

/// Ends the stored fingerprint of a request to `/v1/entries`. After the entry has been deleted, nothing else
/// distinguishes its operation from that of a computer; see carryOverChanges().
inline constexpr QByteArrayView entryRequestMark("#entries");

/// Returns true if \p text consists of the characters of an Occurrence::period. The name from which the ID of
/// any other record is derived has further characters.
inline bool isPeriodName(const QString &text)
{
    static const QRegularExpression pattern(QStringLiteral("\\A[0-9W-]+\\z"));
    return pattern.match(text).hasMatch();
}

/// The data with which the server completes a RecordDraft.
struct DraftContext
{
    Instant now;
    QString timeZone; ///< the IANA ID that was stored with the API token; may be empty or unknown
    /// Returns the account's records in a collection, or nothing if it is too large for one request.
    std::function<std::optional<QList<Record>>(const QString &collection)> records;
    /// See RecordRepository::latest().
    std::function<QList<Record>(const QString &collection, const QString &series, qint64 maxSortKey,
                                int limit)>
        latest;
    /// Returns the record with an ID, unless it is missing or deleted.
    std::function<std::optional<Record>(const RecordId &)> record;
    const SeriesReader *series = nullptr; ///< only for a PhoneReader
    QString accountId;
    QString sender;          ///< the name of the API token or device, which outlives a change of the secret
    bool isApiToken = false; ///< the sender is neither a signed-in device nor a phone
    std::optional<QStringList> grants; ///< see PairingRequest::grants; only phones are restricted
};

/// The records that a RecordDraft adds.
struct CompletedDraft
{
    Fields fields;
    /// Records of other collections, which are added or replaced in the same transaction.
    QList<Record> companions = {};
};

/// A request to add a record whose fields the server fills in. It lets a client without a
/// local database, such as a sensor, add records.
struct RecordDraft
{
    /// Determines the ID of the record, and the scope of the idempotency key.
    enum class Origin {
        Device, ///< `id` and the key are used as they are
        Sensor, ///< the ID follows from the key, which is scoped to DraftContext::sender
        Phone,  ///< the ID is a hash of `id`, and the phones of an account share their keys
    };

    Origin origin = Origin::Device;
    RecordId id = {}; ///< from the request; null for a sensor
    /// If set, the ID that every device gives this record, which replaces the one of the origin. A deleted
    /// record with this ID is restored.
    RecordId sharedId = {};
    QUuid originAccount = {}; ///< the account in which a phone first saved the entry; null for this account
    Collection collection;
    /// The content of the request. The fingerprint covers only this content, so that a retry is recognized
    /// although it would get another ID and time.
    Fields requested;
    /// If set, returns other forms of `requested` whose fingerprint the same key may have stored. Runs on a
    /// database thread.
    std::function<QList<Fields>(const DraftContext &)> equivalentRequests = {};
    /// Returns the new records, or a 422 problem. Runs on a database thread.
    std::function<Decoded<CompletedDraft>(const DraftContext &)> complete;
    /// Returns the body of a successful response. The fields are empty in a replay for a deleted record.
    std::function<QByteArray(const RecordResource &)> encodeResponse;
};

/// Decodes the body of a request to `/v1/entries`, `/v1/readings` or `/v1/phone/entries`.
using DraftDecoder = std::function<Decoded<RecordDraft>(const QByteArray &body)>;

/// Returns the JSON body for a `GET` request of a phone, or a problem. Runs on a database thread.
using PhoneReader = std::function<Decoded<QByteArray>(const DraftContext &, const QUrlQuery &)>;

} // namespace daybook::server
