// Filters on JSON records, against a loop that only decodes the batches and looks a field up with simdjson. Regular
// expressions also run against ripgrep, which searches the same file without knowing its records. So does the
// search of stored bytes. The same records, partly overwritten, time the explaining of corrupt bytes.

#include <array>
#include <fmt/format.h>
#include <random>
#include <simdjson.h>

#include "core/format/java_text.h"
#include "core/format/values/schema_set.h"
#include "core/records/query/byte_search.h"
#include "core/records/query/find_query.h"
#include "core/records/query/match_count.h"
#include "core/records/query/search.h"
#include "core/storage/damage/corrupt_parts.h"
#include "tests/bench/baselines.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {

namespace {

constexpr double kFilterGoal = 1.5;
constexpr double kSecondThreadGoal = 0.6;
constexpr double kRipgrepGoal = 3;
constexpr double kStoredBytesGoal = 1.3;
constexpr double kExplainingGoalSeconds = 0.05;

constexpr std::array kRegexes = {
    R"(customer16\d+@)",        // a rare literal
    "(?i)MALM.*eur",            // literals in any case
    R"(SKU-(1234|777)\d)",      // one of several
    R"("state":"refund(ed)?")", // in a quarter of the records
    R"(order-\d{4}00)",         // a literal that every record has
};

/// The orders have one segment.
std::vector<core::BatchHeader> batchHeadersOf(const core::PartitionDir& orders)
{
    std::vector<core::BatchHeader> headers;
    const auto collect = [&headers](const core::Segment&, const core::WalkBlock& block) {
        for (const core::WalkedBatch& batch : block.batches) {
            headers.push_back(batch.header);
        }
        return true;
    };
    const auto goOn = [](const core::Segment&, const core::Result<core::WalkSummary>&) { return true; };
    expect(static_cast<bool>(core::walkPartition(orders, orders.segments, {}, collect, goOn)), "the walk failed");
    return headers;
}

/// Checks no CRC, and neither the JSON behind the field nor whether its name occurs again.
template <class Test>
std::uint64_t countWithSimdjson(const std::string& path, const std::vector<core::BatchHeader>& headers, Test passes)
{
    const Mapping log(path);
    core::BatchDecoder decoder;
    simdjson::ondemand::parser parser;
    std::string padded;
    std::uint64_t matches = 0;
    const auto lookUp = [&](const core::Record& record) {
        const std::string_view json = core::textOf(*record.value);
        padded.resize(std::max(padded.size(), json.size() + simdjson::SIMDJSON_PADDING));
        json.copy(padded.data(), json.size());
        auto document = parser.iterate(padded.data(), json.size(), padded.size());
        matches += passes(document) ? 1U : 0U;
        return true;
    };
    for (const core::BatchHeader& header : headers) {
        decoder.decode(log.bytes(), header, lookUp);
    }
    return matches;
}

using JsonDocument = simdjson::simdjson_result<simdjson::ondemand::document>;

bool isRefund(JsonDocument& order)
{
    std::string_view state;
    return order["state"].get(state) == simdjson::SUCCESS && state == "refunded";
}

bool isLargeOrder(JsonDocument& order)
{
    double amount = 0;
    return order["amount"].get(amount) == simdjson::SUCCESS && amount > 899;
}

std::uint64_t countWithFilter(const core::PartitionDir& orders, const char* search)
{
    // The programs always give a filter a decoder, which then looks at each record for the name of a schema.
    core::BatchFilter filter = core::parseSearch(search).filter;
    const auto noFiles = std::make_shared<const core::SchemaFiles>();
    filter.setDecoder(
        core::InternalDecoder("orders", {}, {std::make_shared<const core::SchemaSet>(nullptr, noFiles), "orders"}));

    std::uint64_t matches = 0;
    value(core::searchRecords(orders, filter, {.threads = 1}, [&matches](const core::SearchHit&) {
        ++matches;
        return true;
    }));
    return matches;
}

/// As the Records page does.
std::uint64_t countOnThreads(const core::PartitionDir& orders, const char* search, unsigned threads)
{
    const auto listed =
        std::make_shared<const core::ListedPartition>("orders", orders, core::InternalDecoder("orders"));
    const core::RecordList list({"orders"}, [listed](std::size_t, const core::RunContext&) {
        return core::Result<core::RecordList::Shared>(listed);
    });
    const core::ListQuery query{.filter = core::parseSearch(search).filter};
    return static_cast<std::uint64_t>(
        value(core::countMatches(list, query, {.withPlaces = true}, {.threads = threads})).rows);
}

void measureAgainstRipgrep(const Options& options, const Workload& workload, const core::PartitionDir& orders)
{
    if (runChild({"rg", "--version"}).exitCode != 0) {
        printHeading("ripgrep is not installed, so regular expressions are not compared with it");
        return;
    }

    // A line of ripgrep ends at any byte 0x0a, so its counts are not those of records.
    printHeading("A regular expression with one thread, over ripgrep on the same file");
    for (const char* const regex : kRegexes) {
        const std::string search = std::string("re:") + regex;
        const std::vector<std::string> ripgrep = {"rg",  "--no-config",        "--text", "--count", "--threads=1",
                                                  regex, workload.logs.front()};
        compare({.name = regex,
                 .goal = kRipgrepGoal,
                 .bytes = workload.bytes,
                 .ours = [&] { expect(countWithFilter(orders, search.c_str()) > 0, "the filter has no match"); },
                 .theirs = [&] { expect(runChild(ripgrep).exitCode == 0, "ripgrep has no match"); }},
                options.repeats);
    }
}

void measureStoredBytes(const Options& options, const Workload& workload, const core::PartitionDir& orders)
{
    if (runChild({"rg", "--version"}).exitCode != 0) {
        return;
    }

    // Each is absent, so that both sides read all of the file. ripgrep searches one file on one thread.
    printHeading("A search of stored bytes, over ripgrep on the same file");
    for (const auto& [typed, regex] :
         {std::pair("EXT4-fs", "(?i)EXT4-fs"), std::pair("x:deadbeef", R"((?-u)\xde\xad\xbe\xef)"),
          std::pair("customer:", "(?i)customer:")}) {
        const core::Pattern sought = core::parseByteSearch(typed).value();
        const std::string filter = "stored-bytes contains " + core::filterLiteral(sought.text());
        const std::vector<std::string> ripgrep = {"rg",      "--no-config", "--text",
                                                  "--count", regex,         workload.logs.front()};
        const auto theirs = [&] { expect(runChild(ripgrep).exitCode <= 1, "ripgrep has failed"); };
        compare({.name = std::string("the Bytes mode, one thread: ") + typed,
                 .goal = kStoredBytesGoal,
                 .bytes = workload.bytes,
                 .ours = [&] { value(core::countStoredMatches(orders, sought, {}, {.threads = 1})); },
                 .theirs = theirs},
                options.repeats);
        compare({.name = std::string("the filter, with its CRCs, two threads: ") + typed,
                 .goal = kStoredBytesGoal,
                 .bytes = workload.bytes,
                 .ours = [&] { countOnThreads(orders, filter.c_str(), 2); },
                 .theirs = theirs},
                options.repeats);
    }
}

/// Of the orders' own bytes, some or all sectors are replaced.
void measureExplaining(const Options& options, const core::PartitionDir& orders,
                       const std::vector<core::BatchHeader>& headers)
{
    constexpr std::size_t kRangeBytes = std::size_t{1} << 20;
    const auto after = [&headers](std::uint64_t pos) {
        return *std::ranges::upper_bound(headers, pos, {}, &core::BatchHeader::end);
    };
    const core::FileContent intact = core::openFileOrEmpty(orders, orders.segments.front().log);
    if (intact.size() < 4 * kRangeBytes) {
        return;
    }
    const core::BatchHeader first = after(kRangeBytes);
    const core::CorruptRange range{.bytes = {static_cast<std::uint64_t>(first.pos.value), after(2 * kRangeBytes).end()},
                                   .firstOffset = first.baseOffset};

    printHeading("Explaining a corrupt range of 1 MiB, without the search for copies");
    std::mt19937_64 random(1);
    const std::string line = "Jan  4 03:12:44 kafka1 kernel: I/O error\n";
    for (const auto& [name, stride, isText] : {std::tuple("random bytes", 1U, false), std::tuple("text", 1U, true),
                                               std::tuple("text in every fourth sector", 4U, true)}) {
        const core::Bytes own = intact.bytes(0, 4 * kRangeBytes);
        std::vector<std::byte> bytes(own.begin(), own.end());
        for (std::uint64_t pos = range.bytes.from + core::kDiskSectorBytes;
             pos < range.bytes.to - core::kDiskSectorBytes; ++pos) {
            if (pos / core::kDiskSectorBytes % stride == 0) {
                bytes[pos] =
                    isText ? static_cast<std::byte>(line[pos % line.size()]) : static_cast<std::byte>(random());
            }
        }
        const core::FileContent log = core::FileContent::ofMemory(std::move(bytes));
        printTime(name, kExplainingGoalSeconds, options.repeats, [&] {
            expect(!core::divideCorruptRange(log, range, {}, {}, {}).parts.empty(), "the range has no parts");
        });
    }
}

} // namespace

