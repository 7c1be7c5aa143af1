#pragma once
// Options that several commands share.

#include <initializer_list>
#include <vector>

#include "app/cli/session/cli_options.h"

namespace app::option_groups {

using Options = std::vector<OptionSpec>;

constexpr const char* kDiskPathHelp = TR("A log directory, a partition directory or a single file");
constexpr const char* kPathHelp =
    TR("A log directory, a partition directory, a single file, an archive, or - for a tar stream");
constexpr const char* kDirHelp = TR("A log directory or a partition directory");

Options joined(std::initializer_list<Options> parts);
/// --lang, --json, --jsonl and --color.
Options output();
Options language();
Options threads();
Options payload();
/// The same with the form "decoded" and --schema.
Options decodedPayload();
Options limit(const char* help);
/// --from and --to.
Options range();
Options config();
Options release();
Options failOn();
Options backup();
/// --output DIR, for a change that is made in a copy.
Options intoCopy();
/// --dry-run, --yes, --verbose and --backup, for the commands that change files.
Options changing();
Options start();
Options source();
/// --start, --topic-ids and --log-dir, which describe a predicted startup.
Options brokerStart();
/// --now, with the time of the newest file as its default.
Options fileNow();
/// --depth and --now, for the commands that check.
Options judging();
/// --now as the time of a startup.
Options startupTime();

} // namespace app::option_groups
