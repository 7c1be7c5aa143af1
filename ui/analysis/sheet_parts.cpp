// A sheet (core::Sheet) is the result of an analysis, such as that of the Groups page, as values that are not yet
// formatted. This file gives them text and colour. A tone says how good or bad something is, and a Look is the window's
// colour and sign for that. A cell is a plain value (TextArg), a translatable sentence (Text), a fraction (SheetShare)
// or empty.

#include "ui/analysis/sheet_parts.h"

#include <QLocale>

#include "ui/document/start_words.h"
#include "ui/widgets/words.h"

namespace ui {

std::optional<Look> lookOf(core::SheetTone tone)
{
    switch (tone) {
    case core::SheetTone::Ok:
        return Look::Ok;
    case core::SheetTone::Info:
        return Look::Info;
    case core::SheetTone::Degraded:
        return Look::Slow;
    case core::SheetTone::Wrong:
        return Look::Wrong;
    case core::SheetTone::Loss:
        return Look::Loss;
    case core::SheetTone::Plain:
        break;
    }
    return std::nullopt;
}

QString cellText(const core::SheetCell& cell)
{
    if (const auto* value = std::get_if<core::TextArg>(&cell)) {
        return localized(*value);
    }
    if (const auto* share = std::get_if<core::SheetShare>(&cell)) {
        return QLocale().toString(share->shown(), 'f', 1) + QLatin1String(share->percent ? " %" : "");
    }
    const auto* text = std::get_if<core::Text>(&cell);
    return text != nullptr ? localized(*text) : QString();
}

QString joined(const std::vector<core::Text>& sentences)
{
    return paragraphOf(localizedAll(sentences));
}

} // namespace ui