void measureFilter(const Options& options, const std::string& root)
{
    const Workload workload = writeOrders(root + "/filtered", options.bytes / 2);
    const core::PartitionDir orders = opened(workload);
    const std::vector<core::BatchHeader> headers = batchHeadersOf(orders);
    const auto bareLoop = [&] { return countWithSimdjson(workload.logs.front(), headers, isRefund); };
    const std::uint64_t refunds = bareLoop();

    printHeading(fmt::format("A filter with one thread on {} of JSON records, over decoding and a look-up by simdjson",
                             mib(workload.bytes)));
    for (const char* const search : {"value.state = refunded", "state: refunded"}) {
        compare({.name = search,
                 .goal = kFilterGoal,
                 .bytes = workload.bytes,
                 .ours = [&] { expect(countWithFilter(orders, search) == refunds, "the filter has other matches"); },
                 .theirs = [&] { expect(bareLoop() > 0, "no order is refunded"); }},
                options.repeats);
    }

    const auto bareLoopOnAmount = [&] { return countWithSimdjson(workload.logs.front(), headers, isLargeOrder); };
    const std::uint64_t largeOrders = bareLoopOnAmount();
    compare({.name = "value.amount > 899",
             .goal = kFilterGoal,
             .bytes = workload.bytes,
             .ours =
                 [&] {
                     expect(countWithFilter(orders, "value.amount > 899") == largeOrders,
                            "the filter has other matches");
                 },
             .theirs = [&] { expect(bareLoopOnAmount() > 0, "no order is large"); }},
            options.repeats);
    for (const char* const regex : kRegexes) {
        const std::string search = std::string("re:") + regex;
        compare({.name = search,
                 .goal = kFilterGoal,
                 .bytes = workload.bytes,
                 .ours = [&] { expect(countWithFilter(orders, search.c_str()) > 0, "the filter has no match"); },
                 .theirs = [&] { expect(bareLoop() > 0, "no order is refunded"); }},
                options.repeats);
    }
    measureAgainstRipgrep(options, workload, orders);
    measureStoredBytes(options, workload, orders);
    measureExplaining(options, orders, headers);

    printHeading("Counting the matches of a filter on two threads, over one thread");
    const auto countWith = [&](unsigned threads) {
        expect(countOnThreads(orders, "state: refunded", threads) == refunds, "the count has other matches");
    };
    compare({.name = "state: refunded",
             .goal = kSecondThreadGoal,
             .bytes = workload.bytes,
             .ours = [&] { countWith(2); },
             .theirs = [&] { countWith(1); }},
            options.repeats);
}

} // namespace bench
