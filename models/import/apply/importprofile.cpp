#include "models/import/apply/importprofile.h"

#include "models/import/read/importlimits.h"
#include "models/import/read/textencoding.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Reads the members of a JSON object, or writes them. One description of each type serves both directions.
class ProfileCodec
{
    Q_DECLARE_TR_FUNCTIONS(ProfileCodec)

public:
    explicit ProfileCodec(const std::optional<QJsonObject> &source = {})
        : m_isReading(source.has_value()),
          m_object(source.value_or(QJsonObject()))
    {
    }

    template<typename T>
    static QJsonObject write(T value)
    {
        ProfileCodec codec;
        codec.describe(value);
        return codec.m_object;
    }

    template<typename T>
    static Result<T> read(const QJsonValue &json)
    {
        ProfileCodec codec(json.toObject());
        T value;
        codec.describe(value);
        if (!codec.m_object.isEmpty() || !json.isObject())
            codec.reject(codec.m_object.keys().value(0, u"{}"_s));
        return codec.m_error ? Result<T>(*codec.m_error) : value;
    }

    static Error invalid(const QString &reason)
    {
        return importFileError(
            tr("The profile is invalid: %1. Correct it, or import without it.").arg(reason));
    }

private:
    void describe(ImportProfile &profile)
    {
        member(u"name"_s, profile.name);
        member(u"match"_s, profile.match);
        member(u"file"_s, profile.fileName);
        describe(profile.format);
        member(u"mixesDecimals"_s, profile.mixesDecimalPoints);
        member(u"inheritsDate"_s, profile.inheritsDate);
        member(u"passesMidnight"_s, profile.passesMidnight);
        member(u"importsNotes"_s, profile.importsNotes);
        member(u"keepsLoneNotes"_s, profile.keepsLoneNotes);
        member(u"usesLocalOffset"_s, profile.usesLocalOffset);
        member(u"missing"_s, profile.missing);
        choice(u"signs"_s, profile.signs,
               {{u"written"_s, ImportProfile::Signs::Written},
                {u"balance"_s, ImportProfile::Signs::Balance},
                {u"credit-marks"_s, ImportProfile::Signs::CreditMarks}});
        choice(u"spending"_s, profile.spendingSign,
               {{u"unknown"_s, 0}, {u"negative"_s, -1}, {u"positive"_s, 1}});
        member(u"invert"_s, profile.invertsSigns);
        objects(u"columns"_s, profile.columns);
        objects(u"skip"_s, profile.filters);
        member(u"transfers"_s, profile.transfers);
        objects(u"identity"_s, profile.identity);
        if (profile.columns.isEmpty())
            reject(u"columns"_s);
    }

    void describe(CsvFormat &format)
    {
        QString encoding = QString::fromLatin1(format.encoding);
        member(u"encoding"_s, encoding);
        format.encoding = encoding.toLatin1().toLower();
        choice(u"separator"_s, format.separator, orUnset(namedSeparators()));
        choice(u"decimal"_s, format.decimalPoint, orUnset(namedDecimalPoints()));
        choice(u"dates"_s, format.dateOrder, orUnset(namedDateOrders()));
        member(u"zone"_s, format.timeZone);
        member(u"zones"_s, format.zones);
        if (!encoding.isEmpty() && !isSupportedEncoding(format.encoding))
            reject(u"encoding"_s);
        if (!format.timeZone.isEmpty() && !parseTimeZoneName(format.timeZone).isValid())
            reject(u"zone"_s);
        if (!std::ranges::all_of(format.zones,
                                 [](const QString &name) { return parseTimeZoneName(name).isValid(); }))
            reject(u"zones"_s);
    }

