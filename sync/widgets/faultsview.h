#pragma once

#include "sync/core/inspection/fault.h"

#include <QWidget>

class QComboBox;
class QLineEdit;
class QPushButton;
class QTreeWidget;

namespace daybook {

class InlineMessage;

/// Lists the active network faults, and lets the user add and remove faults.
///
/// The combo boxes write a fault in the syntax of Fault::fromText(), which the user can then edit.
class FaultsView final : public QWidget
{
    Q_OBJECT

public:
    explicit FaultsView(QWidget *parent = nullptr);

    void setFaults(const QList<Fault> &faults);
    /// Sets the record that the target Selected Record refers to. The target is unavailable without a record.
    void setSelectedRecord(const std::optional<RecordId> &id);

Q_SIGNALS:
    void addRequested(const daybook::Fault &fault);
    /// Requests the removal of \p fault. Requests may have reduced its remaining hits since it was listed.
    void removeRequested(const daybook::Fault &fault);

private:
    QLayout *createPresetButtons();
    void populateComboBoxes();
    void setupUi();
    void updateFaultText();
    void addFault(const QString &text);
    void removeSelected();

    QComboBox *m_effect;
    QComboBox *m_target;
    QComboBox *m_frequency;
    QLineEdit *m_faultEdit;
    InlineMessage *m_error;
    QTreeWidget *m_list;
    QPushButton *m_removeButton;
    QList<Fault> m_faults;
    std::optional<RecordId> m_selectedRecord;
};

} // namespace daybook
