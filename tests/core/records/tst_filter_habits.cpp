// No filter is misread in silence. Whatever syntax it has, it selects the records that its author meant, or it is
// refused. A filter that a refusal suggests selects those records.

#include <QRegularExpression>
#include <QTest>

#include <array>
#include <fmt/format.h>
#include <functional>
#include <random>

#include "core/base/pieces.h"
#include "core/diagnosis/listing/search_check.h"
#include "core/records/query/find_query.h"
#include "tests/support/sample.h"
#include "tests/support/segment_builder.h"

namespace {

constexpr std::int64_t kMarch4 = 1'741'046'400'000; // 2025, by `date -u -d 2025-03-04 +%s`
constexpr std::int64_t kHourMs = 3'600'000;

struct ModelOrder {
    int offset = 0;
    std::string key;
    std::string state;
    double total = 0;
    bool hasMethod = false;
    int hour = 0; // since the start of 4 March
    std::string json = {};
};

std::vector<ModelOrder> makeModelOrders()
{
    constexpr const char* kStates[] = {"placed", "paid", "refunded", "open", "prefund"};
    constexpr double kTotals[] = {5, 10, 15.25, 20, 99.25, 99.75, 100.5, 999, 1000, 1000.75, 2500};
    std::vector<ModelOrder> orders;
    for (int offset = 0; offset < 55; ++offset) {
        ModelOrder order{
            offset,    fmt::format("A-{}", 100 + offset), kStates[offset % 5], kTotals[offset % 11], offset % 3 == 0,
            offset - 6};
        order.json = fmt::format(R"({{"state":"{}","total":{}{}}})", order.state, order.total,
                                 order.hasMethod ? R"(,"method":"card")" : "");
        orders.push_back(order);
    }
    return orders;
}

using OrderTest = std::function<bool(const ModelOrder&)>;

/// A 1 or a 0 for each order.
std::string ordersPassing(const OrderTest& passes)
{
    static const std::vector<ModelOrder> kOrders = makeModelOrders();
    std::string marks;
    for (const ModelOrder& order : kOrders) {
        marks += passes(order) ? '1' : '0';
    }
    return marks;
}

std::string ordersMatching(const core::BatchFilter& filter)
{
    return ordersPassing([&filter](const ModelOrder& order) {
        const core::Record record{.offset = {order.offset},
                                  .timestamp = {kMarch4 + order.hour * kHourMs + 1},
                                  .key = std::as_bytes(std::span(order.key)),
                                  .value = std::as_bytes(std::span(order.json))};
        return filter.matches(core::BatchRow(), record);
    });
}

core::PartitionDir partitionOfOrders()
{
    test::BuiltBatch batch;
    for (const ModelOrder& order : makeModelOrders()) {
        batch.records.push_back({.key = order.key, .value = order.json});
    }
    const auto directory = core::memoryDirectory({{"t-0/00000000000000000000.log", test::encodeBatch(batch)}});
    return core::glancePartition(directory, "t-0", core::readRoot(*directory).value()).value();
}

/// What the user sees of a search.
struct SearchOutcome {
    std::string matches = {}; // empty after a fault
    std::string messages = {};
    std::string suggestion = {};
};

SearchOutcome outcomeOfSearch(const std::string& typed)
{
    static const core::PartitionDir kOrders = partitionOfOrders();
    const core::SearchedLogs logs{.selected = [](const core::SearchedLogs::Visitor& visit) {
        visit(kOrders, core::InternalDecoder("t"));
        return true;
    }};
    const core::ParsedBatchFilter parsed =
        core::checkSearch(core::parseSearch(typed), {.text = typed}, logs, {.threads = 1});
    if (parsed.fault) {
        return {.messages = core::english(*parsed.fault), .suggestion = parsed.meant};
    }
    return {.matches = ordersMatching(parsed.filter)};
}

/// One question, and the ways in which people ask it.
struct OrderQuestion {
    OrderTest passes;
    std::vector<std::string> understood; // these select the records, and have a blank between any two tokens
    std::vector<std::string> others;     // these do, or lead to a filter that does
};

const std::vector<OrderQuestion>& orderQuestions()
{
    static const std::vector<OrderQuestion> kQuestions = {
        {[](const ModelOrder& o) { return o.state == "refunded"; },
         {"state = refunded", "state: refunded", "value[\"state\"] === 'refunded'", "$.state == \"refunded\"",
          "state:refund*", "state LIKE 'ref%'", "\"state\" = refunde?"},
         {"state：refunded",
          "state＝refunded",
          "state =~ /^ref/",
          "state:/ref.*ed/",
          "state = ref%",
          "state = `refunded`",
          "value.state.startsWith(\"ref\")",
          "state eq refunded",
          "state is refunded",
          "value->>'state' = 'refunded'",
          "record.value.state == 'refunded'",
          "state = \"ref*\"",
          "state:refunded~",
          ".state | test(\"^ref\")",
          "state = 「refunded」",
          "lower(state) = 'refunded'",
          "value: refunded",
          "(refunded)",
          "state.keyword:refunded",
          ".value | fromjson | .state == \"refunded\""}},
        {[](const ModelOrder& o) { return o.state == "paid" || o.state == "open"; },
         {"state IN ( 'paid' , 'open' )", "state:(paid OR open)", "state in [\"paid\",\"open\"]",
          "state not in ( placed , refunded , prefund )"},
         {"state = paid,open", "state = paid|open", "state = [\"paid\",\"open\"]", "state = (paid, open)",
          "(state = paid or open)", "(state = 'paid' or 'open')", "(state: paid OR open)"}},
        {[](const ModelOrder& o) { return o.total > 1000; },
         {"value.total > 1000", "total > 1e3", "total > +1000", "total > 1_000"},
         {"total > 1,000", "total > 1 000", "total > 1.000", "total > 1.000,00", "total > 1,000.00", "total > 1'000",
          "total > 1k", "total > $1,000", "total > 1000 EUR", "total > 1000元", "total:>1000", "1000 < total",
          "total gt 1000", "total > \"1000\"", "total ＞ １０００"}},
        {[](const ModelOrder& o) { return o.total > 99.5; },
         {"total > 99.50"},
         {"total > 99,50", "total > 99,5€", "total = 99,50..9999,99"}},
        {[](const ModelOrder& o) { return o.total >= 10 && o.total <= 20; },
         {"total between 10 and 20", "total = 10..20"},
         {"total:[10 TO 20]", "total = 10-20", "total: 10..20", "total = 20..10", "10 <= total <= 20",
          "(total >= 10 and <= 20)", "total = 10 to 20"}},
        {[](const ModelOrder& o) { return o.hasMethod; },
         {"method IS NOT NULL", "method:*"},
         {"method != null", "has(value.method)", "_exists_:method", "method is not null"}},
        {[](const ModelOrder& o) { return o.offset >= 1 && o.offset <= 3; },
         {"offset in ( 1 , 2 , 3 )", "offset between 1 and 3", "offset = 1..3"},
         {"offset = 1,2,3", "offset = 1-3", "offset:[1 TO 3]", "offset = 1, 2, 3", ".offset >= 1 and .offset <= 3"}},
        {[](const ModelOrder& o) { return o.key.starts_with("A-11"); },
         {"key = A-11*", "key like 'A-11_'"},
         {"key.startsWith('A-11')", "key = A-11%", "key ~ ^A-11", "key ~ \"^a-11\"", ".key | startswith(\"A-11\")"}},
        {[](const ModelOrder& o) { return o.hour == 16; },
         {},
         {"time = 2025-03-04 11:00 -05:00", "time = 2025-03-04 16", "time = 2025-03-04T16",
          "timestamp = 2025-03-04 11:00 -05:00"}},
        {[](const ModelOrder& o) { return o.hour >= 24; }, {}, {"time > 2025-03-05", ".timestamp >= 1741132800000"}},
        {[](const ModelOrder& o) { return o.json.size() > 40; }, {}, {"valueSize > 40", ".valueSize > 40"}},
        {[](const ModelOrder& o) { return o.hour >= 16; },
         {"time >= 2025-03-04T16:00Z", "time >= 2025-03-04 16:00", "time >= 1741104000000"},
         {"time >= 1741104000", "time >= 1741104000000000", "time >= 1741104000000000000", "time >= 202503041600",
          "time >= 2025-03-04 4:00 pm", "time >= 2025-03-04 16", "time >= 2025-03-05T00:00 +0800",
          "time >= 2025-03-05 00:00 +8", "timestamp >= 2025-03-04 16:00", "time >= Mar 4, 2025 16:00",
          "time >= 2025年3月4日 16：00", "time >= 04.03.2025 16:00", "time >= [2025-03-04 16:00:00,000]"}},
        {[](const ModelOrder& o) { return o.hour >= 0 && o.hour < 24; },
         {},
         {"time = 2025-03-04", "time = 20250304", "time between 2025-03-04 and 2025-03-04",
          "time = 2025-03-04 00:00-23:30"}},
    };
    return kQuestions;
}

/// Empty if the search selects the expected records, or does so after the user has taken `suggestions`.
std::string misreadingOf(const std::string& typed, const std::string& expected, int suggestions)
{
    const SearchOutcome outcome = outcomeOfSearch(typed);
    if (!outcome.suggestion.empty() && suggestions > 0) {
        return misreadingOf(outcome.suggestion, expected, suggestions - 1);
    }
    return outcome.matches == expected ? std::string() : typed + " ⇒ " + outcome.messages;
}

class RandomOrderFilters {
public:
    struct Filter {
        std::string text;
        OrderTest passes;
    };

