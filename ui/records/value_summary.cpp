// previewOfValue() looks for something to highlight in up to three ways, and stops at the first that finds a match:
//   1. in a summary of the start of the value;
//   2. for a JSON object, in a summary of a much longer part, which is then cropped to the match;
//   3. in the raw bytes, which are then shown around the match without a summary.
//
// The MatchFinder knows the user's filter: conditions on a member, such as `state: refund`, and searched text. A member
// is named by its path of names and array indexes. A MarkedText is text with ranges of characters to style: the `names`
// of members and the `matches`. payloadText() makes bytes printable, and its last argument says that more follow.

#include "ui/records/value_summary.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace ui {

namespace {

constexpr std::size_t kValuePreviewBytes = 400;
constexpr std::size_t kMostSummarizedBytes = 64 << 10; // in search of a matching member
constexpr std::size_t kShownBeforeMatch = 60;
constexpr std::size_t kDeepestMatchedMember = 64;

/// A JSON string without its quotes. The closing one is missing if the text was cut.
QStringView withoutJsonQuotes(QStringView token)
{
    if (!token.startsWith(u'"')) {
        return token;
    }
    return token.size() > 1 && token.endsWith(u'"') ? token.mid(1, token.size() - 2) : token.mid(1);
}

/// What a filter compares: a string without quotes and escapes.
std::string contentOfToken(QStringView token)
{
    if (!token.contains(u'\\')) {
        return withoutJsonQuotes(token).toString().toStdString();
    }
    return QJsonDocument::fromJson('[' + token.toUtf8() + ']').array().at(0).toString().toStdString();
}

/// Rewrites JSON token by token. No parser is used, because a preview ends anywhere and a value may be invalid.
class JsonSummary {
public:
    JsonSummary(QStringView json, const core::MatchFinder& finder)
        : json_(json)
        , finder_(finder)
    {
    }

    MarkedText write()
    {
        while (at_ < json_.size()) {
            const QChar c = json_[at_];
            if (c == u'{' || c == u'[') {
                open(c);
            } else if (c == u'}' || c == u']') {
                close(c);
            } else if (c == u',') {
                separate();
            } else {
                nameOrScalar();
            }
        }
        return std::move(summary_);
    }

private:
    struct Container {
        bool isArray = false;
        bool hasBrackets = true; // the outermost object needs none
        int index = 0;
        qsizetype itemStart = 0; // in the summary, of the current member or element
    };

    void open(QChar bracket)
    {
        const bool isOutermost = at_++ == 0;
        if (!isOutermost) {
            summary_.text += bracket;
        }
        open_.push_back({.isArray = bracket == u'[', .hasBrackets = !isOutermost, .itemStart = summary_.text.size()});
        field_.path.emplace_back("0"); // in an object, the first name replaces it
    }

    void close(QChar bracket)
    {
        ++at_;
        if (open_.empty() || open_.back().hasBrackets) {
            summary_.text += bracket;
        }
        if (!open_.empty()) {
            open_.pop_back();
            field_.path.pop_back();
        }
    }

    void separate()
    {
        ++at_;
        const bool isInObject = !open_.empty() && !open_.back().isArray;
        summary_.text += isInObject ? u"  " : u", ";
        if (!open_.empty()) {
            open_.back().itemStart = summary_.text.size();
            field_.path.back() = std::to_string(++open_.back().index);
        }
    }

    /// At least one character.
    QStringView takeToken()
    {
        const qsizetype from = at_++;
        if (json_[from] == u'"') {
            while (at_ < json_.size() && json_[at_] != u'"') {
                at_ += json_[at_] == u'\\' ? 2 : 1;
            }
            at_ = std::min(at_ + 1, json_.size());
        } else {
            while (at_ < json_.size() && !QStringView(u",:]}").contains(json_[at_])) {
                ++at_;
            }
        }
        return json_.mid(from, at_ - from);
    }

    void nameOrScalar()
    {
        const QStringView token = takeToken();
        summary_.text += token == u"\"\"" ? token : withoutJsonQuotes(token);
        if (open_.empty()) {
            return;
        }

        const qsizetype itemStart = open_.back().itemStart;
        const bool isSearched = !finder_.empty() && open_.size() <= kDeepestMatchedMember;
        if (at_ < json_.size() && json_[at_] == u':') {
            ++at_;
            summary_.text += u": ";
            summary_.names.emplace_back(itemStart, summary_.text.size());
            if (isSearched) {
                field_.path.back() = contentOfToken(token);
            }
            return;
        }

        // A value at the very end of the text may be cut off, and must not match by its first part.
        const bool isComplete = at_ < json_.size();
        if (isSearched && isComplete && finder_.matchesField(field_, contentOfToken(token))) {
            summary_.matches.emplace_back(itemStart, summary_.text.size());
        }
    }

