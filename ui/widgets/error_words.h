#pragma once
// An error inside a sentence of the window.

#include "core/base/result.h"
#include "ui/widgets/words.h"

namespace ui {

/// The message without a final period, for a sentence such as "Nothing was changed: %1." Most messages have none, but
/// a refusal that quotes a failed precondition does.
inline QString reasonText(const core::Error& error)
{
    return localized(core::sentence("%1", {core::arg::clause(error.message())}));
}

} // namespace ui
