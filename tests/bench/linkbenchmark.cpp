#include "tests/bench/benchmarks.h"
#include "tests/bench/slowlink.h"
#include "tests/bench/storesetup.h"
#include "tests/bench/testbed.h"

using namespace Qt::StringLiterals;

namespace daybook {

Result<QList<ReportRow>> measureSlowLink(const QDir &folder, const Scale &scale)
{
    TRY_ASSIGN(const auto testbed, Testbed::create(folder));
    SlowLink link(testbed->server().url());
    testbed->setServerUrl(link.url());
    const qint64 count = scale.pushedOperations;
    TRY(fillQueue(testbed->databasePath(), count));

    QList<ReportRow> rows;
    for (const QString &verb : {u"push"_s, u"pull"_s}) {
        TRY_ASSIGN(const auto sync, testbed->sync());
        testbed->resetDevice();
        const auto sent = static_cast<double>(link.takeByteCount(SlowLink::Upload));
        const auto received = static_cast<double>(link.takeByteCount(SlowLink::Download));
        const auto entries = static_cast<double>(count);
        rows += ReportRow{
            u"L3"_s,           u"%1 %L2 entries on a slow link vs. the transfer time"_s.arg(verb).arg(count),
            u"ms"_s,           sync.milliseconds,
            sync.milliseconds, std::max(sent, received) / SlowLink::bytesPerMs};
        rows += valueRow("L3", u"%1: bytes sent per entry"_s.arg(verb), "B", sent / entries);
        rows += valueRow("L3", u"%1: bytes received per entry"_s.arg(verb), "B", received / entries);
    }
    return rows;
}

} // namespace daybook
