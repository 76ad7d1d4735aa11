#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// Converts one tracker of Daybook 2.0, and the numbers of its entries. The result is the same on all
/// devices.
class Version2Tracker
{
public:
    /// Returns the id of the tracker with \p key. It is that of defaultTracker() for the empty key.
    static RecordId idOf(const QString &key);

    /// Converts the \p record of a tracker. For a category without a record, it has only the member `key`.
    explicit Version2Tracker(const Fields &record = {});

    /// Describes the old tracker whose conversion is \p converted. A field that has had several units has no
    /// storedUnit().
    static Version2Tracker fromConverted(const Tracker &converted);

    /// Adds \p setting if it is a target, a tariff or a skipped day.
    void addSetting(const Fields &setting);
    /// Converts the values, the label and the note of \p entry. Fails if its values are damaged.
    Result<EntryFields> contentOf(const Fields &entry) const;
    /// Converts the bare numbers in \p values, which were converted without this definition.
    EntryValues completed(EntryValues values) const;

    const Tracker &tracker() const { return m_tracker; }
    /// Returns the unit of the bare numbers of the field \p key.
    QString storedUnit(const QString &key) const { return m_storedUnits.value(key); }
    /// Returns the case-folded names under which a sensor may know the tracker: the current and the first
    /// one.
    QSet<QString> foldedNames() const;

private:
    void addFields(const Fields &record);
    void addField(const QString &key, const Fields &initial, const Fields &record);
    void addFormulas(const Fields &formulas);
    void setState(const Fields &record);
    Quantity convert(const TrackerField &field, Decimal stored,
                     const QList<Quantity> &typedCopies = {}) const;
    std::optional<Quantity> convertText(const TrackerField &field, const QString &text) const;

    Tracker m_tracker;
    QString m_key;
    QMap<QString, QString> m_storedUnits; ///< the unit of the bare numbers, by field key
};

} // namespace daybook
