#include <QTest>

#include "ui/document/batch_indexes.h"
#include "ui/document/document.h"
#include "ui/document/log_steps.h"
#include "ui/records/list_row.h"

using namespace Qt::StringLiterals;
using ui::BatchIndex;
using ui::PayloadForm;

class TestLogModels : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void rowsMergeBatchesAndDamage();
    void payloadForms_data();
    void payloadForms();
    void jsonSummary();
};

void TestLogModels::rowsMergeBatchesAndDamage()
{
    auto index = std::make_shared<BatchIndex>();
    index->positions = {0, 100, 500, 900};
    const auto damaged = [](std::int64_t from, std::uint64_t bytes) {
        core::DamagedRange range;
        range.from = {from};
        range.bytes = bytes;
        return range;
    };
    index->damage = {damaged(200, 300), damaged(600, 100), damaged(700, 200), damaged(1000, 24)};
    const std::vector<std::uint64_t> starts = {0, 100, 200, 500, 600, 700, 900, 1000};
    for (std::size_t row = 0; row + 1 < starts.size(); ++row) {
        QCOMPARE(ui::startBeside(*index, starts[row], 1), std::optional(starts[row + 1]));
        QCOMPARE(ui::startBeside(*index, starts[row + 1], -1), std::optional(starts[row]));
        QCOMPARE(ui::startBeside(*index, starts[row] + 1, -1), std::optional(starts[row]));
    }
    QVERIFY(!ui::startBeside(*index, 0, -1) && !ui::startBeside(*index, 1000, 1));
    QVERIFY(!ui::startBeside({}, 0, 1));
}

void TestLogModels::payloadForms_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<int>("form");
    QTest::addColumn<bool>("cut");
    QTest::addColumn<QString>("text");
    const auto row = [](const char* name, const QByteArray& bytes, PayloadForm form, bool cut, const QString& text) {
        QTest::newRow(name) << bytes << static_cast<int>(form) << cut << text;
    };
    row("text", "pay-1", PayloadForm::Text, false, u"pay-1"_s);
    row("utf-8", "\xE6\xAE\xB5", PayloadForm::Text, false, u"段"_s);
    row("no utf-8", "a\xFF", PayloadForm::Text, false, u"a\\xFF"_s);
    row("control", QByteArray("a\0\n", 3), PayloadForm::Text, false, u"a\\x00\\x0A"_s);
    row("json", "{\n  \"a b\": [1, 2],\t\"c\": \"x \\\" y\"}", PayloadForm::Json, false,
        uR"({"a b":[1,2],"c":"x \" y"})"_s);
    row("no json", "a  b", PayloadForm::Json, false, u"a  b"_s);
    row("json as text", "{ }", PayloadForm::Text, false, u"{ }"_s);
    row("cut json", "{ \"a\" : \"x  y", PayloadForm::Json, true, u"{\"a\":\"x  y…"_s);
    row("cut in a character", "ab\xE6\xAE", PayloadForm::Text, true, u"ab…"_s);
    row("hex", QByteArray("\x00\x1F\xA2", 3), PayloadForm::Hex, false, u"00 1F A2"_s);
    row("cut hex", "A", PayloadForm::Hex, true, u"41…"_s);
    row("empty", "", PayloadForm::Json, false, QString());
}

void TestLogModels::payloadForms()
{
    QFETCH(QByteArray, bytes);
    QFETCH(int, form);
    QFETCH(bool, cut);
    QTEST(ui::payloadText(std::as_bytes(std::span(bytes.constData(), static_cast<std::size_t>(bytes.size()))),
                          static_cast<PayloadForm>(form), cut),
          "text");
}

void TestLogModels::jsonSummary()
{
    const auto summary = [](QString json) { return ui::summaryOfJson(json.replace(u'\'', u'"')); };
    const ui::MarkedText order = summary(u"{'id':'a,b:c','n':5,'in':{'x':[1,'}']}}"_s);
    QCOMPARE(order.text, u"id: a,b:c  n: 5  in: {x: [1, }]}"_s);
    QVERIFY((order.names == std::vector<std::pair<qsizetype, qsizetype>>{{0, 4}, {11, 14}, {17, 21}, {22, 25}}));
    QCOMPARE(summary(u"{'cut':'ab…"_s).text, u"cut: ab…"_s);
    QCOMPARE(summary(u"{'a':''}"_s).text, u"a: "_s + QString(2, u'"'));
    QCOMPARE(summary(u"[1,2]"_s).text, u"[1,2]"_s);
}

QTEST_MAIN(TestLogModels)
#include "tst_log_models.moc"
