#pragma once
// What the changes that Seglens has made mean for a check. One that was interrupted is the first problem. A gap that a
// finished one announced, and what a broker logged before it, are history.

#include "core/case/case.h"
#include "core/case/server_log/log_reader.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// One finding for each unfinished change to a log dir, whether a journal or the mark in meta.properties shows it.
std::vector<Finding> checkChanges(const Case& subject);

/// Makes a note of a problem that only reports offsets which a finished change gave up.
void noteAnnouncedGap(Finding& finding, const Case& subject);

/// Whether the message was last logged before a repair of its broker, or of a partition that it names. `broker` is null
/// if its files are not in the case.
bool precedesRepair(const LogMatch& match, const Broker* broker, const Case& subject);

} // namespace core
