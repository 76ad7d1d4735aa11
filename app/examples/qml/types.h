#pragma once

#include <DaybookSync/RecordEditor>
#include <DaybookSync/RecordModel>

#include <QQmlEngine>

/// Provides the module for `import DaybookSync`. The library itself does not link Qt QML.
inline void registerDaybookSyncTypes()
{
    using namespace daybook;
    qmlRegisterUncreatableType<Database>("DaybookSync", 1, 0, "Database", QStringLiteral("Open it in C++."));
    qmlRegisterUncreatableMetaObject(Query::staticMetaObject, "DaybookSync", 1, 0, "Query",
                                     QStringLiteral("Call Database.query()."));
    qmlRegisterType<RecordEditor>("DaybookSync", 1, 0, "RecordEditor");
    qmlRegisterType<RecordModel>("DaybookSync", 1, 0, "RecordModel");
}
