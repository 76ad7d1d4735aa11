#pragma once

#include "app/server/phone/recententries.h"
#include "models/checks/plausibility.h"
#include "sync/internal/protocol/jsonwriter.h"

namespace daybook::server {

/// A number with the description that the phone's form had for it.
struct PhoneValue
{
    QString fieldKey;
    Quantity quantity;
    qint64 scale = 0; ///< see scaleOf()
};

/// Returns the highest point of a rating or a check mark, and 0 for another field.
qint64 scaleOf(const TrackerField &field);
/// Returns the kind of input for \p field, and the unit of the number that it produces.
std::pair<QString, QString> inputFor(const TrackerField &field);
/// Returns \p value of \p field in the unit of its input. A value that cannot be converted keeps its unit.
PhoneValue toPhoneValue(const TrackerField &field, const Quantity &value);

QByteArray encodePhoneValue(const PhoneValue &value);
/// Adds the finite limits of \p range to \p writer, in the unit of the input for \p field.
void writeRange(JsonWriter &writer, const TrackerField &field, const UsualRange &range);
/// Encodes the only parts of \p recent that a phone with the access \p reading may read.
QByteArray encodeReadableEntry(const Tracker &tracker, const RecentEntry &recent, PhoneReading reading);

} // namespace daybook::server
