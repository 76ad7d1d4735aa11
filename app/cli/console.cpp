#include "app/cli/console.h"

#include "app/platform/terminal.h"
#include "sync/internal/text.h"

#include <QJsonDocument>

#include <cstdio>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QString serializeJson(const QJsonObject &object, QJsonDocument::JsonFormat format)
{
    return escapeControlCharacters(QString::fromUtf8(QJsonDocument(object).toJson(format)),
                                   EscapeStyle::Json);
}

/// Capitalizes \p message, unless it starts with a URL, and ends it with a period.
QString toSentence(const QString &message)
{
    QString sentence = toSingleLine(message);
    if (!sentence.isEmpty() && !sentence.startsWith("http"_L1))
        sentence[0] = sentence[0].toUpper();
    return sentence.endsWith(u'.') || sentence.endsWith(u'?') ? sentence : sentence + u'.';
}

/// Adapts the messages of the sync library, which does not know the application, its commands or its entries.
QString withDaybookTerms(QString message)
{
    static constexpr std::pair<QLatin1StringView, QLatin1StringView> phrases[] = {
        {"the database is damaged ("_L1,
         "the database is damaged; run daybook-cli rescue to recover the readable data ("_L1},
        {"back, or recover it"_L1, "back, or run daybook-cli rescue"_L1},
        {"version of the application"_L1, "version of Daybook"_L1},
        {"The records in the file"_L1, "The entries in the file"_L1}};
    for (const auto &[general, specific] : phrases)
        message.replace(general, specific);
    if (const auto subject = "the record "_L1; message.startsWith(subject))
        message.replace(0, subject.size(), u"the entry "_s);
    return message;
}

ExitCode exitCodeFor(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::InvalidArgument: return ExitCode::Usage;
    case ErrorKind::Credentials: return ExitCode::SignInRequired;
    case ErrorKind::StoreCorrupt: return ExitCode::CorruptDatabase;
    default: return ExitCode::Failure;
    }
}

} // namespace

ExitCode Console::printResult(const QJsonObject &json, const QString &text)
{
    print(m_isJson ? serializeJson(json, QJsonDocument::Indented) : text);
    return ExitCode::Success;
}

void Console::printEvent(const QJsonObject &json, const QString &text)
{
    print(m_isJson ? serializeJson(json, QJsonDocument::Compact) + u'\n' : text);
}

void Console::print(const QString &text)
{
    clearProgress();
    writeText(stdout, escapeControlCharacters(text));
}

void Console::writeData(const QByteArray &data)
{
    if (isTerminal(stdout))
        print(QString::fromUtf8(data).replace("\r\n"_L1, "\n"_L1));
    else // checkStandardOutputAtExit() reports a failed write.
        std::fwrite(data.constData(), 1, static_cast<std::size_t>(data.size()), stdout);
}

void Console::printDiagnostic(const QString &text)
{
    clearProgress();
    writeText(stderr, escapeControlCharacters(text));
}

void Console::printHint(const QString &text)
{
    if (!m_isJson && isTerminal(stdout))
        printDiagnostic(text + u'\n');
}

bool Console::canAsk() const { return !m_isJson && isTerminal(stdin) && isTerminal(stderr); }

QString Console::ask(const QString &question)
{
    printDiagnostic(toSingleLine(question) + u' ');
    return readAnswer();
}

bool Console::confirm(const QString &question)
{
    for (;;) {
        const QString answer = ask(question + " [y/N]"_L1).toLower();
        if (u"no"_s.startsWith(answer))
            return false;
        if (u"yes"_s.startsWith(answer))
            return true;
    }
}

void Console::printWarning(const QString &message)
{
    printMessage(u"warning"_s, {}, u"warning: "_s, message);
}

ExitCode Console::printError(const Error &error, std::optional<ExitCode> exitCode)
{
    const ExitCode code = exitCode.value_or(exitCodeFor(error.kind));
    printMessage(u"error"_s, {{u"code"_s, error.code}, {u"exitCode"_s, static_cast<int>(code)}}, {},
                 error.detail);
    return code;
}

void Console::printMessage(const QString &jsonKey, QJsonObject json, const QString &prefix,
                           const QString &message)
{
    const QString sentence = toSentence(withDaybookTerms(message));
    json[u"message"_s] = sentence;
    if (m_isJson)
        printDiagnostic(serializeJson({{jsonKey, json}}, QJsonDocument::Compact) + u'\n');
    else
        printDiagnostic(u"daybook-cli: %1%2\n"_s.arg(prefix, sentence));
}

void Console::showProgress(const QString &text)
{
    if (text == m_progress || !isTerminal(stderr))
        return;
    // Spaces erase the rest of the previous text without requiring escape sequences.
    writeText(stderr, u'\r' + text.leftJustified(m_progress.size()) + u'\r');
    m_progress = text;
}

Progress Console::percentProgress(const QString &activity)
{
    return {[this, activity](const Progress::Value &value) {
        showProgress(u"%1: %2%"_s.arg(activity).arg(qRound(value.fraction * 100)));
    }};
}

void Console::clearProgress() { showProgress({}); }

} // namespace daybook
