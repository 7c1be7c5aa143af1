// A filter on a JSON field, against a loop that only decodes the batches and looks the field up with simdjson.

#include <fmt/format.h>
#include <simdjson.h>

#include "core/format/java_text.h"
#include "core/query/find_query.h"
#include "core/query/match_count.h"
#include "core/query/search.h"
#include "core/schema/schema_set.h"
#include "tests/bench/baselines.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {

namespace {

constexpr double kFilterGoal = 1.5;
constexpr double kSecondThreadGoal = 0.6;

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
std::uint64_t countRefundsWithSimdjson(const std::string& path, const std::vector<core::BatchHeader>& headers)
{
    const Mapping log(path);
    core::BatchDecoder decoder;
    simdjson::ondemand::parser parser;
    std::string padded;
    std::uint64_t refunds = 0;
    const auto lookUp = [&](const core::Record& record) {
        const std::string_view json = core::textOf(*record.value);
        padded.resize(std::max(padded.size(), json.size() + simdjson::SIMDJSON_PADDING));
        json.copy(padded.data(), json.size());
        auto document = parser.iterate(padded.data(), json.size(), padded.size());
        std::string_view state;
        refunds += document["state"].get(state) == simdjson::SUCCESS && state == "refunded" ? 1U : 0U;
        return true;
    };
    for (const core::BatchHeader& header : headers) {
        decoder.decode(log.bytes(), header, lookUp);
    }
    return refunds;
}

std::uint64_t countWithFilter(const core::PartitionDir& orders, const char* search)
{
    // The programs always give a filter a decoder, which then looks at each record for the name of a schema.
    core::BatchFilter filter = core::parseSearch(search).filter;
    const auto noFiles = std::make_shared<const core::SchemaFiles>();
    filter.setSchemas({std::make_shared<const core::SchemaSet>(nullptr, noFiles), "orders"});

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

} // namespace

void measureFilter(const Options& options, const std::string& root)
{
    const Workload workload = writeOrders(root + "/filtered", options.bytes / 2);
    const core::PartitionDir orders = opened(workload);
    const std::vector<core::BatchHeader> headers = batchHeadersOf(orders);
    const auto bareLoop = [&] { return countRefundsWithSimdjson(workload.logs.front(), headers); };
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

    printHeading("Counting the matches of that filter on two threads, over one thread");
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
