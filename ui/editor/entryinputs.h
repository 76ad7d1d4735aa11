#pragma once

#include "models/checks/checkedentry.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/trackermapping.h"

#include <QWidget>

#include <functional>

class QCheckBox;
class QHBoxLayout;

namespace daybook {

class ChoiceButtons;
class EntryLookup;
class FlowLayout;
class InlineMessage;
class PaymentInputs;
class SplitEdit;
class SuggestionEdit;
class ValueInput;
struct FieldError;

/// The inputs that EntryForm and EntryEditDialog share: a tracker chooser, the tracker's values and the
/// label.
///
/// The inputs wrap into rows, and errors and questions appear below them. A slash, semicolon or space in a
/// value moves on to the next value, so `120/80 64` fills three inputs. In a locale that groups digits with
/// spaces, a text with a space is split only when it is validated. The same applies if slashDivides().
///
/// If the tracker has a pairedIncomeKey(), a switch shows either the spending or the income, and moves the
/// text between them. Both inputs appear instead if both have a value.
class EntryInputs final : public QWidget
{
    Q_OBJECT

public:
    /// The object names of the inputs start with \p namePrefix.
    explicit EntryInputs(QString namePrefix, QWidget *parent = nullptr);

    /// Appends \p input below \p caption. It receives the focus if the entry field \p field is invalid. An
    /// input with a \p stretch factor gets the spare width of its row.
    void addInput(const QString &field, const QString &caption, QWidget *input, int stretch = 0);
    /// Makes \p input, which is outside this widget, receive the focus if the entry field \p field is
    /// invalid.
    void setExternalInput(const QString &field, QWidget *input) { m_inputs[field] = input; }
    /// Hides or shows \p input, which addInput() has added, and its caption.
    void setInputHidden(QWidget *input, bool hidden);

    /// Makes a duration follow the clock changes around the result of \p source; see applyClockChange().
    void setTimeSource(std::function<Result<EntryTime>()> source) { m_timeSource = std::move(source); }
    void updateDescriptions(); ///< Call it after the result of the time source has changed.

    void setLookup(const EntryLookup *lookup) { m_lookup = lookup; } ///< \p lookup may be null.
    /// Sets the \p labels to suggest if there is no lookup.
    void setLabelSuggestions(const QStringList &labels) { m_labelSuggestions = labels; }
    void setTrackers(const TrackerList &trackers);
    void setToday(QDate today) { m_today = today; } ///< The next setTracker() shows its default value.
    /// Shows the fields of \p tracker, and hides the chooser.
    ///
    /// If only the definition has changed, each text stays with its field, and a removed field remains
    /// visible while it has text.
    void setTracker(const Tracker &tracker);
    /// Shows \p entry for editing. Call setTrackers() first.
    ///
    /// A value that the tracker cannot convert or does not define is edited in its own unit.
    void setEntry(const Entry &entry);

    /// Returns the nonempty texts of the visible inputs. The keys are `tracker`, `label`,
    /// `values.FIELD`, `replacedReadings.FIELD`, `transfer`, and those of SplitEdit::texts().
    QMap<QString, QString> texts() const;
    /// Replaces the contents of all inputs with \p texts, and hides the message.
    void setTexts(const QMap<QString, QString> &texts);
    QString label() const;
    void setLabel(const QString &label);
    /// Hides or shows the input for the label. It appears by itself when it gets a text.
    void setLabelHidden(bool hidden);

    /// Returns the entry with the time \p recordedAt and the optional fields \p otherTexts. Inputs that are
    /// unchanged since setEntry() keep their stored values.
    ///
    /// Shows the error or the question of checkEntry() and returns no value if there is one. Calling the
    /// function again with the same input confirms the entry. Also asks before it adds the default value to a
    /// note.
    std::optional<CheckedEntry> validate(const Result<EntryTime> &recordedAt,
                                         QMap<QString, QString> otherTexts);
    /// Returns the tracker that must be saved together with the result of validate(), because it may need
    /// further fields for the edited entry.
    std::optional<Tracker> trackerToSave() const;
    /// Returns the key in texts() of the first value.
    QString firstValueName() const { return boundInputs().constFirst().name(); }
    /// Shows and focuses the inputs for the last readings of the old meter.
    void startMeterReplacement(const QString &fieldKey = {});

    void startSplit(); ///< Shows and focuses the inputs for the parts of a payment.

