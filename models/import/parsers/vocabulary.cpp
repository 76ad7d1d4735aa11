#include "models/import/parsers/vocabulary.h"

#include "models/entry/fieldtext.h"
#include "sync/internal/textsearch.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype maxPhraseLength = 100;

/// Each pattern matches whole words. An asterisk matches the rest of a word, an underscore is a space, and a
/// leading equals sign requires the whole phrase to match.
constexpr std::pair<Term, QStringView> termPatterns[] = {
    {Term::Date,
     u"date* *datum* data fecha dato dia jour day tag *stag päivä* *päivä tarih* tanggal дата* *timestamp* "
     u"zeitstempel zeitpunkt horodat* epoch unix* recorded* created* *날짜* *일시* *일자* *거래일* *日期* "
     u"*日付* *日時* *取引日* *年月日*"},
    {Term::SecondaryDate,
     u"value valuta* valeur valor wertstellung rente* interest end ende fin to bis stop updated "
     u"wake* modified birth* geburts* due creat* expir* settle* export* system"},
    {Term::TimeOfDay,
     u"time *zeit heure hora horario ora orario tijd* tid aika kello* czas godzina čas saat время hour "
     u"start* begin* from von *시간* *시각* *時間* *时间* *時刻*"},
    {Term::Hour, u"=hour =hora =heure =stunde =uur =ora =godzina =시 =時"},
    {Term::Minute, u"=minute =minuto =minuut =minuta =분 =分"},
    {Term::Year, u"=year =yyyy =jahr =année =año =ano =anno =jaar =år =rok =год =년 =연도 =年"},
    {Term::Month, u"=month =monat =mois =mes =mese =maand =månad =miesiąc =месяц =월 =月"},
    {Term::Day, u"=day =tag =jour =dia =giorno =dag =dzień =день =일 =日"},
    {Term::Account, u"=account account_number account_no *konto kontonummer =compte =cuenta =rekening =iban"},
    {Term::Duration,
     u"duration *dauer durée duración duração durata duur *sleep* *schlaf* sommeil sueño sonno slaap "
     u"elapsed moving total length pace awake in_bed hours stunden screen work* arbeit* *수면* *睡眠*"},
    {Term::Zone, u"timezone zone zeitzone tz offset fuseau *시간대*"},
    {Term::Value,
     u"=value =state =wert =messwert =valeur =valor =valore =waarde =värde =wartość =hodnota =значение "
     u"=measurement =qty =quantity =값 =수치 =측정값 =値 =值"},
    {Term::Money,
     u"amount* *betrag* umsatz montant importe monto cantidad importo *bedrag* belopp* beløp beløb summa "
     u"määrä kwota částka objem suma сумма összeg tutar* cost costs kosten gross "
     u"brutto *금액* *金額* *金额*"},
    {Term::Price, u"price *preis* prix precio prezzo prijs rate kurs per pro *단가*"},
    {Term::Converted, u"original* local foreign base ursprünglich* fremdwährung* oorspr*"},
    {Term::Debit,
     u"debit* débito debet* debe withdraw* paid_out money_out amount_out =out outflow* outgoing expense* "
     u"spent purchase* kauf achat compra otto terhelés soll *belastung* lastschrift* ausgabe* ausgang "
     u"*ausgang dépense* cargo* gasto* saída* "
     u"despesa* addebit* uscit* dare uttag ut obciążen* wydat* výdaj* расход* списани* borç *출금* *지출* "
     u"*찾으신* *出金* *支出* *支払* *引出*"},
    {Term::Credit,
     u"credit* crédito kredit haber deposit* paid_in money_in amount_in =in inflow* incoming income refund* "
     u"erstattung pano jóváírás haben "
     u"gutschrift* einnahme* eingang *eingang recette* revenu* abono* ingreso* entrada* receita* accredit* "
     u"entrat* avere insättning* inn uznani* wpływ* příjem приход* доход* зачислени* alacak *입금* *수입* "
     u"*맡기신* *入金* *收入* *収入* *預り* *預かり* *預入*"},
    {Term::Balance,
     u"balance bal *saldo* solde kontostand egyenleg zůstatek zostatok bakiye остаток баланс *잔액* *잔고* "
     u"*残高* *余额* *餘額*"},
    {Term::CarriedBalance,
     u"opening_balance closing_balance beginning_balance ending_balance starting_balance "
     u"previous_balance brought_forward carried_forward anfangssaldo endsaldo schlusssaldo "
     u"alter_kontostand neuer_kontostand saldo_inicial saldo_final saldo_anterior saldo_iniziale "
     u"saldo_finale solde_initial solde_final ancien_solde nouveau_solde"},
    {Term::Total, u"total* subtotal sum summe gesamt* totaal somme suma summa razem celkem итого всего "
                  u"*합계* *총계* *소계* *合計* *合计*"},
    {Term::Statistic,
     u"average avg mean durchschnitt mittelwert moyenne promedio min max minimum maximum *평균*"},
    {Term::Status, u"=status =state =statut =estado =stato =статус *상태* *状态*"},
    {Term::Failed, u"pending vorgemerkt ausstehend failed declined reverted cancelled canceled denied "
                   u"rejected fehlgeschlagen abgelehnt storniert "
                   u"annulé refusé cancelado rechazado *실패* *失败* *交易关闭*"},
    {Term::Unit, u"unit units uom *einheit unité unidad unità eenheid enhet jednostka currency ccy *währung "
                 u"devise moneda "
                 u"divisa moeda =valuta munt waluta měna валюта *단위* *통화* *単位* *通貨* *币种*"},
    {Term::Tracker, u"=tracker =series =트래커"},
    {Term::Category,
     u"category kategorie catégorie categoría categorie kategori kategoria категория *분류* *카테고리*"},
    {Term::Source,
     u"entity* =sensor sensor_name sensor_id =user user_no user_name =person =benutzer =meter meter_name "
     u"meter_id meter_number =zähler zählernummer =register =channel =room =raum =vehicle =fahrzeug =사용자"},
    {Term::SeriesName,
     u"name type typ metric measure* parameter variable feature* habit activity messgröße nom nombre "
     u"*항목* *종류* *이름*"},
    {Term::Note,
     u"note* notiz* nota* comment* kommentar* remark* *merkung* memo description desc beschreibung "
     u"descrip* descriz* descrição *omschrijving* mededeling* libellé concepto verwendungszweck *text "
     u"payee merchant details narrative particulars opis tytuł zpráva poznámka описание комментарий "
     u"*메모* *비고* *적요* *내용* *摘要* *備考* *备注* *メモ*"},
    {Term::Payee, u"payee merchant"},
    {Term::Systolic,
     u"=upper sys systol* sistol* sist sbp skurczowe bovendruk систол* верхнее *수축기* *최고혈압* "
     u"*최고_혈압* *最高血圧* "
     u"*収縮期* *收缩压*"},
    {Term::Diastolic,
     u"=lower dia diastol* diast dbp rozkurczowe onderdruk диастол* нижнее *이완기* *최저혈압* "
     u"*최저_혈압* *最低血圧* "
     u"*拡張期* *舒张压*"},
    {Term::Pulse,
     u"pul puls* pouls polso pols heart_rate heartrate hr herzfrequenz hartslag tętno пульс *맥박* *심박* "
     u"*脈拍* *心率*"},
    {Term::Pressure,
     u"pressure bp rr blutdruck tension tensión presión pressione pressão bloeddruk blodtryck ciśnienie "
     u"tlak давление *혈압* *血圧* *血压*"},
    {Term::Weight,
     u"=weight =body_weight =gewicht =körpergewicht =poids =peso =vikt =vægt =vekt =paino =waga =hmotnost "
     u"=вес =체중 =몸무게 =体重"},
    {Term::Glucose,
     u"glucose glukose blood_sugar blutzucker glycémie glucosa glicemia bg глюкоз* *혈당* *血糖*"},
    {Term::Body, u"weight bmi imc *fat *fett* muscle muskel* bone knochen* water wasser lbm bmr waist hip "
                 u"chest neck thigh "
                 u"biceps caliper* *체지방* *근육*"},
    {Term::Sum,
     u"steps step_count schritte* pas pasos passi stappen distance distanz strecke *calories kalorien floors "
     u"insulin carb* kohlenhydrat* consumption usage *verbrauch consommation consumo verbruik förbrukning "
     u"expense* ausgabe* spent *걸음* *사용량* *지출* *歩数* *使用量*"},
    {Term::Steps, u"steps step_count schritte* pas pasos passi stappen *calories kalorien *걸음* *歩数*"},
    {Term::Score, u"mood stimmung humeur quality qualität score rating pain schmerz* stress *기분* *気分*"},
    {Term::Neutral, u"neutral transfer umbuchung *不计收支* *이체* *振替*"},
    {Term::Meter,
     u"reading meter *stand zähler* odo odometer mileage index compteur lectura lettura energy energie "
     u"electricity strom gas water wasser *지침* *검침*"},
};

