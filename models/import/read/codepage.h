#pragma once

#include <QString>

namespace daybook {

/// Decodes \p bytes with the code pages of Windows, where Qt knows only Unicode and Latin-1.
///
/// \p encoding is an IANA name or a name from uchardet. Invalid bytes become U+FFFD.
/// \returns a null string if Windows lacks the encoding, and on other systems.
QString decodeWithCodePage(QByteArrayView bytes, const QByteArray &encoding);

} // namespace daybook
