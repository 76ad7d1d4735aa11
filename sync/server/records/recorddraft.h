#pragma once

#include "sync/protocol/problem.h"
#include "sync/record/record.h"

#include <functional>

namespace daybook::server {

/// The data with which the server completes a RecordDraft.
struct DraftContext
{
    Instant now;
    QString timeZone; ///< the IANA ID that was stored with the API token; may be empty or unknown
    /// Returns the ID and fields of the account's records in a collection without a FlatEndpoint, or nothing
    /// if the collection is too large for one request.
    std::function<std::optional<QList<Record>>(const QString &collection)> records;
    QString accountId;
    QString sender; ///< the name of the API token or device, which outlives a change of the secret
    /// Returns true if a record of the draft's collection has \p text in \p field, ignoring the case of ASCII
    /// letters. Reads all records of the account.
    std::function<bool(const QString &field, const QString &text)> isTextInUse;
    std::optional<QStringList> grants; ///< see PairingRequest::grants; only phones are restricted
};

/// The records that a RecordDraft adds.
struct CompletedDraft
{
    Fields fields;
    /// Records of other collections, which are added in the same transaction unless their IDs are in use.
    QList<Record> companions = {};
};

/// A request to add a record whose ID and remaining fields the server fills in. It lets a client without a
/// local database, such as a sensor, add records.
struct RecordDraft
{
    Collection collection;
    /// The content of the request. The fingerprint covers only this content, so that a retry is recognized
    /// although it would get another ID and time.
    Fields requested;
    /// Returns the new records, or a 422 problem. Runs on a database thread.
    std::function<Decoded<CompletedDraft>(const DraftContext &)> complete;
    RecordId phoneId = {}; ///< the ID that a phone has given to the record; null for other clients
    /// Returns the fields that the response shows instead of the \p stored fields. Optional.
    std::function<Fields(const Fields &stored)> redact = {};
};

/// Decodes the body of `POST /v1/readings` or `POST /v1/phone/entries`.
using DraftDecoder = std::function<Decoded<RecordDraft>(const QByteArray &body)>;

/// Returns the JSON body for `GET /v1/phone/definitions`, or a 422 problem. Runs on a database thread.
using DefinitionLister = std::function<Decoded<QByteArray>(const DraftContext &)>;

} // namespace daybook::server
