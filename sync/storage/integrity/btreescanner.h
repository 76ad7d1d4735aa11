#pragma once

#include "sync/core/result.h"

#include <QFile>
#include <QVariant>

#include <functional>

namespace daybook {

/// The page size of every client database in bytes, which is SQLite's default.
inline constexpr qsizetype databasePageSize = 4096;

/// Extracts table rows from the leaf pages of a damaged SQLite file without following its b-trees.
///
/// See https://www.sqlite.org/fileformat2.html for the format.
class BTreeScanner
{
public:
    /// Opens \p path and keeps it open, because closing a file releases all POSIX locks that the process
    /// holds on it.
    explicit BTreeScanner(const QString &path);

    /// Calls \p callback for each intact row. An INTEGER PRIMARY KEY column is null; its value is the row id.
    /// Fails if a page cannot be read.
    Result<void> scan(const std::function<void(qint64 rowId, const QVariantList &columns)> &callback);

private:
    QByteArray readPage(qint64 number);
    QByteArray readPayload(const QByteArray &page, qsizetype offset, qint64 size);

    QFile m_file;
    Result<void> m_ioStatus;
};

} // namespace daybook
