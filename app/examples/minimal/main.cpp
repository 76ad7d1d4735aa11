// An offline-first list of notes in plain Qt. See README.md.
// Usage: daybook-minimal [DATABASE-FILE [SERVER-URL]]

#include "window.h"

#include <QApplication>
#include <QCommandLineParser>

using namespace Qt::StringLiterals;

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    QCommandLineParser parser;
    parser.addHelpOption();
    parser.addPositionalArgument(u"database"_s, u"The SQLite file"_s, u"[database]"_s);
    parser.addPositionalArgument(u"server"_s, u"The URL of the server"_s, u"[server]"_s);
    parser.process(application);
    const QStringList arguments = parser.positionalArguments();
    minimal::Window window(arguments.value(0, u"minimal.sqlite"_s),
                           QUrl(arguments.value(1, u"http://127.0.0.1:8640"_s)));
    window.show();
    return QApplication::exec();
}
