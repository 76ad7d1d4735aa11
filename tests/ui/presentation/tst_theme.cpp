#include "ui/presentation/theme.h"

#include "tests/support/testing.h"
#include "ui/presentation/themedicon.h"

#include <QApplication>
#include <QCheckBox>
#include <QMessageBox>
#include <QPushButton>
#include <QRadioButton>
#include <QStyle>

#include <cmath>

namespace daybook::tst_theme {

namespace {

/// As WCAG 2 defines them.
double luminance(const QColor &color)
{
    const auto linear = [](double part) {
        return part <= 0.04045 ? part / 12.92 : std::pow((part + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF()) + 0.0722 * linear(color.blueF());
}

double contrast(const QColor &one, const QColor &other)
{
    const auto [darker, lighter] = std::minmax(luminance(one), luminance(other));
    return (lighter + 0.05) / (darker + 0.05);
}

constexpr double legible = 4.5;
constexpr double visible = 3; ///< of what is no text

/// Of the pixel that stands out most.
double strongestContrast(const QImage &drawn, const QColor &ground)
{
    double best = 0;
    for (int y = 0; y < drawn.height(); ++y) {
        for (int x = 0; x < drawn.width(); ++x) {
            if (drawn.pixelColor(x, y).alpha() == 255)
                best = std::max(best, contrast(drawn.pixelColor(x, y), ground));
        }
    }
    return best;
}

} // namespace

class TestTheme : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void textIsLegible_data() { themes(); }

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
            for (const auto &[text, ground] : pairs) {
                const double reached = contrast(palette.color(group, text), palette.color(group, ground));
                QVERIFY2(reached >= legible,
                         qPrintable(QStringLiteral("role %1 on %2: %3").arg(text).arg(ground).arg(reached)));
            }
        }
    }

    /// What cannot be chosen now may still say something.
    void disabledTextCanBeMadeOut_data() { themes(); }

    void disabledTextCanBeMadeOut()
    {
        QFETCH(QPalette, palette);
        for (const auto &[text, ground] :
             {std::pair(QPalette::WindowText, QPalette::Window), std::pair(QPalette::Text, QPalette::Base),
              std::pair(QPalette::ButtonText, QPalette::Button)}) {
            const double reached =
                contrast(palette.color(QPalette::Disabled, text), palette.color(QPalette::Disabled, ground));
            QVERIFY2(reached >= visible && reached < legible, qPrintable(QString::number(reached)));
        }
    }

    void tonesAreLegible_data() { themes(); }

    void tonesAreLegible()
    {
        QFETCH(QPalette, palette);
        for (const Tone tone :
             {Tone::Text, Tone::Quiet, Tone::Information, Tone::Caution, Tone::Alarm, Tone::Decision}) {
            for (const auto ground : {QPalette::Base, QPalette::AlternateBase, QPalette::Window}) {
                const double reached = contrast(toneColor(tone, palette), palette.color(ground));
                QVERIFY2(reached >= legible, qPrintable(QStringLiteral("tone %1 on %2: %3")
                                                            .arg(static_cast<int>(tone))
                                                            .arg(ground)
                                                            .arg(reached)));
            }
        }
    }

    /// On a selected row the shape alone speaks, in the colour of the text there.
    void glyphsAreLegibleWhereSelected_data() { themes(); }

    void glyphsAreLegibleWhereSelected()
    {
        QFETCH(QPalette, palette);
        QApplication::setPalette(palette);
        const QImage drawn =
            glyph(QLatin1StringView("needs-attention"), Tone::Alarm).pixmap(32, QIcon::Selected).toImage();
        const double best = strongestContrast(drawn, palette.color(QPalette::Highlight));
        QVERIFY2(best >= legible, qPrintable(QString::number(best)));
    }

    void uncheckedBoxesAreSeen()
    {
        for (const Theme theme : {Theme::Light, Theme::Dark}) {
            applyTheme(theme);
            QCheckBox box;
            QRadioButton circle;
            for (QWidget *each : {static_cast<QWidget *>(&box), static_cast<QWidget *>(&circle)}) {
                const double reached =
                    strongestContrast(each->grab().toImage(), each->palette().color(QPalette::Window));
                QVERIFY2(reached >= visible,
                         qPrintable(QStringLiteral("%1 in theme %2: %3")
                                        .arg(QLatin1StringView(each->metaObject()->className()))
                                        .arg(static_cast<int>(theme))
                                        .arg(reached)));
            }
        }
    }

    void picturesOfTheStyleAreSeen()
    {
        for (const Theme theme : {Theme::Light, Theme::Dark}) {
            applyTheme(theme);
            for (const auto picture :
                 {QStyle::SP_LineEditClearButton, QStyle::SP_ToolBarHorizontalExtensionButton}) {
                const QImage drawn = QApplication::style()->standardIcon(picture).pixmap(32).toImage();
                const double reached =
                    strongestContrast(drawn, QApplication::palette().color(QPalette::Window));
                QVERIFY2(reached >= visible, qPrintable(QStringLiteral("picture %1 in theme %2: %3")
                                                            .arg(picture)
                                                            .arg(static_cast<int>(theme))
                                                            .arg(reached)));
            }
        }
    }

    void aThemeColoursWhatIsOpenAndWhatComes()
    {
        QWidget open;
        open.show();
        applyTheme(Theme::Dark);
        WAIT_COMPARE(open.palette().color(QPalette::Base), darkPalette().color(QPalette::Base));
        QCOMPARE(QWidget().palette().color(QPalette::Base), darkPalette().color(QPalette::Base));
        applyTheme(Theme::Light);
        WAIT_COMPARE(open.palette().color(QPalette::Base), lightPalette().color(QPalette::Base));
        applyTheme(Theme::Dark);
        applyTheme(Theme::System); // which is light where nobody chose otherwise
        WAIT_COMPARE(open.palette().color(QPalette::Base), lightPalette().color(QPalette::Base));
    }

    /// Pictures of another decade would stand beside the program's own.
    void questionsWearThePalette()
    {
        applyTheme(Theme::Light);
        QMessageBox question(QMessageBox::Question, {}, QStringLiteral("Delete?"), QMessageBox::Cancel);
        question.show();
        QVERIFY(question.button(QMessageBox::Cancel)->icon().isNull());
        const QImage drawn = question.iconPixmap().toImage().convertToFormat(QImage::Format_ARGB32);
        QSet<QRgb> colors;
        for (int y = 0; y < drawn.height(); ++y) {
            for (int x = 0; x < drawn.width(); ++x) {
                if (qAlpha(drawn.pixel(x, y)) == 255)
                    colors.insert(drawn.pixel(x, y));
            }
        }
        QCOMPARE(colors, QSet{toneColor(Tone::Information, lightPalette()).rgb()});
    }

private:
    static void themes()
    {
        QTest::addColumn<QPalette>("palette");
        QTest::newRow("light") << lightPalette();
        QTest::newRow("dark") << darkPalette();
    }
};

DAYBOOK_TEST(TestTheme)

} // namespace daybook::tst_theme

#include "tst_theme.moc"
