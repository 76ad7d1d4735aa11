#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/account/addphonedialog.h"
#include "ui/account/changepassworddialog.h"
#include "ui/account/credentialsdialog.h"
#include "ui/account/newtokendialog.h"
#include "ui/account/tokensecretdialog.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QSignalSpy>
#include <QTreeWidget>

namespace daybook::tst_credentialdialogs {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestCredentialDialogs : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void warnsAboutAddressWithoutOfflineStart()
    {
        const auto warns = [](const QString &address, bool isKeyPinned = false) {
            AddPhoneDialog dialog({});
            dialog.showPairing({{}, {}, 10min, address}, isKeyPinned);
            return !childNamed<InlineMessage>(dialog, "message")->isHidden();
        };
        QVERIFY(warns(u"https://192.168.1.5:8640"_s, true));
        QVERIFY(warns(u"http://example.org"_s));
        QVERIFY(warns(u"https://localhost"_s));
        QVERIFY(!warns(u"https://example.org/daybook"_s));
    }

    void grantsOnlyCheckedTrackersAndHidesExpiredCode()
    {
        AddPhoneDialog dialog(
            testtrackers::listOf({testtrackers::simple("Diary"), testtrackers::simple("Weight")}).listed()
            << Tracker::placeholder({}));
        dialog.show();
        const QSignalSpy requests(&dialog, &AddPhoneDialog::pairingRequested);
        dialog.findChild<QListWidget *>()->item(0)->setCheckState(Qt::Unchecked);
        auto *button = childNamed<QPushButton>(dialog, "showCodeButton");
        button->click();
        QCOMPARE(requests.value(0).value(1).toStringList(),
                 QStringList{u"tracker:"_s + testtrackers::idOf("Weight").toString()});
        dialog.showPairing({{}, u"CODE"_s, std::chrono::seconds(0)});
        QVERIFY(childNamed<QLineEdit>(dialog, "codeEdit")->isVisible());
        QTRY_VERIFY(button->isVisible() && button->isEnabled());
        QVERIFY(!childNamed<QLineEdit>(dialog, "codeEdit")->isVisible());
        childNamed<QCheckBox>(dialog, "canReadCheckBox")->click();
        button->click();
        QVERIFY(requests.value(1).value(1).toStringList().contains(u"read"_s));
        QVERIFY(requests.value(1).value(1).toStringList().contains(u"figures"_s));
    }

    void validatesPasswords_data()
    {
        QTest::addColumn<QStringList>("inputs");
        QTest::addColumn<QString>("invalidField");
        const QString valid = u"a long password"_s;
        QTest::newRow("valid") << QStringList{u"old"_s, valid, valid} << QString();
        QTest::newRow("no current") << QStringList{QString(), valid, valid} << u"currentPasswordEdit"_s;
        QTest::newRow("short") << QStringList{u"old"_s, u"short"_s, u"short"_s} << u"newPasswordEdit"_s;
        QTest::newRow("mismatch") << QStringList{u"old"_s, valid, valid + u' '} << u"confirmationEdit"_s;
    }

    void validatesPasswords()
    {
        QFETCH(QStringList, inputs);
        QFETCH(QString, invalidField);
        ChangePasswordDialog dialog;
        const QSignalSpy requests(&dialog, &ChangePasswordDialog::changeRequested);
        dialog.show();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        for (const QString &input : inputs) {
            QTest::keyClicks(dialog.focusWidget(), input);
            QTest::keyClick(dialog.focusWidget(), Qt::Key_Tab);
        }
        for (int i = 0; i < 2; ++i) // The busy state prevents a second request.
            QTest::keyClick(childNamed<QLineEdit>(dialog, "confirmationEdit"), Qt::Key_Return);
        QCOMPARE(requests.size(), invalidField.isEmpty() ? 1 : 0);
        if (invalidField.isEmpty()) {
            QCOMPARE(requests.first(), QVariantList({inputs[0], inputs[1]}));
        } else {
            QCOMPARE(dialog.focusWidget()->objectName(), invalidField);
            QVERIFY(dialog.findChild<InlineMessage *>()->isVisible());
        }
    }

    void listsCredentials()
    {
        CredentialsDialog dialog(m_clock);
        dialog.setCredentials({m_thisDevice, m_otherDevice}, {m_token});
        const auto *devices = childNamed<QTreeWidget>(dialog, "deviceList");
        QCOMPARE(devices->topLevelItem(0)->text(0),
                 CredentialsDialog::tr("%1 (this device)").arg(u"desktop"));
        QCOMPARE(devices->topLevelItem(1)->text(0), u"lost laptop"_s);
        QCOMPARE(devices->topLevelItem(1)->text(2), timeText(m_clock.now() - 48h, m_clock.now()));
        const QTreeWidgetItem *token = childNamed<QTreeWidget>(dialog, "tokenList")->topLevelItem(0);
        QCOMPARE(token->text(1), CredentialsDialog::tr("Read-only"));
        QCOMPARE(token->text(4), CredentialsDialog::tr("Never"));
    }

