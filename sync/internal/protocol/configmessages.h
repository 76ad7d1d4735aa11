#pragma once

#include <DaybookSync/Clock>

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

} // namespace daybook
