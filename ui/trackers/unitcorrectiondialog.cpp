#include "ui/trackers/unitcorrectiondialog.h"

#include "models/tracker/valuetext.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/widgets/dialogsize.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

UnitCorrectionDialog::Counts countUnitsOf(const QList<Entry> &entries)
{
    UnitCorrectionDialog::Counts counts;
    for (const Entry &entry : entries) {
        for (const auto &[key, value] : entry.fields.values.asKeyValueRange())
            ++counts[key][value.unit];
    }
    return counts;
}

/// Returns the units that can replace \p from in \p field.
QStringList replacementUnits(const TrackerField &field, const QString &from)
{
    QStringList units = field.convertibleUnits();
    if (units.isEmpty())
        units += field.displayUnit();
    units.removeIf([&](const QString &unit) {
        const auto stored = field.normalized({{}, unit});
        return !stored || stored->unit == from;
    });
    return units;
}

/// Returns true if \p correction probably gives the numbers a better name, and not another meaning.
bool onlyRenamesUnit(const UnitCorrection &correction)
{
    return isSpellingOf(correction.from, correction.to) ||
           (!dimensionOf(correction.from) && !isCurrency(correction.from));
}

QString correctedUnitName(const QString &unit)
{
    return unit.isEmpty() ? UnitCorrectionDialog::tr("no unit") : unit;
}

} // namespace

UnitCorrectionDialog::UnitCorrectionDialog(Tracker tracker, Counts counts, QWidget *parent)
    : TrackerDialog(tr("Correct the Unit"), tr("C&orrect"), parent),
      m_tracker(std::move(tracker)),
      m_counts(std::move(counts)),
      m_form(new QFormLayout),
      m_details(new QWidget),
      m_preview(createWrappingLabel()),
      m_targets(new QCheckBox(tr("Also correct &targets, goals and recurring entries"))),
      m_sensors(new QCheckBox)
{
    m_preview->setObjectName(u"previewLabel"_s);
    m_targets->setObjectName(u"targetsCheckBox"_s);
    m_sensors->setObjectName(u"sensorsCheckBox"_s);
    auto *details = new QVBoxLayout(m_details);
    details->setContentsMargins({});
    for (QWidget *widget : QWidgetList{m_preview, m_targets, m_sensors})
        details->addWidget(widget);
    auto *choices = new QWidget;
    choices->setLayout(m_form);
    m_form->setContentsMargins({});
    details->addStretch();
    addWidget(choices);
    resize(32 * fontMetrics().height(), 0);
    connect(this, &TrackerDialog::submitted, this, &UnitCorrectionDialog::submit);
}

UnitCorrectionDialog::UnitCorrectionDialog(const Tracker &tracker, const QList<Entry> &entries,
                                           QWidget *parent)
    : UnitCorrectionDialog(tracker, countUnitsOf(entries), parent)
{
    for (const TrackerField &field : tracker.visibleFields()) {
        for (const QStringList units = m_counts.value(field.key).keys(); const QString &unit : units)
            addRow({field.key, unit, unit});
    }
    addWidget(m_details, 1);
    updatePreview();
}

UnitCorrectionDialog::UnitCorrectionDialog(const Tracker &tracker, const QList<UnitCorrection> &corrections,
                                           const Counts &counts, Reason reason, QWidget *parent)
    : UnitCorrectionDialog(tracker, counts, parent)
{
    if (reason == Reason::ChangedUnit) {
        m_changedUnits = corrections;
        addKeepChoice();
    } else {
        for (const UnitCorrection &correction : corrections)
            addRow(correction);
    }
    m_targets->setChecked(true);
    m_sensors->setChecked(true);
    addWidget(m_details, 1);
    updatePreview();
}

bool UnitCorrectionDialog::canCorrect(const Tracker &tracker, const QList<Entry> &entries)
{
    const Counts counts = countUnitsOf(entries);
    return std::ranges::any_of(tracker.visibleFields(), [&counts](const TrackerField &field) {
        return std::ranges::any_of(counts.value(field.key).keys(), [&field](const QString &unit) {
            return !replacementUnits(field, unit).isEmpty();
        });
    });
}

void UnitCorrectionDialog::addRow(const UnitCorrection &correction)
{
    const TrackerField &field = *m_tracker.field(correction.fieldKey);
    const QStringList units = replacementUnits(field, correction.from);
    if (units.isEmpty())
        return;
    auto *box = new QComboBox;
    box->setObjectName(u"unitComboBox"_s);
    box->addItem(tr("%1 (unchanged)").arg(correctedUnitName(correction.from)), correction.from);
    for (const QString &unit : units)
        box->addItem(correctedUnitName(unit), unit);
    box->setCurrentIndex(std::max(box->findData(correction.to), 0));
    //: A field and a unit
    auto *label = new QLabel(
        tr("%1 (%2) was meant as:").arg(m_tracker.uniqueNameOf(field), correctedUnitName(correction.from)));
    label->setTextFormat(Qt::PlainText);
    box->setAccessibleName(label->text());
    m_form->addRow(label, box);
    m_rows.append({correction, box});
    m_rows.first().unit->setFocus();
    connect(box, &QComboBox::currentIndexChanged, this, &UnitCorrectionDialog::updatePreview);
}

