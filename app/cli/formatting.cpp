#include "app/cli/formatting.h"

#include "models/diagnostics/attemptdescription.h"
#include "models/entry/fieldtext.h"
#include "models/query/entryfilter.h"
#include "models/store/daybookschema.h"
#include "models/subjects/money/labelbudget.h"
#include "models/tracker/calculator.h"
#include "models/tracker/trackermapping.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"

#include <DaybookSync/FieldsJson>

#include <QJsonDocument>

namespace daybook {

using namespace Qt::StringLiterals;

QJsonValue timeOrNull(const std::optional<Instant> &instant)
{
    return instant ? formatInstant(*instant) : QJsonValue();
}

QJsonValue nonEmptyOrNull(const QString &text) { return text.isEmpty() ? QJsonValue() : text; }

namespace {

/// The text output lists at most this many invalid records.
constexpr qsizetype maxListedInvalidRecords = 10;
constexpr qsizetype maxListedDifferences = 50;

QJsonValue toJsonOrNull(const std::optional<qint64> &number) { return number ? *number : QJsonValue(); }

/// A decimal has at most 15 significant digits, so a double preserves it.
QJsonValue toJsonOrNull(const std::optional<Decimal> &number)
{
    return number ? static_cast<double>(number->thousandths()) / 1000.0 : QJsonValue();
}

/// Returns the described fields. An absent field is omitted, and the field `tracker` is named `trackerId`.
QJsonObject toJson(const Collection &collection, const Fields &fields)
{
    QJsonObject object;
    for (const Field &field : collection.fields) {
        const FieldValue value = fields.value(field.name);
        if (const auto *number = std::get_if<Decimal>(&value))
            object[field.name] = toJsonOrNull(*number);
        else if (const auto *flag = std::get_if<bool>(&value))
            object[field.name] = *flag;
        else if (const auto *nested = std::get_if<JsonText>(&value))
            object[field.name] = QJsonDocument::fromJson('[' + nested->json + ']')[0];
        else if (fields.contains(field.name))
            object[field.name == u"tracker" ? u"trackerId"_s : field.name] = formatFieldValue(value);
    }
    return object;
}

QJsonValue toJsonOrNull(const Collection &collection, const std::optional<Fields> &fields)
{
    return fields ? toJson(collection, *fields) : QJsonValue();
}

/// Names the unit if the field has had another one, because a bare number is then ambiguous.
QString formatNumber(const TrackerField &field, const std::optional<Quantity> &value)
{
    if (!value)
        return {};
    if (field.hasHadOtherUnit && !field.isDuration())
        return formatQuantity(field, *value, QLocale::c());
    return formatValue(field, *value, QLocale::c());
}

/// Returns \p value in the display unit, or null if it cannot be converted.
QJsonValue toJsonOrNull(const TrackerField &field, const std::optional<Quantity> &value)
{
    const auto number = field.toDisplay(value);
    return number ? number->toString().toDouble() : QJsonValue();
}

/// Returns the time, and the visible values in the form that `add` accepts.
QString formatTimeAndValues(const Tracker &tracker, const EntryFields &entry)
{
    QStringList numbers;
    for (const TrackerField &field : tracker.visibleFields())
        numbers += formatNumber(field, entry.value(field.key));
    while (!numbers.isEmpty() && numbers.last().isEmpty())
        numbers.removeLast();
    return u"%1  %2"_s.arg(entry.recordedAt.toString(), -29).arg(numbers.join(u'/'), 12);
}

/// Returns the tracker's name and the note, followed by `name=value` for additional fields and for values
/// without a visible field. Each part is preceded by two spaces, and empty parts are omitted.
QString formatDescription(const Tracker &tracker, const Fields &fields)
{
    const EntryFields entry = EntryFields::from(fields);
    QStringList parts = {tracker.title(), entry.note};
    for (const Field &field : additionalEntryFields()) {
        if (fields.contains(field.name))
            parts += field.name + u'=' + formatFieldValue(fields.value(field.name));
    }
    for (const TrackerField &field : tracker.fields) {
        if (const auto value = entry.value(field.key); value && field.isHidden)
            parts += field.key + u'=' + value->toString();
    }
    for (const Quantity &reading : entry.replacedReadings)
        parts += "old-meter="_L1 + reading.toString();
    const EntryValues undefined = tracker.undefinedValues(entry);
    for (const auto &[key, value] : undefined.asKeyValueRange())
        parts += key + u'=' + value.toString();
    parts.removeAll(QString());
    return parts.isEmpty() ? QString() : "  "_L1 + toSingleLine(parts.join("  "_L1));
}

QStringList reminderDays(const Reminder &reminder)
{
    QStringList days;
    for (int day = Qt::Monday; day <= Qt::Sunday; ++day) {
        if (reminder.days.hasWeekday(day) && !reminder.days.isMonthly())
            days += weekdayName(day);
    }
    return days;
}

QStringList reminderTimes(const Reminder &reminder)
{
    QStringList times;
    for (const QTime time : reminder.times)
        times += time.toString(u"HH:mm");
    return times;
}

QJsonValue toJsonOrNull(QDate day) { return day.isValid() ? day.toString(Qt::ISODate) : QJsonValue(); }

QString formatSettingStart(QDate day)
{
    return day.isValid() ? "from "_L1 + day.toString(Qt::ISODate) : u"from the beginning"_s;
}

/// Describes the tracker itself in the first element, and one visible field in each further element.
QStringList describeTracker(const Tracker &tracker)
{
    QStringList heading = {tracker.title(), trackerKindName(tracker.kind), tracker.color};
    if (tracker.defaultValue)
        heading += "default="_L1 + formatNumber(tracker.fields.first(), tracker.defaultValue);
    if (const auto &reminder = tracker.reminder) {
        QStringList days;
        if (reminder->days.isMonthly())
            days += reminder->days.toString();
        else if (reminder->days != Schedule())
            days = reminderDays(*reminder);
        heading += "reminder="_L1 + (reminderTimes(*reminder) + days).join(u',');
    }
    if (tracker.targetDays != Schedule())
        heading += "days="_L1 + tracker.targetDays.toString();
    if (!tracker.skippedDays.isEmpty())
        heading += u"skipped=%1"_s.arg(tracker.skippedDays.size());
    if (tracker.monthStartDay != 1)
        heading += u"month-start=%1"_s.arg(tracker.monthStartDay);
    if (!tracker.group.isEmpty())
        heading += "group="_L1 + tracker.group;
    if (!tracker.isActive())
        heading += u"[%1]"_s.arg(trackerStateName(tracker.state));
    QStringList lines = {heading.join("  "_L1)};
    for (const TrackerField &field : tracker.visibleFields()) {
        QString line = TrackerField{field.key, tracker.uniqueNameOf(field), field.unit}.title();
        if (field.type != FieldType::Number)
            line += "  "_L1 + field.format();
        else if (field.decimals)
            line += "  decimals="_L1 + field.format();
        if (field.canRunBackward)
            line += "  net-meter"_L1;
        else if (tracker.aggregationOf(field) != tracker.kind)
            line += "  "_L1 + trackerKindName(tracker.aggregationOf(field));
        if (field.minimum || field.maximum)
            line += u"  target=%1..%2"_s.arg(formatNumber(field, field.minimum),
                                             formatNumber(field, field.maximum));
        if (field.hasTarget() && !isAveraged(tracker.aggregationOf(field)))
            line += " per "_L1 + periodUnitName(tracker.targetPeriod);
        if (const auto goal = field.goal())
            line += "  goal="_L1 + formatNumber(field, goal->value);
        if (field.isIncome)
            line += "  income"_L1;
        lines += line;
        for (const auto budgets = currentLabelBudgets(field); const Target &budget : budgets)
            lines += u"  budget=%1 per %2  label=%3  %4"_s.arg(formatNumber(field, budget.maximum),
                                                               periodUnitName(budget.period), budget.label,
                                                               formatSettingStart(budget.from));
        for (const Tariff &tariff : field.tariffs) {
            lines += u"  price=%1 %2/%3  standing-charge=%4 per %5  %6"_s.arg(
                tariff.price.toString(6), tariff.currency, tariff.priceUnit(),
                tariff.standingCharge.toString(6), periodUnitName(tariff.period),
                formatSettingStart(tariff.from));
            if (tariff.kilowattHours)
                lines.last() += u"  %1 kWh/%2"_s.arg(tariff.kilowattHours->toString(6), tariff.unit);
        }
        for (const SensorUnit &sensor : field.sensors)
            lines += u"  sensor=%1  unit=%2"_s.arg(sensor.name, sensor.unit);
    }
    for (const CalculatedField &field : tracker.calculatedFields) {
        lines += field.toField().title() + " = "_L1 + Calculator::formulaText(tracker, field, QLocale::c());
        if (field.constants.size() > 1) {
            for (const ConstantValue &constant : field.constants)
                lines += u"  %1  %2"_s.arg(withUnit(constant.number.toString(6), constant.unit, QLocale::c()),
                                           formatSettingStart(constant.from));
        }
    }
    return lines;
}

/// Returns a number, a time, or for a metric with a label an object with the counts that are not zero.
QJsonValue metricValueJson(const Metric &metric)
{
    if (metric.label.isEmpty()) {
        const auto &value = metric.samples.first().value;
        if (const auto *start = std::get_if<Metric::AgeStart>(&value))
            return timeOrNull(*start);
        return std::get<qint64>(value);
    }
    QJsonObject counts;
    for (const Metric::Sample &sample : metric.samples) {
        if (const qint64 count = std::get<qint64>(sample.value); count != 0)
            counts[sample.labelValue()] = count;
    }
    return counts;
}

QLatin1StringView differenceName(RecordDifference::Kind kind)
{
    switch (kind) {
    case RecordDifference::Kind::MissingOnServer: return "missing_on_server"_L1;
    case RecordDifference::Kind::DifferentContent: return "different_content"_L1;
    case RecordDifference::Kind::MissingLocally: return "missing_locally"_L1;
    case RecordDifference::Kind::NotDownloaded: return "not_downloaded"_L1;
    }
    return {};
}

} // namespace

QLatin1StringView revisionReasonName(RevisionReason reason)
{
    switch (reason) {
    case RevisionReason::Edited: return "edited"_L1;
    case RevisionReason::Deleted: return "deleted"_L1;
    case RevisionReason::Merged: return "merged"_L1;
    case RevisionReason::ChangedRemotely: return "changed_remotely"_L1;
    case RevisionReason::Discarded: return "discarded"_L1;
    case RevisionReason::ConflictResolved: return "conflict_resolved"_L1;
    case RevisionReason::BulkInsertUndone: return "import_undone"_L1;
    case RevisionReason::AdjustedByServer: return "adjusted_by_server"_L1;
    }
    return {};
}

QString formatFields(const Collection &collection, const Fields &fields, const TrackerList &trackers)
{
    if (collection.name == entryCollection().name) {
        const EntryFields entry = EntryFields::from(fields);
        const Tracker tracker = trackers.forId(entry.trackerId);
        return formatTimeAndValues(tracker, entry) + formatDescription(tracker, fields);
    }
    if (collection.name == settingCollection().name)
        return toSingleLine(
            u"setting  %1=%2"_s.arg(fields.get<QString>(u"name"_s), fields.get<QString>(u"value"_s)));
    if (collection.name == profileCollection().name)
        return u"import profile"_s;
    if (collection.name == trackerCollection().name) {
        const Tracker tracker = decodeTracker({collection, {}, fields});
        return toSingleLine("tracker  "_L1 + describeTracker(tracker).join("; "_L1));
    }
    const bool isRule = collection.name == recurrenceCollection().name;
    const auto trackerId = RecordId::fromString(fields.get<QString>(u"tracker"_s));
    QStringList parts{isRule ? u"rule"_s : fields.get<QString>(u"kind"_s),
                      trackers.forId(trackerId.value_or(RecordId())).title()};
    for (const Field &field : collection.fields) {
        if (fields.contains(field.name) && field.name != u"tracker" && field.name != u"kind")
            parts += field.name + u'=' + QString::fromUtf8(encodeFieldValue(fields.value(field.name)));
    }
    return toSingleLine(parts.join("  "_L1));
}

QJsonObject toJson(const Attempt &attempt)
{
    return {
        {u"number"_s, attempt.number},
        {u"trigger"_s, QString(name(attempt.trigger))},
        {u"startedAt"_s, formatInstant(attempt.startedAt)},
        {u"finishedAt"_s, timeOrNull(attempt.finishedAt)},
        {u"result"_s, attempt.result ? QJsonValue(QString(name(*attempt.result))) : QJsonValue()},
        {u"httpStatus"_s, attempt.httpStatus},
        {u"errorCode"_s, attempt.errorCode},
        {u"replayed"_s, attempt.replayed},
        {u"charged"_s, attempt.countsTowardBackoff},
    };
}

QString toText(const Attempt &attempt)
{
    const AttemptDescription description(attempt);
    QStringList parts = {formatInstant(attempt.startedAt), description.trigger,
                         description.result.value_or(AttemptDescription::inFlight)};
    parts += description.response;
    if (description.duration)
        parts += u"%1 ms"_s.arg(description.duration->count());
    return u"    attempt %1: %2\n"_s.arg(attempt.number).arg(toSingleLine(parts.join(u", "_s)));
}

QJsonObject toJson(const Record &record, const TrackerList &trackers)
{
    QJsonObject object = toJson(record.collection, record.fields);
    if (record.collection.name == entryCollection().name) {
        object[u"tracker"_s] = trackers.forId(EntryFields::from(record.fields).trackerId).name;
        object[u"clientEntryId"_s] = record.id.toString();
        object[u"entryId"_s] = record.server ? QJsonValue(record.id.toString()) : QJsonValue();
    } else {
        object[u"collection"_s] = record.collection.name;
        object[u"id"_s] = record.id.toString();
    }
    object[u"deleted"_s] = record.deleted;
    object[u"syncState"_s] = QString(name(record.sync.state));
    object[u"syncError"_s] = record.sync.errorCode;
    object[u"nextAttemptAt"_s] = timeOrNull(record.sync.nextAttemptAt);
    object[u"version"_s] = record.server ? QJsonValue(record.server->version) : QJsonValue();
    return object;
}

QJsonObject toJson(const Tracker &tracker)
{
    QJsonArray fields;
    for (const TrackerField &field : tracker.visibleFields()) {
        QJsonArray prices;
        for (const Tariff &tariff : field.tariffs)
            prices.append(QJsonObject{
                {u"from"_s, toJsonOrNull(tariff.from)},
                {u"price"_s, tariff.price.toDouble()},
                {u"unit"_s, tariff.unit},
                {u"kilowattHours"_s, tariff.kilowattHours ? tariff.kilowattHours->toDouble() : QJsonValue()},
                {u"standingCharge"_s, tariff.standingCharge.toDouble()},
                {u"per"_s, periodUnitName(tariff.period)},
                {u"currency"_s, tariff.currency}});
        QJsonArray labelBudgets;
        for (const auto budgets = currentLabelBudgets(field); const Target &budget : budgets)
            labelBudgets.append(QJsonObject{{u"label"_s, budget.label},
                                            {u"max"_s, toJsonOrNull(field, budget.maximum)},
                                            {u"per"_s, periodUnitName(budget.period)},
                                            {u"from"_s, toJsonOrNull(budget.from)}});
        QJsonArray sensors;
        for (const SensorUnit &sensor : field.sensors)
            sensors.append(QJsonObject{{u"name"_s, sensor.name}, {u"unit"_s, sensor.unit}});
        fields.append(QJsonObject{{u"key"_s, field.key},
                                  {u"name"_s, tracker.uniqueNameOf(field)},
                                  {u"unit"_s, field.displayUnit()},
                                  {u"format"_s, field.format()},
                                  {u"kind"_s, trackerKindName(tracker.aggregationOf(field))},
                                  {u"decimals"_s, field.decimals ? *field.decimals : QJsonValue()},
                                  {u"duration"_s, field.isDuration()},
                                  {u"min"_s, toJsonOrNull(field, field.minimum)},
                                  {u"max"_s, toJsonOrNull(field, field.maximum)},
                                  {u"goal"_s, toJsonOrNull(field, field.goal().value_or(Goal()).value)},
                                  {u"income"_s, field.isIncome},
                                  {u"budgets"_s, labelBudgets},
                                  {u"prices"_s, prices},
                                  {u"sensors"_s, sensors}});
    }
    QJsonArray formulas;
    for (const CalculatedField &field : tracker.calculatedFields)
        formulas.append(
            QJsonObject{{u"name"_s, field.name},
                        {u"unit"_s, field.unit},
                        {u"formula"_s, Calculator::plainFormulaText(tracker, field, QLocale::c())}});
    QJsonValue reminder;
    if (const auto &stored = tracker.reminder)
        reminder =
            QJsonObject{{u"time"_s, reminderTimes(*stored).constFirst()},
                        {u"times"_s, QJsonArray::fromStringList(reminderTimes(*stored))},
                        {u"days"_s, QJsonArray::fromStringList(reminderDays(*stored))},
                        {u"dayOfMonth"_s, stored->days.isMonthly() ? stored->days.dayOfMonth : QJsonValue()}};
    return {{u"id"_s, tracker.id.toString()},
            {u"name"_s, tracker.name},
            {u"color"_s, tracker.color},
            {u"kind"_s, trackerKindName(tracker.kind)},
            {u"fields"_s, fields},
            {u"targetPeriod"_s, periodUnitName(tracker.targetPeriod)},
            {u"defaultValue"_s, toJsonOrNull(tracker.fields.first(), tracker.defaultValue)},
            {u"reminder"_s, reminder},
            {u"calculatedFields"_s, formulas},
            {u"days"_s, tracker.targetDays.toString()},
            {u"monthStart"_s, tracker.monthStartDay},
            {u"group"_s, tracker.group},
            {u"state"_s, trackerStateName(tracker.state)},
            {u"latestEntryAt"_s,
             tracker.stored.latestEntryAt ? tracker.stored.latestEntryAt->toString() : QJsonValue()},
            {u"syncState"_s,
             tracker.stored.record ? QString(name(tracker.stored.record->sync.state)) : QJsonValue()}};
}

QString toText(const Tracker &tracker)
{
    QStringList lines = describeTracker(tracker);
    if (tracker.stored.record && isUnsynced(tracker.stored.record->sync.state))
        lines.first() += u"  [%1]"_s.arg(name(tracker.stored.record->sync.state));
    std::ranges::transform(lines, lines.begin(), toSingleLine);
    return lines.join("\n  "_L1) + u'\n';
}

QJsonObject toJson(const DueItem &item, const TrackerList &trackers)
{
    QJsonObject object = toJson(entryCollection(), Fields(item.entry));
    object[u"tracker"_s] = trackers.forId(item.entry.trackerId).name;
    object[u"similar"_s] = item.similar ? toJson(item.similar->toRecord(), trackers) : QJsonValue();
    return object;
}

QJsonObject toJson(const AccountSettings &settings)
{
    return {{u"weekStart"_s, settings.weekStart ? weekdayName(*settings.weekStart) : QJsonValue()},
            {u"dayStartHour"_s, settings.dayStartHour},
            {u"timeZone"_s, nonEmptyOrNull(QString::fromUtf8(settings.timeZone))}};
}

QString toText(const AccountSettings &settings)
{
    const Calendar calendar(settings);
    const auto origin = [&settings](bool isSet) {
        if (isSet)
            return ""_L1;
        return settings.automaticWeekStart ? " (automatic)"_L1 : " (system)"_L1;
    };
    return u"week start: %1%2\nday start: %3\ntime zone: %4%5\n"_s.arg(
        weekdayName(calendar.weekStart()), origin(settings.weekStart.has_value()),
        QTime(settings.dayStartHour, 0).toString(u"HH:mm"), QString::fromUtf8(calendar.timeZone().id()),
        origin(!settings.timeZone.isEmpty()));
}

QJsonObject toJson(const Operation &operation, const QList<Attempt> &attempts)
{
    QJsonArray attemptArray;
    for (const Attempt &attempt : attempts)
        attemptArray.append(toJson(attempt));
    return {
        {u"operationId"_s, operation.id.toString()},
        {u"sequence"_s, operation.sequence},
        {u"type"_s, QString(name(operation.type))},
        {u"state"_s, QString(name(operation.state))},
        {u"baseVersion"_s, toJsonOrNull(operation.baseVersion)},
        {u"fingerprint"_s, QString::fromLatin1(operation.fingerprint.toHex())},
        {u"lastErrorCode"_s, operation.lastErrorCode},
        {u"lastErrorDetail"_s, operation.lastErrorDetail},
        {u"givenUp"_s, operation.cancelRequested},
        {u"supersededBy"_s,
         operation.supersededBy ? QJsonValue(operation.supersededBy->toString()) : QJsonValue()},
        {u"createdAt"_s, formatInstant(operation.createdAt)},
        {u"completedAt"_s, timeOrNull(operation.completedAt)},
        {u"attempts"_s, attemptArray},
    };
}

QJsonObject toJson(const QueueSummary &summary)
{
    return {
        {u"pending"_s, summary.pending},
        {u"sending"_s, summary.sending},
        {u"retryWaiting"_s, summary.retryWaiting},
        {u"permanentFailed"_s, summary.permanentFailed},
        {u"conflict"_s, summary.conflict},
        {u"quarantined"_s, summary.quarantined},
        {u"oldestWaitingAt"_s, timeOrNull(summary.oldestQueuedAt)},
        {u"nextAttemptAt"_s, timeOrNull(summary.nextAttemptAt)},
        {u"blockedUntil"_s, timeOrNull(summary.throttledUntil)},
        {u"overQuota"_s, summary.isOverQuota},
        {u"lastConfirmedAt"_s, timeOrNull(summary.lastAcknowledgedAt)},
    };
}

QString toLine(const Record &record, const TrackerList &trackers)
{
    const QString state = QString(name(record.sync.state)).leftJustified(21);
    QString id = record.id.toString();
    if (record.deleted)
        id += "  [deleted]"_L1;
    if (record.collection.name != entryCollection().name)
        return u"%1  %2  %3\n"_s.arg(state, id, formatFields(record.collection, record.fields, trackers));
    const EntryFields entry = EntryFields::from(record.fields);
    const Tracker tracker = trackers.forId(entry.trackerId);
    return u"%1  %2  %3%4\n"_s.arg(state, formatTimeAndValues(tracker, entry), id,
                                   formatDescription(tracker, record.fields));
}

QString toText(const Operation &operation, const QList<Attempt> &attempts)
{
    QString text = u"  operation %1  %2  %3"_s.arg(operation.id.toString(), QString(name(operation.type)),
                                                   QString(name(operation.state)));
    if (operation.cancelRequested)
        text += u"  cancel requested"_s;
    if (!operation.lastErrorCode.isEmpty()) {
        text += "  "_L1 + toSingleLine(operation.lastErrorCode);
        if (!operation.lastErrorDetail.isEmpty())
            text += ": "_L1 + toSingleLine(operation.lastErrorDetail);
    }
    if (operation.supersededBy)
        text += u"  by %1"_s.arg(operation.supersededBy->toString());
    text += QLatin1Char('\n');
    for (const Attempt &attempt : attempts)
        text += toText(attempt);
    return text;
}

QJsonObject toJson(const QList<Metric> &metrics)
{
    QJsonObject object;
    for (const Metric &metric : metrics) {
        if (!metric.jsonKey.isEmpty())
            object[metric.jsonKey] = metricValueJson(metric);
    }
    return object;
}

QJsonObject toJson(const FaultHit &hit)
{
    return {
        {u"at"_s, formatInstant(hit.at)},
        {u"fault"_s, hit.fault},
        {u"request"_s, hit.request},
        {u"operationId"_s, nonEmptyOrNull(hit.operationId)},
    };
}

QString toLine(const FaultHit &hit)
{
    QString line = u"fault: %1 hit %2"_s.arg(hit.fault, hit.request);
    if (!hit.operationId.isEmpty())
        line += u", operation %1"_s.arg(hit.operationId);
    return line + QLatin1Char('\n');
}

QJsonObject toJson(const Credential &credential)
{
    QJsonObject object{{u"id"_s, credential.id},
                       {u"name"_s, credential.name},
                       {u"createdAt"_s, formatInstant(credential.createdAt)},
                       {u"lastUsedAt"_s, timeOrNull(credential.lastUsedAt)}};
    if (!credential.isApiToken())
        object[u"current"_s] = credential.isCurrent;
    if (credential.scope == AccessScope::Device)
        return object;
    const bool hasDevice = !credential.deviceId.isEmpty();
    object[u"scope"_s] = accessScopeName(credential.scope);
    object[u"deviceId"_s] = nonEmptyOrNull(credential.deviceId);
    object[u"deviceName"_s] = hasDevice ? QJsonValue(credential.deviceName) : QJsonValue();
    return object;
}

QString toLine(const Credential &credential)
{
    const auto toSeconds = [](Instant instant) {
        return formatInstant(std::chrono::floor<std::chrono::seconds>(instant));
    };
    QStringList parts = {credential.id};
    if (credential.isApiToken())
        parts += accessScopeName(credential.scope).leftJustified(4);
    const QString lastUse = credential.lastUsedAt ? toSeconds(*credential.lastUsedAt) : u"never"_s;
    parts << "created: "_L1 + toSeconds(credential.createdAt) << "last used: "_L1 + lastUse.leftJustified(20);
    parts += credential.name.isEmpty() ? u"(unnamed)"_s : credential.name;
    if (credential.isCurrent)
        parts += u"[this device]"_s;
    if (credential.scope == AccessScope::Phone)
        parts += u"[phone]"_s;
    if (!credential.deviceId.isEmpty()) {
        const QString device = credential.deviceName.isEmpty() ? credential.deviceId : credential.deviceName;
        parts += u"[created by %1]"_s.arg(device);
    }
    return toSingleLine(parts.join("  "_L1)) + u'\n';
}

QJsonObject toJson(const Collection &collection, const Revision &revision)
{
    QJsonObject object = toJson(collection, revision.fields);
    object[u"reason"_s] = revisionReasonName(revision.reason);
    object[u"replacedAt"_s] = formatInstant(revision.replacedAt);
    object[u"version"_s] = toJsonOrNull(revision.version);
    return object;
}

QString toLine(const Collection &collection, const Revision &revision, const TrackerList &trackers)
{
    return u"%1  %2  %3\n"_s.arg(formatInstant(revision.replacedAt).leftJustified(24),
                                 QString(revisionReasonName(revision.reason)).leftJustified(17),
                                 formatFields(collection, revision.fields, trackers));
}

QJsonObject toJson(const RecordConflict &conflict)
{
    return {{u"base"_s, toJsonOrNull(conflict.collection, conflict.base)},
            {u"mine"_s, toJsonOrNull(conflict.collection, conflict.local)},
            {u"theirs"_s, toJsonOrNull(conflict.collection, conflict.remote)},
            {u"version"_s, toJsonOrNull(conflict.serverVersion)}};
}

QString toText(const RecordConflict &conflict, const TrackerList &trackers)
{
    const auto describe = [&](const std::optional<Fields> &fields, const QString &fallback) {
        return fields ? formatFields(conflict.collection, *fields, trackers) : fallback;
    };
    const QString cause =
        conflict.isRaisedByRepair ? u" the server no longer has the version that was synced"_s : QString();
    return u"  conflict:%1\n"
           "    merge base:       %2\n"
           "    mine (local):     %3\n"
           "    theirs (server):  %4\n"_s.arg(cause, describe(conflict.base, u"unknown"_s),
                                              describe(conflict.local, u"deleted"_s),
                                              describe(conflict.remote, u"deleted"_s));
}

QJsonObject toJson(const ServerComparison &comparison)
{
    QJsonArray differences;
    for (const auto &[kind, collection, id, local, remote] : comparison.differences)
        differences.append(QJsonObject{{u"kind"_s, differenceName(kind)},
                                       {u"collection"_s, collection.name},
                                       {u"id"_s, id.toString()},
                                       {u"mine"_s, toJsonOrNull(collection, local)},
                                       {u"theirs"_s, toJsonOrNull(collection, remote)}});
    return {{u"compared"_s, comparison.comparedCount},
            {u"unsynced"_s, comparison.unsyncedCount},
            {u"mismatches"_s, comparison.mismatchCount()},
            {u"notDownloaded"_s, comparison.count(RecordDifference::Kind::NotDownloaded)},
            {u"differences"_s, differences}};
}

QString toText(const ServerComparison &comparison, const TrackerList &trackers)
{
    QString text = u"compared with the server: %1, mismatches: %2, not downloaded yet: %3, unsynced: %4\n"_s
                       .arg(comparison.comparedCount)
                       .arg(comparison.mismatchCount())
                       .arg(comparison.count(RecordDifference::Kind::NotDownloaded))
                       .arg(comparison.unsyncedCount);
    for (const auto &[kind, collection, id, local, remote] :
         comparison.differences.mid(0, maxListedDifferences)) {
        text += u"  %1  %2\n"_s.arg(QString(differenceName(kind)).leftJustified(17), id.toString());
        if (local)
            text += u"    mine (local):     %1\n"_s.arg(formatFields(collection, *local, trackers));
        if (kind != RecordDifference::Kind::MissingOnServer) {
            const QString remoteText = remote ? formatFields(collection, *remote, trackers) : u"deleted"_s;
            text += u"    theirs (server):  %1\n"_s.arg(remoteText);
        }
    }
    if (comparison.differences.size() > maxListedDifferences)
        text += u"  Use --json to list all differences.\n"_s;
    return text;
}

QJsonArray toJson(const QList<InvalidRecord> &records)
{
    QJsonArray array;
    for (const InvalidRecord &record : records)
        array.append(QJsonObject{{u"collection"_s, record.collection},
                                 {u"id"_s, record.id.isNull() ? QJsonValue() : record.id.toString()},
                                 {u"version"_s, record.version},
                                 {u"detail"_s, record.detail}});
    return array;
}

QString toText(const QList<InvalidRecord> &records)
{
    if (records.isEmpty())
        return {};
    QString text =
        u"invalid records on the server: %1 (not shown; update Daybook, or correct them on another device)\n"_s
            .arg(records.size());
    for (const InvalidRecord &record : records.mid(0, maxListedInvalidRecords))
        text += toSingleLine(u"  %1 %2: %3"_s.arg(record.collection, record.id.toString(), record.detail)) +
                u'\n';
    if (records.size() > maxListedInvalidRecords)
        text += u"  Use --json to list all of them.\n"_s;
    return text;
}

QString weekdayName(int day) { return QLocale::c().dayName(day).toLower(); }

QString formatInstant(Instant instant) { return OffsetDateTime{instant, {}}.toRfc3339(); }

QString formatEntryCount(qint64 count) { return (count == 1 ? u"%1 entry"_s : u"%1 entries"_s).arg(count); }

QString formatRecordCount(qint64 count) { return (count == 1 ? u"%1 record"_s : u"%1 records"_s).arg(count); }

QString formatChangeCount(qint64 count) { return (count == 1 ? u"%1 change"_s : u"%1 changes"_s).arg(count); }

QString toText(const SignedOutAccount &summary)
{
    const QString state = summary.isReplaced ? u"the account no longer exists"_s : u"signed out"_s;
    QString text =
        u"on this computer: %1 of %2 at %3 (%4), %5 unsynced\n  export without signing in: %6\n"_s.arg(
            formatEntryCount(summary.entryCount), toSingleLine(summary.account.username),
            summary.account.serverOrigin, state, QString::number(summary.unsyncedCount),
            toSingleLine(summary.exportCommand));
    if (!summary.transferCommand.isEmpty())
        text += u"  upload to the current account, if it replaces that account: %1\n"_s.arg(
            toSingleLine(summary.transferCommand));
    return text;
}

QString removalHint(const QString &command)
{
    return u"  remove from this computer, and lose any entries that the server does not have: %1\n"_s.arg(
        toSingleLine(command));
}

QString adoptionHint(qint64 localEntryCount, qint64 localRecordCount, bool hasReplacedEntries)
{
    if (hasReplacedEntries)
        return u"This computer has data of an earlier account with the same username, which may have "
               u"belonged to another user.\n"
               "Run 'daybook-cli adopt' to move any local entries into this account. It asks whether to include that data.\n"_s;
    if (localRecordCount == 0)
        return {};
    if (localEntryCount == 0)
        return u"Local trackers or settings are not in this account. Run 'daybook-cli adopt' to move them.\n"_s;
    if (localEntryCount == 1)
        return u"1 local entry is not in this account. Run 'daybook-cli adopt' to move it.\n"_s;
    return u"%1 local entries are not in this account. Run 'daybook-cli adopt' to move them.\n"_s.arg(
        localEntryCount);
}

QStringList removedFieldWarnings(const TrackerMapping &mapping)
{
    QStringList warnings;
    for (const TrackerField &from : mapping.source.fields) {
        if (mapping.hidesValuesOf(from))
            warnings += toSingleLine(
                u"The field '%1' stays removed from '%2'. Its values are kept. To show them, run 'daybook-cli tracker edit' with --field '%1'."_s
                    .arg(mapping.target.field(mapping.keys.value(from.key))->name, mapping.target.title()));
    }
    return warnings;
}

} // namespace daybook
