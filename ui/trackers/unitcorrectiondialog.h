#pragma once

#include "models/tracker/editing/unitcorrection.h"
#include "ui/editor/trackerdialog.h"

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QRadioButton;

namespace daybook {

/// Asks which unit the numbers of some entries were meant to have, and previews the correction.
class UnitCorrectionDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    using Counts = QMap<QString, QMap<QString, qint64>>; ///< numbers of entries, by field key and unit

    /// The reason for correcting all entries of a tracker.
    enum class Reason {
        LeftOutValues,
        ChangedUnit, ///< the user can also keep the entries as they are
    };

    /// Asks about the selected \p entries of \p tracker. Targets and sensors change only if the user selects
    /// them. See canCorrect().
    UnitCorrectionDialog(const Tracker &tracker, const QList<Entry> &entries, QWidget *parent);
    /// Proposes \p corrections for all entries of \p tracker, which has its new units.
    UnitCorrectionDialog(const Tracker &tracker, const QList<UnitCorrection> &corrections,
                         const Counts &counts, Reason reason, QWidget *parent);

    /// Returns true if a value of \p entries can get another unit that its field in \p tracker accepts.
    static bool canCorrect(const Tracker &tracker, const QList<Entry> &entries);

Q_SIGNALS:
    /// Requests BulkEditor::correctUnits(). \p corrections is not empty.
    void correctionRequested(const QList<daybook::UnitCorrection> &corrections);
    void keepRequested(); ///< requests to save the tracker without a correction

protected:
    void showEvent(QShowEvent *event) override;

private:
    struct Row
    {
        UnitCorrection correction;
        QComboBox *unit;
    };

    UnitCorrectionDialog(Tracker tracker, Counts counts, QWidget *parent);

    void addRow(const UnitCorrection &correction);
    void addKeepChoice();
    QList<UnitCorrection> corrections() const;
    bool keepsEntries() const;
    QString effectOf(const UnitCorrection &correction) const;
    void updatePreview();
    void submit();

    Tracker m_tracker;
    Counts m_counts;
    QList<Row> m_rows;
    QList<UnitCorrection> m_changedUnits; ///< replaces `m_rows` for Reason::ChangedUnit
    QFormLayout *m_form;
    QRadioButton *m_keepButton = nullptr; ///< only for Reason::ChangedUnit
    QWidget *m_details;                   ///< holds the next three widgets
    QLabel *m_preview;
    QCheckBox *m_targets;
    QCheckBox *m_sensors;
};

} // namespace daybook
