#pragma once

#include "app/cli/arguments.h"
#include "sync/core/account.h"
#include "sync/queue/queuemetrics.h"
#include "sync/record/attempt.h"
#include "sync/record/operation.h"

#include <QJsonObject>

namespace daybook {

/// Everything the program says: text for people, JSON for scripts (one document on standard output).
QJsonObject toJson(const Entry &entry);
QJsonObject toJson(const Operation &operation, const QList<Attempt> &attempts);
QJsonObject toJson(const QueueSummary &summary);
QJsonObject toJson(const QueueMetrics &metrics);
QJsonObject toJson(const FaultHit &hit);

/// One line: badge, time, value, category, note, id.
QString toLine(const Entry &entry);
QString toText(const Operation &operation, const QList<Attempt> &attempts);
/// One line: `fault: lose-reply hit POST /v1/entries, operation ...`.
QString toLine(const FaultHit &hit);

/// The badge in one word, such as `waiting`; the same in text and JSON.
QLatin1StringView name(SyncState state);

/// Writes \p text to standard output and escapes all control characters except line feeds. Pass fields from
/// entries, files or the server through toSingleLine() first.
void print(const QString &text);
/// Writes \p text to standard error, escaped as in print().
void printError(const QString &text);
void print(const QJsonObject &object);
/// Says on standard error what went wrong, in one sentence, and what the exit code is.
ExitCode fail(const Error &error);

} // namespace daybook
