// The scrubbers and the reader of replica assignments. The first byte selects the topic.
#include <cstdint>

#include "core/format/java_text.h"
#include "core/remedy/capacity/reassignment.h"
#include "core/remedy/scrub/scrub_parts.h"
#include "core/storage/segment/batch_finder.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    fuzz::Input input(data, size);
    core::ScrubState state;
    if (const int topic = input.byte() % 6; topic < 5) {
        state.topic = static_cast<core::InternalTopic>(topic);
    }
    const auto file = core::FileContent::ofMemory(fuzz::owned(input.rest()));
    std::uint64_t written = 0;
    const core::ScrubSink sink = [&written](core::Bytes bytes) {
        written += bytes.size();
        return true;
    };
    fuzz::require(core::scrubLog(file, {}, state, {}, sink) && written == file.size(), "a log keeps its size");
    if (const auto header = core::wholeEntryAt(file.bytes(), 0)) { // as if its checksum were valid
        core::scrubBatch(file.bytes(0, header->size), state);
    }
    for (int kind = 1; kind < static_cast<int>(core::FileKind::Foreign); ++kind) {
        core::scrubSideFile(file, static_cast<core::FileKind>(kind), state, sink);
    }
    if (const auto read = core::readReassignment(core::textOf(file.bytes()))) {
        core::reassignmentJson(read.value());
    }
    return 0;
}
