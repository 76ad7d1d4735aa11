#pragma once

#include "models/entry/entry.h"
#include "sync/client/network/networktransport.h"

#include <QHash>
#include <QObject>
#include <QTextStream>
#include <QTimer>

#include <memory>

namespace daybook {

class Application;

/// Demonstrates offline editing by operating the main window automatically.
///
/// The tour goes offline, saves three entries, and goes online with a fault that drops the first response. It
/// prints each state change, reads the entries back from the server and saves a screenshot. Lives on the GUI
/// thread and emits finished() once.
class GuidedTour final : public QObject
{
    Q_OBJECT

public:
    /// \p application must be started and must outlive the tour.
    GuidedTour(Application &application, QString screenshotPath, QObject *parent = nullptr);
    ~GuidedTour() override;

    void start();

Q_SIGNALS:
    void finished(bool success);

private:
    void printLine(const QString &line);
    void goOffline();
    void saveNext();
    void goOnline();
    void printStates(const QList<RecordId> &ids);
    void checkDrained();
    void printAttempts();
    void selectEntry(const RecordId &id);
    void verifyOnServer();
    void fetchNextEntry(const QString &accessToken);
    void printServerEntry(const RecordId &id, const TransportReply &reply);
    void finish(bool success);

    Application &m_application;
    QString m_screenshotPath;
    QTextStream m_out;
    QTimer m_timeout;
    QList<RecordId> m_ids;
    QHash<RecordId, QString> m_lastState;
    NetworkTransport m_network;
    std::unique_ptr<TransportCall> m_call;
    qsizetype m_fetchedCount = 0;
    int m_foundCount = 0;
    int m_replayedCount = 0;
    bool m_isSaving = false; ///< distinguishes the tour's entries from entries that the server sends
    bool m_isOnline = false;
    bool m_isFinished = false;
};

} // namespace daybook
