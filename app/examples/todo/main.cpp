// An offline-first to-do list. See resources/docs/tutorial-offline-app.md.
// Usage: daybook-todo [DATA-FOLDER [SERVER-URL]]

#include "todowindow.h"

#include <DaybookSync/Schema>

#include <QApplication>
#include <QDir>
#include <QMessageBox>
#include <QStandardPaths>

using namespace daybook;
using namespace Qt::StringLiterals;

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    const QDir folder(arguments.value(1, QStandardPaths::writableLocation(QStandardPaths::AppDataLocation)));

    Database database;
    const auto opened = database.open(
        folder.filePath(u"todo.sqlite"_s), Schema{{todoCollection()}},
        {.accounts = {.tokenFallback = AccountOptions::TokenFallback::PrivateFile}, .keepsSnapshots = true});
    if (!opened) {
        QMessageBox::critical(nullptr, u"Cannot Open the List"_s, opened.error().detail);
        return 1;
    }
    TodoWindow window(database, arguments.value(2));
    window.setWindowTitle(u"To-Do List (%1)"_s.arg(folder.dirName()));
    window.show();
    return QApplication::exec();
}
