// Converts the dated settings of a Tracker from and to their records. trackers.md describes them.

#include "models/tracker/trackersettings.h"

#include <DaybookSync/Collection>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int maxPriceDecimals = 6;

/// Returns the part of \p setting that identifies it. Such a record has no effect.
Fields inactiveSetting(const Fields &setting)
{
    Fields inactive;
    for (const QString &name : {u"tracker"_s, u"kind"_s, u"field"_s, u"from"_s})
        inactive.set(name, setting.value(name));
    return inactive;
}

Fields encodeSetting(const Tracker &tracker, QLatin1StringView kind, const QString &field, QDate from,
                     PeriodUnit period)
{
    return {{u"tracker"_s, foldTrackerKey(tracker.key)},
            {u"kind"_s, QString(kind)},
            {u"field"_s, field},
            {u"from"_s, from.toString(Qt::ISODate)},
            {u"period"_s, periodUnitName(period)}};
}

RecordId settingIdOf(const Tracker &tracker, const Fields &setting)
{
    const auto text = [&setting](const QString &name) { return setting.get<QString>(name); };
    if (text(u"kind"_s) == settingkind::recurrence)
        return Recurrence{text(u"field"_s)}.id();
    return RecordId(QUuid::createUuidV5(
        tracker.id().uuid(), QStringList{text(u"kind"_s), text(u"field"_s), text(u"from"_s)}.join(u' ')));
}

RecordChange settingChange(const Tracker &tracker, const Fields &before, const Fields &after)
{
    return {settingIdOf(tracker, after), before, after, trackerSettingCollection().name};
}

Fields encodeTarget(const Tracker &tracker, const TrackerField &field, const Target &target)
{
    return encodeSetting(tracker, settingkind::target, field.key, target.from, target.period)
        .set(u"minimum"_s, target.minimum ? target.minimum->toString() : QString())
        .set(u"maximum"_s, target.maximum ? target.maximum->toString() : QString())
        .set(u"days"_s, target.days == Schedule() ? QString() : target.days.toString());
}

Fields encodeRecurrence(const Tracker &tracker, const Recurrence &rule)
{
    QByteArrayList terms;
    for (const Recurrence::Term &term : rule.terms) {
        const Fields entry = Fields(term.entry).set(u"recordedAt"_s, {}).set(u"category"_s, {});
        terms += encodeFields({{u"from"_s, term.from.toString(Qt::ISODate)},
                               {u"days"_s, term.schedule.toString()},
                               {u"entry"_s, JsonText{encodeFields(entry)}}});
    }
    const auto deletedDays = Field{{}, Field::TextSet}.fromVariant(rule.deletedDays);
    return encodeSetting(tracker, settingkind::recurrence, rule.key, {}, rule.terms.last().periodUnit())
        .set(u"tracker"_s, foldTrackerKey(rule.trackerKey()))
        .set(u"until"_s, rule.until.toString(Qt::ISODate))
        .set(u"skippedBefore"_s, rule.skippedBefore.toString(Qt::ISODate))
        .set(u"deletedDays"_s, deletedDays ? *deletedDays : FieldValue())
        .set(u"revision"_s, QString::number(rule.revision))
        .set(u"terms"_s, JsonText{'[' + terms.join(',') + ']'});
}

/// Returns an empty list if a term is invalid.
QList<Recurrence::Term> decodeTerms(const Tracker &tracker, const QByteArray &json)
{
    QList<Recurrence::Term> terms;
    const auto stored = decodeFieldsList(trackerSettingCollection(), json);
    for (const Fields &term : stored ? *stored : QList<Fields>()) {
        const QDate from = QDate::fromString(term.get<QString>(u"from"_s), Qt::ISODate);
        const auto days = Schedule::fromString(term.get<QString>(u"days"_s));
        auto entry = decodeFields(entryCollection(), term.get<JsonText>(u"entry"_s).json);
        if (from <= terms.value(terms.size() - 1).from || !days || !entry ||
            !entryCollection().check(
                entry->set(u"category"_s, tracker.key).set(u"recordedAt"_s, OffsetDateTime())))
            return {};
        terms.append({EntryFields::from(*entry), *days, from});
    }
    return terms;
}

QMap<RecordId, Fields> encodeSettings(const Tracker &tracker)
{
    QMap<RecordId, Fields> settings;
    const auto add = [&](const Fields &setting) { settings.insert(settingIdOf(tracker, setting), setting); };
    for (const TrackerField &field : tracker.fields) {
        for (const Target &target : field.targetHistory)
            add(encodeTarget(tracker, field, target));
        for (const Tariff &tariff : field.tariffs)
            add(encodeSetting(tracker, settingkind::tariff, field.key, tariff.from, tariff.period)
                    .set(u"price"_s, tariff.price.toString(maxPriceDecimals))
                    .set(u"standingCharge"_s, tariff.standingCharge.toString(maxPriceDecimals))
                    .set(u"unit"_s, tariff.unit)
                    .set(u"currency"_s, tariff.currency));
    }
    for (const QDate day : tracker.skippedDays)
        add(encodeSetting(tracker, settingkind::skippedDay, {}, day, PeriodUnit::Day));
    for (const Recurrence &rule : tracker.recurrences)
        add(encodeRecurrence(tracker, rule));
    return settings;
}

