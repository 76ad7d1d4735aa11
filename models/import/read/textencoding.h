#pragma once

#include <QByteArrayList>
#include <QString>

namespace daybook {

/// Returns the encoding that the byte order mark of \p bytes names, or else `utf-8` if they are valid in it.
/// Otherwise, the result is empty.
QByteArray evidentEncoding(QByteArrayView bytes);
/// Returns the answer of uchardet for \p bytes, or `windows-1252` if it has none that is supported.
QByteArray suggestedEncoding(QByteArrayView bytes);
/// Returns the part of \p bytes that starts shortly before the first byte that is not ASCII.
QByteArrayView encodingSample(QByteArrayView bytes);

/// Returns true if decodeText() knows the encoding \p name.
bool isSupportedEncoding(const QByteArray &name);
/// Returns the names of the encodings that the import wizard offers.
const QByteArrayList &commonEncodings();

/// Decodes \p bytes and removes the byte order mark. Invalid bytes become U+FFFD. Returns a null string if
/// \p encoding is not supported.
QString decodeText(QByteArrayView bytes, const QByteArray &encoding);

/// Returns the first few words in \p text that are not ASCII. They show whether the encoding is correct.
QString nonAsciiSample(const QString &text);

} // namespace daybook
