#include "models/entry/fieldtext.h"

#include <DaybookSync/FieldsJson>

#include <QCoreApplication>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct FieldTitle
{
    Q_DECLARE_TR_FUNCTIONS(FieldTitle)
};

} // namespace

const QList<Field> &additionalEntryFields()
{
    static const QList<Field> additional = [] {
        const QList<Field> &fields = entryCollection().fields;
        return QList<Field>(std::ranges::find(fields, u"label"_s, &Field::name), fields.end());
    }();
    return additional;
}

QString fieldTitle(const QString &name)
{
    if (name == u"values")
        return FieldTitle::tr("Value");
    if (name == u"date")
        return FieldTitle::tr("Date");
    if (name == u"time")
        return FieldTitle::tr("Time");
    if (name == u"tracker")
        return FieldTitle::tr("Tracker");
    if (name == u"note")
        return FieldTitle::tr("Note");
    if (name == u"label")
        return FieldTitle::tr("Label");
    return name;
}

QString formatFieldValue(const FieldValue &value, const QLocale &locale)
{
    if (const auto *text = std::get_if<QString>(&value))
        return *text;
    if (const auto *number = std::get_if<Decimal>(&value))
        return number->toUserText(locale);
    if (const auto *time = std::get_if<OffsetDateTime>(&value))
        return time->toRfc3339();
    if (const auto *flag = std::get_if<bool>(&value))
        return *flag ? u"true"_s : u"false"_s;
    if (const auto *nested = std::get_if<JsonText>(&value))
        return QString::fromUtf8(nested->json);
    return {};
}

QString noteExcerpt(const QString &note)
{
    if (note.size() <= maximumNoteCodePoints)
        return note;
    qsizetype end = 0;
    for (int count = 0; count < maximumNoteCodePoints && end < note.size(); ++count)
        end += note[end].isHighSurrogate() ? 2 : 1;
    return end < note.size() ? QString(note.first(end) + u'…') : note;
}

Result<FieldValue> parseFieldValue(const Field &field, const QString &text, const QLocale &locale)
{
    if (text.isEmpty())
        return FieldValue();
    if (field.type == Field::Decimal) {
        TRY_ASSIGN(const Decimal number, Decimal::fromUserText(text, locale));
        return FieldValue(number);
    }
    if (field.type == Field::Json) {
        TRY_ASSIGN(const Fields members, decodeFields({}, text.toUtf8()));
        return objectOf(members);
    }
    TRY(field.check(text));
    return FieldValue(text);
}

} // namespace daybook