    std::size_t below(std::size_t limit) { return random_() % limit; }

    template <class List>
    const auto& oneOf(const List& choices)
    {
        return choices[below(std::size(choices))];
    }

    Filter make(bool onlyUnderstood, int depth = 0)
    {
        if (depth == 2 || below(3) == 0) {
            return condition(onlyUnderstood);
        }
        const Filter left = make(onlyUnderstood, depth + 1);
        if (below(4) == 0) {
            return {"not ( " + left.text + " )", [left](const ModelOrder& order) { return !left.passes(order); }};
        }
        const Filter right = make(onlyUnderstood, depth + 1);
        const bool needsBoth = below(2) == 0;
        const char* const word = oneOf(needsBoth ? kWordsForAnd : kWordsForOr);
        return {fmt::format("( {} {} {} )", left.text, word, right.text), [=](const ModelOrder& order) {
                    return needsBoth ? left.passes(order) && right.passes(order)
                                     : left.passes(order) || right.passes(order);
                }};
    }

private:
    static constexpr const char* kWordsForAnd[] = {"and", "AND", "&&"};
    static constexpr const char* kWordsForOr[] = {"or", "OR", "||"};

    Filter condition(bool onlyUnderstood)
    {
        const OrderQuestion& question = oneOf(orderQuestions());
        const auto& spellings = onlyUnderstood || below(2) == 0 ? question.understood : question.others;
        return spellings.empty() ? condition(onlyUnderstood) : Filter{oneOf(spellings), question.passes};
    }

