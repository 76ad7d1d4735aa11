#pragma once

#include <DaybookSync/Clock>

#include <QDebug>
#include <QHashFunctions>
#include <QString>
#include <QUuid>
#include <QtEndian>

#include <compare>
#include <optional>
#include <tuple>

namespace daybook {

class Random;

/// A strongly typed UUID. \p Tag prevents mixing up ids of different kinds.
///
/// The text form is lowercase and has no braces.
template<typename Tag>
class UuidId
{
public:
    UuidId() = default;
    explicit UuidId(const QUuid &uuid) : m_uuid(uuid) {}

    /// Generates a version 4 UUID (RFC 9562).
    static UuidId random(Random &random);
    /// Generates a version 7 UUID (RFC 9562), which starts with the time \p now. Such ids are adjacent in a
    /// database index, so a batch of them changes few pages.
    ///
    /// If \p previous has the same time, the result follows it by a random increment (section 6.2, method 2).
    static UuidId timeOrdered(Random &random, Instant now, const UuidId &previous = {});
    /// Returns a version 8 UUID (RFC 9562) that consists of \p time and 74 bits of the SHA-256 hash of
    /// \p content. Devices that import the same data therefore choose the same id.
    static UuidId derived(Instant time, const QByteArray &content);
    /// Parses the canonical 36-character form, ignoring case. Returns no value for other forms and for the
    /// nil UUID.
    static std::optional<UuidId> fromString(QStringView text);

    bool isNull() const { return m_uuid.isNull(); }
    bool isDerived() const { return m_uuid.data3 >> 12U == 8; } ///< see derived()
    const QUuid &uuid() const { return m_uuid; }
    QString toString() const { return m_uuid.toString(QUuid::WithoutBraces); }

    bool operator==(const UuidId &other) const { return m_uuid == other.m_uuid; }
    bool operator!=(const UuidId &other) const { return m_uuid != other.m_uuid; }
    /// Orders ids like their text form, which matches the sort order in the database.
    bool operator<(const UuidId &other) const
    {
        const auto key = [](const QUuid &id) { // The operator of QUuid compares the variants first.
            return std::tuple(id.data1, id.data2, id.data3, qFromBigEndian<quint64>(id.data4));
        };
        return key(m_uuid) < key(other.m_uuid);
    }

private:
    QUuid m_uuid;
};

template<typename Tag>
size_t qHash(const UuidId<Tag> &id, size_t seed = 0)
{
    return qHash(id.uuid(), seed);
}

template<typename Tag>
QDebug operator<<(QDebug debug, const UuidId<Tag> &id)
{
    return debug << id.toString();
}

// Clang exports the members of a template only if its arguments are exported too.
struct DAYBOOKSYNC_EXPORT RecordIdTag;
struct DAYBOOKSYNC_EXPORT OperationIdTag;

/// Identifies a record on all devices and on the server. The client generates it. It is unique within an
/// account, across all collections.
using RecordId = UuidId<RecordIdTag>;
/// Identifies an operation. Every attempt sends it in the Idempotency-Key header.
using OperationId = UuidId<OperationIdTag>;

/// The primary key of an account in the local database. It has no meaning on the server.
class DAYBOOKSYNC_EXPORT AccountId
{
public:
    AccountId() = default;
    constexpr explicit AccountId(qint64 key) : m_key(key) {}
    constexpr qint64 key() const { return m_key; }
    constexpr auto operator<=>(const AccountId &) const = default;

private:
    qint64 m_key = 0;
};

} // namespace daybook
