#include "ui/trackers/mappingeditor.h"

#include "models/tracker/valuetext.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

#include <QComboBox>
#include <QDialog>
#include <QFormLayout>
#include <QLabel>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Limits the height of the dialog. An entry of a further tracker moves only if its fields are unambiguous.
constexpr qsizetype maxMappingRows = 2 * maximumTrackerFields;

bool needsSpendingSign(const Tracker &tracker, const TrackerField &field)
{
    return field.spendingSign == 0 && isCurrency(field.unit) &&
           tracker.aggregationOf(field) == TrackerKind::Amount;
}

QLabel *createPlainLabel(const QString &text)
{
    auto *label = new QLabel(text);
    label->setTextFormat(Qt::PlainText);
    return label;
}

} // namespace

MappingEditor::MappingEditor(QWidget *parent) : QWidget(parent), m_form(new QFormLayout(this))
{
    m_form->setContentsMargins({});
    hide();
}

void MappingEditor::setMappings(const QList<TrackerMapping> &mappings)
{
    m_mappings = mappings;
    m_rows.clear();
    while (m_form->rowCount() > 0)
        m_form->removeRow(0);
    bool hasMoney = false;
    for (qsizetype index = 0; index < mappings.size(); ++index) {
        const TrackerMapping &mapping = mappings.at(index);
        const QList<TrackerField> fields = mapping.source.visibleFields();
        if (m_rows.size() >= maxMappingRows)
            break;
        for (const TrackerField &from : fields)
            addFieldRow(index, from);
        const auto isMoney = [&mapping](const TrackerField &from) {
            return mapping.needsSpendingSigns(from);
        };
        if (std::ranges::any_of(mapping.source.fields, isMoney)) {
            hasMoney = true;
            addSignRow(mapping.source);
        }
    }
    if (hasMoney)
        addSignRow(mappings.first().target);
    if (std::ranges::any_of(mappings, &TrackerMapping::isAmbiguous)) {
        QLabel *note = createWrappingLabel(tr("The fields differ. Check where each value goes."));
        m_form->insertRow(0, note);
    }
    updateEffects();
    for (QWidget *child : findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        child->show(); // growToFit() counts only visible widgets.
    setHidden(mappings.isEmpty());
    updateGeometry();
    if (auto *dialog = qobject_cast<QDialog *>(window()))
        growToFit(*dialog);
}

void MappingEditor::addFieldRow(qsizetype mapping, const TrackerField &from)
{
    const TrackerMapping &shown = m_mappings.at(mapping);
    auto *box = new QComboBox;
    box->setObjectName(u"targetFieldComboBox"_s);
    for (const TrackerField &to : shown.target.fields) {
        if (shown.keys.value(from.key) == to.key || (!to.isHidden && shown.isCompatible(from, to)))
            box->addItem(to.title(), to.key);
    }
    const QString removedKey = shown.hidesValuesOf(from) ? shown.keys.value(from.key) : QString();
    const int restoreIndex = box->count();
    if (!removedKey.isEmpty())
        box->addItem(tr("Restore “%1”").arg(shown.target.field(removedKey)->name), removedKey);
    box->addItem(tr("New field “%1”").arg(from.name), QString());
    box->setCurrentIndex(box->findData(shown.keys.value(from.key)));
    QString name = from.title();
    if (m_mappings.size() > 1)
        name = tr("%1: %2").arg(shown.source.title(), from.title());
    box->setAccessibleName(tr("Field for %1").arg(name));
    QLabel *effect = createPlainLabel({});
    effect->setObjectName(u"effectLabel"_s);
    effect->setForegroundRole(QPalette::PlaceholderText);
    auto *row = new QHBoxLayout;
    row->addWidget(box);
    row->addWidget(effect, 1);
    m_form->addRow(createPlainLabel(name + u" →"_s), row);
    m_rows.append({mapping, from.key, effect});
    connect(box, &QComboBox::currentIndexChanged, this,
            [this, box, mapping, removedKey, restoreIndex, key = from.key](int index) {
                if (!removedKey.isEmpty()) {
                    for (TrackerMapping &other : m_mappings)
                        other.target.field(removedKey)->isHidden = index != restoreIndex;
                }
                if (const QString to = box->currentData().toString(); to.isEmpty())
                    m_mappings[mapping].keys.remove(key);
                else
                    m_mappings[mapping].keys.insert(key, to);
                updateEffects();
            });
}

/// Asks for the sign of spending if \p tracker does not record it yet.
void MappingEditor::addSignRow(const Tracker &tracker)
{
    QStringList keys;
    for (const TrackerField &field : tracker.fields) {
        if (needsSpendingSign(tracker, field))
            keys += field.key;
    }
    if (keys.isEmpty())
        return;
    auto *box = new QComboBox;
    box->setObjectName(u"spendingSignComboBox"_s);
    box->addItem(tr("Positive numbers"), 1);
    box->addItem(tr("Negative numbers, as in a bank statement"), -1);
    box->setPlaceholderText(tr("Choose…"));
    box->setCurrentIndex(-1);
    box->setAccessibleName(tr("Spending in “%1”:").arg(tracker.title()));
    m_form->addRow(createPlainLabel(box->accessibleName()), box);
    connect(box, &QComboBox::currentIndexChanged, this, [this, box, keys, id = tracker.id] {
        for (TrackerMapping &mapping : m_mappings) {
            Tracker &answered = mapping.source.id == id ? mapping.source : mapping.target;
            for (TrackerField &field : answered.fields) {
                if (answered.id == id && keys.contains(field.key))
                    field.spendingSign = box->currentData().toInt();
            }
        }
        updateEffects();
    });
}

void MappingEditor::updateEffects()
{
    for (const Row &row : std::as_const(m_rows)) {
        const TrackerMapping &mapping = m_mappings.at(row.mapping);
        const TrackerField &from = *mapping.source.field(row.key);
        const TrackerField *to = mapping.target.field(mapping.keys.value(row.key));
        const qint64 thousandths = from.spendingSign < 0 ? -10'000 : 10'000;
        const Quantity example = from.displayed(*Decimal::fromThousandths(thousandths));
        const QString before = formatQuantity(from, example, locale());
        const QString after = to ? formatQuantity(*to, mapping.convert(from, example), locale()) : before;
        QString effect;
        if (to && !mapping.isCompatible(from, *to))
            effect = tr("The units or kinds differ.");
        else if (mapping.hidesValuesOf(from))
            effect = tr("Stays removed. The values are kept, but not shown.");
        else if (before != after)
            effect = tr("%1 becomes %2").arg(before, after);
        row.effect->setText(effect);
    }
    Q_EMIT mappingsChanged();
}

Result<QList<TrackerMapping>> MappingEditor::mappings() const
{
    for (qsizetype index = 0; index < m_mappings.size(); ++index) {
        TRY(m_mappings.at(index).check());
        if (m_mappings.at(index).isAmbiguous && index > m_rows.last().mapping)
            return Error{ErrorKind::InvalidArgument,
                         tr("The entries belong to too many different trackers. Select fewer entries."),
                         incompatibleTrackers};
    }
    return m_mappings;
}

} // namespace daybook
