#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/profile/accountregistry.h"
#include "app/profile/conversion.h"
#include "app/profile/oldfiles.h"
#include "app/profile/restore.h"
#include "models/conversion/version2file.h"
#include "sync/internal/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct ConvertArguments
{
    QString path;
    bool allowsOtherAccount = false;
    bool erases = false;
    bool isForced = false;
    bool skipsSync = false;
};

QString describeOwner(const Account &owner)
{
    return owner.isLocalOnly() ? u"the local-only account"_s : toSingleLine(owner.username);
}

Result<ExitCode> runErase(const CommandContext &context, bool isForced)
{
    if (!isForced)
        TRY(upgradeWithProgress(context));
    if (!isForced && hasUnconvertedData(context.paths))
        return Error{
            ErrorKind::InvalidArgument,
            u"The old files have data that is not converted, for example in a damaged file. Restore it first, or add --force to lose it."_s};
    const QStringList files = oldFiles(context.paths);
    TRY(eraseOldFiles(context.paths));
    return context.console.printResult({{u"erased"_s, QJsonArray::fromStringList(files)}},
                                       files.isEmpty()
                                           ? u"The data folder has no files of an earlier version.\n"_s
                                           : u"Erased the files of the earlier version.\n"_s);
}

/// Brings the accounts of one old file into the current account and the local-only account.
class ConvertRun
{
public:
    ConvertRun(const CommandContext &context, const ConvertArguments &arguments)
        : m_context(context),
          m_arguments(arguments),
          m_path(arguments.path.isEmpty() ? oldDatabasePath(context.paths) : arguments.path)
    {
    }

    Result<ExitCode> run()
    {
        TRY_ASSIGN(m_current, m_context.accounts.current());
        if (!m_arguments.path.isEmpty() || QFile::exists(m_path)) {
            TRY_ASSIGN(const auto file, Version2File::open(m_path, m_context.paths.databasePath()));
            TRY_ASSIGN(m_sources, file->accounts());
        }
        m_sources.removeIf([](const Version2Account &source) { return source.entryCount == 0; });
        for (const Version2Account &source : std::as_const(m_sources)) {
            const Result<void> result =
                m_arguments.path.isEmpty() ? convertUpgraded(source) : convertChosen(source);
            m_context.notifyDataChanged(); // A failed conversion may have written some records.
            if (!result && result.error().code == backupcode::otherAccount)
                m_advice +=
                    u"The data of %1 was not converted. To convert it into %2, add --from-other-account."_s
                        .arg(describeOwner(source.owner), describeOwner(m_current));
            else
                TRY(result);
        }
        if (m_accounts.isEmpty() && !m_advice.isEmpty())
            return Error{ErrorKind::InvalidArgument, m_advice.join(u' '), backupcode::otherAccount};
        if (m_accounts.isEmpty() && !m_arguments.path.isEmpty())
            return Error{ErrorKind::InvalidArgument, u"The file has no entries of the current account."_s,
                         backupcode::noRecords};
        printReport();
        return m_advice.isEmpty() ? ExitCode::Success : ExitCode::NeedsAttention;
    }

private:
    bool isOwn(const Version2Account &source) const
    {
        return !m_current.isLocalOnly() &&
               source.owner.username.compare(m_current.username, Qt::CaseInsensitive) == 0;
    }

    /// A user with an account in the file is not the renamed owner of another one.
    bool mayBeRenamed() const
    {
        return std::ranges::none_of(m_sources,
                                    [this](const Version2Account &source) { return isOwn(source); });
    }

    /// The upgrade has kept \p source under its old id, which a new server does not know.
    Result<void> convertUpgraded(const Version2Account &source)
    {
        if (source.owner.isLocalOnly() || source.owner.serverAccountId == m_current.serverAccountId) {
            m_known += source.entryCount;
            return addToReport(source);
        }
        TRY_ASSIGN(const auto accounts, m_context.accounts.serverAccounts());
        const auto upgraded = std::ranges::find(accounts, source.id, &Account::serverAccountId);
        if (upgraded == accounts.end())
            return {};
        TRY_ASSIGN(const qint64 count, m_context.accounts.recordCount(upgraded->id));
        if (count == 0 || (!isOwn(source) && !(source.owner.signedIn && mayBeRenamed())))
            return {};
        if ((!isOwn(source) || !source.owner.signedIn) && !m_arguments.allowsOtherAccount)
            return Error{ErrorKind::InvalidArgument, {}, backupcode::otherAccount};
        if (!isOwn(source))
            return restore(source, m_current, source.key);
        if (!m_arguments.skipsSync)
            TRY(ensureDownloaded(m_context));
        TRY(m_context.accounts.markReplaced(upgraded->id, m_current.id));
        TRY_ASSIGN(const LocalMove move, moveLocalEntries(m_context.paths, m_current.id, {upgraded->id}));
        m_written += move.recordCount;
        m_known += count - move.recordCount;
        return addToReport(source);
    }

