#include "app/server/common/responsebudget.h"

#include "sync/internal/protocol/jsonreader.h"

namespace daybook::server {
namespace {

constexpr qsizetype budgetBytes = 980'000;
constexpr qsizetype budgetValues = maximumJsonValues - 3000;
// Upper bounds for the IDs, timestamps and headers that accompany the JSON of an element.
constexpr qsizetype elementOverheadBytes = 500;
constexpr qsizetype elementOverheadValues = 12;

/// Returns an upper bound for the number of values in \p json. Each value except the root follows a comma or
/// is the first in its array or object.
qsizetype maxJsonValueCount(const QByteArray &json)
{
    qsizetype count = 1;
    bool isInString = false;
    for (qsizetype i = 0; i < json.size(); ++i) {
        const char c = json[i];
        if (c == '\\')
            ++i;
        else if (c == '"')
            isInString = !isInString;
        else if (!isInString && (c == ',' || c == '[' || c == '{'))
            ++count;
    }
    return count;
}

} // namespace

void ResponseBudget::add(const QByteArray &json)
{
    m_bytes += json.size() + elementOverheadBytes;
    m_values += maxJsonValueCount(json) + elementOverheadValues;
}

bool ResponseBudget::isExhausted(qsizetype nextBytes) const
{
    return m_bytes + nextBytes > budgetBytes || m_values > budgetValues;
}

} // namespace daybook::server