void addTarget(Tracker &tracker, TrackerField &field, const Target &target)
{
    if (field.targetHistory.isEmpty())
        field.targetHistory.append({.period = tracker.targetPeriod});
    insertSetting(field.targetHistory, target);
    field.minimum = field.targetHistory.last().minimum;
    field.maximum = field.targetHistory.last().maximum;
    // Statistics use the first field that has a target.
    const auto leading = std::ranges::find_if(
        tracker.fields, [](const TrackerField &other) { return other.hasTarget() && !other.isHidden; });
    if (const TrackerField &source = leading == tracker.fields.end() ? tracker.fields.first() : *leading;
        !source.targetHistory.isEmpty()) {
        tracker.targetPeriod = source.targetHistory.last().period;
        tracker.targetDays = source.targetHistory.last().days;
    }
}

} // namespace

const Collection &trackerSettingCollection()
{
    static const Collection collection = [] {
        Collection settings{.name = u"tracker_settings"_s,
                            .fields = {{.name = u"tracker"_s, .mergeGroup = 1},
                                       {.name = u"kind"_s, .isRequired = true},
                                       {.name = u"field"_s},
                                       {.name = u"from"_s, .type = Field::Date, .mergeGroup = 1},
                                       {.name = u"until"_s, .type = Field::Date, .mergeGroup = 1},
                                       {.name = u"skippedBefore"_s, .type = Field::Date},
                                       {.name = u"deletedDays"_s, .type = Field::TextSet},
                                       {.name = u"causes"_s, .type = Field::TextSet},
                                       {.name = u"terms"_s, .type = Field::Json, .mergeGroup = 1}},
                            .implicitState = inactiveSetting};
        for (const char *name : {"period", "minimum", "maximum", "days", "price", "standingCharge", "unit",
                                 "currency", "revision"})
            settings.fields.append({.name = QLatin1StringView(name), .mergeGroup = 1});
        return settings;
    }();
    return collection;
}

QList<RecordChange> targetChanges(const Tracker &tracker, const TrackerField &field,
                                  const QList<Target> &history, QDate start)
{
    const Target &current = history.last();
    if (current.minimum == field.minimum && current.maximum == field.maximum &&
        ((current.period == tracker.targetPeriod && current.days == tracker.targetDays) ||
         (!field.hasTarget() && field.key != tracker.fields.first().key)))
        return {};
    const Fields after = encodeTarget(
        tracker, field, {start, field.minimum, field.maximum, tracker.targetPeriod, tracker.targetDays});
    QList<RecordChange> changes{settingChange(tracker, inactiveSetting(after), after)};
    for (const Target &target : history) {
        const Fields stored = encodeTarget(tracker, field, target);
        if (target.from == start)
            changes.first().before = stored;
        else if (target.from > start)
            changes += settingChange(tracker, stored, inactiveSetting(stored));
    }
    return changes;
}

void Tracker::addSetting(const Fields &stored)
{
    const auto text = [&stored](const char *member) {
        return stored.get<QString>(QLatin1StringView(member));
    };
    const QDate from = QDate::fromString(text("from"), Qt::ISODate);
    const auto period = periodUnitFromName(text("period"));
    const auto days = Schedule::fromString(text("days"));
    const auto field = std::ranges::find(fields, text("field"), &TrackerField::key);
    if (!period || period == PeriodUnit::Year)
        return;
    if (text("kind") == settingkind::target && field != fields.end()) {
        addTarget(*this, *field,
                  {from, Quantity::fromString(text("minimum")), Quantity::fromString(text("maximum")),
                   *period, days.value_or(Schedule())});
    } else if (text("kind") == settingkind::tariff && field != fields.end()) {
        const auto price = Rational::fromUserText(text("price"), QLocale::c());
        const auto charge = Rational::fromUserText(text("standingCharge"), QLocale::c());
        if (price && charge)
            insertSetting(field->tariffs, {from, *price, *charge, *period, text("unit"), text("currency")});
    } else if (text("kind") == settingkind::skippedDay && from.isValid()) {
        skippedDays += from;
    } else if (text("kind") == settingkind::recurrence) {
        if (const auto terms = decodeTerms(*this, stored.get<JsonText>(u"terms"_s).json); !terms.isEmpty())
            recurrences.append(
                {text("field"), terms, QDate::fromString(text("until"), Qt::ISODate),
                 text("revision").toInt(), QDate::fromString(text("skippedBefore"), Qt::ISODate),
                 Field{{}, Field::TextSet}.toVariant(stored.value(u"deletedDays"_s)).toStringList()});
    }
}

QList<RecordChange> Tracker::settingChanges(const Tracker *stored) const
{
    auto initial = from(toFields());
    if (!initial)
        return {};
    QMap<RecordId, Fields> before = encodeSettings(*initial);
    if (stored)
        before.insert(encodeSettings(*stored));
    QList<RecordChange> changes;
    for (const QMap<RecordId, Fields> settings = encodeSettings(*this);
         const auto &[id, after] : settings.asKeyValueRange()) {
        if (const Fields old = before.take(id); old != after)
            changes += settingChange(*this, old.isEmpty() ? inactiveSetting(after) : old, after);
    }
    for (const Fields &removed : std::as_const(before)) {
        if (removed.get<QString>(u"kind"_s) !=
            settingkind::target) // A target is replaced, but never removed.
            changes += settingChange(*this, removed, inactiveSetting(removed));
    }
    return changes;
}

} // namespace daybook
