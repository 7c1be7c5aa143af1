#pragma once
// Lets a wait below an interface without a RunContext, such as Directory, see that its work was stopped.

#include <stop_token>
#include <utility>

namespace core {

/// Sets the stop token of this thread while it exists.
class StopScope {
public:
    explicit StopScope(std::stop_token token)
        : outer_(std::exchange(current(), std::move(token)))
    {
    }
    StopScope(const StopScope&) = delete;
    StopScope& operator=(const StopScope&) = delete;
    ~StopScope() { current() = std::move(outer_); }

    static bool stopRequested() { return current().stop_requested(); }

private:
    static std::stop_token& current()
    {
        thread_local std::stop_token token;
        return token;
    }

    std::stop_token outer_;
};

} // namespace core
