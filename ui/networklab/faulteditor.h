#pragma once

#include <QWidget>

class QComboBox;
class QLabel;
class QSpinBox;

namespace daybook {

/// A form for building a fault specification from a kind, its parameters and a frequency.
class FaultEditor final : public QWidget
{
    Q_OBJECT

public:
    /// The items of the frequency combo box, in order.
    enum class Frequency { Once, Times, Always, Percent };

    explicit FaultEditor(QWidget *parent = nullptr);

    /// Returns the specification, such as `status=503,retry-after=5,percent=30,seed=1`.
    QString fault() const;

Q_SIGNALS:
    void addRequested(const QString &fault);

private:
    void populateComboBoxes();
    void setupUi();
    void updateControls();
    bool hasLatency() const;
    bool hasRetryAfter() const;
    bool hasSeed() const;
    Frequency frequency() const;

    QComboBox *m_kind;
    QSpinBox *m_retryAfter;
    QSpinBox *m_latency;
    QComboBox *m_frequency;
    QSpinBox *m_times;
    QSpinBox *m_percent;
    QSpinBox *m_seed;
    QLabel *m_commandLine;
    QList<QLabel *> m_labels; ///< Each label is visible only while its buddy is.
};

} // namespace daybook
