#include "ui/importexport/importdialog.h"

#include "models/subjects/subject.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/presentation/errortext.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QComboBox>
#include <QFile>
#include <QFileDialog>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTableWidget>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace daybook::tst_importdialog {

using namespace Qt::StringLiterals;
using namespace testtrackers;

/// Tests ImportDialog and the save file dialog.
class TestImportDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void init()
    {
        m_dialog = std::make_unique<ImportDialog>(QStringLiteral("/tmp/bank.csv"), listOf({simple("Food")}));
        m_requests.clear();
        connect(m_dialog.get(), &ImportDialog::importRequested, this,
                [this](const ImportRequest &request) { m_requests.append(request); });
        m_stops = std::make_unique<QSignalSpy>(m_dialog.get(), &ImportDialog::stopRequested);
        m_dialog->show();
        m_dialog->requestPreview();
    }
    void cleanup() { m_dialog.reset(); }

    void assignsRoles()
    {
        m_dialog->setReport(report(1, 0));
        using Roles = QMap<ColumnIndex, ColumnRole>;
        const auto choose = [this](const char *name, ColumnRole role) {
            Q_EMIT comboBox(name)->activated(int(allColumnRoles().indexOf(role)));
            Roles roles;
            for (const auto &[index, choice] :
                 std::as_const(m_requests.last().options.columns).asKeyValueRange())
                roles.insert(index, choice.role.value());
            return roles;
        };

        const ColumnRole label = *columnRoleFromName(QStringLiteral("label"));
        QCOMPARE(comboBox("roleCombo1")->currentIndex(), allColumnRoles().indexOf(ColumnRole::Value));
        QVERIFY(choose("roleCombo0", label) == (Roles{{{0, 0}, label}}));
        QVERIFY(
            choose("roleCombo1", label) ==
            (Roles{{{0, 0}, ColumnRole::Ignored}, {{0, 1}, label}})); // Only one column can have this role.
        QVERIFY(choose("roleCombo0", ColumnRole::Note) ==
                (Roles{{{0, 0}, ColumnRole::Note}, {{0, 1}, label}}));
    }

    void showsDestinationAndEffect()
    {
        m_dialog->setReport(report(1, 0));
        QCOMPARE(childNamed<QLineEdit>(*m_dialog, "destinationEdit")->text(), u"Amount"_s);
        const QTreeWidgetItem *row = childNamed<QTreeWidget>(*m_dialog, "fieldList")->topLevelItem(0);
        QCOMPARE((QStringList{comboBox("sourceCombo0")->currentText(), row->text(2), row->text(5)}),
                 (QStringList{u"Amount"_s, u"45,85"_s, u"effect"_s}));
        QVERIFY(comboBox("encodingCombo")->isHidden());
        for (const auto &[name, text] : {std::pair("unitEdit0", u"EUR"_s), {"fieldEdit0", u"Price"_s}}) {
            auto *edit = childNamed<QLineEdit>(*m_dialog, name);
            edit->selectAll();
            QTest::keyClicks(edit, text);
            QTest::keyClick(edit, Qt::Key_Return);
        }
        QTest::keyClick(comboBox("kindCombo0"), Qt::Key_Down);
        const ImportOptions &options = m_requests.last().options;
        QVERIFY(
            (options.columns.value({0, 1}) == ColumnChoice{.unit = u"EUR"_s, .kind = TrackerKind::Meter}));
        QVERIFY((options.fields == QList{FieldChoice{u"Price"_s, {{0, 1}}}}));
        QVERIFY(std::ranges::none_of(m_requests, &ImportRequest::isAccepted));
    }

    void renamedFieldKeepsEndOfItsDuration()
    {
        ImportReport span = report(1, 0);
        span.series[0].fields[0].until = ColumnIndex{0, 0};
        m_dialog->setReport(span);
        auto *edit = childNamed<QLineEdit>(*m_dialog, "fieldEdit0");
        edit->selectAll();
        QTest::keyClicks(edit, u"Night"_s);
        QTest::keyClick(edit, Qt::Key_Return);
        QVERIFY((m_requests.last().options.fields == QList{FieldChoice{u"Night"_s, {{0, 1}, {0, 0}}, true}}));
    }

    void mapsFieldsOfTemplate()
    {
        QComboBox *destinations = comboBox("destinationCombo");
        destinations->setCurrentIndex(destinations->findData(u"sleep"_s));
        QCOMPARE(m_requests.last().options.templateId, u"sleep"_s);
        QCOMPARE(m_requests.last().options.tracker, templateTracker(u"sleep"_s).value().name);

        ImportReport asked;
        asked.tables = {{.header = {u"Date"_s, u"Light"_s, u"Deep"_s},
                         .roles = {ColumnRole::Time, ColumnRole::Ignored, ColumnRole::Ignored},
                         .numberCounts = {0, 1, 1}}};
        asked.series = {{.name = u"Light"_s, .tracker = simple("Sleep"), .fields = {{u"Duration"_s}}}};
        m_dialog->setReport(asked);
        const auto choose = [this](const QString &text) {
            Q_EMIT comboBox("sourceCombo0")->activated(comboBox("sourceCombo0")->findText(text));
            return m_requests.last().options.fields.constLast();
        };
        QVERIFY((choose(u"Light"_s) == FieldChoice{u"Duration"_s, {{0, 1}}}));
        asked.series.first().fields.first().columns = {{0, 1}};
        m_dialog->setReport(asked);
        QVERIFY((choose(u"Light + Deep"_s) == FieldChoice{u"Duration"_s, {{0, 1}, {0, 2}}}));

        // The rows for the date, the label and the note come before the unselected columns.
        QVERIFY(!button("selectCheckBox5")->isChecked());
        button("selectCheckBox5")->click();
        QCOMPARE(m_requests.last().options.columns.value({0, 2}).role, ColumnRole::Value);
    }

    void previewNamesSeveralValues()
    {
        ImportReport several = report(1, 0);
        several.preview.first().values.insert(QStringLiteral("fee"), quantity("0"));
        m_dialog->setReport(several);
        QVERIFY(list(0)->topLevelItem(0)->text(2).endsWith(u"45.85 · fee 0"));
    }

    void offersDeletedEntriesAndSavedProfile()
    {
        m_dialog->setReport(report(1, 0));
        QVERIFY(!button("restoreDeletedCheckBox")->isVisible() &&
                !button("useSavedProfileCheckBox")->isVisible());
        ImportReport repeated = report(0, 0);
        repeated.deleted = 1;
        repeated.usedSavedProfile = true;
        m_dialog->setReport(repeated);
        QVERIFY(!m_requests.last().restoresDeleted && m_requests.last().usesSavedProfiles);
        for (const char *name : {"restoreDeletedCheckBox", "useSavedProfileCheckBox"}) {
            QVERIFY(button(name)->isVisible());
            button(name)->click();
        }
        QVERIFY(m_requests.last().restoresDeleted && !m_requests.last().usesSavedProfiles);
    }

    void confirmsCheckedPairs()
    {
        ImportReport paired = report(0, 0);
        paired.pairs = {{1, 2, u"Landlord"_s, u"Rent"_s, true}, {7, 8, u"Cafe"_s, u"Coffee"_s}};
        paired.question = {
            ImportQuestion::Topic::Pairs, u"Pairs"_s, {{u"Confirm"_s, {.confirmsPairs = true}}}};
        m_dialog->setReport(paired);
        auto *pairs = childNamed<QTreeWidget>(*m_dialog, "pairList");
        QVERIFY(pairs->isVisible() && !button("importButton")->isEnabled());
        QCOMPARE(pairs->topLevelItem(1)->text(2), u"Coffee"_s);
        pairs->topLevelItem(1)->setCheckState(0, Qt::Unchecked);
        QVERIFY(!m_requests.last().options.confirmsPairs.has_value());
        Q_EMIT m_dialog->findChild<InlineMessage *>()->suggestionChosen(u"Confirm"_s);
        QCOMPARE(m_requests.last().options.confirmsPairs, true);
        QCOMPARE(m_requests.last().options.rejectedPairs, QList<qint64>{7});

        childNamed<QLineEdit>(*m_dialog, "destinationEdit")->setText(u"Food"_s);
        QVERIFY(!m_requests.last().options.confirmsPairs.has_value());
        QVERIFY(m_requests.last().options.rejectedPairs.isEmpty());
    }

    void previewsBeforeImporting()
    {
        QCOMPARE(m_requests.size(), 1);
        QVERIFY(!m_requests.first().writeEntries && m_requests.first().skipDuplicates);
        QVERIFY(!button("importButton")->isEnabled());
        m_dialog->setReport(report(812, 3));
        const QString preview = summary();
        QCOMPARE(numbersIn(preview), QStringLiteral("812 3"));
        QCOMPARE(comboBox("datesCombo")->currentData().value<ImportOptions>().format.dateOrder,
                 DateOrder::DayFirst);
        QCOMPARE(childNamed<QTableWidget>(*m_dialog, "fileTable")->item(0, 1)->text(),
                 QStringLiteral("45,85"));
        QCOMPARE(list(0)->topLevelItem(0)->text(2), QStringLiteral("45.85"));
        QTest::mouseClick(button("importButton"), Qt::LeftButton);
        QVERIFY(m_requests.last().writeEntries);
        QVERIFY(m_requests.last().options == m_requests.first().options);
        QCOMPARE(numbersIn(summary()), QStringLiteral("0"));
        m_dialog->setReport(report(7, 0)); // A late preview result is ignored.
        QCOMPARE(numbersIn(summary()), QStringLiteral("0"));
        m_dialog->setProgress(400, 0.5);
        QCOMPARE(numbersIn(summary()), QStringLiteral("400"));
        QCOMPARE(m_dialog->findChild<QProgressBar *>()->value() * 2,
                 m_dialog->findChild<QProgressBar *>()->maximum());
        m_dialog->setReport(written(report(812, 3)));
        QVERIFY(m_dialog->isFinished());
        QCOMPARE(numbersIn(summary()), QStringLiteral("812 3"));
        QVERIFY(summary() != preview);
        QVERIFY(!button("importButton")->isVisible());
        QTest::keyClick(m_dialog->focusWidget(), Qt::Key_Return);
        QVERIFY(!m_dialog->isVisible());
        QCOMPARE(m_stops->size(), 0); // A stop request could cancel an unrelated export.
    }

    void keepsFormatOverrides()
    {
        const auto options = [this] { return m_requests.last().options; };
        m_dialog->setReport(report(2, 0));
        selectFormat("datesCombo", {.dateOrder = DateOrder::MonthFirst});
        QCOMPARE(options().format.dateOrder, DateOrder::MonthFirst);
        QVERIFY(!options().format.decimalPoint); // The decimal point is still auto-detected.
        QTest::keyClick(comboBox("roleCombo0"), Qt::Key_Down);
        QCOMPARE(options().columns.value({0, 0}).role, ColumnRole::TimeOfDay);
        QCOMPARE(options().format.dateOrder, DateOrder::MonthFirst);
        auto *tracker = childNamed<QLineEdit>(*m_dialog, "destinationEdit");
        tracker->selectAll();
        QTest::keyClicks(tracker, QStringLiteral("Rent"));
        m_dialog->setReport(report(2, 0)); // The preview must not overwrite the typed name.
        QCOMPARE(tracker->text(), QStringLiteral("Rent"));
        QCOMPARE(options().tracker, QStringLiteral("Rent"));
        button("skipDuplicatesCheckBox")->click();
        QVERIFY(!m_requests.last().skipDuplicates);
        selectFormat("separatorCombo", {.separator = u'\t'}); // A new separator resets the roles.
        QCOMPARE(options().format.separator, QLatin1Char('\t'));
        QVERIFY(options().columns.isEmpty());
        m_dialog->setReport(report(2, 0));
        selectFormat("datesCombo", {.dateOrder = DateOrder::MonthFirst});
        QVERIFY(!button("importButton")->isEnabled()); // The user has not seen the effect yet.
        m_dialog->setReport(report(2, 0));
        QTest::mouseClick(button("importButton"), Qt::LeftButton);
        QCOMPARE(options().format.dateOrder, DateOrder::MonthFirst);
        QVERIFY(m_requests.last().writeEntries);
    }

    void promptsForAmbiguousDateOrder()
    {
        ImportReport ambiguous = report(0, 0);
        ambiguous.format.dateOrder.reset();
        ambiguous.question = {ImportQuestion::Topic::DateOrder,
                              QStringLiteral("03/04/2026"),
                              {{u"Day"_s, {.format = {.dateOrder = DateOrder::DayFirst}}},
                               {u"Month"_s, {.format = {.dateOrder = DateOrder::MonthFirst}}}}};
        m_dialog->setReport(ambiguous);
        auto *message = m_dialog->findChild<InlineMessage *>();
        VERIFY_CONTAINS(message->text(), ambiguous.question->text);
        QCOMPARE(comboBox("datesCombo")->currentIndex(), -1);
        QVERIFY(!button("importButton")->isEnabled());
        message->findChildren<QAbstractButton *>().at(1)->click();
        QCOMPARE(m_requests.last().options.format.dateOrder, DateOrder::MonthFirst);
        m_dialog->setReport(report(2, 0));
        QVERIFY(button("importButton")->isEnabled());
        QVERIFY(!message->isVisible());
    }

    void copiesInvalidRows()
    {
        m_dialog->setReport(report(0, 1));
        QCOMPARE(numbersIn(m_dialog->findChild<QTabWidget *>()->tabText(3)), QStringLiteral("1"));
        QCOMPARE(list(3)->topLevelItem(0)->text(0), QStringLiteral("5"));
        button("copyButton")->click();
        const QString reason = list(3)->topLevelItem(0)->text(1);
        QCOMPARE(QGuiApplication::clipboard()->text(), QStringLiteral("5\t%1\t31/02/2026\n").arg(reason));
        ImportReport invalidValue = report(0, 1);
        invalidValue.invalidRows.first().reason = SkippedRow::Reason::InvalidValue;
        m_dialog->setReport(invalidValue);
        QVERIFY(areDistinct({reason, list(3)->topLevelItem(0)->text(1)}));
    }

    void stopReportsPartialImport()
    {
        m_dialog->setReport(report(812, 0));
        button("importButton")->click();
        QTest::keyClick(m_dialog.get(), Qt::Key_Escape);
        QCOMPARE(m_stops->size(), 1);
        QVERIFY(m_dialog->isVisible());
        ImportReport partial = written(report(300, 0));
        partial.error = Error{ErrorKind::DiskFull, {}};
        m_dialog->setReport(partial);
        QVERIFY(m_dialog->isFinished());
        QCOMPARE(numbersIn(summary()), QStringLiteral("300"));
        // The generic message would claim that nothing was saved.
        QVERIFY(areDistinct({m_dialog->findChild<InlineMessage *>()->text(), errorText(*partial.error)}));
    }

    void fitsSmallScreen()
    {
        m_dialog->setReport(report(812, 3));
        m_dialog->resize(1, 1);
        QVERIFY2(m_dialog->height() <= 440, qPrintable(QString::number(m_dialog->height())));
        QVERIFY2(m_dialog->width() <= 620, qPrintable(QString::number(m_dialog->width())));
    }

    /// Native dialogs confirm before the suffix is appended, so Daybook shows its own prompt.
    void overwriteRequiresConfirmation()
    {
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("daybook-ana.csv"));
        QStringList paths;
        openSaveFileDialog(m_dialog.get(), QStringLiteral("Export"), {QStringLiteral("Table (*.csv)")},
                           QStringLiteral("daybook-ana"), [&paths](const QString &name) { paths += name; });
        auto *fileDialog = m_dialog->findChild<QFileDialog *>();
        QCOMPARE(QFileInfo(fileDialog->selectedFiles().value(0)).fileName(),
                 QStringLiteral("daybook-ana.csv"));
        Q_EMIT fileDialog->fileSelected(path);
        QCOMPARE(paths, QStringList{path});
        QVERIFY(QFile(path).open(QIODevice::WriteOnly));
        Q_EMIT fileDialog->fileSelected(path);
        QCOMPARE(paths.size(), 1);
        auto *prompt = m_dialog->findChild<QMessageBox *>();
        QVERIFY(prompt->text().contains(QStringLiteral("daybook-ana.csv")));
        button("replaceButton")->click();
        QCOMPARE(paths.size(), 2);
    }

