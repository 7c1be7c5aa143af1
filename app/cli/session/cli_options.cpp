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
                          .help = TR("List every partition of a log directory, however many there are"),
                          .letter = "v"}};
    return {.name = "info",
            .help = TR("Show what fills a log directory, or a partition's segments and offsets"),
            .positionalHelp = kPathHelp,
            .options = joined({own, output()})};
}

CommandSpec batchesSpec()
{
    return {.name = "batches",
            .help = TR("List record batches with their headers, and any corrupt ranges"),
            .positionalHelp = kPathHelp,
            .options = joined({range(), limit(TR("Print at most N rows")), output(), threads()})};
}

Options deletedRecords()
{
    return {{.name = "include-deleted",
             .target = &Arguments::includeDeleted,
             .help = TR("Also the deleted records that are still on disk, below the log start offset")}};
}

Options searching()
{
    return {
        {.name = "key",
         .value = "TEXT",
         .target = &Arguments::key,
         .help = TR("Records with this key, also as a binary number; in internal topics, the records of "
                    "a group, member, topic or "
                    "transactional id")},
        {.name = "bytes",
         .value = "HEX",
         .target = &Arguments::bytes,
         .help = TR("Records whose key, value or headers contain these bytes")},
        {.name = "producer", .value = "ID", .target = &Arguments::producer, .help = TR("Batches of this producer id")},
        {"filter", "EXPR", &Arguments::filter,
         TR("Records that match a filter, such as 'value contains refund and lz4'")},
        {.name = "read-committed",
         .target = &Arguments::readCommitted,
         .help = TR("Only the records that a read_committed consumer receives")},
    };
}

CommandSpec recordsSpec()
{
    const Options own = {
        {"offset", "O", &Arguments::offset, TR("Only the record with offset O")},
        {"timestamp", "T", &Arguments::timestamp,
         TR("Start at the first record at or after T: ms since 1970, or ISO 8601")},
        {"last", "N", &Arguments::last, TR("Only the last N records of each partition, or of all with --order time")},
        {"since", "T", &Arguments::since,
         TR("Only records with a timestamp at or after T, which can also be an age such as -2h")},
        {"until", "T", &Arguments::until, TR("Only records with a timestamp at or before T")},
        {"now", "T", &Arguments::now, TR("Reference time for ages (default: the current time)")},
        {.name = "topic",
         .value = "NAME",
         .target = &Arguments::topics,
         .help = TR("Only this topic; repeatable"),
         .list = true},
        {.name = "partition",
         .value = "N",
         .target = &Arguments::partitionNames,
         .help = TR("Only this partition, as a number or as TOPIC-N; repeatable"),
         .list = true},
        {.name = "order",
         .value = "ORDER",
         .target = &Arguments::order,
         .help = TR("offset (default) lists one partition after the other, and time merges them"),
         .choices = {"offset", "time"}},
        {.name = "latest-per-key",
         .target = &Arguments::latestPerKey,
         .help = TR("Only the latest committed record of each key; with --until, as of that time")},
        {.name = "count", .target = &Arguments::count, .help = TR("Print only the number of records")},
        {.name = "count-by",
         .value = "NAME",
         .target = &Arguments::countBy,
         .help = TR("Count the records for each value of a field or header, or by key, producer, partition or an "
                    "interval such as time:5m")},
        {.name = "csv", .target = &Arguments::csv, .help = TR("Print CSV, including keys, values and headers")},
    };
    Options payloads = decodedPayload();
    payloads.front().choices.push_back("raw");
    payloads.front().help = TR("Show keys, values and headers as text, hex, base64 or decoded (default: "
                               "sizes and a hash); raw writes only the value of one record, as stored");
    return {.name = "records",
            .help = TR("List records: all, or by offset, time, key, content or producer"),
            .positionalHelp = kPathHelp,
            .options = joined({range(), own, searching(), deletedRecords(), limit(TR("Print at most N rows")), payloads,
                               output(), threads()})};
}

CommandSpec indexSpec()
{
    return {.name = "index",
            .help = TR("List the entries of an index file, snapshot, checkpoint or other small file"),
            .positional = "FILE",
            .positionalHelp = TR("An index file, a producer snapshot, a checkpoint or another small file"),
            .single = true,
            .options = joined({limit(TR("Print at most N entries")), output()})};
}

