// A filter rules most records out by their bytes, before it runs RE2 or parses JSON. That must never change a match.

#include <QTest>

#include <random>

#include "core/base/escape.h"
#include "core/records/query/field_test.h"
#include "tests/support/sample.h"

namespace {

using core::Pattern;

core::Bytes bytesOf(std::string_view text)
{
    return std::as_bytes(std::span(text));
}

class RandomTexts {
public:
    std::string oneOf(std::initializer_list<std::string_view> choices)
    {
        return std::string(*(choices.begin() + below(choices.size())));
    }

    /// Few words, so that patterns often match. Some have the letters that Unicode folds to ASCII, or are not UTF-8.
    std::string data()
    {
        std::string text(below(3) * 40, '.');
        for (std::size_t count = below(7); count > 0; --count) {
            text +=
                oneOf({"ab",      "AB", "abc", "task", "TASK", "ta\u017f\u212a", "Ärger",    "ärger", "订单", "order-1",
                       "order-2", "12", "-",   " ",    "\n",   "\xe4",           "\xc4rger", "\x01",  "{",    "["});
        }
        return text.append(below(3) * 40, '.');
    }

    std::string regex(int depth = 0)
    {
        std::string pattern = oneOf({"", "", "", "(?i)", "^"});
        for (std::size_t count = 1 + below(3); count > 0; --count) {
            pattern += depth < 2 && below(4) == 0 ? group(depth) : atom();
        }
        return pattern + oneOf({"", "", "", "$"});
    }

    std::string json(int depth = 0)
    {
        if (depth > 0 && (depth == 3 || below(3) > 0)) {
            return oneOf({"899", "900", "899.0", "8.99e2", "899.0000000000000000001", "-0", "\"900\"", "\"n\"", "null",
                          "NaN", "Infinity", "-Infinity", "\"\\u0039\\u00300\"", "\"x\\\"n\\\":900\"", "0900"});
        }
        const bool isArray = below(4) == 0;
        std::string text = isArray ? "[" : "{";
        for (std::size_t count = 1 + below(3); count > 0; --count) {
            if (!isArray) {
                text += oneOf({"\"n\"", "\"n\"", "\"N\"", "\"a\"", "\"nn\"", "\"\\u006e\""});
                text += oneOf({":", " : ", ":\n"});
            }
            text += json(depth + 1);
            text += count > 1 ? oneOf({",", " , "}) : oneOf({"", " "});
        }
        return text + (isArray ? ']' : '}');
    }

private:
    std::size_t below(std::size_t limit) { return random_() % limit; }

    std::string atom()
    {
        return oneOf({"ab",    "AB",    "abc",  "task",       "TASK",   "ta\u017f\u212a",
                      "Ärger", "ärger", "订单", "order-[12]", "order-", "\\d+",
                      "12",    ".",     ".*",   "[aA]b",      "\\b",    "\\x{e4}",
                      "\\n",   "\\{",   "c?",   "\\Qab\\E"});
    }

    std::string group(int depth)
    {
        std::string pattern = "(" + regex(depth + 1);
        for (std::size_t count = below(3); count > 0; --count) {
            pattern += '|';
            pattern += below(8) == 0 ? "" : regex(depth + 1);
        }
        return pattern + oneOf({")", ")", ")?", ")*", ")+", "){2}"});
    }

    std::mt19937_64 random_{test::sampleSeed()};
};

/// The same matches, because the second branch matches nowhere. But RE2 cannot tell, so no literal is required.
Pattern withoutRequiredLiterals(const std::string& regex)
{
    return {Pattern::Kind::Regex, "(?:" + regex + R"()|\b\B)"};
}

} // namespace

