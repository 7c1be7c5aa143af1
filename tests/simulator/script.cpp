#include "tests/simulator/script.h"

#include <algorithm>
#include <random>
#include <span>
#include <sstream>
#include <stdexcept>

namespace sim {
namespace {

/// `a|b` draws one of the words, `1..9` a number. A word that is repeated is more likely.
struct Form {
    int weight;
    std::string_view lines;
};

constexpr std::string_view kCluster = "cluster brokers=3|3|3|3|3|1 mode=elr|elr|kraft|zookeeper disks=1|1|1|2";
constexpr std::string_view kTopic =
    "topic kind=plain|plain|compacted|compacted|transactional|transactional|both "
    "replicas=3|3|3|2 first=1..3 min-isr=1|2|2 unclean=0|0|0|0|0|1 segment=1500|3000|9000 "
    "codec=0|0|0|0|1|2|3|4 second-disk=0|1|23|123|123 tiered=0|0|0|1";

// `$b` and `$t` stand for one broker and one topic throughout the lines of a form, and `*` for a few other events.
constexpr Form kLife[] = {
    {50, "write topic=$t producer=0..2 records=1..4 key=0..11 bytes=10..120"},
    {10, "delete topic=$t key=0..11"},
    {14, "end topic=$t producer=1..2 commit=0|1"},
    {4, "roll topic=$t broker=$b"},
    {4, "clean topic=$t brokers=1|2|3|12|13|23|123|123"},
    {2, "roll topic=$t broker=1;roll topic=$t broker=2;roll topic=$t broker=3;clean topic=$t brokers=123;wait;wait;"
        "clean topic=$t brokers=12|13|23|123"},
    {3, "wait"},
    {3, "upload;retain brokers=1|23|123|123"},
    {2, "retain brokers=1|2|3|123"},
    {1, "delete-records topic=$t at=0..500"},
    {3, "backup"},
    {2, "elect topic=$t"},
    {2, "stop broker=$b;*;start"},
    {1, "kill broker=$b;*;start"},
    {1, "crash topic=$t reaches=0|1|2|3;*;start"},
    {2, "lag brokers=$b;*;catch-up"},
    {1, "stop broker=$b"},
    {1, "lag brokers=$b"},
    {1, "lag brokers=123;*;stop broker=$b;catch-up;elect-unclean topic=$t"},
    {1, "stop broker=$b;make-room topic=$t broker=$b;start;elect topic=$t;elect topic=$t"},
    {1, "reassign topic=$t"},
    {1, "recreate topic=$t"},
};

/// A last part of the life, for the seeds with this remainder. A new row leaves the scripts of all others as they are.
struct Ending {
    static constexpr std::uint64_t kDivisor = 16;

