// Usage: consumer DATABASE
//
// Saves a record, and reads it back through the model. Uses each module and the translations.

#include "allheaders.h"

#include <DaybookSync/Collection>
#include <DaybookSync/Query>
#include <DaybookSync/SyncState>

#include <QApplication>
#include <QTranslator>

#if defined(TRY) || defined(BOOST_VERSION) || defined(QT_NO_KEYWORDS) || defined(QT_NO_CAST_FROM_ASCII)
#error The library defines a macro without its prefix.
#endif
#if __has_include(<sync/core/result.h>)
#error The private headers of the library are on the include path.
#endif

using namespace daybook;

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const Collection places{.name = "places", .fields = {{"latitude", Field::Real}}};
    Database database;
    const auto opened = database.open(QApplication::arguments().value(1), {{places}});
    if (!opened)
        qFatal("Cannot open the database: %s", qPrintable(opened.error().detail));
    const RecordModel model(&database, Query("places"));
    const SyncInspector inspector(&database);
    if (!database.create("places", {{"latitude", 52.520008}}) ||
        model.index(0, 0).data() != QVariant(52.520008))
        qFatal("The model does not show the saved record.");
    if (const RecordId id = RecordId::derived({}, "a"); RecordId::fromString(id.toString()) != id)
        qFatal("The id differs from its text form.");
    if (QIcon(":/daybook/icons/synced.svg").pixmap(16).isNull())
        qFatal("The icons are missing.");
    if (AccountManagement(database).devices().result().error().kind != ErrorKind::Credentials)
        qFatal("A request without an account has the wrong error.");

    QTranslator korean;
    if (!korean.load(QLocale(QLocale::Korean), "daybooksync", "_", TRANSLATIONS_DIR))
        qFatal("The Korean translation is missing.");
    QApplication::installTranslator(&korean);
    const QString detail = AccountManagement(database).devices().result().error().detail;
    if (!detail.contains(u"\uACC4\uC815")) // The Korean word for "account".
        qFatal("The error is not translated: %s", qPrintable(detail));
    if (!korean.translate("Language", "Restart Daybook to change the language.").isEmpty())
        qFatal("The translation contains the strings of the application.");
    return 0;
}
