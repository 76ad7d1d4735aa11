// Usage: consumer DATABASE
//
// Saves a record and reads it back through the model.

#include <sync/client/syncsession.h>
#include <sync/store/recordlistmodel.h>

#include <QCoreApplication>

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const daybook::Collection notes{.name = "notes", .fields = {{.name = "text"}}};
    const auto session = daybook::SyncSession::open(QCoreApplication::arguments().value(1), {{notes}});
    if (!session)
        qFatal("Cannot open the database: %s", qPrintable(session.error().detail));
    daybook::RecordListModel model(notes);
    model.setStore(&(*session)->store());
    if (!(*session)->store().create("notes", {{"text", QString("Hello")}}) ||
        model.index(0, 0).data() != "Hello")
        qFatal("The model does not show the saved record.");
    return 0;
}
