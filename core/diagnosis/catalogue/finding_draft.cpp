// A finding is one result of a check. Its kind has a row in the catalogue, with sentences that contain {placeholders},
// and with variants that replace some of them. A draft starts from the row's own texts, apply() lays each variant over
// them, and finish() fills the placeholders with the facts, which are the values that the check has supplied.
//
// A fact with a label is also shown to the user as evidence. In a Sentence, `many` is the text, and `one` its singular
// if it has a count. The title, steps and confirmation of an incident (the findings of one cause) are worded later, and
// only for the finding that leads it. So the draft just notes their source in `titleFrom`, `stepsFrom` and
// `confirmFrom`.

#include "core/diagnosis/catalogue/finding_draft.h"

#include <algorithm>
#include <array>
#include <cassert>

#include "core/base/stray_text.h"

namespace core {

const char* expectedAtStartup(BrokerEffect effect)
{
    switch (effect) {
    case BrokerEffect::WillNotStart:
        return TR("This makes startup fail.");
    case BrokerEffect::DirOffline:
        return TR("Startup takes the log directory offline.");
    case BrokerEffect::MakesWorse:
        return TR("Startup discards data because of this.");
    case BrokerEffect::DoesNotNotice:
        return TR("Startup after a clean shutdown does not check this.");
    case BrokerEffect::LeavesIt:
        return TR("Startup leaves this unchanged.");
    case BrokerEffect::Repairs:
        return TR("Startup repairs this.");
    case BrokerEffect::Normal:
        break;
    }
    return TR("This is normal for the broker.");
}

namespace {

const FactSpec* factSpec(const CheckRow& row, std::string_view key)
{
    const FactSpec* const spec = std::ranges::find_if(row.facts, [&](const FactSpec& each) { return key == each.key; });
    return spec == row.facts.end() ? nullptr : spec;
}

bool isAboutIndex(const Finding& finding)
{
    return finding.segment && finding.file.ends_with("index");
}

/// An index stores 4 bytes relative to the base offset, so the places of many entries would repeat half of a text.
bool isOffsetOfStrayText(Offset offset, const Finding& finding)
{
    constexpr std::int64_t kFourBlanks = 0x20202020; // the lowest number that 4 characters make
    return spellsText(offset.value) || (isAboutIndex(finding) && offset >= *finding.segment + kFourBlanks);
}

/// Whether the fact repeats a 4-byte field over which the text of a record may have been written.
bool isShortFieldOfStrayText(const TextArg& fact, const Finding& finding)
{
    if (fact.kind == TextArg::Kind::LogOffset) {
        return isAboutIndex(finding) && fact.number > finding.segment->value &&
               spellsFourCharacters(Offset{fact.number} - *finding.segment);
    }
    return (fact.key == "lengthField" || fact.key == "storedCrc") && spellsFourCharacters(fact.number);
}

} // namespace

std::vector<Evidence> labelledEvidence(const Finding& finding)
{
    std::vector<Evidence> labelled;
    for (const TextArg& value : finding.evidence.list()) {
        const FactSpec* const spec = factSpec(checkRow(finding.id), value.key);
        assert(spec != nullptr && "only a draft adds evidence");
        if (!spellsText(value) && !isShortFieldOfStrayText(value, finding)) {
            labelled.push_back({{{spec->label}}, value, spec->key});
        }
    }
    return labelled;
}

void addUndeclaredFact(Finding& finding, std::string_view key, TextArg value)
{
    value.key = key;
    finding.facts.append({std::move(value)});
}

std::vector<std::string_view> placeholdersOf(std::string_view pattern)
{
    std::vector<std::string_view> keys;
    for (std::size_t open = pattern.find('{'); open != std::string_view::npos; open = pattern.find('{', open + 1)) {
        keys.push_back(pattern.substr(open + 1, pattern.find('}', open) - open - 1));
    }
    return keys;
}

FindingDraft::FindingDraft(std::string_view checkId, Severity level)
    : row_(&checkRow(checkId))
{
    id = checkId;
    severity = level;
    apply(row_->text, 0);
}

FindingDraft::FindingDraft(Finding finished)
    : Finding(std::move(finished))
    , row_(&checkRow(id))
    , plural_(sentence.count.value())
{
}

FindingDraft& FindingDraft::add(std::string_view key, TextArg value)
{
    const FactSpec* const spec = factSpec(*row_, key);
    assert(spec != nullptr && "the row does not declare this fact");
    if (spec != nullptr) {
        value.kind = spec->kind;
        value.key = spec->key;
        if (spec->label != nullptr) {
            evidence.append({value});
        }
        facts_.push_back(std::move(value));
    }
    return *this;
}

FindingDraft& FindingDraft::variant(std::string_view name)
{
    const FindingText* const text =
        std::ranges::find_if(row_->variants, [&](const FindingText& each) { return name == each.variant; });
    assert(text != row_->variants.end() && "the row has no such variant");
    if (text != row_->variants.end()) {
        apply(*text, static_cast<std::uint8_t>(text - row_->variants.begin() + 1));
    }
    return *this;
}

FindingDraft& FindingDraft::advise(const FindingText& text)
{
    assert(*text.message.many == '\0' && "the title is looked up by the row's variants");
    apply(text, UINT8_MAX);
    return *this;
}

FindingDraft& FindingDraft::plural(std::int64_t number)
{
    plural_ = number;
    return *this;
}

/// Takes over the members that `text` sets. `number` is 0 for the row's own text, counts its variants from 1, and is
/// UINT8_MAX for a text of no row.
void FindingDraft::apply(const FindingText& text, std::uint8_t number)
{
    variantTraits = variantTraits | text.traits;
    // A text with its own title or fix does not inherit the consequence or the steps that went with the former one.
    const bool hasConsequence = *text.consequence.many != '\0';
    if (hasConsequence || text.title != nullptr) {
        titleFrom = hasConsequence ? &text : nullptr;
    }
    const bool hasSteps = !text.steps.empty();
    if (hasSteps || text.fix.how != nullptr || text.effect == BrokerEffect::Normal) {
        stepsFrom = hasSteps ? &text : nullptr;
    }
    // A step that confirms the finding means that the files do not prove it. An empty one makes it proven again.
    if (text.confirm.text != nullptr) {
        inferred = *text.confirm.text != '\0';
        confirmFrom = inferred ? &text : nullptr;
    }
    if (*text.message.many != '\0') {
        sentence = {text.message};
        sentenceVariant = number;
    }
    if (text.cause != nullptr) {
        cause = {{text.cause}};
    }
    if (text.effect) {
        effect = *text.effect;
        broker = {}; // it described the previous effect
        harmless = effect == BrokerEffect::Normal;
    }
    if (text.inService != nullptr) {
        broker = {{text.inService}};
    }
    if (text.fix.how != nullptr) {
        repair = {text.fix.verb, text.fix.automatic, {{text.fix.how}}, {{text.fix.loses}}};
        fixVariant = number;
    } else if (text.effect == BrokerEffect::Normal) {
        repair = {RepairVerb::None, false, {{TR("Nothing to do.")}}, {}};
    }
}

void FindingDraft::bind(Text& text) const
{
    std::vector<TextArg> args = text.args.list();
    for (const char* const pattern : {text.sentence.many, text.sentence.one}) {
        for (const std::string_view key : placeholdersOf(pattern)) {
            if (std::ranges::find(args, key, &TextArg::key) != args.end()) {
                continue;
            }
            if (const auto given = std::ranges::find(facts_, key, &TextArg::key); given != facts_.end()) {
                args.push_back(isShortFieldOfStrayText(*given, *this) ? arg::words("***") : *given);
            } else if (key == "segment" && segment) {
                args.push_back(arg::offset(segment->value));
            } else if (key == "file" || key == "dir") {
                args.push_back(arg::path(key == "file" ? file : dir.empty() ? lineOf : dir));
            } else {
                assert(false && "the check did not supply this fact");
                continue;
            }
            args.back().key = key;
        }
    }
    text.args = args;
}

/// Keeps the facts that the texts of an incident will need. Those with a label are in the evidence already.
void FindingDraft::keepIncidentFacts()
{
    std::vector<TextArg> kept;
    const auto keep = [&](std::string_view pattern) {
        for (const std::string_view key : placeholdersOf(pattern)) {
            const auto fact = std::ranges::find(facts_, key, &TextArg::key);
            if (fact != facts_.end() && factSpec(*row_, key)->label == nullptr) {
                kept.push_back(*fact);
            }
        }
    };
    const auto keepOfStep = [&](const StepSpec& step) {
        std::ranges::for_each(std::array{step.text != nullptr ? step.text : "", step.command, step.loses}, keep);
    };
    if (titleFrom != nullptr) {
        keep(titleFrom->consequence.many);
        if (*titleFrom->consequence.one != '\0') {
            kept.push_back(arg::count(plural_.value_or(static_cast<std::int64_t>(count))));
            kept.back().key = kPluralFact;
        }
    }
    if (confirmFrom != nullptr) {
        keepOfStep(confirmFrom->confirm);
    }
    if (stepsFrom != nullptr) {
        std::ranges::for_each(stepsFrom->steps, keepOfStep);
    }
    if (!kept.empty()) {
        facts.append(kept);
    }
}

Finding FindingDraft::finish() &&
{
    keepIncidentFacts();
    for (FindingPlace& place : places) {
        if (place.offset && isOffsetOfStrayText(*place.offset, *this)) {
            place.offset.reset();
        }
    }
    if (broker.empty()) {
        broker = {{expectedAtStartup(effect)}};
    }
    if (*sentence.sentence.one != '\0') {
        sentence.count = plural_.value_or(static_cast<std::int64_t>(count));
    }
    for (Text* const text : {&sentence, &cause, &broker, &repair.how, &repair.loses}) {
        bind(*text);
    }
    return std::move(*static_cast<Finding*>(this));
}

} // namespace core
