#include "app/jobs/reportloader.h"
#include "models/figures/omissiontext.h"
#include "models/store/bulkeditor.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/app/applicationhelpers.h"
#include "tests/support/files.h"
#include "tests/support/installation.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "ui/editor/datetimeedit.h"
#include "ui/report/reportdialog.h"
#include "ui/report/reportpreview.h"
#include "ui/widgets/printabletext.h"

#include <QComboBox>
#include <QFileDialog>
#include <QFontDatabase>
#include <QListWidget>
#include <QPaintEngine>
#include <QPrinter>
#include <QPushButton>
#include <QScopeGuard>
#include <QScrollBar>
#include <QTemporaryDir>

namespace daybook::tst_report {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace testtrackers;

/// A paint device with the size of an A4 page that records the text that is drawn within its bounds.
class TextRecorder final : public QPaintDevice, private QPaintEngine
{
public:
    TextRecorder() : QPaintEngine(AllFeatures) {}
    QPaintEngine *paintEngine() const override { return const_cast<TextRecorder *>(this); }

    QString text;

private:
    int metric(PaintDeviceMetric metric) const override { return m_metrics.value(metric, 96); }
    bool begin(QPaintDevice *) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState &) override {}
    void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override
    {
        QFAIL("not a vector drawing");
    }
    void drawPath(const QPainterPath &) override {}
    void drawPolygon(const QPointF *, int, PolygonDrawMode) override {}
    void drawTextItem(const QPointF &position, const QTextItem &item) override
    {
        if (position.x() + item.width() < width() && position.y() < height())
            text += item.text() + u' ';
    }

    const QHash<int, int> m_metrics{{PdmWidth, 794},
                                    {PdmHeight, 1123},
                                    {PdmDevicePixelRatio, 1},
                                    {PdmDevicePixelRatioScaled, static_cast<int>(devicePixelRatioFScale())}};
};

