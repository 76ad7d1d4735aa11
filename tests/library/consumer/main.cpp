// Usage: myapp FOLDER SERVER-LINK
//
// Saves a record, and syncs it to a second database. Uses each module and the translations.

#include "allheaders.h"

#include <DaybookSync/Collection>
#include <DaybookSync/Query>
#include <DaybookSync/SyncState>

#include <QApplication>
#include <QRegularExpression>
#include <QTimer>
#include <QTranslator>

#if defined(TRY) || defined(BOOST_VERSION) || defined(QT_NO_KEYWORDS) || defined(QT_NO_CAST_FROM_ASCII)
#error The library defines a macro without its prefix.
#endif
#if __has_include(<sync/core/result.h>)
#error The private headers of the library are on the include path.
#endif

using namespace daybook;

class Device : public QObject
{
    Q_OBJECT

public:
    explicit Device(const QString &path)
    {
        const Collection places{.name = "places", .fields = {{"latitude", Field::Real}}};
        if (const auto opened = database.open(path, {{places}}); !opened)
            fail(opened.error());
        connect(&database, &Database::failed, this, &Device::fail);
        connect(&database, &Database::accountActionFailed, this, &Device::fail);
    }

    Database database;

private Q_SLOTS:
    void fail(const daybook::Error &error) { qFatal("%s", qPrintable(error.detail)); }
};

static void checkSync(Database &laptop, Database &phone, const QString &link)
{
    const QString username = QUuid::createUuid().toString(QUuid::Id128);
    const RecordModel saved(&laptop, Query("places"));
    const RecordModel received(&phone, Query("places"));
    const SyncInspector inspector(&laptop);
    QEventLoop loop;
    QObject::connect(&laptop, &Database::signedIn, &loop, [&] {
        if (!laptop.create("places", {{"latitude", 52.520008}}) ||
            saved.index(0, 0).data() != QVariant(52.520008))
            qFatal("The model does not show the saved record.");
        phone.signIn(link, username, "correct horse");
    });
    QObject::connect(&received, &RecordModel::rowsInserted, &loop, &QEventLoop::quit);
    QObject::connect(&received, &RecordModel::modelReset, &loop, [&] {
        if (received.rowCount() > 0)
            loop.quit();
    });
    QTimer::singleShot(std::chrono::minutes(1), &loop, &QEventLoop::quit);
    laptop.signUp(link, username, "correct horse");
    loop.exec();
    if (received.index(0, 0).data() != QVariant(52.520008))
        qFatal("The second database lacks the record. %s",
               qPrintable(laptop.syncError() + phone.syncError()));
}

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    Device laptop(arguments.value(1) + "/laptop.sqlite");
    Device phone(arguments.value(1) + "/phone.sqlite");
#ifdef USES_MANAGEMENT
    if (AccountManagement(laptop.database).devices().result().error().kind != ErrorKind::Credentials)
        qFatal("A request without an account has the wrong error.");
#endif
    checkSync(laptop.database, phone.database, arguments.value(2));
    if (const RecordId id = RecordId::derived({}, "a"); RecordId::fromString(id.toString()) != id)
        qFatal("The id differs from its text form.");
    if (QIcon(":/daybook/icons/synced.svg").pixmap(16).isNull())
        qFatal("The icons are missing.");

    QTranslator korean;
    if (!korean.load(QLocale(QLocale::Korean), "daybooksync", "_", TRANSLATIONS_DIR))
        qFatal("The Korean translation is missing.");
    QApplication::installTranslator(&korean);
    const QString detail = laptop.database.create("places", {{"latitude", "north"}}).error().detail;
    if (!detail.contains(QRegularExpression(R"(\p{Hangul})")))
        qFatal("The error is not translated: %s", qPrintable(detail));
    if (!korean.translate("Language", "Restart Daybook to change the language.").isEmpty())
        qFatal("The translation contains the strings of the application.");
    return 0;
}

#include "main.moc"
