#pragma once

#include <DaybookSync/Global>

#include <QtGlobal>

#include <random>

namespace daybook {

/// A source of random bits. Tests inject a seeded implementation to make a run reproducible.
///
/// Not thread-safe.
class DAYBOOKSYNC_EXPORT Random
{
public:
    virtual ~Random() = default;
    /// Returns 64 uniformly distributed random bits.
    virtual quint64 next64() = 0;

    /// Returns a uniformly distributed value in [0, 1).
    double nextDouble();
};

/// Reads the operating system's secure random generator. Suitable for ids and tokens.
class DAYBOOKSYNC_EXPORT SystemRandom final : public Random
{
public:
    quint64 next64() override;
};

DAYBOOKSYNC_EXPORT Random &
systemRandom(); ///< returns a shared SystemRandom, which has no state and is thread-safe

/// A deterministic generator for tests and simulations. Do not use it for production ids.
class DAYBOOKSYNC_EXPORT SeededRandom final : public Random
{
public:
    explicit SeededRandom(quint64 seed) : m_engine(seed) {}
    quint64 next64() override { return m_engine(); }

private:
    std::mt19937_64 m_engine;
};

} // namespace daybook
