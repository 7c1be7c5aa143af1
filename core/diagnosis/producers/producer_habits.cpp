#include "core/diagnosis/producers/producer_habits.h"

#include <algorithm>
#include <utility>

namespace core {

void ProducerHabits::take(const BatchHeader& header, const ReplayStep& step)
{
    if (!header.isControl()) {
        if (!current_ && header.isTransactional() && header.baseOffset >= context_.partition().logStart()) {
            current_ = AbortedRun{.first = header.baseOffset};
        }
        takeData(header);
        return;
    }

    if (step.kind != ReplayStep::Kind::Marker || !step.abort) {
        endRun();
    } else if (current_ && replay_.state().openTransactions().empty()) {
        // While another transaction is open, its records may still be committed.
        current_->records += std::exchange(undecidedRecords_, 0);
        current_->last = header.lastOffset;
    }
}

void ProducerHabits::endRun()
{
    if (current_ && current_->records > longest_.records) {
        longest_ = *current_;
    }
    current_.reset();
    undecidedRecords_ = 0;
}

void ProducerHabits::endPartition()
{
    endRun();
    const std::optional<PartitionDirName>& name = context_.partition().name;
    if (name && !name->topic.starts_with("__")) {
        reportAbortedRun();
        reportShortLivedProducers();
    }
}

void ProducerHabits::reportAbortedRun()
{
    // Single aborts are ordinary. This many records take a consumer several fetches, or ten full polls.
    constexpr std::int64_t kFewestRecords = 5'000;
    if (longest_.records < kFewestRecords) {
        return;
    }
    FindingDraft note = context_.draft("txn-long-aborted-run", Severity::Info, nullptr, {});
    note.fact("firstOffset", longest_.first).fact("lastOffset", longest_.last).fact("records", longest_.records);
    context_.report(std::move(note.fact("offset", longest_.last + 1)));
}

/// The replay drops the producers that a snapshot no longer has, so these are about those in the broker's memory.
void ProducerHabits::reportShortLivedProducers()
{
    constexpr std::int64_t kFewestProducers = 1'000;
    const ProducerState& state = replay_.state();
    if (std::cmp_less(state.size(), kFewestProducers)) {
        return;
    }

    // The sequence numbers of a first batch begin at 0. A transactional producer begins there with every new epoch.
    const auto wroteOneBatch = [&state](std::int64_t id) {
        const ProducerState::Producer* const producer = state.find(id);
        return producer != nullptr && producer->entry.producerEpoch == 0 &&
               producer->entry.lastSequence == producer->entry.offsetDelta;
    };
    const std::int64_t shortLived = std::ranges::count_if(state.producerIds(), wroteOneBatch);
    if (shortLived >= kFewestProducers) {
        FindingDraft note = context_.draft("producers-short-lived", Severity::Info, nullptr, {});
        context_.report(std::move(note.fact("producers", shortLived)));
    }
}

} // namespace core
