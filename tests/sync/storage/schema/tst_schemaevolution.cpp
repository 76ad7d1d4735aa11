#include "sync/internal/protocol/recordmessages.h"
#include "tests/support/storefixture.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_schemaevolution {

using namespace Qt::StringLiterals;

/// Tests that a client never erases a field that it does not describe.
class TestSchemaEvolution : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { QCOMPARE(m_fixture->integrityViolations(), QString()); }

    void keepsUnknownField_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char *steps, const QStringList &expected) {
            QTest::newRow(steps) << QString::fromLatin1(steps) << expected;
        };
        row("edit", {u"2 a"_s});
        row("edit edit", {u"3 a"_s});
        row("relabel edit", {u"2 b"_s});
        row("unlabel edit", {u"2 -"_s});
        row("edit relabel pull edit", {u"3 b"_s});
        row("open relabel pull save", {u"2 b"_s});
        row("relabel change edit push mine", {u"2 b"_s});
        row("unlabel change edit push mine", {u"2 -"_s});
        row("relabel change edit push theirs", {u"9 b"_s});
        row("relabel change edit push both", {u"2 a"_s, u"9 b"_s});
        row("relabel change edit push resend", {u"2 b"_s});
        row("change edit push relabel pull mine", {u"2 b"_s});
        row("relabel delete push theirs", {u"1 b"_s});
        row("remote-delete edit push mine", {u"2 a"_s});
        row("edit push undo", {u"1 a"_s});
        row("edit push relabel pull undo", {u"1 b"_s});
        row("edit push relabel undo push redo", {u"2 b"_s});
        row("delete undo edit", {u"2 a"_s});
        row("edit delete undelete", {u"2 a"_s});
        row("delete push undo", {u"1 a"_s});
        row("edit lose relabel discard", {u"1 b"_s});
    }
    /// The client does not describe `label`.
    void keepsUnknownField()
    {
        start(olderEntryAndTaskSchema());
        pull(m_server);
        playRow();
    }

