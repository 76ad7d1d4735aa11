#pragma once

#include <QHash>
#include <QSet>
#include <QString>

namespace daybook {

/// Remembers the tracker, field and quantity of each value that a simulated user has typed.
///
/// The oracle shares no code with the product, and sees only the text that a user sees. It recognizes a
/// tracker by its color, a field by the first word of its name, and an entry by its note.
class MeaningOracle
{
public:
    /// An entry as a device displays it.
    struct ShownEntry
    {
        QString note;
        QString trackerColor;
        QList<std::pair<QString, QString>> values; ///< the name of each field, and text such as `80 kg`
    };

    void recordEntry(const ShownEntry &typed);
    /// Allows the entry \p note in another tracker. Its earlier trackers stay allowed, because an undo or a
    /// conflict can return it there.
    void allowTracker(const QString &note, const QString &trackerColor);
    /// Allows the typed number of \p fieldName in the entry \p note to have \p unit.
    void allowUnit(const QString &note, const QString &fieldName, const QString &unit);
    void allowDeletion(const QString &note) { m_entries[note].mayBeDeleted = true; }

    /// Returns the violation, or an empty string if \p shown has a meaning that a user gave it.
    QString check(const ShownEntry &shown) const;
    /// Returns the violation, or an empty string if \p notes has each entry once, unless it may be deleted.
    QString checkCompleteness(const QStringList &notes) const;

private:
    struct Meaning
    {
        QSet<QString> trackerColors;
        QHash<QString, QStringList> values;
        bool mayBeDeleted = false;
    };

    QHash<QString, Meaning> m_entries;
};

} // namespace daybook
