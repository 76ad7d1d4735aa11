#pragma once

#include <QSqlDatabase>
#include <QSqlQuery>
#include <QUuid>

namespace daybook {

/// Runs \p sql on the SQLite file at \p path, bypassing the application that owns the file.
/// \returns the number of changed rows, or -1 on failure.
inline int modifySqliteFile(const QString &path, const QString &sql)
{
    const QString name = QUuid::createUuid().toString();
    int rowCount = -1;
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), name);
        database.setDatabaseName(path);
        if (database.open()) {
            QSqlQuery query(database);
            rowCount = query.exec(sql) ? query.numRowsAffected() : -1;
        }
    }
    QSqlDatabase::removeDatabase(name);
    return rowCount;
}

} // namespace daybook
