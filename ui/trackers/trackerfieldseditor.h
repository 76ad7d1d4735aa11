#pragma once

#include "models/subjects/subjecttraits.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QToolButton;

namespace daybook {

class InlineMessage;

/// Edits the fields of a tracker, with one row per field.
///
/// At first, only the units and limits that fit the subject or are stored are shown, and the names if there
/// are several fields.
class TrackerFieldsEditor final : public QWidget
{
    Q_OBJECT

public:
    /// If \p isStored is true, entries may have values for the fields of \p tracker, so removing a field only
    /// hides it.
    TrackerFieldsEditor(const Tracker &tracker, bool isStored, QWidget *parent = nullptr);

    /// Also shows the formats, and the controls that add, remove and restore fields.
    void showAllOptions();
    void setKind(TrackerKind kind); ///< sets the default of the fields
    bool hasTotals() const;         ///< true if a visible field is an amount or a meter
    bool showsLimits() const;       ///< true if a field has an input for a limit
    bool isTargetChanged() const;
    /// Returns the first visible field with its edited unit and format.
    TrackerField leadingField() const;
    QList<TrackerField> shownFields() const; ///< all fields with their edited units and formats
    bool hasMinimum() const;                 ///< true if a visible field has a lower limit
    bool hasOnlyBudgets() const; ///< true if there are limits, and each is the upper limit of a total
    /// Replaces the fields of \p tracker. If the input is invalid, shows an error, focuses its control and
    /// returns false.
    bool applyTo(Tracker &tracker);

    /// Parses the text of \p edit in the format of \p field. Empty text yields no value. The \p stored value
    /// is kept if its text is unchanged, because the text can be converted and rounded. The error's detail is
    /// a message for the user.
    static Result<std::optional<Quantity>> parseOptional(const QLineEdit &edit, const TrackerField &field,
                                                         const std::optional<Quantity> &stored);

    /// Shows \p stored in \p edit as a value of \p after, unless the user has changed its text for \p before.
    static void followField(QLineEdit &edit, const std::optional<Quantity> &stored,
                            const TrackerField &before, const TrackerField &after);

Q_SIGNALS:
    void edited();
    void primaryFieldChanged(const daybook::TrackerField &before,
                             const daybook::TrackerField &after); ///< in its unit or format

private:
    struct Row
    {
        TrackerField field; ///< the initial state, except for `isHidden`; a new field has no key
        QLineEdit *name = nullptr;
        QLineEdit *unit = nullptr;
        QLineEdit *minimum = nullptr;
        QLineEdit *maximum = nullptr;
        QComboBox *format = nullptr;
        QWidget *options = nullptr; ///< holds the next four controls
        QComboBox *kind = nullptr;
        QCheckBox *canRunBackward = nullptr;
        QComboBox *spendingSign = nullptr;
        QLineEdit *ratingScale = nullptr;
        QToolButton *removeButton = nullptr;
        QLabel *removedNote = nullptr;
        QPushButton *restoreButton = nullptr;
        InlineMessage *error = nullptr;
        TrackerField shown = {}; ///< has the unit and format in which the limits are displayed
    };

    void addRow(const TrackerField &field);
    void addOptions(Row &row);
    void handleFormatChange(qsizetype index);
    void setRowHidden(qsizetype index, bool isHidden);
    bool showsUnit(const Row &row) const;
    bool showsLimit(const Row &row, SubjectTraits::Limits side) const;
    void updateHeadings();
    void updateRows();
    bool isRestorable(const Row &row) const { return m_isStored && !row.field.key.isEmpty(); }
    static TrackerField withFormat(const Row &row);
    std::optional<TrackerField> readRow(const Row &row, const Tracker &tracker) const;

    const SubjectTraits &m_traits;
    TrackerKind m_initialKind;
    bool m_isStored;
    bool m_showsAllOptions = false;
    TrackerKind m_kind;
    QList<Row> m_rows;
    QGridLayout *m_grid;
    QLabel *m_nameHeading;
    QLabel *m_unitHeading;
    QLabel *m_formatHeading;
    QLabel *m_minimumHeading = nullptr;
    QLabel *m_maximumHeading = nullptr;
    QPushButton *m_addButton;
};

} // namespace daybook
