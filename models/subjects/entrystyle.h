#pragma once

#include <QCoreApplication>
#include <QMap>
#include <QStringList>

namespace daybook {

/// A label that the form and the card offer as a button.
struct SuggestedLabel
{
    QString text;             ///< translated
    QStringList translations; ///< in all languages of the interface, because only one translation is loaded

    bool matches(const QString &label) const { return translations.contains(label, Qt::CaseInsensitive); }
    /// Returns the first of \p usedLabels that matches, or else `text`. Devices with different languages then
    /// store the same label, so that its entries have one mean.
    QString toStore(const QStringList &usedLabels) const
    {
        const auto found = std::ranges::find_if(usedLabels, std::bind_front(&SuggestedLabel::matches, this));
        return found == usedLabels.end() ? text : *found;
    }
};

/// Describes how the card, the form and a reminder ask for an entry of one tracker. The defaults are those of
/// a plain tracker.
struct EntryStyle
{
    Q_DECLARE_TR_FUNCTIONS(EntryStyle)

public:
    /// The effect of marking a reminder as done.
    enum class Done { FocusInput, CheckDay, AddDefault, Skip };
    /// The input of the card, apart from the days of SubjectTraits::hasCheckedDays.
    enum class CardInput { Text, Rating, None };

    CardInput cardInput = CardInput::Text;
    bool hasTrend = true;        ///< the card can show a sparkline and a progress bar
    bool hasTarget = true;       ///< the card shows SummaryText::target
    QString cardCheckKey = {};   ///< of a visible check mark that the card offers as a button
    QString addDefaultText = {}; ///< if not empty, the card's button for the default value
    QList<SuggestedLabel> labels = {};
    /// Explains the fields that only qualify an entry, by key. The page offers no chart for them.
    QMap<QString, QString> qualifiers = {};
    bool offersMeterReplacement = true; ///< otherwise only the question about a lower reading offers it

    /// An entry records a failure.
    bool recordsLapses = false;
    Done done = Done::FocusInput;
    QString lastEntryText = tr("%1 · last entry %2"); ///< joins the texts for a due time and the last entry

    // The question whether an entry that has only a note gets the default value, %1:
    QString noteQuestion = tr("Do you want to save the default value, %1, with this note?");
    QString withDefaultText = tr("Save With Value");
    QString withoutDefaultText = tr("Save Without Value");
    QString terminalNoteQuestion = QStringLiteral("Do you want to record %1 with this note?");

    QStringList labelTexts() const
    {
        QStringList texts;
        for (const SuggestedLabel &label : labels)
            texts += label.text;
        return texts;
    }
};

} // namespace daybook
