#include "models/tracker/trackerview.h"

#include "models/tracker/calculator.h"

namespace daybook {

TrackerView::TrackerView(const Tracker &tracker) : Tracker(tracker) { focusOnStoredField(tracker, {}); }

TrackerView::TrackerView(const Tracker &tracker, const QString &fieldKey) : Tracker(tracker)
{
    if (const CalculatedField *calculated = tracker.calculatedField(fieldKey))
        focusOnCalculatedField(tracker, *calculated);
    else
        focusOnStoredField(tracker, fieldKey);
}

QStringList TrackerView::keysOf(const Tracker &tracker)
{
    QStringList keys;
    QList<TrackerKind> kinds;
    for (const TrackerField &field : tracker.visibleFields()) {
        if (!kinds.contains(tracker.aggregationOf(field)))
            keys += field.key;
        kinds += tracker.aggregationOf(field);
    }
    for (const CalculatedField &field : tracker.shownCalculatedFields())
        keys += field.key;
    return keys;
}

TrackerView TrackerView::inputView() const
{
    TrackerView view = *this;
    const QString key = view.fields.takeLast().key;
    const Calculator calculator(view, key);
    const QList<TrackerField> inputs = calculator.inputs();
    for (TrackerField &field : view.fields)
        field.isHidden = !calculator.usesOdometer() &&
                         std::ranges::find(inputs, field.key, &TrackerField::key) == inputs.end();
    return view;
}

void TrackerView::focusOnStoredField(const Tracker &tracker, const QString &fieldKey)
{
    const QList<TrackerField> visible = tracker.visibleFields();
    if (visible.isEmpty())
        return;
    const auto found = std::ranges::find(visible, fieldKey, &TrackerField::key);
    const TrackerField &leading = found == visible.end() ? visible.first() : *found;
    kind = tracker.aggregationOf(leading);
    isLeading = leading.key == visible.first().key;
    bool isReached = false;
    for (TrackerField &field : fields) {
        isReached = isReached || field.key == leading.key;
        field.isHidden = field.isHidden || !isReached || tracker.aggregationOf(field) != kind;
    }
}

void TrackerView::focusOnCalculatedField(const Tracker &tracker, const CalculatedField &calculated)
{
    for (TrackerField &field : fields) {
        field.aggregation = tracker.aggregationOf(field);
        field.isHidden = true;
    }
    kind = Calculator(tracker, calculated.key).kind();
    fields += calculated.toField();
}

} // namespace daybook
