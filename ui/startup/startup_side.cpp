#include "ui/startup/startup_side.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>

#include "core/broker/startup/what_if.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/open_question.h"
#include "ui/widgets/fact_list.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr qsizetype kMostParts = 3;

QString offsets(core::Offset from, core::Offset end)
{
    return end > from + 1
               ? StartupSide::tr("offsets %1 to %2").arg(formatOffset(from.value), formatOffset(end.value - 1))
               : StartupSide::tr("offset %1").arg(formatOffset(from.value));
}

QString lostText(const core::StartLoss& loss)
{
    if (loss.parts.empty()) {
        return StartupSide::tr("nothing");
    }
    QStringList lines;
    const auto records = static_cast<std::int64_t>(loss.records());
    const QString count =
        loss.isUpperBound() ? StartupSide::tr("up to %1").arg(formatCount(records)) : formatCount(records);
    lines.push_back(records == 0 ? StartupSide::tr("no complete record, %1").arg(formatBytes(loss.bytes()))
                                 : StartupSide::tr("%1 records, %2; intact on disk: %3")
                                       .arg(count, formatBytes(loss.bytes()), formatCount(loss.intact())));
    for (const core::StartLoss::Part& part : loss.parts) {
        if (lines.size() > kMostParts) {
            lines.push_back(StartupSide::tr("and %Ln more segment(s)", nullptr,
                                            static_cast<int>(loss.parts.size()) - static_cast<int>(kMostParts)));
            break;
        }
        const QString segment = formatSegment(part.segment.value);
        const QString from = formatOffset(static_cast<std::int64_t>(part.from));
        if (part.deleted) {
            lines.push_back(
                part.endOffset > part.firstOffset
                    ? StartupSide::tr("all of segment %1: %2").arg(segment, offsets(part.firstOffset, part.endOffset))
                    : StartupSide::tr("all of segment %1").arg(segment));
            continue;
        }
        lines.push_back(part.endOffset > part.firstOffset
                            ? StartupSide::tr("segment %1 from position %2: %3")
                                  .arg(segment, from, offsets(part.firstOffset, part.endOffset))
                            : StartupSide::tr("segment %1 from position %2").arg(segment, from));
    }
    return lines.join(QLatin1Char('\n'));
}

QString segmentsText(const core::PartitionStart::Result& result)
{
    std::uint64_t bytes = 0;
    for (const auto& segment : result.segments) {
        bytes += std::min(segment.bytes, std::numeric_limits<std::uint64_t>::max() - bytes);
    }
    return StartupSide::tr("%Ln segment(s), %1", nullptr, static_cast<int>(result.segments.size()))
        .arg(formatBytes(bytes));
}

QString whatIfText(const core::Result<StartHandle>& start)
{
    if (!start) {
        return localized(start.error().message());
    }
    const auto& failure = start.value()->prediction->failure;
    return failure ? StartupSide::tr("Startup fails: %1").arg(localized(failure->reason))
                   : StartupSide::tr("Lost: %1").arg(lostText(start.value()->loss));
}

QString whyText(const Starts& starts)
{
    const QString found =
        starts.foundClean()
            ? StartupSide::tr("Clean shutdown: .kafka_cleanshutdown exists, so the broker skips log recovery.")
            : StartupSide::tr("Unclean shutdown: .kafka_cleanshutdown is absent, so the broker recovers the log from "
                              "the recovery point.");
    return starts.isChanged()
               ? found + QLatin1Char(' ') + StartupSide::tr("This prediction assumes the other type of shutdown.")
               : found;
}

} // namespace

StartupSide::StartupSide(QWidget* parent)
    : QWidget(parent)
    , title_(new QLabel(this))
    , release_(new QPushButton(this))
    , matrix_(new StartMatrix(this))
    , all_(newButton(this, "startup.all", [this] { emit allRequested(); }))
    , why_(new QLabel(this))
    , facts_(new FactList(this))
    , after_(newButton(this, "startup.after", [this] { emit afterRequested(); }))
{
    layColumn(this,
              {layRow(nullptr, {{title_, 1}, release_}),
               matrix_,
               {all_, 0, Qt::AlignLeft},
               why_,
               facts_,
               {after_, 0, Qt::AlignLeft},
               boxStretch()},
              {14, 8, 8, 10}, 8);
    release_->setObjectName(QStringLiteral("startup.release"));
    release_->setMenu(new QMenu(release_));
    title_->setWordWrap(true);
    why_->setWordWrap(true);
    facts_->setObjectName(QStringLiteral("startup.facts"));
    setGround(this, Tint::Base, Qt::RightEdge);
}

void StartupSide::refresh(const Document& document)
{
    const Starts& starts = document.starts();
    title_->setText(tr("The next startup"));
    release_->setText(QStringLiteral("Kafka ") + starts.releaseName());
    release_->setAccessibleName(tr("Kafka version: %1").arg(starts.releaseName()));
    matrix_->setAccessibleName(tr("By Kafka version and type of shutdown"));
    matrix_->matrix().refresh(document);
    matrix_->showChosen();
    all_->setText(tr("Predict all versions"));
    all_->setVisible(!starts.hasAll() && !starts.isPredictingAll() && document.partition() != nullptr);
    why_->setText(paragraphOf({openQuestionLine(document), whyText(starts)}));
    setQuiet(why_, secondaryFont());
    title_->setFont(bold(bodyFont()));
    after_->setText(tr("Show the directory after startup…"));
    const StartHandle start = starts.current();
    after_->setEnabled(start != nullptr);
    FactList::Facts facts;
    if (start != nullptr) {
        facts.emplace_back(tr("Lost"), lostText(start->loss));
        if (const core::PartitionStart* const partition = start->partition();
            partition != nullptr && partition->result) {
            const core::PartitionStart::Result& result = *partition->result;
            facts.emplace_back(tr("Afterwards"),
                               tr("log start offset %1, log end offset %2, recovery point %3")
                                       .arg(formatOffset(result.logStart.value), formatOffset(result.logEnd.value),
                                            formatOffset(result.recoveryPoint.value)) +
                                   QLatin1Char('\n') + segmentsText(result));
        } else if (start->prediction->failure) {
            facts.emplace_back(tr("Afterwards"), localized(start->prediction->failure->reason));
        }
        if (start->prediction->next != nullptr) {
            facts.emplace_back(tr("Lost at the subsequent startup"), lostText(start->nextLoss));
        }
        if (start == whatIfBase_) {
            facts.emplace_back(tr("Without indexes"), whatIfText(whatIf_));
        }
    }
    facts_->setFacts(facts);
}

void StartupSide::predictWithoutIndexes(Document& document)
{
    if (document.partition() == nullptr || !document.hasSettings()) {
        return;
    }
    Jobs::of(document).run<StartHandle>(
        this, QStringLiteral("what-if"), tr("Predicting startup without index files"),
        [partition = document.sharedPartition(),
         subject = document.subject()](const core::RunContext& context) -> core::Result<StartHandle> {
            const auto logDir = core::withoutIndexFiles(partition->directory, partition->dir);
            const auto changed =
                logDir ? core::glancePartition(logDir.value(), partition->dir, partition->root) : logDir.error();
            return changed ? core::StartPredictor(logDir.value(), subject->startOptions(subject->indexOf()))
                                 .ofPartition(changed.value(), context)
                           : changed.error();
        },
        [this, &document, base = document.starts().current()](const core::Result<StartHandle>& result) {
            whatIfBase_ = base;
            whatIf_ = result;
            refresh(document);
        });
}

} // namespace ui
