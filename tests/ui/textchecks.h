#pragma once

#include <QAnyStringView>
#include <QRegularExpression>
#include <QStringList>
#include <QTest>

#include <algorithm>
#include <initializer_list>

// Checks for translatable text that do not depend on its wording.

namespace daybook {

/// Returns true if \p text contains all \p parts, in any order.
///
/// An empty part never matches, and a number does not match inside a longer number.
inline bool containsAll(const QString &text, std::initializer_list<QAnyStringView> parts)
{
    return std::all_of(parts.begin(), parts.end(), [&text](QAnyStringView part) {
        const QRegularExpression pattern(QStringLiteral(R"((?<!\d|\d[.,:])%1(?![.,:]?\d))")
                                             .arg(QRegularExpression::escape(part.toString())));
        return !part.isEmpty() && text.contains(pattern);
    });
}

/// Returns the numbers and times of day in \p text, in order and separated by spaces: "1,200 0.3 08:02".
inline QString numbersIn(const QString &text)
{
    static const QRegularExpression number(QStringLiteral(R"(\d+(?:[.,:]\d+)*)"));
    QStringList numbers;
    for (auto matches = number.globalMatch(text); matches.hasNext();)
        numbers << matches.next().captured();
    return numbers.join(QLatin1Char(' '));
}

/// Returns true if none of \p texts is empty and no two are equal.
inline bool areDistinct(QStringList texts)
{
    return !texts.contains(QString()) && texts.removeDuplicates() == 0;
}

} // namespace daybook

/// Verifies containsAll() and prints \p text on failure.
#define VERIFY_CONTAINS(text, ...)                                                                           \
    do {                                                                                                     \
        const QString actualText = (text);                                                                   \
        QVERIFY2(::daybook::containsAll(actualText, {__VA_ARGS__}), qPrintable(actualText));                 \
    } while (false)
