// The main function of every test executable. Usage: test_FOLDER tst_NAME [QtTest arguments]

#include "tests/support/testing.h"

#include <QFileInfo>
#include <QMap>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTranslator>

#ifdef QT_WIDGETS_LIB
#include <QApplication>
#include <QFontDatabase>
#endif

#include <cstdio>
#include <mutex>

namespace daybook {

namespace {

QMap<QString, TestFactory> &registeredTests()
{
    static QMap<QString, TestFactory> tests;
    return tests;
}

QtMessageHandler qtTestMessageHandler = nullptr;
std::recursive_mutex warningMutex; // failOnWarning() is not thread-safe.

/// Fails the current test function on a Qt warning, unless the test has called QTest::ignoreMessage() for it.
///
/// QtTest resets failOnWarning() after each test function, so this handler calls it for each warning.
/// Daybook's own categories are exempt, because they report the failures that the tests inject.
void failOnQtWarning(QtMsgType type, const QMessageLogContext &context, const QString &message)
{
    if (type != QtWarningMsg && type != QtCriticalMsg)
        return qtTestMessageHandler(type, context, message);
    if (message.startsWith(u"This plugin does not support"))
        return; // The offscreen platform has no window manager.
    if (message == u"Failed to enumerate ciphers")
        return; // Wine does not implement this part of Schannel.
    const std::lock_guard lock(warningMutex);
    if (!QByteArrayView(context.category).startsWith("daybook.")) {
        QTest::failOnWarning(qUtf8Printable(message));
        type = QtWarningMsg; // failOnWarning() does not apply to critical messages.
    }
    qtTestMessageHandler(type, context, message);
}

/// Replaces the vowels in each of Daybook's UI strings, so that a test that depends on wording fails.
///
/// The tracker templates stay unchanged, because their texts become stored data: names, keys and record ids.
class PseudoTranslator final : public QTranslator
{
public:
    bool isEmpty() const override { return false; }

    QString translate(const char *context, const char *sourceText, const char *, int) const override
    {
        static const QRegularExpression unchangedContext(QStringLiteral("^(Q[A-Z]|TrackerTemplates$)"));
        // The pattern skips file name filters, markup and mnemonics.
        static const QRegularExpression vowel(
            QStringLiteral("(\\*\\.\\w+|<[^>]*>|&\\w)(*SKIP)(*FAIL)|[aeou]"));
        if (QString::fromUtf8(context).contains(unchangedContext))
            return {};
        return QString::fromUtf8(sourceText).replace(vowel, QStringLiteral("é"));
    }
};

} // namespace

bool registerTest(const char *sourceFile, TestFactory factory)
{
    registeredTests().insert(QFileInfo(QString::fromUtf8(sourceFile)).baseName(), factory);
    return true;
}

} // namespace daybook

int main(int argc, char **argv)
{
    using namespace daybook;

#ifdef Q_OS_WIN
    // Wine drops the QT_ variables of the host, and passes on a TZ that the C runtime would misread.
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qputenv("QT_FORCE_STDERR_LOGGING", "1");
    qputenv("QT_QPA_FONTDIR", qgetenv("WINDIR") + "/Fonts");
    qunsetenv("TZ");
#endif
    const TestFactory factory = argc > 1 ? registeredTests().value(QString::fromUtf8(argv[1])) : nullptr;
    if (factory == nullptr) {
        std::fprintf(stderr, "Usage: %s TEST [QtTest arguments]\nTests: %s\n", argv[0],
                     qPrintable(registeredTests().keys().join(u' ')));
        return 2;
    }
    if (!isFullRun() && !qgetenv("RC_PARAMS").contains("seed="))
        qputenv("RC_PARAMS", "seed=1 " + qgetenv("RC_PARAMS"));
    const QTemporaryDir runtimeFolder; // Isolates the test from the sockets of the desktop session.
    qputenv("XDG_RUNTIME_DIR", QFile::encodeName(runtimeFolder.path()));

#ifdef QT_WIDGETS_LIB
    const QApplication application(argc, argv);
    QApplication::setApplicationDisplayName(QStringLiteral("Daybook")); // The library's texts contain it.
    // Layout tests compare pixels, so they must not depend on the desktop's font.
    const QString fontFamily = qEnvironmentVariable("DAYBOOK_TEST_FONT", QStringLiteral("DejaVu Sans"));
    if (QFontDatabase::hasFamily(fontFamily))
        QApplication::setFont(QFont(fontFamily, QApplication::font().pointSize()));
    else if (qEnvironmentVariableIsSet("DAYBOOK_TEST_FONT"))
        qFatal("The font %s is not installed.", qPrintable(fontFamily));
#else
    const QCoreApplication application(argc, argv);
#endif
    QCoreApplication::setAttribute(Qt::AA_Use96Dpi);
    QTranslator englishPlurals; // Embedded only in the tests that link the user interface.
    if (englishPlurals.load(QStringLiteral(":/daybook/translations/daybook_en.qm")))
        QCoreApplication::installTranslator(&englishPlurals);
    PseudoTranslator translator;
    if (qEnvironmentVariableIsSet("DAYBOOK_TEST_PSEUDO_TRANSLATION"))
        QCoreApplication::installTranslator(&translator);
    const std::unique_ptr<QObject> test = factory();
    QTest::qInit(test.get(), argc - 1, argv + 1);
    qtTestMessageHandler = qInstallMessageHandler(failOnQtWarning);
    const int failures = QTest::qRun();
    QTest::qCleanup();
    return failures;
}
