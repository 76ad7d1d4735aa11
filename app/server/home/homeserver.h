#pragma once

#include <DaybookSync/Result>

#include <QStringList>

// The identity and the address of a server that runs with --home.

namespace daybook::server {

/// Writes a new private key and a self-signed certificate without an expiry date to the PEM file \p path,
/// with owner-only permissions. Only checks an existing file, because clients have pinned its key.
Result<void> createHomeCertificate(const QString &path);

/// Returns the ServerCertificate::fingerprint of the certificate in the PEM file \p path.
Result<QByteArray> readKeyFingerprint(const QString &path);

/// Returns the IPv4 addresses of this computer, except for loopback. The first is the one that other
/// computers in its network most likely reach.
QStringList networkAddresses();
/// Returns the addresses at which a server that listens on \p listenAddress can be reached from its network,
/// followed by the name of this computer in multicast DNS, such as `kitchen.local`.
QStringList homeHosts(const QString &listenAddress);
bool isWildcard(const QString &address); ///< true for 0.0.0.0 and ::

} // namespace daybook::server