    std::mt19937_64 random_{test::sampleSeed()};
};

int filterRounds()
{
    return test::isFullRun() ? 10'000 : 400;
}

} // namespace

class TestFilterHabits : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachSpellingLeadsToTheRecords()
    {
        std::string broken;
        for (const OrderQuestion& question : orderQuestions()) {
            const std::string expected = ordersPassing(question.passes);
            for (const std::string& typed : question.understood) {
                const SearchOutcome outcome = outcomeOfSearch(typed);
                QVERIFY2(outcome.matches == expected && outcome.messages.empty(), typed.c_str());
            }
            for (const std::string& typed : question.others) {
                const std::string how = misreadingOf(typed, expected, 1);
                broken += how.empty() ? how : how + '\n';
            }
        }
        QVERIFY2(broken.empty(), broken.c_str());
    }

    void whatSurroundsAFilterElsewhereIsLeftOut()
    {
        const std::string paid = ordersPassing([](const ModelOrder& order) { return order.state == "paid"; });
        for (const char* typed : {"SELECT * FROM orders WHERE state = 'paid' LIMIT 10;", "select(.state == \"paid\")",
                                  "$[?(@.state == 'paid')]", "return value.state == \"paid\";", "{\"state\": \"paid\"}",
                                  "（state = paid）", "grep -i paid", "/pa+id/", "*paid*", "paid OR absent",
                                  "key:A-1* and state:paid", "\"paid\" or \"absent\""}) {
            QCOMPARE(misreadingOf(typed, paid, 1).c_str(), "");
        }
    }

    void aColonMayPrecedeAnOrder()
    {
        const SearchOutcome outcome = outcomeOfSearch("total:>=1000 and not total:>2000");
        QCOMPARE(outcome.matches, ordersPassing([](const ModelOrder& o) { return o.total >= 1000 && o.total < 2000; }));
        QCOMPARE(outcome.messages, "");

        const core::Record record{.value = std::as_bytes(std::span(std::string_view(R"({"age":">65"})")))};
        QVERIFY(core::parseSearch("age: >65").filter.matches(core::BatchRow(), record));
    }

    void whatHasTwoMeaningsIsRefused()
    {
        QVERIFY(outcomeOfSearch("total > 1.000").messages.starts_with("“1.000” can mean “1000” or “1.00”"));
        QCOMPARE(outcomeOfSearch("state = paid or open").suggestion, "state = paid or state = open");
        QVERIFY(outcomeOfSearch("time = 22:00-06:00").messages.starts_with("“22:00-06:00” can mean"));
        QCOMPARE(outcomeOfSearch("time = 22:00 -06:00").messages, "");
    }

    void aMistypedNameIsQuotedWithWhatItLeavesOver()
    {
        const auto quotes = [](const char* typed, const char* part) {
            return outcomeOfSearch(typed).messages.starts_with(fmt::format("“{}” is not understood", part));
        };
        QVERIFY(quotes("lz4 and tme >= 2025-03-04 16:00", "tme >= 2025-03-04 16:00"));
        QVERIFY(quotes("state = paid and blue", "blue"));
        QVERIFY(quotes("(state = paid) blue", "blue"));
    }

    void contentEndsBeforeAComparisonWithAList()
    {
        const std::string expected =
            ordersPassing([](const ModelOrder& o) { return o.hasMethod && o.state == "paid"; });
        QCOMPARE(outcomeOfSearch("method: card state in (paid, absent)").matches, expected);
    }

    void aLonePercentIsNoPattern()
    {
        QVERIFY(outcomeOfSearch("(key like % 'A-11_')").messages.starts_with("“key like % 'A-11_'” is not understood"));
    }

    void noSuggestionKeepsAnUnknownName()
    {
        QCOMPARE(outcomeOfSearch("colour = red,blue").messages.find("field “colour”; did"), std::string::npos);
        QCOMPARE(outcomeOfSearch(".control != null").messages, "");
    }

    void conditionsKeepTheirMeaningTogether()
    {
        constexpr int kMostConditions = 4; // each may take a suggestion of its own
        RandomOrderFilters random;
        for (int round = 0; round < filterRounds(); ++round) {
            const RandomOrderFilters::Filter filter = random.make(false);
            QCOMPARE(misreadingOf(filter.text, ordersPassing(filter.passes), kMostConditions).c_str(), "");
        }
    }

    /// No record has any of the stray tokens, so one that a filter passes over in silence was not used.
    void everyTokenIsUsedOrNamed()
    {
        constexpr const char* kStrayTokens[] = {"zq", "~", "%", ";", "€", "^", "]", "{", "#", "。", "\\", "`", "&"};
        static const QRegularExpression kAdvice(QStringLiteral("; (did you mean|a valid filter).*"));
        static const QRegularExpression kWordAsOperand(QStringLiteral(R"((?i)((in |:)\([^)]*|[=:] )zq)"));
        RandomOrderFilters random;
        for (int round = 0; round < 3 * filterRounds(); ++round) {
            const std::string valid = random.make(true).text;
            const std::vector<std::string_view> tokens = core::piecesOf(valid, " ");
            const std::string_view before = random.oneOf(tokens);
            const std::string stray = random.oneOf(kStrayTokens);
            const bool isGlued = stray != "zq" && random.below(2) == 0;
            const auto end = static_cast<std::size_t>(before.data() - valid.data()) + before.size();
            const std::string typed = std::string(valid).insert(end, isGlued ? stray : ' ' + stray);

            // The stray token can also change what a neighbour means. A message's suggestion does not count.
            const auto [matches, messages, suggestion] = outcomeOfSearch(typed);
            const QString complaint = QString::fromStdString(messages).remove(kAdvice);
            const std::string after = valid.substr(end, valid.find(' ', end + 1) - end);
            const bool isNamed =
                std::ranges::any_of(std::array{stray, std::string(before), after}, [&](const std::string& token) {
                    return !token.empty() && complaint.contains(QString::fromStdString(token).trimmed());
                });
            // These signs end a statement, or join two, in other languages.
            const bool isPunctuation = (stray == ";" || stray == "。" || stray == "&") && !matches.empty() &&
                                       matches == outcomeOfSearch(valid).matches;
            const bool isUsed = isPunctuation || QString::fromStdString(typed).contains(kWordAsOperand);
            QVERIFY2(isNamed || isUsed, std::string(typed).append(" ⇒ ").append(messages).c_str());
        }
    }

    void ordinaryTextStaysText()
    {
        for (const char* text : {"customer is null", "error in [main]", "looks like spam", "not found", "paid or not",
                                 "between us and them", "2025-03-04", "订单：已退款，请确认", "1,5"}) {
            const core::Record record{.value = std::as_bytes(std::span(std::string_view(text)))};
            const core::ParsedBatchFilter parsed = core::parseSearch(text);
            QVERIFY2(!parsed.fault && parsed.filter.matches(core::BatchRow(), record), text);
            QVERIFY2(ordersMatching(parsed.filter).find('1') == std::string::npos, text);
        }
    }
};

QTEST_GUILESS_MAIN(TestFilterHabits)
#include "tst_filter_habits.moc"
