#include "app/server/phone/serverentries.h"

#include "app/server/phone/storedmembers.h"

#include <DaybookSync/FieldsJson>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// Most scans end after a few rows, so the pages start small and grow.
constexpr int firstPageSize = 16;
constexpr int maxPageSize = 2048;

SeriesRange seriesRangeOf(const RecordId &trackerId, const DateRange &dates)
{
    SeriesRange range{entryCollection().name, trackerId.toString()};
    // A date without a time has the highest sort key of that date.
    if (dates.from.isValid())
        range.minSortKey = EntryTime(dates.from.addDays(-1)).sortKey() + 1;
    if (dates.to.isValid())
        range.maxSortKey = EntryTime(dates.to).sortKey();
    return range;
}

Result<QList<Entry>> decodeEntries(const std::vector<SeriesRow> &rows)
{
    QList<Entry> entries;
    for (const SeriesRow &row : rows) {
        TRY_ASSIGN(const Fields fields, decodeFields(entryCollection(), row.fields));
        entries.append({row.id, EntryFields::from(fields)});
    }
    return entries;
}

/// Decodes the rows of the pages that a function returns, until it returns an empty page.
class PagedRows final : public EntryRows
{
public:
    using PageReader = std::function<std::vector<SeriesRow>()>;

    PagedRows(PageReader nextPage, const QStringList &names)
        : m_nextPage(std::move(nextPage)),

          m_values(size_t(names.size()))
    {
        for (const QString &name : names)
            m_names.push_back(name.toStdString());
    }

    Result<bool> next() override
    {
        if (++m_index >= m_page.size()) {
            m_page = m_nextPage();
            m_index = 0;
        }
        if (m_page.empty())
            return false;
        const StoredMembers members(m_page[m_index].fields);
        TRY_ASSIGN(m_recordedAt, members.recordedAt());
        for (size_t i = 0; const std::string &name : m_names)
            m_values[i++] = name == "note" ? FieldValue() : members.value(name);
        return true;
    }

    qint64 key() const override { return m_page[m_index].changeNumber; }
    RecordId id() const override { return m_page[m_index].id; }
    EntryTime recordedAt() const override { return m_recordedAt; }
    const FieldValue &value(int index) const override { return m_values[size_t(index)]; }

private:
    PageReader m_nextPage;
    std::vector<std::string> m_names;
    std::vector<SeriesRow> m_page;
    size_t m_index = 0;
    EntryTime m_recordedAt;
    std::vector<FieldValue> m_values;
};

} // namespace

EntrySource::Rows ServerEntries::rows(const RecordId &trackerId, const DateRange &dates, Qt::SortOrder order,
                                      const QStringList &fields) const
{
    const auto nextPage = [series = m_context.series, range = seriesRangeOf(trackerId, dates), order,
                           size = firstPageSize]() mutable {
        if (range.isEmpty())
            return std::vector<SeriesRow>();
        return series->takePage(range, order, std::exchange(size, std::min(2 * size, maxPageSize)));
    };
    return std::unique_ptr<EntryRows>(std::make_unique<PagedRows>(nextPage, fields));
}

EntrySource::Rows ServerEntries::rowsAt(const QList<qint64> &keys, const QStringList &fields) const
{
    std::vector<SeriesRow> page;
    for (const qint64 key : keys) {
        std::optional<SeriesRow> row = m_context.series->find(key);
        if (!row)
            return Error{ErrorKind::NotFound, u"an entry has changed while it was read"_s};
        page.push_back(*std::move(row));
    }
    const auto onlyPage = [page]() mutable { return std::exchange(page, {}); };
    return std::unique_ptr<EntryRows>(std::make_unique<PagedRows>(onlyPage, fields));
}

Result<QList<Entry>> ServerEntries::entries(const RecordId &trackerId, const DateRange &dates) const
{
    QList<Entry> all;
    for (SeriesRange range = seriesRangeOf(trackerId, dates); !range.isEmpty();) {
        TRY_ASSIGN(const QList<Entry> page,
                   decodeEntries(m_context.series->takePage(range, Qt::AscendingOrder, maxPageSize)));
        all += page;
    }
    return all;
}

Result<QList<Entry>> ServerEntries::ruleEntries(const RecordId &trackerId, const RecordId &ruleId) const
{
    if (!m_recurringEntries.contains(trackerId)) {
        TRY_ASSIGN(m_recurringEntries[trackerId],
                   decodeEntries(m_context.series->withTextField(entryCollection().name, trackerId.toString(),
                                                                 u"rule"_s)));
    }
    QList<Entry> found = m_recurringEntries.value(trackerId);
    found.removeIf([&ruleId](const Entry &entry) {
        return entry.fields.occurrence.value_or(Occurrence()).ruleId != ruleId;
    });
    return found;
}

Result<QSet<QString>> ServerEntries::rulePeriods(const RecordId &trackerId, const RecordId &ruleId) const
{
    TRY_ASSIGN(const QList<Entry> found, ruleEntries(trackerId, ruleId));
    QSet<QString> periods;
    for (const Entry &entry : found)
        periods += entry.fields.occurrence.value_or(Occurrence()).period;
    return periods;
}

Result<QSet<RecordId>> ServerEntries::unavailableIds(const QList<RecordId> &ids) const
{
    QSet<RecordId> existing;
    for (const RecordId &id : ids) {
        if (m_context.record(id))
            existing += id;
    }
    return existing;
}

} // namespace daybook::server
