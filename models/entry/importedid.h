#pragma once

#include <DaybookSync/Record>

namespace daybook {

/// Combines the id of an imported row with its tracker or with a name. See "Identity" in import.md.
///
/// Applying a scope twice restores the id, so equal rows can be recognized in different trackers.
class IdScope
{
public:
    explicit IdScope(const RecordId &trackerId); ///< uses the last 62 bits of the id
    explicit IdScope(const QString &name);
    /// Changes the last 62 bits of \p id, which must come from RecordId::derived().
    RecordId apply(const RecordId &id) const;

private:
    QByteArray m_mask;
};

} // namespace daybook
