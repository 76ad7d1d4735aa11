#include "ui/subjects/meter/tariffdialog.h"

#include "models/subjects/meter/registers.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/editor/changedateedit.h"
#include "ui/editor/datetimeedit.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/unitinput.h"
#include "ui/editor/valueedit.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/screenfitter.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

TariffDialog::TariffDialog(const Tracker &tracker, QDate today, QWidget *parent)
    : TrackerDialog(tr("Prices"), tr("&Save"), parent),
      m_tracker(tracker),
      m_today(today),
      m_meters(tracker.visibleFields()),
      m_currency(new QLineEdit(locale().currencySymbol(QLocale::CurrencyIsoCode))),
      m_currencyMessage(new InlineMessage),
      m_grid(new QGridLayout)
{
    m_meters.removeIf([&tracker](const TrackerField &field) {
        return !canHavePrices(tracker, field) && field.tariffs.isEmpty();
    });
    addWidget(createWrappingLabel(
        tr("Each price applies from its date until the next one. To remove a price, clear it.")));
    if (!registersOf(tracker, RegisterRole::FedIn).isEmpty())
        addWidget(
            createWrappingLabel(tr("The price of feed-in is a credit, and is saved as a negative number.")));
    const bool hasMeterColumn = m_meters.size() > 1;
    const QStringList headings{tr("Meter"), tr("From"), tr("Energy content"), tr("Price"),
                               tr("Standing charge")};
    const int firstColumn = hasMeterColumn ? 0 : 1;
    for (int i = firstColumn; i < headings.size(); ++i) {
        if (i != 2 || mayBeBilledInEnergy())
            m_grid->addWidget(new QLabel(headings[i]), 0, i);
    }
    m_grid->setColumnStretch(3, 1);

    QPushButton *addButton =
        createIconButton("add"_L1, tr("&Add Price"), tr("Add a price from a later date"));
    addButton->setObjectName(u"addPriceButton"_s);
    m_currency->setObjectName(u"currencyEdit"_s);
    m_currency->setMaxLength(maximumUnitCodePoints / 2);
    m_currency->setMaximumWidth(fontMetrics().averageCharWidth() * 10);
    QHBoxLayout *footerRow = addRows(m_grid, addButton);
    footerRow->addWidget(createBuddyLabel(tr("C&urrency:"), m_currency));
    footerRow->addWidget(m_currency);
    addWidget(m_currencyMessage);
    for (const TrackerField &meter : std::as_const(m_meters)) {
        for (const Tariff &tariff : meter.tariffs) {
            addRow(meter.key, tariff);
            m_storedCurrency = tariff.currency;
            m_currency->setText(tariff.currency);
        }
        if (meter.tariffs.isEmpty())
            addRow(meter.key, {});
    }
    chainTabOrder(m_lastControl, {addButton, m_currency});
    updateRows();
    m_rows.last().price->setFocus();
    const QSize sizeInLines(hasMeterColumn || mayBeBilledInEnergy() ? 46 : 38, 20);
    resize((sizeInLines * fontMetrics().height()).boundedTo(availableClientArea(*this).size()));

    connect(m_currency, &QLineEdit::textChanged, this, &TariffDialog::updateRows);
    connect(m_currency, &QLineEdit::textEdited, m_currencyMessage, &InlineMessage::clear);
    connect(this, &TrackerDialog::submitted, this, &TariffDialog::save);
    connect(addButton, &QPushButton::clicked, this, [this] {
        const Row previous = m_rows.last();
        addRow(previous.field->currentData().toString(), {});
        const Row &row = m_rows.last();
        row.energy->setText(previous.energy->text());
        row.charge->setText(previous.charge->text());
        row.period->setCurrentIndex(previous.period->currentIndex());
        row.from->setDate(m_today);
        row.from->show();
        row.from->selectAll();
        row.from->setFocus();
        updateRows();
    });
}

