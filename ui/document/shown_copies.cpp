#include "ui/document/shown_copies.h"

#include <algorithm>

#include "core/diagnosis/log/corrupt_places.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"

namespace ui {

/// One job after the other works on it.
struct ShownCopies::Search {
    std::shared_ptr<const Glance> glance;
    std::vector<core::Finding> findings;
    core::CopySearch sectors{*glance->partition};

    void run(Reach reach, const core::RunContext& context)
    {
        const core::PartitionDir& own = *glance->partition;
        switch (reach) {
        case Reach::Headers:
            for (const core::Finding& finding : findings) {
                core::addCorruptPlaces(sectors, own, finding, context);
            }
            sectors.followHeaders(context);
            break;
        case Reach::Partition:
            sectors.searchOwnFiles(context);
            sectors.searchPartition(own, context);
            break;
        case Reach::Case:
            searchOthers(context);
            break;
        }
    }

    void searchOthers(const core::RunContext& context)
    {
        const std::vector<CaseReplica>& replicas = glance->map->replicas;
        for (std::size_t number = 0; number < replicas.size() && !sectors.isDone() && !context.stopRequested();
             ++number) {
            context.report(number, replicas.size());
            const auto other = core::glancePartition(glance->opened.directory, replicas[number].dir, glance->root);
            if (other && other.value().dir != glance->partition->dir) {
                sectors.searchPartition(other.value(), context);
            }
        }
    }
};

ShownCopies& ShownCopies::of(Document& document)
{
    auto* const known = document.findChild<ShownCopies*>(QString(), Qt::FindDirectChildrenOnly);
    return known != nullptr ? *known : *new ShownCopies(document);
}

ShownCopies::ShownCopies(Document& document)
    : QObject(&document)
    , document_(document)
{
    connect(&document, &Document::glanceReady, this, [this] {
        Jobs::of(document_).stop(this, QStringLiteral("copies"));
        places_.clear();
        copies_.clear();
        running_.reset();
        takeFindings();
        emit changed();
    });
    connect(&Checks::of(document), &Checks::findingsChanged, this, &ShownCopies::takeFindings);
    takeFindings();
}

const core::WrongBytes* ShownCopies::copyAt(const core::Finding& finding, std::size_t place) const
{
    const auto ofSegment = core::mayHoldMisplacedData(finding) ? copies_.find(*finding.segment) : copies_.end();
    if (ofSegment == copies_.end() || place >= finding.places.size()) {
        return nullptr;
    }
    const core::ByteSpan bytes{finding.places[place].filePos,
                               finding.places[place].filePos + finding.places[place].length};
    const auto found = std::ranges::find_if(
        ofSegment->second, [bytes](const core::WrongBytes& copy) { return copy.bytes.overlaps(bytes); });
    return found != ofSegment->second.end() ? &*found : nullptr;
}

void ShownCopies::takeFindings()
{
    const core::PartitionDir* const partition = document_.partition();
    if (partition == nullptr) {
        return;
    }

    std::vector<core::Finding> findings;
    std::vector<std::pair<std::string, std::uint64_t>> places;
    for (const core::Finding& finding : Checks::of(document_).findings()) {
        if (finding.dir == partition->dir && core::mayHoldMisplacedData(finding)) {
            findings.push_back(finding);
            for (const core::FindingPlace& place : finding.places) {
                places.emplace_back(finding.file, place.filePos);
            }
        }
    }

    // The findings are announced again whenever the check has learned anything.
    std::ranges::sort(places);
    if (!std::ranges::includes(places_, places)) {
        places_ = std::move(places);
        search(std::make_shared<Search>(Search{document_.sharedGlance(), std::move(findings)}), Reach::Headers);
    }
}

void ShownCopies::search(const std::shared_ptr<Search>& search, Reach reach)
{
    running_ = search;
    Jobs::of(document_).run<core::Done>(
        this, QStringLiteral("copies"),
        reach == Reach::Headers ? QString() : tr("Looking for the corrupt bytes in other files"),
        [search, reach](const core::RunContext& context) -> core::Status {
            search->run(reach, context);
            return context.stopRequested() ? core::Status(core::Error{core::Errc::Cancelled, {}}) : core::Done{};
        },
        [this, search, reach](const core::Status& done) {
            if (running_ != search) { // another partition is open
                return;
            }
            running_.reset();
            if (done) {
                copies_ = search->sectors.copies();
            }
            if (done && !search->sectors.isDone() && reach != Reach::Case) {
                this->search(search, reach == Reach::Headers ? Reach::Partition : Reach::Case);
            }
            emit changed();
        });
}

} // namespace ui
