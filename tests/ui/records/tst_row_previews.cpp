// What a row of the record list shows of keys and values whose bytes say little.

#include <QTest>

#include "tests/support/segment_builder.h"
#include "ui/records/list_row.h"

namespace {

ui::ListRow rowOf(const std::string& key, const std::string& value, ui::PayloadForm form)
{
    const test::ByteVector log = test::SegmentBuilder().batch({.records = {{key, value}}}).build();
    const auto directory = core::memoryDirectory({{"t-0/00000000000000000000.log", log}});
    const auto partition = core::glancePartition(directory, "t-0", core::readRoot(*directory).value());
    const core::RecordList list({"t-0"}, [&](std::size_t, const core::RunContext&) {
        return std::make_shared<const core::ListedPartition>("t-0", partition.value(), core::InternalDecoder("t"));
    });

    ui::ListRow row;
    std::ignore = list.read({}, {}, list.end(), {}, [&](const core::ListEntry& entry) {
        row = ui::listRow(list, entry, {.form = form});
        return false;
    });
    return row;
}

QString textOf(const std::optional<ui::MarkedText>& cell)
{
    return cell ? cell->text : QString();
}

} // namespace

class TestRowPreviews : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aBinaryKeyIsItsNumber()
    {
        const std::string thousand("\0\0\0\0\0\0\x03\xe8", 8);
        QCOMPARE(textOf(rowOf(thousand, "v", ui::PayloadForm::Json).key), u"1000 (long?)");
        QCOMPARE(textOf(rowOf(thousand, "v", ui::PayloadForm::Hex).key), u"00 00 00 00 00 00 03 E8");
        QCOMPARE(ui::keyText(core::KeptKey{.bytes = thousand}), u"1000 (long?)");
    }

    void noCharacterReversesACell()
    {
        const std::string text = {'a', '\xe2', '\x80', '\xae', 'b'};
        const ui::ListRow row = rowOf(text, "{\"n\":\"" + text + "\"}", ui::PayloadForm::Json);
        QCOMPARE(textOf(row.key), u"a\\u202Eb");
        QCOMPARE(textOf(row.value), u"n: a\\u202Eb");
    }

    void connectsCellIsItsPayload()
    {
        const std::string envelope = R"({"schema":{"type":"struct"},"payload":{"id":7}})";
        QCOMPARE(textOf(rowOf("k", envelope, ui::PayloadForm::Json).value), u"id: 7");
        QCOMPARE(textOf(rowOf("k", envelope, ui::PayloadForm::Text).value).toStdString(), envelope);
    }

    void aChangeEventShowsItsOperationAndItsRow()
    {
        const std::string key = R"({"schema":{},"payload":{"id":7}})";
        const std::string event = R"({"schema":{},"payload":{"before":null,"after":{"id":7,"status":"NEW"},"op":"c"}})";
        const ui::ListRow row = rowOf(key, event, ui::PayloadForm::Json);
        QCOMPARE(textOf(row.key), u"{\"id\":7}");
        QCOMPARE(textOf(row.value), u"op: c  status: NEW");
    }
};

QTEST_MAIN(TestRowPreviews)
#include "tst_row_previews.moc"
#include "ui/size/size_words.h"