/// Returns the expression that matches Phrase::words() if the phrase has \p term.
const QRegularExpression &expressionFor(Term term)
{
    static const auto expressions = [] {
        std::array<QRegularExpression, std::size(termPatterns)> result;
        for (const auto &[meaning, patterns] : termPatterns) {
            QStringList alternatives;
            for (const QString &pattern : foldText(patterns.toString()).split(u' ')) {
                if (pattern.startsWith(u'='))
                    alternatives += u"^ %1 $"_s.arg(pattern.sliced(1));
                else
                    alternatives += u' ' + pattern + u' ';
            }
            result.at(static_cast<size_t>(meaning))
                .setPattern(alternatives.join(u'|').replace(u'_', u' ').remove(u" *"_s).remove(u"* "_s));
        }
        return result;
    }();
    return expressions.at(static_cast<size_t>(term));
}

bool isOneOf(QStringView text, std::initializer_list<QStringView> words)
{
    return std::ranges::any_of(words, [text](QStringView word) {
        return word.size() == text.size() && word.compare(text, Qt::CaseInsensitive) == 0;
    });
}

} // namespace

Phrase::Phrase(QStringView text)
{
    QString spaced;
    QChar previous;
    for (const QChar c : text.left(maxPhraseLength)) {
        if ((previous.isLower() && c.isUpper()) || (previous.isLetter() && c.isDigit()))
            spaced += u' ';
        const bool isPartOfWord = c.isLetterOrNumber() || c.isMark();
        spaced += isPartOfWord ? c : u' ';
        previous = c;
    }
    m_words = u' ' + foldText(spaced).simplified() + u' ';
}

