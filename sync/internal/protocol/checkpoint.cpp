#include "sync/internal/protocol/checkpoint.h"

#include <QByteArrayList>

namespace daybook {

QByteArray Checkpoint::toText() const
{
    return QByteArray::number(number) + '-' + QByteArray::number(tag, 16);
}

std::optional<Checkpoint> Checkpoint::fromText(const QByteArray &text)
{
    const QByteArrayList parts = text.split('-');
    const Checkpoint checkpoint{parts.value(0).toLongLong(), parts.value(1).toLongLong(nullptr, 16)};
    if (checkpoint.isNull() || checkpoint.toText() != text)
        return std::nullopt;
    return checkpoint;
}

QByteArray encodeCheckpoints(const QList<Checkpoint> &checkpoints)
{
    QByteArrayList elements;
    for (const Checkpoint &checkpoint : checkpoints)
        if (!checkpoint.isNull())
            elements.append(checkpoint.toText());
    return elements.join(',');
}

std::optional<QList<Checkpoint>> decodeCheckpoints(const QByteArray &header)
{
    QList<Checkpoint> checkpoints;
    for (const QByteArray &element : header.split(',')) {
        const std::optional<Checkpoint> checkpoint = Checkpoint::fromText(element.trimmed());
        if (!checkpoint || checkpoints.size() == maxCheckpointsPerRequest)
            return std::nullopt;
        checkpoints.append(*checkpoint);
    }
    return checkpoints;
}

} // namespace daybook
