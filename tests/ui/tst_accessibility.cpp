#include "sync/internal/widgets/elidedlabel.h"
#include "sync/widgets/faultsview.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/windowfixture.h"
#include "ui/account/accountprompts.h"
#include "ui/account/addcomputerdialog.h"
#include "ui/account/addphonedialog.h"
#include "ui/account/changepassworddialog.h"
#include "ui/account/credentialsdialog.h"
#include "ui/account/deleteaccountdialog.h"
#include "ui/account/downloaddialog.h"
#include "ui/account/newtokendialog.h"
#include "ui/account/removedatadialog.h"
#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/account/tokensecretdialog.h"
#include "ui/backup/restoredialog.h"
#include "ui/conflict/conflictdialog.h"
#include "ui/diagnostics/comparisondialog.h"
#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/entries/daygriddialog.h"
#include "ui/entries/recentlydeleteddialog.h"
#include "ui/help/aboutdialog.h"
#include "ui/help/userguidewindow.h"
#include "ui/importexport/exportscopedialog.h"
#include "ui/importexport/importdialog.h"
#include "ui/inspector/diagnosticsview.h"
#include "ui/inspector/inspectordock.h"
#include "ui/inspector/scenariosview.h"
#include "ui/pages/fieldcomparisondialog.h"
#include "ui/pages/unlikelyentriesdialog.h"
#include "ui/presentation/translations.h"
#include "ui/recurring/dueitemdialog.h"
#include "ui/recurring/recurrenceeditdialog.h"
#include "ui/recurring/recurrencelistdialog.h"
#include "ui/report/reportdialog.h"
#include "ui/settings/settingsdialog.h"
#include "ui/subjects/habit/pausedialog.h"
#include "ui/subjects/meter/tariffdialog.h"
#include "ui/subjects/money/labelbudgetdialog.h"
#include "ui/trackers/currencydialog.h"
#include "ui/trackers/labelrenamedialog.h"
#include "ui/trackers/trackeractions.h"
#include "ui/trackers/trackerchoicedialog.h"
#include "ui/trackers/trackereditdialog.h"
#include "ui/widgets/activationguard.h"
#include "ui/widgets/progressdialog.h"

#include <QAbstractScrollArea>
#include <QAccessible>
#include <QButtonGroup>
#include <QCheckBox>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QSet>
#include <QSignalSpy>

