#include "window.h"

#include "badgedelegate.h"
#include "http.h"
#include "worker.h"

#include <QFormLayout>
#include <QGroupBox>
#include <QHeaderView>
#include <QJsonObject>

namespace minimal {

using namespace Qt::StringLiterals;

Window::Window(const QString &databasePath, const QUrl &server) : m_server(server)
{
    setupUi();
    connect(&m_store, &Store::changed, this, &Window::reload);
    connect(&m_store, &Store::sessionRemoved, this, &Window::resetAfterSignOut);
    connect(&m_store, &Store::failed, this, &Window::showStoreError);
    if (!m_store.open(databasePath)) {
        setEnabled(false);
        return;
    }
    reload();
    m_input->setFocus(); // Otherwise, Sign Out has the focus, and a typed space would click it.
    startWorker(databasePath);
}

Window::~Window()
{
    // This aborts a request in flight. Its operation is sent again after the next start.
    m_workerThread.quit();
    m_workerThread.wait();
}

void Window::setupUi()
{
    setupSignInForm();
    m_signOutButton->setObjectName("signOut");
    m_signOutButton->setText(u"Sign &Out"_s);
    m_signOutButton->setToolTip(u"Unsent entries stay on this device until you sign in again."_s);
    m_input->setObjectName("input");
    m_input->setPlaceholderText(u"Type a note and press Enter"_s);
    m_list->setModel(&m_model);
    m_list->setItemDelegateForColumn(EntryModel::StateColumn, new BadgeDelegate(this));
    m_list->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_list->setTabKeyNavigation(false);
    m_list->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_list->horizontalHeader()->setSectionResizeMode(EntryModel::StateColumn, QHeaderView::Fixed);
    m_list->verticalHeader()->hide();
    m_status->setTextFormat(Qt::PlainText);
    m_error->setTextFormat(Qt::PlainText);
    m_error->setWordWrap(true);

    auto *accountRow = new QHBoxLayout;
    accountRow->addWidget(m_status, 1);
    accountRow->addWidget(m_signOutButton);
    auto *layout = new QFormLayout(this);
    layout->addRow(accountRow);
    layout->addRow(m_signInForm);
    layout->addRow(u"&New entry:"_s, m_input);
    layout->addRow(m_list);
    layout->addRow(m_error);
    layout->addRow(createNetworkBox());
    resize(640, 520);

    connect(m_signOutButton, &QPushButton::clicked, &m_store, &Store::removeSession);
    connect(m_input, &QLineEdit::returnPressed, this, &Window::addEntry);
}

void Window::setupSignInForm()
{
    m_username->setObjectName("username");
    m_password->setObjectName("password");
    m_password->setEchoMode(QLineEdit::Password);
    m_signInButton->setText(u"&Sign In"_s);
    auto *hint = new QLabel(
        uR"(The demo accounts of server.py are "alice" and "carol", with the password "password".)"_s);
    hint->setObjectName("demoAccounts");

    auto *layout = new QFormLayout(m_signInForm);
    layout->setContentsMargins({});
    layout->addRow(hint);
    layout->addRow(u"&Username:"_s, m_username);
    layout->addRow(u"&Password:"_s, m_password);
    layout->addRow(QString(), m_signInButton);

    connect(m_password, &QLineEdit::returnPressed, m_signInButton, &QPushButton::click);
    connect(m_signInButton, &QPushButton::clicked, this, &Window::signIn);
}

QWidget *Window::createNetworkBox()
{
    m_offline->setObjectName("offline");
    m_offline->setText(u"Work o&ffline"_s);
    m_loseResponse->setObjectName("loseResponse");
    m_loseResponse->setText(u"&Lose the next response"_s);
    m_replayNotice->setObjectName("replayNotice");
    m_replayNotice->setText(u"The server has replayed its response."_s);
    m_replayNotice->hide();

    auto *box = new QGroupBox(u"Simulated Network"_s);
    auto *layout = new QHBoxLayout(box);
    layout->addWidget(m_offline);
    layout->addWidget(m_loseResponse);
    layout->addStretch();
    layout->addWidget(m_replayNotice);
    return box;
}

/// The window and the worker share only the database file. All signals between them are queued.
void Window::startWorker(const QString &databasePath)
{
    auto *worker = new Worker;
    worker->moveToThread(&m_workerThread);
    connect(&m_workerThread, &QThread::started, worker, [=] { worker->start(databasePath); });
    connect(&m_workerThread, &QThread::finished, worker, &QObject::deleteLater);
    connect(&m_store, &Store::changed, worker, &Worker::sendNext);
    connect(&m_store, &Store::sessionRemoved, worker, &Worker::abortRequest);
    connect(worker, &Worker::storeChanged, this, &Window::reload);
    connect(worker, &Worker::storeFailed, this, &Window::showStoreError);

    connect(m_offline, &QCheckBox::toggled, worker, &Worker::setOffline);
    connect(m_loseResponse, &QCheckBox::toggled, worker, &Worker::setLosesNextResponse);
    connect(worker, &Worker::responseLost, this, [this] { m_loseResponse->setChecked(false); });
    connect(worker, &Worker::responseReplayed, m_replayNotice, &QWidget::show);
    m_workerThread.start();
}

void Window::signIn()
{
    if (m_offline->isChecked()) {
        m_error->setText(u"Cannot sign in while offline. Turn off \"Work offline\" first."_s);
        return;
    }
    m_error->clear();
    m_signInButton->setEnabled(false);
    const QJsonObject credentials{{u"username"_s, m_username->text()}, {u"password"_s, m_password->text()}};
    m_signInReply =
        m_network.post(jsonRequest(m_server, u"/v1/sessions"_s), QJsonDocument(credentials).toJson());
    connect(m_signInReply, &QNetworkReply::finished, this, [this, reply = m_signInReply.data()] {
        reply->deleteLater();
        m_signInButton->setEnabled(true);
        const QJsonDocument body = responseBody(*reply);
        const QJsonValue account = body[u"account"];
        const Session session{{m_server, account[u"accountId"].toString()},
                              account[u"username"].toString(),
                              body[u"accessToken"].toString()};
        if (session.account.id.isEmpty() || session.accessToken.isEmpty()) {
            m_error->setText(u"Cannot sign in: "_s + errorText(*reply, body));
            return;
        }
        m_password->clear();
        m_store.setSession(session);
        m_input->setFocus();
    });
}

/// Removes the previous user's text from the window. reload() then hides the entries.
void Window::resetAfterSignOut()
{
    if (m_signInReply) // A late response would undo the sign-out.
        m_signInReply->abort();
    m_error->clear();
    m_replayNotice->hide();
    for (QLineEdit *edit : {m_username, m_password, m_input})
        edit->setText({}); // Unlike clear(), this also erases the undo history.
    m_signInForm->show();
    m_username->setFocus();
}

void Window::addEntry()
{
    m_error->clear();
    m_replayNotice->hide();
    // Clear the input only after the commit. If the write fails, the user still has the text.
    if (!m_input->text().isEmpty() && m_store.addEntry(m_account, m_input->text()))
        m_input->clear();
}

void Window::reload()
{
    const Session session = m_store.session();
    const bool hasAccount = !session.account.id.isEmpty(); // A read error must not erase the input.
    if (hasAccount && session.account != m_account) {
        m_account = session.account;
        m_input->setText({}); // Unlike clear(), this also erases the previous user's undo history.
    }
    m_input->setEnabled(hasAccount);
    m_signOutButton->setVisible(hasAccount);
    m_signInForm->setVisible(session.accessToken.isEmpty());
    if (!hasAccount)
        m_status->setText(u"Sign in to see and add entries."_s);
    else if (session.accessToken.isEmpty())
        m_status->setText(u"The session of %1 has expired. Sign in again to sync."_s.arg(session.username));
    else
        m_status->setText(u"Signed in as %1."_s.arg(session.username));

    m_model.setEntries(m_store.entries(session.account));
}

void Window::showStoreError(const QString &message)
{
    m_error->setText(u"Cannot access the database: "_s + message);
}

} // namespace minimal