bool Phrase::has(Term term) const
{
    static_assert(std::size(termPatterns) <= 64);
    const quint64 bit = quint64(1) << int(term);
    if ((std::exchange(m_checkedTerms, m_checkedTerms | bit) & bit) == 0 &&
        m_words.contains(expressionFor(term)))
        m_foundTerms |= bit;
    return (m_foundTerms & bit) != 0;
}

bool Phrase::hasAny(std::initializer_list<Term> terms) const
{
    return std::ranges::any_of(terms, [this](Term term) { return has(term); });
}

bool Phrase::isKnown() const
{
    return std::ranges::any_of(termPatterns, [this](const auto &entry) { return has(entry.first); });
}

bool Phrase::namesMeasurement() const
{
    using enum Term;
    return hasAny({Value, Money, Systolic, Diastolic, Pulse, Pressure, Weight, Glucose, Body, Sum, Meter});
}

ColumnName ColumnName::parse(QStringView text)
{
    static const QRegularExpression bracketed(
        uR"(^(.*?)[\s_]*[(\[（]\s*(?:in |en )?([^()\[\]]*?)\s*[)\]）](.*)$)"_s);
    static const QRegularExpression trailing(uR"(^(.+?)(?:,? in | en |[\s_,]+|(?=[%°]))([^\s_]+)$)"_s);
    QString name = text.left(maxPhraseLength).toString().simplified();
    if (name.size() > 1 && name.startsWith(u'#'))
        name = name.sliced(1).trimmed();
    if (name.count(u'.') > 2 && !name.contains(u' ') &&
        !name.endsWith(u'.')) // A name such as com.example.app.weight.
        name = name.section(u'.', -1);
    QString unit;
    if (const auto match = bracketed.match(name); match.hasMatch() && isUnit(match.capturedView(2))) {
        unit = match.captured(2);
        name = (match.captured(1) + match.captured(3)).simplified();
    } else if (const auto last = trailing.match(name); last.hasMatch()) {
        // These units are more often ordinary words, as in "Vitamin C", "Paid in" and "Total steps".
        const QStringView word = last.capturedView(2);
        const bool isWord = (word.size() == 1 && word.front().isLetter()) ||
                            isOneOf(word, {u"in", u"min", u"st", u"hr", u"steps", u"count", u"unit", u"units",
                                           u"ms", u"bar", u"cal"});
        if (!isWord && isUnit(word)) {
            unit = word.toString();
            name = last.captured(1);
        }
    }
    if (unit.isEmpty() && name.size() > 1 && isUnit(name) && !Phrase(name).isKnown())
        unit = name;
    if (name.isEmpty())
        name = unit;
    // The spreadsheet export has translated titles, also in a language that the vocabulary lacks.
    for (const auto &[field, word] : {std::pair(u"tracker"_s, u"tracker"),
                                      {u"date"_s, u"date"},
                                      {u"time"_s, u"time"},
                                      {u"note"_s, u"note"}}) {
        if (name == fieldTitle(field))
            return {name, unit, Phrase(word)};
    }
    return {name, unit, Phrase(name)};
}

