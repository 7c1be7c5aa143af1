#include "ui/overview/case_answer.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/io/path.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/document/shown_affected.h"

namespace ui {

namespace {

core::Text repairButtonInBar(const Document& document)
{
    const SharedAssessment result = Checks::of(document).assessment();
    const bool canChangeFiles = document.isOnDisk() && !document.isLive() && !isOnFailingDisk(document);
    if (result == nullptr || !canChangeFiles || result->question != nullptr || result->stepsAreForOrigin) {
        return {};
    }
    return core::sentence(TR("Plan repair"));
}

std::vector<std::string> dirsOfFollowUps(std::span<const core::FollowUp> followUps, const Document& document)
{
    const std::shared_ptr<const core::Case> whole = document.wholeCase();
    if (whole == nullptr) {
        return {};
    }

    std::vector<std::string> dirs;
    for (const core::FollowUp& followUp : followUps) {
        const std::string dir = core::joinPath(whole->logDirs().at(followUp.logDir).path, followUp.records.name);
        if (document.caseMap().byDir.contains(dir) && std::ranges::count(dirs, dir) == 0) {
            dirs.push_back(dir);
        }
    }
    return dirs;
}

} // namespace

CaseAnswer caseAnswerOf(const ViewContext& context, RecordActions& records)
{
    Document& document = context.document;
    CaseAnswer answer{.context = context,
                      .records = &records,
                      .assessment = context.checks.assessment(),
                      .map = document.glance().map,
                      .subject = document.subject(),
                      .scope = document.scope(),
                      .followUps = ShownAffected::of(document).followUps(),
                      .takenAs = document.glance().opened.takenAs,
                      .hasSteps = context.checks.isAssessed(),
                      .isOnFailingDisk = isOnFailingDisk(document),
                      .repairButton = repairButtonInBar(document)};
    answer.followUpDirs = dirsOfFollowUps(answer.followUps, document);
    if (answer.assessment == nullptr && context.checks.worstSoFar() != nullptr) {
        answer.worstSoFar = *context.checks.worstSoFar();
    }
    return answer;
}

void showFilteredRecords(const ViewContext& context, const std::string& dir, const QString& filter)
{
    const QString place = decodedName(dir);
    const auto applyFilter = [context, place, filter] {
        // glanceReady() follows every move, and the user may have gone elsewhere meanwhile.
        if (context.document.place() == place) {
            context.pages.filterLog(filter);
        }
    };
    context.selection.visit(place, {}, QStringLiteral("log"));
    QObject::connect(&context.document, &Document::glanceReady, &context.pages, applyFilter, Qt::SingleShotConnection);
}

const CaseReplica* metadataLogIn(const CaseMap& map)
{
    const auto found = std::ranges::find_if(
        map.replicas, [](const CaseReplica& each) { return each.name == core::kClusterMetadataDir && !each.foreign; });
    return found != map.replicas.end() ? &*found : nullptr;
}

} // namespace ui
