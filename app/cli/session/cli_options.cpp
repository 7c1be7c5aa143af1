#include "app/cli/session/cli_options.h"

#include <algorithm>

#include "app/cli/session/operate_options.h"
#include "app/cli/session/option_groups.h"

namespace app {

namespace {

using namespace option_groups;

CommandSpec infoSpec()
{
    const Options own = {{.name = "verbose",
                          .target = &Arguments::verbose,
                          .help = CORE_TEXT("core", "List every partition of a log directory, however many there are"),
                          .letter = "v"}};
    return {.name = "info",
            .help = CORE_TEXT("core", "Show what fills a log directory, or a partition's segments and offsets"),
            .positionalHelp = kPathHelp,
            .options = joined({own, output()})};
}

CommandSpec batchesSpec()
{
    return {.name = "batches",
            .help = CORE_TEXT("core", "List record batches with their headers, and any corrupt ranges"),
            .positionalHelp = kPathHelp,
            .options = joined({range(), limit(CORE_TEXT("core", "Print at most N rows")), output(), threads()})};
}

Options deletedRecords()
{
    return {{.name = "include-deleted",
             .target = &Arguments::includeDeleted,
             .help = CORE_TEXT("core", "Also the deleted records that are still on disk, below the log start offset")}};
}

Options searching()
{
    return {
        {.name = "key",
         .value = "TEXT",
         .target = &Arguments::key,
         .help = CORE_TEXT("core", "Records with this key, also as a binary number; in internal topics, the records of "
                                   "a group, member, topic or "
                                   "transactional id")},
        {.name = "bytes",
         .value = "HEX",
         .target = &Arguments::bytes,
         .help = CORE_TEXT("core", "Records whose key, value or headers contain these bytes")},
        {.name = "producer",
         .value = "ID",
         .target = &Arguments::producer,
         .help = CORE_TEXT("core", "Batches of this producer id")},
        {"filter", "EXPR", &Arguments::filter,
         CORE_TEXT("core", "Records that match a filter, such as 'value contains refund and lz4'")},
        {.name = "read-committed",
         .target = &Arguments::readCommitted,
         .help = CORE_TEXT("core", "Only the records that a read_committed consumer receives")},
    };
}

CommandSpec recordsSpec()
{
    const Options own = {
        {"offset", "O", &Arguments::offset, CORE_TEXT("core", "Only the record with offset O")},
        {"timestamp", "T", &Arguments::timestamp,
         CORE_TEXT("core", "Start at the first record at or after T: ms since 1970, or ISO 8601")},
        {"last", "N", &Arguments::last, CORE_TEXT("core", "Only the last N records of each partition, or of all with --order time")},
        {"since", "T", &Arguments::since,
         CORE_TEXT("core", "Only records with a timestamp at or after T, which can also be an age such as -2h")},
        {"until", "T", &Arguments::until, CORE_TEXT("core", "Only records with a timestamp at or before T")},
        {"now", "T", &Arguments::now, CORE_TEXT("core", "Reference time for ages (default: the current time)")},
        {.name = "topic",
         .value = "NAME",
         .target = &Arguments::topics,
         .help = CORE_TEXT("core", "Only this topic; repeatable"),
         .list = true},
        {.name = "partition",
         .value = "N",
         .target = &Arguments::partitionNames,
         .help = CORE_TEXT("core", "Only this partition, as a number or as TOPIC-N; repeatable"),
         .list = true},
        {.name = "order",
         .value = "ORDER",
         .target = &Arguments::order,
         .help = CORE_TEXT("core", "offset (default) lists one partition after the other, and time merges them"),
         .choices = {"offset", "time"}},
        {.name = "latest-per-key",
         .target = &Arguments::latestPerKey,
         .help = CORE_TEXT("core", "Only the latest committed record of each key; with --until, as of that time")},
        {.name = "count", .target = &Arguments::count, .help = CORE_TEXT("core", "Print only the number of records")},
        {.name = "csv",
         .target = &Arguments::csv,
         .help = CORE_TEXT("core", "Print CSV, including keys, values and headers")},
    };
    Options payloads = decodedPayload();
    payloads.front().choices.push_back("raw");
    payloads.front().help = CORE_TEXT("core", "Show keys, values and headers as text, hex, base64 or decoded (default: "
                                              "sizes and a hash); raw writes only the value of one record, as stored");
    return {.name = "records",
            .help = CORE_TEXT("core", "List records: all, or by offset, time, key, content or producer"),
            .positionalHelp = kPathHelp,
            .options = joined({range(), own, searching(), deletedRecords(), limit(CORE_TEXT("core", "Print at most N rows")),
                               payloads, output(), threads()})};
}

CommandSpec indexSpec()
{
    return {.name = "index",
            .help = CORE_TEXT("core", "List the entries of an index file, snapshot, checkpoint or other small file"),
            .positional = "FILE",
            .positionalHelp =
                CORE_TEXT("core", "An index file, a producer snapshot, a checkpoint or another small file"),
            .single = true,
            .options = joined({limit(CORE_TEXT("core", "Print at most N entries")), output()})};
}

CommandSpec fieldsSpec()
{
    const Options own = {
        {.name = "at",
         .value = "POS",
         .target = &Arguments::at,
         .help = CORE_TEXT("core", "Only the batch or entry that contains position POS")},
        {.name = "record",
         .value = "N",
         .target = &Arguments::record,
         .help = CORE_TEXT("core", "Only record N (from 0) of that batch")},
        {.name = "decompressed",
         .target = &Arguments::decompressed,
         .help = CORE_TEXT("core", "Show the decompressed batch; positions are relative to the decompressed data")},
    };
    return {.name = "fields",
            .help = CORE_TEXT("core", "Decode a file field by field, with positions and raw bytes"),
            .positional = "FILE",
            .positionalHelp = CORE_TEXT("core", "A file from a partition directory or log directory"),
            .single = true,
            .options = joined({own, limit(CORE_TEXT("core", "Show at most N batches, entries or records")),
                               decodedPayload(), output()})};
}

CommandSpec findSpec()
{
    const Options own = {
        {.name = "offset",
         .value = "O",
         .target = &Arguments::offset,
         .help = CORE_TEXT("core", "The record with offset O, or the first after it")},
        {.name = "timestamp",
         .value = "T",
         .target = &Arguments::timestamp,
         .help = CORE_TEXT("core",
                           "The first record at or after T: ms since 1970, or ISO 8601 such as 2023-11-14T22:13:20Z")},
        {.name = "explain",
         .target = &Arguments::explain,
         .help = CORE_TEXT("core", "Show each step of the broker's offset or timestamp lookup")},
    };
    return {.name = "find",
            .help = CORE_TEXT("core", "Show where a record is stored, and how the broker looks it up"),
            .positionalHelp = kPathHelp,
            .options = joined({own, searching(), deletedRecords(), limit(CORE_TEXT("core", "List up to N matches, not just the first")),
                               decodedPayload(), release(), output(), threads()})};
}

CommandSpec followSpec()
{
    const Options own = {
        {"from", "O", &Arguments::from, CORE_TEXT("core", "Start at offset O (default: the log end offset)")}};
    return {.name = "follow",
            .help = CORE_TEXT("core", "Print new batches, rolls and truncations as they happen"),
            .positionalHelp = CORE_TEXT("core", "A partition directory"),
            .options = joined({own, limit(CORE_TEXT("core", "Exit after N batches")), output()})};
}

CommandSpec statsSpec()
{
    return {.name = "stats",
            .help = CORE_TEXT("core", "Read all records, and show their counts, sizes, rates, keys and compression"),
            .positionalHelp = kPathHelp,
            .options = joined(
                {config(), deletedRecords(), limit(CORE_TEXT("core", "List the N largest batches and records (default: 5, at most 100)")),
                 output(), threads()})};
}

CommandSpec explainSpec()
{
    return {.name = "explain",
            .help = CORE_TEXT("core", "Explain a log message, finding, file, field, setting or term"),
            .positional = "WHAT PATH",
            .positionalHelp =
                CORE_TEXT("core", "A name, a quoted log line, log files, or - for standard input, optionally followed "
                                  "by the directory to check (default: show the manual's contents)"),
            .positionalNeeded = false,
            .options = joined({fileNow(), release(), source(), config(), output(), threads()})};
}

CommandSpec labSpec()
{
    const Options own = {
        {.name = "output",
         .value = "DIR",
         .target = &Arguments::outputDir,
         .help = CORE_TEXT("core", "Write the resulting log directory to DIR, which must be new or empty"),
         .path = true,
         .letter = "o"},
        {.name = "copy",
         .value = "PARTITION",
         .target = &Arguments::copyOf,
         .help = CORE_TEXT("core", "Begin with a stopped broker and a copy of this partition"),
         .path = true},
        {.name = "handout",
         .value = "HTML",
         .target = &Arguments::handout,
         .help = CORE_TEXT("core", "Write the lesson with its diagrams to this .html file"),
         .path = true},
        {.name = "no-answers",
         .target = &Arguments::noAnswers,
         .help = CORE_TEXT("core", "Leave the answers out of the handout")},
        {.name = "speaker-notes",
         .target = &Arguments::speakerNotes,
         .help = CORE_TEXT("core", "Add the speaker notes to the handout")},
        {"exercise", "N", &Arguments::exercise,
         CORE_TEXT("core", "With --output, write a partition with one fault; N selects the fault")},
        {.name = "answer", .target = &Arguments::answer, .help = CORE_TEXT("core", "Show the answer to that exercise")},
    };
    return {
        .name = "lab",
        .help = CORE_TEXT("core", "Run a lesson, an exercise or a script on a small broker in memory"),
        .positional = "FILE",
        .positionalHelp = CORE_TEXT(
            "core",
            "A script or lesson file, the number of a built-in lesson (1 to 14), or 'list' (default: standard input)"),
        .positionalNeeded = false,
        .options = joined({own, output()})};
}

CommandSpec producersSpec()
{
    return {.name = "producers",
            .help = CORE_TEXT("core", "List producer ids with their offsets, ages and batch formats"),
            .positionalHelp = kPathHelp,
            .options = joined(
                {fileNow(), limit(CORE_TEXT("core", "List at most N producers per partition")), output(), threads()})};
}

CommandSpec groupsSpec()
{
    const Options own = {
        {"group", "ID", &Arguments::key, CORE_TEXT("core", "List only this group")},
        {"offset", "O", &Arguments::offset, CORE_TEXT("core", "Show the state as of offset O of __consumer_offsets")},
        {"timestamp", "T", &Arguments::timestamp, CORE_TEXT("core", "Show the state as of time T")},
    };
    return {.name = "groups",
            .help = CORE_TEXT("core", "List consumer and share groups with their offsets, lag and state"),
            .positionalHelp = kPathHelp,
            .options = joined({own, fileNow(), output()})};
}

CommandSpec txnsSpec()
{
    return {.name = "txns",
            .help = CORE_TEXT(
                "core", "List open transactions, who is waiting for them, and whether the coordinator will end them"),
            .positionalHelp = kPathHelp,
            .options = joined({fileNow(), release(), source(), config(), output(), threads()})};
}

CommandSpec retentionSpec()
{
    return {.name = "retention",
            .help = CORE_TEXT("core", "Show which segments retention deletes and when, and why each was rolled"),
            .positionalHelp =
                CORE_TEXT("core", "A log directory, a partition directory, an archive, or - for a tar stream"),
            .options = joined({fileNow(), release(), source(), config(), output(), threads()})};
}

CommandSpec compareSpec()
{
    return {.name = "compare",
            .help = CORE_TEXT("core", "Compare two replicas and show where they diverge"),
            .positional = "A B",
            .positionalHelp =
                CORE_TEXT("core", "Two partition directories, two log files, or two other files of the same type"),
            .options = joined(
                {limit(CORE_TEXT("core", "For files other than logs, list at most N differing entries (default: 20)")),
                 output(), threads()})};
}

CommandSpec dumpSpec()
{
    const Options own = {
        {.name = "files",
         .value = "A,B",
         .target = &Arguments::files,
         .help = CORE_TEXT("core", "Comma-separated files to dump"),
         .path = true,
         .list = true},
        {.name = "print-data-log",
         .target = &Arguments::printDataLog,
         .help = CORE_TEXT("core", "Also print keys and values")},
        {.name = "deep-iteration",
         .target = &Arguments::deepIteration,
         .help = CORE_TEXT("core", "Print a line for each record")},
        {.name = "skip-record-metadata",
         .target = &Arguments::skipRecordMetadata,
         .help = CORE_TEXT("core", "Print only keys and values, and skip control records")},
        {.name = "index-sanity-check",
         .target = &Arguments::indexSanityCheck,
         .help = CORE_TEXT("core", "Only run the broker's index sanity check")},
        {.name = "verify-index-only",
         .target = &Arguments::verifyIndexOnly,
         .help = CORE_TEXT("core", "Verify an index against its log without printing its entries")},
        {.name = "max-bytes",
         .value = "N",
         .target = &Arguments::maxBytes,
         .help = CORE_TEXT("core", "Skip batches that end beyond position N")},
        {.name = "max-message-size",
         .value = "N",
         .target = &Arguments::maxMessageSize,
         .help = CORE_TEXT("core", "Largest batch to read when verifying an offset index")},
        {.name = "key-decoder-class",
         .value = "CLASS",
         .target = &Arguments::keyDecoder,
         .help = CORE_TEXT("core", "Key decoder: Kafka's StringDecoder, IntegerDecoder or LongDecoder")},
        {.name = "value-decoder-class",
         .value = "CLASS",
         .target = &Arguments::valueDecoder,
         .help = CORE_TEXT("core", "Value decoder: Kafka's StringDecoder, IntegerDecoder or LongDecoder")},
        {.name = "offsets-decoder",
         .target = &Arguments::offsetsDecoder,
         .help = CORE_TEXT("core", "Decode records of __consumer_offsets")},
        {.name = "transaction-log-decoder",
         .target = &Arguments::transactionLogDecoder,
         .help = CORE_TEXT("core", "Decode records of __transaction_state")},
        {.name = "cluster-metadata-decoder",
         .target = &Arguments::clusterMetadataDecoder,
         .help = CORE_TEXT("core", "Decode records of __cluster_metadata and of KRaft snapshots")},
        {.name = "share-group-state-decoder",
         .target = &Arguments::shareGroupStateDecoder,
         .help = CORE_TEXT("core", "Decode records of __share_group_state")},
        {.name = "remote-log-metadata-decoder",
         .target = &Arguments::remoteLogMetadataDecoder,
         .help = CORE_TEXT("core", "Decode records of __remote_log_metadata")},
    };
    return {.name = "dump",
            .help = CORE_TEXT("core", "Dump files like kafka-dump-log, continuing past corrupt data"),
            .positional = "FILE",
            .positionalHelp = CORE_TEXT("core", "Files to dump"),
            .positionalNeeded = false,
            .options = joined({own, language(), threads()})};
}

Options adopting(const char* help)
{
    return {{.name = "adopt", .value = "OLD", .target = &Arguments::adopt, .help = help, .path = true}};
}

CommandSpec checkSpec()
{
    const Options own = {
        {.name = "verbose",
         .target = &Arguments::verbose,
         .help = CORE_TEXT("core", "List every finding, including normal states"),
         .letter = "v"},
        {.name = "only",
         .value = "IDS",
         .target = &Arguments::only,
         .help = CORE_TEXT("core", "Only these finding ids, comma-separated"),
         .list = true},
        {.name = "partition",
         .value = "TOPIC-N",
         .target = &Arguments::partitionNames,
         .help = CORE_TEXT("core", "Only this partition, on every broker; repeatable")},
        {.name = "replica",
         .value = "PATH",
         .target = &Arguments::replicas,
         .help = CORE_TEXT("core", "Compare with this copy from another broker, which is only read; repeatable"),
         .path = true},
        {.name = "also-read",
         .value = "TOPIC-N",
         .target = &Arguments::alsoRead,
         .help = CORE_TEXT("core",
                           "With --jsonl --depth glance, still read this partition of a stopped broker; repeatable")},
    };
    return {.name = "check",
            .help = CORE_TEXT("core", "Find what is wrong and list the steps that fix it"),
            .positionalHelp = CORE_TEXT(
                "core", "Log directories, partitions, files or archives, or - for a tar stream; also server.log, "
                        "server.properties and the output of kafka-topics.sh --describe"),
            .options = joined(
                {judging(), own,
                 adopting(CORE_TEXT(
                     "core", "Show how PATH can adopt these log directories from a cluster that lost its metadata")),
                 failOn(), limit(CORE_TEXT("core", "List at most N findings")), backup(), release(), source(), config(),
                 output(), threads()})};
}

CommandSpec previewSpec()
{
    const Options own = {
        {.name = "what-if",
         .value = "CHANGE",
         .target = &Arguments::whatIf,
         .help = CORE_TEXT("core", "Assume a change first: delete-indexes (all .index and .timeindex files)"),
         .choices = {"delete-indexes"}},
        {.name = "repaired",
         .value = "TOPIC-N",
         .target = &Arguments::alsoRead,
         .help =
             CORE_TEXT("core", "Read this partition in full, and allow no start while it lacks records; repeatable")},
        {.name = "verbose",
         .target = &Arguments::verbose,
         .help = CORE_TEXT("core", "Also show routine actions, settings and the oldest Kafka version that can start"),
         .letter = "v"}};
    return {.name = "preview",
            .help = CORE_TEXT("core", "Predict what the broker will do to the files at its next startup"),
            .positionalHelp = kDirHelp,
            .options = joined({brokerStart(), own, startupTime(), failOn(), backup(), release(), source(), config(),
                               output(), threads()})};
}

CommandSpec reportSpec()
{
    const Options own = {
        {.name = "output",
         .value = "FILE",
         .target = &Arguments::reportFile,
         .help = CORE_TEXT(
             "core",
             "Write to FILE, whose name ends in .html, .md or .json (required without --from); - prints Markdown"),
         .path = true,
         .letter = "o"},
        {.name = "from",
         .target = &Arguments::fromResults,
         .help = CORE_TEXT("core", "Report on a cluster: each PATH is the output of check --jsonl on one host")},
        {.name = "length",
         .value = "LENGTH",
         .target = &Arguments::reportLength,
         .help = CORE_TEXT("core", "short (for a ticket comment), standard (default) or full (no limits)"),
         .choices = {"short", "standard", "full"}},
        {.name = "ticket",
         .value = "ID",
         .target = &Arguments::ticket,
         .help = CORE_TEXT("core", "Ticket number to show in the report")},
        {.name = "note",
         .value = "TEXT",
         .target = &Arguments::note,
         .help = CORE_TEXT("core", "Note to show below the verdict")},
        {.name = "local-paths",
         .target = &Arguments::localPaths,
         .help = CORE_TEXT("core", "Show the files' local paths, including in commands")},
    };
    return {.name = "report",
            .help = CORE_TEXT("core", "Write a report to forward: what happened, what to do, and the evidence"),
            .positionalHelp = kPathHelp,
            .options = joined(
                {own, judging(), start(), payload(), backup(), release(), source(), config(), output(), threads()})};
}

CommandSpec rebuildSpec()
{
    const Options own = {
        {.name = "segment",
         .value = "BASE",
         .target = &Arguments::segments,
         .help = CORE_TEXT("core", "Only the segment with this base offset; repeatable")},
        {.name = "only",
         .value = "KINDS",
         .target = &Arguments::only,
         .help = CORE_TEXT(
             "core", "Comma-separated file types: index, timeindex, txnindex, snapshot (default: index,timeindex)"),
         .choices = {"index", "timeindex", "txnindex", "snapshot"},
         .list = true},
    };
    return {.name = "rebuild",
            .help = CORE_TEXT("core", "Rebuild only the index files, whether or not they are corrupt"),
            .positionalHelp = kDiskPathHelp,
            .single = true,
            .options = joined({own, intoCopy(), release(), source(), config(), changing(), output(), threads()})};
}

CommandSpec recoverSpec()
{
    return {.name = "recover",
            .help = CORE_TEXT("core", "Run the broker's log recovery now; this can discard records"),
            .positionalHelp = kDirHelp,
            .single = true,
            .options = joined({brokerStart(), startupTime(), intoCopy(), release(), source(), config(), changing(),
                               output(), threads()})};
}

CommandSpec repairSpec()
{
    const Options own = {
        {.name = "finding",
         .value = "ID",
         .target = &Arguments::findings,
         .help = CORE_TEXT("core", "Only findings with this id; repeatable")},
        {.name = "partition",
         .value = "TOPIC-N",
         .target = &Arguments::partitionNames,
         .help = CORE_TEXT("core", "Only this partition, on every broker; repeatable")},
        {.name = "replica",
         .value = "PATH",
         .target = &Arguments::replicas,
         .help = CORE_TEXT(
             "core",
             "Restore batches from this copy of another replica: a directory, an archive or a segment; repeatable"),
         .path = true},
        {.name = "as-peers",
         .target = &Arguments::asPeers,
         .help = CORE_TEXT("core", "Compare the copies of --replica as check does, and also make the other repairs")},
        {.name = "accept-loss",
         .target = &Arguments::acceptLoss,
         .help = CORE_TEXT("core", "Also accept the loss of records that are not intact in any given replica; use this "
                                   "if no other replica has them either")},
        {.name = "only-offsets",
         .value = "FROM-TO",
         .target = &Arguments::onlyOffsets,
         .help = CORE_TEXT("core", "With --accept-loss, refuse to lose anything but these offsets; for several "
                                   "partitions, use PARTITION:FROM-TO; repeatable")},
        {.name = "lossless",
         .target = &Arguments::lossless,
         .help = CORE_TEXT("core", "Only automatic repairs that lose no intact batch; a destroyed log end is removed")},
        {.name = "restore-bits",
         .target = &Arguments::restoreBits,
         .help = CORE_TEXT("core", "Use the CRC to correct single flipped bits")},
        {.name = "downgrade",
         .target = &Arguments::downgrade,
         .help = CORE_TEXT("core", "Adapt meta.properties to an older --release")},
        {.name = "topic-id",
         .value = "ID",
         .target = &Arguments::topicId,
         .help = CORE_TEXT("core", "The topic ID for a partition.metadata that is missing or corrupt")},
        {.name = "depth",
         .value = "DEPTH",
         .target = &Arguments::depth,
         .help = CORE_TEXT(
             "core", "How much to read when checking: glance, walk or decode. A walk decodes only the segments that change or that --only-offsets names. Default: walk if other options limit the repair, else decode"),
         .choices = {"glance", "walk", "decode"}},
    };
    return {
        .name = "repair",
        .help = CORE_TEXT("core", "Repair the problems found by check"),
        .positionalHelp = CORE_TEXT(
            "core", "The same paths as for check: log directories or partition directories, server logs and settings"),
        .options = joined({own, start(), intoCopy(), release(), source(), config(), changing(), output(), threads()})};
}

CommandSpec salvageSpec()
{
    const Options own = {
        {.name = "records",
         .target = &Arguments::brokenRecords,
         .help = CORE_TEXT("core", "Also keep decodable records from batches with a checksum mismatch")},
        {.name = "keep-corrupt",
         .target = &Arguments::lossless,
         .help = CORE_TEXT("core", "Leave out only what the disk fails to read, and repair nothing")},
    };
    return {.name = "salvage",
            .help = CORE_TEXT("core", "Copy the valid batches of a corrupt log to another directory"),
            .positionalHelp = kDirHelp,
            .single = true,
            .options = joined({own, intoCopy(), release(), source(), config(), changing(), output(), threads()})};
}

CommandSpec truncateSpec()
{
    const Options own = {
        {.name = "to-offset",
         .value = "O",
         .target = &Arguments::toOffset,
         .help = CORE_TEXT(
             "core", "Remove all records at or after offset O, including the whole batch that contains that offset")},
    };
    return {.name = "truncate",
            .help = CORE_TEXT("core", "Truncate a log to an offset, as a follower does"),
            .positional = "PATH",
            .positionalHelp = CORE_TEXT("core", "A partition directory"),
            .single = true,
            .options = joined({own, intoCopy(), release(), source(), config(), changing(), output(), threads()})};
}

CommandSpec cleanSpec()
{
    return {.name = "clean",
            .help = CORE_TEXT("core", "Remove leftover files, such as .deleted and .cleaned, that are safe to delete"),
            .positionalHelp = kDirHelp,
            .single = true,
            .options = joined({intoCopy(), release(), source(), config(), changing(), output(), threads()})};
}

CommandSpec undoSpec()
{
    return {.name = "undo",
            .help = CORE_TEXT("core", "Undo a change, restoring the files byte for byte"),
            .positionalHelp = CORE_TEXT("core", "A journal, or a partition or log directory (selects its last change)"),
            .single = true,
            .options = joined({changing(), output()})};
}

CommandSpec resumeSpec()
{
    return {.name = "resume",
            .help = CORE_TEXT("core", "Complete an interrupted change as planned"),
            .positionalHelp = CORE_TEXT("core", "A journal, or a partition or log directory (selects its last change)"),
            .single = true,
            .options = joined({changing(), output()})};
}

CommandSpec placeSpec()
{
    const Options own = {
        {.name = "moved-from",
         .value = "LOG_DIR",
         .target = &Arguments::movedFrom,
         .help = CORE_TEXT("core", "Give the log directory DIR the checkpoint entries of the partitions that you have "
                                   "moved there from LOG_DIR"),
         .path = true}};
    return {
        .name = "place",
        .help = CORE_TEXT("core", "Replace a directory with a copy written by --output, keeping a backup"),
        .positional = "DIR",
        .positionalHelp = CORE_TEXT(
            "core", "The copy, and the directory that it replaces; with --adopt, the new cluster's log directories"),
        .options =
            joined({adopting(CORE_TEXT(
                        "core", "Copy the partitions in OLD, whose cluster metadata is lost, into a new cluster")),
                    own, changing(), output()})};
}

CommandSpec rescueSpec()
{
    const Options own = {
        {.name = "output",
         .value = "DIR",
         .target = &Arguments::rescueDir,
         .help = CORE_TEXT("core", "The folder for the copies, outside the log directories"),
         .path = true,
         .letter = "o",
         .needed = true},
        {.name = "put-back",
         .target = &Arguments::putBack,
         .help = CORE_TEXT("core", "Once the broker has stopped, put the copies in DIR back into their partitions")},
    };
    return {.name = "rescue",
            .help = CORE_TEXT("core", "Save the segments that were deleted under a running broker, and put them back"),
            .positional = "LOG_DIR",
            .positionalHelp = CORE_TEXT("core", "One or more log directories of that broker"),
            .options = joined({own, changing(), language()})};
}

CommandSpec historySpec()
{
    return {.name = "history",
            .help = CORE_TEXT("core", "List the changes made to a partition"),
            .positionalHelp = kDirHelp,
            .single = true,
            .options = joined(
                {{{.name = "drop",
                   .value = "JOURNAL",
                   .target = &Arguments::drop,
                   .help = CORE_TEXT("core", "Delete the backup of this change, so that it can no longer be undone"),
                   .path = true}},
                 changing(),
                 output()})};
}

} // namespace

std::span<const CommandSpec> commandSpecs()
{
    static const std::vector<CommandSpec> specs = {
        infoSpec(),     batchesSpec(),   recordsSpec(), indexSpec(),   fieldsSpec(),    findSpec(),    followSpec(),
        statsSpec(),    producersSpec(), groupsSpec(),  txnsSpec(),    retentionSpec(), compareSpec(), dumpSpec(),
        checkSpec(),    previewSpec(),   reportSpec(),  rebuildSpec(), recoverSpec(),   repairSpec(),  salvageSpec(),
        truncateSpec(), cleanSpec(),     undoSpec(),    resumeSpec(),  placeSpec(), rescueSpec(), historySpec(), monitorSpec(),
        moveSpec(),     adviseSpec(),    scrubSpec(),   explainSpec(), labSpec(),
    };
    return specs;
}

const CommandSpec* commandNamed(std::string_view name)
{
    const auto found = std::ranges::find(commandSpecs(), name, &CommandSpec::name);
    return found == commandSpecs().end() ? nullptr : &*found;
}

const OptionSpec* optionNamed(const CommandSpec& command, const std::string& word)
{
    const std::string name = word.substr(0, word.find('='));
    const auto option = std::ranges::find_if(command.options, [&](const OptionSpec& each) {
        return name == std::string("--") + each.name ||
               (*each.letter != '\0' && word == std::string("-") + each.letter);
    });
    return option == command.options.end() ? nullptr : &*option;
}

} // namespace app
