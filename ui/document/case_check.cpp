#include "ui/document/case_check.h"

#include <algorithm>

#include "core/diagnosis/check_case/replica_part.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/kept_work.h"

namespace ui {

namespace {

JobSlot slotOfCaseCheck()
{
    return {QStringLiteral("partitions"), JobSlot::Lasting};
}

} // namespace

CaseCheck::CaseCheck(Document& document)
    : QObject(&document)
    , document_(document)
{
    inboxTimer_.setInterval(kInboxIntervalMs);
    connect(&inboxTimer_, &QTimer::timeout, this, &CaseCheck::takeNews);
}

void CaseCheck::adoptMap(std::shared_ptr<const CaseMap> map)
{
    if (map_ == nullptr) {
        map_ = std::move(map);
        replicas_.assign(map_->replicas.size(), {});
    }
}

void CaseCheck::start()
{
    pass_ = {document_.subject(), core::AssessOptions(), std::make_shared<CheckInbox>()};
    pass_.options.cache = document_.checkCache();
    pass_.options.copies = KeptWork::of(document_).copies();
    given_ = document_.given();

    state_ = CheckState::Reading;
    assessment_.reset();
    error_.reset();
    worstSoFar_.clear();
    for (ReplicaStatus& replica : replicas_) {
        replica.isRead = false;
    }
    inboxTimer_.start();

    const Glance& glance = document_.glance();
    const CaseReading work{glance.opened.directory, glance.root, map_, pass_.subject, pass_.options, pass_.inbox};
    Jobs::of(document_).run<SharedAssessment>(
        this, slotOfCaseCheck(), Document::tr("Checking partitions"),
        [work, pass = pass_](const core::RunContext& context) {
            return finishReading(pass, readCase(work, context), context);
        },
        [this, inbox = pass_.inbox](const core::Result<SharedAssessment>& result) {
            if (inbox == pass_.inbox) {
                endReading(result);
            }
        });
    emit worstChanged();
}

void CaseCheck::takeNews()
{
    ReplicaNews news;
    std::vector<core::Finding> worst;
    {
        const std::scoped_lock lock(pass_.inbox->mutex);
        news.swap(pass_.inbox->replicas);
        worst.swap(pass_.inbox->findings);
    }
    for (const auto& [number, status] : news) {
        replicas_.at(number) = status;
    }
    emit replicasChecked(news);
    if (!worst.empty()) {
        worstSoFar_ = std::move(worst);
        emit worstChanged();
    }
}

void CaseCheck::endReading(const core::Result<SharedAssessment>& result)
{
    inboxTimer_.stop();
    if (pass_.inbox != nullptr) {
        takeNews();
    }
    if (result) {
        pass_.found = assessment_ = result.value();
        advise();
    } else {
        error_ = result.error();
        state_ = CheckState::Ended;
    }
    emit readingEnded();
}

void CaseCheck::followCopies()
{
    if (pass_.takeCopies(KeptWork::of(document_).copies())) {
        advise();
    }
}

void CaseCheck::advise()
{
    state_ = CheckState::Advising;
    const auto adopt = [this, inbox = pass_.inbox](const core::Result<SharedAssessment>& result) {
        if (inbox != pass_.inbox) {
            return;
        }
        state_ = CheckState::Ended;
        assessment_ = result ? result.value() : pass_.found; // earlier steps may count on other copies
        pass_.releaseNeedlessFindings();
        emit advised();
    };
    Jobs::of(document_).run<SharedAssessment>(this, slotOfCaseCheck(), titleOfAdvising(*assessment_),
                                              std::bind_front(adviseAfter, pass_), adopt);
}

void CaseCheck::forget()
{
    Jobs::of(document_).stop(this, slotOfCaseCheck().name);
    inboxTimer_.stop();
    state_ = CheckState::Idle;
    pass_ = {};
    assessment_.reset();
    error_.reset();
    worstSoFar_.clear();
    map_.reset();
    replicas_.clear();
}

bool CaseCheck::isCurrent() const
{
    const auto key = [](const core::StartOptions& options) {
        return std::tuple(options.settings.release, options.settings.isReleaseGiven(), options.settings.given,
                          options.settings.topics, options.kind, options.now, options.source);
    };
    return state_ != CheckState::Idle && key(given_) == key(document_.given());
}

bool CaseCheck::fitsGlance() const
{
    if (map_ == nullptr ||
        !std::ranges::equal(map_->replicas, document_.caseMap().replicas, {}, &CaseReplica::dir, &CaseReplica::dir)) {
        return false;
    }
    const CaseReplica* const open = document_.openReplica();
    const std::uint64_t known = open != nullptr ? replicas_.at(map_->byDir.at(open->dir)).identity : 0;
    return known == 0 || known == core::identityOfFiles(document_.partition()->files);
}

SharedAssessment CaseCheck::partOfOpenReplica() const
{
    const CaseReplica* const open = document_.openReplica();
    const bool coversAll = assessment_ != nullptr && assessment_->coverage.isComplete() && !assessment_->coverage.live;
    if (open == nullptr || !coversAll || !isCurrent()) {
        return nullptr;
    }
    const std::shared_ptr<const core::ReplicaShare> share = replicas_.at(map_->byDir.at(open->dir)).share;
    if (share == nullptr) {
        return nullptr;
    }
    return std::make_shared<const ShownAssessment>(
        core::partOfReplica(*pass_.subject, *assessment_, open->dir, *share));
}

std::vector<std::string> CaseCheck::unreadDirs() const
{
    std::vector<std::string> dirs;
    for (std::size_t i = 0; i < replicas_.size(); ++i) {
        if (!replicas_[i].isRead && !map_->replicas[i].foreign) {
            dirs.push_back(map_->replicas[i].dir);
        }
    }
    return dirs;
}

} // namespace ui
