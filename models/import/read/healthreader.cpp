#include "models/import/read/healthreader.h"

#include "models/import/read/importsource.h"
#include "models/import/read/xmlreader.h"

#include <QHash>
#include <QRegularExpression>

#include <map>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype maxUnselectedRows = 20'000;
constexpr qsizetype maxHealthTables = 1000;
constexpr QStringView quantityPrefix = u"HKQuantityTypeIdentifier";

/// Converts the notation of HealthKit's HKUnit.
QString unitFromHealthKit(QString unit)
{
    static const QRegularExpression molarMass(u"<[^>]*>"_s);
    const QHash<QString, QString> symbols{{u"count"_s, {}},
                                          {u"count/min"_s, u"/min"_s},
                                          {u"Cal"_s, u"kcal"_s},
                                          {u"degC"_s, u"°C"_s},
                                          {u"degF"_s, u"°F"_s}};
    return symbols.value(unit, unit.remove(molarMass));
}

class HealthReader
{
public:
    explicit HealthReader(const std::function<bool(qsizetype, const QString &)> &isSelected)
        : m_isSelected(isSelected)
    {
    }

    void read(XmlReader &xml)
    {
        if (xml.name() == u"Correlation") {
            m_isInCorrelation = xml.isStartElement();
            m_correlated = {};
            return;
        }
        if (xml.isStartOf(u"Workout"))
            ++m_otherCount;
        if (!xml.isStartOf(u"Record"))
            return;
        const QXmlStreamAttributes attributes = xml.attributes();
        const QStringView type = attributes.value("type"_L1);
        if (!type.startsWith(quantityPrefix)) {
            ++m_otherCount;
            return;
        }
        const Sample sample{xml.lineNumber(),
                            type.sliced(quantityPrefix.size()),
                            attributes.value("unit"_L1),
                            attributes.value("sourceName"_L1),
                            attributes.value("startDate"_L1),
                            attributes.value("value"_L1)};
        if (sample.type.startsWith(u"BloodPressure"))
            addPressure(sample);
        else if (!m_isInCorrelation) // The file repeats the members of a correlation at the top level.
            addSample(sample);
    }

    QList<Table> finish(QStringList &notices)
    {
        if (m_otherCount > 0)
            notices += ImportSource::tr("Workouts, sleep stages and other records without a number are not "
                                        "imported. Records left out: %L1.")
                           .arg(m_otherCount);
        for (auto &[time, pressures] : m_pressures) {
            for (const Pressure &pair : std::as_const(pressures.pairs)) {
                for (size_t i = 0; i < pair.size(); ++i)
                    pressures.single[i].removeOne(pair[i]);
            }
            const auto &[systolic, diastolic] = pressures.single;
            for (qsizetype i = 0; i < std::max(systolic.size(), diastolic.size()); ++i)
                pressures.pairs.append({systolic.value(i), diastolic.value(i)});
            for (const Pressure &pair : std::as_const(pressures.pairs))
                append(m_pressureTable, pair[0].source,
                       {pressures.line, {time, pair[0].value, pair[1].value}});
        }
        if (m_copyCount > 0)
            notices +=
                ImportSource::tr(
                    "A measurement that several sources have saved is imported once. Copies left out: %L1.")
                    .arg(m_copyCount);
        return m_tables;
    }

private:
    struct Sample
    {
        qint64 line;
        QStringView type, unit, source, time, value;
    };
    struct Member
    {
        QString value, source;

        bool operator==(const Member &) const = default;
    };
    using Pressure = std::array<Member, 2>; ///< systolic and diastolic
    /// The blood pressure records with one time.
    struct Pressures
    {
        qint64 line = 0;
        QList<Pressure> pairs;
        std::array<QList<Member>, 2> single;
    };
    /// The first row with a certain content.
    struct Original
    {
        quint32 row;
        quint32 sourceHash;
    };

    /// Skips \p row if another source has the same time and values. An application copies the samples of a
    /// scale, but one source can have two equal samples, such as two servings.
    void append(qsizetype index, QStringView source, const CsvRow &row)
    {
        Table &table = m_tables[index];
        const auto sourceHash = quint32(qHash(source));
        const size_t key = qHashRange(row.cells.begin(), row.cells.end(), size_t(index));
        const auto original = m_originals.constFind(key);
        if (original == m_originals.cend()) {
            m_originals.insert(key, {quint32(table.rowCount()), sourceHash});
        } else if (original->sourceHash != sourceHash && original->row < table.rowCount() &&
                   table.row(original->row).cells == row.cells) {
            ++m_copyCount;
            return;
        }
        table.append(row);
    }

