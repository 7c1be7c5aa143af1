#include "ui/document/check_work.h"

#include <algorithm>
#include <iterator>

#include "core/health/broker_agreement.h"
#include "core/health/check_log_dir.h"
#include "core/health/unread_data.h"

namespace ui {

namespace {

CheckedOnce judged(CheckedFiles files)
{
    CheckedOnce once;
    once.findings = files.walked;
    if (files.records) {
        std::ranges::copy(*files.records, std::back_inserter(once.findings));
    }
    if (files.start != nullptr) {
        core::agreeOnPartition(once.findings, *files.start);
    }
    std::ranges::copy(files.roots, std::back_inserter(once.findings));
    core::sortFindings(once.findings);
    once.files = std::make_shared<const CheckedFiles>(std::move(files));
    return once;
}

} // namespace

core::Result<CheckedOnce> checkFiles(const std::shared_ptr<const core::PartitionDir>& partition,
                                     const core::CheckOptions& options, const std::shared_ptr<core::StartCache>& starts,
                                     const std::optional<std::vector<core::Finding>>& records,
                                     const core::RunContext& context, const EarlyFinding& early)
{
    CheckedFiles files;
    bool inRoot = true;
    core::LogDirEvents events;
    events.early = [&](std::size_t, const core::Finding& finding) {
        if (!inRoot) {
            files.walked.push_back(finding);
        }
        early(finding);
    };
    events.finding = [&](std::size_t, core::Finding finding) {
        if (inRoot) {
            files.roots.push_back(std::move(finding));
        }
    };
    events.rootsChecked = [&inRoot] { inRoot = false; };
    events.summary = [&files](const core::PartitionDir&, const core::PartitionChecked& one) {
        files.start = one.start;
    };
    const std::vector<core::LogDirToCheck> logDir{
        {partition->directory, std::vector<std::string>{partition->dir}, starts}};
    const core::LogDirsChecked checked = core::checkLogDirs(logDir, options, context, events);
    if (checked.coverage.progress == core::Coverage::Progress::Stopped) {
        return core::Error{core::Errc::Cancelled, "check stopped"};
    }
    files.outlook = checked.outlook;
    files.coverage = checked.coverage;
    files.scanned = checked.scanned;
    if (options.depth == core::Depth::Decode) {
        files.records.emplace(); // among the walked ones
    } else if (files.scanned.wrappers == 0) {
        files.records = records;
    }
    return judged(std::move(files));
}

core::Result<CheckedOnce> checkRecords(const std::shared_ptr<const core::PartitionDir>& partition,
                                       const core::CheckOptions& options, const CheckedFiles& walked,
                                       const core::RunContext& context, const EarlyFinding& early)
{
    CheckedFiles files = walked;
    files.records.emplace();
    core::CheckOptions own = options;
    own.depth = core::Depth::Decode;
    own.recordsOnly = true;
    const core::ReadFailures failures;
    const auto scanned = core::checkPartition(*partition, own, context, [&](core::Finding finding) {
        if (!core::restsOnUnreadData(finding, *partition->directory, failures)) {
            early(finding);
            files.records->push_back(std::move(finding));
        }
    });
    core::addReadFailures(files.coverage, failures.affecting(partition->directory->displayPath(partition->dir)));
    if (scanned) {
        files.scanned = scanned.value();
    } else if (scanned.error().code == core::Errc::Cancelled) {
        return scanned.error();
    } else if (files.coverage.unreadable.empty()) {
        files.coverage.addUnreadable(scanned.error());
    }
    return judged(std::move(files));
}

} // namespace ui
