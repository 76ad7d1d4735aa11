#include "tests/support/files.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_descriptorchanges {

using namespace Qt::StringLiterals;

const Field title{.name = u"title"_s, .isRequired = true, .maximumCodePoints = 200};
const Field note{.name = u"note"_s};
const Field tags{.name = u"tags"_s, .type = Field::TextSet, .maximumCodePoints = 50};
const Field parentTask{.name = u"parent"_s, .type = Field::Reference, .target = u"tasks"_s};
const Field owner{.name = u"owner"_s};

Schema schemaWith(const QList<Field> &fields) { return {{{u"tasks"_s, fields}, {u"users"_s, {note}}}}; }

template<typename Member, typename Value>
Field changed(Field field, Member member, const Value &value)
{
    field.*member = value;
    return field;
}

/// Tests which changes to a released schema openDatabase() accepts.
class TestDescriptorChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_path = m_folder->filePath(u"tasks.sqlite"_s);
        const auto store = unwrap(open(schemaWith({title, note, tags, parentTask, owner})));
        m_user = unwrap(store->create(u"users"_s, {{u"note"_s, u"Ann"_s}}));
        unwrap(store->create(
            u"tasks"_s, {{u"title"_s, u"Tea"_s}, {u"note"_s, u"green"_s}, {u"owner"_s, m_user.toString()}}));
    }

    void refusesChangeThatHidesRecords_data()
    {
        QTest::addColumn<QList<Field>>("fields");
        QTest::addColumn<QString>("culprit");
        const auto row = [](const char *name, const QList<Field> &fields, const QString &culprit) {
            QTest::newRow(name) << fields << culprit;
        };
        row("new required field", {title, note, {.name = u"due"_s, .type = Field::Date, .isRequired = true}},
            u"due"_s);
        row("field becomes required", {title, changed(note, &Field::isRequired, true)}, u"note"_s);
        row("required field renamed", {changed(title, &Field::name, u"name"_s), note, owner}, u"title"_s);
        row("optional field renamed", {title, changed(note, &Field::name, u"remark"_s), owner}, u"note"_s);
        row("id text renamed to reference",
            {title, note, parentTask, {.name = u"user"_s, .type = Field::Reference, .target = u"users"_s}},
            u"owner"_s);
        row("lower limit", {changed(title, &Field::maximumCodePoints, 100)}, u"title"_s);
        row("lower limit of a set", {title, changed(tags, &Field::maximumCodePoints, 10)}, u"tags"_s);
        row("other target", {title, changed(parentTask, &Field::target, u"users"_s)}, u"parent"_s);
        row("text that is no id",
            {title, {.name = u"note"_s, .type = Field::Reference, .target = u"users"_s}}, u"note"_s);
        row("unknown target", {title, changed(parentTask, &Field::target, u"projects"_s)}, u"projects"_s);
        row("unknown display field", {title, changed(parentTask, &Field::displayField, u"label"_s)},
            u"label"_s);
        row("target of a text", {title, changed(note, &Field::target, u"users"_s)}, u"note"_s);
    }
    void refusesChangeThatHidesRecords()
    {
        QFETCH(const QList<Field>, fields);
        QFETCH(const QString, culprit);
        const QByteArray before = fileContents(m_path);
        const auto opened = open(schemaWith(fields));
        QVERIFY(!opened);
        QCOMPARE(opened.error().kind, ErrorKind::InvalidArgument);
        QVERIFY2(opened.error().detail.contains(u'"' + culprit + u'"'), qPrintable(opened.error().detail));
        QCOMPARE(fileContents(m_path), before);
    }

    void acceptsCompatibleChange_data()
    {
        QTest::addColumn<QList<Field>>("fields");
        QTest::newRow("new optional field") << QList{title, note, owner, Field{u"place"_s}};
        QTest::newRow("field becomes optional") << QList{changed(title, &Field::isRequired, false)};
        QTest::newRow("higher limit") << QList{changed(title, &Field::maximumCodePoints, 300)};
        QTest::newRow("field replaced by another type") << QList{title, Field{u"due"_s, Field::Date}};
    }
    void acceptsCompatibleChange()
    {
        QFETCH(const QList<Field>, fields);
        const QList<Record> tasks = unwrap(unwrap(open(schemaWith(fields)))->records(u"tasks"_s));
        QCOMPARE(tasks.value(0).fields.get<QString>(u"note"_s), u"green");
    }

    void removedFieldKeepsItsRules()
    {
        QVERIFY(open(schemaWith({title, tags, parentTask, owner})));
        for (const Field &field :
             {changed(note, &Field::type, Field::Integer), changed(note, &Field::maximumCodePoints, 2)}) {
            const auto opened = open(schemaWith({title, tags, parentTask, owner, field}));
            QVERIFY(!opened);
            QVERIFY2(opened.error().detail.contains(u"\"note\""), qPrintable(opened.error().detail));
        }
        QVERIFY(open(schemaWith({title, tags, parentTask, owner, note})));
    }

    void recordSizeCanOnlyGrow()
    {
        Schema schema =
            schemaWith({title, changed(note, &Field::maximumCodePoints, 20'000), tags, parentTask, owner});
        const Fields large{{u"title"_s, u"Tea"_s}, {u"note"_s, QString(20'000, u'x')}};
        QVERIFY(!unwrap(open(schema))->create(u"tasks"_s, large));
        schema.collections.first().maximumBytes = 32 * 1024;
        QVERIFY(unwrap(open(schema))->create(u"tasks"_s, large));
        schema.collections.first().maximumBytes = 16 * 1024;
        const auto lowered = open(schema);
        QVERIFY(!lowered && lowered.error().detail.contains(u"maximumBytes"));
    }

    void emptyCollectionCanChangeFreely()
    {
        m_path = m_folder->filePath(u"empty.sqlite"_s);
        QVERIFY(open(schemaWith({note})));
        QVERIFY(open(schemaWith({title})));
    }

    void textWithIdsBecomesReference()
    {
        const auto store = unwrap(open(
            schemaWith({title, note, {.name = u"owner"_s, .type = Field::Reference, .target = u"users"_s}})));
        const QList<Record> tasks =
            unwrap(store->records(Query(u"tasks"_s).where(u"owner"_s, Query::Equal, m_user.toString())));
        QCOMPARE(tasks.size(), 1);
        QCOMPARE(tasks.first().references.value(u"owner"_s).value(u"note"_s), u"Ann"_s);
        QVERIFY2(!open(schemaWith({title, note, changed(owner, &Field::maximumCodePoints, 5)})),
                 "An id is longer.");
    }

private:
    Result<std::unique_ptr<RecordStore>> open(const Schema &schema) const
    {
        return RecordStore::open({m_path, schema, AccountId(1)});
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_path;
    RecordId m_user;
};

DAYBOOK_TEST(TestDescriptorChanges)

} // namespace daybook::tst_descriptorchanges

#include "tst_descriptorchanges.moc"
