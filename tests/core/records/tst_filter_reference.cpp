// Random filters against a plain reference, on a log with absent fields, nulls, tombstones and transaction markers. The
// reference works on the records as they were made, and never sees their bytes.

#include <QTest>

#include <fmt/format.h>
#include <functional>
#include <random>

#include "core/records/query/find_query.h"
#include "core/records/query/search.h"
#include "tests/support/sample.h"
#include "tests/support/segment_builder.h"

namespace {

constexpr std::int64_t kStartOfMarch4 = 1'741'046'400'000; // 2025, by `date -u -d 2025-03-04 +%s`
constexpr std::int64_t kHalfDayMs = 43'200'000;

/// A field that is null is as good as absent.
struct Payment {
    std::int64_t offset = 0;
    std::int64_t time = 0;
    bool isMarker = false;
    bool isTombstone = false;
    std::optional<std::string> key = {};
    std::optional<std::string> method = {};
    std::optional<int> total = {};
};

/// Nothing where the question makes no sense, as SQL's UNKNOWN. Only a true answer selects a record.
using Truth = std::optional<bool>;

struct ModelFilter {
    std::string text;
    std::function<Truth(const Payment&)> truthOf;
};

ModelFilter onContent(std::string text, const std::function<bool(const Payment&)>& holds)
{
    return {std::move(text), [holds](const Payment& each) { return each.isMarker ? Truth() : Truth(holds(each)); }};
}

ModelFilter negated(const ModelFilter& inner)
{
    return {"not (" + inner.text + ')', [inner](const Payment& each) {
                const Truth truth = inner.truthOf(each);
                return truth ? Truth(!*truth) : truth;
            }};
}

ModelFilter joined(const ModelFilter& first, const ModelFilter& second, bool isOr)
{
    return {fmt::format("({} {} {})", first.text, isOr ? "or" : "and", second.text), [=](const Payment& each) {
                const Truth a = first.truthOf(each);
                const Truth b = second.truthOf(each);
                if (a == isOr || b == isOr) {
                    return Truth(isOr);
                }
                return a && b ? Truth(!isOr) : Truth();
            }};
}

class RandomPayments {
public:
    /// Appends to `payments` what it writes.
    test::ByteVector log(std::vector<Payment>& payments)
    {
        test::SegmentBuilder segment;
        for (int batches = 0; batches < 30; ++batches) {
            test::BuiltBatch batch{.codec = below(2) == 0 ? core::CodecId::None : core::CodecId::Lz4};
            for (int count = 1 + below(4); count > 0; --count) {
                payments.push_back({.offset = std::ssize(payments), .time = anyTime()});
                batch.records.push_back(fill(payments.back()));
            }
            segment.batch(batch);

            if (below(3) == 0) {
                segment.marker(static_cast<std::int16_t>(below(2)), 7, 0);
                payments.push_back(
                    {.offset = std::ssize(payments), .time = segment.batches().back().maxTimestamp, .isMarker = true});
            }
        }
        return segment.build();
    }

    ModelFilter filter(int depth = 0)
    {
        if (depth == 3 || below(3) == 0) {
            return below(4) == 0 ? conditionOnPlace() : conditionOnContent();
        }
        const ModelFilter first = filter(depth + 1);
        if (below(3) == 0) {
            return negated(first);
        }
        const ModelFilter second = filter(depth + 1);
        return joined(first, second, below(2) == 0);
    }

private:
    int below(int limit) { return static_cast<int>(random_() % static_cast<std::uint64_t>(limit)); }
    std::string oneOf(std::initializer_list<const char*> choices)
    {
        return *(choices.begin() + below(static_cast<int>(choices.size())));
    }
    std::int64_t anyTime() { return kStartOfMarch4 + (below(6) - 2) * kHalfDayMs; }

