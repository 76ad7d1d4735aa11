#pragma once

#include <QJsonArray>
#include <QJsonObject>

namespace daybook {

/// Returns \p actual without the members that \p expected lacks, on all levels.
inline QJsonValue restrictedTo(const QJsonValue &actual, const QJsonValue &expected)
{
    if (actual.isArray()) {
        QJsonArray array = actual.toArray();
        for (qsizetype i = 0; i < array.size(); ++i)
            array[i] = restrictedTo(array[i], expected[i]);
        return array;
    }
    if (!actual.isObject())
        return actual;
    QJsonObject object;
    for (const QString &key : expected.toObject().keys())
        object.insert(key, restrictedTo(actual[key], expected[key]));
    return object;
}

} // namespace daybook