    std::uint64_t remainder;
    std::string_view lines;
    std::string_view uncleanOn = {}; // the node whose server.properties enables unclean elections
};

constexpr Ending kEndings[] = {
    {0, "lag brokers=123;write topic=$t acks=1 producer=0 records=1..4 key=0..11 bytes=10..120"},
    {8, "lag brokers=$b;write topic=$t producer=0 records=1..4 key=0..11 bytes=10..120", "1..3"},
};

constexpr std::string_view kHalt =
    "halt how=stop|stop|kill brokers=all|all|all|all|one first=1..3 unconfirmed=0|0|1|2|3 "
    "view=files|files|files|merged|host";

/// By the remainder of the seed, which leaves the rest of its script as it is.
constexpr const char* kMishaps[] = {"none", "none", "copy-damaged", "copy-incomplete", "ran"};

constexpr Form kFaults[] = {
    {6, "flip topic=$t brokers=$m aim=any|any|marker|tombstone|header at=0..999 bit=0..9999"},
    {3, "zero topic=$t brokers=$m aim=any|any|marker|tombstone at=0..999 page=512|512|4096"},
    {3, "misdirect topic=$t brokers=1|2|3 at=0..999 page=512|512|4096 from=0..9"},
    {2, "cut topic=$t brokers=$m at=0..999"},
    {3,
     "delete-file topic=$t brokers=$m at=0..999 file=log|segment|segment|index|timeindex|txnindex|snapshot|epochs|id"},
    {2, "empty-file topic=$t brokers=$m at=0..999 file=log|log|segment|index|timeindex|txnindex|snapshot|epochs|id"},
    {1, "flip-file topic=$t brokers=$m at=0..999 file=index|timeindex|txnindex|snapshot bit=0..9999"},
    {2, "delete-oldest topic=$t brokers=$m at=0..999"},
    {1, "delete-file topic=$t brokers=$m at=0 file=epochs"},
    {1, "delete-replica topic=$t brokers=$m"},
    {3, "old-replica topic=$t brokers=1|2|3|1|2|3|12|23 backup=0..9"},
    {2, "old-broker broker=$b backup=0..9"},
    {2,
     "checkpoint broker=$b file=recovery-point|replication|log-start|cleaner how=delete|empty|zero disk=first|second"},
    {2, "empty-disk broker=$b formatted=0|1 disk=first|second|all"},
    {4, "power-loss brokers=1|2|3|12|13|23|123 at=0..999 zeros=0|0|1"},
};
constexpr std::string_view kVictims = "1|2|3|1|2|3|1|2|3|12|13|23|123|123";

// For the arguments that a saved script may leave out.
constexpr std::string_view kDefaults = "any codec=0 disks=1 second-disk=0 tiered=0 disk=all acks=all unclean-on=0";

std::vector<std::string> piecesOf(std::string_view text, char separator)
{
    std::vector<std::string> pieces;
    std::istringstream in{std::string(text)};
    for (std::string piece; std::getline(in, piece, separator);) {
        if (!piece.empty()) {
            pieces.push_back(piece);
        }
    }
    return pieces;
}

Event eventOf(std::string_view line)
{
    const std::vector<std::string> words = piecesOf(line, ' ');
    Event event{words.at(0)};
    for (const std::string& word : std::span(words).subspan(1)) {
        const std::size_t equals = word.find('=');
        event.arguments[word.substr(0, equals)] = word.substr(equals + 1);
    }
    return event;
}

class Author {
public:
    explicit Author(std::uint64_t seed)
        : seed_(seed)
        , random_(seed)
    {
    }

    Script write(const std::function<bool(const Script&)>& bites)
    {
        add(kCluster);
        for (topics_ = 0; topics_ < 1 || (topics_ < 2 && below(3) == 0); ++topics_) {
            add(kTopic);
        }
        if (below(2) == 0) { // no later event names it
            add(kTopic);
            for (int count = 1 + below(12); count > 0; --count) {
                add(kLife[0].lines);
                script_.back().arguments["topic"] = std::to_string(topics_);
            }
        }
        // A life without some kinds of event reaches states that one with all of them rarely does.
        for (const Form& form : kLife) {
            if (form.weight >= 10 || below(3) > 0) {
                life_.push_back(form);
            }
        }
        for (int count = 15 + below(70); count > 0; --count) {
            add(draw(life_));
        }
        addEnding();
        add(kHalt);
        if (script_.back().is("view", "merged")) {
            script_.back().arguments["mishap"] = kMishaps[seed_ % std::size(kMishaps)];
        }
        constexpr int kMostDraws = 20; // a cluster without records may have nothing to hit
        const std::size_t halt = script_.size() - 1;
        int wanted = below(12) == 0 ? 0 : 1 + below(5) / 2;
        for (int draws = 0; wanted > 0 && draws < kMostDraws; ++draws) {
            Script before = script_;
            add(draw(kFaults));
            if (script_.back().verb == "power-loss") {
                script_[halt].arguments["how"] = "kill";
            }
            if (bites(script_)) {
                --wanted;
            } else {
                script_ = std::move(before);
            }
        }
        return script_;
    }

private:
    // The distributions of the standard library differ between implementations.
    int below(std::size_t limit) { return static_cast<int>(random_() % limit); }

