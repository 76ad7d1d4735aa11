#include "ui/widgets/searchmarks.h"

#include "sync/internal/textsearch.h"

#include <DaybookSync/Decimal>

#include <QLocale>
#include <QRegularExpression>
#include <QTextBoundaryFinder>

#include <algorithm>
#include <cmath>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct SearchHit
{
    qsizetype start;
    qsizetype end;
    bool isFirstOfWord = false;
};

/// Returns the occurrences of the words of \p search in \p text, ordered by their start.
QList<SearchHit> findSearchHits(const QString &text, const QString &search)
{
    const QStringList words = foldText(search).simplified().split(u' ', Qt::SkipEmptyParts);
    if (words.isEmpty())
        return {};
    QString folded = foldText(text);
    // If folding changes the length, as for "ß", each folded unit needs its place in the text. That is
    // slower.
    QList<SearchHit> origins;
    if (folded.size() != text.size()) {
        folded.clear();
        QTextBoundaryFinder graphemes(QTextBoundaryFinder::Grapheme, text);
        for (qsizetype start = 0; start < text.size(); start = graphemes.position()) {
            const qsizetype end = graphemes.toNextBoundary();
            folded += foldText(text.sliced(start, end - start));
            origins.resize(folded.size(), {start, end});
        }
    }
    const auto originOf = [&origins](qsizetype unit) { return origins.value(unit, {unit, unit + 1}); };
    QList<SearchHit> hits;
    for (const QString &word : words) {
        const qsizetype first = folded.indexOf(word);
        for (qsizetype at = first; at >= 0; at = folded.indexOf(word, at + word.size()))
            hits.append({originOf(at).start, originOf(at + word.size() - 1).end, at == first});
    }
    std::ranges::stable_sort(hits, {}, &SearchHit::start);
    return hits;
}

/// Its colors are fixed, because they must stand out from light, dark and selected rows.
QTextLayout::FormatRange searchMark(qsizetype start, qsizetype end)
{
    QTextCharFormat format;
    format.setBackground(QColor(0xff, 0xe0, 0x66));
    format.setForeground(Qt::black);
    return {static_cast<int>(start), static_cast<int>(end - start), format};
}

/// Returns the nearest position from \p position toward \p limit that is beside a space. In a script without
/// spaces, it only avoids splitting a surrogate pair.
qsizetype passageBoundary(const QString &text, qsizetype position, qsizetype limit)
{
    if (position <= 0 || position >= text.size())
        return std::clamp<qsizetype>(position, 0, text.size());
    const int step = limit < position ? -1 : 1;
    for (qsizetype candidate = position; candidate != limit; candidate += step) {
        if (text.at(candidate).isSpace())
            return candidate;
    }
    return text.at(position).isLowSurrogate() ? position - 1 : position;
}

} // namespace

SearchMarks searchMarks(const QString &text, const QString &search)
{
    SearchMarks marks;
    for (const SearchHit &hit : findSearchHits(text, search))
        marks += searchMark(hit.start, hit.end);
    return marks;
}

SearchMarks numberMarks(const QString &text, const QString &search)
{
    static const QRegularExpression number(uR"(\d+([.,:'\x{2019}\x{a0}\x{202f}]\d+)*)"_s);
    const QLocale locale;
    const QStringList words = search.split(u' ', Qt::SkipEmptyParts);
    SearchMarks marks;
    for (const QRegularExpressionMatch &match : number.globalMatch(text)) {
        bool isDecimal = false;
        const double shown = locale.toDouble(match.captured(), &isDecimal);
        const auto isShown = [shown](Decimal searched) {
            const double magnitude = static_cast<double>(std::abs(searched.thousandths())) / 1000;
            return shown == magnitude || std::floor(shown) == magnitude;
        };
        const auto namesNumber = [&](const QString &word) {
            if (isDecimal)
                return std::ranges::any_of(Decimal::parseCandidates(word, locale), isShown);
            return (match.captured() + u':').startsWith(word + u':'); // A duration, or its hours.
        };
        if (std::ranges::any_of(words, namesNumber))
            marks += searchMark(match.capturedStart(), match.capturedEnd());
    }
    return marks;
}

QString searchExcerpt(const QString &text, const QString &search, qsizetype before, qsizetype after)
{
    constexpr int maxRepeatedHits = 2;
    QString excerpt;
    qsizetype end = 0;
    for (int repeatedCount = 0; const SearchHit &hit : findSearchHits(text, search)) {
        if (hit.end <= end || (!hit.isFirstOfWord && ++repeatedCount > maxRepeatedHits))
            continue;
        const qsizetype start = std::max(passageBoundary(text, hit.start - before, hit.start), end);
        if (start > end)
            excerpt += end > 0 ? u" … "_s : u"… "_s;
        const QStringView passage =
            QStringView(text).first(passageBoundary(text, hit.end + after, hit.end)).sliced(start);
        excerpt += start > end && passage.front().isSpace() ? passage.sliced(1) : passage;
        end = start + passage.size();
    }
    if (excerpt.isEmpty())
        return text;
    return end < text.size() ? excerpt + u" …"_s : excerpt;
}

} // namespace daybook
