#include <filesystem>
#include <fmt/format.h>

#include "core/io/read_counter.h"
#include "core/records/query/time_order.h"
#include "core/records/traffic/traffic.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {

namespace {

constexpr std::uint64_t kTopicPartitions = 100;
constexpr std::size_t kRowsOnScreen = 50;

using Words = std::vector<std::string>;

ChildRun runSeglens(const Options& options, Words words, const Words& more = {})
{
    words.insert(words.begin(), options.seglens);
    words.insert(words.end(), more.begin(), more.end());
    const ChildRun run = runChild(words);
    expect(run.exitCode == 0, "seglens " + words.at(1) + " failed");
    return run;
}

void printReadSegments(const char* name, core::ReadCounter& counter, const std::vector<Workload>& topic)
{
    std::uint64_t segments = 0;
    std::uint64_t bytes = 0;
    for (const auto& [path, read] : counter.take()) {
        segments += path.ends_with(".log") && read > 0 ? 1U : 0U;
        bytes += read;
    }
    fmt::print("  {:<28} {} of {} segments, {} with indexes\n", name, segments,
               topic.size() * topic.front().logs.size(), mib(bytes));
}

/// `topic` must outlive it.
std::shared_ptr<const core::RecordList> listOfTopic(const std::vector<Workload>& topic)
{
    const auto open = [&topic](std::size_t number, const core::RunContext&) {
        return std::make_shared<const core::ListedPartition>(topic[number].dir, opened(topic[number]),
                                                             core::InternalDecoder(topic[number].name));
    };
    return std::make_shared<const core::RecordList>(Words(topic.size()), open);
}

void measureScreens(const std::vector<Workload>& topic)
{
    const core::TimeOrder order(listOfTopic(topic), {});
    core::ReadCounter counter;
    const std::vector<core::TimePlace> first = value(order.after({}, kRowsOnScreen, {}));
    printReadSegments("first screen", counter, topic);

    // A partition has one record in each ms. This is the middle of its third segment.
    const auto time =
        core::TimePlace::at(first.front().time + static_cast<std::int64_t>(topic.front().records * 5 / 8));
    const std::vector<core::TimePlace> later = value(order.after(time, kRowsOnScreen, {}));
    const std::vector<core::TimePlace> earlier = value(order.before(time, kRowsOnScreen, {}));
    expect(later.front().time == time.time && earlier.back().time == time.time - 1, "the jump has missed its time");
    printReadSegments("jump, and a screen each way", counter, topic);
}

void measureLargeRecords(const Options& options, const std::string& home)
{
    const std::uint64_t partitions = scaled(options, 500);
    writeLargeBatches(home, partitions, /*hasOneValue=*/true);
    printHeading(fmt::format("records --order time --limit 1 of {} partitions with a value of 1 MB", partitions));
    const Words firstRow = {"records", home, "--order", "time", "--limit", "1", "--payload", "text"};
    printPeak("table", runSeglens(options, firstRow), std::uint64_t{100} << 20);
    printPeak("--jsonl", runSeglens(options, firstRow, {"--jsonl"}), std::uint64_t{100} << 20);
    std::filesystem::remove_all(home);
}

void measureLargeBatches(const Options& options, const std::string& home)
{
    const std::uint64_t partitions = scaled(options, 1000);
    const std::uint64_t bytes = writeLargeBatches(home, partitions, /*hasOneValue=*/false);
    printHeading(fmt::format("records --order time of {} partitions with a zstd batch of 1 MB, over the plain listing",
                             partitions));
    const Words plain = {"records", home, "--threads", "1"};
    const auto row = [&](const char* name, const Words& form) {
        Words byTime = form;
        byTime.insert(byTime.end(), {"--order", "time"});
        compare(
            {name, 2, bytes, [&] { runSeglens(options, plain, byTime); }, [&] { runSeglens(options, plain, form); }},
            options.repeats);
    };
    row("table, 1 thread", {});
    row("--jsonl, 1 thread", {"--jsonl"});
    row("--jsonl as text, 1 thread", {"--jsonl", "--payload", "text"});
    printPeak("peak memory", runSeglens(options, plain, {"--order", "time", "--jsonl"}), std::uint64_t{640} << 20);
    std::filesystem::remove_all(home);
}

void measureCountsOfFields(const Options& options, const Workload& log)
{
    printHeading("records --count-by a JSON field, over a filter on that field");
    for (const char* const threads : {"1", "2"}) {
        for (const auto& [field, content] :
             {std::pair("state", "refunded"), std::pair("state", "absent"), std::pair("value.customer.city", "Graz")}) {
            const Words records = {"records", log.dir, "--threads", threads};
            const std::string filter = fmt::format("{} = {}", field, content);
            compare({fmt::format("{}, {} thr.", filter, threads), 1.2, log.bytes,
                     [&, name = field] {
                         runSeglens(options, records, {"--count-by", name});
                     },
                     [&] {
                         runSeglens(options, records, {"--filter", filter, "--count"});
                     }},
                    options.repeats);
        }
    }

    if (runChild({"jq", "--version"}).exitCode != 0) {
        printHeading("jq is not installed, so the counts are not compared with it");
        return;
    }
    printHeading("records --count-by a JSON field, beside an export piped into jq, sort and uniq -c");
    const std::string pipeline =
        R"("$0" records "$1" --jsonl --payload text | jq -r '.value // empty | fromjson.state' | sort | uniq -c)";
    const ChildRun piped = runChild({"sh", "-c", pipeline, options.seglens, log.dir});
    expect(piped.exitCode == 0, "the pipeline failed");
    printSpeed("state", 20, runSeglens(options, {"records", log.dir, "--count-by", "state"}).seconds, piped.seconds);
}

void measureCountsOfKeys(const Options& options, const std::string& home)
{
    for (const bool wholeOrders : {true, false}) {
        printHeading(fmt::format("records --count-by key of records of about {} bytes, over stats, with one thread",
                                 wholeOrders ? 400 : 100));
        for (const std::uint64_t keys : {100U, 200'000U, 0U}) {
            const Workload log = writeChangelog(home, wholeOrders, keys, options.bytes);
            const Words counts = {"records", log.dir, "--count-by", "key", "--limit", "20"};
            compare({keys > 0 ? fmt::format("{} keys", keys) : "all keys differ", 1.3, log.bytes,
                     [&] {
                         runSeglens(options, counts, {"--threads", "1"});
                     },
                     [&] {
                         runSeglens(options, {"stats", log.dir, "--threads", "1"});
                     }},
                    options.repeats);
            if (keys != 100) {
                printPeak("  peak memory", runSeglens(options, counts), std::uint64_t{200} << 20);
            }
            std::filesystem::remove_all(home);
        }
    }
}

void measureTrafficByHeaders(const Options& options, const std::string& home)
{
    printHeading("The traffic of 100 partitions from their headers, over check --depth walk");
    const std::vector<Workload> topic = writeTopic(home, /*wholeOrders=*/false, kTopicPartitions, options.bytes);
    compare({"without a check's summaries", 1, options.bytes,
             [&] { value(core::trafficByHeaders(*listOfTopic(topic), /*hidesDeleted=*/true, {})); },
             [&] {
                 runChild({options.seglens, "check", home, "--depth", "walk"});
             }},
            options.repeats);
    std::filesystem::remove_all(home);
}

} // namespace

void measureCounts(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    const std::string home = root + "/counts";
    measureCountsOfKeys(options, home);
    measureCountsOfFields(options, writeOrders(home, options.bytes));
    std::filesystem::remove_all(home);
    measureTrafficByHeaders(options, home);
}

void measureTimeOrder(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    const std::string home = root + "/order";
    measureLargeRecords(options, home); // first, while this process is small: see runChild()
    measureLargeBatches(options, home);

    const std::uint64_t bytes = options.bytes / 2; // a table takes its time
    for (const bool wholeOrders : {true, false}) {
        const std::vector<Workload> topic = writeTopic(home, wholeOrders, kTopicPartitions, bytes);
        printHeading(
            fmt::format("records --order time of {} partitions with records of {} bytes, over the plain listing",
                        kTopicPartitions, topic.front().bytes / topic.front().records));
        const auto row = [&](const char* name, const Words& form) {
            compare({name, 1.3, bytes,
                     [&] {
                         runSeglens(options, {"records", home, "--order", "time"}, form);
                     },
                     [&] {
                         runSeglens(options, {"records", home}, form);
                     }},
                    options.repeats);
        };
        row("table, 1 thread", {"--payload", "text", "--threads", "1"});
        row("--jsonl, 1 thread", {"--jsonl", "--payload", "text", "--threads", "1"});
        row("--jsonl, 2 threads", {"--jsonl", "--payload", "text", "--threads", "2"});
        printPeak("peak memory", runSeglens(options, {"records", home, "--order", "time", "--jsonl"}),
                  std::uint64_t{150} << 20);
        measureScreens(topic);
        std::filesystem::remove_all(home);
    }
}

void measureLatestPerKey(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    const std::string home = root + "/latest";
    const auto peakOf = [&](std::uint64_t keys) {
        const Workload log = writeChangelog(home, /*wholeOrders=*/false, keys, options.bytes);
        const ChildRun run = runSeglens(options, {"records", log.dir, "--latest-per-key", "--jsonl"});
        std::filesystem::remove_all(home);
        return std::pair(static_cast<double>(run.peakBytes), log.records);
    };
    const auto [peakOfOne, records] = peakOf(1);
    printHeading("records --latest-per-key: peak memory beyond that for one key");
    fmt::print("  {:<28} {:6.1f} bytes a key   goal 48\n", fmt::format("{} keys", records),
               (peakOf(0).first - peakOfOne) / static_cast<double>(records));

    for (const bool wholeOrders : {true, false}) {
        const std::uint64_t recordBytes = wholeOrders ? 400 : 100;
        printHeading(fmt::format("records --latest-per-key of records of about {} bytes, over stats, with one thread",
                                 recordBytes));
        for (const std::uint64_t recordsOfKey : {1000U, 100U, 10U}) {
            const Workload log =
                writeChangelog(home, wholeOrders, options.bytes / recordBytes / recordsOfKey + 1, options.bytes);
            const auto stats = [&] { runSeglens(options, {"stats", log.dir, "--threads", "1"}); };
            for (const char* const form : {"--count", "--jsonl"}) {
                const Words latest = {"records", log.dir, "--latest-per-key", form, "--threads", "1"};
                compare({fmt::format("{} records a key, {}", recordsOfKey, form), 1.5, log.bytes,
                         [&] { runSeglens(options, latest); }, stats},
                        options.repeats);
            }
            std::filesystem::remove_all(home);
        }
    }
}

} // namespace bench