void TariffDialog::addRow(const QString &fieldKey, const std::optional<Tariff> &tariff)
{
    const Row row{new QComboBox,
                  new DateTimeEdit(DateTimeEdit::Parts::Date, [this] { return m_today; }),
                  new ValueEdit,
                  new ValueEdit,
                  new ValueEdit,
                  new QComboBox,
                  new ChangeDateEdit(m_today),
                  new InlineMessage,
                  tariff};
    for (const TrackerField &meter : std::as_const(m_meters))
        row.field->addItem(meter.name, meter.key);
    row.field->setCurrentIndex(row.field->findData(fieldKey));
    row.from->setPlaceholderText(tr("The start"));
    row.charge->setPlaceholderText(tr("None"));
    row.period->addItems({tr("per month"), tr("per day")});
    row.error->setObjectName(u"priceMessage"_s);
    if (tariff) {
        QLocale ungrouped = locale();
        ungrouped.setNumberOptions(QLocale::OmitGroupSeparator);
        const auto text = [&ungrouped](const Rational &amount) {
            return formatNumber({.key = {}, .decimals = 2}, amount, 6, ungrouped);
        };
        row.from->setDate(tariff->from);
        row.energy->setText(tariff->kilowattHours ? text(*tariff->kilowattHours) : QString());
        row.price->setText(text(tariff->price));
        row.charge->setText(tariff->standingCharge.sign() == 0 ? QString() : text(tariff->standingCharge));
        row.period->setCurrentIndex(tariff->period == PeriodUnit::Day ? 1 : 0);
    }
    const int gridRow = static_cast<int>(1 + 3 * m_rows.size());
    const std::tuple<QWidget *, const char *, QString> controls[] = {
        {row.field, "meterComboBox", tr("Meter")},
        {row.from, "priceFromEdit", tr("From")},
        {row.energy, "energyContentEdit", tr("Energy content")},
        {row.price, "priceEdit", tr("Price")},
        {row.charge, "standingChargeEdit", tr("Standing charge")},
        {row.period, "chargePeriodComboBox", tr("Period of the standing charge")}};
    for (int column = 0; const auto &[control, name, title] : controls) {
        control->setObjectName(QLatin1StringView(name));
        control->setAccessibleName(title);
        m_grid->addWidget(control, gridRow, column++);
        if (QWidget *before = std::exchange(m_lastControl, control))
            setTabOrder(before, control);
        if (const auto *edit = qobject_cast<QLineEdit *>(control)) {
            connect(edit, &QLineEdit::textEdited, row.error, &InlineMessage::clear);
            connect(edit, &QLineEdit::textChanged, this, &TariffDialog::updateRows);
        }
    }
    m_grid->addWidget(row.changeDate, gridRow + 1, 0, 1, 6);
    m_lastControl = row.changeDate->appendToTabOrder(m_lastControl);
    m_grid->addWidget(row.error, gridRow + 2, 0, 1, 6);
    row.field->setVisible(m_meters.size() > 1);
    row.energy->setVisible(mayBeBilledInEnergy());
    connect(row.changeDate, &ChangeDateEdit::edited, row.error, &InlineMessage::clear);
    for (const QComboBox *box : {row.field, row.period})
        connect(box, &QComboBox::currentIndexChanged, this, &TariffDialog::updateRows);
    m_rows += row;
}

bool TariffDialog::mayBeBilledInEnergy() const
{
    return traitsOf(m_tracker).name != u"water" &&
           std::ranges::any_of(m_meters, [](const TrackerField &meter) {
               return dimensionOf(meter.unit) == Dimension::Volume;
           });
}

QString TariffDialog::unitOf(const Row &row) const
{
    const TrackerField &meter = m_meters.at(row.field->currentIndex());
    if (row.stored && (meter.accepts(row.stored->unit) || !row.price->isModified()))
        return row.stored->unit;
    return meter.displayUnit();
}

QString TariffDialog::currencyOf(const Row &row) const
{
    const QString typed = typedUnit(*m_currency, m_storedCurrency);
    if (row.stored && typed == m_storedCurrency)
        return row.stored->currency;
    return typed;
}

