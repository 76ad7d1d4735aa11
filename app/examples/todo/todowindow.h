#pragma once

#include <DaybookSync/Database>
#include <DaybookSync/RecordModel>

#include <QWidget>

class QLabel;

/// Returns the descriptor of the collection `todos`.
daybook::Collection todoCollection();

/// Shows the to-do items of \p database, and a sign-in form while no user is signed in.
class TodoWindow final : public QWidget
{
public:
    /// \p database must outlive the window. \p server is the initial text of the server field.
    TodoWindow(daybook::Database &database, const QString &server);

private:
    QWidget *createSignInForm(const QString &server);
    void offerTransfer();
    QWidget *createList();
    void resolve(const daybook::Record &record);
    /// Shows the error in \p result, if any. Returns true on success.
    bool report(const daybook::Result<void> &result);

    daybook::Database &m_database;
    daybook::RecordModel m_model;

    QLabel *m_message;
};