CommandSpec fieldsSpec()
{
    const Options own = {
        {.name = "at",
         .value = "POS",
         .target = &Arguments::at,
         .help = TR("Only the batch or entry that contains position POS")},
        {.name = "record",
         .value = "N",
         .target = &Arguments::record,
         .help = TR("Only record N (from 0) of that batch")},
        {.name = "decompressed",
         .target = &Arguments::decompressed,
         .help = TR("Show the decompressed batch; positions are relative to the decompressed data")},
    };
    return {.name = "fields",
            .help = TR("Decode a file field by field, with positions and raw bytes"),
            .positional = "FILE",
            .positionalHelp = TR("A file from a partition directory or log directory"),
            .single = true,
            .options =
                joined({own, limit(TR("Show at most N batches, entries or records")), decodedPayload(), output()})};
}

CommandSpec findSpec()
{
    const Options own = {
        {.name = "offset",
         .value = "O",
         .target = &Arguments::offset,
         .help = TR("The record with offset O, or the first after it")},
        {.name = "timestamp",
         .value = "T",
         .target = &Arguments::timestamp,
         .help = TR("The first record at or after T: ms since 1970, or ISO 8601 such as 2023-11-14T22:13:20Z")},
        {.name = "explain",
         .target = &Arguments::explain,
         .help = TR("Show each step of the broker's offset or timestamp lookup")},
    };
    return {.name = "find",
            .help = TR("Show where a record is stored, and how the broker looks it up"),
            .positionalHelp = kPathHelp,
            .options =
                joined({own, searching(), deletedRecords(), limit(TR("List up to N matches, not just the first")),
                        decodedPayload(), release(), output(), threads()})};
}

CommandSpec followSpec()
{
    const Options own = {{"from", "O", &Arguments::from, TR("Start at offset O (default: the log end offset)")}};
    return {.name = "follow",
            .help = TR("Print new batches, rolls and truncations as they happen"),
            .positionalHelp = TR("A partition directory"),
            .options = joined({own, limit(TR("Exit after N batches")), output()})};
}

CommandSpec statsSpec()
{
    return {.name = "stats",
            .help = TR("Read all records, and show their counts, sizes, rates, keys and compression"),
            .positionalHelp = kPathHelp,
            .options = joined({config(), deletedRecords(),
                               limit(TR("List the N largest batches and records (default: 5, at most 100)")), output(),
                               threads()})};
}

CommandSpec explainSpec()
{
    return {.name = "explain",
            .help = TR("Explain a log message, finding, file, field, setting or term"),
            .positional = "WHAT PATH",
            .positionalHelp = TR("A name, a quoted log line, log files, or - for standard input, optionally followed "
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
         .help = TR("Write the resulting log directory to DIR, which must be new or empty"),
         .path = true,
         .letter = "o"},
        {.name = "copy",
         .value = "PARTITION",
         .target = &Arguments::copyOf,
         .help = TR("Begin with a stopped broker and a copy of this partition"),
         .path = true},
        {.name = "handout",
         .value = "HTML",
         .target = &Arguments::handout,
         .help = TR("Write the lesson with its diagrams to this .html file"),
         .path = true},
        {.name = "no-answers", .target = &Arguments::noAnswers, .help = TR("Leave the answers out of the handout")},
        {.name = "speaker-notes",
         .target = &Arguments::speakerNotes,
         .help = TR("Add the speaker notes to the handout")},
        {"exercise", "N", &Arguments::exercise,
         TR("With --output, write a partition with one fault; N selects the fault")},
        {.name = "answer", .target = &Arguments::answer, .help = TR("Show the answer to that exercise")},
    };
    return {
        .name = "lab",
        .help = TR("Run a lesson, an exercise or a script on a small broker in memory"),
        .positional = "FILE",
        .positionalHelp = TR(
            "A script or lesson file, the number of a built-in lesson (1 to 14), or 'list' (default: standard input)"),
        .positionalNeeded = false,
        .options = joined({own, output()})};
}

CommandSpec producersSpec()
{
    return {.name = "producers",
            .help = TR("List producer ids with their offsets, ages and batch formats"),
            .positionalHelp = kPathHelp,
            .options = joined({fileNow(), limit(TR("List at most N producers per partition")), output(), threads()})};
}

CommandSpec groupsSpec()
{
    const Options own = {
        {"group", "ID", &Arguments::key, TR("List only this group")},
        {"offset", "O", &Arguments::offset, TR("Show the state as of offset O of __consumer_offsets")},
        {"timestamp", "T", &Arguments::timestamp, TR("Show the state as of time T")},
    };
    return {.name = "groups",
            .help = TR("List consumer and share groups with their offsets, lag and state"),
            .positionalHelp = kPathHelp,
            .options = joined({own, fileNow(), output()})};
}

