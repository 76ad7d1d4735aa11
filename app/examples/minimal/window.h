#pragma once

#include "entrymodel.h"
#include "store.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QNetworkAccessManager>
#include <QPointer>
#include <QPushButton>
#include <QTableView>
#include <QThread>

namespace minimal {

/// Shows the entries of the signed-in account with their sync states, and owns the worker thread.
///
/// The window shows only the content of the local database, so it works the same online and offline.
class Window final : public QWidget
{
    Q_OBJECT

public:
    /// The user signs in at \p server.
    Window(const QString &databasePath, const QUrl &server);
    ~Window() override;

private:
    void setupUi();
    void setupSignInForm();
    QWidget *createNetworkBox();
    void startWorker(const QString &databasePath);
    void signIn();
    void resetAfterSignOut();
    void addEntry();
    void reload();
    void showStoreError(const QString &message);

    QWidget *m_signInForm = new QWidget;
    QLineEdit *m_username = new QLineEdit;
    QLineEdit *m_password = new QLineEdit;
    QPushButton *m_signInButton = new QPushButton;
    QLabel *m_status = new QLabel;
    QPushButton *m_signOutButton = new QPushButton;
    QLineEdit *m_input = new QLineEdit;
    QTableView *m_list = new QTableView;
    QLabel *m_error = new QLabel;
    QCheckBox *m_offline = new QCheckBox;
    QCheckBox *m_loseResponse = new QCheckBox;
    QLabel *m_replayNotice = new QLabel;

    QUrl m_server;
    Account m_account; ///< the account whose entries are shown
    Store m_store;
    EntryModel m_model;
    QThread m_workerThread;
    QNetworkAccessManager m_network;
    QPointer<QNetworkReply> m_signInReply;
};

} // namespace minimal
