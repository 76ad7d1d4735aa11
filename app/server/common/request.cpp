#include "app/server/common/request.h"

namespace daybook::server {

QList<QByteArray> ServerRequest::headerValues(const char *name) const
{
    QList<QByteArray> values;
    for (const auto &[lineName, value] : headers) {
        if (lineName.compare(name, Qt::CaseInsensitive) == 0)
            values.append(value.trimmed());
    }
    return values;
}

} // namespace daybook::server