private:
    void start(const Schema &schema)
    {
        m_fixture = std::make_unique<StoreFixture>(schema);
        m_id = RecordId::random(m_fixture->random);
        m_server = {{m_id, makeServerState(1, withField(fieldsWith(1), "label", u"a"_s))}};
        m_responses.clear();
        m_value = 1;
    }

    /// Plays the steps and syncs. Expects "value label" of each entry on both the client and the
    /// server.
    void playRow()
    {
        QFETCH(const QString, steps);
        for (const QString &step : steps.split(u' ') + QStringList{u"push"_s, u"pull"_s}) {
            if (!playUserStep(step) && !playSyncStep(step))
                qFatal("unknown step %ls", qUtf16Printable(step));
            QCOMPARE(m_fixture->integrityViolations(), QString());
        }
        QStringList entries;
        for (const Record &record : unwrap(m_fixture->store->records(u"entries"_s))) {
            QCOMPARE(record.sync.state, SyncState::Synced);
            QCOMPARE(record.fields, m_server.value(record.id).fields);
            const auto label = record.fields.get<QString>(u"label"_s);
            entries.append(storedValue(record.fields).toString() + u' ' + (label.isEmpty() ? u"-"_s : label));
        }
        entries.sort();
        QTEST(entries, "expected");
    }

    /// Passes only described fields to the store, like an application with a typed view of its records.
    bool playUserStep(const QString &step)
    {
        RecordStore &store = *m_fixture->store;
        if (step == u"open" || step == u"edit")
            m_opened = unwrap(store.record(m_id));
        if (step == u"edit" || step == u"save")
            save("values", encodeEntryValues(fieldsWith(++m_value).values));
        else if (step == u"delete")
            unwrap(store.remove({m_id}));
        else if (step == u"undelete")
            unwrap(store.undoDeletion(m_id));
        else if (step == u"undo")
            unwrap(store.undo());
        else if (step == u"redo")
            unwrap(store.redo());
        else if (step == u"discard")
            unwrap(store.discardChange(m_id));
        else if (step == u"resend")
            unwrap(store.sendAsNew(m_id));
        else if (step == u"mine" || step == u"theirs" || step == u"both")
            resolveConflict(step);
        else
            return step == u"open";
        return true;
    }

    /// - `relabel`, `unlabel`, `change` and `remote-delete` are changes by another device.
    /// - `lose` executes the next operation on the server and loses the response.
    bool playSyncStep(const QString &step)
    {
        SyncStore &syncStore = *m_fixture->syncStore;
        ServerState &state = m_server[m_id];
        if (step == u"relabel" || step == u"unlabel") {
            state = makeServerState(
                state.version + 1, withField(state.fields, "label", step == u"relabel" ? u"b"_s : QString()));
        } else if (step == u"change") {
            state = makeServerState(state.version + 1, withField(state.fields, "values",
                                                                 encodeEntryValues(fieldsWith(9).values)));
        } else if (step == u"remote-delete") {
            state = makeServerState(state.version + 1, {}, true);
        } else if (step == u"lose") {
            const Lease lease = m_fixture->lease();
            execute(lease.operation);
            unwrap(syncStore.recordRetry(lease, attemptOutcome(AttemptResult::Unknown, clientcode::noReply),
                                         {}));
        } else if (step == u"push") {
            push();
        } else if (step == u"pull") {
            pull(m_server);
        } else {
            return false;
        }
        return true;
    }

    const Collection &collection() const { return m_fixture->schema.collections.first(); }
    Fields described(const Fields &fields) const { return collection().withUnknownFields(fields, {}); }

    void save(const char *name, const FieldValue &value)
    {
        const Fields base = described(m_opened.fields);
        unwrap(m_fixture->records().update(
            {m_id, base, m_opened.server->version, withField(base, name, value)}));
    }

    void resolveConflict(const QString &step)
    {
        const RecordConflict conflict = findConflict(unwrap(m_fixture->store->details(m_id))).value();
        unwrap(m_fixture->store->resolveConflict(
            {m_id, conflict.serverVersion,
             described((step == u"mine" ? conflict.local : conflict.remote).value()),
             step == u"both" ? std::optional(described(conflict.local.value())) : std::nullopt}));
    }

    /// Applies the request body of \p operation like the server. Returns no value if a precondition fails.
    std::optional<ServerState> execute(const Operation &operation)
    {
        if (m_responses.contains(operation.id))
            return m_responses.value(operation.id);
        ServerState &state = m_server[operation.recordId];
        const bool isDeletion = operation.type == OperationType::Delete;
        const RecordRequest request =
            isDeletion ? RecordRequest()
                       : *decodeRecordRequest(collection(), operation.type, operation.payload);
        if (operation.baseVersion.value_or(0) != state.version)
            return {};
        state = makeServerState(state.version + 1, request.fields, isDeletion);
        return m_responses[operation.id] = state;
    }

    void push()
    {
        SyncStore &syncStore = *m_fixture->syncStore;
        for (int round = 0; round < 10; ++round) {
            for (const Lease &lease : unwrap(syncStore.lease(2, AttemptTrigger::Start)).leases) {
                if (const auto state = execute(lease.operation))
                    m_fixture->acknowledge(lease, *state);
                else
                    unwrap(syncStore.recordConflict(lease, attemptOutcome(AttemptResult::Conflict),
                                                    m_server.value(lease.operation.recordId)));
            }
        }
    }

    void pull(const QHash<RecordId, ServerState> &states)
    {
        QList<RemoteRecord> page;
        for (const auto &[id, state] : states.asKeyValueRange())
            page.append({collection(), id, state});
        SyncStore &syncStore = *m_fixture->syncStore;
        unwrap(syncStore.applyChanges(unwrap(syncStore.pullPosition()), page, u"next"_s, true));
    }

    std::unique_ptr<StoreFixture> m_fixture;
    RecordId m_id;
    Record m_opened; ///< the record when the editor was opened
    qint64 m_value = 1;
    QHash<RecordId, ServerState> m_server;
    QHash<OperationId, ServerState> m_responses;
};

DAYBOOK_TEST(TestSchemaEvolution)

} // namespace daybook::tst_schemaevolution

#include "tst_schemaevolution.moc"
