#include "sync/itemmodels/inputtext.h"

#include "sync/internal/errordetail.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the short format of the default locale. A year with two digits would be read as one of the 20th
/// century, so the year has four.
QString inputDateFormat()
{
    QString format = QLocale().dateFormat(QLocale::ShortFormat);
    return format.count(u'y') == 2 ? format.replace(u'y', "yy"_L1) : format;
}

/// Separates \p elements with commas. A backslash precedes each comma and backslash in an element.
QString joinedElements(QStringList elements)
{
    return elements.replaceInStrings(u"\\"_s, u"\\\\"_s).replaceInStrings(u","_s, u"\\,"_s).join(", "_L1);
}

/// Reverses joinedElements(), and ignores empty elements and the spaces around an element.
QStringList splitElements(const QString &text)
{
    QStringList elements{QString()};
    for (qsizetype i = 0; i < text.size(); ++i) {
        const bool isEscape =
            text[i] == u'\\' && i + 1 < text.size() && (text[i + 1] == u',' || text[i + 1] == u'\\');
        if (text[i] == u',')
            elements.append(QString());
        else
            elements.last() += text[isEscape ? ++i : i];
    }
    for (QString &element : elements)
        element = element.trimmed();
    elements.removeAll(QString());
    return elements;
}

/// Returns the text that parsedText() converts to exactly \p value.
QString valueText(const QVariant &value)
{
    QLocale locale;
    locale.setNumberOptions(QLocale::OmitGroupSeparator);
    switch (value.typeId()) {
    case QMetaType::LongLong: return locale.toString(value.toLongLong());
    case QMetaType::Double: return locale.toString(value.toDouble(), 'f', QLocale::FloatingPointShortest);
    case QMetaType::QDate: return locale.toString(value.toDate(), inputDateFormat());
    case QMetaType::QDateTime: return value.toDateTime().toString(Qt::ISODateWithMs).remove(".000"_L1);
    case QMetaType::QStringList: return joinedElements(value.toStringList());
    default: return value.toString();
    }
}

/// Returns an error for the text in \p field. \p message has placeholders for the name and for \p example.
Error inputTextError(const char *message, const Field &field, const QVariant &example)
{
    return {ErrorKind::InvalidArgument, errorDetail(message).arg(field.name, valueText(example))};
}

/// Returns \p text as a number of the default locale or of the C locale. Fails if it is neither, or if it is
/// ambiguous, like `1.234` in German.
template<typename Number>
Result<QVariant> parsedNumber(const Field &field, const QString &text,
                              Number (QLocale::*parse)(const QString &, bool *) const)
{
    QLocale plain = QLocale::c();
    plain.setNumberOptions(QLocale::RejectGroupSeparator);
    bool isLocal = false;
    bool isPlain = false;
    const Number local = (QLocale().*parse)(text, &isLocal);
    // Digits are never grouped after a leading zero, so "0,125" is not 125 in English.
    static const QRegularExpression leadingZero(uR"(^\D?0+(\D))"_s);
    if (const auto match = leadingZero.match(text);
        match.hasMatch() && match.captured(1) == QLocale().groupSeparator())
        isLocal = false;
    const Number other = (plain.*parse)(text, &isPlain);
    const QVariant example = field.type == Field::Integer ? QVariant(1234LL) : QVariant(1234.5);
    if (!isLocal && !isPlain)
        return inputTextError(QT_TRANSLATE_NOOP("Error", "the %1 must be a number such as %2"), field,
                              example);
    if (isLocal && isPlain && local != other)
        return inputTextError(
            QT_TRANSLATE_NOOP("Error", "the %1 is ambiguous; omit the thousands separator, as in %2"), field,
            example);
    return QVariant(isLocal ? local : other);
}

/// Returns \p text as a date or time in ISO 8601 or the default locale. The century is never guessed.
Result<QVariant> parsedDate(const Field &field, const QString &text)
{
    const QLocale locale;
    const QString shortFormat = inputDateFormat().replace("dd"_L1, "d"_L1).replace("MM"_L1, "M"_L1);
    const QDate example(2026, 12, 31);
    QDate date = QDate::fromString(text, Qt::ISODate);
    QDateTime time = QDateTime::fromString(text, Qt::ISODate);
    for (const QString &format : {inputDateFormat(), shortFormat}) {
        if (!date.isValid())
            date = locale.toDate(text, format);
        if (!time.isValid())
            time = locale.toDateTime(text, format + u' ' + locale.timeFormat(QLocale::ShortFormat));
    }
    if (field.type == Field::Date && !date.isValid())
        return inputTextError(
            QT_TRANSLATE_NOOP("Error",
                              "the %1 must be a date with a four-digit year and no time, such as %2"),
            field, example);
    if (field.type == Field::DateTime && !time.isValid())
        return inputTextError(
            QT_TRANSLATE_NOOP("Error", "the %1 must be a date with a four-digit year and a time, such as %2"),
            field, QString(valueText(example) + u' ' + locale.toString(QTime(14, 30), QLocale::ShortFormat)));
    return field.type == Field::Date ? QVariant(date) : QVariant(time);
}

/// Converts the text of a line edit to the type of \p field.
Result<QVariant> parsedText(const Field &field, const QString &input)
{
    const QString text = input.trimmed();
    if (field.type == Field::Text || field.type == Field::Boolean)
        return QVariant(input);
    if (text.isEmpty())
        return QVariant();
    switch (field.type) {
    case Field::Integer: return parsedNumber<qlonglong>(field, text, &QLocale::toLongLong);
    case Field::Real:
    case Field::Decimal: return parsedNumber<double>(field, text, &QLocale::toDouble);
    case Field::Date:
    case Field::DateTime: return parsedDate(field, text);
    case Field::TextSet: return QVariant(splitElements(text));
    case Field::Reference: return QVariant(text);
    default: break;
    }
    const QJsonDocument json = QJsonDocument::fromJson(text.toUtf8());
    return json.isNull() ? QVariant(text) : QVariant(json); // Field::fromVariant() rejects the text.
}

/// Unwraps an array or object from QML. The library does not link Qt QML, which registers the conversions.
QVariant unwrappedScriptValue(const Field &field, const QVariant &input)
{
    if (QByteArrayView(input.typeName()) != "QJSValue")
        return input;
    const QVariantMap members = input.toMap();
    return field.type == Field::Map || !members.isEmpty() ? QVariant(members) : QVariant(input.toList());
}

} // namespace

QString inputText(const Record &record, const QString &name)
{
    const Field *field = record.collection.field(name);
    if (field && (field->type == Field::Map || field->type == Field::Json))
        return QString::fromUtf8(record.fields.get<JsonText>(name).json);
    return valueText(record.value(name));
}

QVariantMap inputTexts(const Record &record)
{
    QVariantMap texts;
    for (const Field &field : record.collection.fields)
        texts.insert(field.name, inputText(record, field.name));
    return texts;
}

QString syncStateName(const Record &record)
{
    return isGone(record) ? "deleted"_L1 : name(record.sync.state);
}

Result<FieldValue> parseInput(const Field &field, const QVariant &input)
{
    if (field.type == Field::Date &&
        input.typeId() == QMetaType::QDateTime) // Its date depends on a time zone.
        return Error{ErrorKind::InvalidArgument,
                     u"the %1 has no time; pass a QDate, or text such as 2026-12-31"_s.arg(field.name)};
    if (input.typeId() != QMetaType::QString)
        return field.fromVariant(unwrappedScriptValue(field, input));
    TRY_ASSIGN(const QVariant parsed, parsedText(field, input.toString()));
    return field.fromVariant(parsed);
}

} // namespace daybook
