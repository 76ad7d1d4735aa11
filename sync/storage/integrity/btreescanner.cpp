#include "sync/storage/integrity/btreescanner.h"

#include "sync/storage/sql/sqlerror.h"
#include "sync/storage/sql/statement.h"

#include <QtEndian>

#include <bit>
#include <optional>

namespace daybook {

namespace {

constexpr qsizetype databaseHeaderSize = 100;
constexpr char tableLeafPageType = 0x0d;
/// Payload sizes from "Cell Payload Overflow Pages" in the file format. Each overflow page starts with the
/// number of the next page.
constexpr qint64 maxLocalPayload = databasePageSize - 35;
constexpr qint64 minLocalPayload = (databasePageSize - 12) * 32 / 255 - 23;
constexpr qint64 overflowPageCapacity = databasePageSize - 4;

/// Reads integers and bytes sequentially. Reading past the end yields zeros and sets isPastEnd().
class ByteReader
{
public:
    ByteReader(const QByteArray &bytes, qsizetype offset) : m_bytes(bytes), m_position(offset) {}

    qsizetype position() const { return m_position; }
    bool isPastEnd() const { return m_position > m_bytes.size(); }

    quint64 readBigEndian(int size)
    {
        quint64 number = 0;
        for (int i = 0; i < size; ++i)
            number = number << 8 | readByte();
        return number;
    }
    qint64 readSignedBigEndian(int size)
    {
        const int unused = 64 - 8 * size;
        return static_cast<qint64>(readBigEndian(size) << unused) >> unused;
    }
    /// Reads an SQLite varint: up to eight bytes with 7 bits each, then one byte with 8 bits.
    qint64 readVarint()
    {
        quint64 number = 0;
        for (int i = 0; i < 8; ++i) {
            const quint8 byte = readByte();
            number = number << 7 | (byte & 0x7fU);
            if (byte < 0x80)
                return static_cast<qint64>(number);
        }
        return static_cast<qint64>(number << 8 | readByte());
    }
    QByteArray readBytes(qint64 size)
    {
        const QByteArray data =
            size <= m_bytes.size() - m_position ? m_bytes.mid(m_position, size) : QByteArray();
        m_position = std::max(m_position, m_position + size);
        return data;
    }

private:
    quint8 readByte()
    {
        const qsizetype offset = m_position++;
        return offset < m_bytes.size() ? static_cast<quint8>(m_bytes[offset]) : 0;
    }

    const QByteArray &m_bytes;
    qsizetype m_position;
};

QVariant readColumn(ByteReader &reader, qint64 type)
{
    constexpr std::array sizes = {0, 1, 2, 3, 4, 6, 8};
    if (type == 0)
        return {};
    if (type < 7)
        return reader.readSignedBigEndian(sizes.at(static_cast<size_t>(type)));
    if (type == 7)
        return std::bit_cast<double>(reader.readBigEndian(8));
    if (type == 8 || type == 9)
        return type - 8;
    if (type % 2 == 0)
        return toColumn(reader.readBytes((type - 12) / 2));
    return toColumn(QString::fromUtf8(reader.readBytes((type - 13) / 2)));
}

std::optional<QVariantList> readRecord(const QByteArray &record)
{
    ByteReader types(record, 0);
    const qint64 header = types.readVarint();
    if (header < 1 || header > record.size())
        return std::nullopt;
    ByteReader values(record, header);
    QVariantList columns;
    while (types.position() < header) {
        const qint64 type = types.readVarint();
        if (type < 0 || type == 10 || type == 11) // 10 and 11 are reserved.
            return std::nullopt;
        columns += readColumn(values, type);
        if (values.isPastEnd())
            return std::nullopt;
    }
    return columns;
}

} // namespace

BTreeScanner::BTreeScanner(const QString &path) : m_file(path)
{
    if (!m_file.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        m_ioStatus = fileAccessError(m_file.errorString(), 0);
}

QByteArray BTreeScanner::readPage(qint64 number)
{
    if (number > m_file.size() / databasePageSize)
        return {};
    const QByteArray page =
        m_file.seek((number - 1) * databasePageSize) ? m_file.read(databasePageSize) : QByteArray();
    if (page.size() < databasePageSize)
        m_ioStatus = fileAccessError(m_file.errorString(), 0);
    return page;
}

/// Returns fewer than \p size bytes if the payload is incomplete.
QByteArray BTreeScanner::readPayload(const QByteArray &page, qsizetype offset, qint64 size)
{
    if (size <= maxLocalPayload)
        return page.mid(offset, size);
    const qint64 localSize = minLocalPayload + (size - minLocalPayload) % overflowPageCapacity;
    QByteArray data = page.mid(offset, localSize <= maxLocalPayload ? localSize : minLocalPayload);
    qint64 overflowPage = qint64(ByteReader(page, offset + data.size()).readBigEndian(4));
    while (overflowPage > 0 && data.size() < size) {
        const QByteArray overflow = this->readPage(overflowPage);
        if (overflow.size() < databasePageSize)
            return {};
        overflowPage = qint64(ByteReader(overflow, 0).readBigEndian(4));
        data += overflow.mid(4, size - data.size());
    }
    return data;
}

Result<void> BTreeScanner::scan(const std::function<void(qint64, const QVariantList &)> &callback)
{
    for (qint64 number = 1; m_ioStatus && number <= m_file.size() / databasePageSize; ++number) {
        const QByteArray page = this->readPage(number);
        const qsizetype start = number == 1 ? databaseHeaderSize : 0;
        if (page.size() < databasePageSize || page[start] != tableLeafPageType)
            continue;
        const auto cells = qsizetype(ByteReader(page, start + 3).readBigEndian(2));
        for (qsizetype cell = 0; cell < cells && start + 8 + 2 * cell < databasePageSize; ++cell) {
            ByteReader reader(page, qsizetype(ByteReader(page, start + 8 + 2 * cell).readBigEndian(2)));
            const qint64 size = reader.readVarint();
            const qint64 rowId = reader.readVarint();
            if (size < 1 || size > m_file.size())
                continue;
            const QByteArray record = readPayload(page, reader.position(), size);
            if (record.size() == size)
                if (const auto columns = readRecord(record))
                    callback(rowId, *columns);
        }
    }
    return m_ioStatus;
}

} // namespace daybook
