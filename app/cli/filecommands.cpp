#include "app/cli/filecommands.h"

#include "app/cli/output.h"
#include "app/io/exporter.h"
#include "app/io/importer.h"
#include "app/platform/singleinstance.h"
#include "sync/core/text.h"

#include <QCommandLineParser>
#include <QJsonArray>

#include <algorithm>
#include <cstdio>

namespace daybook {

namespace {

template<typename Value>
using Word = std::pair<const char *, Value>;

constexpr std::array encodings = {Word<TextEncoding>("utf-8", TextEncoding::Utf8),
                                  Word<TextEncoding>("utf-16le", TextEncoding::Utf16LittleEndian),
                                  Word<TextEncoding>("utf-16be", TextEncoding::Utf16BigEndian),
                                  Word<TextEncoding>("windows-1252", TextEncoding::Windows1252),
                                  Word<TextEncoding>("windows-949", TextEncoding::Windows949)};
constexpr std::array separators = {Word<QChar>("comma", u','), Word<QChar>("semicolon", u';'),
                                   Word<QChar>("tab", u'\t'), Word<QChar>("bar", u'|')};
constexpr std::array decimalPoints = {Word<QChar>("point", u'.'), Word<QChar>("comma", u',')};
constexpr std::array dateOrders = {Word<DateOrder>("day-first", DateOrder::DayFirst),
                                   Word<DateOrder>("month-first", DateOrder::MonthFirst),
                                   Word<DateOrder>("year-first", DateOrder::YearFirst)};
constexpr std::array purposes = {
    Word<ColumnRole>("value", ColumnRole::Value), Word<ColumnRole>("time", ColumnRole::Time),
    Word<ColumnRole>("time-of-day", ColumnRole::TimeOfDay),
    Word<ColumnRole>("category", ColumnRole::Category), Word<ColumnRole>("note", ColumnRole::Note)};

Error wrongUsage(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

template<typename Words>
QString listed(const Words &words)
{
    QStringList all;
    for (const auto &[word, value] : words)
        all += QString::fromLatin1(word);
    return all.join(QStringLiteral(", "));
}

template<typename Words, typename Value>
Result<void> readWord(const QCommandLineParser &parser, const char *option, const Words &words,
                      std::optional<Value> &value)
{
    const QString name = QString::fromLatin1(option);
    const QString text = parser.value(name);
    const auto *found = std::find_if(words.begin(), words.end(), [&text](const auto &word) {
        return text == QLatin1StringView(word.first);
    });
    if (found != words.end())
        value = found->second;
    else if (parser.isSet(name))
        return wrongUsage(QStringLiteral("--%1 takes one of %2, not '%3'").arg(name, listed(words), text));
    return {};
}

template<typename Words, typename Value>
QString wordFor(const Words &words, const std::optional<Value> &value)
{
    const auto *found =
        std::find_if(words.begin(), words.end(), [&value](const auto &word) { return value == word.second; });
    return found == words.end() ? QStringLiteral("?") : QString::fromLatin1(found->first);
}

/// `value=2`: columns are counted from 1, as people do; 0 is none.
Result<void> readColumn(const QString &text, CsvFormat &rules)
{
    std::optional<ColumnRole> purpose;
    const qsizetype equals = text.indexOf(QLatin1Char('='));
    for (const auto &[word, value] : purposes)
        if (text.left(equals) == QLatin1StringView(word))
            purpose = value;
    bool ok = false;
    const int number = text.mid(equals + 1).toInt(&ok);
    if (!purpose || equals < 0 || !ok || number < 0)
        return wrongUsage(QStringLiteral("--column takes one of %1 with a number, such as value=2, not '%2'")
                              .arg(listed(purposes), text));
    rules.column(*purpose) = number - 1;
    return {};
}

QLatin1StringView name(ErrorKind why)
{
    switch (why) {
    case ErrorKind::InvalidValue: return QLatin1StringView("no value that can be kept");
    case ErrorKind::InvalidTime: return QLatin1StringView("no such time");
    case ErrorKind::InvalidText: return QLatin1StringView("category or note too long");
    case ErrorKind::NotFound: return QLatin1StringView("deleted before it was exported");
    default: return QLatin1StringView("cannot be taken apart");
    }
}

/// In the words of the options, so that they can be given back changed.
QString toText(const CsvFormat &rules)
{
    QString text = QStringLiteral("--encoding %1 --separator %2 --decimal %3 --dates %4")
                       .arg(wordFor(encodings, rules.encoding), wordFor(separators, rules.separator),
                            wordFor(decimalPoints, rules.decimalPoint), wordFor(dateOrders, rules.dateOrder));
    for (const auto &[word, purpose] : purposes)
        text += QStringLiteral(" --column %1=%2")
                    .arg(QLatin1StringView(word))
                    .arg(rules.columnIndex(purpose) + 1);
    return text;
}

/// What the file does not tell.
std::optional<Error> openQuestion(const ImportReport &report)
{
    if (!report.isCsv || report.format.isComplete())
        return std::nullopt;
    if (report.columns.isEmpty())
        return Error{ErrorKind::InvalidArgument, QStringLiteral("there are no rows in the file")};
    if (!report.ambiguousNumber.isEmpty())
        return wrongUsage(QStringLiteral("'%1' can be two numbers; say --decimal point or comma")
                              .arg(report.ambiguousNumber));
    if (!report.ambiguousDate.isEmpty())
        return wrongUsage(
            QStringLiteral("'%1' can be two days; say --dates day-first, month-first or year-first")
                .arg(report.ambiguousDate));
    return wrongUsage(
        QStringLiteral("the file does not tell which column has the values, or which the times; say "
                       "--column value=N and --column time=N"));
}

void tell(const ImportReport &report, const Arguments &arguments)
{
    QJsonArray rows;
    for (const InvalidRow &row : report.invalidRows) {
        rows.append(QJsonObject{{QStringLiteral("line"), row.line},
                                {QStringLiteral("why"), QString(name(row.reason))},
                                {QStringLiteral("text"), row.text}});
        if (!arguments.json)
            printError(QStringLiteral("line %1: %2: %3\n")
                           .arg(row.line)
                           .arg(name(row.reason), row.text.simplified()));
    }
    const QString rules = report.isCsv ? toText(report.format) : QString();
    if (arguments.json)
        return print(QJsonObject{{QStringLiteral("added"), report.added},
                                 {QStringLiteral("changed"), report.changed},
                                 {QStringLiteral("known"), report.duplicates},
                                 {QStringLiteral("bad"), report.invalid},
                                 {QStringLiteral("badRows"), rows},
                                 {QStringLiteral("rules"), rules}});
    print(QStringLiteral("%1: %2, changed: %3, here already: %4, not readable: %5\n")
              .arg(arguments.import.writeEntries ? QStringLiteral("added") : QStringLiteral("to add"))
              .arg(report.added)
              .arg(report.changed)
              .arg(report.duplicates)
              .arg(report.invalid));
    if (!rules.isEmpty())
        print(QStringLiteral("read by: %1\n").arg(rules));
}

ExitCode importEntries(const Arguments &arguments, const ProfilePaths &folder, AccountId account)
{
    const ImportReport report =
        importFile(folder, account, arguments.import, [](const ImportReport &, double) { return true; });
    if (report.importedCount() > 0 && arguments.import.writeEntries)
        notifyInstance(folder, InstanceMessage::DataChanged);
    const auto error = report.error ? report.error : openQuestion(report);
    if (!error || report.importedCount() > 0)
        tell(report, arguments);
    if (error)
        return fail(*error);
    return report.invalid > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

ExitCode exportAll(const Arguments &arguments, const ProfilePaths &folder, const Account &account)
{
    const auto count = exportEntries(folder, account.id, arguments.operands.first(), ExistingFile::Fail,
                                     [](qint64) { return true; });
    if (!count)
        return fail(count.error());
    if (arguments.json)
        print(QJsonObject{{QStringLiteral("exported"), *count}});
    else
        print(QStringLiteral("exported: %1\n").arg(*count));
    if (!arguments.json && !account.isLocalOnly() && !account.signedIn)
        print(QStringLiteral("what still waits here for %1 is removed by: %2\n")
                  .arg(toSingleLine(account.username),
                       cliCommandLine(folder, QStringLiteral("sign-out --discard"), arguments.account)));
    return ExitCode::Success;
}

} // namespace

void describeImport(QCommandLineParser &parser)
{
    const auto option = [&parser](const char *name, const QString &description, const char *value = nullptr) {
        parser.addOption(QCommandLineOption(
            QString::fromLatin1(name), QStringLiteral("import: ") + description, QString::fromLatin1(value)));
    };
    option("dry-run", QStringLiteral("only say what would be added, and by which rules the file is read."));
    option("add-known", QStringLiteral("add also what is here already."));
    option("encoding", listed(encodings) + QLatin1Char('.'), "NAME");
    option("separator", listed(separators) + QLatin1Char('.'), "NAME");
    option("decimal", listed(decimalPoints) + QLatin1Char('.'), "NAME");
    option("dates", listed(dateOrders) + QLatin1Char('.'), "ORDER");
    option("column",
           QStringLiteral("where %1 stand, such as value=2; 0 is nowhere. May be given several times.")
               .arg(listed(purposes)),
           "NAME=N");
}

QStringList importOptions()
{
    QStringList names = {QStringLiteral("category")};
    for (const char *name : {"dry-run", "add-known", "encoding", "separator", "decimal", "dates", "column"})
        names += QString::fromLatin1(name);
    return names;
}

Result<ImportRequest> readImport(const QCommandLineParser &parser)
{
    ImportRequest request;
    CsvFormat &rules = request.format;
    for (const auto &read : {readWord(parser, "encoding", encodings, rules.encoding),
                             readWord(parser, "separator", separators, rules.separator),
                             readWord(parser, "decimal", decimalPoints, rules.decimalPoint),
                             readWord(parser, "dates", dateOrders, rules.dateOrder)})
        if (!read)
            return read.error();
    for (const QString &column : parser.values(QStringLiteral("column")))
        TRY(readColumn(column, rules));
    rules.category = parser.value(QStringLiteral("category"));
    if (parser.isSet(QStringLiteral("category")) && !rules.column(ColumnRole::Category))
        rules.column(ColumnRole::Category) = noColumn;
    request.skipDuplicates = !parser.isSet(QStringLiteral("add-known"));
    request.writeEntries = !parser.isSet(QStringLiteral("dry-run"));
    return request;
}

bool isFileCommand(const QString &command)
{
    return command == QLatin1String("import") || command == QLatin1String("export");
}

ExitCode runFileCommand(const Arguments &arguments, const ProfilePaths &folder)
{
    const auto account = selectAccount(folder, arguments.account);
    if (!account)
        return fail(account.error());
    return arguments.command == QLatin1String("import") ? importEntries(arguments, folder, account->id)
                                                        : exportAll(arguments, folder, *account);
}

} // namespace daybook
