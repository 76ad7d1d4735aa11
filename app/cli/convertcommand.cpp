#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/profile/accountregistry.h"
#include "app/profile/conversion.h"
#include "sync/internal/text.h"

#include <DaybookSync/RestoreReport>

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

QString describeOwner(const QString &username)
{
    return username.isEmpty() ? u"the local-only account"_s : toSingleLine(username);
}

bool hasLocalDestination(const Conversion &conversion) { return conversion.destination.isLocalOnly(); }

/// Explains how to run \p conversion, which needs consent or is denied.
QString conversionAdvice(const Conversion &conversion)
{
    const QString owner = describeOwner(conversion.source.username);
    const QString destination = describeOwner(conversion.destination.username);
    QStringList sentences{u"The data of %1 was not converted."_s.arg(owner)};
    if (conversion.source.username.isEmpty())
        sentences += u"It may have been moved to an account since."_s;
    else if (owner.compare(destination, Qt::CaseInsensitive) != 0)
        sentences += u"Sign in as %1, and run the command again."_s.arg(owner);
    else if (conversion.status == Conversion::Status::Denied)
        sentences +=
            u"Its conversion was started for another account. Sign in to that account, or specify the file."_s;
    if (conversion.status == Conversion::Status::NeedsConsent)
        sentences += u"To convert it into %1 now, add --from-other-account."_s.arg(destination);
    return sentences.join(u' ');
}

Result<ExitCode> runErase(const CommandContext &context, bool isForced)
{
    if (!isForced && hasUnconvertedData(context.paths))
        return Error{
            ErrorKind::InvalidArgument,
            u"The files of Daybook 2.0 have data that is not converted, for example of another account or in a damaged file. Convert it first, or add --force to lose it."_s};
    const QStringList files = version2Files(context.paths);
    TRY(eraseVersion2Files(context.paths));
    QString text = u"Erased the files of Daybook 2.0.\n"_s;
    if (files.isEmpty())
        text = u"The data folder has no files of Daybook 2.0.\n"_s;
    context.console.printResult({{u"erased"_s, QJsonArray::fromStringList(files)}}, text);
    return ExitCode::Success;
}

Result<void> printConversionResult(const CommandContext &context, const QList<Conversion> &conversions,
                                   const CarryReport &report)
{
    QJsonArray accounts;
    QString text;
    if (conversions.isEmpty())
        text = u"There is no data of Daybook 2.0 left to convert.\n"_s;
    for (const Conversion &conversion : conversions) {
        const Version2Account &source = conversion.source;
        accounts.append(QJsonObject{{u"username"_s, source.username}, {u"entries"_s, source.entryCount}});
        text +=
            u"Converted %1 of %2"_s.arg(formatEntryCount(source.entryCount), describeOwner(source.username));
        if (source.username != conversion.destination.username)
            text += " into "_L1 + describeOwner(conversion.destination.username);
        text += ".\n"_L1;
    }
    TRY_ASSIGN(const Account current, context.accounts.current());
    if (report.conflicting > 0) {
        text += u"There are two versions of %1. "_s.arg(formatRecordCount(report.conflicting));
        if (std::ranges::any_of(conversions, hasLocalDestination))
            text += u"Without an account, 'daybook-cli history' lists the other version.\n"_s;
        if (!std::ranges::all_of(conversions, hasLocalDestination))
            text += u"Sync, then run 'daybook-cli list --show conflicts'.\n"_s;
    }
    if (!current.isLocalOnly()) {
        TRY_ASSIGN(const ProfileSummary profile, profileSummary(context.paths));
        text += adoptionHint(profile.localEntryCount, profile.localRecordCount, profile.hasReplacedEntries);
    }
    if (!version2Files(context.paths).isEmpty())
        text +=
            u"The files of Daybook 2.0 were not changed. To erase them, run 'daybook-cli convert --erase'.\n"_s;
    context.console.printResult({{u"accounts"_s, accounts},
                                 {u"written"_s, report.written},
                                 {u"known"_s, report.known},
                                 {u"conflicting"_s, report.conflicting}},
                                text);
    return {};
}

Result<ExitCode> runConvert(const CommandContext &context, const ConvertArguments &arguments)
{
    using enum Conversion::Status;
    if (arguments.erases)
        return runErase(context, arguments.isForced);
    TRY_ASSIGN(const auto found, findConversions(context.paths, arguments.path));
    QList<Conversion> conversions;
    QStringList advice;
    bool lacksConsent = false;
    for (const Conversion &conversion : found) {
        if (conversion.status == Ready ||
            (conversion.status == NeedsConsent && arguments.allowsOtherAccount)) {
            conversions += conversion;
        } else if (conversion.status != Finished) {
            advice += conversionAdvice(conversion);
            lacksConsent |= conversion.status == NeedsConsent;
        }
    }
    if (!advice.isEmpty() && advice.size() == found.size())
        return Error{ErrorKind::InvalidArgument, advice.join(u' '), backupcode::otherAccount};
    if (!arguments.skipsSync && !std::ranges::all_of(conversions, hasLocalDestination))
        TRY(ensureDownloaded(context));

    const auto report =
        runConversions(context.paths, conversions, context.console.percentProgress(u"Converting"_s));
    context.notifyDataChanged(); // A failed conversion may have written some records.
    if (!report) {
        Error error = report.error();
        if (error.kind != ErrorKind::InvalidArgument)
            error.detail += ". Run the command again to convert the remaining records"_L1;
        return error;
    }
    TRY(printConversionResult(context, conversions, *report));
    for (const QString &text : std::as_const(advice))
        context.console.printWarning(text);
    return lacksConsent ? ExitCode::NeedsAttention : ExitCode::Success;
}

} // namespace

void addConvertCommand(Command parent)
{
    const Command command =
        parent.addCommand("convert", "Convert the data of Daybook 2.0",
                          {"", "2026-05-01.daybook --from-other-account", "--erase"},
                          "Sign in first. Converts the signed-in account of 2.0 into the\n"
                          "current account, and local entries into the local-only account. The old files\n"
                          "are not changed. If the command is interrupted, run it again.");
    ConvertArguments &arguments = command.setHandler(runConvert, CommandKind::ChangesEntries);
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
