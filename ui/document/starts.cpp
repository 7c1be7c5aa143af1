#include "ui/document/starts.h"

#include <QElapsedTimer>
#include <QPointer>

#include <algorithm>

#include "core/base/release_rules.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/storage/input/frozen_dir.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/kept_work.h"
#include "ui/jobs/gui_thread.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::uint64_t kListedStartupBytes = std::uint64_t{256} << 20; // work on more is listed among the jobs
constexpr std::uint64_t kLargeBytes = std::uint64_t{1} << 30;
constexpr int kQuickPredictionsMs = 500;

/// Whether both start alike whatever they find.
bool startAlike(const core::Release& a, const core::Release& b)
{
    return core::rulesOf(a) == core::rulesOf(b);
}

} // namespace

core::Release releaseOfLine(std::size_t line)
{
    return line == 0 ? core::kNewestRelease : *core::parseRelease(core::releaseLines()[line]);
}

std::optional<std::size_t> lineOfRelease(const core::Release& release)
{
    for (std::size_t line = 0; line < core::releaseLines().size(); ++line) {
        if (releaseOfLine(line).major == release.major && releaseOfLine(line).minor == release.minor) {
            return line;
        }
    }
    return std::nullopt;
}

Starts::Starts(Document& document)
    : QObject(&document)
    , document_(document)
{
}

std::optional<core::Release> Starts::chosenRelease() const
{
    return chosenLine_ && chosenLine_ != foundLine_ ? std::optional(releaseOfLine(*chosenLine_)) : std::nullopt;
}

std::function<core::StartPredictor()> Starts::predictorFor(const Key& key) const
{
    return [subject = document_.subject(), cache = document_.checkCache(), release = releaseAt(key.first),
            clean = key.second] {
        core::StartOptions options = subject->startOptions(subject->indexOf());
        options.settings.release = release;
        options.kind = clean ? Kind::Clean : Kind::Unclean;
        return core::StartPredictor(subject->logDirs().at(subject->indexOf()).directory, std::move(options), cache);
    };
}

void Starts::adopt(const core::Case& subject)
{
    const std::size_t before = line();
    found_ = subject.contextOf(subject.indexOf()).settings.release;
    foundLine_ = lineOfRelease(found_).value_or(foundLine_);
    if (line() != before) {
        document_.applyChoices();
        emit contextChanged();
    }
}

void Starts::adopt(const Glance& glance)
{
    ++round_;
    known_.clear();
    failure_.reset();
    predicting_ = false;
    predictingAll_ = false;
    const auto any = [&glance](bool clean) {
        return std::ranges::count(glance.cleanShutdowns, std::optional(clean)) > 0;
    };
    foundClean_ = any(true) && !any(false);
    foundMixed_ = any(true) && any(false);
    rootFiles_ = any(true) || any(false);
    const CaseChoices& chosen = KeptWork::of(document_).get().choices;
    chosenLine_ = chosen.releaseLine ? chosen.releaseLine : chosenLine_;
    kind_ = chosen.startKind;
    predictCurrent();
}

void Starts::settingsChanged()
{
    ++round_;
    known_.clear();
    const bool all = predictingAll_;
    predictingAll_ = false;
    predictCurrent();
    if (all) {
        predictAll();
    }
}

void Starts::setLine(std::size_t line)
{
    if (line < core::releaseLines().size()) {
        change(line, kind_);
    }
}

void Starts::setKind(Kind kind)
{
    change(chosenLine_, kind);
}

void Starts::change(std::optional<std::size_t> chosen, Kind kind)
{
    const std::size_t before = line();
    chosenLine_ = chosen;
    if (line() == before && kind == kind_) {
        return;
    }
    const bool sameStart =
        line() == before && rootFiles_ && (kind == Kind::Auto ? foundClean_ : kind == Kind::Clean) == isClean();
    kind_ = kind;
    KeptWork::of(document_).edit([kind, other = line() != foundLine_ ? chosenLine_ : std::nullopt](CaseWork& work) {
        work.choices.releaseLine = other;
        work.choices.startKind = kind;
    });
    document_.applyChoices();
    if (!sameStart) {
        predictCurrent();
    }
    emit contextChanged();
    if (!sameStart && document_.partition() != nullptr) {
        Checks::of(document_).judgeAgain();
    }
}

void Starts::keep(const Key& key, const StartHandle& start)
{
    // Lines that start alike share what was predicted.
    for (std::size_t line = 0; line < core::releaseLines().size(); ++line) {
        if (startAlike(releaseAt(line), releaseAt(key.first))) {
            known_.insert_or_assign({line, key.second}, start);
        }
    }
}

StartHandle Starts::at(std::size_t line, bool clean) const
{
    const auto found = known_.find({line, clean});
    return found == known_.end() ? nullptr : found->second;
}

bool Starts::hasAll() const
{
    return known_.size() == core::releaseLines().size() * 2;
}

bool Starts::isLarge() const
{
    return document_.partition() != nullptr && document_.partition()->logBytes() > kLargeBytes;
}