QString standardFieldKey(const QString &name)
{
    const Phrase phrase(name);
    for (const auto &[term, key] : {std::pair(Term::Systolic, "systolic"_L1),
                                    {Term::Diastolic, "diastolic"_L1},
                                    {Term::Weight, "weight"_L1},
                                    {Term::Glucose, "glucose"_L1},
                                    {Term::Pulse, "pulse"_L1}}) {
        if (phrase.has(term) && !phrase.has(Term::Statistic)) // An average is another measurement.
            return key;
    }
    return {};
}

bool isGenericFieldName(const QString &name)
{
    return name.isEmpty() || Phrase(name).hasAny({Term::Value, Term::Money}) ||
           name.startsWith(fieldTitle(u"values"_s));
}

bool isMissingValue(QStringView text)
{
    if (!text.isEmpty() && text.front().isDigit())
        return false;
    const auto *rest =
        std::ranges::find_if_not(text, [](QChar c) { return QStringView(u"-–—−'?/:* ").contains(c); });
    return rest == text.end() || (rest != text.begin() && isUnit({rest, text.end()})) ||
           isOneOf(text, {u"null", u"(null)", u"nil", u"none", u"nan", u"na", u"n/a", u"n.a.", u"#n/a",
                          u"k.a.", u"undefined", u"unknown", u"unavailable", u"no data", u"not measured"});
}

std::optional<bool> tickOf(QStringView text)
{
    if (text.endsWith(QChar(0xFE0F))) // The selector for the emoji form.
        text.chop(1);
    if (isOneOf(text, {u"true", u"yes", u"y", u"ja", u"wahr", u"oui", u"sí", u"sim", u"done", u"x", u"✓",
                       u"✔", u"☑", u"✅", u"√", u"○", u"o"}))
        return true;
    if (isOneOf(text,
                {u"false", u"no", u"n", u"nein", u"falsch", u"non", u"não", u"✗", u"✘", u"❌", u"☐", u"×"}))
        return false;
    return std::nullopt;
}

int directionOf(QStringView text)
{
    if (isOneOf(text, {u"-", u"d", u"dr", u"db", u"dbit", u"s", u"af", u"uit"}))
        return -1;
    if (isOneOf(text, {u"+", u"c", u"cr", u"crdt", u"h", u"k", u"bij"}))
        return 1;
    // A longer text is a description, such as "Credit card payment".
    const Phrase phrase(text);
    const bool hasSeveralWords = phrase.words().count(u' ') > 2;
    if (hasSeveralWords && !phrase.words().startsWith(u" money "))
        return 0;
    return int(phrase.has(Term::Credit)) - int(phrase.has(Term::Debit));
}

} // namespace daybook
