#include "ui/document/view.h"

#include "core/remedy/repair/record_choice.h"
#include "ui/document/document.h"
#include "ui/document/export_file.h"

namespace ui {

void Pages::plan(std::optional<core::RepairRequest> request, std::string aim, std::vector<std::string> dirs)
{
    request_ = std::move(request);
    aim_ = std::move(aim);
    dirs_ = std::move(dirs);
    emit repairRequested();
    emit showRequested(QStringLiteral("plan"));
}

void Pages::planRepair(core::RepairRequest request)
{
    plan(std::move(request), {}, {});
}

void Pages::planFix(std::string aim)
{
    plan({}, std::move(aim), {});
}

void Pages::planRepairOf(std::vector<std::string> dirs)
{
    plan({}, {}, std::move(dirs));
}

void Pages::planWithCopies(const QStringList& paths)
{
    planFix();
    emit copiesGiven(paths);
}

void Pages::planDowngrade()
{
    planRepair({.verb = core::RepairRequest::Verb::Findings, .lossless = true, .downgrade = true});
}

void Pages::forgetRepairs()
{
    request_.reset();
    aim_.clear();
    dirs_.clear();
}

void Pages::planRebuild(const core::RebuildRequest& request)
{
    planRepair({.rebuild = request});
}

void Pages::find(const QString& query)
{
    show(QStringLiteral("log"));
    emit findRequested(query);
}

void Pages::filterLog(const QString& filter)
{
    show(QStringLiteral("log"));
    emit filterRequested(filter);
}

void Pages::showRecords(const core::RecordChoice& records)
{
    show(QStringLiteral("log"));
    emit recordsRequested(QString::fromStdString(records.filter()), records.offsets.first().value, records.isCorrected);
}

void Pages::useAsFilter(const core::RecordField& field, const std::string& content)
{
    filterLog(QString::fromStdString(
        core::extendedSearch(appliedFilter_, core::fieldEqualsFilter(field, content), /*exclude=*/false)));
}

void Pages::countBy(const std::optional<core::RecordField>& field)
{
    show(QStringLiteral("log"));
    emit countsRequested(field);
}

void Pages::exclude(const core::RecordField& field, const std::string& content)
{
    filterLog(QString::fromStdString(
        core::extendedSearch(appliedFilter_, core::fieldEqualsFilter(field, content), /*exclude=*/true)));
}

void Pages::showAsColumn(const core::RecordField& field)
{
    show(QStringLiteral("log"));
    emit columnRequested(field);
}

void Pages::setAppliedFilter(const std::string& filter)
{
    if (appliedFilter_ != filter) {
        appliedFilter_ = filter;
        emit appliedFilterChanged();
    }
}

void Pages::toggleFollow()
{
    show(QStringLiteral("log"));
    emit followToggled();
}

void exportText(const ViewContext& context, const QString& file, const QString& title,
                const std::function<std::string()>& text, const QString& caveat)
{
    const auto source = [text](const FileWriter& write, const core::RunContext&) {
        const std::string content = text();
        return write(std::as_bytes(std::span(content)));
    };
    exportFile(context, file, title, source, caveat);
}

namespace {

const ViewSpec* findViewAmong(const QString& id, const std::function<bool(const ViewSpec&)>& isCandidate)
{
    const auto isWanted = [&id](const char* name) { return !id.isEmpty() && id == QLatin1String(name); };
    const ViewSpec* successor = nullptr;
    for (const ViewSpec& spec : allViews()) {
        if (isWanted(spec.id) && isCandidate(spec)) {
            return &spec;
        }
        const bool replacesIt = isWanted(spec.formerId) || std::ranges::any_of(spec.aliases, isWanted);
        if (successor == nullptr && replacesIt && isCandidate(spec)) {
            successor = &spec;
        }
    }
    return successor;
}

bool isPageFor(const ViewSpec& spec, const Document& document)
{
    const bool isPage = spec.place == ViewPlace::Page || spec.place == ViewPlace::Closable;
    if (!isPage || !document.hasGlance() || (spec.appliesTo && !spec.appliesTo(document))) {
        return false;
    }
    if (!document.isLogDir()) {
        return !spec.forLogDir && document.partition() != nullptr;
    }
    const bool hasData = !document.glance().dataPaths.empty() && !document.caseMap().brokers.empty();
    return spec.forLogDir || (spec.ofSeveral && hasData);
}

} // namespace

const ViewSpec* findView(const QString& id)
{
    return findViewAmong(id, [](const ViewSpec&) { return true; });
}

const ViewSpec* findPage(const QString& id, const Document& document)
{
    return findViewAmong(id, [&document](const ViewSpec& spec) { return isPageFor(spec, document); });
}

} // namespace ui
