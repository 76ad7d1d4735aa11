#pragma once

#include <QByteArray>
#include <QString>

namespace daybook {

/// Returns the explanation in the \p body of an error response, as one line.
///
/// The body can be short plain text, or JSON with a member such as `detail`, `message`, `error` or `title`.
/// \returns an empty string if there is no explanation, or if it contains markup.
QString errorReason(const QByteArray &body);

} // namespace daybook
