#include "models/items/attemptmodel.h"
#include "models/tracker/trackerrecord.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "ui/account/accountprompts.h"
#include "ui/account/credentialsdialog.h"
#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/account/tokensecretdialog.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/details/attemptproxymodel.h"
#include "ui/importexport/importdialog.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/mainwindow/syncstatusbar.h"
#include "ui/pages/pagearea.h"

#include <QAbstractItemView>
#include <QLabel>
#include <QMessageBox>
#include <QPushButton>
#include <QTextDocument>
#include <QTextDocumentFragment>
#include <QTreeWidget>

namespace daybook::tst_markupescaping {

using namespace Qt::StringLiterals;

class TestMarkupEscaping : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_state.account.serverOrigin = u"https://example.org"_s;
        m_state.account.signedIn = true;
        m_state.account.username = m_state.account.displayName = m_state.service.lastErrorCode = m_markup;
        m_state.service.connection = ServiceStatus::Connection::NotResponding;
        m_state.queue.pending = 1;
    }

    void statusBarShowsServerTextLiterally()
    {
        AccountState state;
        SyncStatusBar bar(m_clock, state);
        state.setStatus(m_state);
        verifyLiteral(bar);
    }

    void mainWindowShowsTrackerNameLiterally()
    {
        MainWindow window(m_clock);
        const Tracker tracker = testtrackers::simple(qPrintable(m_markup));
        window.state().setTrackers(testtrackers::listOf({tracker}));
        window.state().setStatus(m_state);
        window.pages().activatePage(Destination::forTracker(tracker.id));
        window.state().setDueReminders({{tracker.id, {QDate(2026, 1, 1), QTime(8, 0)}}});
        verifyLiteral(window);
    }

    void conflictDialogShowsFieldNameLiterally()
    {
        Tracker local = testtrackers::simple("Weight");
        local.fields.first().name = m_markup;
        Tracker remote = local;
        remote.fields.first().unit = u"kg"_s;
        verifyLiteral(ConflictDialog(
            {local.id, {}, encodeTracker(local), encodeTracker(remote), 1, trackerCollection()}));
    }

    void signOutDialogShowsServerTextLiterally() { verifyLiteral(SignOutDialog(m_state)); }

    void signInDialogShowsUsernameLiterally()
    {
        SignInDialog dialog(Account(), false);
        SignedOutAccount summary;
        summary.account = m_state.account;
        summary.unsyncedCount = 1;
        dialog.setSignedOutAccounts({summary});
        verifyLiteral(dialog);
    }

    void credentialDialogsShowNamesLiterally()
    {
        const Credential token{u"1"_s, m_markup, AccessScope::AddOnly};
        CredentialsDialog dialog(m_clock);
        dialog.setCredentials({{u"2"_s, m_markup}}, {token});
        dialog.showRevoked(token);
        auto *list = dialog.findChild<QTreeWidget *>(u"tokenList"_s);
        list->setCurrentItem(list->topLevelItem(0));
        dialog.findChild<QPushButton *>(u"revokeButton"_s)->click();
        QVERIFY(dialog.findChild<QMessageBox *>());
        verifyLiteral(dialog);
        verifyLiteral(TokenSecretDialog({token, u"secret"_s}, {}));
    }

    void messageBoxShowsUsernameLiterally()
    {
        QWidget window;
        openLocalEntriesPrompt(
            &window, {m_markup, 1}, [] {}, [] {});
        verifyLiteral(window);
    }

    void importPreviewShowsNoteLiterally()
    {
        ImportDialog dialog(u"entries.json"_s, {});
        ImportReport report;
        report.isExport = true;
        report.added = 1;
        report.preview.emplaceBack().note = m_markup;
        dialog.setReport(report);
        verifyLiteral(dialog);
    }

    void operationToolTipShowsErrorLiterally()
    {
        OperationDetails details;
        details.operation.lastErrorDetail = m_markup;
        AttemptModel attempts;
        attempts.setOperations({details});
        AttemptProxyModel proxy(m_clock, nullptr);
        proxy.setSourceModel(&attempts);
        QVERIFY(renderedToolTip(proxy.index(0, 0)).contains(m_markup));
    }

private:
    /// Returns the text that a QLabel with \p format displays for \p text.
    static QString rendered(const QString &text, Qt::TextFormat format = Qt::AutoText)
    {
        const bool isRich = format == Qt::AutoText ? Qt::mightBeRichText(text) : format != Qt::PlainText;
        return isRich ? QTextDocumentFragment::fromHtml(text).toPlainText() : text;
    }

    static QString renderedToolTip(const QModelIndex &index)
    {
        // Qt detects markup in the first line only. The result must not depend on that heuristic.
        return rendered(index.data(Qt::ToolTipRole).toString().replace(u'\n', u' '));
    }

    /// Verifies that the labels and tooltips in \p root display the marker, and always with its tags.
    void verifyLiteral(const QWidget &root) const
    {
        QStringList texts;
        for (const QWidget *widget : root.findChildren<QWidget *>()) {
            texts += rendered(widget->toolTip());
            if (const auto *label = qobject_cast<const QLabel *>(widget))
                texts += rendered(label->text(), label->textFormat());
            if (const auto *view = qobject_cast<const QAbstractItemView *>(widget); view && view->model())
                for (int column = 0; column < view->model()->columnCount(); ++column)
                    texts += renderedToolTip(view->model()->index(0, column));
        }
        const QStringList marked = texts.filter(u"MARKER"_s);
        QVERIFY(!marked.isEmpty());
        for (const QString &text : marked)
            QVERIFY2(text.contains(m_markup), qPrintable(text));
    }

    const QString m_markup = u"<b>MARKER</b>"_s;
    FakeClock m_clock;
    ViewState m_state;
};

DAYBOOK_TEST(TestMarkupEscaping)

} // namespace daybook::tst_markupescaping

#include "tst_markupescaping.moc"
