#pragma once

#include <QByteArray>

namespace daybook {

/// Sets the time zone of this process and its children. An empty \p id selects the system's zone.
///
/// The Windows C runtime cannot read IANA ids from TZ, so on Windows \p id must be UTC or the
/// system's zone. The tests expect that zone to be Europe/Berlin.
inline void setLocalTimeZone(const QByteArray &id)
{
#ifdef Q_OS_WIN
    const bool isSystemZone = id != "UTC";
#else
    const bool isSystemZone = id.isEmpty();
#endif
    isSystemZone ? qunsetenv("TZ") : qputenv("TZ", id);
}

} // namespace daybook
