#pragma once

#include <DaybookSync/Record>

namespace daybook {

/// Combines the id of an imported row with a name, such as the key of its tracker. See "Identity" in
/// import.md.
///
/// Applying a scope twice restores the id, so equal rows can be recognized in different trackers.
class IdScope
{
public:
    explicit IdScope(const QString &name);
    /// Changes the last 62 bits of \p id, which must come from RecordId::derived().
    RecordId apply(const RecordId &id) const;

private:
    QByteArray m_mask;
};

} // namespace daybook
