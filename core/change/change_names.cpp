#include "core/change/change_names.h"

#include <algorithm>
#include <array>
#include <utility>

namespace core {

namespace {

using State = ChangeRecord::State;

constexpr auto kStates = std::to_array<std::pair<State, std::string_view>>({
    {State::Started, "started"},
    {State::Done, "done"},
    {State::Undoing, "undoing"},
    {State::Undone, "undone"},
});
constexpr auto kKinds = std::to_array<std::pair<StepKind, const char*>>({
    {StepKind::MakeDir, "make-dir"},
    {StepKind::Unlink, "unlink"},
    {StepKind::Rename, "rename"},
    {StepKind::Truncate, "truncate"},
    {StepKind::Extend, "extend"},
    {StepKind::Write, "write"},
    {StepKind::RenameDir, "rename-dir"},
    {StepKind::MoveOut, "move-out"},
    {StepKind::MoveIn, "move-in"},
    {StepKind::Attributes, "attributes"},
});

} // namespace

std::string_view changeStateName(State state)
{
    const auto* const at = std::ranges::find(kStates, state, &std::pair<State, std::string_view>::first);
    return at == kStates.end() ? "unreadable" : at->second; // no journal has that state
}

std::optional<State> parseChangeState(std::string_view name)
{
    const auto* const at = std::ranges::find(kStates, name, &std::pair<State, std::string_view>::second);
    return at == kStates.end() ? std::nullopt : std::optional(at->first);
}

const char* stepKindName(StepKind kind)
{
    return std::ranges::find(kKinds, kind, &std::pair<StepKind, const char*>::first)->second;
}

std::optional<StepKind> parseStepKind(std::string_view name)
{
    const auto* const at = std::ranges::find_if(kKinds, [name](const auto& kind) { return name == kind.second; });
    return at == kKinds.end() ? std::nullopt : std::optional(at->first);
}

} // namespace core
