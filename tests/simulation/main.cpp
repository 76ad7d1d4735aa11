#include "sync/testhooks/mutant.h"
#include "tests/simulation/expectations.h"
#include "tests/simulation/simulation.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QHashSeed>
#include <QLoggingCategory>

#include <algorithm>
#include <cstdio>
#include <optional>

using namespace daybook;

namespace {

struct Seeds
{
    quint64 first = 1;
    quint64 count = 1;
    bool areTold = false; ///< else only those that fail
    bool withPassages = false;
};

void print(const QString &line)
{
    std::printf("%s\n", qUtf8Printable(line));
    std::fflush(stdout);
}

/// Where nothing is written to a disk, since no computer is switched off here.
void useMemoryForFiles()
{
    if (qEnvironmentVariableIsEmpty("TMPDIR") && QFileInfo(QStringLiteral("/dev/shm")).isWritable())
        qputenv("TMPDIR", "/dev/shm");
}

/// How many of them failed.
int play(const ServerOrigin &origin, const Seeds &seeds, Coverage &coverage)
{
    int failed = 0;
    for (quint64 seed = seeds.first; seed < seeds.first + seeds.count; ++seed) {
        World world(origin, seed, coverage, seeds.withPassages);
        world.run();
        const Story &story = world.story();
        if (seeds.areTold || !story.goesOn())
            print(story.lines().join(QLatin1Char('\n')));
        if (story.goesOn())
            continue;
        print(QStringLiteral("seed %1: %2").arg(seed).arg(story.failure()));
        ++failed;
    }
    return failed;
}

#ifdef DAYBOOK_MUTANTS
/// Returns true if one of the seeds fails with the mutant named \p mistake and passes without it.
bool isNoticed(const ServerOrigin &origin, const Seeds &seeds, const QString &mistake)
{
    const auto mutant = std::find_if(allMutants.begin(), allMutants.end(),
                                     [&mistake](Mutant one) { return mistake == QLatin1String(name(one)); });
    if (mutant == allMutants.end())
        qFatal("there is no mutant %s", qUtf8Printable(mistake));
    const auto findFailure = [&](quint64 seed, Mutant active) {
        setMutant(active);
        Coverage coverage;
        World world(origin, seed, coverage, seeds.withPassages);
        world.run();
        return world.story().goesOn() ? std::nullopt : std::optional(world.story().failure());
    };
    for (quint64 seed = seeds.first; seed < seeds.first + seeds.count; ++seed) {
        const auto failure = findFailure(seed, *mutant);
        if (!failure)
            continue;
        if (const auto unrelated = findFailure(seed, Mutant::None)) {
            print(QStringLiteral("seed %1 also fails without the mutant: %2").arg(seed).arg(*unrelated));
            return false;
        }
        print(QStringLiteral("detected by seed %1: %2").arg(seed).arg(*failure));
        return true;
    }
    print(QStringLiteral(
        "The mutant was not detected. To search for a new seed, pass --first-seed 1 --seeds 500."));
    return false;
}
#else
bool isNoticed(const ServerOrigin &, const Seeds &, const QString &)
{
    qFatal("built without DAYBOOK_MUTANTS");
}
#endif

int report(const Coverage &coverage, bool hasToBeComplete)
{
    for (const auto &[name, count] : coverage.counts())
        print(QStringLiteral("%1  %2").arg(count, 10).arg(name));
    const QStringList missed = hasToBeComplete ? coverage.missed() : QStringList();
    for (const QString &name : missed)
        print(QStringLiteral("never met: ") + name);
    return static_cast<int>(missed.size());
}

} // namespace

int main(int argc, char **argv)
{
    QHashSeed::setDeterministicGlobalSeed();
    useMemoryForFiles();
    // The story tells it; and what a killed program leaves behind it cannot remove itself.
    QLoggingCategory::setFilterRules(QStringLiteral("default.warning=false\ndaybook.*=false"));
    const QCoreApplication application(argc, argv);
    QCommandLineParser parser;
    const QCommandLineOption first(QStringLiteral("first-seed"), QStringLiteral("The first seed."),
                                   QStringLiteral("N"), QStringLiteral("1"));
    const QCommandLineOption count(QStringLiteral("seeds"), QStringLiteral("How many seeds."),
                                   QStringLiteral("K"), QStringLiteral("1"));
    const QCommandLineOption story(QStringLiteral("story"), QStringLiteral("Tell what happens."));
    const QCommandLineOption everything(QStringLiteral("everything"),
                                        QStringLiteral("Fail where something was never met."));
    const QCommandLineOption passages(QStringLiteral("passages"),
                                      QStringLiteral("People also record before they sign in, and leave; "
                                                     "data folders and the server are restored."));
    const QCommandLineOption mutant(QStringLiteral("mutant"),
                                    QStringLiteral("Make a mistake, and fail unless it is noticed."),
                                    QStringLiteral("NAME"));
    parser.addOptions({first, count, story, everything, passages, mutant});
    parser.addHelpOption();
    parser.process(application);

    const Seeds seeds{parser.value(first).toULongLong(), parser.value(count).toULongLong(),
                      parser.isSet(story), parser.isSet(passages)};
    const ServerOrigin origin;
    if (parser.isSet(mutant))
        return isNoticed(origin, seeds, parser.value(mutant)) ? 0 : 1;
    QElapsedTimer timer;
    timer.start();
    Coverage coverage;
    expectEverything(coverage);
    const int failed = play(origin, seeds, coverage);
    const int missed = report(coverage, parser.isSet(everything));
    print(QStringLiteral("%1 seeds in %2 s, %3 failed")
              .arg(seeds.count)
              .arg(static_cast<double>(timer.elapsed()) / 1000.0, 0, 'f', 1)
              .arg(failed));
    return failed > 0 || missed > 0 ? 1 : 0;
}
