#pragma once

#include "sync/core/inspection/har.h"
#include "sync/widgets/trafficmodel.h"

#include <QWidget>

class QCheckBox;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace daybook {

class InspectorTable;

/// Shows the recorded requests, and the headers and bodies of the selected request.
class TrafficView final : public QWidget
{
    Q_OBJECT

public:
    explicit TrafficView(QWidget *parent = nullptr);
    ~TrafficView() override;

    /// Replaces the rows. Follows new requests unless the user has scrolled up.
    void setExchanges(const QList<HttpExchange> &exchanges);
    /// Highlights the requests that refer to a record or an operation in \p ids.
    void highlight(const QSet<QUuid> &ids);
    /// Removes all rows, and restores the default filter and export option.
    void reset();

Q_SIGNALS:
    void requestSelected(const daybook::RequestPurpose &purpose);
    void clearRequested();
    void exportRequested(const QString &path, daybook::HarContent content);

private:
    void setupUi();
    void updateDetails();
    void chooseExportFile();

    TrafficModel m_model;
    InspectorTable *m_table;
    QPlainTextEdit *m_details;
    QPushButton *m_detailsButton;
    QCheckBox *m_includeValues;
    QLineEdit *m_filter;
    bool m_isFollowing = true; ///< new requests scroll the table to its end
    qint64 m_lastNumber = 0;   ///< HttpExchange::number of the newest request
    /// HttpExchange::number of the exchange in m_details, and whether that exchange had finished.
    std::pair<qint64, bool> m_shownExchange;
};

} // namespace daybook
