#include "ui/document/view.h"

#include "ui/document/export_file.h"

namespace ui {

void Pages::plan(std::optional<RepairRequest> request, std::string aim, std::vector<std::string> dirs)
{
    request_ = std::move(request);
    aim_ = std::move(aim);
    dirs_ = std::move(dirs);
    emit repairRequested();
    emit showRequested(QStringLiteral("plan"));
}

void Pages::planRepair(RepairRequest request)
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

void Pages::planDowngrade()
{
    planRepair({.verb = RepairRequest::Verb::Findings, .lossless = true, .downgrade = true});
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

const ViewSpec* findView(const QString& id)
{
    for (const ViewSpec& spec : allViews()) {
        if (id == QLatin1String(spec.id) || (!id.isEmpty() && id == QLatin1String(spec.formerId))) {
            return &spec;
        }
    }
    return nullptr;
}

} // namespace ui
