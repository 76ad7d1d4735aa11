#include "sync/internal/widgets/savefiledialog.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>
#include <QRegularExpression>
#include <QStandardPaths>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The translation context of this file.
struct SaveFile
{
    Q_DECLARE_TR_FUNCTIONS(SaveFile)
};

constexpr QLatin1StringView overwritePromptName("overwritePrompt");

/// Returns `csv` for `CSV files (*.csv)`.
QString suffixOfFilter(const QString &filter)
{
    return filter.mid(filter.lastIndexOf(QLatin1Char('.')) + 1).remove(QLatin1Char(')'));
}

void confirmOverwrite(QWidget *parent, const QString &path, const std::function<void()> &onConfirmed)
{
    auto *box = new QMessageBox(
        QMessageBox::Question, parent->windowTitle(),
        SaveFile::tr("“%1” already exists. Replace it?").arg(QFileInfo(path).fileName()), {}, parent);
    box->setObjectName(overwritePromptName);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    auto *replace = box->addButton(SaveFile::tr("&Replace"), QMessageBox::AcceptRole);
    replace->setObjectName(u"replaceButton"_s);
    QObject::connect(replace, &QPushButton::clicked, parent, onConfirmed);
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    box->open();
}

} // namespace

QString defaultFileDialogFolder()
{
    const QString documents = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return QFileInfo::exists(documents) ? documents : QDir::homePath();
}

QFileDialog *openSaveFileDialog(QWidget *parent, const QString &title, const QStringList &filters,
                                const QString &name,
                                const std::function<void(const QString &path)> &onSelected)
{
    // If the parent is a dialog, make the file dialog its sibling. The parent may be deleted while the file
    // dialog runs a nested event loop, such as a context menu.
    auto *dialog = new QFileDialog(parent->parentWidget() ? parent->parentWidget() : parent, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(parent, &QObject::destroyed, dialog, &QWidget::hide);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    // Some native dialogs confirm before appending the suffix, and so check the wrong file.
    dialog->setOption(QFileDialog::DontConfirmOverwrite);
    dialog->setNameFilters(filters);
    dialog->setDefaultSuffix(suffixOfFilter(filters.first()));
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog,
                     [dialog](const QString &filter) { dialog->setDefaultSuffix(suffixOfFilter(filter)); });
    dialog->setDirectory(defaultFileDialogFolder());
    static const QRegularExpression reservedCharacters(uR"([/\\:*?"<>|\p{Cc}])"_s);
    constexpr qsizetype maxNameLength = 80; // File systems allow 255 bytes.
    dialog->selectFile(name.left(maxNameLength).replace(reservedCharacters, u"-"_s) + QLatin1Char('.') +
                       suffixOfFilter(filters.first()));
    QObject::connect(dialog, &QFileDialog::fileSelected, parent, [parent, onSelected](const QString &path) {
        if (QFileInfo::exists(path))
            confirmOverwrite(parent, path, [onSelected, path] { onSelected(path); });
        else
            onSelected(path);
    });
    dialog->open();
    return dialog;
}

void closeFileDialogs(const QWidget &window)
{
    for (QFileDialog *dialog : window.findChildren<QFileDialog *>()) {
        QObject::disconnect(dialog, &QFileDialog::fileSelected, nullptr, nullptr);
        dialog->hide(); // Do not delete it: it may be running a nested event loop.
    }
    for (QMessageBox *prompt : window.findChildren<QMessageBox *>(overwritePromptName))
        prompt->reject();
}

} // namespace daybook
