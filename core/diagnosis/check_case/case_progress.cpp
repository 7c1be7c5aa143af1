#include "core/diagnosis/check_case/case_progress.h"

#include <algorithm>
#include <mutex>

#include "core/diagnosis/check_case/case_size.h"
#include "core/format/file_name.h"
#include "core/io/path.h"

namespace core {

class CaseProgress::Tally {
public:
    Tally(std::uint64_t total, RunContext listener)
        : listener_(std::move(listener))
        , total_(total)
    {
    }

    void addWalked(std::uint64_t bytes)
    {
        const std::scoped_lock lock(mutex_);
        walked_ += bytes;
        report();
    }

    /// A partition counts in full even if it was not walked, as at a glance or with a summary of an earlier check.
    void addChecked(std::uint64_t logBytes)
    {
        const std::scoped_lock lock(mutex_);
        checked_ += logBytes;
        walked_ = std::max(walked_, checked_);
        report();
    }

    void expect(std::uint64_t bytes)
    {
        const std::scoped_lock lock(mutex_);
        total_ += bytes;
    }

    void disconnect()
    {
        const std::scoped_lock lock(mutex_);
        listener_ = {};
    }

private:
    /// Work that takes more than was expected has an unknown total, which is truer than "0 s left".
    void report() const { listener_.report(walked_, walked_ <= total_ ? total_ : 0); }

    std::mutex mutex_;
    RunContext listener_;
    std::uint64_t total_;
    std::uint64_t walked_ = 0;
    std::uint64_t checked_ = 0;
};

CaseProgress::CaseProgress(std::uint64_t logBytes, const RunContext& context)
    : context_(context.withoutProgress())
{
    if (context.progress) {
        tally_ = std::make_shared<Tally>(logBytes, context);
        context_.walked = [tally = tally_](std::uint64_t bytes) { tally->addWalked(bytes); };
    }
}

CaseProgress::CaseProgress(const Case& subject, const RunContext& context)
    : CaseProgress(context.progress ? sizeOfCase(subject, context).logBytes : 0, context)
{
}

CaseProgress::~CaseProgress()
{
    if (tally_ != nullptr) {
        tally_->disconnect();
    }
}

AssessEvents CaseProgress::following(const Case& subject, AssessEvents events)
{
    if (tally_ == nullptr) {
        return events;
    }

    // Early findings come while their partition is still being read, but not every kind of case has them.
    for (std::function<void(Finding)>* const event : {&events.early, &events.finding}) {
        *event = [this, &subject, next = *event](Finding finding) {
            expectRepairOf(finding, subject);
            if (next) {
                next(std::move(finding));
            }
        };
    }
    events.partition = [this, next = events.partition](const PartitionChecked& one) {
        if (!context_.stopRequested()) {
            tally_->addChecked(one.files.logBytes());
        }
        return !next || next(one);
    };
    return events;
}

void CaseProgress::expectRepairOf(const Finding& finding, const Case& subject)
{
    if (tally_ == nullptr || !isProblem(finding) || !finding.segment) {
        return;
    }
    const std::string dir = lastName(finding.dir);
    const auto [known, isNew] = damagedSegments_.emplace(finding.logDir, dir, *finding.segment);
    if (!isNew) {
        return;
    }

    constexpr std::uint64_t kPassesOfRepair = 2; // one to plan it, and one to check the result
    const Result<std::optional<DirEntry>> log =
        subject.logDirs()[finding.logDir].directory->find(joinPath(dir, segmentFileName(*finding.segment, ".log")));
    if (log && log.value()) {
        tally_->expect(kPassesOfRepair * log.value()->size);
    }
}

} // namespace core
