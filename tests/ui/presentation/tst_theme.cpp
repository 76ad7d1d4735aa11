#include "models/subjects/subject.h"
#include "ui/presentation/theme.h"

#include "models/tracker/tracker.h"
#include "sync/internal/widgets/themedicon.h"
#include "tests/support/testing.h"

#include <QApplication>
#include <QCheckBox>
#include <QMessageBox>
#include <QPushButton>
#include <QRadioButton>
#include <QStyle>

#include <cmath>

namespace daybook::tst_theme {

namespace {

/// Returns the WCAG 2 relative luminance.
double luminance(const QColor &color)
{
    const auto linear = [](double part) {
        return part <= 0.04045 ? part / 12.92 : std::pow((part + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF()) + 0.0722 * linear(color.blueF());
}

double contrast(const QColor &first, const QColor &second)
{
    const auto [darker, lighter] = std::minmax({luminance(first), luminance(second)});
    return (lighter + 0.05) / (darker + 0.05);
}

constexpr double minTextContrast = 4.5;
constexpr double minGraphicsContrast = 3;

/// Returns the highest contrast between an opaque pixel of \p image and \p background.
double maxContrast(const QImage &image, const QColor &background)
{
    double best = 0;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x) {
            if (image.pixelColor(x, y).alpha() == 255)
                best = std::max(best, contrast(image.pixelColor(x, y), background));
        }
    }
    return best;
}

} // namespace

class TestTheme : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void textIsLegible_data() { addPaletteRows(); }

    void textIsLegible()
    {
        using Role = QPalette::ColorRole;
        QFETCH(QPalette, palette);
        const QList<std::pair<Role, Role>> pairs = {
            {Role::WindowText, Role::Window},
            {Role::Text, Role::Base},
            {Role::Text, Role::AlternateBase},
            {Role::ButtonText, Role::Button},
            {Role::PlaceholderText, Role::Base},
            {Role::PlaceholderText, Role::Window},
            {Role::PlaceholderText, Role::AlternateBase},
            {Role::PlaceholderText, Role::Button},
            {Role::HighlightedText, Role::Highlight},
            {Role::ToolTipText, Role::ToolTipBase},
            {Role::Link, Role::Base},
            {Role::Link, Role::Window},
            {Role::LinkVisited, Role::Window},
        };
        for (const auto group : {QPalette::Active, QPalette::Inactive}) {
            for (const auto &[text, background] : pairs) {
                const double ratio = contrast(palette.color(group, text), palette.color(group, background));
                QVERIFY2(
                    ratio >= minTextContrast,
                    qPrintable(QStringLiteral("role %1 on %2: %3").arg(text).arg(background).arg(ratio)));
            }
        }
    }

    void disabledTextIsDimmedButVisible_data() { addPaletteRows(); }

    void disabledTextIsDimmedButVisible()
    {
        QFETCH(QPalette, palette);
        for (const auto &[text, background] :
             {std::pair(QPalette::WindowText, QPalette::Window), std::pair(QPalette::Text, QPalette::Base),
              std::pair(QPalette::ButtonText, QPalette::Button)}) {
            const double ratio = contrast(palette.color(QPalette::Disabled, text),
                                          palette.color(QPalette::Disabled, background));
            QVERIFY2(ratio >= minGraphicsContrast && ratio < minTextContrast,
                     qPrintable(QString::number(ratio)));
        }
    }

    void severityColorsAreLegible_data() { addPaletteRows(); }

    void severityColorsAreLegible()
    {
        QFETCH(QPalette, palette);
        for (const Severity severity : {Severity::Normal, Severity::Muted, Severity::Information,
                                        Severity::Warning, Severity::Error, Severity::Conflict}) {
            for (const auto background : {QPalette::Base, QPalette::AlternateBase, QPalette::Window}) {
                const double ratio = contrast(severityColor(severity, palette), palette.color(background));
                QVERIFY2(ratio >= minTextContrast, qPrintable(QStringLiteral("severity %1 on %2: %3")
                                                                  .arg(static_cast<int>(severity))
                                                                  .arg(background)
                                                                  .arg(ratio)));
            }
        }
    }

    /// On a selected row, icons use the highlighted text color instead of their severity color.
    void selectedIconsAreLegible_data() { addPaletteRows(); }

    void selectedIconsAreLegible()
    {
        QFETCH(QPalette, palette);
        QApplication::setPalette(palette);
        const QImage image = themedIcon(QLatin1StringView("needs-attention"), Severity::Error)
                                 .pixmap(32, QIcon::Selected)
                                 .toImage();
        const double best = maxContrast(image, palette.color(QPalette::Highlight));
        QVERIFY2(best >= minTextContrast, qPrintable(QString::number(best)));
    }

