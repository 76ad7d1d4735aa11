#include "ui/account/qrcode.h"

#include <QUrl>

#ifdef DAYBOOK_QR_CODES
#include <qrcodegen.hpp>
#endif

namespace daybook {

#ifdef DAYBOOK_QR_CODES
QPixmap qrCodePixmap(const QString &link, qreal devicePixelRatio)
{
    constexpr int quietZone = 4; // modules; see ISO/IEC 18004
    constexpr qsizetype maxBytes = 1000;
    const QByteArray text = QUrl(link).toEncoded();
    if (text.size() > maxBytes)
        return {};
    const auto code = qrcodegen::QrCode::encodeText(text.constData(), qrcodegen::QrCode::Ecc::LOW);
    const int size = code.getSize() + 2 * quietZone;
    QImage image(size, size, QImage::Format_RGB32);
    for (int y = 0; y < size; ++y) {
        for (int x = 0; x < size; ++x) // Some scanners cannot read inverted codes, so ignore the theme.
            image.setPixelColor(x, y, code.getModule(x - quietZone, y - quietZone) ? Qt::black : Qt::white);
    }
    QPixmap pixmap = QPixmap::fromImage(image.scaledToWidth(size * qRound(200 * devicePixelRatio / size)));
    pixmap.setDevicePixelRatio(devicePixelRatio);
    return pixmap;
}
#else
QPixmap qrCodePixmap(const QString &, qreal) { return {}; }
#endif

} // namespace daybook