    Result<void> convertChosen(const Version2Account &source)
    {
        if (source.owner.isLocalOnly()) {
            TRY_ASSIGN(const Account localOnly, m_context.accounts.localOnly());
            return restore(source, localOnly);
        }
        // Only a backup, which has one account, can go to another username.
        return isOwn(source) || m_sources.size() == 1 ? restore(source, m_current) : Result<void>();
    }

    Result<void> restore(const Version2Account &source, const Account &target, std::optional<qint64> key = {})
    {
        if (!m_arguments.skipsSync && !target.isLocalOnly())
            TRY(ensureDownloaded(m_context));
        const RestoreRequest request{
            .path = m_path, .isPreview = false, .allowsOtherAccount = m_arguments.allowsOtherAccount};
        TRY_ASSIGN(const RestoreReport report,
                   restoreOldFile(m_context.paths.database(target.id), request,
                                  m_context.console.percentProgress(u"Converting"_s), key));
        m_written += report.added;
        m_known += report.unchanged + report.ofOtherAccount;
        m_conflicting += report.differences.size() + report.skipped;
        return addToReport(source);
    }

    Result<void> addToReport(const Version2Account &source)
    {
        m_accounts.append(
            QJsonObject{{u"username"_s, source.owner.username}, {u"entries"_s, source.entryCount}});
        m_text +=
            u"Converted %1 of %2.\n"_s.arg(formatEntryCount(source.entryCount), describeOwner(source.owner));
        return {};
    }

    void printReport()
    {
        if (m_accounts.isEmpty())
            m_text = u"There is no data of an earlier version left to convert.\n"_s;
        if (m_conflicting > 0)
            m_text +=
                u"Changed or deleted since, and left alone: %1. 'daybook-cli restore' lists them.\n"_s.arg(
                    formatRecordCount(m_conflicting));
        if (!oldFiles(m_context.paths).isEmpty())
            m_text +=
                u"The old files are kept as a copy. To erase them, run 'daybook-cli convert --erase'.\n"_s;
        m_context.console.printResult({{u"accounts"_s, m_accounts},
                                       {u"written"_s, m_written},
                                       {u"known"_s, m_known},
                                       {u"conflicting"_s, m_conflicting}},
                                      m_text);
        for (const QString &text : std::as_const(m_advice))
            m_context.console.printWarning(text);
    }

    const CommandContext &m_context;
    const ConvertArguments &m_arguments;
    const QString m_path;
    Account m_current;
    QList<Version2Account> m_sources; ///< the accounts of the file that have entries
    QJsonArray m_accounts;
    QString m_text;
    QStringList m_advice;
    qint64 m_written = 0;
    qint64 m_known = 0;
    qint64 m_conflicting = 0;
};

Result<ExitCode> runConvert(const CommandContext &context, const ConvertArguments &arguments)
{
    if (arguments.erases)
        return runErase(context, arguments.isForced);
    TRY(arguments.path.isEmpty() ? upgradeWithProgress(context) : upgradeBeforeCommand(context));
    return ConvertRun(context, arguments).run();
}

} // namespace

Result<void> upgradeWithProgress(const CommandContext &context)
{
    if (!needsUpgrade(context.paths))
        return {};
    const auto result = upgradeDataFolder(context.paths, context.console.percentProgress(u"Upgrading"_s));
    context.notifyDataChanged();
    return result;
}

Result<void> upgradeBeforeCommand(const CommandContext &context)
{
    const auto result = upgradeWithProgress(context);
    if (result || !isCurrentAccountInUse(context.paths))
        return result;
    context.console.printWarning(result.error().detail);
    return {};
}

void addConvertCommand(Command parent)
{
    const Command command =
        parent.addCommand("convert", "Move old data to a new server, or erase its copy", {"", "--erase"},
                          "Daybook opens the data of all earlier versions by itself. If the server has a\n"
                          "new database, sign in, and run this command to move your entries there.\n"
                          "With FILE, the command works like 'daybook-cli restore'.");
    ConvertArguments &arguments = command.setHandler(runConvert, CommandKind::Conversion);
    const Option file = command.addOption("FILE", "", "A backup or database (default: the data folder)",
                                          arguments.path, parseNonEmpty);
    command.addFlag("--from-other-account", "Accept the data of another account",
                    arguments.allowsOtherAccount);
    addNoSyncOption(command, arguments.skipsSync);
    const Option erase =
        command.addFlag("--erase", "Erase the old files of all accounts instead", arguments.erases)
            .excludes(file);
    command.addFlag("--force", "Also erase unconverted data", arguments.isForced).needs(erase);
}

} // namespace daybook