    void describe(ColumnRule &rule)
    {
        member(u"header"_s, rule.headers);
        int number = rule.column + 1;
        member(u"column"_s, number);
        rule.column = number - 1;
        choice(u"role"_s, rule.role, namedRoles());
        member(u"group"_s, rule.group);
        member(u"words"_s, rule.words);
        member(u"hasWords"_s, rule.hasWords);
        member(u"placeholder"_s, rule.isPlaceholder);
        member(u"omitted"_s, rule.isOmittedNote);
        member(u"field"_s, rule.field);
        member(u"series"_s, rule.series);
        member(u"trackerId"_s, rule.trackerId);
        member(u"key"_s, rule.key);
        member(u"unit"_s, rule.unit);
        member(u"format"_s, rule.format);
        choice(u"kind"_s, rule.kind, orUnset(namedKinds()));
        member(u"scale"_s, rule.scale);
        member(u"priceOf"_s, rule.priceOf);
        int until = rule.until + 1;
        member(u"until"_s, until);
        rule.until = until - 1;
        member(u"part"_s, rule.part);
        choice(u"durations"_s, rule.durationUnit, {{{}, {}}, {u"h"_s, u"h"_s}, {u"min"_s, u"min"_s}});
        if (rule.headers.isEmpty() && rule.column < 0)
            reject(u"header"_s);
        if (!rule.format.isEmpty() && !TrackerField().setFormat(rule.format))
            reject(u"format"_s);
        if (rule.unit && rule.unit->size() > maximumUnitCodePoints)
            reject(u"unit"_s);
    }

    void describe(RowFilter &filter)
    {
        using enum SkippedRow::Reason;
        member(u"header"_s, filter.header);
        member(u"text"_s, filter.text);
        choice(u"reason"_s, filter.reason,
               {{u"other"_s, Filtered}, {u"total"_s, Summary}, {u"failed"_s, FailedPayment}});
    }

    /// A default value is not written.
    template<typename T>
    void member(const QString &name, T &value)
    {
        if (!m_isReading && value != T())
            m_object.insert(name, toJson(value));
        else if (m_isReading && m_object.contains(name) && !fromJson(m_object.take(name), value))
            reject(name);
    }

    template<typename T>
    static NamedValues<T> orUnset(NamedValues<T> choices)
    {
        choices.prepend({});
        return choices;
    }

    /// The first of \p choices is the default.
    template<typename T>
    void choice(const QString &name, T &value, const NamedValues<T> &choices)
    {
        const auto current = std::ranges::find(choices, value, &std::pair<QString, T>::second);
        const bool isDefault = current == choices.begin() || current == choices.end();
        QString text = isDefault ? QString() : current->first;
        member(name, text);
        if (const auto named = std::ranges::find(choices, text, &std::pair<QString, T>::first);
            named != choices.end())
            value = named->second;
        else if (!text.isEmpty())
            reject(name);
    }

    template<typename T>
    void objects(const QString &name, QList<T> &list)
    {
        QJsonArray array;
        for (const T &element : std::as_const(list))
            array += write(element);
        member(name, array);
        for (qsizetype i = 0; m_isReading && i < array.size() && !m_error; ++i) {
            if (const auto element = read<T>(array.at(i)))
                list += *element;
            else
                m_error = element.error();
        }
    }

    void reject(const QString &name)
    {
        if (!m_error)
            m_error = invalid(tr("“%1” is unknown, missing or has a wrong value").arg(name));
    }

    static QJsonValue toJson(const QJsonValue &value) { return value; }
    static QJsonValue toJson(const QStringList &texts)
    {
        return texts.size() == 1 ? QJsonValue(texts.first()) : QJsonArray::fromStringList(texts);
    }
    static QJsonValue toJson(const RecordId &id) { return id.toString(); }
    static QJsonValue toJson(Decimal number) { return double(number.thousandths()) / 1000; }
    template<typename T>
    static QJsonValue toJson(const QMap<QString, T> &words)
    {
        QJsonObject object;
        for (const auto &[word, meaning] : words.asKeyValueRange())
            object.insert(word, toJson(meaning));
        return object;
    }
    template<typename T>
    static QJsonValue toJson(const std::optional<T> &value)
    {
        return value ? toJson(*value) : QJsonValue();
    }

