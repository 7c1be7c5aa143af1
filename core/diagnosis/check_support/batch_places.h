#pragma once
// Batches of one segment that share a finding: how many, the first places, and the first header for the words.

#include "core/diagnosis/check_support/check_context.h"
#include "core/format/inner_message.h"

namespace core {

struct BatchPlaces {
    PlaceList list;
    BatchHeader first; // of the first place
    bool empty() const { return list.empty(); }
    std::int64_t count() const { return static_cast<std::int64_t>(list.count); }
    void add(const BatchHeader& header) { add(header, static_cast<std::uint64_t>(header.pos.value), header.size); }
    void add(const BatchHeader& header, std::uint64_t from, std::uint64_t length)
    {
        if (list.empty()) {
            first = header;
        }
        list.add({from, length, header.baseOffset});
    }
};

} // namespace core
