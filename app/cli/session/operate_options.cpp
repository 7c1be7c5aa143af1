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
        {.name = "watch", .target = &Arguments::watch, .help = TR("Sample repeatedly and show the growth")},
        {.name = "interval",
         .value = "SECONDS",
         .target = &Arguments::intervalSeconds,
         .help = TR("Time between samples (default: 5)")},
        {.name = "format",
         .value = "FORMAT",
         .target = &Arguments::metricsFormat,
         .help = TR("Print text (default) or prometheus metrics"),
         .choices = {"text", "prometheus"}},
        {.name = "output",
         .value = "FILE",
         .target = &Arguments::reportFile,
         .help = TR("Replace this .prom file atomically with the metrics"),
         .path = true,
         .letter = "o"},
        {.name = "now",
         .value = "T",
         .target = &Arguments::now,
         .help = TR("Reference time (default: the current time if a broker is running, otherwise the "
                    "time of the newest file)")},
    };

    return {.name = "monitor",
            .help = TR("Show disk use by topic and its growth, also as Prometheus metrics"),
            .positionalHelp = kDirHelp,
            .options = joined({own, limit(TR("With --watch, stop after N samples")), config(), release(), source(),
                               threads(), output()})};
}

CommandSpec moveSpec()
{
    const Options own = {
        {.name = "partition",
         .value = "TOPIC-N",
         .target = &Arguments::partitionNames,
         .help = TR("Move this partition instead of balancing; repeatable"),
         .list = true},
        {.name = "drain",
         .value = "DIR",
         .target = &Arguments::drainDir,
         .help = TR("Move all partitions out of this log directory"),
         .path = true},
        {.name = "to",
         .value = "DIR",
         .target = &Arguments::targetDir,
         .help = TR("Move only into this log directory"),
         .path = true},
        {.name = "assignment",
         .value = "FILE",
         .target = &Arguments::assignmentFile,
         .help = TR("Current replicas, from kafka-topics.sh --describe (default: from the metadata log)"),
         .path = true},
        {.name = "output",
         .value = "FILE",
         .target = &Arguments::reportFile,
         .help = TR("Write the reassignment JSON to this new file"),
         .path = true,
         .letter = "o"},
        {.name = "bootstrap-server",
         .value = "ADDRESS",
         .target = &Arguments::bootstrapServer,
         .help = TR("The broker address to use in the printed commands (default: localhost:9092)")},
        {.name = "throttle",
         .value = "BYTES",
         .target = &Arguments::throttleBytes,
         .help = TR("The throttle rate per second to use in the printed commands")},
        {.name = "verify",
         .value = "FILE",
         .target = &Arguments::verifiedPlan,
         .help = TR("Show the progress of this reassignment and verify the moved replicas"),
         .path = true},
    };

    return {.name = "move",
            .help = TR("Plan and verify moving partitions between a broker's disks"),
            .positionalHelp = TR("The log directories of one broker, as in its log.dirs"),
            .options = joined({own, threads(), output()})};
}

CommandSpec adviseSpec()
{
    return {.name = "advise",
            .help = TR("Suggest segment, index, batching and compression settings"),
            .positionalHelp = kDirHelp,
            .options = joined({config(), release(), source(), threads(), output()})};
}

CommandSpec scrubSpec()
{
    const Options own = {{.name = "output",
                          .value = "DIR",
                          .target = &Arguments::outputDir,
                          .help = TR("A new or empty directory for the copy"),
                          .path = true,
                          .letter = "o",
                          .needed = true}};
    return {.name = "scrub",
            .help = TR("Write a copy without keys, values, headers and credentials"),
            .positionalHelp = kPathHelp,
            .single = true,
            .options = joined({own, threads(), output()})};
}

} // namespace app
