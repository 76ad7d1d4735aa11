#pragma once

#include <QPixmap>

namespace daybook {

/// Returns a QR code of about 200 logical pixels for \p link. Returns a null pixmap if the link is too long,
/// or if Daybook was built without QR codes.
QPixmap qrCodePixmap(const QString &link, qreal devicePixelRatio);

} // namespace daybook
