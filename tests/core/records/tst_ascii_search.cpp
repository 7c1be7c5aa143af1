#include <QTest>

#include <string>

#include "core/records/query/ascii_search.h"

class TestAsciiSearch : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The search takes 64, 16 or one position at a time, so each size and position can take another path.
    void aTextIsFoundAtEveryPosition()
    {
        const std::string wanted = "refund";
        for (std::size_t size = wanted.size(); size <= 220; ++size) {
            for (std::size_t pos = 0; pos + wanted.size() <= size; ++pos) {
                std::string text(size, '.');
                QVERIFY2(core::mayContain(text.replace(pos, wanted.size(), "ReFund"), wanted), text.c_str());
                // The first, the middle and the last byte still fit.
                QVERIFY2(!core::mayContain(text.replace(pos, wanted.size(), "rafund"), wanted), text.c_str());
            }
        }
    }
};

QTEST_APPLESS_MAIN(TestAsciiSearch)
#include "tst_ascii_search.moc"
