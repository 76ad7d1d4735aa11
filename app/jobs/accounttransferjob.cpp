#include "app/jobs/accounttransferjob.h"

#include "app/io/exporter.h"
#include "app/profile/accountregistry.h"
#include "sync/core/logging.h"
#include "sync/queue/retention.h"

namespace daybook {

AccountTransferJob::AccountTransferJob(ProfilePaths paths, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths))
{
}

AccountTransferJob::~AccountTransferJob() { finish(); }

void AccountTransferJob::finish()
{
    stopAdopting();
    ++m_requests;
    m_thread.finish();
}

int AccountTransferJob::exportUnsynced(AccountId account, const QString &exportPath)
{
    stopAdopting();
    const int request = ++m_requests;
    m_thread.run([this, request, account, exportPath] {
        const auto unsynced = // the dialog asked
            daybook::exportUnsynced(m_paths, account, exportPath, ExistingFile::Replace);
        if (unsynced)
            Q_EMIT exported(request, account, *unsynced, !exportPath.isEmpty());
        else
            Q_EMIT failed(unsynced.error());
    });
    purgeSearchIndex();
    return request;
}

void AccountTransferJob::discardUnsynced(AccountId account, const QList<Entry> &unsynced, bool isExported)
{
    ++m_requests;
    m_thread.run([this, account, unsynced, isExported] {
        if (const auto done = daybook::discardUnsynced(m_paths, account, unsynced, isExported); !done)
            Q_EMIT discardFailed(done.error());
    });
    purgeSearchIndex();
}

void AccountTransferJob::purgeSearchIndex()
{
    m_thread.run([this, requests = m_requests.load()] {
        const auto goesOn = [this, requests] { return m_requests == requests; };
        if (const auto done = daybook::purgeSearchIndex(m_paths, goesOn); !done)
            qCWarning(lcStore) << "the search index keeps words until the next start:" << done.error().detail;
    });
}

void AccountTransferJob::purgeExpiredData()
{
    m_thread.run([this, requests = m_requests.load()] {
        const auto isIdle = [this, requests] { return m_requests == requests && m_adopting == 0; };
        if (const auto done = daybook::purgeExpiredData(m_paths.databasePath(), isIdle); !done)
            qCWarning(lcStore) << "cannot purge expired data:" << done.error().detail;
    });
}

void AccountTransferJob::adoptLocalEntries(AccountId account)
{
    if (m_adopting.exchange(account.key()) == account.key())
        return;
    m_thread.run([this, account] {
        ListThrottle list;
        const auto done = daybook::adoptLocalEntries(m_paths, account, [&] {
            if (list.isDue())
                Q_EMIT adopted();
            return m_adopting == account.key();
        });
        qint64 finished = account.key();
        m_adopting.compare_exchange_strong(finished, 0); // another account's may have begun
        if (!done)
            Q_EMIT failed(done.error());
        Q_EMIT adopted();
    });
}

void AccountTransferJob::stopAdopting() { m_adopting = 0; }

} // namespace daybook
