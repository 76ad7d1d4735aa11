#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Schema>

#include <QByteArray>
#include <QList>

#include <chrono>

namespace daybook {

/// The response to `GET /v1/config`.
struct ServerConfig
{
    std::chrono::seconds responseRetention{};
    std::chrono::seconds tombstoneRetention{};
    qint64 maximumBodyBytes = 0;
    QList<int> schemaVersions;
    Instant serverTime;
    bool registrationOpen = false;
    int maximumBatch = 0;    ///< operations per batch
    int collectionLimit = 0; ///< collections per account
};

QByteArray encodeConfig(const ServerConfig &config);

/// Returns the value of the header Daybook-Record-Limits, such as `entries=327680`. It is empty if all
/// collections of \p schema have the limit of the core protocol.
QByteArray encodeRecordLimits(const Schema &schema);
/// Returns true if \p fields may be too large for a server whose header Daybook-Record-Limits is \p limits.
///
/// A server that announces no limit for \p collection may also have an earlier descriptor. It is only known
/// to accept texts of the default length.
bool exceedsRecordLimits(const Collection &collection, const Fields &fields, const QByteArray &limits);

} // namespace daybook
