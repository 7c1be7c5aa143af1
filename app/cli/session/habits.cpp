#include "app/cli/session/habits.h"

#include "core/base/text.h"

namespace app {

namespace {

// No word leads to a command that removes records: kafka-delete-records cuts the start of a log, and truncate its end.
constexpr CommandHabit kCommandHabits[] = {
    {"kcat kafkacat", "records"},
    {"consume console-consumer avro-console-consumer consumer", "records", "", "--topic"},
    {"cat read print show view less more get fetch messages msgs log logs keys values headers decode query", "records",
     "", "--topic"},
    {"head first peek sample", "records", "--limit 10", "--topic"},
    {"tail last latest", "records", "--last 10", "--topic"},
    {"count wc", "records", "--count", "--topic"},
    {"grep egrep rg search filter", "records", "", "--filter"},
    {"export extract csv", "records", "--csv", "--topic"},
    {"json jsonl", "records", "--jsonl", "--topic"},
    {"tombstones", "records", "--filter tombstone", "--topic"},
    {"aborted", "records", "--filter aborted", "--topic"},
    {"timeline", "records", "--order time", "--topic"},
    {"table dedup uniq distinct", "records", "--latest-per-key", "--topic"},
    {"schemas", "records", "--topic _schemas"},
    {"metadata metadata-shell", "records", "--topic __cluster_metadata"},
    {"dump-log dumplog dump-log-segments DumpLogSegments", "dump"},
    {"hexdump hex xxd od", "fields"},
    {"lookup locate seek", "find"},
    {"watch", "follow", "", "--topic"},
    {"indexes indices offset-index", "index", "", "", ".index"},
    {"timeindex time-index", "index", "", "", ".timeindex"},
    {"txnindex txn-index", "index", "", "", ".txnindex"},
    {"snapshots", "index", "", "", ".snapshot"},
    {"epochs leader-epochs leader-epoch-checkpoint checkpoints", "index", "", "", "leader-epoch-checkpoint"},

    {"ls list describe inspect tree summary topics topic partitions partition segments segment", "info", "", "--topic"},
    {"du df size sizes usage disk-usage log-dirs logdirs top storage brokers cluster", "info"},
    {"offsets offset get-offsets GetOffsetShell watermarks hw hwm", "info", "--verbose", "--topic"},
    {"consumer-groups consumer-group consumer-offsets consumers group lag share-groups", "groups", "", "--group"},
    {"transactions transaction find-hanging", "txns"},
    {"describe-producers", "producers"},
    {"configs config settings compaction", "retention", "", "--topic"},
    {"analyze analyse histogram largest biggest rates throughput", "stats"},
    {"metrics prometheus exporter", "monitor"},
    {"reassign-partitions reassign rebalance balance", "move"},

    {"fsck diagnose doctor verify validate scan health status lint test crc gaps verify-index check-index "
     "corrupt corruption errors problems metadata-quorum quorum replica-verification",
     "check"},
    {"html pdf", "report"},
    {"simulate predict", "preview"},
    {"diff cmp", "compare"},
    {"fix restore heal", "repair"},
    {"rebuild-index rebuild-indexes rebuild-indices reindex fix-index repair-index", "rebuild"},
    {"rollback revert", "undo"},
    {"anonymize anonymise redact mask", "scrub"},
    {"lesson lessons tutorial", "lab"},
    {"manual man docs doc why", "explain"},

    {"produce console-producer delete-records compact acls leader-election", kNeedsCluster},
};

constexpr const char* kPrintReport = TR("%1 For a PDF, print the HTML report from a browser.");

constexpr OptionHabit kOptionHabits[] = {
    // Unix. "-5" arrives as "-n 5".
    {"tail", "-n --lines", "+<n>", "--from {}"},
    {"tail", "-n --lines --limit", "<n>", "--last {}"},
    {"follow", "-n --lines", "<n>", ""},
    {"follow", "-f -F --follow --watch", "", ""},
    {"grep", "-c", "", "--count"},
    {"grep", "-e", "<any>", "--filter {}"},
    {"grep", "-E -P", "<any>", "--filter re:{}"},
    {"grep", "-i -r -R -a -n -F --ignore-case", "", ""},
    {"count", "-l", "", ""},
    {"ls du", "-l -a -h -s -t -S -R --human-readable", "", ""},
    {"hexdump", "-C", "", ""},
    {"fields", "-s --position --pos", "<n>", "--at {}"},
    {"compare", "-u -r -q", "", ""},
    {"info stats", "--sort --sort-by --order-by", "size", ""},

    // A report's format is the end of its file's name.
    {"report", "-f --format", "html", "--output report.html"},
    {"report", "-f --format", "json", "--output report.json"},
    {"report", "-f --format", "md markdown text txt", "--output -"},
    {"report", "-f --format", "pdf doc docx", "--output report.html", kPrintReport},
    {"report", "--pdf", "", "--output report.html", kPrintReport},
    {"report", "--html", "", "--output report.html"},
    {"report", "--md --markdown", "", "--output -"},

    // The connection, and what is the default here.
    {"", "-b --bootstrap-server --bootstrap-controller --broker-list --brokers --zookeeper", "<any>", ""},
    {"", "--command-config --consumer.config --timeout-ms --timeout --broker-id", "<any>", ""},
    {"", "--describe --list --all --all-groups --all-topics --recursive --no-pager --summary", "", ""},
    {"records", "-C -e -q -u -Z -O -v --verbose --quiet --exit --from-beginning --skip-message-on-error", "", ""},
    {"", "-P --create --alter --delete --reset-offsets --delete-offsets --execute", "", kNeedsCluster},

    // Which files.
    {"", "--files --file --dir --path --log-dir --log-dirs --data-dir --snapshot", "<any>", "{}"},
    {"groups txns", "-t --topic -p --partition", "<any>", ""},
    {"", "-t --topic --topics --topic-list --topic-partitions --entity-name --include --whitelist", "<any>",
     "--topic {}"},
    {"", "-p --partition --partitions", "<n>", "--partition {}"},
    {"check", "--partition", "<n>", "--partition {}"},
    {"", "--entity-type", "topics", ""},

    // Where to start and to stop.
    {"records", "-o --offset --from", "beginning earliest start oldest stored", ""},
    {"records", "-o --offset --from", "end latest newest", "--last 10"},
    {"records", "--to", "end latest", ""},
    {"records", "-o --offset", "-<n>", "--last {}"},
    {"records", "-o", "s@<n>", "--since {}"},
    {"records", "-o", "e@<n>", "--until {}"},
    {"records", "-Q", "", "--limit 1"},
    {"consume", "--offset", "<n>", "--from {}"},
    {"records", "--from --start", "<time>", "--since {}"},
    {"records", "--to --end", "<time>", "--until {}"},
    {"records", "--last", "<time>", "--since {}"},
    {"follow", "--from-beginning", "", "--from 0"},
    {"", "-o --start --start-offset --from-offset --min-offset", "<n>", "--from {}"},
    {"", "--end --end-offset --to-offset --max-offset --until-offset", "<n>", "--to {}"},
    {"", "--after --start-time --from-time --from-timestamp --from-datetime", "<any>", "--since {}"},
    {"", "--before --end-time --to-time --to-timestamp --to-datetime", "<any>", "--until {}"},
    {"info", "--time", "-1 -2 latest earliest", ""},
    {"records", "--time --at --at-time --ts", "<clock>", "--filter time = {}"},
    {"records", "--date --day --on", "<date>", "--filter time = {} 00:00..23:59"},
    {"records", "--offset --offsets --range", "<range>", "--filter offset = {}"},
    {"", "--time --at-time --ts", "<any>", "--timestamp {}"},
    {"", "-c -m --max-messages --max-records --max-count --max --num --head --first --lines --top", "<n>",
     "--limit {}"},
    {"", "--tail", "<n>", "--last {}"},
    {"", "--tail --reverse --latest --from-end", "", "--last 10"},
    {"", "-c", "", "--count"},

    // Which records.
    {"", "-k", "<any>", "--key {}"},
    {"", "--grep --search --contains --match --where --query --text --value --value-contains", "<any>", "--filter {}"},
    {"", "--regex --regexp --pattern", "<any>", "--filter re:{}"},
    {"", "-H --header", "<any>", "--filter header:{}"},
    {"", "--key-regex --key-pattern", "<any>", "--filter key matches \"{}\""},
    {"", "--key-prefix", "<any>", "--filter key = {}*"},
    {"records", "--epoch --leader-epoch", "<n>", "--filter epoch = {}"},
    {"records", "--corrupt --damaged", "", "--filter corrupt"},
    {"", "--unique --distinct --dedup --compact --compacted --latest-by-key --last-per-key", "", "--latest-per-key"},
    {"records", "--sort --sort-by --order --order-by", "time timestamp ts date", "--order time"},
    {"", "--by-time --merge --chronological", "", "--order time"},
    {"", "--tombstones", "", "--filter value-size = -1"},
    {"", "--aborted", "", "--filter aborted"},
    {"", "--producer-id --pid", "<n>", "--producer {}"},
    {"", "--committed", "", "--read-committed"},
    {"", "--isolation-level --isolation", "read_committed", "--read-committed"},
    {"", "--isolation-level --isolation", "read_uncommitted", ""},
    {"", "-X --consumer-property --command-property", "isolation.level=read_committed", "--read-committed"},
    {"", "-X --consumer-property --command-property", "<any>", ""},

    // How they are printed. A suggested `records` shows keys, values, headers, offsets and times anyway.
    {"records", "-J", "", "--jsonl"},
    {"", "-J -j --pretty", "", "--json"},
    {"", "-o -f --output --format", "json", "--json"},
    {"", "-o -f --output --format", "jsonl ndjson", "--jsonl"},
    {"", "-o -f --output --format", "csv", "--csv"},
    {"", "-o -f --output --format", "text table wide", ""},
    {"", "-o --output --out --output-file", "<file>", "> {}"},
    {"", "--hex -x", "", "--payload hex"},
    {"", "--format --encoding", "hex", "--payload hex"},
    {"", "--format", "yaml xml tsv", "--json"},
    {"", "--utc", "", ""},
    {"", "--base64", "", "--payload base64"},
    {"", "--no-color --no-colour", "", "--color never"},
    {"records find", "--payload", "json avro protobuf msgpack cbor bson string utf8", "--payload decoded"},
    {"find", "--payload", "raw", "--payload decoded",
     TR("%1 To get one value as it is stored, use seglens records with --payload raw.")},
    {"records", "-f --format", "<format>", "",
     TR("%1 There is no format string: to choose fields, add --csv, or --jsonl and use jq.")},
    {"records",
     "-K -D -s -r --property --formatter-property --formatter --key-deserializer --value-deserializer "
     "--key-decoder-class --value-decoder-class --schema-registry --schema-registry-url",
     "<any>", ""},
    {"records",
     "--print-data-log --deep-iteration --skip-record-metadata --offsets-decoder --transaction-log-decoder "
     "--cluster-metadata-decoder --share-group-state-decoder --remote-log-metadata-decoder",
     "", ""},
    {"records",
     "--keys --values --headers --print-key --print-keys --print-value --print-headers --print-timestamp --keys-only "
     "--values-only --value-only --show-values --decode --raw --avro",
     "", ""},
    {"consume", "--group", "<any>", ""},

    // The other commands.
    {"info", "-L --topics --partitions --segments --offsets --size --sizes --human", "", ""},
    {"groups", "-g -G", "<any>", "--group {}"},
    {"groups", "--offsets --members --state --lag --verbose", "", ""},
    {"stats", "--largest --biggest", "<n>", "--limit {}"},
    {"stats", "--largest --biggest --keys --top-keys --by-key --compression --histogram", "", ""},
    {"txns", "--open --hanging", "", ""},
    {"check", "--deep --deep-iteration --full", "", ""},
    {"check", "--quick --fast", "", "--depth glance"},
    {"check",
     "-q --quiet -r --crc --verify --check --index-sanity-check --verify-index-only --status "
     "--under-replicated-partitions --unavailable-partitions",
     "", ""},
    {"repair", "--fix --repair", "", "--dry-run"},
    {"repair rebuild", "-f --force --all", "", ""},
    {"rebuild", "--index --indexes", "", ""},
    {"truncate", "--offset --to", "<n>", "--to-offset {}"},
    {"repair rebuild recover clean truncate", "--simulate --preview --plan", "", "--dry-run"},
    {"", "--add-config --override --set --setting", "<any>", "--config {}"},
    {"", "--retention", "<n>", "--config retention.ms={}"},
    {"", "--kafka-version --broker-version --kafka", "<any>", "--release {}"},
    {"check report", "--server-log --log --logs", "<any>", "{}"},
};

} // namespace

std::span<const CommandHabit> commandHabits()
{
    return kCommandHabits;
}

std::span<const OptionHabit> optionHabits()
{
    return kOptionHabits;
}

} // namespace app