    test::BuiltRecord fill(Payment& payment)
    {
        payment.key = below(4) == 0 ? std::nullopt : std::optional(oneOf({"a", "b"}));
        payment.isTombstone = below(6) == 0;
        if (payment.isTombstone) {
            return {.key = payment.key, .value = std::nullopt, .timestamp = payment.time};
        }

        // An escape takes the search off its quick path.
        std::string json = oneOf({R"({"id":1)", R"({ "note" : "a \"method\": 1")"});
        if (below(3) > 0) {
            payment.method = oneOf({"card", "cash", "bank"});
            json += fmt::format(R"(,"method":"{}")", *payment.method);
        } else {
            json += oneOf({"", R"(,"method":null)"});
        }
        if (below(3) > 0) {
            payment.total = below(10);
            json += fmt::format(R"(,"total":{}{})", *payment.total, oneOf({"", ".0"}));
        } else {
            json += oneOf({"", R"(, "total" : null)"});
        }
        return {.key = payment.key, .value = json + '}', .timestamp = payment.time};
    }

    ModelFilter conditionOnContent()
    {
        using P = const Payment&;
        const std::string method = oneOf({"method", "value.method", ".method"});
        const std::string total = oneOf({"total", "$.total"});
        const int number = below(6);
        const std::string low = std::to_string(number);
        const std::string high = std::to_string(number + 3);
        const auto isInRange = [number](P p) { return p.total >= number && p.total <= number + 3; };

        const ModelFilter conditions[] = {
            onContent(method + oneOf({" = card", " == 'card'", ":card", " : \"card\""}),
                      [](P p) { return p.method == "card"; }),
            onContent(method + oneOf({" != card", " <> 'card'", " not in (card)"}),
                      [](P p) { return p.method && p.method != "card"; }),
            onContent(method + " not like 'ca%'", [](P p) { return p.method == "bank"; }),
            onContent(method + oneOf({" IS NULL", " == null", ":null"}), [](P p) { return !p.method; }),
            onContent(method + oneOf({" IS NOT NULL", " != null", ":*"}), [](P p) { return p.method.has_value(); }),
            onContent(total + " < " + low, [number](P p) { return p.total && *p.total < number; }),
            onContent(total + " != " + low, [number](P p) { return p.total && *p.total != number; }),
            onContent(fmt::format("{}:[{} TO {}]", total, low, high), isInRange),
            onContent(fmt::format("{} not between {} and {}", total, low, high),
                      [isInRange](P p) { return p.total && !isInRange(p); }),
            onContent(oneOf({"key = a", "key:a"}), [](P p) { return p.key == "a"; }),
            onContent("key != a", [](P p) { return p.key == "b"; }),
            onContent(oneOf({"key is null", "key = null"}), [](P p) { return !p.key; }),
            onContent(oneOf({"tombstone", "value == null"}), [](P p) { return p.isTombstone; }),
            onContent("value not contains cash", [](P p) { return !p.isTombstone && p.method != "cash"; }),
            onContent("text contains bank", [](P p) { return p.method == "bank"; })};
        return conditions[below(static_cast<int>(std::size(conditions)))];
    }

    ModelFilter conditionOnPlace()
    {
        using P = const Payment&;
        constexpr std::int64_t kStartOfMarch5 = kStartOfMarch4 + 2 * kHalfDayMs;
        const int offset = below(80);
        const ModelFilter conditions[] = {
            {"control", [](P p) { return p.isMarker; }},
            {"offset > " + std::to_string(offset), [offset](P p) { return p.offset > offset; }},
            {"time = 2025-03-04", [](P p) { return p.time >= kStartOfMarch4 && p.time < kStartOfMarch5; }},
            {"time <= 2025-03-04", [](P p) { return p.time < kStartOfMarch5; }},
            {"time > 2025-03-04", [](P p) { return p.time > kStartOfMarch4; }}};
        return conditions[below(static_cast<int>(std::size(conditions)))];
    }

    std::mt19937_64 random_{test::sampleSeed()};
};

} // namespace

class TestFilterReference : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSearchFindsWhatTheReferenceSelects()
    {
        RandomPayments random;
        std::vector<Payment> payments;
        const auto directory = core::memoryDirectory({{"t-0/00000000000000000000.log", random.log(payments)}});
        const auto partition = core::glancePartition(directory, "t-0", core::readRoot(*directory).value());

        for (int round = 0; round < (test::isFullRun() ? 20'000 : 1000); ++round) {
            const ModelFilter filter = random.filter();
            std::vector<std::int64_t> expected;
            for (const Payment& payment : payments) {
                if (filter.truthOf(payment) == true) {
                    expected.push_back(payment.offset);
                }
            }

            const core::ParsedBatchFilter parsed = core::parseSearch(filter.text);
            std::vector<std::int64_t> found;
            const auto gaps =
                core::searchRecords(partition.value(), parsed.filter, {.threads = 1}, [&](const core::SearchHit& hit) {
                    found.push_back(hit.place.offset.value);
                    return true;
                });
            QVERIFY2(!parsed.fault && gaps && found == expected, filter.text.c_str());
        }
    }
};

QTEST_GUILESS_MAIN(TestFilterReference)
#include "tst_filter_reference.moc"
