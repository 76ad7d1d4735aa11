#include "tests/simulation/meaningoracle.h"

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString firstWord(const QString &text) { return text.section(u' ', 0, 0); }

/// Returns true if \p shown has the same meaning as the input \p typed.
bool isSameQuantity(const QString &typed, const QString &shown)
{
    // NIST Special Publication 811, appendix B.
    static const QHash<QString, std::pair<QString, double>> units{{u"kg"_s, {u"mass"_s, 1}},
                                                                  {u"lb"_s, {u"mass"_s, 0.45359237}},
                                                                  {u"kWh"_s, {u"energy"_s, 3.6}},
                                                                  {u"MJ"_s, {u"energy"_s, 1}}};
    const QString typedUnit = typed.section(u' ', 1);
    const QString shownUnit = shown.section(u' ', 1);
    const double typedNumber = firstWord(typed).toDouble();
    const double shownNumber = firstWord(shown).toDouble();
    if (typedUnit == shownUnit)
        return typedNumber == shownNumber;
    if (!units.contains(typedUnit) || units.value(typedUnit).first != units.value(shownUnit).first)
        return false;
    const double expected = typedNumber * units.value(typedUnit).second / units.value(shownUnit).second;
    const double lastDigit = std::pow(10.0, -double(firstWord(shown).section(u'.', 1).size()));
    return std::abs(expected - shownNumber) <= 0.501 * lastDigit;
}

} // namespace

void MeaningOracle::recordEntry(const ShownEntry &typed)
{
    allowTracker(typed.note, typed.trackerColor);
    for (const auto &[fieldName, text] : typed.values)
        m_entries[typed.note].values[firstWord(fieldName)] += text;
}

void MeaningOracle::allowTracker(const QString &note, const QString &trackerColor)
{
    m_entries[note].trackerColors += trackerColor;
}

void MeaningOracle::allowUnit(const QString &note, const QString &fieldName, const QString &unit)
{
    QStringList &texts = m_entries[note].values[firstWord(fieldName)];
    for (const QString &typed : QStringList(texts))
        texts += firstWord(typed) + u' ' + unit;
    texts.removeDuplicates();
}

QString MeaningOracle::check(const ShownEntry &shown) const
{
    const Meaning meaning = m_entries.value(shown.note);
    if (!meaning.trackerColors.contains(shown.trackerColor))
        return u"%1 is in the wrong tracker %2"_s.arg(shown.note, shown.trackerColor);
    for (const auto &[fieldName, text] : shown.values) {
        const QStringList allowed = meaning.values.value(firstWord(fieldName));
        if (std::ranges::none_of(allowed, std::bind(isSameQuantity, std::placeholders::_1, text)))
            return u"%1 shows %2 as %3, but the user typed \"%4\" there"_s.arg(shown.note, text, fieldName,
                                                                               allowed.join(" or "_L1));
    }
    return shown.values.size() == meaning.values.size() ? QString()
                                                        : u"%1 shows %2 of %3 values"_s.arg(shown.note)
                                                              .arg(shown.values.size())
                                                              .arg(meaning.values.size());
}

QString MeaningOracle::checkCompleteness(const QStringList &notes) const
{
    for (const auto &[note, meaning] : m_entries.asKeyValueRange()) {
        const qsizetype count = notes.count(note);
        if (count > 1 || (count == 0 && !meaning.mayBeDeleted))
            return u"%1 exists %2 times"_s.arg(note).arg(count);
    }
    return {};
}

} // namespace daybook
