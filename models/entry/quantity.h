#pragma once

#include <DaybookSync/Fields>
#include <DaybookSync/Ids>

namespace daybook {

/// An exact number with the unit in which it was given.
struct Quantity
{
    Quantity() = default;
    Quantity(Decimal value, QString unitId) : number(value), unit(std::move(unitId)) {}

    Decimal number;
    QString unit; ///< a result of canonicalUnit(); empty if the number has no unit

    /// Returns the number followed by the unit, if any, such as `176.4 lb`. Independent of the locale.
    QString toString() const;

    bool operator==(const Quantity &) const = default;
};

QDebug operator<<(QDebug debug, const Quantity &quantity);

/// Quantities by TrackerField::key.
using EntryValues = QMap<QString, Quantity>;

/// Returns a JSON object such as `{"number":72.4,"unit":"kg"}`, or an absent value if \p quantity is empty.
FieldValue encodeQuantity(const std::optional<Quantity> &quantity);
/// Parses the result of encodeQuantity(). Returns no value if \p stored has another form.
std::optional<Quantity> decodeQuantity(const FieldValue &stored);

/// Returns a JSON object of quantities, or an absent value if \p values is empty.
FieldValue encodeEntryValues(const EntryValues &values);
/// Parses the result of encodeEntryValues(). Fails with InvalidValue if a member is not a quantity.
Result<EntryValues> decodeEntryValues(const QByteArray &json);

/// Returns the members of \p object, or no members if it is not a JSON object.
Fields membersOf(const FieldValue &object);
/// Returns \p members as a JSON object, or an absent value if there are none.
FieldValue objectOf(const Fields &members);
/// Returns the whole part of the number \p name, or 0 if it is absent, clamped to the given range.
int boundedNumber(const Fields &object, const QString &name, int minimum, int maximum);
QStringList textsOf(const FieldValue &set);   ///< decodes the value of a Field::TextSet
FieldValue textSet(const QStringList &texts); ///< reverses textsOf()
QList<RecordId> idsIn(const FieldValue &set); ///< returns those textsOf() that are ids
FieldValue idSet(const QList<RecordId> &ids); ///< reverses idsIn()

} // namespace daybook