    std::string_view draw(std::span<const Form> forms)
    {
        std::size_t total = 0;
        for (const Form& form : forms) {
            total += static_cast<std::size_t>(form.weight);
        }
        int left = below(total);
        return std::ranges::find_if(forms, [&](const Form& form) { return (left -= form.weight) < 0; })->lines;
    }

    void addEnding()
    {
        const auto* const ending = std::ranges::find(kEndings, seed_ % Ending::kDivisor, &Ending::remainder);
        if (ending == std::end(kEndings)) {
            return;
        }
        add(ending->lines);
        if (!ending->uncleanOn.empty()) {
            script_.front().arguments["unclean-on"] = valueOf(ending->uncleanOn);
        }
    }

    std::string valueOf(std::string_view choices)
    {
        if (const std::size_t dots = choices.find(".."); dots != std::string_view::npos) {
            const int least = std::stoi(std::string(choices));
            const int most = std::stoi(std::string(choices.substr(dots + 2)));
            return std::to_string(least + below(static_cast<std::size_t>(most - least) + 1));
        }
        const std::vector<std::string> words = piecesOf(choices, '|');
        return words[static_cast<std::size_t>(below(words.size()))];
    }

    void add(std::string_view lines, bool nested = false)
    {
        const std::string broker = valueOf("1..3");
        const std::string topic = topics_ > 1 ? valueOf("0|0|1") : "0";
        for (const std::string& line : piecesOf(lines, ';')) {
            if (line == "*") {
                for (int count = nested ? 0 : below(12); count > 0; --count) {
                    add(draw(life_), true);
                }
                continue;
            }
            Event event = eventOf(line);
            for (auto& [name, value] : event.arguments) {
                value = value == "$b" ? broker : value == "$t" ? topic : valueOf(value == "$m" ? kVictims : value);
            }
            script_.push_back(std::move(event));
        }
    }

    std::uint64_t seed_;
    std::mt19937_64 random_;
    std::vector<Form> life_;
    int topics_ = 0;
    Script script_;
};

const std::string& argumentOf(const Event& event, std::string_view name)
{
    static const Event defaults = eventOf(kDefaults);
    for (const Event* source : {&event, &defaults}) {
        if (const auto found = source->arguments.find(name); found != source->arguments.end()) {
            return found->second;
        }
    }
    throw std::runtime_error(event.verb + " needs " + std::string(name));
}

} // namespace

int Event::number(std::string_view name) const
{
    return std::stoi(argumentOf(*this, name));
}

bool Event::is(std::string_view name, std::string_view value) const
{
    return argumentOf(*this, name) == value;
}

bool Event::names(std::string_view name, int broker) const
{
    return argumentOf(*this, name).find(std::to_string(broker)) != std::string::npos;
}

Script scriptOfSeed(std::uint64_t seed, const std::function<bool(const Script&)>& bites)
{
    return Author(seed).write(bites);
}

std::string textOf(const Script& script)
{
    std::string text;
    for (const Event& event : script) {
        text += event.verb;
        for (const auto& [name, value] : event.arguments) {
            text.append(" ").append(name).append("=").append(value);
        }
        text += '\n';
    }
    return text;
}

Script parseScript(const std::string& text)
{
    Script script;
    for (const std::string& line : piecesOf(text, '\n')) {
        if (!line.starts_with('#')) {
            script.push_back(eventOf(line));
        }
    }
    return script;
}

Script shrink(Script script, const std::function<bool(const Script&)>& fails)
{
    const auto isFrame = [](const Event& event) { return event.verb == "cluster" || event.verb == "halt"; };
    for (std::ptrdiff_t length = 16; length > 0; length /= 2) {
        for (std::ptrdiff_t from = std::ssize(script) - length; from >= 0; from -= length) {
            if (std::any_of(script.begin() + from, script.begin() + from + length, isFrame)) {
                continue;
            }
            Script shorter = script;
            shorter.erase(shorter.begin() + from, shorter.begin() + from + length);
            if (fails(shorter)) {
                script = std::move(shorter);
            }
        }
    }
    return script;
}

} // namespace sim
