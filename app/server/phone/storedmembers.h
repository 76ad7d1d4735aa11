#pragma once

#include "models/entry/entrytime.h"

#include <DaybookSync/Fields>

#include <QVarLengthArray>

#include <string_view>

namespace daybook::server {

/// Reads single fields from the stored JSON of an entry, several times faster than decodeFields().
class StoredMembers
{
public:
    /// \p json is the result of encodeFields(), and must outlive this object.
    explicit StoredMembers(const QByteArray &json);

    /// Returns the field \p name, which must be a text, a Boolean or an object.
    FieldValue value(std::string_view name) const;
    /// Returns EntryFields::recordedAt.
    Result<EntryTime> recordedAt() const;

private:
    std::string_view find(std::string_view name) const;

    QVarLengthArray<std::pair<std::string_view, std::string_view>, 16> m_members; ///< names and JSON values
};

} // namespace daybook::server