CommandSpec txnsSpec()
{
    return {.name = "txns",
            .help = TR("List open transactions, who is waiting for them, and whether the coordinator will end them"),
            .positionalHelp = kPathHelp,
            .options = joined({fileNow(), release(), source(), config(), output(), threads()})};
}

CommandSpec retentionSpec()
{
    return {.name = "retention",
            .help = TR("Show which segments retention deletes and when, and why each was rolled"),
            .positionalHelp = TR("A log directory, a partition directory, an archive, or - for a tar stream"),
            .options = joined({fileNow(), release(), source(), config(), output(), threads()})};
}

CommandSpec compareSpec()
{
    return {.name = "compare",
            .help = TR("Compare two replicas and show where they diverge"),
            .positional = "A B",
            .positionalHelp = TR("Two partition directories, two log files, or two other files of the same type"),
            .options = joined({limit(TR("For files other than logs, list at most N differing entries (default: 20)")),
                               output(), threads()})};
}

CommandSpec dumpSpec()
{
    const Options own = {
        {.name = "files",
         .value = "A,B",
         .target = &Arguments::files,
         .help = TR("Comma-separated files to dump"),
         .path = true,
         .list = true},
        {.name = "print-data-log", .target = &Arguments::printDataLog, .help = TR("Also print keys and values")},
        {.name = "deep-iteration", .target = &Arguments::deepIteration, .help = TR("Print a line for each record")},
        {.name = "skip-record-metadata",
         .target = &Arguments::skipRecordMetadata,
         .help = TR("Print only keys and values, and skip control records")},
        {.name = "index-sanity-check",
         .target = &Arguments::indexSanityCheck,
         .help = TR("Only run the broker's index sanity check")},
        {.name = "verify-index-only",
         .target = &Arguments::verifyIndexOnly,
         .help = TR("Verify an index against its log without printing its entries")},
        {.name = "max-bytes",
         .value = "N",
         .target = &Arguments::maxBytes,
         .help = TR("Skip batches that end beyond position N")},
        {.name = "max-message-size",
         .value = "N",
         .target = &Arguments::maxMessageSize,
         .help = TR("Largest batch to read when verifying an offset index")},
        {.name = "key-decoder-class",
         .value = "CLASS",
         .target = &Arguments::keyDecoder,
         .help = TR("Key decoder: Kafka's StringDecoder, IntegerDecoder or LongDecoder")},
        {.name = "value-decoder-class",
         .value = "CLASS",
         .target = &Arguments::valueDecoder,
         .help = TR("Value decoder: Kafka's StringDecoder, IntegerDecoder or LongDecoder")},
        {.name = "offsets-decoder",
         .target = &Arguments::offsetsDecoder,
         .help = TR("Decode records of __consumer_offsets")},
        {.name = "transaction-log-decoder",
         .target = &Arguments::transactionLogDecoder,
         .help = TR("Decode records of __transaction_state")},
        {.name = "cluster-metadata-decoder",
         .target = &Arguments::clusterMetadataDecoder,
         .help = TR("Decode records of __cluster_metadata and of KRaft snapshots")},
        {.name = "share-group-state-decoder",
         .target = &Arguments::shareGroupStateDecoder,
         .help = TR("Decode records of __share_group_state")},
        {.name = "remote-log-metadata-decoder",
         .target = &Arguments::remoteLogMetadataDecoder,
         .help = TR("Decode records of __remote_log_metadata")},
    };
    return {.name = "dump",
            .help = TR("Dump files like kafka-dump-log, continuing past corrupt data"),
            .positional = "FILE",
            .positionalHelp = TR("Files to dump"),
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
         .help = TR("List every finding, including normal states"),
         .letter = "v"},
        {.name = "only",
         .value = "IDS",
         .target = &Arguments::only,
         .help = TR("Only these finding ids, comma-separated"),
         .list = true},
        {.name = "partition",
         .value = "TOPIC-N",
         .target = &Arguments::partitionNames,
         .help = TR("Only this partition, on every broker; repeatable")},
        {.name = "replica",
         .value = "PATH",
         .target = &Arguments::replicas,
         .help = TR("Compare with this copy from another broker, which is only read; repeatable"),
         .path = true},
        {.name = "also-read",
         .value = "TOPIC-N",
         .target = &Arguments::alsoRead,
         .help = TR("With --jsonl --depth glance, still read this partition of a stopped broker; repeatable")},
    };
    return {
        .name = "check",
        .help = TR("Find what is wrong and list the steps that fix it"),
        .positionalHelp = TR("Log directories, partitions, files or archives, or - for a tar stream; also server.log, "
                             "server.properties and the output of kafka-topics.sh --describe"),
        .options =
            joined({judging(), own,
                    adopting(TR("Show how PATH can adopt these log directories from a cluster that lost its metadata")),
                    failOn(), limit(TR("List at most N findings")), backup(), release(), source(), config(), output(),
                    threads()})};
}