/// Returns no value if a number is invalid.
std::optional<Tariff> TariffDialog::tariffOf(const Row &row) const
{
    const auto price = Rational::fromUserText(row.price->text(), locale());
    const bool hasCharge = !row.charge->text().trimmed().isEmpty();
    const auto charge = hasCharge ? Rational::fromUserText(row.charge->text(), locale()) : Rational();
    const auto energy = Rational::fromUserText(row.energy->text(), locale());
    if (!price || !charge || (!row.energy->text().trimmed().isEmpty() && energy <= Rational()))
        return {};
    const PeriodUnit period = row.period->currentIndex() == 1 ? PeriodUnit::Day : PeriodUnit::Month;
    return Tariff{row.from->date(), *price, *charge, period, unitOf(row), currencyOf(row), energy};
}

/// Returns true if the user has typed over a price that applies to past readings.
bool TariffDialog::replacesPastPrice(const Row &row) const
{
    const auto typed = tariffOf(row);
    if (!typed || !row.stored || !m_tracker.stored.latestEntryAt || row.stored->from >= m_today)
        return false;
    return typed->price != row.stored->price || typed->standingCharge != row.stored->standingCharge ||
           typed->period != row.stored->period || typed->kilowattHours != row.stored->kilowattHours;
}

void TariffDialog::updateRows()
{
    for (const Row &row : std::as_const(m_rows)) {
        const QString currency = unitSymbol(currencyOf(row), locale());
        row.energy->setUnit(u"kWh/"_s + unitOf(row));
        const QString unit = row.energy->text().trimmed().isEmpty() ? unitOf(row) : u"kWh"_s;
        row.price->setUnit(unit.isEmpty() ? currency : currency + u'/' + unit);
        row.charge->setUnit(currency);
        row.price->update();
        row.changeDate->setVisible(replacesPastPrice(row));
    }
}

void TariffDialog::save()
{
    if (!checkTypedUnit(*m_currency, m_storedCurrency, *m_currencyMessage))
        return;
    Tracker edited = m_tracker;
    for (const TrackerField &meter : std::as_const(m_meters))
        edited.field(meter.key)->tariffs.clear();
    for (const Row &row : std::as_const(m_rows)) {
        const auto fail = [&row](QLineEdit *edit, const QString &text) {
            row.error->showError(text);
            edit->setFocus();
        };
        if (row.price->text().trimmed().isEmpty())
            continue;
        const auto typed = tariffOf(row);
        if (!typed && !row.energy->text().trimmed().isEmpty() &&
            Rational::fromUserText(row.energy->text(), locale()) <= Rational())
            return fail(row.energy, tr("Enter the energy content as a positive number, such as %1.")
                                        .arg(locale().toString(11.2)));
        if (!typed) {
            const bool isPriceValid = Rational::fromUserText(row.price->text(), locale()).has_value();
            QLineEdit *edit = isPriceValid ? row.charge : row.price;
            return fail(edit,
                        tr("“%1” is not a price. Enter a number with up to six decimals, for example %2.")
                            .arg(edit->text().left(maxQuotedInputLength), locale().toString(0.3245)));
        }
        if (!row.from->text().isEmpty() && !row.from->value())
            return fail(row.from, row.from->errorText());
        const auto changeDate = row.changeDate->validate(row.stored.value_or(Tariff()).from, *row.error);
        if (!changeDate)
            return;
        QList<Tariff> added{*typed};
        if (row.stored && changeDate->isValid()) {
            added.first().from = *changeDate;
            added += *row.stored;
        }
        QList<Tariff> &tariffs = edited.field(row.field->currentData().toString())->tariffs;
        for (const Tariff &tariff : std::as_const(added)) {
            if (std::ranges::find(tariffs, tariff.from, &Tariff::from) != tariffs.end())
                return fail(row.from, tr("Another price starts on this day. Choose a different date."));
            insertSetting(tariffs, tariff);
        }
    }
    creditFeedIn(edited);
    Q_EMIT saveRequested(edited);
}

} // namespace daybook
