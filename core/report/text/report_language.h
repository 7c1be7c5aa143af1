#pragma once
// The languages of reports. The window's catalogue is compiled in, so that they need neither Qt nor a file.

#include <functional>
#include <string>
#include <string_view>

#include "core/base/shown_zone.h"
#include "core/report/text/readable.h"

namespace core {

struct ReportLanguage {
    std::string code = "en"; // BCP 47
    std::function<std::string(const Text&)> text = readable;
    std::string zone = "UTC"; // in which `text` shows times
};

/// Sentences that a result file has kept in English. They are translated if the catalogue accounts for all their words.
Text storedSentence(std::string english);

/// Chinese for "zh_CN", otherwise English.
ReportLanguage reportLanguage(std::string_view name, const ShownZone& zone = {});

} // namespace core
