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

    ReportDialog::Document load(const ReportRequest &request) const
    {
        return *loadReport(paths().database(store().account().id), request, Calendar(),
                           m_application->clock().now(), {});
    }

    QStringList pagesOf(const ReportRequest &request) const
    {
        const auto document = load(request);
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
    QTemporaryDir m_folder;
    Installation m_cli{m_folder.path()};
    std::unique_ptr<Application> m_application;
};

DAYBOOK_TEST(TestReport)

} // namespace daybook::tst_report

#include "tst_report.moc"
