#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/diagnostics/diagnosticsdialog.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/importexport/importdialog.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/mainwindow/dialogcontroller.h"
#include "ui/networklab/networklabdialog.h"
#include "ui/widgets/elidedlabel.h"

#include <QAccessible>
#include <QButtonGroup>
#include <QCheckBox>
#include <QLabel>
#include <QMenuBar>
#include <QPushButton>
#include <QSet>

namespace daybook::tst_accessibility {

using Open = std::function<void(WindowFixture &)>;

namespace {

QString nameOf(const QObject *object)
{
    return QString::fromLatin1(object->metaObject()->className()) + QLatin1Char(' ') + object->objectName();
}

template<typename Widget>
QList<Widget *> visibleIn(const QWidget &window)
{
    QList<Widget *> found;
    for (Widget *each : window.findChildren<Widget *>()) {
        if (each->isVisible() && each->window() == &window)
            found << each;
    }
    return found;
}

/// What a screen reader could not tell anything about, all the way down but for the cells of lists.
void findNameless(QAccessibleInterface *face, QStringList &found)
{
    const QAccessible::State state = face->state();
    if (state.invisible)
        return;
    const bool isClear = !face->text(QAccessible::Name).isEmpty() && face->role() != QAccessible::NoRole &&
                         face->role() != QAccessible::Client;
    const QObject *object = face->object();
    const auto *widget = qobject_cast<const QWidget *>(object);
    if (state.focusable && !isClear && widget && !widget->focusProxy() &&
        !object->objectName().startsWith(QLatin1StringView("qt_")))
        found << QStringLiteral("has no name: ") + nameOf(object);
    if (!face->tableInterface())
        for (int i = 0; i < face->childCount(); ++i)
            findNameless(face->child(i), found);
}

/// Of buttons of which one is chosen, Tab leads to one and the arrows to the others.
bool isReachedWith(const QWidget *widget, const QWidget *reached)
{
    const auto *one = qobject_cast<const QAbstractButton *>(widget);
    const auto *other = qobject_cast<const QAbstractButton *>(reached);
    const auto isExclusive = [](const QAbstractButton *button) {
        return button->autoExclusive() || (button->group() && button->group()->exclusive());
    };
    return widget == reached || (one && other && isExclusive(one) && isExclusive(other) &&
                                 one->group() == other->group() && one->parent() == other->parent());
}

void findUnreachable(const QWidget &window, QStringList &found)
{
    const QList<QWidget *> widgets = visibleIn<QWidget>(window);
    QSet<const QWidget *> reached;
    for (qsizetype i = 0; i < widgets.size() && QApplication::focusWidget(); ++i) {
        reached.insert(QApplication::focusWidget());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    }
    for (const QWidget *widget : widgets) {
        const bool isControl = widget->focusPolicy() & Qt::TabFocus && widget->isEnabled() &&
                               !widget->focusProxy() &&
                               !widget->objectName().startsWith(QLatin1StringView("qt_"));
        if (isControl && std::none_of(reached.begin(), reached.end(),
                                      [widget](const QWidget *each) { return isReachedWith(widget, each); }))
            found << QStringLiteral("Tab misses ") + nameOf(widget) +
                         QAccessible::queryAccessibleInterface(const_cast<QWidget *>(widget))
                             ->text(QAccessible::Name);
    }
}

void findAmbiguous(const QStringList &texts, QStringList &found)
{
    QHash<QString, QString> users;
    for (const QString &text : texts) {
        const QString key = QKeySequence::mnemonic(text).toString();
        if (key.isEmpty())
            continue;
        if (users.contains(key))
            found << QStringLiteral("%1 is for both %2 and %3").arg(key, users.value(key), text);
        users.insert(key, text);
    }
}

void findAmbiguousKeys(const QWidget &window, QStringList &found)
{
    QStringList texts;
    for (const QAbstractButton *button : visibleIn<QAbstractButton>(window))
        texts << button->text();
    for (const QLabel *label : visibleIn<QLabel>(window)) {
        if (!label->buddy())
            continue;
        texts << label->text();
        if (label->buddy()->focusPolicy() != Qt::NoFocus && QKeySequence::mnemonic(label->text()).isEmpty())
            found << QStringLiteral("no key leads to %1").arg(label->text());
    }
    for (const QMenuBar *bar : visibleIn<QMenuBar>(window)) {
        for (const QAction *menu : bar->actions())
            texts << menu->text();
        for (const QMenu *menu : bar->findChildren<QMenu *>()) {
            QStringList inMenu;
            for (const QAction *action : menu->actions())
                inMenu << (action->isVisible() ? action->text() : QString());
            findAmbiguous(inMenu, found);
        }
    }
    findAmbiguous(texts, found);
}

/// On the smallest screen; an ElidedLabel says by itself that there is more.
void findCutOff(QWidget &window, QStringList &found)
{
    const QSize least = window.minimumSizeHint();
    if (least.width() > 640 || least.height() > 480)
        found << QStringLiteral("needs %1x%2").arg(least.width()).arg(least.height());
    window.resize(window.size().boundedTo({640, 480}));
    QCoreApplication::processEvents();
    for (const QLabel *label : visibleIn<QLabel>(window)) {
        const bool fits = label->wordWrap() ? label->heightForWidth(label->width()) <= label->height()
                                            : label->sizeHint().width() <= label->width();
        const bool isScrolledAway = !label->size().isEmpty() && label->visibleRegion().isEmpty();
        if (!fits && !isScrolledAway && !qobject_cast<const ElidedLabel *>(label))
            found << QStringLiteral("cut off: ") + label->text();
    }
}

} // namespace

/// Every window in every language, as it is to those who hear it, who use no mouse, or whose screen is small.
class TestEveryWindow : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::prepare(); }
    void cleanup() { applyLanguage(Language::English); }

    void isForEverybody_data()
    {
        QTest::addColumn<Open>("open");
        QTest::addColumn<Language>("language");
        QTest::addColumn<QByteArray>("className");
        const auto add = [](const char *name, const QMetaObject &type, const Open &open) {
            const QByteArray className = type.className();
            QTest::addRow("%s", name) << open << Language::English << className;
            QTest::addRow("%s in Korean", name) << open << Language::Korean << className;
        };
        add("main window", MainWindow::staticMetaObject, [](WindowFixture &) {});
        add("chart", MainWindow::staticMetaObject,
            [](WindowFixture &f) { f.window.setChart(true, TrendSpan::Month); });
        add("import", ImportDialog::staticMetaObject, [](WindowFixture &f) {
            ImportReport report;
            report.columns = {QStringLiteral("Date"), QStringLiteral("Amount")};
            report.doubtfulNumber = QStringLiteral("1.234");
            report.badRows = {{5, ErrorKind::InvalidTime, QStringLiteral("31/02/2026")}};
            f.window.files().importFrom(QStringLiteral("bank.csv"));
            f.window.files().setImportReport(report);
        });
        add("editor", EntryEditor::staticMetaObject,
            [](WindowFixture &f) { dialogs(f).openEditor(SyntheticEntries::entry(1), {}, f.clock); });
        add("conflict", ConflictDialog::staticMetaObject, [](WindowFixture &f) {
            EntryFields mine = SyntheticEntries::entry(1).fields;
            mine.note = QStringLiteral("mine");
            dialogs(f).openConflict({SyntheticEntries::idOf(1), SyntheticEntries::entry(2).fields, mine,
                                     SyntheticEntries::entry(1).fields, 4});
        });
        add("sign in", SignInDialog::staticMetaObject, [](WindowFixture &f) { openSignIn(f); });
        add("sign in to an account that is no more", SignInDialog::staticMetaObject, [](WindowFixture &f) {
            openSignIn(f);
            dialogs(f).signIn()->setKeptWork({{WindowFixture::signedIn().account, 3, true,
                                               QStringLiteral("daybook-cli export entries.csv --account-id "
                                                              "0190a4f2-7f2e-4c3a-9d1e-0123456789ab")}});
            childNamed<QPushButton>(*dialogs(f).signIn(), "keptWorkButton")->click();
        });
        add("sign up", SignInDialog::staticMetaObject, [](WindowFixture &f) {
            openSignIn(f);
            childNamed<QCheckBox>(*dialogs(f).signIn(), "signUpCheckBox")->setChecked(true);
        });
        add("sign out", SignOutDialog::staticMetaObject,
            [](WindowFixture &f) { dialogs(f).openSignOut(f.everythingAtOnce()); });
        add("entries without an account", QMessageBox::staticMetaObject, [](WindowFixture &f) {
            dialogs(f).askAboutLocalEntries(WindowFixture::signedIn().account, 3, false);
        });
        add("about", QMessageBox::staticMetaObject,
            [](WindowFixture &f) { dialogs(f).tell(QStringLiteral("Daybook"), QStringLiteral("Text")); });
        add("certificate", QMessageBox::staticMetaObject,
            [](WindowFixture &f) { dialogs(f).askAboutCertificate({}); });
        add("damaged data file", StoreProblem::staticMetaObject, [](WindowFixture &f) {
            (new StoreProblem({ErrorKind::StoreCorrupt, {}}, QStringLiteral("/data"), &f.window))->open();
        });
        add("network lab", NetworkLab::staticMetaObject, [](WindowFixture &f) {
            f.window.networkLab().addHit(f.clock.now(), QStringLiteral("POST"), {}, QStringLiteral("html"));
            f.window.networkLab().show();
        });
        add("diagnostics", DiagnosticsDialog::staticMetaObject, [](WindowFixture &f) {
            f.window.diagnostics().show();
            f.window.diagnostics().setFigures({{QStringLiteral("Group"), QStringLiteral("Words"), {}, {}}});
            f.window.diagnostics().setVerified({false, QStringLiteral("Found"), {QStringLiteral("Rule 1")}});
        });
    }

    void isForEverybody()
    {
        QFETCH(Open, open);
        QFETCH(Language, language);
        applyLanguage(language);
        WindowFixture fixture(std::make_unique<SyntheticEntries>(30));
        fixture.window.setFacts(fixture.everythingAtOnce());
        QTest::keyClick(&fixture.window, Qt::Key_3, Qt::ControlModifier);
        fixture.select(0);
        fixture.window.requestFailed({ErrorKind::StoreBusy, {}});
        open(fixture);
        const QList<QDialog *> opened = visibleDialogs(fixture.window);
        QWidget &window = opened.isEmpty() ? static_cast<QWidget &>(fixture.window) : *opened.first();
        QTEST(QByteArray(window.metaObject()->className()), "className");
        window.activateWindow();
        WAIT_COMPARE(QApplication::activeWindow(), &window);

        QStringList found;
        findNameless(QAccessible::queryAccessibleInterface(&window), found);
        findUnreachable(window, found);
        findAmbiguousKeys(window, found);
        findCutOff(window, found);
        QVERIFY2(found.isEmpty(), qPrintable(found.join(QLatin1Char('\n'))));
    }

private:
    static WindowDialogs &dialogs(const WindowFixture &fixture)
    {
        return *fixture.window.findChild<WindowDialogs *>();
    }

    static void openSignIn(const WindowFixture &fixture)
    {
        Account account = WindowFixture::signedIn().account;
        account.serverOrigin = QStringLiteral("http://sync.example"); // which is warned of
        dialogs(fixture).openSignIn(account, true);
        dialogs(fixture).signIn()->setKeptWork({{account, 3}});
        dialogs(fixture).signIn()->showError(QStringLiteral("Wrong"));
    }

    static QList<QDialog *> visibleDialogs(const QWidget &window)
    {
        QList<QDialog *> found = window.findChildren<QDialog *>();
        found.removeIf([](const QDialog *dialog) { return !dialog->isVisible(); });
        return found;
    }
};

DAYBOOK_TEST(TestEveryWindow)

} // namespace daybook::tst_accessibility

#include "tst_accessibility.moc"