    static bool fromJson(const QJsonValue &json, QString &text)
    {
        text = json.toString();
        return json.isString();
    }
    static bool fromJson(const QJsonValue &json, RecordId &id)
    {
        id = RecordId::fromString(json.toString()).value_or(RecordId());
        return !id.isNull();
    }
    static bool fromJson(const QJsonValue &json, bool &flag)
    {
        flag = json.toBool();
        return json.isBool();
    }
    static bool fromJson(const QJsonValue &json, QJsonArray &array)
    {
        array = json.toArray();
        return json.isArray();
    }
    static bool fromJson(const QJsonValue &json, int &number)
    {
        number = std::max(json.toInt(), 0);
        return number > 0 && number <= importlimit::columns;
    }
    static bool fromJson(const QJsonValue &json, Decimal &number)
    {
        const auto parsed =
            Decimal::fromJsonNumber(QByteArray::number(json.toDouble(), 'g', 15).toStdString());
        number = parsed ? *parsed : Decimal();
        return json.isDouble() && parsed;
    }
    static bool fromJson(const QJsonValue &json, QStringList &texts)
    {
        const QJsonArray array = json.isArray() ? json.toArray() : QJsonArray{json};
        return std::all_of(array.begin(), array.end(), [&texts](const QJsonValue &element) {
            return fromJson(element, texts.emplaceBack());
        });
    }
    template<typename T>
    static bool fromJson(const QJsonValue &json, QMap<QString, T> &words)
    {
        const QJsonObject object = json.toObject();
        return json.isObject() && std::ranges::all_of(object.keys(), [&](const QString &word) {
                   return fromJson(object.value(word), words[word]);
               });
    }
    template<typename T>
    static bool fromJson(const QJsonValue &json, std::optional<T> &value)
    {
        return json.isNull() || fromJson(json, value.emplace());
    }

    bool m_isReading;
    QJsonObject m_object; ///< while reading, the members that are still unread
    std::optional<Error> m_error;
};

QByteArray compactJson(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

} // namespace

const ColumnRule *ImportProfile::find(ColumnRole role, const QString &group) const
{
    const ColumnRule *found = nullptr;
    for (const ColumnRule &rule : columns) {
        if (rule.role == role && rule.group == group)
            return &rule;
        if (!found && rule.role == role && rule.group.isEmpty())
            found = &rule;
    }
    return found;
}

QStringList ImportProfile::series() const
{
    QStringList names;
    for (const ColumnRule &rule : columns) {
        if (isValueRole(rule.role) && !names.contains(rule.series))
            names += rule.series;
    }
    return names;
}

QList<ColumnRole> ImportProfile::roles(qsizetype count) const
{
    QList<ColumnRole> result(count, ColumnRole::Ignored);
    for (const ColumnRule &rule : columns) {
        if (rule.column >= 0 && rule.column < count && result[rule.column] == ColumnRole::Ignored)
            result[rule.column] = rule.role;
    }
    return result;
}

void makeFieldUnique(ColumnRule &rule, const ImportProfile &profile)
{
    const auto namesake = std::ranges::find_if(profile.columns, [&rule](const ColumnRule &other) {
        return isValueRole(other.role) && other.field == rule.field && other.group == rule.group &&
               other.column != rule.column;
    });
    if (namesake == profile.columns.end())
        return;
    const QString unit = rule.unit.value_or(QString());
    rule.field +=
        unit.isEmpty() || namesake->unit == unit ? u" %1"_s.arg(rule.column + 1) : u" (%1)"_s.arg(unit);
}

Result<QList<ImportProfile>> parseProfiles(const QByteArray &json)
{
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(json, &error);
    if (document.isNull())
        return ProfileCodec::invalid(error.errorString());
    QList<ImportProfile> profiles;
    const QJsonArray array = document.isArray() ? document.array() : QJsonArray{document.object()};
    for (const auto &element : array) {
        TRY_ASSIGN(const ImportProfile profile, ProfileCodec::read<ImportProfile>(element));
        profiles += profile;
    }
    return profiles;
}

QByteArray encodeProfiles(const QList<ImportProfile> &profiles)
{
    QByteArrayList objects;
    for (const ImportProfile &profile : profiles) {
        QJsonObject object = ProfileCodec::write(profile);
        QByteArrayList rules;
        for (const QJsonArray array = object.take(u"columns").toArray(); const auto &rule : array)
            rules += "\n  " + compactJson(rule.toObject());
        QByteArray start = compactJson(object).chopped(1);
        if (!object.isEmpty())
            start += ',';
        objects += start + "\"columns\":[" + rules.join(',') + "\n]}";
    }
    return '[' + objects.join(",\n") + "]\n";
}

} // namespace daybook
