#include "sync/internal/widgets/themedicon.h"

#include <QBuffer>
#include <QFile>
#include <QGuiApplication>
#include <QIconEngine>
#include <QImageReader>
#include <QPainter>
#include <QPalette>
#include <QPixmapCache>

#include <variant>

// The resources of a static library must be initialized explicitly. Q_INIT_RESOURCE does not work inside a
// namespace.
static void loadResources() { Q_INIT_RESOURCE(daybooksyncwidgets); }

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Renders an SVG file, replacing `currentColor` with a fixed color or a color of the application palette.
class ThemedIconEngine final : public QIconEngine
{
public:
    using Tint = std::variant<Severity, QColor>;

    ThemedIconEngine(const QString &path, const Tint &tint) : m_path(path), m_tint(tint) {}

    void paint(QPainter *painter, const QRect &rect, QIcon::Mode mode, QIcon::State) override
    {
        const qreal scale = painter->device()->devicePixelRatio();
        painter->drawPixmap(rect, render(rect.size() * scale, color(mode)));
    }

    QPixmap pixmap(const QSize &size, QIcon::Mode mode, QIcon::State) override
    {
        return render(size, color(mode));
    }

    QIconEngine *clone() const override { return new ThemedIconEngine(m_path, m_tint); }

private:
    QColor color(QIcon::Mode mode) const
    {
        const QPalette palette = QGuiApplication::palette();
        if (mode == QIcon::Disabled)
            return palette.color(QPalette::Disabled, QPalette::WindowText);
        if (mode == QIcon::Selected)
            return palette.color(QPalette::HighlightedText);
        if (const auto *severity = std::get_if<Severity>(&m_tint))
            return severityColor(*severity, palette);
        return std::get<QColor>(m_tint);
    }

    QPixmap render(const QSize &size, const QColor &color) const
    {
        const QString key = m_path + color.name() + QString::number(size.width()) + QLatin1Char('x') +
                            QString::number(size.height());
        QPixmap pixmap;
        if (QPixmapCache::find(key, &pixmap))
            return pixmap;
        QFile file(m_path);
        if (!file.open(QIODevice::ReadOnly))
            return {};
        QByteArray svg = file.readAll().replace("currentColor", color.name().toLatin1());
        QBuffer buffer(&svg);
        QImageReader reader(&buffer, "svg");
        reader.setScaledSize(size);
        pixmap = QPixmap::fromImage(reader.read());
        QPixmapCache::insert(key, pixmap);
        return pixmap;
    }

    QString m_path;
    Tint m_tint;
};

} // namespace

QColor severityColor(Severity severity, const QPalette &palette)
{
    const bool isDark = palette.color(QPalette::Base).lightness() < 128;
    switch (severity) {
    case Severity::Normal: break;
    case Severity::Muted: return isDark ? QColor(0x8f9a99) : QColor(0x5f6a69);
    case Severity::Information: return isDark ? QColor(0x7ab8ff) : QColor(0x1c62b0);
    case Severity::Warning: return isDark ? QColor(0xffc04d) : QColor(0x8a4f00);
    case Severity::Error: return isDark ? QColor(0xff8f85) : QColor(0xb3261e);
    case Severity::Conflict: return isDark ? QColor(0xd6a5ff) : QColor(0x7b3fa0);
    }
    return palette.color(QPalette::WindowText);
}

QIcon themedIcon(QLatin1StringView name, Severity severity)
{
    loadResources();
    return QIcon(new ThemedIconEngine(u":/daybook/icons/%1.svg"_s.arg(name), severity));
}

QIcon coloredIcon(const QString &name, const QColor &color)
{
    loadResources();
    return QIcon(new ThemedIconEngine(u":/daybook/icons/%1.svg"_s.arg(name), color));
}

} // namespace daybook
