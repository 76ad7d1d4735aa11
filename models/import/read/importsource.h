#pragma once

#include "models/import/read/table.h"
#include "models/import/types/importtypes.h"

#include <DaybookSync/Progress>

#include <QCoreApplication>

class QIODevice;

namespace daybook {

/// The tables of one file.
struct ImportSource
{
    Q_DECLARE_TR_FUNCTIONS(ImportSource)

public:
    QList<Table> tables;
    QList<SkippedRow> otherRows; ///< titles, comments and summaries outside the tables
    QStringList notices;
    CsvFormat chosenFormat;              ///< the encoding and the separator that read() has received
    CsvFormat format;                    ///< the encoding and the separator of the first text file
    std::optional<bool> textStartsTable; ///< as read() has received it
    std::optional<ImportQuestion> question;
    bool hasSeveralParts = false; ///< the line numbers of the tables refer to different files or sheets
    std::shared_ptr<const ImportSource> inVersion3; ///< set if Daybook 3.0 reads the file differently
    bool hasGuessedEncoding = false; ///< Daybook 3.0 may also have used the right encoding for `inVersion3`

    /// Reads \p device, which must be open and seekable, in any thread. The content determines the format;
    /// see "Formats" in import.md. \p path is the path of \p device, or empty if it is not a file.
    ///
    /// Uses the encoding, the separator and the tables of \p options. Fails with Canceled, or with an
    /// importFileError() if the file is damaged, unsafe or in another format.
    static Result<ImportSource> read(QIODevice &device, const QString &path, const ImportOptions &options,
                                     const Progress &progress);
    /// Returns true if read() with \p options would yield nothing that this object lacks.
    bool suits(const ImportOptions &options) const;
    bool asksForEncoding() const { return question && question->topic == ImportQuestion::Topic::Encoding; }
};

/// Returns true if \p choices, such as ImportOptions::tables, has the number or the name of a table.
bool namesTable(const QStringList &choices, qsizetype index, const QString &name);

} // namespace daybook
