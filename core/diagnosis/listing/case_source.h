#pragma once

#include <functional>

namespace core {

class Case;

/// Gives the case of the listed files, or null if that is not known yet. Opening a case takes time, so a listing only
/// asks when the files of a partition leave a question.
using CaseSource = std::function<const Case*()>;

} // namespace core
