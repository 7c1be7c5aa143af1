#include "ui/size/size_words.h"

#include <QLocale>

#include <algorithm>
#include <cmath>
#include <span>

#include "core/base/escape.h"
#include "core/records/query/serde_guess.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// A power of two needs no decimals.
QString roundSizeText(std::uint64_t bytes)
{
    return formatBytes(bytes).replace(QLocale().decimalPoint() + QStringLiteral("0 "), QStringLiteral(" "));
}

} // namespace

double shareOf(std::uint64_t part, std::uint64_t whole)
{
    return whole == 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
}

QString percentText(double share, int decimals)
{
    const double smallest = std::pow(10.0, -decimals);
    const double percent = 100 * share;
    if (percent > 0 && percent < smallest / 2) {
        return QStringLiteral("< %1 %").arg(QLocale().toString(smallest, 'f', decimals));
    }
    return QStringLiteral("%1 %").arg(QLocale().toString(percent, 'f', decimals));
}

QString sizeRangeText(const core::SizeRange& range)
{
    constexpr std::uint64_t kKibibyte = 1024;
    const std::uint64_t from = core::smallestSizeIn(range.fromClass);
    const std::uint64_t end = core::smallestSizeIn(range.toClass);
    QString last = roundSizeText(end < kKibibyte ? end - 1 : end);
    if (end == from + 1) {
        return last;
    }

    QString first = roundSizeText(from);
    if (first.section(u' ', -1) == last.section(u' ', -1)) {
        first = first.section(u' ', 0, -2); // both have the same unit
    }
    return QStringLiteral("%1 – %2").arg(first, last);
}

QString keyText(const std::optional<core::KeptKey>& key)
{
    if (!key) {
        return QStringLiteral("null");
    }
    if (key->bytes.empty()) {
        return QStringLiteral("\"\"");
    }

    const core::Bytes stored = std::as_bytes(std::span(key->bytes));
    std::string json;
    if (!key->isCut && core::SchemaDecoder().appendJson(json, {.key = stored}, core::RecordPart::Key).hasValue()) {
        return payloadText(core::textAsBytes(json), PayloadForm::Text);
    }
    if (const auto preview = key->isCut ? std::nullopt : core::markedGuess(stored, core::RecordPart::Key)) {
        return payloadText(std::as_bytes(std::span(*preview)), PayloadForm::Text, false);
    }

    const bool hasControlBytes = std::ranges::any_of(key->bytes, [](unsigned char byte) { return byte < ' '; });
    const bool isText = !hasControlBytes && (key->isCut || core::isUtf8(key->bytes));
    return payloadText(stored, isText ? PayloadForm::Text : PayloadForm::Hex, key->isCut);
}

} // namespace ui
