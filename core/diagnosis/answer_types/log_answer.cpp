#include "core/diagnosis/answer_types/log_answer.h"

namespace core {

std::string_view answerKindName(LogAnswer::Kind kind)
{
    switch (kind) {
    case LogAnswer::Kind::StillAProblem:
        return "still-a-problem";
    case LogAnswer::Kind::NotSent:
        return "not-sent";
    case LogAnswer::Kind::NotInFiles:
        return "not-in-files";
    case LogAnswer::Kind::Over:
        break;
    }
    return "over";
}

} // namespace core