void UnitCorrectionDialog::addKeepChoice()
{
    const bool canConvert = std::ranges::all_of(m_changedUnits, [this](const UnitCorrection &change) {
        return m_tracker.field(change.fieldKey)->accepts(change.from);
    });
    setWindowTitle(tr("Change Unit"));
    acceptButton().setText(tr("&Save"));
    if (canConvert)
        m_keepButton = new QRadioButton(tr("Con&vert: the entries are right"));
    else
        m_keepButton = new QRadioButton(tr("&Leave the entries as they are"));
    m_keepButton->setObjectName(u"keepButton"_s);
    auto *correctButton = new QRadioButton(tr("C&orrect: the numbers were meant in the new unit"));
    correctButton->setObjectName(u"correctButton"_s);
    m_form->addRow(new QLabel(tr("How does the new unit apply to the existing entries?")));
    m_form->addRow(m_keepButton);
    m_form->addRow(correctButton);
    const bool onlyRenames = std::ranges::all_of(m_changedUnits, onlyRenamesUnit);
    QRadioButton *suggested = onlyRenames ? correctButton : m_keepButton;
    suggested->setChecked(true);
    suggested->setFocus();
    connect(m_keepButton, &QRadioButton::toggled, this, &UnitCorrectionDialog::updatePreview);
}

bool UnitCorrectionDialog::keepsEntries() const { return m_keepButton && m_keepButton->isChecked(); }

QList<UnitCorrection> UnitCorrectionDialog::corrections() const
{
    QList<UnitCorrection> chosen = m_changedUnits;
    for (const auto &[correction, unit] : m_rows) {
        if (unit->currentIndex() > 0)
            chosen.append({correction.fieldKey, correction.from, unit->currentData().toString()});
    }
    for (UnitCorrection &correction : chosen) {
        correction.includesTargets = m_targets->isChecked();
        correction.includesSensors = m_sensors->isChecked();
    }
    return chosen;
}

QString UnitCorrectionDialog::effectOf(const UnitCorrection &correction) const
{
    const TrackerField &field = *m_tracker.field(correction.fieldKey);
    const QString name = m_tracker.uniqueNameOf(field);
    const auto count = static_cast<int>(m_counts.value(field.key).value(correction.from));
    const Decimal number = *Decimal::fromThousandths(10'000);
    const auto example = [&](const QString &unit) {
        return (number.toUserText(locale()) + u' ' + unit).trimmed();
    };
    if (!keepsEntries())
        return tr("%1: %Ln entry(s) will change from %2 to %3. For example, %4 becomes %5.", nullptr, count)
            .arg(name, correctedUnitName(correction.from), correctedUnitName(correction.to),
                 example(correction.from), example(correction.to));
    if (field.accepts(correction.from))
        return tr("%1: No entry changes. For example, %2 is shown as %3.")
            .arg(name, example(correction.from), formatQuantity(field, {number, correction.from}, locale()));
    return tr("%1: Daybook cannot convert these units, so %Ln entry(s) will be left out of the figures. "
              "Targets in the old unit have no effect.",
              nullptr, count)
        .arg(name);
}

void UnitCorrectionDialog::updatePreview()
{
    QStringList effects;
    QStringList sensors;
    bool affectsTargets = false;
    for (const UnitCorrection &correction : corrections()) {
        effects += effectOf(correction);
        sensors += correction.affectedSensors(m_tracker);
        affectsTargets = affectsTargets || correction.affectsTargets(m_tracker);
    }
    sensors.removeDuplicates();
    if (effects.isEmpty())
        m_preview->setText(tr("Choose the unit that was meant. The numbers stay the same."));
    else
        m_preview->setText(effects.join(u'\n'));
    m_targets->setVisible(affectsTargets && !keepsEntries());
    m_sensors->setVisible(!sensors.isEmpty() && !keepsEntries());
    QString names =
        fontMetrics().elidedText(sensors.join(u", "), Qt::ElideRight, 16 * fontMetrics().height());
    //: %1 is a list of sensors.
    m_sensors->setText(tr("Also correct &future readings from %1").arg(names.replace(u'&', u"&&"_s)));
    acceptButton().setEnabled(!effects.isEmpty());
    growToFit(*this);
}

void UnitCorrectionDialog::showEvent(QShowEvent *event)
{
    TrackerDialog::showEvent(event);
    growToFit(*this);
}

void UnitCorrectionDialog::submit()
{
    if (keepsEntries()) {
        Q_EMIT keepRequested();
        return;
    }
    const QList<UnitCorrection> chosen = corrections();
    for (const UnitCorrection &first : chosen) {
        const auto result = m_tracker.field(first.fieldKey)->normalized({{}, first.to});
        const auto correctsAgain = [&](const UnitCorrection &second) {
            return result && second.fieldKey == first.fieldKey && second.from == result->unit;
        };
        if (std::ranges::any_of(chosen, correctsAgain))
            return showMessage(
                tr("These choices would change some entries twice. Correct one unit at a time."));
    }
    Q_EMIT correctionRequested(chosen);
}

} // namespace daybook
