#pragma once
// The permission to start in the verdict bar. core judges and words it.

#include "ui/document/start_words.h"

namespace ui {

class Document;

/// Puts the permission before the predicted startup. A partition that was opened alone has none.
void addPermission(const Document& document, StartWords& start);

} // namespace ui