CommandSpec previewSpec()
{
    const Options own = {
        {.name = "what-if",
         .value = "CHANGE",
         .target = &Arguments::whatIf,
         .help = TR("Assume a change first: delete-indexes (all .index and .timeindex files)"),
         .choices = {"delete-indexes"}},
        {.name = "repaired",
         .value = "TOPIC-N",
         .target = &Arguments::alsoRead,
         .help = TR("Read this partition in full, and allow no start while it lacks records; repeatable")},
        {.name = "verbose",
         .target = &Arguments::verbose,
         .help = TR("Also show routine actions, settings and the oldest Kafka version that can start"),
         .letter = "v"}};
    return {.name = "preview",
            .help = TR("Predict what the broker will do to the files at its next startup"),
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
         .help =
             TR("Write to FILE, whose name ends in .html, .md or .json (required without --from); - prints Markdown"),
         .path = true,
         .letter = "o"},
        {.name = "from",
         .target = &Arguments::fromResults,
         .help = TR("Report on a cluster: each PATH is the output of check --jsonl on one host")},
        {.name = "length",
         .value = "LENGTH",
         .target = &Arguments::reportLength,
         .help = TR("short (for a ticket comment), standard (default) or full (no limits)"),
         .choices = {"short", "standard", "full"}},
        {.name = "ticket",
         .value = "ID",
         .target = &Arguments::ticket,
         .help = TR("Ticket number to show in the report")},
        {.name = "note", .value = "TEXT", .target = &Arguments::note, .help = TR("Note to show below the verdict")},
        {.name = "local-paths",
         .target = &Arguments::localPaths,
         .help = TR("Show the files' local paths, including in commands")},
    };
    return {.name = "report",
            .help = TR("Write a report to forward: what happened, what to do, and the evidence"),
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
         .help = TR("Only the segment with this base offset; repeatable")},
        {.name = "only",
         .value = "KINDS",
         .target = &Arguments::only,
         .help = TR("Comma-separated file types: index, timeindex, txnindex, snapshot (default: index,timeindex)"),
         .choices = {"index", "timeindex", "txnindex", "snapshot"},
         .list = true},
    };
    return {.name = "rebuild",
            .help = TR("Rebuild only the index files, whether or not they are corrupt"),
            .positionalHelp = kDiskPathHelp,
            .single = true,
            .options = joined({own, intoCopy(), release(), source(), config(), changing(), output(), threads()})};
}

CommandSpec recoverSpec()
{
    return {.name = "recover",
            .help = TR("Run the broker's log recovery now; this can discard records"),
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
         .help = TR("Only findings with this id; repeatable")},
        {.name = "partition",
         .value = "TOPIC-N",
         .target = &Arguments::partitionNames,
         .help = TR("Only this partition, on every broker; repeatable")},
        {.name = "replica",
         .value = "PATH",
         .target = &Arguments::replicas,
         .help =
             TR("Restore batches from this copy of another replica: a directory, an archive or a segment; repeatable"),
         .path = true},
        {.name = "as-peers",
         .target = &Arguments::asPeers,
         .help = TR("Compare the copies of --replica as check does, and also make the other repairs")},
        {.name = "accept-loss",
         .target = &Arguments::acceptLoss,
         .help = TR("Also accept the loss of records that are not intact in any given replica; use this "
                    "if no other replica has them either")},
        {.name = "only-offsets",
         .value = "FROM-TO",
         .target = &Arguments::onlyOffsets,
         .help = TR("With --accept-loss, refuse to lose anything but these offsets; for several "
                    "partitions, use PARTITION:FROM-TO; repeatable")},
        {.name = "lossless",
         .target = &Arguments::lossless,
         .help = TR("Only automatic repairs that lose no intact batch; a destroyed log end is removed")},
        {.name = "restore-bits",
         .target = &Arguments::restoreBits,
         .help = TR("Use the CRC to correct single flipped bits")},
        {.name = "downgrade",
         .target = &Arguments::downgrade,
         .help = TR("Adapt meta.properties to an older --release")},
        {.name = "topic-id",
         .value = "ID",
         .target = &Arguments::topicId,
         .help = TR("The topic ID for a partition.metadata that is missing or corrupt")},
        {.name = "depth",
         .value = "DEPTH",
         .target = &Arguments::depth,
         .help =
             TR("How much to read when checking: glance, walk or decode. A walk decodes only the segments that change "
                "or that --only-offsets names. Default: walk if other options limit the repair, else decode"),
         .choices = {"glance", "walk", "decode"}},
    };
    return {.name = "repair",
            .help = TR("Repair the problems found by check"),
            .positionalHelp =
                TR("The same paths as for check: log directories or partition directories, server logs and settings"),
            .options =
                joined({own, start(), intoCopy(), release(), source(), config(), changing(), output(), threads()})};
}

