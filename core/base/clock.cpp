#include "core/base/clock.h"

#include <chrono>

namespace core {

TimestampMs systemTime()
{
    using namespace std::chrono;
    return {duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count()};
}

} // namespace core
