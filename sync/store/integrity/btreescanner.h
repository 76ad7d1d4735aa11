#pragma once

#include <QFile>
#include <QVariant>

#include <functional>

namespace daybook {

/// The page size of every Daybook database in bytes, which is SQLite's default.
inline constexpr qsizetype databasePageSize = 4096;

/// The rows of tables as the pages of an SQLite file hold them, found without whatever leads to them
/// (https://www.sqlite.org/fileformat2.html): what is left where that is damaged.
class BTreeScanner
{
public:
    /// The file stays open, since closing it would give up the locks that this process has on it.
    explicit BTreeScanner(const QString &path);

    /// Hands out each row that is whole: its number and its columns, of which the one that is the number is
    /// null.
    void scan(const std::function<void(qint64 rowId, const QVariantList &columns)> &callback);

private:
    QByteArray readPage(qint64 number);
    QByteArray readPayload(const QByteArray &page, qsizetype offset, qint64 size);

    QFile m_file;
};

} // namespace daybook
