// Sites and their inspections: two related collections. See resources/docs/tutorial-offline-app.md.
// Usage: daybook-inspections DATABASE-FILE [SERVER-URL]
// The example signs in to a demo account of app/examples/minimal/server.py.

#include <DaybookSync/RecordDelegate>
#include <DaybookSync/RecordModel>
#include <DaybookSync/Schema>

#include <QtWidgets>

using namespace daybook;
using namespace Qt::StringLiterals;

namespace {

Schema inspectionSchema()
{
    const Collection sites{.name = u"sites"_s, .fields = {{.name = u"name"_s, .isRequired = true}}};
    const Collection inspections{
        .name = u"inspections"_s,
        .fields = {{.name = u"site"_s, .type = Field::Reference, .isRequired = true, .target = u"sites"_s},
                   {.name = u"result"_s}}};
    return {{sites, inspections}};
}

/// Returns an editable table of \p model, with buttons that add and delete a row. Errors appear in \p status.
QWidget *createTable(const QString &title, RecordModel *model, QStatusBar *status)
{
    auto *view = new QTableView;
    view->setModel(model);
    view->setItemDelegate(new RecordDelegate(view));
    view->horizontalHeader()->setStretchLastSection(true);
    view->verticalHeader()->hide();
    view->sortByColumn(0, Qt::AscendingOrder);
    view->setSortingEnabled(true);
    const auto report = [status](const Error &error) { status->showMessage(error.detail); };
    QObject::connect(model, &RecordModel::readFailed, status, report);
    QObject::connect(model, &RecordModel::saveFailed, status, report);

    auto *buttons = new QToolBar;
    buttons->addAction(u"Add"_s, view, [model, view] {
        if (model->insertRow(0))
            view->edit(model->index(0, 0));
    });
    buttons->addAction(u"Delete"_s, view, [model, view] { model->removeRow(view->currentIndex().row()); });

    auto *box = new QGroupBox(title);
    auto *layout = new QVBoxLayout(box);
    layout->addWidget(buttons);
    layout->addWidget(view);
    return box;
}

} // namespace

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    Database database;
    if (const auto opened = database.open(arguments.value(1, u"inspections.sqlite"_s), inspectionSchema());
        !opened) {
        qCritical("Cannot open the database: %ls", qUtf16Printable(opened.error().detail));
        return 1;
    }
    RecordModel sites(&database, Query(u"sites"_s).including(Query::AllDeletions));
    RecordModel inspections(&database, Query(u"inspections"_s).including(Query::AllDeletions));

    QMainWindow window;
    QStatusBar *status = window.statusBar();
    auto *tables = new QSplitter(Qt::Vertical);
    tables->addWidget(createTable(u"Sites"_s, &sites, status));
    tables->addWidget(createTable(u"Inspections"_s, &inspections, status));
    window.setCentralWidget(tables);

    auto *offline = new QCheckBox(u"Work &offline"_s);
    QObject::connect(offline, &QCheckBox::toggled, &database, &Database::setWorkingOffline);
    auto *orphans = new QCheckBox(u"Show only o&rphans"_s);
    QObject::connect(orphans, &QCheckBox::toggled, &inspections,
                     [&inspections, all = inspections.query()](bool isChecked) {
                         inspections.setQuery(isChecked ? all.whereOrphaned() : all);
                     });
    status->addPermanentWidget(orphans);
    status->addPermanentWidget(offline);

    QObject::connect(&database, &Database::accountActionFailed, status, [status](const Error &error) {
        status->showMessage(u"Cannot sign in: "_s + error.detail);
    });
    // The example has only one user, so the records from before the first sign-in can move without a
    // question.
    QObject::connect(&database, &Database::signedIn, &database, &Database::transferRecords);
    database.signIn(arguments.value(2, u"http://127.0.0.1:8640"_s), u"alice"_s, u"password"_s);
    window.resize(640, 520);
    window.show();
    return QApplication::exec();
}