    void signsOutOnlyOtherDevicesAfterConfirmation()
    {
        CredentialsDialog dialog(m_clock);
        const QSignalSpy requests(&dialog, &CredentialsDialog::revokeRequested);
        dialog.setCredentials({m_thisDevice, m_otherDevice}, {});
        dialog.show();
        QVERIFY(QTest::qWaitForWindowActive(&dialog));
        auto *devices = childNamed<QTreeWidget>(dialog, "deviceList");
        auto *button = childNamed<QPushButton>(dialog, "signOutButton");
        devices->setFocus();
        devices->setCurrentItem(devices->topLevelItem(0));
        QVERIFY(!button->isEnabled());

        QTest::keyClick(devices, Qt::Key_Down);
        QTest::keyClick(devices, Qt::Key_Delete);
        QVERIFY(dialog.findChild<QMessageBox *>());
        dialog.findChild<QMessageBox *>()->defaultButton()->click();
        WAIT_VERIFY(!dialog.findChild<QMessageBox *>());
        QCOMPARE(requests.size(), 0);

        dialog.setCredentials({m_otherDevice, m_thisDevice}, {}); // The selection follows the device.
        button->click();
        const auto *box = dialog.findChild<QMessageBox *>();
        QVERIFY(box);
        for (QAbstractButton *choice : box->buttons())
            if (box->buttonRole(choice) == QMessageBox::AcceptRole)
                choice->click();
        QCOMPARE(requests.size(), 1);
        QCOMPARE(requests.first().first().value<Credential>(), m_otherDevice);
    }

    void signOutNamesPhonesOfDevice()
    {
        const auto phoneOf = [](const Credential &device, const QString &name) {
            return Credential{.id = name, .name = name, .scope = AccessScope::Phone, .deviceId = device.id};
        };
        CredentialsDialog dialog(m_clock);
        dialog.setCredentials({m_otherDevice, m_thisDevice, phoneOf(m_otherDevice, u"Kitchen"_s),
                               phoneOf(m_otherDevice, u"Garage"_s), phoneOf(m_thisDevice, u"Bedroom"_s)},
                              {});
        auto *devices = childNamed<QTreeWidget>(dialog, "deviceList");
        devices->setCurrentItem(devices->topLevelItem(0));
        childNamed<QPushButton>(dialog, "signOutButton")->click();
        const auto *box = dialog.findChild<QMessageBox *>();
        QVERIFY(box);
        QVERIFY(box->informativeText().contains(u"Kitchen"));
        QVERIFY(box->informativeText().contains(u"Garage"));
        QVERIFY(!box->informativeText().contains(u"Bedroom"));
    }

    void busyStateDisablesCommands()
    {
        CredentialsDialog dialog(m_clock);
        const auto enabledButtonCount = [&dialog] {
            return std::ranges::count_if(dialog.findChildren<QPushButton *>(), &QWidget::isEnabled);
        };
        dialog.setCredentials({m_otherDevice}, {m_token});
        for (QTreeWidget *list : dialog.findChildren<QTreeWidget *>())
            list->setCurrentItem(list->topLevelItem(0));
        dialog.showBusy();
        QCOMPARE(enabledButtonCount(), 1); // Close
        QCOMPARE(visibleChildren<QProgressBar>(dialog).size(), 1);
        dialog.showError(u"No."_s);
        QCOMPARE(enabledButtonCount(), 5);
        QCOMPARE(visibleChildren<QProgressBar>(dialog).size(), 0);
    }

    void newTokenRequiresName()
    {
        NewTokenDialog dialog;
        const QSignalSpy requests(&dialog, &NewTokenDialog::createRequested);
        auto *button = childNamed<QPushButton>(dialog, "createButton");
        button->click();
        QCOMPARE(requests.size(), 0);
        childNamed<QLineEdit>(dialog, "nameEdit")->setText(u" scale "_s);
        button->click();
        QVERIFY(!button->isEnabled());
        dialog.showError({u"No."_s});
        childNamed<QAbstractButton>(dialog, "readOnlyButton")->click();
        button->click();
        QCOMPARE(requests.value(0), QVariantList({u"scale"_s, QVariant::fromValue(AccessScope::AddOnly)}));
        QCOMPARE(requests.value(1), QVariantList({u"scale"_s, QVariant::fromValue(AccessScope::ReadOnly)}));
    }

    void enterCopiesSecretWithoutClosing()
    {
        TokenSecretDialog dialog({m_token, u"daybook_secret"_s}, u"curl"_s);
        dialog.show();
        QTest::keyClick(dialog.focusWidget(), Qt::Key_Return);
        QCOMPARE(QApplication::clipboard()->text(), u"daybook_secret"_s);
        QVERIFY(dialog.isVisible());
    }

private:
    FakeClock m_clock;
    const Credential m_thisDevice{u"1"_s, u"desktop"_s, AccessScope::Device, {}, m_clock.now(), true};
    const Credential m_otherDevice{u"2"_s, u"lost\nlaptop"_s, AccessScope::Device, {}, m_clock.now() - 48h};
    const Credential m_token{u"3"_s, u"script"_s, AccessScope::ReadOnly};
};

DAYBOOK_TEST(TestCredentialDialogs)

} // namespace daybook::tst_credentialdialogs

#include "tst_credentialdialogs.moc"
