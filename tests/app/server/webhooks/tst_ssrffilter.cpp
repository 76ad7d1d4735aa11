#include "app/server/webhooks/ssrffilter.h"
#include "tests/support/testing.h"

#include <arpa/inet.h>

namespace daybook::server::tst_ssrffilter {

/// Tests which addresses webhooks may reach by default.
class TestSsrfFilter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void classifiesAddress_data()
    {
        QTest::addColumn<bool>("expected");
        for (const char *address :
             {"1.1.1.1", "9.255.255.255", "11.0.0.0", "100.63.255.255", "100.128.0.0", "128.0.0.1",
              "169.253.0.1", "172.15.255.255", "172.32.0.0", "192.167.255.255", "192.169.0.0",
              "223.255.255.255", "2606:4700:4700::1111", "2a00::1", "::ffff:1.1.1.1", "64:ff9b::1.1.1.1"})
            QTest::newRow(address) << true;
        for (const char *address : {"0.0.0.0",
                                    "0.1.2.3",
                                    "10.0.0.1",
                                    "100.64.0.1",
                                    "127.0.0.1",
                                    "127.255.0.1",
                                    "169.254.169.254",
                                    "172.16.0.1",
                                    "172.31.255.255",
                                    "192.168.1.1",
                                    "224.0.0.1",
                                    "255.255.255.255",
                                    "::",
                                    "::1",
                                    "::127.0.0.1",
                                    "fe80::1",
                                    "fc00::1",
                                    "fd12::1",
                                    "fec0::1",
                                    "ff02::1",
                                    "::ffff:10.0.0.1",
                                    "::ffff:127.0.0.1",
                                    "64:ff9b::10.0.0.1",
                                    "2002:7f00:1::",
                                    "2001:0:1::",
                                    "2001:db8::1"})
            QTest::newRow(address) << false;
    }

    void classifiesAddress()
    {
        const char *const text = QTest::currentDataTag();
        sockaddr_storage address{};
        if (inet_pton(AF_INET, text, &reinterpret_cast<sockaddr_in &>(address).sin_addr) == 1)
            address.ss_family = AF_INET;
        else if (inet_pton(AF_INET6, text, &reinterpret_cast<sockaddr_in6 &>(address).sin6_addr) == 1)
            address.ss_family = AF_INET6;
        else
            QFAIL("not an IP address");
        QTEST(server::isPublicAddress(reinterpret_cast<const sockaddr &>(address)), "expected");
    }
};

DAYBOOK_TEST(TestSsrfFilter)

} // namespace daybook::server::tst_ssrffilter

#include "tst_ssrffilter.moc"
