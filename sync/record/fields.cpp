#include "sync/record/fields.h"

namespace daybook {

Fields::Fields(std::initializer_list<std::pair<QString, FieldValue>> values)
{
    for (const auto &[name, value] : values)
        set(name, value);
}

Fields &Fields::set(const QString &name, const FieldValue &value)
{
    const auto *text = std::get_if<QString>(&value);
    if (std::holds_alternative<std::monostate>(value) || (text && text->isEmpty()))
        m_values.remove(name);
    else
        m_values.insert(name, value);
    return *this;
}

FieldValue Fields::value(const QString &name) const { return m_values.value(name); }

QStringList Fields::names() const { return m_values.keys(); }

bool operator==(const Fields &a, const Fields &b) { return a.m_values == b.m_values; }

} // namespace daybook
