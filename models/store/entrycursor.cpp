#include "models/store/entrycursor.h"

namespace daybook {

namespace {

constexpr qsizetype entriesPerPage = 500;

} // namespace

Result<std::unique_ptr<EntryCursor>> EntryCursor::open(const DatabaseHandle &database,
                                                       const ExportScope &scope, const Progress &progress)
{
    TRY_ASSIGN(auto reader, RecordReader::open(database));
    std::optional<QList<RecordId>> ids;
    if (scope.filter) {
        TRY_ASSIGN(ids, reader->ids(scope.filter->toQuery(scope.order), progress));
    } else if (!scope.isEverything()) {
        ids = scope.ids;
    }
    return std::unique_ptr<EntryCursor>(new EntryCursor(std::move(reader), std::move(ids)));
}

EntryCursor::EntryCursor(std::unique_ptr<RecordReader> reader, std::optional<QList<RecordId>> ids)
    : m_reader(std::move(reader)),
      m_ids(std::move(ids))
{
}

Result<QList<Record>> EntryCursor::next()
{
    QList<Record> page;
    TRY(m_ids ? readListedEntries(page) : readAllEntries(page));
    return page;
}

Result<qint64> EntryCursor::count() const
{
    return m_ids ? Result<qint64>(m_ids->size()) : m_reader->count(EntryFilter().toQuery({}));
}

void EntryCursor::rewind()
{
    m_rows.reset();
    m_nextIndex = 0;
}

Result<void> EntryCursor::readAllEntries(QList<Record> &page)
{
    if (!m_rows) {
        TRY_ASSIGN(m_rows, m_reader->cursor(EntryFilter().toQuery({.direction = Qt::AscendingOrder})));
    }
    page.reserve(entriesPerPage);
    while (page.size() < entriesPerPage) {
        TRY_ASSIGN(const bool hasRow, m_rows->next());
        if (!hasRow)
            break;
        TRY_ASSIGN(page.emplaceBack(), m_rows->record());
    }
    return {};
}

Result<void> EntryCursor::readListedEntries(QList<Record> &page)
{
    for (; m_nextIndex < m_ids->size() && page.isEmpty(); m_nextIndex += entriesPerPage) {
        TRY_ASSIGN(page,
                   m_reader->recordsById(entryCollection().name, m_ids->mid(m_nextIndex, entriesPerPage)));
        page.removeIf([](const Record &record) { return record.deleted; });
    }
    return {};
}

} // namespace daybook
