#include "app/cli/listings/checked_index.h"

#include "core/diagnosis/catalogue/index_briefs.h"
#include "core/diagnosis/check_partition/check.h"
#include "core/report/indexes/density_verdict.h"
#include "core/report/indexes/gap_histogram.h"
#include "core/report/indexes/index_entries.h"
#include "core/report/text/readable.h"

namespace app {

CheckedIndex::CheckedIndex(Session& session, const OpenedPath& path, LazyCase& subject)
    : session_(session)
    , isForPeople_(session.streams().outIsTerminal && session.document().isText())
{
    const core::Opened& opened = path.opened;
    const std::optional<core::IndexFile> file = core::indexFileOf(opened.file);
    const std::optional<core::Offset> base = core::parseFileName(opened.file).base;
    if ((!isForPeople_ && session.arguments().command != "index") || !file || !base) {
        return;
    }

    const auto root = core::readRoot(*opened.directory);
    auto partition = core::glancePartition(opened.directory, opened.partitionDir,
                                           root ? root.value() : std::make_shared<const core::RootState>());
    if (partition && partition.value().segment(*base) != nullptr) {
        file_ = *file;
        partition_ = std::move(partition).value();
        settings_ = subject.settingsOf(partition_);
        check(*partition_.segment(*base));
    }
}

void CheckedIndex::check(const core::Segment& segment)
{
    // Whoever asks for a few entries does not want to wait for a large log.
    constexpr std::uint64_t kQuickLogBytes = std::uint64_t{64} << 20;
    const bool wantsAll = !session_.arguments().limit && !session_.arguments().at;
    isLogRead_ = wantsAll || segment.log.size <= kQuickLogBytes;

    const std::set<core::Offset> bases = {segment.base};
    const core::CheckOptions options{.depth = isLogRead_ ? core::Depth::Walk : core::Depth::Glance,
                                     .settings = settings_,
                                     .segments = &bases,
                                     .alwaysReadsActiveSegment = false};
    std::vector<core::Finding> findings;
    const auto keep = [&findings](core::Finding finding) { findings.push_back(std::move(finding)); };
    if (!core::checkPartition(partition_, options, session_.context().withoutProgress(), keep)) {
        isLogRead_ = false;
    }

    std::vector<core::SegmentGlance> glances;
    for (const core::Segment& each : partition_.segments) {
        glances.push_back(core::glanceSegment(partition_, each));
        if (each.base == segment.base) {
            break;
        }
        earlierTime_ = std::max(earlierTime_, glances.back().lastTimestamp.value_or(earlierTime_));
    }
    const core::IndexHealth all = core::indexHealth(partition_, glances, core::glanceLogEnd(partition_), findings);
    health_ = all.segments[all.rowOf(segment.base)];
}

core::Text CheckedIndex::noteOn(std::size_t slot)
{
    return health_ && isForPeople_ ? verdictOn(slot) : core::Text();
}

core::Text CheckedIndex::verdictOn(std::size_t slot)
{
    const core::IndexFault* const fault = health_->of(file_).faultOf(slot);
    if (fault == nullptr || !fault->isWrong()) {
        const bool isUnlisted = slot >= health_->of(file_).listedUpTo && slot < health_->of(file_).entries;
        return isUnlisted ? core::sentence(TR("may be wrong too")) : core::Text();
    }

    core::Text reason = core::indexBrief(fault->finding);
    if (correctionsLeft_ > 0) {
        --correctionsLeft_;
        const auto rows =
            core::readIndexRows(partition_, *health_, file_, slot, 1, session_.context().withoutProgress());
        if (rows && !rows.value().empty()) {
            reason = rows.value().front().should;
        }
    }
    return core::sentence(TR("wrong: %1"), {reason});
}

core::Text CheckedIndex::densityText()
{
    const core::RunContext context = session_.context().withoutProgress();
    const auto profile = core::indexProfile(partition_, *health_, settings_,
                                            {.compares = isLogRead_, .mostLogBytes = health_->logBytes}, context);
    const auto gaps = core::readGapHistogram(partition_, *health_, file_, core::GapUnit::LogBytes,
                                             settings_.indexIntervalBytes, context);
    if (!profile || !gaps) {
        return {};
    }

    const core::DensityProfile& density = profile.value().of(file_);
    const auto perMib = [this](std::size_t entries) {
        return core::densityArg(
            core::entriesPerMib(static_cast<double>(entries), static_cast<double>(health_->logBytes)));
    };
    if (!density.expectedEntries) {
        return core::sentence(TR("Density: %1 entries per MiB of log. Not all entries were compared with the log."),
                              {perMib(density.entries)});
    }

    const core::DensityVerdicts verdicts = core::judgeDensity(
        {.segments = {*health_}}, [&profile](std::size_t) { return &profile.value(); }, earlierTime_);
    const core::Text verdict = health_->of(file_).hasProblem() ? core::Text() : verdicts.paragraphOf(file_);
    const core::TextArg median =
        gaps.value().bins.empty() ? core::arg::name("-") : core::arg::size(gaps.value().median);
    return core::sentence(TR("Density: %1 entries per MiB of log, expected %2; median gap %3. %4"),
                          {perMib(density.entries), perMib(*density.expectedEntries), median, verdict});
}

void CheckedIndex::reportOnStandardError()
{
    constexpr int kMostNamed = 5;
    const core::IndexFileHealth& file = health_->of(file_);
    if (!file.hasProblem()) {
        return;
    }

    session_.document().flush();
    session_.note(file.worst()->finding.sentence);
    int named = 0;
    for (std::size_t slot = 0; slot < file.entries && named < kMostNamed; ++slot) {
        if (const core::IndexFault* const fault = file.faultOf(slot); fault != nullptr && fault->isWrong()) {
            session_.note(TR("entry %1 is %2"), {core::arg::number(static_cast<std::int64_t>(slot)), verdictOn(slot)});
            ++named;
        }
    }
}

void CheckedIndex::printClosingLine()
{
    // Also if the reader has gone, as `head` does before the wrong entry.
    if (health_ && !isForPeople_) {
        reportOnStandardError();
        return;
    }
    if (!health_ || session_.mustEnd()) {
        return;
    }
    const core::IndexFileHealth& file = health_->of(file_);
    const Wording say = session_.wording(core::readable);
    if (file_ != core::IndexFile::TxnIndex) {
        session_.document().line();
        session_.document().line(say(densityText()));
    }
    if (file.hasProblem()) {
        session_.document().line(say(file.worst()->finding.sentence), core::Tone::Bad);
    }
}

} // namespace app
