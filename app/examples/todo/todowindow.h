#pragma once

#include <sync/client/syncsession.h>
#include <sync/store/recordlistmodel.h>

#include <QWidget>

class QLabel;

/// Returns the descriptor of the collection `todos`.
daybook::Collection todoCollection();

/// Shows the to-do items of \p session, and a sign-in form while no user is signed in.
class TodoWindow final : public QWidget
{
public:
    /// \p session must outlive the window. \p server is the initial text of the server field.
    TodoWindow(daybook::SyncSession &session, const QString &server);

private:
    QWidget *createSignInForm(const QString &server);
    QWidget *createList();
    void resolve(const daybook::Record &record);
    /// Shows the error in \p result, if any. Returns true on success.
    bool report(const daybook::Result<void> &result);

    daybook::SyncSession &m_session;
    daybook::RecordListModel m_model;
    QLabel *m_message;
};
