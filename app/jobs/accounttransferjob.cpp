#include "app/jobs/accounttransferjob.h"

#include "app/io/exporter.h"
#include "app/profile/accountregistry.h"
#include "sync/core/logging.h"
#include "sync/queue/retention.h"

namespace daybook {

HandoverWork::HandoverWork(DataFolder folder, QObject *parent) : QObject(parent), m_folder(std::move(folder))
{
}

HandoverWork::~HandoverWork() { finish(); }

void HandoverWork::finish()
{
    stopAdopting();
    ++m_requests;
    m_thread.finish();
}

int HandoverWork::exportUnsynced(AccountId account, const QString &exportPath)
{
    stopAdopting();
    const int request = ++m_requests;
    m_thread.run([this, request, account, exportPath] {
        const auto unsynced = // the dialog asked
            daybook::exportUnsynced(m_folder, account, exportPath, ExistingFile::Replace);
        if (unsynced)
            Q_EMIT exported(request, account, *unsynced, !exportPath.isEmpty());
        else
            Q_EMIT failed(unsynced.error());
    });
    forgetWords();
    return request;
}

void HandoverWork::giveUp(AccountId account, const QList<Entry> &unsynced, bool isExported)
{
    ++m_requests;
    m_thread.run([this, account, unsynced, isExported] {
        if (const auto done = daybook::giveUp(m_folder, account, unsynced, isExported); !done)
            Q_EMIT notGivenUp(done.error());
    });
    forgetWords();
}

void HandoverWork::forgetWords()
{
    m_thread.run([this, requests = m_requests.load()] {
        const auto goesOn = [this, requests] { return m_requests == requests; };
        if (const auto done = daybook::forgetWords(m_folder, goesOn); !done)
            qCWarning(lcStore) << "the search index keeps words until the next start:" << done.error().detail;
    });
}

void HandoverWork::purgeExpiredData()
{
    m_thread.run([this, requests = m_requests.load()] {
        const auto isIdle = [this, requests] { return m_requests == requests && m_adopting == 0; };
        if (const auto done = daybook::purgeExpiredData(m_folder.databasePath(), isIdle); !done)
            qCWarning(lcStore) << "cannot purge expired data:" << done.error().detail;
    });
}

void HandoverWork::adoptLocalEntries(AccountId account)
{
    if (m_adopting.exchange(account.key()) == account.key())
        return;
    m_thread.run([this, account] {
        ListThrottle list;
        const auto done = daybook::adoptLocalEntries(m_folder, account, [&] {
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

void HandoverWork::stopAdopting() { m_adopting = 0; }

} // namespace daybook
