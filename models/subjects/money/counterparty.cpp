#include "models/subjects/money/counterparty.h"

#include "models/subjects/money/payment.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The languages are fixed, so that all devices agree.
QSet<QString> monthWords()
{
    QSet<QString> words{u"maerz"_s, u"mrz"_s, u"sept"_s};
    for (const QStringList languages = u"en de fr es it nl pt pl sv da"_s.split(u' ');
         const QString &language : languages) {
        const QLocale locale(language);
        for (int month = 1; month <= 12; ++month) {
            words += descriptionWords(locale.monthName(month));
            words += descriptionWords(locale.standaloneMonthName(month));
            if (language == u"en" || language == u"de")
                words += descriptionWords(locale.standaloneMonthName(month, QLocale::ShortFormat));
        }
    }
    return words;
}

/// Returns the length of the IBANs of \p country according to ISO 13616, or 0 if it is not listed.
qsizetype ibanLength(const QString &country)
{
    static const QString lengths = u"AT20 BE16 BG22 CH21 CY28 CZ24 DE22 DK18 EE20 ES24 FI18 FR27 GB22 GR27 "
                                   u"HR21 HU28 IE22 IS26 IT27 LI21 LT20 LU20 LV21 MT31 NL18 NO15 PL28 PT25 "
                                   u"RO24 SE24 SI19 SK24 TR26"_s;
    const qsizetype position = lengths.indexOf(country);
    return position < 0 ? 0 : QStringView(lengths).sliced(position + 2, 2).toInt();
}

} // namespace

QStringList accountNumbers(const QString &text)
{
    constexpr qsizetype minDigits = 4;
    if (std::ranges::count_if(text, [](QChar c) { return c.isDigit(); }) < minDigits)
        return {};
    // After "to" or "savings", a number that is short or starts with a year is more likely a date.
    static const QRegularExpression pattern(
        uR"(\b(?:(?<iban>[A-Z]{2}\d\d(?: ?[A-Z\d]){11,30}))"
        uR"(|(?:ACCOUNT|ACCT|ACC|A/C|IBAN|KONTO|KONTONUMMER|KONTONR|KTO|COMPTE|CUENTA))"
        uR"([ .:#-]*(?:(?:NO|NR|NUMBER|ENDING(?: IN)?)[ .:#]*)?[X*.]*(?!20\d\d(?:-?[01]\d(?:-?[0-3]\d)?)?\b))"
        uR"((?<number>(?:\d\d-\d\d-\d\d )?\d{3,}(?:-\d+)+|(?:\d\d-\d\d-\d\d )?\d{4,}))"
        uR"(|(?:TO|FROM|AN|VON|SAVINGS|SAV|CHECKING|CHK) (?!20\d\d[01]\d[0-3]\d\b))"
        uR"((?<target>[X*.]{2,}\d{4,}|(?:\d\d-\d\d-\d\d )?\d{7,})))"_s);
    const QString upper = text.toUpper();
    QStringList numbers;
    for (qsizetype offset = 0;;) {
        const QRegularExpressionMatch match = pattern.match(upper, offset);
        if (!match.hasMatch())
            break;
        const QString iban = match.captured(u"iban").remove(u' ');
        offset = match.capturedEnd();
        if (iban.isEmpty()) {
            numbers +=
                match.captured(match.lastCapturedIndex()).removeIf([](QChar c) { return !c.isDigit(); });
            continue;
        }
        // Only the length shows where an IBAN with spaces ends. A reference can look like an IBAN too.
        if (const qsizetype length = ibanLength(iban.left(2)); length > 0 && iban.size() >= length)
            numbers += iban.left(length);
        offset = match.capturedStart() + 1;
    }
    numbers.sort();
    numbers.removeDuplicates();
    return numbers;
}

QString withoutMonths(const QString &words)
{
    static const QSet<QString> months = monthWords();
    QStringList kept = words.split(u' ');
    kept.removeIf([](const QString &word) { return months.contains(word); });
    return kept.isEmpty() ? words : kept.join(u' ');
}

Counterparty counterpartyOf(const EntryFields &entry)
{
    return {withoutMonths(payeeKey(entry)), accountNumbers(entry.payee + u'\n' + entry.note).join(u' ')};
}

QString payeeWithAccounts(const EntryFields &row)
{
    QString payee = payeeOf(row);
    const QStringList named = accountNumbers(payee);
    for (const QStringList numbers = accountNumbers(row.note); const QString &number : numbers) {
        // A word with digits does not change the payeeKey().
        if (!named.contains(number))
            payee += number.front().isDigit() ? u" Acct"_s + number : u' ' + number;
    }
    return payee;
}

} // namespace daybook
