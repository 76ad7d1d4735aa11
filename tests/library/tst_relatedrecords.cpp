#include "sync/itemmodels/recordeditor.h"
#include "sync/itemmodels/recordmodel.h"
#include "sync/widgets/recorddelegate.h"
#include "tests/support/referenceserver.h"
#include "tests/support/sitecollections.h"
#include "tests/support/testing.h"

#include <QAbstractItemModelTester>
#include <QComboBox>
#include <QLineEdit>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTableView>

namespace daybook::tst_relatedrecords {

using namespace Qt::StringLiterals;

enum Column { Name, Site, Sync };

/// Tests related records through the public API, with a backend that rejects an inspection without its site.
class TestRelatedRecords : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY(m_server.start(
            "require('site' not in fields or sqlite3.connect(__import__('sys').argv[1]).execute("
            "'SELECT 1 FROM records WHERE id = ? AND fields NOTNULL', [fields['site']]).fetchone(), 'No such "
            "site.')"));
    }

    void init()
    {
        m_username = u"user%1"_s.arg(++m_userCount);
        m_laptop = open(u"laptop"_s);
        m_laptop->signUp(m_server.url().toString(), m_username, m_password);
        WAIT_VERIFY(!m_laptop->needsSignIn());
        m_model = std::make_unique<RecordModel>(m_laptop.get(), Query(u"inspections"_s));
        new QAbstractItemModelTester(m_model.get(), m_model.get());
    }

    void cleanup()
    {
        m_model.reset();
        m_laptop.reset();
    }

    void childrenWaitAndContinueAfterRestart()
    {
        m_laptop->setWorkingOffline(true);
        const RecordId site = add(u"sites"_s, u"North"_s);
        RecordId newest;
        for (int i = 0; i < 20; ++i)
            newest = add(u"inspections"_s, QString::number(i), site);
        QVERIFY(m_laptop->update(m_laptop->record(site).value(),
                                 {{u"name"_s, u"South"_s}, {u"newest"_s, newest.toString()}}));
        QCOMPARE(cell(0, Site), u"South");
        QCOMPARE(cell(0, Sync), u"Waiting for site \"South\"");
        QCOMPARE(m_laptop->unsyncedCount(), 21);

        m_model->setDatabase(nullptr);
        m_laptop = nullptr;
        m_laptop = open(u"laptop"_s);
        m_model->setDatabase(m_laptop.get());
        m_laptop->signIn(m_server.url().toString(), m_username, m_password);
        WAIT_COMPARE(m_laptop->unsyncedCount(), 0);
        WAIT_COMPARE(cell(0, Sync), u"Synced");
        const auto phone = openPhone();
        WAIT_COMPARE(
            phone->count(Query(u"inspections"_s).where(u"site"_s, Query::Equal, site.toString())).value(),
            20);
        WAIT_VERIFY(phone->record(site) && phone->record(site)->value(u"newest"_s) == newest.toString());
    }

    void viewsFollowParentOfOtherDevice()
    {
        const RecordId site = add(u"sites"_s, u"North"_s);
        RecordEditor editor(m_laptop.get());
        editor.setRecordId(add(u"inspections"_s, u"a"_s, site).toString());
        const RecordModel orphans(m_laptop.get(), Query(u"inspections"_s).whereOrphaned());
        WAIT_COMPARE(cell(0, Sync), u"Synced");
        const auto phone = openPhone();
        WAIT_VERIFY(phone->record(site));

        QSignalSpy changes(m_model.get(), &RecordModel::dataChanged);
        QVERIFY(phone->update(phone->record(site).value(), {{u"name"_s, u"South"_s}}));
        WAIT_COMPARE(cell(0, Site), u"South");
        QCOMPARE(changes.last().first().toModelIndex(), m_model->index(0, Site));

        QVERIFY(phone->remove(phone->record(site).value()));
        WAIT_COMPARE(cell(0, Sync), u"Needs attention");
        const QString reason = u"the site \"South\" has been deleted on another device"_s;
        QVERIFY2(editor.syncError().contains(reason), qPrintable(editor.syncError()));
        QCOMPARE(cell(0, Name), u"a");
        QCOMPARE(orphans.rowCount(), 1);
        QCOMPARE(m_laptop->needsAttentionCount(), 1);
        QVERIFY(!editor.retry());
        QCOMPARE(editor.error().code, u"BROKEN_REFERENCE");

        QVERIFY(phone->undo());
        WAIT_COMPARE(cell(0, Sync), u"Synced");
        QCOMPARE(orphans.rowCount(), 0);
    }

    void delegateEditsReferenceByName_data()
    {
        QTest::addColumn<QStringList>(
            "names"); // The inspection starts at the first site, and ends at the last.
        QTest::newRow("other name") << QStringList{u"South"_s, u"North"_s};
        QTest::newRow("typing replaces the name") << QStringList{u"1"_s, u"12"_s, u"2"_s};
        QTest::newRow("other case") << QStringList{u"Hall"_s, u"Main"_s, u"main"_s};
        QTest::newRow("longer name") << QStringList{u"Hall"_s, u"Hall 1"_s, u"Hall 2"_s};
    }
    void delegateEditsReferenceByName()
    {
        QFETCH(const QStringList, names);
        QList<RecordId> sites;
        for (const QString &name : names)
            sites += add(u"sites"_s, name);
        const RecordId inspection = add(u"inspections"_s, u"a"_s, sites.first());
        QTableView view;
        view.setModel(m_model.get());
        view.setItemDelegate(new RecordDelegate(&view));
        view.show();
        view.edit(m_model->index(0, Site));
        auto *comboBox = view.findChild<QComboBox *>();
        QVERIFY(comboBox);
        QCOMPARE(comboBox->currentText(), names.first());
        QTest::keyClicks(comboBox, names.last().chopped(1));
        QVERIFY(m_laptop->update(m_laptop->record(sites.first()).value(), {{u"name"_s, u"Renamed"_s}}));
        QTest::keyClicks(comboBox, names.last().right(1));
        QTest::keyClick(comboBox, Qt::Key_Return);
        WAIT_COMPARE(m_laptop->record(inspection)->value(u"site"_s), sites.last().toString());
        QCOMPARE(cell(0, Site), names.last());
    }

    void showsNumberOfTargetInLocale()
    {
        const auto restoreLocale = qScopeGuard([locale = QLocale()] { QLocale::setDefault(locale); });
        QLocale::setDefault(QLocale(QLocale::German, QLocale::Germany));
        Database database;
        const Field plot{
            .name = u"plot"_s, .type = Field::Reference, .target = u"plots"_s, .displayField = u"area"_s};
        QVERIFY(database.open(
            m_folder.filePath(u"plots"_s),
            {{{u"plots"_s, {{u"name"_s}, {u"area"_s, Field::Decimal}}}, {u"visits"_s, {plot}}}}));
        const RecordId id = database.create(u"plots"_s, {{u"area"_s, 1234567.5}}).value();
        QVERIFY(database.create(u"visits"_s, {{u"plot"_s, id.toString()}}));
        RecordModel visits(&database, Query(u"visits"_s));
        const QModelIndex index = visits.index(0, 0);
        QCOMPARE(index.data(), u"1.234.567,5"_s);
        QCOMPARE(index.data(RecordModel::TextsRole).toMap().value(plot.name), index.data());
        QTableView view;
        view.setModel(&visits);
        view.setItemDelegate(new RecordDelegate(&view));
        view.edit(index);
        QCOMPARE(view.findChild<QComboBox *>()->currentText(), index.data().toString());
    }

    void delegateRemovesReferenceToDeletedRecord()
    {
        const RecordId north = add(u"sites"_s, u"North"_s);
        const RecordId south = m_laptop->create(u"sites"_s, {{u"neighbor"_s, north.toString()}}).value();
        QVERIFY(m_laptop->remove(m_laptop->record(north).value()));
        m_model->setQuery(Query(u"sites"_s));
        QTableView view;
        view.setModel(m_model.get());
        view.setItemDelegate(new RecordDelegate(&view));
        view.show();
        view.edit(m_model->index(0, m_model->columnOf(u"neighbor"_s)));
        auto *comboBox = view.findChild<QComboBox *>();
        QVERIFY(comboBox);
        QCOMPARE(comboBox->currentText(), u"North");
        comboBox->lineEdit()->selectAll();
        QTest::keyClick(comboBox, Qt::Key_Delete);
        QTest::keyClick(comboBox, Qt::Key_Return);
        WAIT_COMPARE(m_laptop->record(south)->sync.state, SyncState::Synced);
        QCOMPARE(m_laptop->record(south)->values(), QVariantMap());
    }

    void sortsByShownField()
    {
        const RecordId site = add(u"sites"_s, u"Zeta"_s);
        add(u"inspections"_s, u"a"_s, site);
        add(u"inspections"_s, u"b"_s, add(u"sites"_s, u"Beta"_s));
        m_model->sort(Site);
        WAIT_COMPARE(cell(0, Name), u"b");
        QVERIFY(m_laptop->update(m_laptop->record(site).value(), {{u"name"_s, u"Alpha"_s}}));
        WAIT_COMPARE(cell(0, Name), u"a");
    }

    void insertedRowShowsParentOfQuery()
    {
        m_model->setQuery(
            Query(u"inspections"_s).where(u"site"_s, Query::Equal, add(u"sites"_s, u"North"_s).toString()));
        QVERIFY(m_model->insertRow(0));
        QCOMPARE(cell(0, Site), u"North");
    }

