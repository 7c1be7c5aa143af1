#include "core/diagnosis/log/wrong_bytes_total.h"

#include <map>

#include "core/base/escape.h"
#include "core/io/path.h"

namespace core {

namespace {

const char* foreignContentName(WrongBytes::Kind kind)
{
    if (kind == WrongBytes::Kind::Copy) {
        return "copy";
    }
    return kind == WrongBytes::Kind::Text ? "text" : "repeated-byte";
}

} // namespace

void WrongBytesTotal::Runs::add(const WrongBytes& run)
{
    if (runs++ == 0) {
        first = run;
    }
    bytes += run.bytes.size();
}

Text WrongBytesTotal::Runs::phrase() const
{
    const TextArg size = arg::count(static_cast<std::int64_t>(bytes));
    const TextArg position = arg::byte(static_cast<std::int64_t>(first.bytes.from));
    const Text where = runs == 1
                           ? sentence(TR("%1 bytes of %2 at position %3"), {size, first.contentPhrase(), position})
                           : sentence(TR("%1 bytes of %2 in %3 places, the first at position %4"),
                                      {size, first.contentPhrase(), arg::count(runs), position});
    const bool isCopy = first.kind == WrongBytes::Kind::Copy;
    return isCopy ? sentence(TR("%1, a copy of %2"), {where, first.source.phrase()}) : where;
}

void WrongBytesTotal::add(const std::vector<WrongBytes>& wrong)
{
    for (const WrongBytes& run : wrong) {
        if (run.kind == WrongBytes::Kind::Zeros) {
            zeros_.add(run);
        } else if (run.kind != WrongBytes::Kind::FlippedBit) {
            foreign_.push_back(run);
        }
    }
}

void WrongBytesTotal::addCopies(std::span<const WrongBytes> copies, std::span<const FindingPlace> places)
{
    for (const FindingPlace& place : copies.empty() ? places.first(0) : places) {
        foreign_ = withCopies(std::move(foreign_), copies, {place.filePos, place.filePos + place.length});
    }
}

void WrongBytesTotal::addFactsTo(FindingDraft& finding) const
{
    Text phrase;
    if (zeros_.runs > 0) {
        finding.fact("zeroFrom", zeros_.first.bytes.from).fact("zeroBytes", zeros_.first.bytes.size());
        phrase = zeros_.phrase();
    }

    if (!foreign_.empty()) {
        const WrongBytes& first = foreign_.front();
        finding.fact("foreignFrom", first.bytes.from).fact("foreignBytes", first.bytes.size());
        finding.fact("foreignContent", std::string(foreignContentName(first.kind)));
        if (first.kind == WrongBytes::Kind::Copy) {
            addSourceFacts(finding, first.source);
        }
    }

    std::map<std::pair<WrongBytes::Kind, std::byte>, Runs> byContent;
    for (const WrongBytes& run : foreign_) {
        byContent[{run.kind, run.repeated}].add(run);
    }
    for (const auto& [content, runs] : byContent) {
        phrase = phrase.empty() ? runs.phrase() : sentence(TR("%1, and %2"), {phrase, runs.phrase()});
    }
    finding.phrase("wrongBytes", phrase);
}

void WrongBytesTotal::blameIn(FindingDraft& finding) const
{
    if (empty()) {
        return;
    }
    addFactsTo(finding.variant("has-wrong-bytes"));

    // A repeated byte can also be what erased flash memory reads as.
    const auto isMisplaced = [](const WrongBytes& each) { return each.kind != WrongBytes::Kind::RepeatedByte; };
    if (std::ranges::any_of(foreign_, isMisplaced)) {
        finding.variant("misplaced-write");
    }
}

void addSourceFacts(FindingDraft& finding, const CopySource& source)
{
    finding.fact("original", escapeName(joinPath(source.dir, source.file))).fact("originalPosition", source.pos);
}

} // namespace core
