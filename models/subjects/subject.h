#pragma once

#include "models/figures/figurebuilder.h"
#include "models/figures/summarytext.h"
#include "models/setup/setupeditor.h"
#include "models/subjects/entrystyle.h"
#include "models/subjects/subjecttraits.h"

namespace daybook {

/// A predefined tracker. Only habits have a target, because Daybook gives no medical advice. See
/// setupQuestions() for the questions that complete the definition.
struct TrackerTemplate
{
    QString id;          ///< untranslated, such as `blood-pressure`
    QString group;       ///< the translated heading under which the template is listed
    QString description; ///< one translated line
    Tracker tracker;     ///< has translated names and no id; see newTracker()
};

/// The translated name and value of a SubjectSetting.
struct SettingText
{
    QString title = {};
    QString value = {};
};

/// The job of a tracker, such as a medication or money. Each folder next to this file implements one subject,
/// and overrides the functions in which it differs from a plain tracker. See "Subjects" in architecture.md.
///
/// Subjects have no state, so they can be used in any thread.
class Subject
{
    Q_DECLARE_TR_FUNCTIONS(Subject)

public:
    explicit Subject(SubjectTraits subjectTraits) : traits(std::move(subjectTraits)) {}
    virtual ~Subject() = default;
    Q_DISABLE_COPY_MOVE(Subject)

    /// The keys of the fields must be the same in every language, so that scripts and other devices can rely
    /// on them.
    virtual QList<TrackerTemplate> templates(const QLocale &) const { return {}; }
    virtual QList<SetupQuestion> questions(const SetupEditor &) const { return {}; }
    virtual EntryStyle entryStyle(const Tracker &) const { return {}; }

    /// Gives a first day to each setting of a tracker that needs one and has none. The store calls this
    /// function before it saves the tracker, and after another device has changed it.
    virtual void dateSettings(Tracker &, QDate /*today*/) const {}
    /// Moves those settings from the source of a merge to its target that need no choice of the user.
    virtual void mergeSettings(Tracker & /*source*/, Tracker & /*target*/) const {}
    virtual SettingText settingText(const SubjectSetting &, const Tracker &, const QLocale &) const
    {
        return {};
    }

    /// Returns the value of a one-click entry for a day. It is empty only if Tracker::defaultValue is.
    virtual std::optional<Quantity> defaultValue(const Tracker &tracker, QDate) const
    {
        return tracker.defaultValue;
    }
    /// Returns a question about a new or changed entry, which precedes the general ones of checkEntry().
    virtual std::optional<UnusualValue> findQuestion(const Tracker &, const EntryFields &,
                                                     const AdjacentEntries &, bool /*isNew*/) const
    {
        return {};
    }
    /// Returns a sentence about the effect of an entry that has been added, or an empty string.
    virtual QString confirmation(const Tracker &, const EntryFields &, const AdjacentEntries &,
                                 const QLocale &) const
    {
        return {};
    }
    /// Returns the time that is due when the device's clock shows \p now. See "Reminders" in trackers.md.
    virtual std::optional<DueReminder> dueReminder(const Tracker &tracker, const TrackerSummary &summary,
                                                   const OffsetDateTime &now, int dayStartHour) const;

    /// Completes the result of computeStatistics() for the same source, usually in its `details`.
    virtual Result<void> addStatistics(TrackerStatistics &, ReadingSource &) const { return {}; }
    /// Returns the figures of the page and the report, the most important first.
    virtual QList<Figure> figures(const FigureBuilder &builder) const { return builder.figuresOfKind(); }
    /// Completes the result of computeSummary() for the same arguments.
    virtual Result<void> addSummary(TrackerSummary &, ReadingSource &, const TrackerView &,
                                    const Calendar &) const
    {
        return {};
    }
    /// Returns the texts of the card and the sidebar.
    virtual SummaryText describe(const Tracker &view, const TrackerSummary &summary,
                                 const QLocale &locale) const
    {
        return summaryOfKind(view, summary, locale);
    }

    const SubjectTraits traits;

protected:
    using Problem = SetupEditor::Problem;
    enum Group { Health, DailyLife, Home, AnythingElse };

    /// Returns the template for \p tracker, whose color is an index into trackerColors(). The default \p id
    /// is the name of the subject.
    TrackerTemplate createTemplate(Group group, const QString &description, int color, Tracker tracker,
                                   const QString &id = {}) const;
    static Quantity count(qint64 number) { return {*Decimal::fromThousandths(number * 1000), {}}; }
};

/// Returns all subjects, in the order of their templates.
QList<const Subject *> allSubjects();
/// Returns the subject that the visible fields of \p tracker suggest. Tracker::declaredSubject decides
/// between subjects that have the same kind of fields, such as gas and water. A view can differ from its
/// tracker.
const Subject &subjectOf(const Tracker &tracker);
inline const SubjectTraits &traitsOf(const Tracker &tracker) { return subjectOf(tracker).traits; }
inline EntryStyle entryStyleOf(const Tracker &tracker) { return subjectOf(tracker).entryStyle(tracker); }
inline std::optional<Quantity> defaultValueOn(const Tracker &tracker, QDate day)
{
    return subjectOf(tracker).defaultValue(tracker, day);
}
/// Returns true if \p tracker can have a dueReminder().
inline bool hasReminders(const Tracker &tracker) { return tracker.reminder || traitsOf(tracker).hasPortions; }
/// Returns the result of Subject::dueReminder(), unless \p tracker is archived or merged. The function is
/// pure.
std::optional<DueReminder> dueReminder(const Tracker &tracker, const TrackerSummary &summary,
                                       const OffsetDateTime &now, int dayStartHour);
/// Returns true if one key press in an empty input of \p tracker can record an entry, or if any entry is a
/// portion. Only the user may move the focus to such an input.
inline bool isRecordedByOneKey(const Tracker &tracker)
{
    return tracker.defaultValue || traitsOf(tracker).hasPortions || traitsOf(tracker).hasCheckedDays;
}
/// Returns true if \p field adds up a quantity for which suppliers send bills, or one that has a price.
bool isConsumption(const Tracker &tracker, const TrackerField &field);
/// Returns the traits of Tracker::declaredSubject, regardless of the current fields.
const SubjectTraits &declaredTraitsOf(const Tracker &tracker);
/// Returns the key of the view with which a page opens. That is the first visible field, unless the tracker
/// leads with a formula that is a ratio.
QString leadingKeyOf(const Tracker &tracker);

/// Returns the templates by group. The currency and the units follow \p locale.
QList<TrackerTemplate> trackerTemplates(const QLocale &locale = {});
/// Returns the tracker of the template \p id, or no value if there is no such template.
std::optional<Tracker> templateTracker(const QString &id, const QLocale &locale = {});

/// Returns the questions for the subject of \p tracker. Their titles follow the units in \p typed.
QList<SetupQuestion> setupQuestions(const Tracker &tracker, const QLocale &locale, QDate today,
                                    const SetupTexts &typed = {});
/// Returns \p tracker with \p answers, and without Tracker::isSetupPending. Only a count of a stock needs \p
/// now.
SetupResult applySetup(const Tracker &tracker, const SetupAnswers &answers, const Calendar &calendar,
                       QDate today, const QLocale &locale, Instant now = {});

/// Returns the figures that suit the tracker's subject and have a value, the most important first.
QList<Figure> summaryFigures(const TrackerStatistics &statistics, const QLocale &locale = {},
                             FigureMedium medium = FigureMedium::Screen);
/// Returns the texts for \p summary, which belongs to the view leadingKeyOf().
SummaryText summaryText(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale = {});

} // namespace daybook
