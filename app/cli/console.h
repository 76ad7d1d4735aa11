#pragma once

#include <DaybookSync/Progress>
#include <DaybookSync/Result>

#include <QJsonObject>

#include <optional>

namespace daybook {

/// The exit status of daybook-cli. Scripts depend on these numbers.
enum class ExitCode {
    Success = 0,
    Failure = 1,
    Usage = 2,          ///< the command line is invalid, or a file cannot be read or written
    ChangesPending = 3, ///< a sync ended before all changes were acknowledged
    NeedsAttention = 4, ///< changes were rejected or are in conflict, or an import has invalid rows
    SignInRequired = 5,
    CorruptDatabase = 6,
};

/// Writes results to standard output, and errors, warnings and progress to standard error.
///
/// Control characters other than line feeds are escaped. Pass fields from entries, files or the server
/// through toSingleLine() before including them in text.
class Console
{
public:
    Console() = default;
    ~Console() { clearProgress(); }
    Q_DISABLE_COPY_MOVE(Console)

    bool isJson() const { return m_isJson; }
    void setJson(bool isJson) { m_isJson = isJson; }

    /// Prints \p json in JSON mode, and \p text otherwise. Returns Success.
    ExitCode printResult(const QJsonObject &json, const QString &text);
    /// Works like printResult() for one event of a stream: prints \p json on a single line.
    void printEvent(const QJsonObject &json, const QString &text);
    /// Writes \p text to standard output in either mode.
    void print(const QString &text);
    /// Writes \p data to standard output unchanged, unless standard output is a terminal.
    void writeData(const QByteArray &data);

    /// Writes \p text to standard error in either mode.
    void printDiagnostic(const QString &text);
    /// Writes the line \p text to standard error, but only on a terminal and without `--json`.
    void printHint(const QString &text);
    void printWarning(const QString &message);
    /// Prints \p error and returns \p exitCode, which by default depends on the kind of the error.
    ExitCode printError(const Error &error, std::optional<ExitCode> exitCode = {});

    /// Returns true if a user can answer a question: the input and the errors use a terminal, without
    /// `--json`.
    bool canAsk() const;
    QString ask(const QString &question); ///< returns the next line of the input
    /// Asks \p question until the user answers. Returns false for no, an empty line and the end of the input.
    bool confirm(const QString &question);

    /// Shows \p text until the next output replaces it. Does nothing unless standard error is a terminal.
    void showProgress(const QString &text);
    /// Returns an object that calls showProgress() with \p activity and a percentage.
    Progress percentProgress(const QString &activity);

private:
    void clearProgress();
    void printMessage(const QString &jsonKey, QJsonObject json, const QString &prefix,
                      const QString &message);

    bool m_isJson = false;
    QString m_progress; ///< the text that is currently shown
};

} // namespace daybook