    void everySubjectHasIcon()
    {
        const QColor color(Qt::black);
        for (const Subject *subject : allSubjects()) {
            const QString name = subject->traits.name;
            const QImage image = coloredIcon(QStringLiteral("subject-") + name, color).pixmap(48).toImage();
            QVERIFY2(maxContrast(image, Qt::white) >= minTextContrast, qPrintable(name));
        }
        QVERIFY(!trackerIcon(defaultTracker(), darkPalette()).pixmap(18).isNull());
    }

    void uncheckedIndicatorsAreVisible()
    {
        for (const Theme theme : {Theme::Light, Theme::Dark}) {
            applyTheme(theme);
            QCheckBox checkBox;
            QRadioButton radioButton;
            for (QWidget *widget :
                 {static_cast<QWidget *>(&checkBox), static_cast<QWidget *>(&radioButton)}) {
                const double ratio =
                    maxContrast(widget->grab().toImage(), widget->palette().color(QPalette::Window));
                QVERIFY2(ratio >= minGraphicsContrast,
                         qPrintable(QStringLiteral("%1 in theme %2: %3")
                                        .arg(QLatin1StringView(widget->metaObject()->className()))
                                        .arg(static_cast<int>(theme))
                                        .arg(ratio)));
            }
        }
    }

    void standardIconsAreVisible()
    {
        for (const Theme theme : {Theme::Light, Theme::Dark}) {
            applyTheme(theme);
            for (const auto icon :
                 {QStyle::SP_LineEditClearButton, QStyle::SP_ToolBarHorizontalExtensionButton}) {
                const QImage image = QApplication::style()->standardIcon(icon).pixmap(32).toImage();
                const double ratio = maxContrast(image, QApplication::palette().color(QPalette::Window));
                QVERIFY2(ratio >= minGraphicsContrast, qPrintable(QStringLiteral("icon %1 in theme %2: %3")
                                                                      .arg(icon)
                                                                      .arg(static_cast<int>(theme))
                                                                      .arg(ratio)));
            }
        }
    }

    void appliesToExistingAndNewWidgets()
    {
        QWidget existing;
        existing.show();
        applyTheme(Theme::Dark);
        WAIT_COMPARE(existing.palette().color(QPalette::Base), darkPalette().color(QPalette::Base));
        QCOMPARE(QWidget().palette().color(QPalette::Base), darkPalette().color(QPalette::Base));
        applyTheme(Theme::Light);
        WAIT_COMPARE(existing.palette().color(QPalette::Base), lightPalette().color(QPalette::Base));
    }

    void systemThemeUsesDesktopStyleAndPalette()
    {
        applyTheme(Theme::System);
        QVERIFY(QApplication::setStyle(QStringLiteral("windows"))); // Simulates a desktop without Fusion.
        QApplication::setPalette(QPalette());
        const QColor desktopColor = QApplication::palette().color(QPalette::Window);
        QVERIFY(desktopColor != lightPalette().color(QPalette::Window));
        QWidget existing;
        existing.show();

        applyTheme(Theme::System);
        QCOMPARE(QApplication::style()->name(), QStringLiteral("windows"));
        QCOMPARE(QApplication::palette().color(QPalette::Window), desktopColor);

        applyTheme(Theme::Light);
        applyTheme(Theme::Dark);
        QVERIFY(QApplication::style()->name() != QStringLiteral("windows"));
        WAIT_COMPARE(existing.palette().color(QPalette::Window), darkPalette().color(QPalette::Window));

        applyTheme(Theme::System);
        QCOMPARE(QApplication::style()->name(), QStringLiteral("windows"));
        WAIT_COMPARE(existing.palette().color(QPalette::Window), desktopColor);
    }

    void systemThemeReplacesPlainFusion()
    {
        QVERIFY(QApplication::setStyle(QStringLiteral("fusion")));
        applyTheme(Theme::Dark);
        applyTheme(Theme::System);
        QCOMPARE(QApplication::palette().highlight(), lightPalette().highlight());
    }

    void messageBoxesUseThemedIcons()
    {
        applyTheme(Theme::Light);
        QMessageBox box(QMessageBox::Question, {}, QStringLiteral("Delete?"), QMessageBox::Cancel);
        box.show();
        QVERIFY(box.button(QMessageBox::Cancel)->icon().isNull());
        const QImage image = box.iconPixmap().toImage().convertToFormat(QImage::Format_ARGB32);
        QSet<QRgb> colors;
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x) {
                if (qAlpha(image.pixel(x, y)) == 255)
                    colors.insert(image.pixel(x, y));
            }
        }
        QCOMPARE(colors, QSet{severityColor(Severity::Information, lightPalette()).rgb()});
    }

private:
    static void addPaletteRows()
    {
        QTest::addColumn<QPalette>("palette");
        QTest::newRow("light") << lightPalette();
        QTest::newRow("dark") << darkPalette();
    }
};

DAYBOOK_TEST(TestTheme)

} // namespace daybook::tst_theme

#include "tst_theme.moc"
