#include "tests/bench/sections.h"

#include <fmt/format.h>
#include <thread>

#include "core/lab/lab.h"
#include "core/lab/lesson.h"
#include "core/storage/segment/decode.h"
#include "tests/bench/baselines.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"

namespace bench {
namespace {

std::uint64_t decodeAll(core::Bytes log, const std::vector<core::BatchHeader>& headers)
{
    core::BatchDecoder decoder;
    std::uint64_t sum = 0;
    for (const core::BatchHeader& header : headers) {
        decoder.decodeInline(log, header, [&](const core::Record& record) {
            sum += static_cast<std::uint64_t>(record.offset.value - header.baseOffset.value) +
                   static_cast<std::uint64_t>(record.timestamp.value - header.baseTimestamp.value);
            return true;
        });
    }
    return sum;
}

void compareWithDumpLog(const Options& options, const std::string& root, int recordsPerBatch, core::CodecId codec)
{
    // A quarter of the bytes holds about as many compressed records.
    const bool isCompressed = codec != core::CodecId::None;
    const Workload workload = writeBatchesOf(recordsPerBatch, codec, root, options.kafkaBytes / (isCompressed ? 4 : 1));
    printHeading(fmt::format("Whole runs against kafka-dump-log: {} ({})", workload.name, mib(workload.bytes)));
    const auto run = [&](const std::string& script) {
        const ChildRun done = runChild({"bash", "-o", "pipefail", "-c", script, options.seglens, workload.logs.front(),
                                        options.kafkaLibs + "/*", workload.dir});
        expect(done.exitCode == 0, fmt::format("{} ended with {}", script, done.exitCode));
    };
    const auto against = [&](const char* name, const std::string& ours, const std::string& kafka) {
        compareSpeed({name, 50, workload.bytes, [&] { run(R"("$0" )" + ours); },
                      [&] { run(R"(java -cp "$2" org.apache.kafka.tools.DumpLogSegments --files "$1" )" + kafka); }},
                     std::min(options.repeats, 3));
    };
    against("dump --print-data-log", R"(dump --print-data-log "$1")", "--print-data-log");
    if (isCompressed) { // it lacks the rare text
        return;
    }
    against("text search, with grep", fmt::format(R"(find "$3" --limit 1000 --filter 'value contains {}')", kRareText),
            fmt::format("--print-data-log | grep {}", kRareText));
}

} // namespace

void measureMemory(const Options& options, const std::vector<Workload>& workloads)
{
    if (options.seglens.empty()) {
        return;
    }
    printHeading("Peak memory of seglens; mapped pages count");
    constexpr std::uint64_t kGoal = std::uint64_t{150} << 20;
    for (const Workload& workload : workloads) {
        if (workload.name != "big" && workload.name != "small" && workload.name != "zstd") {
            continue;
        }
        const std::uint64_t goal = kGoal + workload.largestBatch;
        const std::string of = fmt::format(" {} ({})", workload.name, mib(workload.bytes));
        printPeak("batches" + of, runChild({options.seglens, "batches", "--jsonl", workload.dir}), goal);
        printPeak("records" + of, runChild({options.seglens, "records", "--jsonl", workload.dir}), goal);
        printPeak("check" + of, runChild({options.seglens, "check", "--json", workload.dir}), goal);
    }
}

void measureWalk(const Options& options, const std::vector<Workload>& workloads)
{
    printHeading("Open and walk, over mapping and checksum alone by one thread");
    for (const Workload& workload : workloads) {
        const auto bare = [&] { expect(checksumBatches(workload.logs) == workload.batches, "a checksum is wrong"); };
        compare({workload.name + ", 1 thread", 1.15, workload.bytes, [&] { walk(workload, 1); }, bare},
                options.repeats);
    }
    printHeading("Open and walk, two threads over one");
    for (const Workload& workload : workloads) {
        compare({workload.name, 0.55, workload.bytes, [&] { walk(workload, 2); }, [&] { walk(workload, 1); }},
                options.repeats);
    }
    printHeading("What this machine allows: mapping and checksum alone, twice at once over twice in turn");
    for (const Workload& workload : workloads) {
        const auto bare = [&] { checksumBatches(workload.logs); };
        const auto atOnce = [&] {
            const std::jthread other(bare);
            bare();
        };
        const auto inTurn = [&] {
            bare();
            bare();
        };
        compare({workload.name, 0.55, 2 * workload.bytes, atOnce, inTurn}, options.repeats);
    }
}

void measureDecode(const Options& options, const std::vector<Workload>& workloads)
{
    printHeading("Decode every record, over the bare codec and a walk of varints");
    for (const Workload& workload : workloads) {
        const core::PartitionDir partition = opened(workload);
        const core::FileContent log = value(core::openFile(partition, partition.segments.front().log.name));
        const std::vector<core::BatchHeader> headers = headersOf(log);
        BareDecoder bare;
        expect(decodeAll(log.bytes(), headers) == bare.decode(log.bytes(), headers), "the decoders disagree");
        compare({workload.name, workload.records < 10 * workload.batches ? 1.2 : 1.1, log.size(),
                 [&] { decodeAll(log.bytes(), headers); }, [&] { bare.decode(log.bytes(), headers); }},
                options.repeats);
    }
}

void measureLessons(const Options& options)
{
    printHeading("Run a whole lesson");
    for (const core::Lesson& lesson : core::builtInLessons("en")) {
        printTime(lesson.file, 1, options.repeats, [&] {
            core::Lab lab;
            for (const core::LessonStep& step : lesson.steps) {
                for (const core::LessonCommand& command : step.commands) {
                    expect(value(lab.run(command.text)).outcome != core::LabReply::Outcome::Unexpected, command.text);
                }
            }
        });
    }
}

void measureKafka(const Options& options, const std::string& root)
{
    if (options.kafkaLibs.empty() || options.seglens.empty()) {
        return;
    }
    compareWithDumpLog(options, root, 560, core::CodecId::None);
    compareWithDumpLog(options, root, 1, core::CodecId::None);
    compareWithDumpLog(options, root, 560, core::CodecId::Zstd);
}

} // namespace bench
