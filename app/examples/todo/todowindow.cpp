#include "todowindow.h"

#include <DaybookSync/RecordDelegate>
#include <DaybookSync/SyncInspector>

#include <QtWidgets>

using namespace daybook;
using namespace Qt::StringLiterals;

Collection todoCollection()
{
    return {.name = u"todos"_s,
            .fields = {{.name = u"done"_s, .type = Field::Boolean},
                       {.name = u"title"_s, .isRequired = true, .maximumCodePoints = 200}}};
}

TodoWindow::TodoWindow(Database &database, const QString &server)
    : m_database(database),
      m_model(&database, Query(u"todos"_s).including(Query::UnresolvedDeletions)),
      m_message(new QLabel)
{
    m_message->setTextFormat(Qt::PlainText);
    m_message->setWordWrap(true);
    connect(&database, &Database::failed, this, &TodoWindow::report);
    connect(&m_model, &RecordModel::readFailed, this, &TodoWindow::report);
    connect(&m_model, &RecordModel::saveFailed, this, &TodoWindow::report);

    auto *input = new QLineEdit;
    input->setObjectName("input");
    input->setPlaceholderText(u"Type a new item and press Enter"_s);
    connect(input, &QLineEdit::returnPressed, this, [this, input] {
        const auto id = m_database.create(u"todos"_s, {{u"title"_s, input->text().trimmed()}});
        if (report(id ? Result<void>() : id.error()))
            input->clear();
    });
    // Unlike clear(), setText() also erases the undo history, which has the previous user's text.
    connect(&database, &Database::accountChanged, input, [input] { input->setText({}); });

    auto *offline = new QCheckBox(u"Work &offline"_s);
    connect(offline, &QCheckBox::toggled, &database, &Database::setWorkingOffline);

    auto *problem = new QLabel;
    problem->setObjectName("problem");
    problem->setTextFormat(Qt::PlainText);
    problem->setWordWrap(true);
    problem->hide();
    connect(&database, &Database::statusChanged, problem, [this, problem] {
        const QString detail = m_database.syncError();
        problem->setText(u"Sync problem: %1"_s.arg(detail));
        problem->setVisible(!detail.isEmpty());
    });

    auto *inspector = new SyncInspector(&database, this);
    inspector->setWindowFlag(Qt::Window);
    inspector->setWindowTitle(u"Sync Inspector"_s);
    auto *inspect = new QPushButton(u"Show Sync I&nspector"_s);
    connect(inspect, &QPushButton::clicked, inspector, &QWidget::show);

    QWidget *signInForm = createSignInForm(server);
    auto *layout = new QVBoxLayout(this);
    for (QWidget *widget : QWidgetList{signInForm, input, createList(), m_message, offline, problem, inspect})
        layout->addWidget(widget);
    signInForm->setVisible(database.needsSignIn());
    connect(&database, &Database::statusChanged, this,
            [this, signInForm] { signInForm->setVisible(m_database.needsSignIn()); });
    report({});
    input->setFocus();
    resize(440, 460);
}

QWidget *TodoWindow::createSignInForm(const QString &server)
{
    auto *form = new QGroupBox(u"Sync Between Devices"_s);
    auto *url = new QLineEdit(server);
    auto *username = new QLineEdit;
    auto *password = new QLineEdit;
    password->setEchoMode(QLineEdit::Password);
    auto *buttons = new QDialogButtonBox;
    for (const auto &[text, action] :
         {std::pair(u"Sign &In"_s, &Database::signIn), std::pair(u"Create &Account"_s, &Database::signUp)}) {
        connect(buttons->addButton(text, QDialogButtonBox::ActionRole), &QPushButton::clicked, this,
                [this, url, username, password, action = action] {
                    report({});
                    (m_database.*action)(url->text(), username->text(), password->text());
                });
    }
    connect(&m_database, &Database::accountActionFailed, this, &TodoWindow::report);
    connect(&m_database, &Database::signedIn, this, &TodoWindow::offerTransfer);
    connect(&m_database, &Database::accountChanged, password, &QLineEdit::clear);
    auto *layout = new QFormLayout(form);
    layout->addRow(u"&Server:"_s, url);
    layout->addRow(u"&Username:"_s, username);
    layout->addRow(u"&Password:"_s, password);
    layout->addRow(buttons);
    return form;
}

