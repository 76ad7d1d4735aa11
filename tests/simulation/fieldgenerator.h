#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/record/collection.h"
#include "sync/record/schema.h"

#include <QSet>

namespace daybook {

/// Generates the values that the simulated users enter. Most values are unique within a run.
class FieldGenerator
{
public:
    explicit FieldGenerator(Random &random) : m_random(random) {}

    const Collection &randomCollection(const Schema &schema);
    /// Returns the fields of a new record. Optional fields are sometimes absent.
    Fields create(const Collection &collection, Instant now);
    /// Returns \p fields with a change to one field that \p collection describes.
    Fields modify(const Collection &collection, Fields fields, Instant now);

    /// Returns true if \p fields has values of `minimum` and `maximum` that no user has entered together.
    bool hasMixedMergeGroup(const Fields &fields) const;

private:
    FieldValue randomValue(const Field &field, Instant now);
    int randomInt(int bound) { return static_cast<int>(m_random.next64() % static_cast<quint64>(bound)); }

    Random &m_random;
    int m_counter = 0;
    QSet<QString> m_enteredRanges;
};

} // namespace daybook
