#pragma once

#include "sync/core/inspection/httpexchange.h"
#include "sync/widgets/inspectormodel.h"

namespace daybook {

/// Lists requests with their status, duration and injected faults, oldest first.
class TrafficModel final : public InspectorModel
{
    Q_OBJECT

public:
    enum ColumnIndex { TimeColumn, RequestColumn, KeyColumn, StatusColumn, DurationColumn, FaultColumn };

    explicit TrafficModel(QObject *parent = nullptr);

    void setExchanges(const QList<HttpExchange> &exchanges);
    /// Lists only the requests whose method, resource, keys, status and faults contain each word of \p text.
    void setFilter(const QString &text);
    const HttpExchange &exchangeAt(int row) const { return m_exchanges.at(row); }
    /// Returns the headers and the formatted bodies in \p row. Long bodies are shortened.
    QString detailsText(int row) const;

    bool isRelated(int row) const override;

protected:
    QVariant cell(int row, int column, int role) const override;

private:
    QList<HttpExchange> m_allExchanges;
    QList<HttpExchange> m_exchanges; ///< the rows
    QStringList m_filterWords;
};

} // namespace daybook
