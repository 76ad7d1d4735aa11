#pragma once

#include <QByteArray>

namespace daybook::server {

/// Measures a feed page or a batch response while it is built, so that clients can read it.
///
/// Clients reject responses over 1 MiB or with more than maximumJsonValues values. The budget is lower than
/// these limits by one short error for each operation of a batch, and by the values of one record.
class ResponseBudget
{
public:
    /// Counts an element that consists of \p json and a few short members around it.
    void add(const QByteArray &json);
    /// Returns true if no further record may be added whose fields have up to \p nextBytes.
    bool isExhausted(qsizetype nextBytes) const;

private:
    qsizetype m_bytes = 0;
    qsizetype m_values = 0;
};

} // namespace daybook::server
