#pragma once

#include "tests/support/listentrysource.h"
#include "tests/support/testtrackers.h"

namespace daybook {

/// A ListEntrySource that starts with generated entries, one per minute, newest first.
class SyntheticEntrySource final : public ListEntrySource
{
public:
    explicit SyntheticEntrySource(int count)
    {
        for (int number = 0; number < count; ++number)
            put(entry(number));
    }

    /// Returns the tracker of the generated entries.
    static const Tracker &tracker()
    {
        static const Tracker weight = testtrackers::simple("Weight (kg)");
        return weight;
    }

    static RecordId idAt(int number)
    {
        // Qt 6.4 hashes a QUuid by XORing its fields. Consecutive ids would form long probe sequences in
        // QHash.
        const auto scatter = static_cast<ushort>(::qHash(number));
        return RecordId(QUuid(static_cast<uint>(number + 1), scatter, 0x4000, 0x80, 0, 0, 0, 0, 0, 0, 0));
    }

    /// Returns the generated entry for row \p number of the unmodified list.
    static Entry entry(int number)
    {
        Entry result;
        result.id = idAt(number);
        result.fields.setValue(QStringLiteral("value"),
                               Quantity(*Decimal::fromThousandths(1000LL * number), {}));
        result.fields.recordedAt = OffsetDateTime{newest() - std::chrono::minutes(number), {}};
        result.fields.trackerId = tracker().id;
        result.fields.note = QStringLiteral("note %1").arg(number);
        result.sync.state = SyncState::Pending;
        return result;
    }

    static Instant newest() { return fromEpochMilliseconds(1'768'291'200'000); } // 2026-01-13T08:00:00Z
};

} // namespace daybook