    QStringView json_;
    const core::MatchFinder& finder_;
    qsizetype at_ = 0;
    std::vector<Container> open_;
    core::RecordField field_; // its path has a step for each of open_
    MarkedText summary_;
};

/// Summarizes the first `bytes` of a value.
MarkedText summaryOfStart(core::Bytes value, std::size_t bytes, PayloadForm form, const core::MatchFinder& finder)
{
    const QString text = payloadText(value.first(std::min(value.size(), bytes)), form, value.size() > bytes);
    MarkedText summary = form == PayloadForm::Json ? summaryOfJson(text, finder) : MarkedText{.text = text};
    if (form != PayloadForm::Hex) {
        markSearchedText(summary, finder, core::RecordField::Part::Value);
    }
    return summary;
}

/// A row keeps only a short text, however long the value is.
MarkedText croppedToFirstMatch(const MarkedText& whole)
{
    const qsizetype from = std::max<qsizetype>(0, whole.matches.front().first - qsizetype{kShownBeforeMatch});
    const qsizetype to = std::min(whole.text.size(), from + qsizetype{kValuePreviewBytes});
    const QString before = from > 0 ? QStringLiteral("…") : QString();
    const QString after = to < whole.text.size() ? QStringLiteral("…") : QString();

    const auto crop = [&](const std::vector<MarkedText::Stretch>& stretches) {
        std::vector<MarkedText::Stretch> kept;
        const qsizetype shift = before.size() - from;
        for (const auto& [start, end] : stretches) {
            if (start < to && end > from) {
                kept.emplace_back(std::max(start, from) + shift, std::min(end, to) + shift);
            }
        }
        return kept;
    };
    return {.text = before + whole.text.mid(from, to - from) + after,
            .names = crop(whole.names),
            .matches = crop(whole.matches)};
}

/// The bytes around a match as plain text.
MarkedText textAroundMatch(core::Bytes value, const core::MatchedRange& match, PayloadForm form)
{
    const PayloadForm plain = form == PayloadForm::Hex ? PayloadForm::Hex : PayloadForm::Text;
    const QString gap = form == PayloadForm::Hex ? QStringLiteral(" ") : QString();
    std::size_t from = match.from - std::min(match.from, kShownBeforeMatch);
    while (from < match.from && (value[from] & std::byte{0xC0}) == std::byte{0x80}) { // inside a UTF-8 character
        ++from;
    }
    const std::size_t to = std::min(value.size(), from + kValuePreviewBytes);
    const std::size_t matchEnd = std::min(match.to, to);

    MarkedText shown{.text = from > 0 ? QStringLiteral("…") : QString()};
    if (from < match.from) {
        shown.text += payloadText(value.subspan(from, match.from - from), plain) + gap;
    }
    const qsizetype start = shown.text.size();
    shown.text += payloadText(value.subspan(match.from, matchEnd - match.from), plain);
    shown.matches.emplace_back(start, shown.text.size());
    if (matchEnd < value.size()) {
        shown.text += gap + payloadText(value.subspan(matchEnd, to - matchEnd), plain, to < value.size());
    }
    return shown;
}

} // namespace

MarkedText summaryOfJson(const QString& json, const core::MatchFinder& finder)
{
    return json.startsWith(u"{\"") ? JsonSummary(json, finder).write() : MarkedText{.text = json};
}

void markSearchedText(MarkedText& shown, const core::MatchFinder& finder, core::RecordField::Part part)
{
    if (!finder.looksIn(part)) {
        return;
    }
    const std::string utf8 = shown.text.toStdString();
    const auto charactersBefore = [&utf8](std::size_t byte) {
        return QString::fromUtf8(utf8.data(), static_cast<qsizetype>(byte)).size();
    };
    for (const core::MatchedRange& range : finder.findText(part, utf8)) {
        shown.matches.emplace_back(charactersBefore(range.from), charactersBefore(range.to));
    }
    std::ranges::sort(shown.matches);
}

MarkedText previewOfValue(core::Bytes value, PayloadForm form, const core::MatchFinder& finder)
{
    MarkedText start = summaryOfStart(value, kValuePreviewBytes, form, finder);
    if (!start.matches.empty() || !finder.looksIn(core::RecordField::Part::Value)) {
        return start;
    }

    const bool hasMoreMembers = !start.names.empty() && value.size() > kValuePreviewBytes;
    if (hasMoreMembers) {
        const MarkedText longer = summaryOfStart(value, kMostSummarizedBytes, form, finder);
        if (!longer.matches.empty()) {
            return croppedToFirstMatch(longer);
        }
    }

    // The match lies even further back, or it has characters that a summary leaves out or escapes.
    const auto inBytes = finder.findText(core::RecordField::Part::Value, core::textOf(value));
    return inBytes.empty() ? start : textAroundMatch(value, inBytes.front(), form);
}

} // namespace ui
