#include "ui/widgets/savefiledialog.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>
#include <QStandardPaths>

namespace daybook {

namespace {

/// The translation context of this file.
struct SaveFile
{
    Q_DECLARE_TR_FUNCTIONS(SaveFile)
};

constexpr QLatin1StringView replaceQuestion("replace");

/// `csv` of `Table (*.csv)`
QString suffixOf(const QString &filter)
{
    return filter.mid(filter.lastIndexOf(QLatin1Char('.')) + 1).remove(QLatin1Char(')'));
}

void askToReplace(QWidget *parent, const QString &path, const std::function<void()> &then)
{
    auto *box = new QMessageBox(
        QMessageBox::Question, parent->windowTitle(),
        SaveFile::tr("There is a file %1 already. Shall it be replaced?").arg(QFileInfo(path).fileName()), {},
        parent);
    box->setObjectName(replaceQuestion);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    auto *replace = box->addButton(SaveFile::tr("&Replace"), QMessageBox::AcceptRole);
    replace->setObjectName(QStringLiteral("replaceButton"));
    QObject::connect(replace, &QPushButton::clicked, parent, then);
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    box->open();
}

} // namespace

QString documentsFolder()
{
    const QString documents = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return QFileInfo::exists(documents) ? documents : QDir::homePath();
}

void askForNewFile(QWidget *parent, const QString &title, const QStringList &filters, const QString &name,
                   const std::function<void(const QString &path)> &then)
{
    // Beside a dialog, not in it: one that goes away by itself must not take the chooser along, which may be
    // in the middle of a menu of its own.
    auto *choice = new QFileDialog(parent->parentWidget() ? parent->parentWidget() : parent, title);
    choice->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(parent, &QObject::destroyed, choice, &QWidget::hide);
    choice->setAcceptMode(QFileDialog::AcceptSave);
    // Some desktops ask before the suffix is there: about another file.
    choice->setOption(QFileDialog::DontConfirmOverwrite);
    choice->setNameFilters(filters);
    choice->setDefaultSuffix(suffixOf(filters.first()));
    QObject::connect(choice, &QFileDialog::filterSelected, choice,
                     [choice](const QString &filter) { choice->setDefaultSuffix(suffixOf(filter)); });
    choice->setDirectory(documentsFolder());
    choice->selectFile(name + QLatin1Char('.') + suffixOf(filters.first()));
    QObject::connect(choice, &QFileDialog::fileSelected, parent, [parent, then](const QString &path) {
        if (QFileInfo::exists(path))
            askToReplace(parent, path, [then, path] { then(path); });
        else
            then(path);
    });
    choice->open();
}

void dismissChoosers(const QWidget &window)
{
    for (QFileDialog *choice : window.findChildren<QFileDialog *>()) {
        QObject::disconnect(choice, &QFileDialog::fileSelected, nullptr, nullptr);
        choice->hide(); // and no more: it may be in the middle of a question of its own
    }
    for (QMessageBox *question : window.findChildren<QMessageBox *>(replaceQuestion))
        question->reject();
}

} // namespace daybook
