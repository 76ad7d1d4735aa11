#include "ui/trackers/currencydialog.h"

#include "ui/widgets/controls.h"

#include <QComboBox>
#include <QLabel>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the members of \p tracker that can name a currency, and that UnitCorrection does not change.
QList<QString *> currencyMembersOf(Tracker &tracker)
{
    QList<QString *> units;
    for (TrackerField &field : tracker.fields) {
        units += &field.unit;
        for (Tariff &tariff : field.tariffs)
            units += &tariff.currency;
    }
    for (CalculatedField &field : tracker.calculatedFields) {
        units += &field.unit;
        for (ConstantValue &constant : field.constants)
            units += &constant.unit;
    }
    return units;
}

} // namespace

CurrencyDialog::CurrencyDialog(const Tracker &tracker, QWidget *parent)
    : TrackerDialog(tr("Choose Currency"), tr("&Save"), parent)
{
    const QString symbol = ambiguousSymbol(tracker);
    QLabel *question = createWrappingLabel(
        tr("Which currency is “%1”? The answer applies to all entries and settings of “%2”. No "
           "amount changes.")
            .arg(symbol, tracker.title()));
    auto *codes = new QComboBox;
    codes->setObjectName(u"currencyComboBox"_s);
    codes->setAccessibleName(tr("Currency"));
    codes->addItems(currencyCandidates(symbol, locale()));
    addWidget(question);
    addWidget(codes);
    codes->setFocus();
    connect(this, &TrackerDialog::submitted, this, [this, tracker, symbol, codes] {
        const QString code = codes->currentText();
        QList<UnitCorrection> corrections;
        for (const TrackerField &field : tracker.fields) {
            if (field.unit == symbol)
                corrections.append({field.key, symbol, code});
        }
        Tracker edited = tracker;
        for (QString *unit : currencyMembersOf(edited)) {
            if (*unit == symbol)
                *unit = code;
        }
        for (CalculatedField &field : edited.calculatedFields) // A formula names the unit of each input.
            field.formula.replace(u'@' + symbol + u'}', u'@' + code + u'}');
        Q_EMIT correctionRequested(edited, corrections);
    });
}

QString CurrencyDialog::ambiguousSymbol(Tracker tracker)
{
    for (const QString *unit : currencyMembersOf(tracker)) {
        if (!currencyCandidates(*unit).isEmpty())
            return *unit;
    }
    return {};
}

} // namespace daybook
