// `seglens check` without options, which decodes every record.

#include <filesystem>

#include "tests/bench/baselines.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/sections.h"

namespace bench {

void measureDefaultCheck(const Options& options, const std::string& root)
{
    if (options.seglens.empty()) {
        return;
    }
    constexpr int kRecordsPerBatch = 560;
    const std::string logDir = root + "/default-check";

    printHeading("The default check with one thread over a bare loop that checksums and decodes; two threads over one");
    for (const core::CodecId codec :
         {core::CodecId::None, core::CodecId::Lz4, core::CodecId::Snappy, core::CodecId::Gzip, core::CodecId::Zstd}) {
        // Each should take about a second, beside which the start of the program does not count.
        const std::uint64_t bytes = codec == core::CodecId::None ? 2 * options.bytes : options.bytes / 2;
        const Workload workload = writeBatchesOf(kRecordsPerBatch, codec, logDir, bytes);
        const auto checkWith = [&](const char* threads) {
            return [&, threads] {
                const ChildRun run = runChild({options.seglens, "check", workload.dir, "--threads", threads});
                expect(run.exitCode == 0, "the check of " + workload.name + " failed");
            };
        };
        const auto bareLoop = [&workload] {
            const std::uint64_t right = BareDecoder().checksumAndDecode(workload.logs.front(), workload.codec);
            expect(right == workload.batches, "the bare loop has lost batches of " + workload.name);
        };

        const std::string name(core::codecName(codec));
        compare({name + ", over the loop", 1.1, workload.bytes, checkWith("1"), bareLoop}, options.repeats);
        if (codec != core::CodecId::None) {
            compare({name + ", two threads", 0.6, workload.bytes, checkWith("2"), checkWith("1")}, options.repeats);
        }
        std::filesystem::remove_all(logDir);
    }
}

} // namespace bench