    void focusFirstValue();
    InlineMessage &message() const { return *m_message; }

Q_SIGNALS:
    /// Emitted after the user has accepted a suggestion or confirmed a value. The owner should save again.
    void submitRequested();

protected:
    void focusInEvent(QFocusEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// A ValueInput with its meaning.
    struct BoundInput
    {
        ValueInput *input = nullptr;
        TrackerField field;
        bool isOldMeter = false; ///< the input is for EntryFields::replacedReadings

        QString name() const; ///< the key in texts()
        std::optional<Quantity> valueIn(const EntryFields &entry) const;
        void setValueIn(EntryFields &entry, const std::optional<Quantity> &value) const;
    };

    QWidget *createCell(QWidget *input, const QString &text = {}, int stretch = 0);
    void createValueInputs(QList<ValueInput *> &inputs, QWidget *predecessor, const QString &objectName);
    QString describe(const TrackerField &field, const QString &text) const;
    QList<BoundInput> boundInputs() const;
    std::optional<Tracker> chosenTracker() const;
    void updateTracker();
    void moveEntry(const Tracker &target);
    void showEntryValues();
    Tracker shownTracker() const;
    std::optional<Quantity> defaultValue(const BoundInput &bound, QDate day) const;
    QString placeholderText(const BoundInput &bound) const;
    bool isMeter(const TrackerField &field) const
    {
        return m_tracker.aggregationOf(field) == TrackerKind::Meter;
    }
    void updateInputs();
    void updateVisibleValues();
    void switchAmount(int choice);
    ValueInput *firstShownInput() const;
    void updateLabelButtons();
    void toggleLabel(int index);
    void setValueTexts(const QMap<QString, QString> &texts);

    qsizetype positionOf(const QObject *edit) const;
    bool handleSeparator(qsizetype position, const QString &typed);
    void distributeText(qsizetype position, const QString &text, qsizetype inputCount);
    bool distributeTexts();
    void showValueError(ValueInput *input, const FieldError &error);

    bool readValues(EntryFields &entry);
    bool applyDefaultValue(EntryFields &entry, const QString &note);
    void askAboutDefaultValue(const BoundInput &first, const Quantity &value);
    bool hasBothMeterReadings(const EntryFields &entry);
    void ask(const UnusualValue &question);

    QString m_namePrefix;
    FlowLayout *m_layout;
    QHBoxLayout *m_trailingRow; ///< holds the inputs of addInput(), which wrap together
    SuggestionEdit *m_chooser;
    SplitEdit *m_parts;
    PaymentInputs *m_payment;
    ChoiceButtons *m_amountSwitch;
    QCheckBox *m_replacedCheckBox;
    ChoiceButtons *m_labelButtons;
    SuggestionEdit *m_label;
    QStringList m_labelSuggestions;
    InlineMessage *m_message;
    /// By position in m_fields. Surplus inputs are hidden and keep their text.
    QList<ValueInput *> m_valueInputs;
    QList<ValueInput *> m_oldMeterInputs;
    ValueInput *m_incomeInput = nullptr; ///< alternates with the first input; null without m_amountSwitch
    QMap<QString, QWidget *> m_inputs;   ///< by the name of the entry field

    std::function<Result<EntryTime>()> m_timeSource;
    const EntryLookup *m_lookup = nullptr;
    TrackerList m_trackers;
    QDate m_today;
    std::optional<Tracker> m_fixedTracker;
    Tracker m_tracker;            ///< m_fixedTracker, or the tracker in the chooser
    QList<TrackerField> m_fields; ///< the fields that have an input
    std::optional<Entry> m_entry;
    EntryFields m_sourceValues;              ///< the edited entry in its own tracker
    EntryFields m_shownValues;               ///< m_sourceValues in m_tracker
    std::optional<TrackerMapping> m_mapping; ///< set if the edited entry moves to m_tracker
    QString m_moveProblem;                   ///< explains why the entry cannot move to the chosen tracker
    QMap<QString, QString> m_initialTexts;
    /// The question that the next validate() accepts, with the result of texts() at that question.
    std::optional<std::pair<UnusualValue, QMap<QString, QString>>> m_answered;
    std::function<void(const QString &)> m_handleChoice; ///< handles the buttons of the current message
    QString m_lastTyped;                                 ///< the text of the last key press in a value
    bool m_isDefaultValueDeclined = false;
};

} // namespace daybook