class TestReport : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("XDG_CONFIG_HOME", m_folder.filePath(u"config"_s).toUtf8());
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
        m_application = std::make_unique<Application>(paths());
        QVERIFY(m_application->start());
        Tracker pressure = simple("Pressure");
        pressure.fields[0].name = u"Systolic"_s;
        pressure.fields[0].maximum = quantity("135");
        pressure.fields[0].decimals = 0;
        QVERIFY(store().saveTracker(pressure));
        QVERIFY(store().saveTracker(simple("Secret")));
        const Instant start = OffsetDateTime::fromRfc3339("2026-03-01T08:00:00Z")->instant;
        const auto add = [&](const Quantity &value, Instant time, const RecordId &trackerId,
                             const QString &note) {
            QVERIFY(store().addEntry(
                checked({trackerId, OffsetDateTime{time, {}}, {{u"value"_s, value}}, note, note.left(3)})));
        };
        add(quantity("141"), start, idOf("Pressure"), u"Headache"_s);
        add(quantity("122"), start + 1h, idOf("Pressure"), u"WWWWWWWW "_s.repeated(220) + u"Finis"_s);
        for (int i = 0; i < 50; ++i)
            add(quantity("120"), start + 2h + 12h * i, idOf("Pressure"), u"Reading%1x"_s.arg(i));
        add(quantity("177"), start - 48h, idOf("Pressure"), u"Earlier"_s);
        add(quantity("987"), start, idOf("Secret"), u"Confidential"_s);
        add(quantity("120.505"), start, pressure.id, {});
        add(quantity("5", "bags"), start, idOf("Secret"), {});
    }

    void cleanupTestCase() { m_application.reset(); }

    void containsOnlyChosenTrackersAndDays()
    {
        const QString text = pagesOf({{idOf("Pressure")}, m_march}).join(u' ');
        VERIFY_CONTAINS(text, "Pressure", "March 2026", "Headache", u"▲");
        for (const char *other : {"Secret", "Confidential", "Con", "987", "Earlier", "177"})
            QVERIFY2(!containsAll(text, {other}), other);
        VERIFY_CONTAINS(pagesOf({{idOf("Pressure"), idOf("Secret")}, m_march}).last(), "Secret",
                        "Confidential", "987");
        QVERIFY(!pagesOf({{idOf("Pressure")}, m_march, {}, false}).join(u' ').contains(u"Headache"));
    }

    void namesImpossibleValueAndLeavesItOut()
    {
        for (const char *command : {"tracker add Body --field Weight:kg", "add Body 72 --at 2026-03-02",
                                    "add Body 72.4 --at 2026-03-03", "add Body 724 --at 2026-03-04"})
            QCOMPARE(m_cli.runCli(QProcess::splitCommand(QString::fromUtf8(command))).exitCode, 0);
        const Tracker body = store().trackers()->candidatesFor(u"Body"_s).constFirst();
        const QString text = pagesOf({.trackerIds = {body.id}, .range = m_march}).join(u' ');
        VERIFY_CONTAINS(text, "72.2 kg", "leave out 1 impossible", "724.0 (suspect)");
        QVERIFY(!text.contains(u"289.5"));
        QVERIFY(BulkEditor(store()).deleteTracker(body));
    }

    void printsContentOfWindow()
    {
        for (const char *command :
             {"tracker add Sugar --field Sugar:mg/dL --formula Half=Sugar/2",
              "add Sugar 95 --at 2026-03-02 --label fasting",
              "add Sugar 99 --at 2026-03-09 --label fasting --note \"Started new tablets\"",
              "add Sugar 170 --at 2026-03-10 --label meal"})
            QCOMPARE(m_cli.runCli(QProcess::splitCommand(QString::fromUtf8(command))).exitCode, 0);
        ReportRequest request{.trackerIds = {store().trackers()->candidatesFor(u"Sugar"_s).constFirst().id},
                              .range = m_march,
                              .label = u"fasting"_s};
        const QStringList pages = pagesOf(request);
        VERIFY_CONTAINS(pages.first(), ReportDocument::tr("Label: %1").arg(u"fasting"), "97 mg/dL", "49.50");
        QCOMPARE(pages.first().count(u"Started new tablets"), 2); // in the chart and in the list
        QVERIFY(!pages.join(u' ').contains(u"170"));

        request.includesNotes = false;
        request.comparison = FieldComparisonRequest{{request.trackerIds.first()}, {idOf("Pressure")}};
        const QString text = pagesOf(request).join(u' ');
        VERIFY_CONTAINS(text, ReportDocument::tr("Comparison"),
                        FieldComparison::tr("Both values are known for %Ln day(s). Other days are left out.",
                                            nullptr, 3));
        QVERIFY(!text.contains(u"tablets"));
        QVERIFY(BulkEditor(store()).deleteTracker(store().trackers()->forId(request.trackerIds.first())));
    }

    void opensWithOnePageForAppointment_data()
    {
        QTest::addColumn<bool>("isLetter");
        QTest::newRow("A4") << false;
        QTest::newRow("Letter") << true;
    }

    void opensWithOnePageForAppointment()
    {
        QFETCH(bool, isLetter);
        const auto cleanup = qScopeGuard([this] { deleteAddedTrackers(); });
        const RecordId pressure = addTracker("Heart", "blood-pressure");
        const RecordId daily = addTracker("Metoprolol", "medication");
        const RecordId weekly = addTracker("Alendronate", "medication");
        const RecordId asNeeded = addTracker("Ibuprofen", "medication");
        run({"dose schedule Metoprolol --dose 50mg --times 08:00,20:00 --from 2026-02-01",
             "dose schedule Metoprolol --dose 100mg --from 2026-03-09",
             "dose skip Metoprolol \"2026-03-03 08:00\"",
             "dose schedule Alendronate --dose 70mg --times 07:00 --days 7d --from 2026-03-02",
             "dose schedule Ibuprofen --dose 400mg --days as-needed --from 2026-02-01"});
        for (int day = 2; day <= 15; ++day) {
            for (const int hour : {8, 20}) {
                addAt(pressure, day, {hour, 0}, {"128", "82", "64"});
                if (day != 4 && !(day == 3 && hour == 8))
                    addAt(daily, day, {hour, 5}, {day < 9 ? "50" : "100"});
            }
        }
        addAt(daily, 6, {9, 30}, {"50"}, u"Unsure"_s);
        addAt(weekly, 2, {7, 0}, {"70"});
        for (const auto &[day, hour] : {std::pair(5, 10), std::pair(5, 16), std::pair(11, 12)})
            addAt(asNeeded, day, {hour, 0}, {"400"});

        ReportRequest request{.trackerIds = {pressure, daily, weekly, asNeeded},
                              .range = {{2026, 3, 2}, {2026, 3, 15}},
                              .paperSize = isLetter ? PaperSize::Letter : PaperSize::A4};
        const QStringList pages = pagesOf(request);
        QVERIFY(pages.size() <= 3);
        VERIFY_CONTAINS(pages.first(), "Metoprolol", "25 of 28 taken", "1 skipped, 2 not recorded, 1 extra",
                        "Alendronate", "1 of 2 taken", "400 mg as needed", "3 dose", "on 2 day", "128/82",
                        "Mar 9, 2026", u"Metoprolol: 50 mg → 100 mg");
        QVERIFY(!pages.first().contains(u"Unsure"));
        QCOMPARE(pages.join(u' ').count(u"128/82\u00a0·\u00a064"), 28);
        VERIFY_CONTAINS(pages.mid(1).join(u' '), "Tue, Mar 3, 2026 8:00", "9:30", "Unsure");

        request.includesNotes = false;
        request.label = u"left arm"_s;
        const QString text = pagesOf(request).join(u' ');
        VERIFY_CONTAINS(text, "25 of 28 taken");
        QVERIFY(!text.contains(u"Unsure"));
    }

    void doseAfterMidnightBelongsToPreviousEvening()
    {
        const auto cleanup = qScopeGuard([this] { deleteAddedTrackers(); });
        const RecordId drug = addTracker("Statin", "medication");
        run({"dose schedule Statin --dose 20mg --times 22:00 --from 2026-03-02"});
        addAt(drug, 3, {0, 30}, {"20"});
        const auto textOf = [&](int day) {
            return pagesOf({.trackerIds = {drug}, .range = {{2026, 3, day}, {2026, 3, day}}}).join(u' ');
        };
        VERIFY_CONTAINS(textOf(2), "1 of 1 taken", u"Mon, Mar 2, 2026 ✓ Tue 12:30");
        VERIFY_CONTAINS(textOf(3), "0 of 1 taken");
        QVERIFY(!textOf(3).contains(u"12:30"));
    }

    void selectsDrugWithoutEntries()
    {
        const auto cleanup = qScopeGuard([this] { deleteAddedTrackers(); });
        const RecordId drug = addTracker("Statin", "medication");
        run({"dose schedule Statin --dose 20mg --times 22:00 --from 2026-03-02"});
        m_application->workspace().reports().openDialog({}, {m_march});
        const QPointer dialog = WindowDriver(*m_application).dialog<ReportDialog>();
        QVERIFY(dialog->request().trackerIds.contains(drug));
        dialog->reject();
        WAIT_VERIFY(!dialog);
    }

    void gridKeepsEveryReading()
    {
        const auto cleanup = qScopeGuard([this] { deleteAddedTrackers(); });
        const RecordId pressure = addTracker("Heart", "blood-pressure");
        addAt(pressure, 2, {4, 0}, {"121", "71", "61"});
        addAt(pressure, 2, {11, 59}, {"122", "72"}, u"Dizzy"_s);
        addAt(pressure, 2, {12, 0}, {"123", "73", "63"});
        addAt(pressure, 3, {3, 59}, {"124", "74", "64"});
        addAt(pressure, 4, {}, {"125", "75", "65"});
        addAt(pressure, 5, {9, 0}, {}, u"New cuff"_s);
        ReportRequest request{.trackerIds = {pressure}, .range = m_march};
        const QString text = pagesOf(request).join(u' ').simplified();
        // The second reading of the morning is in the second line of the row.
        VERIFY_CONTAINS(text,
                        u"Mon, Mar 2, 2026 4:00 AM 121/71 · 61 12:00 PM 123/73 · 63 Tue 3:59 AM 124/74 · 64 "
                        "11:59 AM 122/72 *",
                        u"Wed, Mar 4, 2026 125/75 · 65");
        VERIFY_CONTAINS(text.section(QCoreApplication::translate("ReportTables", "Notes"), 1), "122 72 Dizzy",
                        "New cuff");
        request.includesNotes = false;
        QVERIFY(!pagesOf(request).join(u' ').contains(QRegularExpression(uR"(Dizzy|cuff|\*)"_s)));
    }

    void separatesTrackersOfDifferentPersons()
    {
        const auto cleanup = qScopeGuard([this] { deleteAddedTrackers(); });
        ReportRequest request{
            .trackerIds = {addTracker("Heart", "blood-pressure"), addTracker("Statin", "medication")},
            .range = m_march};
        Tracker drug = store().trackers()->forId(request.trackerIds.last());
        drug.person = u"Anna"_s;
        QVERIFY(store().saveTracker(drug));
        const QStringList pages = pagesOf(request);
        VERIFY_CONTAINS(pages.first(), "Anna", "Statin");
        QVERIFY(!pages.first().contains(u"Heart") && !pages.last().contains(u"Anna"));
        request.name = u"Anna"_s;
        VERIFY_CONTAINS(pagesOf(request).constFirst(), "Statin", "Heart");
    }

    void overviewShrinksAndThenContinues()
    {
        const auto cleanup = qScopeGuard([this] { deleteAddedTrackers(); });
        ReportRequest request{.trackerIds = {addTracker("Statin", "medication")}, .range = m_march};
        for (int i = 1; i <= 8; ++i) {
            request.trackerIds += addTracker("Heart" + QByteArray::number(i), "blood-pressure");
            addAt(request.trackerIds.last(), 2, {8, 0}, {"120", "80"});
            if (i == 3)
                QCOMPARE(pagesOf(request).constFirst().count(u"120/80"), 3);
        }
        QCOMPARE(pagesOf(request).join(u' ').count(u"120/80"), 16); // as the latest reading, and in the grid
    }

    void hasDatesInsteadOfRelativeDays()
    {
        const auto cleanup = qScopeGuard([this] { deleteAddedTrackers(); });
        const QList ids{addTracker("Spirit", "mood"), addTracker("Nights", "sleep"),
                        addTracker("Scale", "weight"), addTracker("Power", "electricity"),
                        addTracker("Statin", "medication")};
        addAt(ids.at(0), 15, {8, 0}, {"4"});
        addAt(ids.at(1), 15, {8, 0}, {"7"});
        addAt(ids.at(2), 12, {8, 0}, {"70"});
        addAt(ids.at(3), 1, {8, 0}, {"1000"});
        addAt(ids.at(3), 14, {8, 0}, {"1100"});
        addAt(ids.at(4), 14, {8, 0}, {"1"});
        const QRegularExpression relative(uR"(today|yesterday|\sago|last\snight|this\smonth)"_s,
                                          QRegularExpression::CaseInsensitiveOption |
                                              QRegularExpression::UseUnicodePropertiesOption);
        const Instant now = resolveLocalTime({{2026, 3, 15}, {12, 0}}).constFirst().instant;
        for (const QList<RecordId> &chosen : {ids, ids.mid(0, 1), ids.mid(1, 1), ids.mid(2, 1)}) {
            const QString text = pagesOf({.trackerIds = chosen}, now).join(u' ');
            QVERIFY2(!text.contains(relative), qPrintable(text));
        }
    }

    void namesAndListsOmittedValues()
    {
        const QString text = pagesOf({{idOf("Secret")}, m_march}).join(u' ');
        VERIFY_CONTAINS(text, "5 bags",
                        omissionText(simple("Secret"), {Omission::Kind::Values, u"value"_s, u"bags"_s}));
    }

    void extraDigitsOfOneValueDoNotAffectOthers()
    {
        const QString text = pagesOf({{idOf("Pressure")}, m_march}).join(u' ');
        QVERIFY(text.contains(u"120.505"));
        QVERIFY(!text.contains(u"120.000"));
    }

    void listsEveryEntryUnderRepeatedHeader()
    {
        const QStringList pages = pagesOf({{idOf("Pressure")}, m_march, u"Kim Lee"_s});
        QVERIFY(pages.size() > 1);
        for (const QString &page : pages)
            VERIFY_CONTAINS(page, "Systolic", "Kim Lee");
        const QString text = pages.join(u' ');
        QCOMPARE(text.count(u"WWWWWWWW"), 220);
        // The chart has some of the notes too.
        QCOMPARE(text.section(QCoreApplication::translate("ReportTables", "Entries"), 1)
                     .count(QRegularExpression(uR"(Reading\d+x)"_s)),
                 50);
    }

    void printsLongEntryWithItsLines()
    {
        const Tracker journal = newTracker(*templateTracker(u"journal"_s));
        QVERIFY(store().saveTracker(journal));
        const QString note =
            u"Alpha"_s + u"\ndry\n"_s.repeated(200) + u"rain "_s.repeated(9797) + u"Finished"_s;
        QVERIFY(
            store().addEntry(unwrap(checkEntry({.recordedAt = QDate(2026, 3, 2), .note = note}, journal))));
        const QString table = pagesOf({{journal.id}, m_march}).join(u'\f').section(u"Alpha"_s, -1);
        QVERIFY(table.section(u'\f', 0, 0).count(u"dry") < 100); // Each has a line of its own.
        QCOMPARE(table.count(u"rain"), 9797);
        QVERIFY(table.contains(u"Finished"));
        QVERIFY(BulkEditor(store()).deleteTracker(store().trackers()->forId(journal.id)));
    }

    void emojiIsNeverBlank_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("emoji") << u"🥑"_s;
        QTest::newRow("flag") << u"🇰🇷"_s;
        QTest::newRow("in no font") << u"\U0010FFF0"_s;
    }

    void emojiIsNeverBlank()
    {
        QFETCH(QString, text);
        QImage blank(60, 60, QImage::Format_RGB32);
        blank.fill(Qt::white);
        QImage image = blank.copy();
        QPainter painter(&image);
        painter.setFont(PageTextStyle().font());
        drawPrintableText(painter, QPointF(10, 30), text);
        painter.end();
        QVERIFY(image != blank);
    }

    void pdfHasColorEmojiAsImage()
    {
        if (!QFontDatabase::hasFamily(u"Noto Color Emoji"_s))
            QSKIP("This test needs the package fonts-noto-color-emoji.");
        const auto hasImage = [this](const QString &name) {
            return load({{idOf("Secret")}, m_march, name})->toPdf()->contains("/Subtype /Image");
        };
        QVERIFY(!hasImage(u"Kim Lee"_s));
        QVERIFY(hasImage(u"Kim 🥑 Lee"_s));
    }

    void printsPageRangeAndCanBeCanceled()
    {
        const auto document = load({{idOf("Pressure")}, m_march});
        QPrinter printer;
        printer.setOutputFileName(m_folder.filePath(u"printed.pdf"_s));
        printer.setFromTo(2, 2);
        QVERIFY(document->print(printer));
        QCOMPARE(fileContents(printer.outputFileName()).count("/Type /Page\n"), 1);
        QCOMPARE(document->toPdf({.shouldCancel = [] { return true; }}).error().kind, ErrorKind::Canceled);
    }

    void previewScrollsFromFirstToLastPage()
    {
        const auto document = load({{idOf("Pressure")}, m_march});
        QVERIFY(document->pageCount() > 1);
        ReportPreview preview;
        preview.resize(400, 600); // Higher than one page, but lower than two.
        preview.show();
        preview.setDocument(document);
        const QWidget &viewport = *preview.viewport();
        const int margin = preview.fontMetrics().height();
        const QSize size = document->pageSize().sizePoints().scaled(viewport.width() - 2 * margin, 10'000,
                                                                    Qt::KeepAspectRatio);
        const auto showsPage = [&](int page, int top) {
            QPixmap expected(size);
            expected.fill(Qt::white);
            QPainter painter(&expected);
            document->paintPage(painter, page);
            return preview.viewport()->grab({{margin, top}, size}).toImage() == expected.toImage();
        };
        QVERIFY(showsPage(0, margin));
        preview.verticalScrollBar()->triggerAction(QScrollBar::SliderToMaximum);
        QVERIFY(showsPage(document->pageCount() - 1, viewport.height() - margin - size.height()));
        preview.setDocument({});
        QVERIFY(!showsPage(0, margin));
        QCOMPARE(preview.verticalScrollBar()->maximum(), 0);
    }

    void dialogValidatesChoicesAndSavesPdf()
    {
        const WindowDriver driver(*m_application);
        m_application->workspace().reports().openDialog(idOf("Pressure"), {m_march});
        auto *dialog = driver.dialog<ReportDialog>();
        QVERIFY(dialog);
        QCOMPARE(dialog->request(),
                 (ReportRequest{{idOf("Pressure")}, m_march, {}, true, PaperSize::Letter}));
        auto *save = childNamed<QPushButton>(*dialog, "savePdfButton");
        const auto *message = childNamed<InlineMessage>(*dialog, "reportMessage");
        childNamed<DateTimeEdit>(*dialog, "reportTo")->setDate({2026, 2, 1});
        QVERIFY(message->isVisible() && !save->isEnabled());
        childNamed<DateTimeEdit>(*dialog, "reportTo")->setText(u"3/32/2026"_s);
        QVERIFY(message->text().contains(u"3/32/2026") && !save->isEnabled());
        childNamed<DateTimeEdit>(*dialog, "reportTo")->setDate({2026, 3, 2});
        QVERIFY(!message->isVisible());

        const auto saveAs = [&](const QString &path) {
            WAIT_VERIFY(save->isEnabled());
            save->click();
            auto *fileDialog = driver.dialog<QFileDialog>();
            fileDialog->hide();
            Q_EMIT fileDialog->fileSelected(path);
        };
        saveAs(m_folder.filePath(u"missing/report.pdf"_s));
        WAIT_VERIFY(message->text().contains(u"missing/report.pdf"));
        saveAs(m_folder.filePath(u"report.pdf"_s));
        WAIT_VERIFY(!driver.dialog<ReportDialog>());
        QVERIFY(fileContents(m_folder.filePath(u"report.pdf"_s)).startsWith("%PDF"));
    }

    void cliExportsPdfWithoutDisplay()
    {
        Installation cli = m_cli;
        cli.setEnvironment(u"QT_QPA_PLATFORM"_s, u"xcb"_s);
        cli.unsetEnvironment(u"DISPLAY"_s);
        const QString path = m_folder.filePath(u"march.pdf"_s);
        const QStringList arguments{u"export"_s,  path,        u"--from"_s, u"2026-03-01"_s,
                                    u"--paper"_s, u"letter"_s, u"--json"_s, u"--tracker"_s};
        QCOMPARE(cli.runCli(arguments + QStringList{u"Unknown"_s}).exitCode, 1);
        QVERIFY(!QFile::exists(path));
        const ProcessResult result = cli.runCli(arguments + QStringList{u"pressure"_s});
        QVERIFY2(result.exitCode == 0, result.description());
        QCOMPARE(result.json()["exported"_L1].toInt(), 53);
        QVERIFY(fileContents(path).contains("/MediaBox [0 0 612"));
        QCOMPARE(cli.runCli(arguments + QStringList{u"Secret"_s}).exitCode, 2); // The file exists.
    }

    void allTimeShowsNoDates()
    {
        ReportDialog dialog({}, Calendar(), QDate(2026, 3, 9), ReportRequest());
        QCOMPARE(childNamed<DateTimeEdit>(dialog, "reportFrom")->text(), QString());
        QCOMPARE(childNamed<DateTimeEdit>(dialog, "reportTo")->text(), QString());
        QVERIFY(dialog.request().range == DateRange());

        auto *period = childNamed<QComboBox>(dialog, "reportPeriod");
        period->setCurrentIndex(period->count() - 1); // Custom
        QCOMPARE(dialog.request().range.from, QDate(2026, 3, 1));
        QCOMPARE(dialog.request().range.to, QDate(2026, 3, 9));
    }

    void accountChangeClosesDialog()
    {
        m_application->workspace().reports().openDialog({}, {});
        const QPointer dialog = WindowDriver(*m_application).dialog<ReportDialog>();
        QCOMPARE(dialog->request().trackerIds.size(), 2);
        Q_EMIT m_application->database().accountAboutToChange();
        WAIT_VERIFY(!dialog);
    }

