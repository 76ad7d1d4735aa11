#pragma once

#include "sync/storage/tables/storecontext.h"
#include "tests/support/storefixture.h"

namespace daybook {

/// A RecordReader with its own connection, whose query plans a test can inspect.
class InspectedReader final : public RecordReader
{
public:
    explicit InspectedReader(const DatabaseHandle &database)
        : m_context(unwrap(StoreContext::open(database))),
          m_initialStatements(m_context->connection->preparedStatements())
    {
        setContext(*m_context);
    }

    /// Returns the plan of each statement that the queries have used, by its SQL.
    QMap<QString, QString> queryPlans() const
    {
        QMap<QString, QString> plans;
        for (const QString &sql : m_context->connection->preparedStatements()) {
            if (!m_initialStatements.contains(sql))
                plans[sql] = queryPlan(*m_context->connection, sql).join(u'\n');
        }
        return plans;
    }

private:
    std::unique_ptr<StoreContext> m_context;
    QStringList m_initialStatements;
};

} // namespace daybook
