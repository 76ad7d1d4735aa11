#include "app/jobs/importexportjob.h"

#include "app/io/exporter.h"
#include "app/io/importer.h"

namespace daybook {

ImportExportJob::ImportExportJob(ProfilePaths paths, QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths))
{
}

ImportExportJob::~ImportExportJob() { stop(); }

void ImportExportJob::stop() { ++m_wanted; }

void ImportExportJob::importFile(AccountId account, const ImportRequest &request)
{
    m_thread.run([this, account, request, number = ++m_wanted] {
        ListThrottle list;
        const auto goesOn = [&](const ImportReport &soFar, double done) {
            if (request.writeEntries) {
                Q_EMIT importProgressed(soFar.added, done);
                if (list.isDue())
                    Q_EMIT entriesAdded();
            }
            return m_wanted == number;
        };
        const ImportReport report = daybook::importFile(m_paths, account, request, goesOn);
        if (request.writeEntries)
            Q_EMIT entriesAdded();
        if (request.writeEntries || m_wanted == number)
            Q_EMIT imported(report, account);
    });
}

void ImportExportJob::exportFile(AccountId account, const QString &path)
{
    m_thread.run([this, account, path, number = ++m_wanted] {
        const auto count = exportEntries(m_paths, account, path, ExistingFile::Replace, [&](qint64 written) {
            Q_EMIT exportProgressed(written);
            return m_wanted == number;
        });
        if (count)
            Q_EMIT exported(*count, path);
        else
            Q_EMIT exportFailed(count.error());
    });
}

} // namespace daybook
