#include "core/diagnosis/answer_types/listed_steps.h"

#include <algorithm>
#include <utility>

#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

/// Says each note once, with the first command that needs it.
void addSetUp(std::vector<ListedStep>& steps)
{
    std::vector<Text> said;
    for (ListedStep& listed : steps) {
        for (const Step& part : listed.parts()) {
            for (const Text& note : part.setUp) {
                if (std::ranges::count(said, note) == 0) {
                    listed.setUp = followedBy(listed.setUp, said.emplace_back(note));
                }
            }
        }
    }
}

/// Takes out the step that keeps brokers stopped, and returns its words for the heading. With a second stop or an
/// earlier start, no one condition holds for the list.
Text takeCondition(std::vector<Step>& steps)
{
    const auto stop = std::ranges::find(steps, StepSpec::Stop, &Step::kind);
    const bool isOnlyStop = std::ranges::count(steps, StepSpec::Stop, &Step::kind) == 1;
    if (!isOnlyStop || steps.size() == 1 || stop->inHeading.empty() ||
        std::any_of(steps.begin(), stop, [](const Step& each) { return each.startsBroker; })) {
        return {};
    }
    Text condition = stop->inHeading;
    steps.erase(stop);
    return condition;
}

bool looksForCopy(const Step& step)
{
    return step.role == StepRole::OffersLoss;
}

/// Whether the repair gives up records of just the problems whose records the other step looks for.
bool isAlternativeTo(const Step& look, const Step& repair)
{
    return looksForCopy(look) && repair.kind == StepSpec::Repair && !repair.loses.empty() && look.host == repair.host &&
           look.incidents == repair.incidents;
}

/// Whether the look for a copy must come before this step, which may give up what that copy has.
bool mustLookBefore(const Step& look, const Step& step)
{
    const bool sharesProblem = std::ranges::find_first_of(look.incidents, step.incidents) != look.incidents.end();
    return step.startsBroker || step.kind == StepSpec::Stop || (!step.loses.empty() && sharesProblem);
}

/// Moves the look for a copy down to its alternative, past the work on other problems.
void bringAlternativesTogether(std::vector<Step>& steps)
{
    for (auto repair = steps.begin(); repair != steps.end(); ++repair) {
        const auto look =
            std::find_if(steps.begin(), repair, [&](const Step& each) { return isAlternativeTo(each, *repair); });
        const auto isInTheWay = [&look](const Step& each) { return mustLookBefore(*look, each); };
        if (look != repair && std::none_of(look + 1, repair, isInTheWay)) {
            std::rotate(look, look + 1, repair);
        }
    }
}

/// The last of several can have a caveat for them all.
bool isSameStepElsewhere(const Step& first, const Step& next)
{
    const bool hasSameWords = first.text == next.text && first.note == next.note;
    const bool onlyAddsCaveats = first.what == next.what && first.advice == next.advice && first.caveats.empty() &&
                                 first.host != next.host && !first.what.empty();
    return (hasSameWords || onlyAddsCaveats) && first.kind == next.kind && first.loses == next.loses &&
           first.repair == nullptr && next.repair == nullptr && !first.command.empty() && !next.command.empty() &&
           first.host.empty() == next.host.empty();
}

bool isSequelOf(const Step& first, const Step& next)
{
    const bool areFetchesOfOneHost =
        first.kind == StepSpec::Fetch && next.kind == StepSpec::Fetch && !first.host.empty() && first.host == next.host;
    return areFetchesOfOneHost || (next.mergesResults && first.kind == StepSpec::Check);
}

std::vector<ListedStep> joinedAcrossPlaces(std::vector<Step> steps)
{
    std::vector<ListedStep> listed;
    for (Step& step : steps) {
        if (!listed.empty() && isSequelOf(listed.back().places.back(), step)) {
            listed.back().sequels.push_back(std::move(step));
            continue;
        }
        if (listed.empty() || !listed.back().sequels.empty() ||
            !isSameStepElsewhere(listed.back().places.back(), step)) {
            listed.emplace_back();
        } else {
            listed.back().places.front().text = step.text;
            listed.back().places.front().note = step.note;
        }
        listed.back().places.push_back(std::move(step));
    }
    return listed;
}

/// Empty for a step that concerns all hosts or none.
Text hostsOfListedStep(const ListedStep& listed)
{
    std::vector<Text> names;
    for (const Step& place : listed.places) {
        const Text name = sentence("%1", {arg::path(place.host)});
        if (!place.host.empty() && std::ranges::count(names, name) == 0) {
            names.push_back(name);
        }
    }
    return names.empty() ? Text() : listPhrase(names, names.size());
}

Text onHostsHeading(const Text& hosts)
{
    return hosts.empty() ? sentence(TR("For the cluster")) : sentence(TR("On %1"), {hosts});
}

Text withCondition(const Text& title, const Text& condition)
{
    return condition.empty() ? title : sentence(TR("%1, while %2"), {title, condition});
}

void numberSteps(std::vector<ListedStep>& steps)
{
    int number = 0;
    for (auto each = steps.begin(); each != steps.end(); ++each) {
        each->number = std::to_string(++number);
        if (const auto next = each + 1; next != steps.end() && isAlternativeTo(each->step(), next->step())) {
            next->number = each->number + 'b';
            each->number += 'a';
            each = next;
        }
    }
}

} // namespace

Text ListedStep::labelOf(const Step& place) const
{
    const bool hasOneHost = std::ranges::all_of(places, [&](const Step& each) { return each.host == place.host; });
    return hasOneHost ? Text() : sentence(TR("%1:"), {arg::path(place.host)});
}

std::vector<Step> ListedStep::parts() const
{
    std::vector<Step> all = places;
    all.insert(all.end(), sequels.begin(), sequels.end());
    return all;
}

std::vector<std::string> ListedStep::replays() const
{
    std::vector<std::string> all;
    for (const Step& place : places) {
        all.insert(all.end(), place.replays.begin(), place.replays.end());
    }
    return all;
}

Text StepListing::title() const
{
    return withCondition(host.empty() ? sentence(TR("What to do")) : sentence(TR("What to do on %1"), {host}),
                         condition);
}

Text StepListing::titled(const Text& beginning) const
{
    return withCondition(host.empty() ? beginning : sentence(TR("%1 (on %2)"), {beginning, host}), condition);
}

StepListing listingOf(std::span<const Step> steps)
{
    StepListing listing;
    std::vector<Step> shown(steps.begin(), steps.end());
    listing.condition = takeCondition(shown);
    bringAlternativesTogether(shown);
    listing.steps = joinedAcrossPlaces(std::move(shown));
    numberSteps(listing.steps);
    addSetUp(listing.steps);

    const auto isOnFirstHost = [&](const Step& step) { return step.host == listing.steps.front().step().host; };
    const auto staysOnFirstHost = [&](const ListedStep& each) {
        return std::ranges::all_of(each.places, isOnFirstHost);
    };
    if (!listing.steps.empty() && std::ranges::all_of(listing.steps, staysOnFirstHost)) {
        listing.host = hostsOfListedStep(listing.steps.front());
        return listing;
    }

    std::optional<Text> before;
    for (ListedStep& each : listing.steps) {
        if (const Text hosts = hostsOfListedStep(each); std::exchange(before, hosts) != hosts) {
            each.heading = onHostsHeading(hosts);
        }
    }
    return listing;
}

} // namespace core