private:
    ProfilePaths paths() const { return ProfilePaths(m_cli.dataFolder()); }
    EntryStore &store() const { return m_application->session()->store(); }

    void run(const QList<QByteArray> &commands)
    {
        for (const QByteArray &command : commands) {
            const ProcessResult result = m_cli.runCli(QProcess::splitCommand(QString::fromUtf8(command)));
            QVERIFY2(result.exitCode == 0, result.description());
        }
    }

    RecordId addTracker(const QByteArray &name, const QByteArray &templateId)
    {
        run({"tracker add " + name + " --template " + templateId});
        m_added += store().trackers()->candidatesFor(QString::fromUtf8(name)).value(0).id;
        return m_added.last();
    }

    void deleteAddedTrackers()
    {
        for (const RecordId &id : std::exchange(m_added, {}))
            QVERIFY(BulkEditor(store()).deleteTracker(store().trackers()->forId(id)));
    }

    /// Adds an entry on \p day of March 2026. \p numbers are the values of the first fields.
    void addAt(const RecordId &trackerId, int day, QTime time, const QList<const char *> &numbers,
               const QString &note = {})
    {
        const QDate date(2026, 3, day);
        EntryFields entry{.trackerId = trackerId, .recordedAt = date, .note = note};
        if (time.isValid())
            entry.recordedAt = resolveLocalTime({date, time}).constFirst();
        const QList<TrackerField> fields = store().trackers()->forId(trackerId).visibleFields();
        for (qsizetype i = 0; i < numbers.size(); ++i)
            entry.setValue(fields[i].key, Quantity{quantity(numbers[i]).number, fields[i].unit});
        QVERIFY(store().addEntry(checked(entry)));
    }

    ReportDialog::Document load(const ReportRequest &request, std::optional<Instant> now = {}) const
    {
        return *loadReport(paths().database(store().account().id), request, Calendar(),
                           now.value_or(m_application->clock().now()), {});
    }

    QStringList pagesOf(const ReportRequest &request, std::optional<Instant> now = {}) const
    {
        const auto document = load(request, now);
        QStringList pages;
        for (int page = 0; page < document->pageCount(); ++page) {
            TextRecorder recorder;
            QPainter painter(static_cast<QPaintDevice *>(&recorder));
            document->paintPage(painter, page);
            pages += recorder.text;
        }
        return pages;
    }

    const DateRange m_march{{2026, 3, 1}, {2026, 3, 31}};
    QList<RecordId> m_added;
    QTemporaryDir m_folder;
    Installation m_cli{m_folder.path()};
    std::unique_ptr<Application> m_application;
};

DAYBOOK_TEST(TestReport)

} // namespace daybook::tst_report

#include "tst_report.moc"
