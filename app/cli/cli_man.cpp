#include <string_view>

#include "app/cli/cli_docs.h"
#include "app/cli/session/cli_help.h"
#include "app/cli/session/cli_options.h"

namespace app {

namespace {

/// Text for troff: hyphens that can be copied, backslashes, no line that looks like a request.
std::string troff(std::string_view text)
{
    std::string out;
    for (const char c : text) {
        if (c == '-') {
            out += "\\-";
        } else if (c == '\\') {
            out += "\\e";
        } else if ((c == '.' || c == '\'') && (out.empty() || out.back() == '\n')) {
            out += "\\&";
            out += c;
        } else {
            out += c;
        }
    }
    return out;
}

std::string bold(std::string_view text)
{
    return "\\fB" + troff(text) + "\\fR";
}

std::string italic(std::string_view text)
{
    return "\\fI" + troff(text) + "\\fR";
}

std::string optionEntry(const OptionSpec& option)
{
    std::string entry = ".TP\n";
    if (*option.letter != '\0') {
        entry += bold(std::string("-") + option.letter) + ", ";
    }
    entry += bold(std::string("--") + option.name);
    if (!option.isFlag()) {
        entry += " " + italic(option.value);
    }
    return entry + "\n" + troff(option.help) + ".\n";
}

std::string commandSection(const CommandSpec& command)
{
    std::string section = ".SS " + std::string(command.name) + "\n";
    section += bold(std::string("seglens ") + command.name) + " ";
    const bool fixed = command.single || std::string_view(command.positional).find(' ') != std::string_view::npos;
    const std::string operand = italic(command.positional) + (fixed ? "" : "...");
    section += (command.positionalNeeded ? operand : "[" + operand + "]") + " [options]\n.PP\n";
    section += troff(command.help) + ".\n" + italic(command.positional) + ": " + troff(command.positionalHelp) + ".\n";
    if (const CommandGuide* const guide = guideOf(command.name)) {
        const std::string_view example = guide->example;
        section +=
            troff(guide->effect) + "\nExample:\n" +
            bold("seglens " + std::string(command.name) + " " + std::string(example.substr(0, example.find('\n')))) +
            "\n";
    }
    for (const OptionSpec& option : command.options) {
        section += optionEntry(option);
    }
    return section;
}

constexpr std::string_view kIntroduction = R"(.TH SEGLENS 1
.SH NAME
seglens \- inspect, check and repair Apache Kafka partition files
.SH SYNOPSIS
.B seglens
.I COMMAND PATH
[options]
.br
.B seglens
[\fICOMMAND\fR] \fB\-\-help\fR
.br
.B seglens \-\-version
.SH DESCRIPTION
.B seglens
reads what a Kafka broker of any version since 0.8 keeps on disk: log segments, indexes, producer snapshots and
checkpoints. It needs no broker and no Java, and runs while a broker has the files open. Inspecting and checking never
modify files. Commands that write print their plan first and ask for confirmation.
.PP
A \fIPATH\fR is a log directory, a partition directory or a single file, detected by content and name. For a
partition directory, the checkpoints of its log directory are read too.
An archive (tar, also in gzip, zstd, xz, bzip2 or lz4, or
zip) is searched for Kafka data, and \fB\-\fR reads a tar stream from standard input. Extracted
data is kept in \fBTMPDIR\fR (\fI/var/tmp\fR) while the command runs. Archives are never modified.
.SH COMMANDS
)";

constexpr std::string_view kRest = R"(.SH OUTPUT
Text output is aligned, and coloured on a terminal. With \fB\-\-json\fR the output is one JSON document, with
\fB\-\-jsonl\fR one object per line as results appear. Every document, and the first JSON line, has a member
"seglens" with the version, the schema version and the command. Rows are in the array "rows", findings in
"findings". When something failed, the document has a member "error" with the message that is also printed to
standard error.
.PP
Offsets, positions, sizes and timestamps are integers; timestamps are in milliseconds since 1970. Unknown values are
null. A \-1 stored in a file stays \-1. In names a backslash is \e\e, and a control character or a byte that is
not UTF\-8 is \exNN.
.PP
Progress is shown on standard error when that is a terminal and the work takes longer than half a second.
.SH PRIVACY
Keys, values and headers of records are shown only with \fB\-\-payload\fR. Without it their sizes are shown, and a hash:
the CRC\-32C (Castagnoli) of the bytes, as eight hexadecimal digits. Equal bytes have equal hashes; a hash tells nothing
else about them, but short or guessable content can be guessed from it.
.PP
With \fB\-\-payload=text\fR bytes that are UTF\-8 are JSON strings; other bytes are {"base64": "..."}. The other forms are
{"hex": "..."} and {"base64": "..."}, and without the option {"hash": "..."}. \fB\-\-payload=decoded\fR adds the member
"decoded", and \fBrecords \-\-payload=raw\fR writes only the value of one record, as it is stored.
.PP
Records of internal topics (__consumer_offsets, __transaction_state, __share_group_state, __cluster_metadata and
__remote_log_metadata) are decoded and shown without the option too. Credentials and what clients put into their commits
and subscriptions are not: {"hidden": N} stands for N bytes of them.
.SH EXIT STATUS
.TP
.B 0
Done. For \fBcheck\fR also: nothing at or above \fB\-\-fail\-on\fR was found; for \fBcompare\fR: the two match.
Listing corrupt data is not an error.
.TP
.B 1
\fBcheck\fR found something at or above it; \fBcompare\fR found that the two differ.
.TP
.B 2
Usage error.
.TP
.B 3
The input cannot be read, or an I/O error occurred.
.TP
.B 4
Refused: a broker has locked the directory, files changed since the plan, there is no room for the backup, or a change cannot
be undone any more.
.TP
.B 130
Interrupted.
.SH ENVIRONMENT
.TP
.B LANG, LC_MESSAGES, LC_ALL, LANGUAGE
With a Chinese UTF\-8 locale, text on a terminal is in Chinese. Output to a pipe or a file is in English unless
\fB\-\-lang zh_CN\fR is given. JSON and the output of \fBdump\fR are never translated.
.TP
.B NO_COLOR
When it is set and not empty, no colours are used unless \fB\-\-color=always\fR asks for them.
.TP
.B XDG_STATE_HOME
Backups and journals of changes go to its directory \fIseglens\fR; without it to \fI~/.local/state/seglens\fR.
.SH EXAMPLES
.TP
What is wrong with a partition, and what does the broker do about it?
.B seglens check /var/lib/kafka/orders\-0
.TP
Where is the first record of that day, and how does a broker find it?
.B seglens find /var/lib/kafka/orders\-0 \-\-timestamp 2023\-11\-14 \-\-explain
.TP
The largest offset that was read, with a JSON processor
.B seglens batches /var/lib/kafka/orders\-0 \-\-jsonl | jq .lastOffset
.TP
Two replicas have diverged: where, and which one would a broker follow?
.B seglens compare /mnt/a/orders\-0 /mnt/b/orders\-0
.TP
Why is that data still here, and what would another limit delete?
.B seglens retention /var/lib/kafka/orders\-0 \-\-config retention.bytes=1073741824
.TP
Show the plan for rebuilding the indexes of one segment
.B seglens rebuild /var/lib/kafka/orders\-0 \-\-segment 1042 \-\-dry\-run
)";

} // namespace

std::string manPage()
{
    std::string page(kIntroduction);
    for (const CommandSpec& command : commandSpecs()) {
        page += commandSection(command);
    }
    return page + std::string(kRest);
}

} // namespace app
