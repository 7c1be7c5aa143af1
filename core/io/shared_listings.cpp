#include "core/io/shared_listings.h"

#include <utility>

namespace core {

namespace {

thread_local SharedListings* listingsOfThread = nullptr;

} // namespace

SharedListings::SharedListings()
    : outer_(std::exchange(listingsOfThread, this))
{
}

SharedListings::~SharedListings()
{
    listingsOfThread = outer_;
}

const std::vector<DirEntry>* SharedListings::find(const std::string& path)
{
    if (listingsOfThread == nullptr) {
        return nullptr;
    }
    const auto found = listingsOfThread->byPath_.find(path);
    return found == listingsOfThread->byPath_.end() ? nullptr : &found->second;
}

void SharedListings::offer(const std::string& path, const std::vector<DirEntry>& entries)
{
    constexpr std::size_t kFewestEntries = 256; // the many small directories would crowd out the large ones
    constexpr std::size_t kMostEntriesInAll = 200'000;
    SharedListings* const kept = listingsOfThread;
    if (kept != nullptr && entries.size() >= kFewestEntries && kept->entries_ + entries.size() <= kMostEntriesInAll) {
        kept->byPath_.emplace(path, entries);
        kept->entries_ += entries.size();
    }
}

} // namespace core
