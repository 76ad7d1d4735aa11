// An offline-first list of notes in plain Qt. See README.md.
// Usage: daybook-minimal [DATABASE-FILE [SERVER-URL]]

#include "window.h"

#include <QApplication>

using namespace Qt::StringLiterals;

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    minimal::Window window(arguments.value(1, u"minimal.sqlite"_s),
                           QUrl(arguments.value(2, u"http://127.0.0.1:8640"_s)));
    window.show();
    return QApplication::exec();
}
