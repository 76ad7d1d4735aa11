// Usage: consumer DATABASE
//
// Saves a record and reads it back through the model.

#include <DaybookSync/Database>
#include <DaybookSync/RecordModel>

#include <QCoreApplication>

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const daybook::Collection notes{.name = "notes", .fields = {{.name = "text"}}};
    daybook::Database database;
    const auto opened = database.open(QCoreApplication::arguments().value(1), {{notes}});
    if (!opened)
        qFatal("Cannot open the database: %s", qPrintable(opened.error().detail));
    daybook::RecordModel model(&database, daybook::Query("notes"));
    if (!database.store().create("notes", {{"text", QString("Hello")}}) ||
        model.index(0, 0).data() != "Hello")
        qFatal("The model does not show the saved record.");
    return 0;
}
