#include "core/records/query/unsearched_values.h"

namespace core {

Text unsearchedValuesNote(std::int64_t values)
{
    if (values == 0) {
        return {};
    }
    return {.sentence = {TR_N("%n values were not searched for fields, because they are too large, "
                              "nested too deeply or cannot be decoded."),
                         "%n value was not searched for fields, because it is too large, nested too deeply or cannot "
                         "be decoded."},
            .count = values};
}

} // namespace core
