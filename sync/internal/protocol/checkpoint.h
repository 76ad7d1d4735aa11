#pragma once

#include <QByteArray>
#include <QList>

#include <optional>

namespace daybook {

/// The maximum number of checkpoints in one header.
constexpr qsizetype maxCheckpointsPerRequest = 200;

/// Identifies one transaction in the history of an account on the server. See "Checkpoints" in protocol.md.
///
/// A server that was rolled back reuses change numbers, but not tags.
struct Checkpoint
{
    qint64 number = 0; ///< the account's last change number after the transaction
    qint64 tag = 0;    ///< random and positive

    /// Returns true for the placeholder that is stored if the server keeps no history.
    bool isNull() const { return tag == 0; }
    /// Returns the decimal number and the hexadecimal tag, such as `42-5f3a9c01d2e47b68`.
    QByteArray toText() const;
    /// Returns no value unless \p text is the result of toText() for a checkpoint that is not null.
    static std::optional<Checkpoint> fromText(const QByteArray &text);

    bool operator==(const Checkpoint &) const = default;
};

/// Returns the comma-separated header value for \p checkpoints. Omits null checkpoints.
QByteArray encodeCheckpoints(const QList<Checkpoint> &checkpoints);
/// Returns no value if \p header is empty, malformed or has more than maxCheckpointsPerRequest elements.
std::optional<QList<Checkpoint>> decodeCheckpoints(const QByteArray &header);

} // namespace daybook
