#include "sync/store/integrity/btreescanner.h"

#include "sync/sql/statement.h"

#include <QtEndian>

#include <optional>

namespace daybook {

namespace {

constexpr qsizetype firstPageHeader = 100;
constexpr char tableLeaf = 0x0d;
/// What a cell has of a longer payload stays on its page; the rest follows on pages that begin with the
/// number of the next one.
constexpr qint64 mostOnPage = databasePageSize - 35;
constexpr qint64 leastOnPage = (databasePageSize - 12) * 32 / 255 - 23;
constexpr qint64 onNextPage = databasePageSize - 4;

/// Reads numbers one after the other, and nothing beyond the end.
class Cursor
{
public:
    Cursor(const QByteArray &bytes, qsizetype at) : m_bytes(bytes), m_at(at) {}

    qsizetype at() const { return m_at; }
    bool isBeyond() const { return m_at > m_bytes.size(); }

    quint64 big(int size)
    {
        quint64 number = 0;
        for (int i = 0; i < size; ++i)
            number = number << 8 | next();
        return number;
    }
    qint64 signedBig(int size)
    {
        const int unused = 64 - 8 * size;
        return static_cast<qint64>(big(size) << unused) >> unused;
    }
    /// Seven bits a byte, eight of the ninth.
    qint64 variable()
    {
        quint64 number = 0;
        for (int i = 0; i < 8; ++i) {
            const quint8 byte = next();
            number = number << 7 | (byte & 0x7fU);
            if (byte < 0x80)
                return static_cast<qint64>(number);
        }
        return static_cast<qint64>(number << 8 | next());
    }
    QByteArray bytes(qint64 size)
    {
        const QByteArray some = size <= m_bytes.size() - m_at ? m_bytes.mid(m_at, size) : QByteArray();
        m_at = std::max(m_at, m_at + size);
        return some;
    }

private:
    quint8 next()
    {
        const qsizetype at = m_at++;
        return at < m_bytes.size() ? static_cast<quint8>(m_bytes[at]) : 0;
    }

    const QByteArray &m_bytes;
    qsizetype m_at;
};

QVariant readColumn(Cursor &cursor, qint64 type)
{
    constexpr std::array sizes = {0, 1, 2, 3, 4, 6, 8};
    if (type == 0)
        return {};
    if (type < 7)
        return cursor.signedBig(sizes.at(static_cast<size_t>(type)));
    if (type == 8 || type == 9)
        return type - 8;
    if (type % 2 == 0)
        return toColumn(cursor.bytes((type - 12) / 2));
    return toColumn(QString::fromUtf8(cursor.bytes((type - 13) / 2)));
}

std::optional<QVariantList> readRecord(const QByteArray &record)
{
    Cursor types(record, 0);
    const qint64 header = types.variable();
    if (header < 1 || header > record.size())
        return std::nullopt;
    Cursor values(record, header);
    QVariantList columns;
    while (types.at() < header) {
        const qint64 type = types.variable();
        if (type < 0 || type == 7 || type == 10 || type == 11) // no store has any of these
            return std::nullopt;
        columns += readColumn(values, type);
        if (values.isBeyond())
            return std::nullopt;
    }
    return columns;
}

} // namespace

LeafPages::LeafPages(const QString &path) : m_file(path)
{
    if (!m_file.open(QIODevice::ReadOnly))
        qWarning("%ls cannot be read", qUtf16Printable(path));
}

QByteArray LeafPages::page(qint64 number)
{
    return m_file.seek((number - 1) * databasePageSize) ? m_file.read(databasePageSize) : QByteArray();
}

/// Empty where a part of it is missing.
QByteArray LeafPages::payload(const QByteArray &page, qsizetype at, qint64 size)
{
    if (size <= mostOnPage)
        return page.mid(at, size);
    const qint64 fitting = leastOnPage + (size - leastOnPage) % onNextPage;
    QByteArray all = page.mid(at, fitting <= mostOnPage ? fitting : leastOnPage);
    qint64 next = qint64(Cursor(page, at + all.size()).big(4));
    while (next > 0 && all.size() < size) {
        const QByteArray more = this->page(next);
        if (more.size() < databasePageSize)
            return {};
        next = qint64(Cursor(more, 0).big(4));
        all += more.mid(4, size - all.size());
    }
    return all;
}

void LeafPages::read(const std::function<void(qint64, const QVariantList &)> &take)
{
    for (qint64 number = 1; number <= m_file.size() / databasePageSize; ++number) {
        const QByteArray page = this->page(number);
        const qsizetype start = number == 1 ? firstPageHeader : 0;
        if (page.size() < databasePageSize || page[start] != tableLeaf)
            continue;
        const auto cells = qsizetype(Cursor(page, start + 3).big(2));
        for (qsizetype cell = 0; cell < cells && start + 8 + 2 * cell < databasePageSize; ++cell) {
            Cursor cursor(page, qsizetype(Cursor(page, start + 8 + 2 * cell).big(2)));
            const qint64 size = cursor.variable();
            const qint64 row = cursor.variable();
            if (size < 1 || size > m_file.size())
                continue;
            const QByteArray record = payload(page, cursor.at(), size);
            if (record.size() == size)
                if (const auto columns = readRecord(record))
                    take(row, *columns);
        }
    }
}

} // namespace daybook
