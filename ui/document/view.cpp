#include "ui/document/view.h"

#include "core/report/ticket/report_file.h"
#include "ui/document/document.h"
#include "ui/document/names.h"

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
    context.document.run<core::Done>(
        &context.pages, {QStringLiteral("export %1").arg(qHash(file)), JobSlot::Lasting}, title,
        [path = encodedName(file), text,
         glance = context.document.sharedGlance()](const core::RunContext&) -> core::Status {
            if (core::liesIn(path, glance->opened)) {
                return core::makeError(core::Errc::Refused, CORE_TEXT("core", "it is inside the opened directory"), {});
            }
            return core::writeUserFile(path, text());
        },
        [pages = &context.pages, file, caveat](const core::Status& written) {
            pages->tellWritten(file, written);
            if (written && !caveat.isEmpty()) {
                emit pages->notified(caveat);
            }
        });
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
