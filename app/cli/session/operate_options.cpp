// Declares the commands monitor, move, advise and scrub for the parser and the help. operate_commands.cpp runs them.
//
// An option's `target` is the member of Arguments that gets its value, and `value` the placeholder in the help, which a
// flag lacks. `path` marks a file or directory, `list` allows several values with commas, and `needed` makes the option
// required. A `single` command takes only one path. config(), output() and the like are shared options from
// option_groups.h.

#include "app/cli/session/operate_options.h"

#include "app/cli/session/option_groups.h"

namespace app {

using namespace option_groups;

CommandSpec monitorSpec()
{
    const Options own = {
        {.name = "watch",
         .target = &Arguments::watch,
         .help = CORE_TEXT("core", "Sample repeatedly and show the growth")},
        {.name = "interval",
         .value = "SECONDS",
         .target = &Arguments::intervalSeconds,
         .help = CORE_TEXT("core", "Time between samples (default: 5)")},
        {.name = "format",
         .value = "FORMAT",
         .target = &Arguments::metricsFormat,
         .help = CORE_TEXT("core", "Print text (default) or prometheus metrics"),
         .choices = {"text", "prometheus"}},
        {.name = "output",
         .value = "FILE",
         .target = &Arguments::reportFile,
         .help = CORE_TEXT("core", "Replace this .prom file atomically with the metrics"),
         .path = true,
         .letter = "o"},
        {.name = "now",
         .value = "T",
         .target = &Arguments::now,
         .help = CORE_TEXT("core", "Reference time (default: the current time if a broker is running, otherwise the "
                                   "time of the newest file)")},
    };

    return {.name = "monitor",
            .help = CORE_TEXT("core", "Show disk use by topic and its growth, also as Prometheus metrics"),
            .positionalHelp = kDirHelp,
            .options = joined({own, limit(CORE_TEXT("core", "With --watch, stop after N samples")), config(), release(),
                               source(), threads(), output()})};
}

CommandSpec moveSpec()
{
    const Options own = {
        {.name = "partition",
         .value = "TOPIC-N",
         .target = &Arguments::partitionNames,
         .help = CORE_TEXT("core", "Move this partition instead of balancing; repeatable"),
         .list = true},
        {.name = "drain",
         .value = "DIR",
         .target = &Arguments::drainDir,
         .help = CORE_TEXT("core", "Move all partitions out of this log directory"),
         .path = true},
        {.name = "to",
         .value = "DIR",
         .target = &Arguments::targetDir,
         .help = CORE_TEXT("core", "Move only into this log directory"),
         .path = true},
        {.name = "assignment",
         .value = "FILE",
         .target = &Arguments::assignmentFile,
         .help =
             CORE_TEXT("core", "Current replicas, from kafka-topics.sh --describe (default: from the metadata log)"),
         .path = true},
        {.name = "output",
         .value = "FILE",
         .target = &Arguments::reportFile,
         .help = CORE_TEXT("core", "Write the reassignment JSON to this new file"),
         .path = true,
         .letter = "o"},
        {.name = "bootstrap-server",
         .value = "ADDRESS",
         .target = &Arguments::bootstrapServer,
         .help = CORE_TEXT("core", "The broker address to use in the printed commands (default: localhost:9092)")},
        {.name = "throttle",
         .value = "BYTES",
         .target = &Arguments::throttleBytes,
         .help = CORE_TEXT("core", "The throttle rate per second to use in the printed commands")},
        {.name = "verify",
         .value = "FILE",
         .target = &Arguments::verifiedPlan,
         .help = CORE_TEXT("core", "Show the progress of this reassignment and verify the moved replicas"),
         .path = true},
    };

    return {.name = "move",
            .help = CORE_TEXT("core", "Plan and verify moving partitions between a broker's disks"),
            .positionalHelp = CORE_TEXT("core", "The log directories of one broker, as in its log.dirs"),
            .options = joined({own, threads(), output()})};
}

CommandSpec adviseSpec()
{
    return {.name = "advise",
            .help = CORE_TEXT("core", "Suggest segment, index, batching and compression settings"),
            .positionalHelp = kDirHelp,
            .options = joined({config(), release(), source(), threads(), output()})};
}

CommandSpec scrubSpec()
{
    const Options own = {{.name = "output",
                          .value = "DIR",
                          .target = &Arguments::outputDir,
                          .help = CORE_TEXT("core", "A new or empty directory for the copy"),
                          .path = true,
                          .letter = "o",
                          .needed = true}};
    return {.name = "scrub",
            .help = CORE_TEXT("core", "Write a copy without keys, values, headers and credentials"),
            .positionalHelp = kPathHelp,
            .single = true,
            .options = joined({own, threads(), output()})};
}

} // namespace app
