// An offline-first to-do list in QML. See resources/docs/tutorial-qml.md.
// Usage: daybook-todo-qml [DATA-FOLDER]

#include "types.h"

#include <QDir>
#include <QGuiApplication>
#include <QQmlApplicationEngine>
#include <QStandardPaths>

using namespace daybook;
using namespace Qt::StringLiterals;

int main(int argc, char **argv)
{
    const QGuiApplication application(argc, argv);
    const QDir folder(QGuiApplication::arguments().value(
        1, QStandardPaths::writableLocation(QStandardPaths::AppDataLocation)));
    const Collection todos{.name = u"todos"_s,
                           .fields = {{.name = u"done"_s, .type = Field::Boolean},
                                      {.name = u"title"_s, .isRequired = true, .maximumCodePoints = 200}}};
    Database database;
    const auto opened =
        database.open(folder.filePath(u"todo.sqlite"_s), {{todos}},
                      {.accounts = {.tokenFallback = AccountOptions::TokenFallback::PrivateFile}});
    if (!opened) {
        qCritical("Cannot open the list: %ls", qUtf16Printable(opened.error().detail));
        return 1;
    }

    registerDaybookSyncTypes();
    QQmlApplicationEngine engine;
    engine.setInitialProperties({{u"database"_s, QVariant::fromValue(&database)}});
    engine.load(u":/Main.qml"_s);
    return engine.rootObjects().isEmpty() ? 1 : QGuiApplication::exec();
}
