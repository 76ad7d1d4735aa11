#pragma once

#include <QByteArrayList>
#include <QString>

namespace daybook {

/// The result of detectEncoding().
struct DetectedEncoding
{
    QByteArray name;       ///< in lowercase; see isSupportedEncoding()
    bool isCertain = true; ///< if false, the user must confirm the encoding
};

/// Detects the encoding of \p bytes.
///
/// Unicode encodings are recognized by their structure. uchardet suggests any other encoding, but is
/// unreliable for short text. Its suggestion is therefore certain only if the text is long or contains a
/// known word. Text that is plausible in Windows-1252 is certain too.
DetectedEncoding detectEncoding(const QByteArray &bytes);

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
