#pragma once

#include "models/tracker/tracker.h"
#include "ui/editor/trackerdialog.h"

class QComboBox;
class QGridLayout;

namespace daybook {

class ChangeDateEdit;
class DateTimeEdit;
class ValueEdit;

/// Edits the tariffs of all meters of a tracker, with one row per tariff.
class TariffDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    /// \p tracker must have a visible field that canHavePrices().
    TariffDialog(const Tracker &tracker, QDate today, QWidget *parent = nullptr);

Q_SIGNALS:
    /// Emitted if the input is valid. \p edited differs from the initial tracker only in its tariffs.
    void saveRequested(const daybook::Tracker &edited);

private:
    struct Row
    {
        QComboBox *field;
        DateTimeEdit *from;
        ValueEdit *energy; ///< see Tariff::kilowattHours
        ValueEdit *price;
        ValueEdit *charge;
        QComboBox *period;
        ChangeDateEdit *changeDate;
        InlineMessage *error;
        std::optional<Tariff> stored; ///< empty for a new row
    };

    void addRow(const QString &fieldKey, const std::optional<Tariff> &tariff);
    void updateRows();
    bool mayBeBilledInEnergy() const;
    QString unitOf(const Row &row) const;
    QString currencyOf(const Row &row) const;
    std::optional<Tariff> tariffOf(const Row &row) const;
    bool replacesPastPrice(const Row &row) const;
    void save();

    Tracker m_tracker;
    QDate m_today;
    QList<TrackerField> m_meters;
    QList<Row> m_rows;
    QString m_storedCurrency; ///< of the last tariff, if there is one
    QLineEdit *m_currency;
    InlineMessage *m_currencyMessage;
    QWidget *m_lastControl = nullptr; ///< of the rows, in the tab order
    QGridLayout *m_grid;
};

} // namespace daybook