namespace daybook::tst_accessibility {

using OpenWindow = std::function<void(WindowFixture &)>;

namespace {

QString describeObject(const QObject *object)
{
    return QString::fromLatin1(object->metaObject()->className()) + QLatin1Char(' ') + object->objectName();
}

template<typename Widget>
QList<Widget *> visibleIn(const QWidget &window)
{
    QList<Widget *> widgets;
    for (Widget *widget : window.findChildren<Widget *>()) {
        if (widget->isVisible() && widget->window() == &window)
            widgets << widget;
    }
    return widgets;
}

/// Reports focusable widgets without an accessible name or role. Skips the cells of item views.
void checkAccessibleNames(QAccessibleInterface *accessible, QStringList &problems)
{
    const QAccessible::State state = accessible->state();
    if (state.invisible)
        return;
    // Qt has no role for a scroll area that paints its own content.
    const bool isPreview = accessible->object() && accessible->object()->inherits("daybook::ReportPreview");
    const bool isDescribed = !accessible->text(QAccessible::Name).isEmpty() &&
                             accessible->role() != QAccessible::NoRole &&
                             (accessible->role() != QAccessible::Client || isPreview);
    const QObject *object = accessible->object();
    const auto *widget = qobject_cast<const QWidget *>(object);
    if (state.focusable && !isDescribed && widget && !widget->focusProxy() &&
        !object->objectName().startsWith(QLatin1StringView("qt_")))
        problems << QStringLiteral("no accessible name: ") + describeObject(object);
    if (const auto *edit = qobject_cast<const QLineEdit *>(object);
        edit && edit->completer() && edit->completer()->popup()->accessibleName().isEmpty())
        problems << QStringLiteral("no accessible name: list of ") + describeObject(object);
    if (!accessible->tableInterface())
        for (int i = 0; i < accessible->childCount(); ++i)
            checkAccessibleNames(accessible->child(i), problems);
}

/// In a group of exclusive buttons, Tab reaches one button and the arrow keys reach the others.
bool isInSameTabStop(const QWidget *widget, const QWidget *reached)
{
    const auto *first = qobject_cast<const QAbstractButton *>(widget);
    const auto *second = qobject_cast<const QAbstractButton *>(reached);
    const auto isExclusive = [](const QAbstractButton *button) {
        return button->autoExclusive() || (button->group() && button->group()->exclusive());
    };
    return widget == reached || (first && second && isExclusive(first) && isExclusive(second) &&
                                 first->group() == second->group() && first->parent() == second->parent());
}

void checkTabOrder(const QWidget &window, QStringList &problems)
{
    const QList<QWidget *> widgets = visibleIn<QWidget>(window);
    QSet<const QWidget *> reachedWidgets;
    for (qsizetype i = 0; i < widgets.size() && QApplication::focusWidget(); ++i) {
        reachedWidgets.insert(QApplication::focusWidget());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QCoreApplication::processEvents();
        // The visible region of a view excludes its viewport.
        const QWidget *focused = QApplication::focusWidget();
        const auto *view = qobject_cast<const QAbstractScrollArea *>(focused);
        if (focused && focused->visibleRegion().isEmpty() &&
            (!view || view->viewport()->visibleRegion().isEmpty()))
            problems << QStringLiteral("focused out of view: ") + describeObject(focused);
    }
    for (const QWidget *widget : widgets) {
        const bool isControl = widget->focusPolicy() & Qt::TabFocus && widget->isEnabled() &&
                               !widget->focusProxy() &&
                               !widget->objectName().startsWith(QLatin1StringView("qt_"));
        if (isControl &&
            std::none_of(reachedWidgets.begin(), reachedWidgets.end(),
                         [widget](const QWidget *other) { return isInSameTabStop(widget, other); }))
            problems << QStringLiteral("not reachable with Tab: ") + describeObject(widget) +
                            QAccessible::queryAccessibleInterface(const_cast<QWidget *>(widget))
                                ->text(QAccessible::Name);
    }
}

void checkUniqueMnemonics(const QStringList &texts, QStringList &problems)
{
    QHash<QString, QString> textByKey;
    for (const QString &text : texts) {
        const QString key = QKeySequence::mnemonic(text).toString();
        if (key.isEmpty())
            continue;
        if (textByKey.contains(key))
            problems << QStringLiteral("%1 is the mnemonic of both %2 and %3")
                            .arg(key, textByKey.value(key), text);
        textByKey.insert(key, text);
    }
}

void checkMnemonics(const QWidget &window, QStringList &problems)
{
    QStringList texts;
    for (const QAbstractButton *button : visibleIn<QAbstractButton>(window))
        texts << button->text();
    for (const QLabel *label : visibleIn<QLabel>(window)) {
        if (!label->buddy())
            continue;
        texts << label->text();
        if (label->buddy()->focusPolicy() != Qt::NoFocus && QKeySequence::mnemonic(label->text()).isEmpty())
            problems << QStringLiteral("no mnemonic: %1").arg(label->text());
        if (label->buddy()->focusPolicy() == Qt::NoFocus && !QKeySequence::mnemonic(label->text()).isEmpty())
            problems << QStringLiteral("mnemonic without effect: %1").arg(label->text());
    }
    for (const QMenuBar *bar : visibleIn<QMenuBar>(window)) {
        for (const QAction *menu : bar->actions())
            texts << menu->text();
        for (const QMenu *menu : bar->findChildren<QMenu *>()) {
            QStringList inMenu;
            for (const QAction *action : menu->actions())
                inMenu << (action->isVisible() ? action->text() : QString());
            checkUniqueMnemonics(inMenu, problems);
        }
    }
    checkUniqueMnemonics(texts, problems);
}

void checkFitsScreen(const QWidget &window, QStringList &problems)
{
    if (!QTest::qWaitFor([&] { return window.screen()->availableGeometry().contains(window.geometry()); },
                         1000))
        problems << QStringLiteral("exceeds the screen: ") + QDebug::toString(window.geometry());
    for (const QScrollArea *area : visibleIn<QScrollArea>(window)) {
        if (qobject_cast<QDialog *>(area->parent()) && area->horizontalScrollBar()->isVisible())
            problems << QStringLiteral("scrolls sideways: ") + describeObject(area);
    }
}

/// Reports buttons that a double click activates twice. Disconnects the buttons from their commands.
void checkDoubleClicks(const QWidget &window, QStringList &problems)
{
    for (QPushButton *button : visibleIn<QPushButton>(window)) {
        const QPoint center = button->rect().center();
        if (button->isCheckable() || button->menu() || ActivationGuard::isExempt(*button) ||
            !button->visibleRegion().contains(center))
            continue;
        QObject::disconnect(button, &QPushButton::clicked, nullptr, nullptr);
        button->setEnabled(true);
        const QSignalSpy clicks(button, &QPushButton::clicked);
        QTest::mouseDClick(window.windowHandle(), Qt::LeftButton, {}, button->mapTo(&window, center));
        if (clicks.size() != 1)
            problems << QStringLiteral("%1 activations by a double click: ").arg(clicks.size()) +
                            button->text();
    }
}

/// Reports clipped labels on a 640x480 screen. An ElidedLabel may be shortened.
void checkSmallScreen(QWidget &window, QStringList &problems)
{
    const QSize minimum = window.minimumSizeHint();
    if (minimum.width() > 640 || minimum.height() > 480)
        problems << QStringLiteral("minimum size is %1x%2").arg(minimum.width()).arg(minimum.height());
    window.resize(window.size().boundedTo({640, 480}));
    QCoreApplication::processEvents();
    for (const QLabel *label : visibleIn<QLabel>(window)) {
        const bool fits = label->wordWrap() ? label->heightForWidth(label->width()) <= label->height()
                                            : label->sizeHint().width() <= label->width();
        const bool isScrolledAway = !label->size().isEmpty() && label->visibleRegion().isEmpty();
        if (!fits && !isScrolledAway && !qobject_cast<const ElidedLabel *>(label))
            problems << QStringLiteral("clipped: ") + label->text();
    }
}

} // namespace

/// Checks every window in every language for screen reader support, keyboard access and fit on a small
/// screen.
class TestAccessibility : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::initEnvironment(); }
    void cleanup() { applyLanguage(QStringLiteral("en")); }

    void meetsAccessibilityRules_data()
    {
        QTest::addColumn<OpenWindow>("open");
        QTest::addColumn<QString>("language");
        QTest::addColumn<QByteArray>("className");
        const auto add = [](const char *name, const QMetaObject &type, const OpenWindow &open) {
            const QByteArray className = type.className();
            for (const QString &language : availableLanguages())
                QTest::addRow("%s (%s)", name, qPrintable(language)) << open << language << className;
        };
        add("main window", MainWindow::staticMetaObject, [](WindowFixture &) {});
        add("tracker page", MainWindow::staticMetaObject, [](WindowFixture &f) {
            f.window.state().setStatus(WindowFixture::signedInState());
            f.setTrackers({QStringLiteral("Weight (kg)")});
            f.window.pages().activatePage(
                Destination::forTracker(SyntheticEntrySource::entry(0).fields.trackerId));
        });
        add("today", MainWindow::staticMetaObject, [](WindowFixture &f) {
            f.setTrackers({QStringLiteral("A"), QStringLiteral("B"), QStringLiteral("C")});
            f.window.pages().activatePage({});
        });
        add("docked sync inspector", MainWindow::staticMetaObject, [](WindowFixture &f) {
            f.window.state().setStatus(WindowFixture::signedInState());
            f.window.setInspectorVisible(true);
        });
        add("recently deleted", RecentlyDeletedDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new RecentlyDeletedDialog(&f.window);
            dialog->open();
            dialog->setEntries(
                RecentlyDeletedDialog::groupByTracker(
                    {{{}, {RevisionReason::Deleted, {}, {}, SyntheticEntrySource::entry(1).fields}}}),
                {});
        });
        add("progress", ProgressDialog::staticMetaObject, [](WindowFixture &f) {
            (new ProgressDialog(QStringLiteral("Title"), QStringLiteral("Text"), &f.window))->QDialog::open();
        });
        add("report", ReportDialog::staticMetaObject, [](WindowFixture &f) {
            (new ReportDialog({testtrackers::simple("Weight")}, Calendar(), QDate(2026, 5, 1), {}, &f.window))
                ->open();
        });
        add("export scope", ExportScopeDialog::staticMetaObject, [](WindowFixture &f) {
            (new ExportScopeDialog({EntryFilter()}, {SyntheticEntrySource::idAt(1)}, {}, &f.window))->open();
        });
        add("import", ImportDialog::staticMetaObject, [](WindowFixture &f) {
            ImportReport report;
            report.tables = {{{QStringLiteral("Date"), QStringLiteral("Amount"), QStringLiteral("Fee")},
                              {ColumnRole::Time, ColumnRole::Value, ColumnRole::Ignored}}};
            report.series = {{QStringLiteral("Amount"),
                              testtrackers::simple("Amount"),
                              true,
                              1,
                              {{.name = QStringLiteral("Amount"), .columns = {{0, 1}}, .isNew = true}}}};
            report.question = {ImportQuestion::Topic::DecimalPoint,
                               QStringLiteral("1.234"),
                               {{QStringLiteral("1,234.5"), {.format = {.decimalPoint = u'.'}}}}};
            report.invalidRows = {{5, SkippedRow::Reason::InvalidTime, QStringLiteral("31/02/2026")}};
            auto *dialog = new ImportDialog(QStringLiteral("bank.csv"), {}, &f.window);
            dialog->show();
            dialog->requestPreview();
            dialog->setReport(report);
        });
        for (const char *id : {"money", "glucose", "car", "journal"}) {
            add(QByteArray("entry form, ") + id, MainWindow::staticMetaObject, [id](WindowFixture &f) {
                Tracker tracker = *templateTracker(QString::fromLatin1(id));
                tracker.id = testtrackers::idOf(id);
                f.window.state().setStatus(WindowFixture::signedInState());
                f.window.state().setTrackers(testtrackers::listOf({tracker}));
                f.window.pages().activatePage(Destination::forTracker(tracker.id));
            });
        }
        for (const char *id : {"gas", "habit"}) {
            add(QByteArray("questions, ") + id, MainWindow::staticMetaObject, [id](WindowFixture &f) {
                Tracker tracker = *templateTracker(QString::fromLatin1(id));
                tracker.id = testtrackers::idOf(id);
                tracker.isSetupPending = true;
                f.window.state().setStatus(WindowFixture::signedInState());
                f.window.state().setTrackers(testtrackers::listOf({tracker}));
                f.window.pages().activatePage(Destination::forTracker(tracker.id));
            });
        }
        add("today with all templates", MainWindow::staticMetaObject, [](WindowFixture &f) {
            QList<Tracker> trackers;
            for (const TrackerTemplate &item : trackerTemplates())
                trackers += newTracker(item.tracker);
            f.window.state().setStatus(WindowFixture::signedInState());
            f.window.state().setTrackers(testtrackers::listOf(trackers));
            f.window.state().setDueReminders({{trackers.first().id, {QDate(2026, 1, 1), QTime(8, 0)}}});
            f.window.pages().activatePage({});
            WAIT_COMPARE(f.window.findChildren<QLabel *>(QStringLiteral("cardName")).size(), trackers.size());
        });
        add("editor", EntryEditDialog::staticMetaObject, [](WindowFixture &f) {
            (new EntryEditDialog(SyntheticEntrySource::entry(1), {}, nullptr, f.clock, &f.window))->open();
        });
        add("conflict", ConflictDialog::staticMetaObject, [](WindowFixture &f) {
            EntryFields local = SyntheticEntrySource::entry(1).fields;
            local.note = QStringLiteral("local");
            (new ConflictDialog({SyntheticEntrySource::idAt(1), SyntheticEntrySource::entry(2).fields, local,
                                 SyntheticEntrySource::entry(1).fields, 4},
                                {}, &f.window))
                ->open();
        });
        add("sign in", SignInDialog::staticMetaObject, [](WindowFixture &f) { openSignIn(f); });
        add("sign in with a deleted account", SignInDialog::staticMetaObject, [](WindowFixture &f) {
            SignInDialog *dialog = openSignIn(f);
            dialog->setSignedOutAccounts(
                {SignedOutAccount{{WindowFixture::signedInState().account, 3, true},
                                  3,
                                  QStringLiteral("daybook-cli export entries.csv --account-id "
                                                 "0190a4f2-7f2e-4c3a-9d1e-0123456789ab")}});
            childNamed<QPushButton>(*dialog, "signedOutAccountButton")->click();
        });
        add("sign up", SignInDialog::staticMetaObject, [](WindowFixture &f) {
            childNamed<QCheckBox>(*openSignIn(f), "signUpCheckBox")->setChecked(true);
        });
        add("first sign-up", SignInDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new SignInDialog({}, true, &f.window);
            dialog->open();
            childNamed<QLineEdit>(*dialog, "serverEdit")->setText(QStringLiteral("http://sync.example"));
            childNamed<QCheckBox>(*dialog, "signUpCheckBox")->setChecked(true);
            dialog->submit();
        });
        add("change password", ChangePasswordDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new ChangePasswordDialog(&f.window);
            dialog->open();
            dialog->showError({QStringLiteral("Wrong"), FormError::Field::CurrentPassword});
        });
        add("delete account", DeleteAccountDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new DeleteAccountDialog({}, &f.window);
            dialog->open();
            dialog->showError(QStringLiteral("Wrong"));
        });
        add("devices and tokens", CredentialsDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new CredentialsDialog(f.clock, &f.window);
            dialog->open();
            dialog->setCredentials({Credential()}, {{.id = {}, .name = {}, .scope = AccessScope::AddOnly}});
        });
        add("add computer", AddComputerDialog::staticMetaObject, [](WindowFixture &f) {
            (new AddComputerDialog(
                 {.server = QStringLiteral("https://localhost"), .key = QByteArray(32, 'k')}, &f.window))
                ->open();
        });
        add("add phone", AddPhoneDialog::staticMetaObject, [](WindowFixture &f) {
            (new AddPhoneDialog(testtrackers::listOf({testtrackers::simple("Weight")}).listed(), &f.window))
                ->open();
        });
        add("phone authority", AddPhoneDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new AddPhoneDialog({}, &f.window);
            dialog->open();
            dialog->showPairing({{},
                                 {},
                                 std::chrono::minutes(10),
                                 QStringLiteral("https://192.168.1.5:8640/phone/"),
                                 QByteArray(32, 'k')});
        });
        add("phone code", AddPhoneDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new AddPhoneDialog({}, &f.window);
            dialog->open();
            dialog->showPairing({{},
                                 QStringLiteral("7K2M-Q9XD-4TBH"),
                                 std::chrono::minutes(10),
                                 QStringLiteral("http://localhost/phone/")});
        });
        add("new token", NewTokenDialog::staticMetaObject,
            [](WindowFixture &f) { (new NewTokenDialog(&f.window))->open(); });
        add("token secret", TokenSecretDialog::staticMetaObject,
            [](WindowFixture &f) { (new TokenSecretDialog({}, QStringLiteral("curl"), &f.window))->open(); });
        add("sign out", SignOutDialog::staticMetaObject,
            [](WindowFixture &f) { (new SignOutDialog(f.crowdedState(), &f.window))->open(); });
        add("remove data", RemoveDataDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new RemoveDataDialog(QStringLiteral("ana"), &f.window);
            dialog->warnAboutSignedOutAccount();
            dialog->open();
        });
        add("damaged files", RemoveDataDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new RemoveDataDialog(QStringLiteral("ana"), &f.window);
            dialog->offerToDeleteDamagedFiles({QStringLiteral("/data/daybook3-damaged-2026-05-01.sqlite")});
            dialog->open();
        });
        add("download", DownloadDialog::staticMetaObject, [](WindowFixture &f) {
            ViewState state;
            state.service.connection = ServiceStatus::Connection::NotReachable;
            auto *dialog = new DownloadDialog(&f.window);
            dialog->setViewState(state);
            dialog->open();
        });
        add("local entries prompt", QMessageBox::staticMetaObject, [](WindowFixture &f) {
            openLocalEntriesPrompt(
                &f.window, {QStringLiteral("demo"), 3}, [] {}, [] {});
        });
        add("about", AboutDialog::staticMetaObject,
            [](WindowFixture &f) { (new AboutDialog(QStringLiteral("/data"), &f.window))->open(); });
        add("templates", TrackerChoiceDialog::staticMetaObject,
            [](WindowFixture &f) { f.window.trackerActions().newAction()->trigger(); });
        add("tracker editor", TrackerEditDialog::staticMetaObject, [](WindowFixture &f) {
            Tracker tracker = testtrackers::simple("Running");
            tracker.kind = TrackerKind::Amount;
            tracker.reminder = Reminder{{QTime(7, 0)}};
            tracker.addField({.key = {}, .name = QStringLiteral("Distance")});
            tracker.addField({.key = {}, .name = QStringLiteral("Pace"), .isHidden = true});
            auto *dialog =
                new TrackerEditDialog(tracker, TrackerEditDialog::Mode::Edit, Calendar(), {}, &f.window);
            dialog->open();
            childNamed<QPushButton>(*dialog, "moreOptionsButton")->click();
            childNamed<QPushButton>(*dialog, "addFieldButton")->click();
            childNamed<QPushButton>(*dialog, "addFormulaButton")->click();
            childNamed<QPushButton>(*dialog, "addTimeButton")->click();
        });
        static const QDate today(2026, 1, 13);
        add("past days", DayGridDialog::staticMetaObject, [](WindowFixture &f) {
            const auto noEntries = [](const DateRange &, int) { return QList<Entry>(); };
            (new DayGridDialog(testtrackers::simple("Weight"), Calendar(), today, noEntries, &f.window))
                ->open();
        });
        add("prices", TariffDialog::staticMetaObject, [](WindowFixture &f) {
            Tracker tracker = testtrackers::simple("Power");
            tracker.kind = TrackerKind::Meter;
            tracker.addField({.key = {}, .name = QStringLiteral("Night")});
            auto *dialog = new TariffDialog(tracker, today, &f.window);
            dialog->open();
            childNamed<QPushButton>(*dialog, "addPriceButton")->click();
        });
        add("advance", AdvanceDialog::staticMetaObject, [](WindowFixture &f) {
            const Tracker tracker = testtrackers::predefined(QStringLiteral("electricity"), QLocale());
            auto *dialog = new AdvanceDialog(tracker, today, &f.window);
            dialog->open();
            childNamed<QPushButton>(*dialog, "addAdvanceButton")->click();
        });
        add("budgets by label", LabelBudgetDialog::staticMetaObject, [](WindowFixture &f) {
            const Tracker tracker = testtrackers::predefined(QStringLiteral("money"), QLocale());
            auto *dialog = new LabelBudgetDialog(tracker, today, {QStringLiteral("Food")}, &f.window);
            dialog->open();
            childNamed<QPushButton>(*dialog, "addBudgetButton")->click();
        });
        add("rename label", LabelRenameDialog::staticMetaObject, [](WindowFixture &f) {
            const Tracker tracker = testtrackers::predefined(QStringLiteral("money"), QLocale());
            (new LabelRenameDialog(tracker, {QStringLiteral("Food")}, {}, &f.window))->open();
        });
        add("recurring entries", RecurrenceListDialog::staticMetaObject,
            [](WindowFixture &f) { (new RecurrenceListDialog(&f.window))->open(); });
        add("recurring entry", RecurrenceEditDialog::staticMetaObject, [](WindowFixture &f) {
            (new RecurrenceEditDialog(testtrackers::simple("Rent"), {}, {}, today, &f.window))->open();
        });
        static const Tracker pressure = testtrackers::bloodPressure();
        static const EntryFields reading = testtrackers::entryOf(pressure, today, {"120", "80"});
        add("due entry", DueItemDialog::staticMetaObject, [](WindowFixture &f) {
            (new DueItemDialog({reading}, testtrackers::listOf({pressure}), today, &f.window))->open();
        });
        add("changed unit", UnitCorrectionDialog::staticMetaObject, [](WindowFixture &f) {
            Tracker edited = pressure;
            edited.fields[0].unit = QStringLiteral("kPa");
            const UnitCorrection change{edited.fields[0].key, pressure.fields[0].unit, edited.fields[0].unit};
            (new UnitCorrectionDialog(edited, {change}, {}, UnitCorrectionDialog::Reason::ChangedUnit,
                                      &f.window))
                ->open();
        });
        add("currency", CurrencyDialog::staticMetaObject, [](WindowFixture &f) {
            Tracker cash = testtrackers::simple("Cash");
            cash.fields[0].unit = QStringLiteral("$");
            (new CurrencyDialog(cash, &f.window))->open();
        });
        add("unlikely entries", UnlikelyEntriesDialog::staticMetaObject, [](WindowFixture &f) {
            const UnusualValue value{UnusualValue::Reason::InFuture, pressure.fields[0], false, {}, {}};
            (new UnlikelyEntriesDialog(pressure, {{{{}, reading}, value}}, &f.window))->open();
        });
        add("pause", PauseDialog::staticMetaObject, [](WindowFixture &f) {
            Tracker habit = testtrackers::simple("Walk");
            habit.skippedDays = {QDate(2026, 3, 2)};
            (new PauseDialog(habit, QDate(2026, 3, 1), &f.window))->open();
        });
        add("compare", FieldComparisonDialog::staticMetaObject, [](WindowFixture &f) {
            (new FieldComparisonDialog(systemClock(), f.window.state(), {}, &f.window))->open();
        });
        add("settings", SettingsDialog::staticMetaObject,
            [](WindowFixture &f) { (new SettingsDialog({}, {}, &f.window))->open(); });
        add("user guide", UserGuideWindow::staticMetaObject,
            [](WindowFixture &f) { (new UserGuideWindow(&f.window))->show(); });
        add("certificate", QMessageBox::staticMetaObject,
            [](WindowFixture &f) { openCertificatePrompt(&f.window, {}, [] {}, {}); });
        add("restore", RestoreDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new RestoreDialog({Snapshot()}, &f.window);
            dialog->open();
            dialog->setResult(Error{ErrorKind::InvalidArgument, {}, backupcode::otherAccount});
        });
        add("comparison", ComparisonDialog::staticMetaObject, [](WindowFixture &f) {
            auto *dialog = new ComparisonDialog(&f.window);
            dialog->open();
            dialog->showResult(
                {{{{}, entryCollection(), {}, SyntheticEntrySource::entry(1).fields, {}}}, 5, 1});
        });
        add("database error", DatabaseErrorDialog::staticMetaObject, [](WindowFixture &f) {
            (new DatabaseErrorDialog({ErrorKind::StoreCorrupt, {}}, QStringLiteral("/data"), &f.window))
                ->open();
        });
        for (const char *tab : {"0", "1", "2", "3"}) {
            add(QByteArray("sync inspector, tab ") + tab, InspectorDock::staticMetaObject,
                [tab](WindowFixture &f) {
                    InspectorDock &inspector = f.window.inspector();
                    inspector.setFloating(true);
                    inspector.showTab(static_cast<InspectorDock::Tab>(*tab - '0'));
                    inspector.scenarios().setScenarios(
                        {{QStringLiteral("name"), QStringLiteral("Title"), {}}});
                    inspector.diagnostics().setMetrics(
                        {{QStringLiteral("Group"), QStringLiteral("Label"), {}, {}}});
                    inspector.diagnostics().setVerificationResult(
                        {false, QStringLiteral("Found"), {QStringLiteral("Invariant 1")}});
                    inspector.show();
                    inspector.findChild<FaultsView *>()->setEnabled(true); // The fixture has no database.
                });
        }
    }

    void meetsAccessibilityRules()
    {
        QFETCH(OpenWindow, open);
        QFETCH(QString, language);
        applyLanguage(language);
        auto entries = std::make_unique<ListEntrySource>();
        for (int number = 0; number < 30; ++number) {
            Entry rejected = SyntheticEntrySource::entry(number);
            rejected.sync = {SyncState::NeedsAttention, QStringLiteral("FORBIDDEN"), {}};
            entries->put(rejected);
        }
        WindowFixture fixture(std::move(entries));
        fixture.window.restoreUiState({}); // Fits the window to the screen, as at startup.
        fixture.window.state().setStatus(fixture.crowdedState());
        QTest::keyClick(&fixture.window, Qt::Key_2, Qt::ControlModifier);
        fixture.action("syncDetailsAction").trigger();
        fixture.select(0);
        fixture.window.message().showError({ErrorKind::StoreBusy, {}});
        open(fixture);
        const QList<QWidget *> opened = visibleWindows(fixture.window);
        QWidget &window = opened.isEmpty() ? static_cast<QWidget &>(fixture.window) : *opened.first();
        QTEST(QByteArray(window.metaObject()->className()), "className");
        window.activateWindow();
        WAIT_COMPARE(QApplication::activeWindow(), &window);

        QTest::qWait(0); // Dialogs adapt to the screen in the event loop.
        QStringList problems;
        checkAccessibleNames(QAccessible::queryAccessibleInterface(&window), problems);
        checkTabOrder(window, problems);
        checkFitsScreen(window, problems);
        checkMnemonics(window, problems);
        checkSmallScreen(window, problems);
        fixture.window.message().clear(); // It lies over the bottom of the page.
        checkDoubleClicks(window, problems);
        problems.removeDuplicates();
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(QLatin1Char('\n'))));
    }

private:
    static SignInDialog *openSignIn(WindowFixture &fixture)
    {
        Account account = WindowFixture::signedInState().account;
        account.serverOrigin = QStringLiteral("http://sync.example"); // Shows the plain HTTP warning.
        auto *dialog = new SignInDialog(account, true, &fixture.window);
        dialog->open();
        dialog->setSignedOutAccounts({SignedOutAccount{{account, 3}}});
        dialog->showError(QStringLiteral("Wrong"));
        return dialog;
    }

    static QList<QWidget *> visibleWindows(const QWidget &window)
    {
        QList<QWidget *> visible = window.findChildren<QWidget *>();
        visible.removeIf([](const QWidget *child) { return !child->isWindow() || !child->isVisible(); });
        return visible;
    }
};

DAYBOOK_TEST(TestAccessibility)

} // namespace daybook::tst_accessibility

#include "tst_accessibility.moc"
#include "ui/subjects/meter/advancedialog.h"
