// The tree of a JSON value: positions, limits, and text that is no JSON.

#include <QTest>

#include "core/format/values/value_tree.h"

namespace {

std::string writtenAs(const std::string& json, const core::ValueField& field)
{
    return json.substr(field.pos, field.length);
}

std::size_t fieldsIn(const core::ValueField& field)
{
    std::size_t count = field.children.size();
    for (const core::ValueField& child : field.children) {
        count += fieldsIn(child);
    }
    return count;
}

} // namespace

class TestValueTree : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void fieldsKnowTheirBytes();
    void invalidJsonHasNoTree();
    void noChangedByteLeadsOutOfTheText();
    void deepNestingIsShortened();
    void aLargeValueIsShortened();
};

void TestValueTree::fieldsKnowTheirBytes()
{
    const std::string json = " {\"a\\u0041\" : \"x\\n\" , \"b\":[ 1.50 , {} ,[ ] ]\n,\"c\":123456789012345678901234} ";
    const core::ValueField root = core::treeOfJson(json).value();
    QCOMPARE(writtenAs(json, root), json.substr(1, json.size() - 2));
    const core::ValueField& text = root.children.at(0);
    QVERIFY(text.name == "aA" && text.text == "x\n");
    QCOMPARE(writtenAs(json, text), R"("a\u0041" : "x\n")");
    const core::ValueField& array = root.children.at(1);
    QCOMPARE(writtenAs(json, array), R"("b":[ 1.50 , {} ,[ ] ])");
    QCOMPARE(writtenAs(json, array.children.at(0)), "1.50");
    QCOMPARE(writtenAs(json, array.children.at(1)), "{}");
    QCOMPARE(writtenAs(json, array.children.at(2)), "[ ]");
    QCOMPARE(core::valueFieldsTo(root, json.find("50"), 1).back(), array.children.data());
    QCOMPARE(core::jsonOfValueField(root).value(), R"({"aA":"x\n","b":[1.50,{},[]],"c":123456789012345678901234})");
}

void TestValueTree::invalidJsonHasNoTree()
{
    for (const char* const text : {"", "7", "{", "[1,]", "[1 2]", R"({"a":tru})", R"({"a":12x})", R"({"a"})", "{}{}",
                                   "[[1]", "[1]]", "[\"\xff\"]", "[INFO] started [ok]"}) {
        QVERIFY2(!core::treeOfJson(text), text);
    }
}

void TestValueTree::noChangedByteLeadsOutOfTheText()
{
    const std::string json = R"({"a":[1,{"b":"c"},[]],"d":{"e":null}})";
    for (std::size_t at = 0; at < json.size(); ++at) {
        for (const char other : std::string_view("{}[],:\"\\ x")) {
            std::string changed = json;
            changed[at] = other;
            const std::optional<core::ValueField> root = core::treeOfJson(changed);
            QVERIFY2(!root || root->end() <= changed.size(), changed.c_str());
        }
    }
}

void TestValueTree::deepNestingIsShortened()
{
    const std::string json = std::string(10'000, '[') + std::string(10'000, ']');
    const core::ValueField root = core::treeOfJson(json).value();
    const core::ValueField& last = *core::valueFieldsTo(root, 10'000, 1).back();
    QCOMPARE(fieldsIn(root), std::size_t{32});
    QVERIFY(last.childCount == 1 && last.children.empty() && last.pos == 32 && last.end() == json.size() - 32);
    QVERIFY(!core::jsonOfValueField(root));
}

void TestValueTree::aLargeValueIsShortened()
{
    std::string json = "[\"" + std::string(std::size_t{10} << 20, 'x') + '"';
    for (int i = 0; i < 9999; ++i) {
        json += ",[1,2,3,4,5,6,7,8,9]";
    }
    const core::ValueField root = core::treeOfJson(json + ']').value();
    QCOMPARE(root.childCount, std::size_t{10'000});
    QCOMPARE(fieldsIn(root), core::kMostFieldsInTree);
    QVERIFY(root.children.front().isTextCut && root.children.front().text.size() == core::kLongestTreeText);
}

QTEST_GUILESS_MAIN(TestValueTree)
#include "tst_value_tree.moc"