void Starts::predictCurrent()
{
    failure_.reset();
    predicting_ = false;
    if (document_.partition() == nullptr || current() != nullptr) {
        return;
    }
    predicting_ = true;
    if (!document_.hasSettings()) {
        return;
    }
    const Key key{line(), isClean()};
    const bool listed = document_.partition()->logBytes() > kListedStartupBytes;
    Jobs::of(document_).run<StartHandle>(
        this, QStringLiteral("start"), listed ? tr("Predicting the next startup") : QString(),
        [predictor = predictorFor(key), partition = document_.sharedPartition(),
         subject = document_.subject()](const core::RunContext& context) -> core::Result<StartHandle> {
            if (core::lacksSegments(*subject, subject->indexOf(), partition->dir)) {
                return core::makeError(core::Errc::Unsupported, TR("segments of %1 were not sent"),
                                       {core::arg::path(partition->dir)});
            }
            return predictor().ofLogDir(*partition, context);
        },
        [this, key, round = round_](const core::Result<StartHandle>& result) {
            if (round != round_) {
                return;
            }
            predicting_ = false;
            if (result) {
                keep(key, result.value());
            } else {
                failure_ = result.error();
            }
            emit predicted();
        });
}

QString Starts::failure() const
{
    if (!failure_) {
        return {};
    }
    return failure_->code == core::Errc::Cancelled
               ? tr("The prediction was cancelled.")
               : tr("The next startup cannot be predicted: %1.").arg(localized(failure_->message()));
}

void Starts::predictAgain()
{
    predictCurrent();
    emit predicted();
}

void Starts::predictAll()
{
    if (document_.partition() == nullptr || predictingAll_ || hasAll()) {
        return;
    }
    struct Wanted {
        Key key;
        std::function<core::StartPredictor()> predictor;
    };
    std::vector<Wanted> wanted;
    for (const bool clean : {true, false}) { // clean ones cost next to nothing
        std::size_t before = core::releaseLines().size();
        for (std::size_t line = 0; line < core::releaseLines().size(); ++line) {
            const bool alike = before < core::releaseLines().size() && startAlike(releaseAt(before), releaseAt(line));
            if (!alike && at(line, clean) == nullptr) {
                wanted.push_back({{line, clean}, predictorFor({line, clean})});
            }
            before = line;
        }
    }
    predictingAll_ = true;
    if (!document_.hasSettings()) {
        return;
    }
    const QPointer<Starts> self(this);
    const quint64 round = round_;
    QElapsedTimer clock;
    clock.start();
    const auto deliver = [self, round, clock](const Key& key, const StartHandle& start) {
        // Each result regroups the rows of the page, so quick ones are shown together at the end.
        const bool isShown = clock.hasExpired(kQuickPredictionsMs);
        postToGuiThread([self, round, key, start, isShown] {
            if (self != nullptr && self->round_ == round) {
                const StartHandle before = self->current();
                self->keep(key, start);
                if (self->current() != before) {
                    emit self->predicted();
                } else if (isShown) {
                    emit self->otherPredicted();
                }
            }
        });
    };
    const bool listed = document_.partition()->logBytes() > kListedStartupBytes;
    Jobs::of(document_).run<core::Done>(
        this, QStringLiteral("starts"), listed ? tr("Predicting startup for all Kafka versions") : QString(),
        [wanted = std::move(wanted), partition = document_.sharedPartition(), subject = document_.subject(),
         deliver](const core::RunContext& context) -> core::Status {
            if (core::lacksSegments(*subject, subject->indexOf(), partition->dir)) {
                return core::Done{};
            }
            const core::RunContext inner = context.withoutProgress();
            for (std::size_t i = 0; i < wanted.size(); ++i) {
                context.report(i, wanted.size());
                const auto start = wanted[i].predictor().ofLogDir(*partition, inner);
                if (start) {
                    deliver(wanted[i].key, start.value());
                } else if (start.error().code == core::Errc::Cancelled) {
                    return start.error();
                }
            }
            return core::Done{};
        },
        [this, round](const core::Status&) {
            if (round == round_) {
                predictingAll_ = false;
                emit otherPredicted();
            }
        });
}

void Starts::makeAfter(QObject* receiver, std::function<void(const core::Result<LogDirAfter>&)> done)
{
    if (document_.partition() == nullptr || !document_.hasSettings()) {
        return;
    }
    Jobs::of(document_).run<LogDirAfter>(
        receiver, QStringLiteral("after"), tr("Simulating the directory after startup"),
        [directory = document_.glance().opened.directory, dir = document_.partition()->dir,
         subject = document_.subject()](const core::RunContext& context) -> core::Result<LogDirAfter> {
            core::StartOptions start = subject->startOptions(subject->indexOf()); // the cache keeps no files
            start.onlyDir = dir;
            ASSIGN_OR_RETURN(auto made, core::predictStart(core::frozenIfRunning(directory), start, context));
            const auto& partitions = made.partitions;
            return LogDirAfter{made.after, partitions.empty() ? dir : partitions.front().dirAfter};
        },
        std::move(done));
}

} // namespace ui
