#include "ui/document/shown_account.h"

#include <algorithm>

#include "core/offsets/account_text.h"
#include "core/offsets/make_account.h"
#include "ui/document/document.h"

namespace ui {

std::vector<AbsentRange> absentRanges(const core::Account& account, std::int64_t firstBase)
{
    using enum core::OffsetState;
    std::vector<AbsentRange> absent;
    for (const core::AccountRange& range : account.ranges) {
        const bool drawn =
            range.state == Tiered || range.state == GivenUp || range.state == NotSent || range.state == Missing;
        const std::int64_t to = drawn                    ? range.offsets.to.value
                                : range.state == Deleted ? std::min(range.offsets.to.value, firstBase)
                                                         : 0;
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

core::Text countPhrase(const core::Account& account, const AbsentRange& range)
{
    const core::AccountRange* const whole = account.at(core::Offset{range.from});
    const bool inferred = whole != nullptr && whole->inferred;
    return core::partPhrase(account, {range.fate.state, range.fate.unless, range.to - range.from, inferred});
}

std::optional<std::int64_t> nextRangeOf(const core::Account& account, const Fate& fate, std::int64_t offset)
{
    std::optional<std::int64_t> first;
    for (const core::AccountRange& range : account.ranges) {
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
    // Without a signal: whoever shows the account starts anew with a glance anyway.
    connect(&document, &Document::glanceReady, this, [this] {
        account_ = checked_ = nullptr;
        absent_.clear();
        glancing_ = false;
    });
    connect(&document, &Document::settingsReady, this, &ShownAccount::glance);
    connect(&document, &Document::verdictChanged, this, &ShownAccount::takeChecked);
    connect(&document, &Document::logGrew, this, &ShownAccount::grow);
    takeChecked();
    glance();
}

/// The check of a large partition takes long, and a missing segment shows without it.
void ShownAccount::glance()
{
    const std::shared_ptr<const core::PartitionDir> partition = document_.sharedPartition();
    const std::shared_ptr<const core::Case> subject = document_.subject();
    if (partition == nullptr || subject == nullptr || checked_ != nullptr || !document_.glance().opened.file.empty()) {
        return;
    }
    glancing_ = true;
    document_.run<core::Account>(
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
    const SharedAssessment checked = document_.partition() != nullptr ? document_.assessment() : nullptr;
    if (checked == nullptr) {
        return;
    }
    glancing_ = false;
    std::shared_ptr<const core::Account> own;
    if (checked->accounts.size() == 1) { // only the open replica is in view
        own = {checked, &checked->accounts.front().account};
    }
    if (own != checked_ || own == nullptr) {
        checked_ = own;
        set(own);
        grow();
    }
}

/// What a broker has appended since was not checked.
void ShownAccount::grow()
{
    const std::optional<core::Offset> end = document_.glance().logEnd;
    if (account_ == nullptr || !document_.isFollowing() || !end || *end <= account_->end()) {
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
    const bool other = std::exchange(absent_, ranges) != ranges;
    emit changed();
    if (other) {
        emit absentChanged();
    }
}

} // namespace ui
