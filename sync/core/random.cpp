#include "sync/core/random.h"

#include <QRandomGenerator>

namespace daybook {

double Random::nextDouble()
{
    return static_cast<double>(next64() >> 11U) * 0x1p-53; // A double has a 53-bit significand.
}

quint64 SystemRandom::next64() { return QRandomGenerator::system()->generate64(); }

Random &systemRandom()
{
    static SystemRandom random;
    return random;
}

} // namespace daybook