CommandSpec salvageSpec()
{
    const Options own = {
        {.name = "records",
         .target = &Arguments::brokenRecords,
         .help = TR("Also keep decodable records from batches with a checksum mismatch")},
        {.name = "keep-corrupt",
         .target = &Arguments::lossless,
         .help = TR("Leave out only what the disk fails to read, and repair nothing")},
    };
    return {.name = "salvage",
            .help = TR("Copy the valid batches of a corrupt log to another directory"),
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
         .help = TR("Remove all records at or after offset O, including the whole batch that contains that offset")},
    };
    return {.name = "truncate",
            .help = TR("Truncate a log to an offset, as a follower does"),
            .positional = "PATH",
            .positionalHelp = TR("A partition directory"),
            .single = true,
            .options = joined({own, intoCopy(), release(), source(), config(), changing(), output(), threads()})};
}

CommandSpec cleanSpec()
{
    return {.name = "clean",
            .help = TR("Remove leftover files, such as .deleted and .cleaned, that are safe to delete"),
            .positionalHelp = kDirHelp,
            .single = true,
            .options = joined({intoCopy(), release(), source(), config(), changing(), output(), threads()})};
}

CommandSpec undoSpec()
{
    return {.name = "undo",
            .help = TR("Undo a change, restoring the files byte for byte"),
            .positionalHelp = TR("A journal, or a partition or log directory (selects its last change)"),
            .single = true,
            .options = joined({changing(), output()})};
}

CommandSpec resumeSpec()
{
    return {.name = "resume",
            .help = TR("Complete an interrupted change as planned"),
            .positionalHelp = TR("A journal, or a partition or log directory (selects its last change)"),
            .single = true,
            .options = joined({changing(), output()})};
}

CommandSpec placeSpec()
{
    const Options own = {
        {.name = "moved-from",
         .value = "LOG_DIR",
         .target = &Arguments::movedFrom,
         .help = TR("Give the log directory DIR the checkpoint entries of the partitions that you have "
                    "moved there from LOG_DIR"),
         .path = true}};
    return {.name = "place",
            .help = TR("Replace a directory with a copy written by --output, keeping a backup"),
            .positional = "DIR",
            .positionalHelp =
                TR("The copy, and the directory that it replaces; with --adopt, the new cluster's log directories"),
            .options =
                joined({adopting(TR("Copy the partitions in OLD, whose cluster metadata is lost, into a new cluster")),
                        own, changing(), output()})};
}

CommandSpec rescueSpec()
{
    const Options own = {
        {.name = "output",
         .value = "DIR",
         .target = &Arguments::rescueDir,
         .help = TR("The folder for the copies, outside the log directories"),
         .path = true,
         .letter = "o",
         .needed = true},
        {.name = "put-back",
         .target = &Arguments::putBack,
         .help = TR("Once the broker has stopped, put the copies in DIR back into their partitions")},
    };
    return {.name = "rescue",
            .help = TR("Save the segments that were deleted under a running broker, and put them back"),
            .positional = "LOG_DIR",
            .positionalHelp = TR("One or more log directories of that broker"),
            .options = joined({own, changing(), language()})};
}

CommandSpec historySpec()
{
    return {.name = "history",
            .help = TR("List the changes made to a partition"),
            .positionalHelp = kDirHelp,
            .single = true,
            .options = joined({{{.name = "drop",
                                 .value = "JOURNAL",
                                 .target = &Arguments::drop,
                                 .help = TR("Delete the backup of this change, so that it can no longer be undone"),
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
