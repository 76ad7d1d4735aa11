#pragma once

#include "sync/database.h"
#include "sync/itemmodels/recordmodel.h"
#include "tests/support/serverprocess.h"
#include "tests/support/testing.h"

#include <QAbstractItemModelTester>
#include <QTemporaryDir>

namespace daybook::tasktest {

using namespace Qt::StringLiterals;

enum Column { Title, Price, Due, Done, Count, Start, Tags, Extra, Latitude, Sync };

/// A task that is done must have a due date.
inline Result<void> validateTask(const Fields &fields)
{
    if (fields.get<bool>(u"done"_s) && !fields.contains(u"due"_s))
        return Error{ErrorKind::InvalidArgument, u"the due date is missing"_s};
    return {};
}

inline const Collection tasks{.name = u"tasks"_s,
                              .fields = {{u"title"_s, Field::Text, true, 10},
                                         {u"price"_s, Field::Decimal},
                                         {u"due"_s, Field::Date},
                                         {u"done"_s, Field::Boolean},
                                         {u"count"_s, Field::Integer},
                                         {u"start"_s, Field::DateTime},
                                         {u"tags"_s, Field::TextSet},
                                         {u"extra"_s, Field::Json},
                                         {u"latitude"_s, Field::Real}},
                              .validate = validateTask};
inline const Schema schema{{tasks, {u"notes"_s, {{u"title"_s}}}}};
inline const QDate march(2027, 3, 1);
inline const QDateTime tokyoTime = QDateTime::fromString(u"2026-03-01T08:30:15.250+09:00"_s, Qt::ISODate);

/// A database with a model of its tasks, in a German locale, and a server for a second device.
class TaskFixture
{
protected:
    std::unique_ptr<Database> openDatabase(const QString &name) const
    {
        auto database = std::make_unique<Database>();
        if (const auto opened = database->open(m_folder.filePath(m_username + name), schema); !opened)
            qFatal("%ls", qUtf16Printable(opened.error().detail));
        return database;
    }

    RecordId add(const QString &title, QVariantMap values = {{u"due"_s, march}})
    {
        values.insert(u"title"_s, title);
        return m_database->create(tasks.name, values).value();
    }

    Record stored(const RecordId &id) const { return m_database->record(id).value(); }

    static QString texts(const QAbstractItemModel &model, int column = Title)
    {
        QStringList list;
        for (int row = 0; row < model.rowCount(); ++row)
            list += model.index(row, column).data().toString();
        return list.join(u' ');
    }

    void signUp()
    {
        m_database->signUp(m_server.url().toString(), m_username, m_password);
        WAIT_VERIFY(!m_database->needsSignIn());
    }

    /// Changes the record \p id on a second device, or deletes it if \p changes is empty, and waits until the
    /// first device has received that.
    void changeOnPhone(const RecordId &id, const QVariantMap &changes)
    {
        WAIT_COMPARE(stored(id).sync.state, SyncState::Synced);
        const Record before = stored(id);
        const auto phone = openDatabase(u"phone"_s);
        phone->signIn(m_server.url().toString(), m_username, m_password);
        WAIT_VERIFY(phone->record(id) && phone->record(id)->server == before.server);
        QVERIFY(changes.isEmpty() ? phone->remove(*phone->record(id))
                                  : phone->update(*phone->record(id), changes));
        bool isNotified = false;
        const QObject context;
        QObject::connect(m_database.get(), &Database::recordsChanged, &context, [&] {
            const auto current = m_database->record(id);
            isNotified = !current || current->server != before.server;
        });
        WAIT_VERIFY(isNotified);
    }

    void startServer()
    {
        QLocale::setDefault(QLocale(QLocale::German, QLocale::Germany));
        // Keep the tokens out of the keychain and the configuration folder of the desktop session.
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");
        qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_folder.path()));
        QVERIFY(m_server.start());
    }

    void openLaptop()
    {
        m_username = u"user%1"_s.arg(++m_userCount);
        m_database = openDatabase(u"laptop"_s);
        m_model = std::make_unique<RecordModel>(m_database.get(), Query(tasks.name).orderBy(u"title"_s));
        new QAbstractItemModelTester(m_model.get(), m_model.get());
    }

    void closeLaptop()
    {
        m_model.reset();
        m_database.reset();
    }

    QTemporaryDir m_folder;
    ServerProcess m_server{m_folder.filePath(u"server.sqlite"_s), {u"--registration"_s, u"open"_s}};
    int m_userCount = 0;
    QString m_username;
    const QString m_password = u"correct horse"_s;
    std::unique_ptr<Database> m_database;
    std::unique_ptr<RecordModel> m_model;
};

} // namespace daybook::tasktest
