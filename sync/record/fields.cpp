#include "sync/record/fields.h"

#include <QDebug>

#include <algorithm>

namespace daybook {

namespace {

constexpr qsizetype typicalFieldCount = 6;

bool isSameValue(const FieldValue &a, const FieldValue &b)
{
    const auto *timeA = std::get_if<OffsetDateTime>(&a);
    const auto *timeB = std::get_if<OffsetDateTime>(&b);
    if (timeA && timeB)
        return timeA->instant == timeB->instant;
    return a == b;
}

} // namespace

Fields::Fields(std::initializer_list<std::pair<QString, FieldValue>> values)
{
    for (const auto &[name, value] : values)
        set(name, value);
}

Fields &Fields::set(const QString &name, const FieldValue &value)
{
    const auto *text = std::get_if<QString>(&value);
    const bool isAbsent = std::holds_alternative<std::monostate>(value) || (text && text->isEmpty());
    const auto next =
        std::partition_point(begin(), end(), [&name](const auto &field) { return field.first < name; });
    const qsizetype index = next - begin();
    const bool exists = next != end() && next->first == name;
    if (exists && isAbsent) {
        m_values.removeAt(index);
    } else if (exists) {
        m_values.replace(index, {name, value});
    } else if (!isAbsent) {
        if (m_values.isEmpty())
            m_values.reserve(typicalFieldCount);
        m_values.insert(index, {name, value});
    }
    return *this;
}

const FieldValue *Fields::find(const QString &name) const
{
    const auto field =
        std::find_if(begin(), end(), [&name](const auto &other) { return other.first == name; });
    return field == end() ? nullptr : &field->second;
}

FieldValue Fields::value(const QString &name) const
{
    const FieldValue *field = find(name);
    return field ? *field : FieldValue();
}

QStringList Fields::names() const
{
    QStringList names;
    for (const auto &[name, value] : m_values)
        names.append(name);
    return names;
}

bool operator==(const Fields &a, const Fields &b) { return a.m_values == b.m_values; }

QStringList differingFields(const Fields &a, const Fields &b)
{
    QStringList differing;
    for (const auto &[name, value] : a)
        if (!isSameValue(value, b.value(name)))
            differing.append(name);
    for (const auto &[name, value] : b)
        if (!a.contains(name))
            differing.append(name);
    differing.sort();
    return differing;
}

QDebug operator<<(QDebug debug, const Fields &fields)
{
    const QDebugStateSaver saver(debug);
    const auto print = [&debug]<typename T>(const T &value) {
        if constexpr (std::is_same_v<T, JsonText>)
            debug << value.json.constData();
        else if constexpr (!std::is_same_v<T, std::monostate>)
            debug << value;
    };
    debug.nospace() << "Fields(";
    for (const char *separator = ""; const auto &[name, value] : fields) {
        debug << std::exchange(separator, ", ") << name << ": ";
        std::visit(print, value);
    }
    return debug << ')';
}

} // namespace daybook
