#include "tests/support/testing.h"
#include "tests/ui/widgetlookup.h"
#include "ui/settings/settingsdialog.h"

#include <QCheckBox>
#include <QComboBox>

namespace daybook::tst_settingsdialog {

using namespace Qt::StringLiterals;

namespace {

struct Fixture
{
    explicit Fixture(const AccountSettings &account) : dialog({}, account)
    {
        QObject::connect(&dialog, &SettingsDialog::deviceSettingsChanged, &dialog,
                         [this](const DeviceSettings &settings) { savedDevice = settings; });
        QObject::connect(&dialog, &SettingsDialog::accountSettingsSaveRequested, &dialog,
                         [this](const AccountSettings &settings) { savedAccount = settings; });
        dialog.open();
    }

    void select(const char *name, int index) const
    {
        childNamed<QComboBox>(dialog, name)->setCurrentIndex(index);
    }
    void accept() { QTest::keyClick(&dialog, Qt::Key_Return); }

    SettingsDialog dialog;
    std::optional<DeviceSettings> savedDevice;
    std::optional<AccountSettings> savedAccount;
};

} // namespace

class TestSettingsDialog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void deviceChangeWritesNoAccountSettings()
    {
        Fixture f({Qt::Saturday, 4, "Mars/Olympus_Mons"});
        QVERIFY(visibleText(f.dialog, "restartLabel").isEmpty());
        f.select("themeComboBox", 2);
        f.select("languageComboBox", 1);
        childNamed<QCheckBox>(f.dialog, "notificationsCheckBox")->click();
        QVERIFY(!visibleText(f.dialog, "restartLabel").isEmpty());
        f.accept();
        QVERIFY((f.savedDevice == DeviceSettings{Theme::Dark, u"en"_s, false, false}));
        QVERIFY(!f.savedAccount);
        QVERIFY(!f.dialog.isVisible());
    }

    void keepsChangesOfOtherDevice()
    {
        Fixture f({});
        f.select("dayStartComboBox", 4);
        f.dialog.setAccountSettings({Qt::Sunday, 2, "Asia/Seoul"});
        f.accept();
        QVERIFY((f.savedAccount == AccountSettings{Qt::Sunday, 4, "Asia/Seoul"}));
        QVERIFY(!f.savedDevice);
    }

    void staysOpenIfSavingFails()
    {
        Fixture f({.weekStart = Qt::Monday});
        const auto failure = connect(&f.dialog, &SettingsDialog::accountSettingsSaveRequested, this,
                                     [&f] { f.dialog.showError(u"Disk full"_s); });
        f.select("weekStartComboBox", 0);
        f.accept();
        QVERIFY(f.dialog.isVisible());

        disconnect(failure);
        f.savedAccount.reset();
        f.accept();
        QVERIFY(f.savedAccount == AccountSettings());
        QVERIFY(!f.dialog.isVisible());
    }
};

DAYBOOK_TEST(TestSettingsDialog)

} // namespace daybook::tst_settingsdialog

#include "tst_settingsdialog.moc"
