#pragma once
// Options that several commands share.

#include <initializer_list>
#include <vector>

#include "app/cli/frame/cli_options.h"

namespace app::option_groups {

using Options = std::vector<OptionSpec>;

constexpr const char* kDiskPathHelp = CORE_TEXT("core", "A log directory, a partition directory or a single file");
constexpr const char* kPathHelp =
    CORE_TEXT("core", "A log directory, a partition directory, a single file, an archive, or - for a tar stream");
constexpr const char* kDirHelp = CORE_TEXT("core", "A log directory or a partition directory");

Options joined(std::initializer_list<Options> parts);
Options json();
Options output();
Options language();
Options threads();
Options payload();
/// The same with the form "decoded" and --schema.
Options decodedPayload();
Options limit(const char* help);
Options range();
Options config();
Options release();
Options failOn();
Options backup();
Options intoCopy();
Options changing();
Options start();
/// What a start is to be like.
Options brokerStart();
Options fileNow();
Options judging();
Options startupTime();

} // namespace app::option_groups
