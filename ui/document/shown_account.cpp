// An account (core::Account) divides the offsets of a replica into ranges, each with a state such as Readable, Deleted
// or Missing. Users see it as the offset summary. GivenUp offsets were lost in a repair that announced it, and NotSent
// ones are in a file that the broker has but this copy lacks. `unless` names an unknown fact that would explain a
// missing range, and `inferred` means likely but not proven.
//
// The document signals, in this order: glanceReady when it shows another place, settingsReady when the case (`subject`,
// all that was opened) is known, and verdictChanged when the check has a result.

#include "ui/document/shown_account.h"

#include <algorithm>

#include "core/diagnosis/offsets/listed_account.h"
#include "core/diagnosis/offsets/make_account.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"

namespace ui {

std::vector<AbsentRange> absentRanges(const core::Account& account, std::int64_t firstBase)
{
    using enum core::OffsetState;
    std::vector<AbsentRange> absent;
    for (const core::AccountRange& range : account.ranges) {
        std::int64_t to = 0; // the end of the part that has no bytes
        if (range.state == Tiered || range.state == Skipped || range.state == GivenUp || range.state == NotSent ||
            range.state == Missing) {
            to = range.offsets.to.value;
        } else if (range.state == Deleted) {
            to = std::min(range.offsets.to.value, firstBase);
        }
        if (to > range.offsets.from.value) {
            absent.push_back({range.offsets.from.value, to, {range.state, range.unless}});
        }
    }
    return absent;
}

const AbsentRange* absentAt(std::span<const AbsentRange> ranges, std::int64_t offset)
{
    const auto found = std::ranges::upper_bound(ranges, offset, {}, &AbsentRange::to);
    return found != ranges.end() && found->from <= offset ? &*found : nullptr;
}

core::SumPart sumPartOf(const core::Account& account, const AbsentRange& range)
{
    const core::AccountRange* const whole = account.at(core::Offset{range.from});
    if (whole != nullptr && whole->listed && whole->offsets.size() == range.to - range.from) {
        return core::sumPartOf(*whole);
    }
    const bool inferred = whole != nullptr && whole->inferred;
    return {range.fate.state, range.fate.unless, range.to - range.from, inferred};
}

std::optional<std::int64_t> nextRangeOf(const core::Account& account, const Fate& fate, std::int64_t offset)
{
    std::optional<std::int64_t> first;
    for (const core::AccountRange& range : account.ranges) {
        // A readable range can contain gaps that are too many to list (`holes`), mostly after compaction.
        if (Fate{range.state, range.unless} == fate || (range.holes > 0 && Fate{range.holeState} == fate)) {
            if (range.offsets.from.value > offset) {
                return range.offsets.from.value;
            }
            first = first.value_or(range.offsets.from.value);
        }
    }
    return first;
}

ShownAccount& ShownAccount::of(Document& document)
{
    auto* const known = document.findChild<ShownAccount*>({}, Qt::FindDirectChildrenOnly);
    return known != nullptr ? *known : *new ShownAccount(document);
}

ShownAccount::ShownAccount(Document& document)
    : QObject(&document)
    , document_(document)
{
    // This reset emits no signal, because the views of the account start anew at glanceReady anyway.
    connect(&document, &Document::glanceReady, this, [this] {
        account_ = nullptr;
        checked_ = nullptr;
        absent_.clear();
        glancing_ = false;
    });
    connect(&document, &Document::settingsReady, this, &ShownAccount::glance);
    connect(&Checks::of(document), &Checks::verdictChanged, this, &ShownAccount::takeChecked);
    connect(&Following::of(document), &Following::logGrew, this, &ShownAccount::grow);
    takeChecked();
    glance();
}

/// Makes a first account from the ends of the files. The check of a large partition takes long, and a missing segment
/// shows without it.
void ShownAccount::glance()
{
    const std::shared_ptr<const core::PartitionDir> partition = document_.sharedPartition();
    const std::shared_ptr<const core::Case> subject = document_.subject();
    // A file that was opened by itself has no account, and the account of the check is better than this one.
    if (partition == nullptr || subject == nullptr || checked_ != nullptr || !document_.glance().opened.file.empty()) {
        return;
    }

    glancing_ = true;
    Jobs::of(document_).run<core::Account>(
        this, QStringLiteral("account"), QString(),
        [partition, subject](const core::RunContext& context) -> core::Result<core::Account> {
            core::Account found =
                core::glanceAccount(*partition, core::gapCausesIn(*subject, *partition, context), context);
            if (context.stopRequested()) {
                return core::Error{core::Errc::Cancelled, {}};
            }
            return found;
        },
        [this](const core::Result<core::Account>& found) {
            if (std::exchange(glancing_, false) && found) {
                set(std::make_shared<const core::Account>(found.value()));
            }
        });
}

void ShownAccount::takeChecked()
{
    const SharedAssessment checked = document_.partition() != nullptr ? Checks::of(document_).assessment() : nullptr;
    if (checked == nullptr) {
        return;
    }

    glancing_ = false;                   // a glance that ends later must not replace this account
    if (checked->accounts.size() != 1) { // with an account, only the open replica is in view
        checked_ = nullptr;
        set(nullptr);
    } else if (checked != checked_) { // setting it again would drop what grow() has added
        checked_ = checked;
        listChecked();
    }
}

void ShownAccount::listChecked()
{
    using Shared = std::shared_ptr<const core::Account>;
    const auto list = [checked = checked_, shown = account_,
                       dir = document_.partition()->dir](const core::RunContext&) {
        const core::ReplicaAccount& own = checked->accounts.front();
        const core::AffectedPartition listed = checked->verdict.affected().ofReplica(dir, own.logDir);
        core::Account account = core::accountAsListed(own.account, listed, own.logDir);
        return shown != nullptr && *shown == account ? shown
                                                     : std::make_shared<const core::Account>(std::move(account));
    };
    const auto show = [this, checked = checked_](const core::Result<Shared>& listed) {
        if (checked == checked_ && listed && listed.value() != account_) { // the steps rarely change it
            set(listed.value());
            grow();
        }
    };

    // Usually the account changes in the same frame as the verdict. With thousands of ranges, that frame would be late.
    constexpr std::size_t kMostRangesAtOnce = 1000;
    if (checked_->accounts.front().account.ranges.size() > kMostRangesAtOnce) {
        Jobs::of(document_).run<Shared>(this, QStringLiteral("account"), QString(), list, show);
    } else {
        show(list({}));
    }
}

/// While the log is followed, adds the offsets that the broker has appended. They are only present, not checked.
void ShownAccount::grow()
{
    const std::optional<core::Offset> end = document_.glance().logEnd;
    if (account_ == nullptr || !Following::of(document_).isOn() || !end || *end <= account_->end()) {
        return;
    }
    core::Account grown = *account_;
    if (grown.ranges.empty() || grown.ranges.back().state != core::OffsetState::Present) {
        grown.ranges.push_back({.offsets = {grown.end(), *end}, .state = core::OffsetState::Present});
    }
    grown.ranges.back().offsets.to = *end;
    set(std::make_shared<const core::Account>(std::move(grown)));
}

void ShownAccount::set(std::shared_ptr<const core::Account> account)
{
    account_ = std::move(account);
    std::vector<AbsentRange> ranges;
    if (const core::PartitionDir* const partition = document_.partition();
        account_ != nullptr && partition != nullptr) {
        ranges =
            absentRanges(*account_, partition->segments.empty() ? INT64_MAX : partition->segments.front().base.value);
    }
    const bool absentDiffers = std::exchange(absent_, ranges) != ranges;
    emit changed();
    if (absentDiffers) {
        emit absentChanged();
    }
}

} // namespace ui
