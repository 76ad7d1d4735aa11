#include "ui/help/aboutdialog.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "ui/presentation/theme.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QDir>
#include <QFile>
#include <QFormLayout>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTabWidget>
#include <QTextBrowser>
#include <QTreeWidget>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QString systemDescription()
{
    return u"%1, %2, %3"_s.arg(QSysInfo::prettyProductName(), QSysInfo::currentCpuArchitecture(),
                               QGuiApplication::platformName());
}

/// Returns the text for a bug report. It is not translated, and omits the data folder, which can name the
/// user.
QString versionInformation()
{
    return u"Daybook %1\nQt %2 (built with %3)\n%4\n"_s.arg(
        QLatin1StringView(DAYBOOK_VERSION), QLatin1StringView(qVersion()), QLatin1StringView(QT_VERSION_STR),
        systemDescription());
}

QLayout *createAboutHeader()
{
    auto *icon = new QLabel;
    icon->setPixmap(applicationIcon().pixmap(64));
    auto *title = new QLabel(AboutDialog::tr("Daybook %1").arg(QLatin1StringView(DAYBOOK_VERSION)));
    title->setFont(scaledFont(title->font(), 1.6, QFont::Bold));
    QLabel *description =
        createWrappingLabel(AboutDialog::tr("Track measurements and expenses, online or offline."));

    auto *header = new QGridLayout;
    header->setContentsMargins(6, 6, 6, 10);
    header->setHorizontalSpacing(16);
    header->addWidget(icon, 0, 0, 2, 1);
    header->addWidget(title, 0, 1, Qt::AlignBottom);
    header->addWidget(description, 1, 1, Qt::AlignTop);
    header->setColumnStretch(1, 1);
    return header;
}

QWidget *createAboutPage(const QString &dataFolder)
{
    auto *page = new QWidget;
    page->setBackgroundRole(QPalette::Base); // Matches the other pages.
    page->setAutoFillBackground(true);
    auto *form = new QFormLayout(page);
    form->setContentsMargins(14, 14, 14, 14);
    form->setSpacing(10);
    const auto addRow = [form](const QString &label, const QString &text) {
        QLabel *value = createWrappingLabel(text);
        form->addRow(new QLabel(label), value);
        qobject_cast<QLabel *>(form->labelForField(value))->setForegroundRole(QPalette::PlaceholderText);
    };
    addRow(AboutDialog::tr("Copyright:"), AboutDialog::tr("© 2026 The Daybook authors"));
    addRow(AboutDialog::tr("License:"), u"MIT"_s);
    addRow(AboutDialog::tr("Qt version:"), QLatin1StringView(qVersion()));
    addRow(AboutDialog::tr("System:"), systemDescription());
    auto *folder = new QLineEdit(QDir::toNativeSeparators(dataFolder));
    folder->setObjectName(u"dataFolderEdit"_s);
    folder->setReadOnly(true);
    form->addRow(AboutDialog::tr("&Data folder:"), folder);
    form->labelForField(folder)->setForegroundRole(QPalette::PlaceholderText);
    return page;
}

QWidget *createLicensePage()
{
    QFile file(u":/daybook/LICENSE"_s);
    QString text = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    auto *page = new QTextBrowser;
    page->setObjectName(u"licenseText"_s);
    page->setAccessibleName(AboutDialog::tr("License"));
    page->setFrameShape(QFrame::NoFrame);
    page->document()->setDocumentMargin(12);
    page->setPlainText(
        text.replace(QRegularExpression(u"(?<!\n)\n(?!\n)"_s), u" "_s)); // Reflows the paragraphs.
    return page;
}

/// Lists the dependencies of the `daybook` program. Keep the list in sync with resources/docs/licenses.md.
QWidget *createComponentsPage()
{
    auto *page = new QTreeWidget;
    page->setAccessibleName(AboutDialog::tr("Components"));
    page->setFrameShape(QFrame::NoFrame);
    page->setRootIsDecorated(false);
    page->setHeaderLabels(
        {AboutDialog::tr("Component"), AboutDialog::tr("Purpose"), AboutDialog::tr("License")});
    const QList<QStringList> components = {
        {u"Qt"_s, AboutDialog::tr("User interface, network"), AboutDialog::tr("LGPL-3 or GPL-2")},
        {AboutDialog::tr("Qt translations"), AboutDialog::tr("Standard dialogs"),
         AboutDialog::tr("GPL-3 with Qt exception 1.0")},
        {u"QtKeychain"_s, AboutDialog::tr("Session storage"), u"BSD-2-Clause"_s},
        {u"SQLite"_s, AboutDialog::tr("Database"), AboutDialog::tr("Public domain")},
        {u"Boost.JSON"_s, AboutDialog::tr("JSON parsing"), u"BSL-1.0"_s},
        {u"libzip"_s, AboutDialog::tr("Archives and workbooks"), u"BSD-3-Clause"_s},
        {u"muparser"_s, AboutDialog::tr("Calculated fields"), u"BSD-2-Clause"_s},
        {u"qrcodegen"_s, AboutDialog::tr("QR codes"), u"MIT"_s},
        {u"uchardet"_s, AboutDialog::tr("Encoding detection"), u"MPL-1.1"_s},
        {u"OpenSSL"_s, AboutDialog::tr("Encrypted connections"), u"Apache-2.0"_s}};
    for (const QStringList &component : components)
        (new QTreeWidgetItem(page, component))->setSizeHint(2, {0, page->fontMetrics().height() + 8});
    for (const int column : {0, 1}) {
        page->resizeColumnToContents(column);
        page->setColumnWidth(column, page->columnWidth(column) + 16);
    }
    return page;
}

} // namespace

AboutDialog::AboutDialog(const QString &dataFolder, QWidget *parent) : QDialog(parent)
{
    setWindowTitle(tr("About Daybook"));
    auto *tabs = new QTabWidget;
    tabs->setAccessibleName(windowTitle());
    tabs->addTab(createAboutPage(dataFolder), tr("About"));
    tabs->addTab(createLicensePage(), tr("License"));
    tabs->addTab(createComponentsPage(), tr("Components"));
    auto *message = new InlineMessage;
    auto *buttonBox = new QDialogButtonBox(QDialogButtonBox::Close);
    QPushButton *copyButton = createIconButton("copy"_L1, tr("Copy &Version Information"),
                                               tr("Copy the versions for a bug report"));
    copyButton->setObjectName(u"copyButton"_s);
    auto *buttonRow = new QHBoxLayout;
    buttonRow->addWidget(copyButton);
    buttonRow->addWidget(buttonBox, 1);

    auto *layout = new QVBoxLayout(this);
    layout->addLayout(createAboutHeader());
    layout->addWidget(tabs, 1);
    layout->addWidget(message);
    layout->addLayout(buttonRow);
    resize(560, 390);

    connect(buttonBox, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(copyButton, &QPushButton::clicked, this, [message] {
        QGuiApplication::clipboard()->setText(versionInformation());
        message->showSuccess(tr("The version information was copied."));
    });
}

} // namespace daybook