private:
    static ImportReport report(qint64 added, qint64 invalid)
    {
        ImportReport result;
        result.format = {"utf-8", QChar(u';'), QChar(u','), DateOrder::DayFirst};
        const QString amount = QStringLiteral("Amount");
        result.tables = {{{QStringLiteral("Date"), amount},
                          {ColumnRole::Time, ColumnRole::Value},
                          {{2, {QStringLiteral("01/01/1970"), QStringLiteral("45,85")}}}}};
        result.series = {{amount,
                          simple("Amount"),
                          true,
                          added,
                          {{amount, {{0, 1}}, {}, TrackerKind::Amount, true, u"effect"_s}}}};
        result.added = added;
        result.invalid = invalid;
        if (invalid > 0)
            result.invalidRows = {{5, SkippedRow::Reason::InvalidTime, QStringLiteral("31/02/2026")}};
        if (added > 0)
            result.preview = {entryOf(simple("Amount"), QDate(1970, 1, 1), {"45.85"})};
        return result;
    }
    static ImportReport written(ImportReport report)
    {
        report.isWriteRequested = true;
        return report;
    }
    QString summary() const { return visibleText(*m_dialog, "summaryLabel"); }
    QComboBox *comboBox(const char *name) const { return childNamed<QComboBox>(*m_dialog, name); }
    /// Selects the item with \p data by keyboard.
    void selectFormat(const char *name, const CsvFormat &format) const
    {
        QComboBox *box = comboBox(name);
        box->setFocus();
        const int index = box->findData(QVariant::fromValue(ImportOptions{.format = format}));
        QVERIFY2(index >= 0, name);
        while (box->currentIndex() != index)
            QTest::keyClick(box, box->currentIndex() < index ? Qt::Key_Down : Qt::Key_Up);
    }
    QTreeWidget *list(int tab) const
    {
        return qobject_cast<QTreeWidget *>(m_dialog->findChild<QTabWidget *>()->widget(tab));
    }
    QAbstractButton *button(const char *name) const { return childNamed<QAbstractButton>(*m_dialog, name); }

    std::unique_ptr<ImportDialog> m_dialog;
    QList<ImportRequest> m_requests;
    std::unique_ptr<QSignalSpy> m_stops;
};

DAYBOOK_TEST(TestImportDialog)

} // namespace daybook::tst_importdialog

#include "tst_importdialog.moc"