/// Offers to move the items that were added without an account. Records change their account only on request.
void TodoWindow::offerTransfer()
{
    if (m_database.transferableCount() == 0)
        return;
    auto *box = new QMessageBox(QMessageBox::Question, u"Move Items"_s,
                                u"Move the items that were added without an account into this account?"_s,
                                QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    connect(&m_database, &Database::accountAboutToChange, box, &QDialog::reject);
    connect(box->addButton(u"&Move Items"_s, QMessageBox::AcceptRole), &QPushButton::clicked, &m_database,
            &Database::transferRecords);
    box->open();
}

QWidget *TodoWindow::createList()
{
    auto *list = new QTableView;
    list->setModel(&m_model);
    list->setItemDelegate(new RecordDelegate(list));
    list->setSelectionMode(QAbstractItemView::SingleSelection);
    list->setSelectionBehavior(QAbstractItemView::SelectRows);
    list->setShowGrid(false);
    list->setTabKeyNavigation(false);
    list->verticalHeader()->hide();
    list->horizontalHeader()->hide();
    list->setColumnWidth(0, 24);
    list->setColumnWidth(m_model.syncStateColumn(), 160);
    list->horizontalHeader()->setSectionResizeMode(m_model.columnOf(u"title"_s), QHeaderView::Stretch);

    connect(list, &QTableView::clicked, this, [this](const QModelIndex &index) {
        if (const auto record = m_model.record(index.row()))
            resolve(*record);
    });
    new QShortcut(
        QKeySequence::Delete, list,
        [this, list] {
            if (const auto record = m_model.record(list->currentIndex().row()))
                report(m_database.remove(*record));
        },
        Qt::WidgetShortcut);
    return list;
}

/// Lets the user choose a version if \p record is in conflict, or retries its change if that has failed.
void TodoWindow::resolve(const Record &record)
{
    if (record.sync.state == SyncState::NeedsAttention) {
        report(m_database.retry(record.id));
        return;
    }
    if (record.sync.state != SyncState::Conflict)
        return;
    const auto describe = [](const QVariantMap &values) {
        if (values.isEmpty())
            return u"(deleted)"_s;
        return (values[u"done"_s].toBool() ? u"%1 (done)"_s : u"%1"_s).arg(values[u"title"_s].toString());
    };
    QMessageBox box(
        QMessageBox::Question, u"Resolve Conflict"_s,
        u"This item was also changed on another device.\n\nMine: %1\nTheirs: %2"_s.arg(
            describe(record.deleted ? QVariantMap() : record.values()), describe(record.serverValues())),
        QMessageBox::Cancel, this);
    box.setTextFormat(Qt::PlainText);
    const QPushButton *mine = box.addButton(u"Keep &Mine"_s, QMessageBox::AcceptRole);
    const QPushButton *theirs = box.addButton(u"Keep &Theirs"_s, QMessageBox::AcceptRole);
    connect(&m_database, &Database::accountAboutToChange, &box, &QDialog::reject);
    box.exec();
    const KeptVersion kept = box.clickedButton() == mine ? KeptVersion::Local : KeptVersion::Remote;
    if (box.clickedButton() == mine || box.clickedButton() == theirs)
        report(m_database.resolve(record, kept));
}

bool TodoWindow::report(const Result<void> &result)
{
    m_message->setText(result ? u"Double-click an item to rename it, or press Delete to remove it. "
                                "Click a badge to resolve a conflict or an error."_s
                              : u"Error: %1"_s.arg(result.error().detail));
    return result.has_value();
}
