// Each function returns the declarations of a few options, which the parser and the help both read. A command picks its
// groups and concatenates them with joined(). So an option such as --now can be in several groups, each with the help
// text that is right for its commands.
//
// An option's `target` is the member of Arguments that gets its value, and `value` the placeholder in the help, which a
// flag lacks. `choices` are the only values allowed, `path` marks a file or directory, and `letter` is the short form.

#include "app/cli/session/option_groups.h"

namespace app::option_groups {

Options joined(std::initializer_list<Options> parts)
{
    Options all;
    for (const Options& part : parts) {
        all.insert(all.end(), part.begin(), part.end());
    }
    return all;
}

Options output()
{
    const Options formats = {
        {.name = "json", .target = &Arguments::json, .help = TR("Print one JSON document")},
        {.name = "jsonl", .target = &Arguments::jsonl, .help = TR("Stream the results as JSON, one object per line")},
        {.name = "color",
         .value = "WHEN",
         .target = &Arguments::color,
         .help = TR("Use colours: auto (on a terminal), always or never"),
         .choices = {"auto", "always", "never"}},
    };
    return joined({language(), formats});
}

Options language()
{
    return {{.name = "lang",
             .value = "LANGUAGE",
             .target = &Arguments::reportLanguage,
             .help = TR("en or zh_CN (default: the locale on a terminal, otherwise en). JSON is always in English"),
             .choices = {"en", "zh_CN"}}};
}

Options threads()
{
    return {{.name = "threads",
             .value = "N",
             .target = &Arguments::threads,
             .help = TR("Use up to N threads (default: one per core)")}};
}

Options payload()
{
    return {{.name = "payload",
             .value = "FORM",
             .target = &Arguments::payload,
             .help = TR("Show keys, values and headers as text, hex or base64 (default: sizes and a hash)"),
             .choices = {"text", "hex", "base64"}}};
}

Options decodedPayload()
{
    Options options = payload();
    options.front().help =
        TR("Show keys, values and headers as text, hex, base64, or decoded by their schema or format "
           "(default: sizes and a hash)");
    options.front().choices.push_back("decoded");
    options.push_back({.name = "schema",
                       .value = "FILE",
                       .target = &Arguments::schemas,
                       .help = TR("An .avsc or .proto file, a JSON Schema, a descriptor set or a registry export to "
                                  "use if _schemas is not available. Repeatable; use key=FILE for keys"),
                       .path = true});
    return options;
}

Options limit(const char* help)
{
    return {{.name = "limit", .value = "N", .target = &Arguments::limit, .help = help, .letter = "n"}};
}

Options range()
{
    return {
        {.name = "from", .value = "O", .target = &Arguments::from, .help = TR("Start at offset O")},
        {.name = "to", .value = "O", .target = &Arguments::to, .help = TR("Stop after offset O")},
    };
}

Options config()
{
    return {{.name = "config",
             .value = "NAME=VALUE",
             .target = &Arguments::config,
             .help = TR("A topic or broker config, by its Kafka name; repeatable")},
            {.name = "config-file",
             .value = "FILE",
             .target = &Arguments::configFiles,
             .help = TR("Read settings from server.properties or saved --describe output; repeatable"),
             .path = true}};
}

Options release()
{
    return {{.name = "release",
             .value = "R",
             .target = &Arguments::release,
             .help = TR("The broker's Kafka version, such as 3.9 or 3.9.1 (default: inferred from the files)")}};
}

Options failOn()
{
    return {{.name = "fail-on",
             .value = "SEVERITY",
             .target = &Arguments::failOn,
             .help = TR("Exit with 1 on findings of this severity or worse (default: degraded)"),
             .choices = {"fatal", "offline", "loss", "wrong", "degraded", "info", "never"}}};
}

Options backup()
{
    return {{.name = "backup",
             .value = "DIR",
             .target = &Arguments::backup,
             .help = TR("Directory for backups and journals (default: $XDG_STATE_HOME/seglens)"),
             .path = true}};
}

Options intoCopy()
{
    return {{.name = "output",
             .value = "DIR",
             .target = &Arguments::outputDir,
             .help = TR("Write the result to a copy and leave PATH unchanged"),
             .path = true,
             .letter = "o"}};
}

Options changing()
{
    return joined(
        {{{.name = "dry-run",
           .target = &Arguments::dryRun,
           .help = TR("Print the plan without changing anything"),
           .letter = "n"},
          {.name = "yes", .target = &Arguments::yes, .help = TR("Do not ask for confirmation"), .letter = "y"},
          {.name = "verbose",
           .target = &Arguments::verbose,
           .help = TR("List every file in the plan, and the preconditions that are met"),
           .letter = "v"}},
         backup()});
}

Options start()
{
    return {{.name = "start",
             .value = "KIND",
             .target = &Arguments::start,
             .help = TR("Assume a clean or unclean shutdown; auto (default) checks for the clean shutdown file"),
             .choices = {"clean", "unclean", "auto"}}};
}

Options source()
{
    return {
        {.name = "source",
         .value = "SOURCE",
         .target = &Arguments::source,
         .help = TR(
             "Why there is no clean shutdown file: live-copy (the files were copied from a running broker) or crashed"),
         .choices = {"live-copy", "crashed"}}};
}

Options brokerStart()
{
    const Options own = {
        {.name = "topic-ids",
         .value = "FILE",
         .target = &Arguments::topicIds,
         .help = TR("The cluster's topics, one name and topic ID per line (default: read from the "
                    "metadata log; if there is no metadata log, any id is accepted)"),
         .path = true},
        {.name = "log-dir",
         .value = "DIR",
         .target = &Arguments::logDirs,
         .help = TR("Another log directory of the same broker; repeatable"),
         .path = true},
    };
    return joined({start(), own});
}

Options fileNow()
{
    return {{.name = "now",
             .value = "T",
             .target = &Arguments::now,
             .help = TR("Reference time for ages (default: the time of the newest file)")}};
}

Options judging()
{
    return {
        {.name = "depth",
         .value = "DEPTH",
         .target = &Arguments::depth,
         .help =
             TR("How much to read: glance (no log scan), walk (batch headers and checksums) or decode (every record, "
                "the default)"),
         .choices = {"glance", "walk", "decode"}},
        {.name = "now",
         .value = "T",
         .target = &Arguments::now,
         .help =
             TR("Reference time for ages (default: the latest time in the files, or now if the broker is running)")},
    };
}

Options startupTime()
{
    return {{.name = "now",
             .value = "T",
             .target = &Arguments::now,
             .help = TR(
                 "The time of the startup, which decides whether producers have expired (default: the current time)")}};
}

} // namespace app::option_groups