    qsizetype addTable(QString name, const QStringList &columns)
    {
        if (std::ranges::count(m_tables, name, &Table::name) > 0)
            name += u" %1"_s.arg(m_tables.size() + 1);
        m_isTableSelected += m_isSelected(m_tables.size(), name);
        Table &table = m_tables.emplaceBack();
        table.name = name;
        table.header = QStringList(u"startDate"_s) + columns;
        table.isOptional = true;
        return m_tables.size() - 1;
    }

    void addSample(const Sample &sample)
    {
        // Samples of one type follow each other, so the lookup is rare.
        if (sample.type != m_last[0] || sample.unit != m_last[1] || sample.source != m_last[2]) {
            static const QRegularExpression cumulative(
                u"^(Step|Distance|Flights|Push|Swim)|EnergyBurned$|Time$"_s);
            m_last = {sample.type.toString(), sample.unit.toString(), sample.source.toString()};
            const QString &type = m_last[0];
            const QString name = type.contains(cumulative) ? u"%1 (%2)"_s.arg(type, m_last[2]) : type;
            const QString unit = unitFromHealthKit(m_last[1]);
            m_lastTable = m_indexes.value({name, unit}, -1);
            if (m_lastTable < 0 && m_tables.size() < maxHealthTables) {
                const QString title = unit.isEmpty() ? type : u"%1 (%2)"_s.arg(type, unit);
                m_lastTable = addTable(name, {title});
                m_indexes.insert({name, unit}, m_lastTable);
            }
        }
        if (m_lastTable < 0) {
            ++m_otherCount;
            return;
        }
        Table &table = m_tables[m_lastTable];
        if (table.rowCount() >= maxUnselectedRows && !m_isTableSelected[m_lastTable]) {
            ++table.omittedRowCount;
            return;
        }
        bool isFraction = false; // HealthKit stores 18.3% as 0.183.
        const double fraction = sample.unit == u"%" ? sample.value.toDouble(&isFraction) : 0;
        const QString percent = isFraction ? QString::number(fraction * 100, 'g', 12) : QString();
        const QStringView value = isFraction ? percent : sample.value;
        append(m_lastTable, sample.source, {sample.line, {sample.time, value}});
    }

    void addPressure(const Sample &sample)
    {
        if (m_pressures.empty())
            m_pressureTable =
                addTable(u"BloodPressure"_s, {u"BloodPressureSystolic (%1)"_s.arg(sample.unit),
                                              u"BloodPressureDiastolic (%1)"_s.arg(sample.unit)});
        Pressures &pressures = m_pressures[sample.time.toString()];
        pressures.line = sample.line;
        const size_t side = sample.type.endsWith(u"Diastolic") ? 1 : 0;
        const Member member{sample.value.toString(), sample.source.toString()};
        if (!m_isInCorrelation)
            return pressures.single[side].append(member);
        m_correlated[side] = member;
        if (!m_correlated[1 - side].value.isEmpty())
            pressures.pairs += std::exchange(m_correlated, {});
    }

    const std::function<bool(qsizetype, const QString &)> &m_isSelected;
    QList<Table> m_tables;
    QList<bool> m_isTableSelected;
    QHash<std::pair<QString, QString>, qsizetype> m_indexes; ///< by name and unit
    std::array<QString, 3> m_last;                           ///< the type, unit and source of m_lastTable
    qsizetype m_lastTable = -1;
    qsizetype m_pressureTable = -1;
    std::map<QString, Pressures> m_pressures;
    Pressure m_correlated;
    bool m_isInCorrelation = false;
    QHash<size_t, Original> m_originals; ///< by a hash of the table and the cells
    qint64 m_copyCount = 0;
    qint64 m_otherCount = 0;
};

} // namespace

Result<QList<Table>> readHealthData(QIODevice &device,
                                    const std::function<bool(qsizetype, const QString &)> &isSelected,
                                    QStringList &notices, const Progress &progress)
{
    // Some versions of iOS write an invalid document type definition. Without it, entities are undeclared.
    constexpr qint64 maxPrologSize = 65'536;
    const auto size = double(device.size());
    device.read(std::max<qint64>(device.peek(maxPrologSize).indexOf("<HealthData"), 0));
    XmlReader xml(device);
    xml.setNamespaceProcessing(false);
    HealthReader reader(isSelected);
    constexpr qint64 tokensPerProgressReport = 16'384;
    for (qint64 count = 0; xml.advance(); ++count) {
        if (count % tokensPerProgressReport == 0)
            TRY(progress.report({.fraction = std::min(double(xml.characterOffset()) / size, 1.0)}));
        reader.read(xml);
    }
    TRY(xml.status());
    return reader.finish(notices);
}

} // namespace daybook