class TestFilterShortcuts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void requiredLiteralsNeverChangeAMatch()
    {
        RandomTexts random;
        int matches = 0;
        int ruledOut = 0;
        for (int round = 0; round < (test::isFullRun() ? 50'000 : 2000); ++round) {
            const std::string regex = random.regex();
            const Pattern quick(Pattern::Kind::Regex, regex);
            const Pattern plain = withoutRequiredLiterals(regex);
            QVERIFY2(quick.fault().empty() && plain.mayOccurIn({}), regex.c_str());

            for (int count = 0; count < 50; ++count) {
                const std::string data = random.data();
                const std::string batch = random.data().append(data).append(random.data());
                const std::string where = core::escapeName(std::string(regex).append(" in ").append(data));
                const bool expected = plain.matches(bytesOf(data));
                QVERIFY2(quick.matches(bytesOf(data)) == expected, where.c_str());
                QVERIFY2(quick.find(bytesOf(data)) == plain.find(bytesOf(data)), where.c_str());
                QVERIFY2(!expected || quick.mayOccurIn(bytesOf(batch)), where.c_str());
                matches += expected ? 1 : 0;
                ruledOut += quick.mayOccurIn(bytesOf(data)) ? 0 : 1;
            }
            QVERIFY2(quick.mayMatchNumber() || !plain.matches(bytesOf("-1212")), regex.c_str());
        }
        QVERIFY(matches > 5000 && ruledOut > 20'000);
    }

    void theStartOfARegexNeverChangesAMatch()
    {
        RandomTexts random;
        int matches = 0;
        for (int round = 0; round < 3000; ++round) {
            std::string regex = "ab";
            for (int atoms = 0; atoms < 3; ++atoms) {
                regex +=
                    random.oneOf({"\\d", "\\w", "[0-1a]", "[^a]", "[a-]", "1", "a", "\\.", ".", "-", "(a)", "\\D"});
                regex += random.oneOf({"", "", "", "", "?", "*", "+", "{2}", "{2}?", "{0}", "{1,2}", "{0,1}", "{2,}",
                                       "{02}", "(?i)*", "\\Q\\E?", "|"});
            }
            const Pattern quick(Pattern::Kind::Regex, regex);
            const Pattern plain = withoutRequiredLiterals(regex);
            for (int count = 0; count < 30; ++count) {
                std::string data = "ab";
                for (int parts = 0; parts < count % 8; ++parts) {
                    data += random.oneOf({"ab", "1", "1", "a", "a", ".", "-", "\xe4", "{02}"});
                }
                const bool expected = plain.matches(bytesOf(data));
                QVERIFY2(quick.matches(bytesOf(data)) == expected, regex.c_str());
                matches += expected ? 1 : 0;
            }
        }
        QVERIFY(matches > 5000);

        const Pattern id(Pattern::Kind::Regex, R"(order-\d{4}00)");
        QVERIFY(!id.mayOccurIn(bytesOf("order-1234567 at 09:00")));
        QVERIFY(id.mayOccurIn(bytesOf("order-1 order-123400")));
    }

    void regexRulesOutDataWithoutItsLiterals()
    {
        const std::string data = R"({"order":"cust-17","state":"paid"})";
        for (const char* regex :
             {R"(cust-1620\d)", "(?i)REFUND", "^(refunded|cancelled)$", "paid.*Oslo", R"(订单\d+)"}) {
            QVERIFY2(!Pattern(Pattern::Kind::Regex, regex).mayOccurIn(bytesOf(data)), regex);
        }
    }

    void binaryDataIsFoundAtAnyPosition()
    {
        for (std::size_t pos = 0; pos < 70; ++pos) {
            const auto textWith = [pos](const char* part) { return std::string(70, 'a').insert(pos, part); };
            QVERIFY(core::isBinaryData(textWith("\x01")) && core::isBinaryData(textWith("\xc3")));
            QVERIFY(!core::isBinaryData(textWith("ö\t订\r\n\x7f")));
        }
    }

    void scanningForAMemberNeverChangesAMatch()
    {
        RandomTexts random;
        int matches = 0;
        for (int round = 0; round < 20'000; ++round) {
            const std::string json = random.json();
            const std::string sign = random.oneOf({">", ">=", "<", "="});
            const std::string operand = random.oneOf({"899", "900", "0", "Infinity", "m"});
            const core::FieldCondition condition(sign, operand, false);
            const core::Record record{.value = bytesOf(json)};
            const auto accepts = [&condition](std::string_view text) { return condition.accepts(text); };
            const std::vector<std::string> path = {"n"};

            for (const core::PathStart start : {core::PathStart::Root, core::PathStart::AnyDepth}) {
                const core::FieldTest quick(start == core::PathStart::Root ? "value.n" : "n", condition);
                const bool expected =
                    core::SchemaDecoder().anyField(record, core::RecordPart::Value, path, accepts, start);
                QVERIFY2((quick.test({}, record) == core::FieldTest::Result::Passes) == expected,
                         std::string(json).append(sign).append(operand).c_str());
                matches += expected ? 1 : 0;
            }
        }
        QVERIFY(matches > 3000);
    }
};

QTEST_GUILESS_MAIN(TestFilterShortcuts)
#include "tst_filter_shortcuts.moc"
