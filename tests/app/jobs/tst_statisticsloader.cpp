#include "app/jobs/statisticsloader.h"
#include "models/store/bulkeditor.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <QThread>

namespace daybook::tst_statisticsloader {

class TestStatisticsLoader : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_counts.clear();
        m_summaryCounts.clear();
        m_fixture = std::make_unique<StoreFixture>();
        m_fixture->add(1);
        m_loader = std::make_unique<StatisticsLoader>(m_fixture->handle());
        connect(m_loader.get(), &StatisticsLoader::statisticsLoaded, this,
                [this](const TrackerStatistics &statistics) { m_counts.append(statistics.overall.count); });
        connect(
            m_loader.get(), &StatisticsLoader::overviewLoaded, this,
            [this](const TrackerOverview &overview) { m_summaryCounts.append(overview.summaries.size()); });
        m_loader->setRequest(StatisticsRequest{defaultTracker().id});
    }

    void cleanup() { m_loader.reset(); }

    void dropsResultOfPreviousRequest()
    {
        QThread::msleep(50); // Lets the load finish without delivering its result.
        m_loader->setRequest(
            StatisticsRequest{defaultTracker().id, {{QDate(2001, 1, 1), QDate(2001, 1, 31)}}});
        WAIT_VERIFY(!m_counts.isEmpty());
        QCOMPARE(m_counts, QList<qint64>{0});
    }

    void finishesAfterAllResults()
    {
        QList<qsizetype> resultCounts;
        const QObject context;
        connect(m_loader.get(), &StatisticsLoader::finished, &context,
                [&] { resultCounts += m_counts.size() + m_summaryCounts.size(); });
        WAIT_COMPARE(resultCounts, QList<qsizetype>{2});
    }

    void reloadShowsNewEntry()
    {
        WAIT_COMPARE(m_counts.size(), 1);
        m_fixture->add(2);
        m_loader->reload();
        WAIT_COMPARE(m_counts.last(), 2);
    }

    void throttlesScheduledReloads()
    {
        constexpr int changeCount = 20;
        for (int change = 0; change < changeCount; ++change) {
            m_fixture->add(2);
            m_loader->scheduleReload();
            QTest::qWait(5);
        }
        WAIT_VERIFY(m_counts.endsWith(changeCount + 1));
        QVERIFY(m_counts.size() < changeCount / 2);
    }

    void scheduledReloadEmitsOnlyChangedResults()
    {
        WAIT_VERIFY(m_counts.size() == 1 && m_summaryCounts.size() == 1);
        // The period is empty, so a new entry changes only the overview.
        m_loader->setRequest(
            StatisticsRequest{defaultTracker().id, {{QDate(2001, 1, 1), QDate(2001, 1, 31)}}});
        WAIT_COMPARE(m_counts.size(), 2);
        for (int change = 1; change <= 3; ++change) {
            m_fixture->add(change + 1);
            m_loader->scheduleReload();
            WAIT_COMPARE(m_summaryCounts.size(), change + 1);
        }
        QCOMPARE(m_counts, (QList<qint64>{1, 0}));

        m_loader->reload();
        WAIT_VERIFY(m_counts.size() == 3 && m_summaryCounts.size() == 5);
    }

    void reportsUnlikelyEntryUntilItIsKept()
    {
        const RecordId trackerId = testtrackers::idOf("Weight");
        RecordId last;
        for (int day = 0; const int value : {72, 73, 72, 71, 72, 728})
            last = m_fixture->add(fieldsWith(value, {}, trackerId, std::chrono::days(day++)));
        QList<UnlikelyEntry> unlikely;
        connect(m_loader.get(), &StatisticsLoader::statisticsLoaded, this,
                [&](const TrackerStatistics &statistics) { unlikely = statistics.unlikelyEntries; });
        m_loader->setRequest(StatisticsRequest{trackerId});
        WAIT_COMPARE(unlikely.size(), 1);
        QCOMPARE(unlikely.first().entry.id, last);
        unwrap(BulkEditor(*m_fixture->store).confirmEntries({last}));
        m_loader->reload();
        WAIT_VERIFY(unlikely.isEmpty());
    }

    void reportsFailure()
    {
        std::optional<ErrorKind> failure;
        connect(m_loader.get(), &StatisticsLoader::loadFailed, this,
                [&](const Error &error) { failure = error.kind; });
        m_loader->setRequest(
            StatisticsRequest{defaultTracker().id, {{QDate(2026, 2, 1), QDate(2026, 1, 1)}}});
        WAIT_VERIFY(failure == ErrorKind::InvalidArgument);
        QVERIFY(m_counts.isEmpty());
    }

private:
    std::unique_ptr<StoreFixture> m_fixture;
    std::unique_ptr<StatisticsLoader> m_loader;
    QList<qint64> m_counts;
    QList<qint64> m_summaryCounts;
};

DAYBOOK_TEST(TestStatisticsLoader)

} // namespace daybook::tst_statisticsloader

#include "tst_statisticsloader.moc"