private:
    std::unique_ptr<Database> open(const QString &name) const
    {
        // Keep the tokens out of the keychain and the configuration folder of the desktop session.
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");
        qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_folder.path()));
        auto database = std::make_unique<Database>();
        if (const auto opened = database->open(m_folder.filePath(m_username + name), siteSchema()); !opened)
            qFatal("%ls", qUtf16Printable(opened.error().detail));
        return database;
    }

    std::unique_ptr<Database> openPhone() const
    {
        auto phone = open(u"phone"_s);
        phone->signIn(m_server.url().toString(), m_username, m_password);
        return phone;
    }

    RecordId add(const QString &collection, const QString &name, const RecordId &site = {})
    {
        QVariantMap values{{u"name"_s, name}};
        if (!site.isNull())
            values.insert(u"site"_s, site.toString());
        return m_laptop->create(collection, values).value();
    }

    QString cell(int row, Column column) const { return m_model->index(row, column).data().toString(); }

    QTemporaryDir m_folder;
    ReferenceServer m_server;
    int m_userCount = 0;
    QString m_username;
    const QString m_password = u"correct horse"_s;
    std::unique_ptr<Database> m_laptop;
    std::unique_ptr<RecordModel> m_model;
};

DAYBOOK_TEST(TestRelatedRecords)

} // namespace daybook::tst_relatedrecords

#include "tst_relatedrecords.moc"
