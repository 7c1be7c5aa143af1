#pragma once
// Words of which the beginning is shown in bold, or alone where room is short.

#include "core/base/text.h"

namespace core {

struct Phrase {
    Text lead = {};
    Text rest = {};

    Text whole() const;
};

/// The lead is the first of the texts that followedBy() has joined. A single text is all lead, however many sentences
/// it has, because its translation may have others.
Phrase phraseOf(const Text& paragraph);

} // namespace core
