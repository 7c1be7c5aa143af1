#include "core/storage/segment/segment_summaries.h"

namespace core {

bool SegmentSummaries::wants(const FileContent& log) const
{
    if (log.source() == 0 || log.size() < limits_.smallestLog) {
        return false;
    }
    const std::scoped_lock lock(mutex_);
    return bySource_.contains(log.source()) || log.size() >= bySource_.size() * limits_.logBytesPerSummary;
}

bool SegmentSummaries::mayHave(std::uint64_t logBytes) const
{
    const std::scoped_lock lock(mutex_);
    return logSizes_.contains(logBytes);
}

std::shared_ptr<const void> SegmentSummaries::findPart(std::uint64_t source, const PartKey& key) const
{
    const std::scoped_lock lock(mutex_);
    const auto summary = bySource_.find(source);
    if (summary == bySource_.end()) {
        return nullptr;
    }
    const auto part = summary->second.parts.find(key);
    return part != summary->second.parts.end() ? part->second.value : nullptr;
}

void SegmentSummaries::keepPart(std::uint64_t source, const PartKey& key, KeptPart part)
{
    constexpr std::uint64_t kBookkeepingBytes = 256;
    part.bytes += kBookkeepingBytes;
    if (source == 0 || part.bytes > limits_.memoryBytes) {
        return;
    }

    const std::scoped_lock lock(mutex_);
    if (part.isBulky && !makeRoomForBulky(part.bytes)) {
        return;
    }
    while (bytes_ + part.bytes > limits_.memoryBytes) {
        if (unpinnedSources_.empty()) {
            return;
        }
        dropOldestUnpinned();
    }

    const auto [summary, isNewSummary] = bySource_.try_emplace(source, Summary{.number = arrivals_});
    if (isNewSummary) {
        unpinnedSources_[arrivals_++] = source;
    }
    const auto [kept, isNewPart] = summary->second.parts.try_emplace(key, KeptPart{});
    if (!isNewPart) {
        subtract(key, kept->second);
    }
    logSizes_.insert(key.logBytes);
    bytes_ += part.bytes;
    bulkyBytes_ += part.isBulky ? part.bytes : 0;
    kept->second = std::move(part);
}

void SegmentSummaries::subtract(const PartKey& key, const KeptPart& part)
{
    logSizes_.erase(logSizes_.find(key.logBytes));
    bytes_ -= part.bytes;
    bulkyBytes_ -= part.isBulky ? part.bytes : 0;
}

bool SegmentSummaries::makeRoomForBulky(std::uint64_t bytes)
{
    const auto fits = [&] { return bulkyBytes_ + bytes <= limits_.memoryBytes / 2; };
    for (auto oldest = unpinnedSources_.begin(); oldest != unpinnedSources_.end() && !fits(); ++oldest) {
        std::erase_if(bySource_.at(oldest->second).parts, [this](const auto& each) {
            const auto& [key, part] = each;
            if (part.isBulky) {
                subtract(key, part);
            }
            return part.isBulky;
        });
    }
    return fits();
}

void SegmentSummaries::dropOldestUnpinned()
{
    const std::uint64_t source = unpinnedSources_.extract(unpinnedSources_.begin()).mapped();
    for (const auto& [key, part] : bySource_.at(source).parts) {
        subtract(key, part);
    }
    bySource_.erase(source);
}

void SegmentSummaries::setPinned(std::uint64_t source, bool pinned)
{
    const std::scoped_lock lock(mutex_);
    const auto summary = bySource_.find(source);
    if (summary == bySource_.end()) {
        return;
    }
    if (pinned) {
        unpinnedSources_.erase(summary->second.number);
    } else {
        unpinnedSources_[summary->second.number] = source;
    }
}

void SegmentSummaries::unpinAll()
{
    const std::scoped_lock lock(mutex_);
    for (const auto& [source, summary] : bySource_) {
        unpinnedSources_[summary.number] = source;
    }
}

void SegmentSummaries::clear()
{
    const std::scoped_lock lock(mutex_);
    bySource_.clear();
    unpinnedSources_.clear();
    logSizes_.clear();
    bytes_ = 0;
    bulkyBytes_ = 0;
}

} // namespace core
