#include "ui/records/step_export.h"

#include <QFileInfo>
#include <QRegularExpression>

#include "core/diagnosis/answer_types/step_command.h"
#include "core/io/path.h"
#include "core/storage/open/open_input.h"
#include "ui/document/document.h"
#include "ui/document/names.h"

namespace ui {

namespace {

std::optional<std::string> filterOfOptions(QString options)
{
    constexpr std::pair<const char*, const char*> kConditions[] = {
        {"--filter", ""}, {"--from", "offset >= "}, {"--to", "offset <= "}};
    QStringList conditions;
    for (const auto& [option, condition] : kConditions) {
        const auto found = QRegularExpression(QLatin1String(option) + QStringLiteral(" (\\w+)")).match(options);
        if (found.hasMatch()) {
            conditions << QLatin1String(condition) + found.captured(1);
            options.remove(found.capturedStart(), found.capturedLength());
        }
    }

    const QString others =
        options.remove(QStringLiteral("--jsonl")).remove(QStringLiteral("--include-deleted")).trimmed();
    return others == u"--payload base64" ? std::optional(conditions.join(u" and ").toStdString()) : std::nullopt;
}

core::Result<core::RecordList::Shared> listedPartitionAt(const std::string& path, const core::RunContext& context)
{
    ASSIGN_OR_RETURN(const core::Opened opened, core::openInput(path, context));
    ASSIGN_OR_RETURN(const auto files, core::glancePartition(opened.directory, opened.partitionDir));
    return std::make_shared<const core::ListedPartition>(files.dir, files, core::InternalDecoder(std::string_view()));
}

} // namespace

std::shared_ptr<const core::RecordList> StepExport::list() const
{
    const auto open = [paths = partitionPaths](std::size_t number, const core::RunContext& context) {
        return listedPartitionAt(paths.at(number), context);
    };
    return std::make_shared<const core::RecordList>(partitionPaths, open);
}

std::optional<StepExport> exportOfStep(const core::Action& step, const Document& document)
{
    const core::Command command = core::commandOfStep(step);
    if (!command.isSeglens("records") || !command.then.empty() || !document.isOnDisk()) {
        return std::nullopt;
    }

    // The words are: PATH OPTIONS, and perhaps > FILE.
    const auto path = std::ranges::find(command.words, core::CommandWord::Kind::Path, &core::CommandWord::kind);
    if (path == command.words.end()) {
        return std::nullopt;
    }
    QString rest;
    std::for_each(path + 1, command.words.end(),
                  [&rest](const core::CommandWord& word) { rest += decodedName(word.text); });
    const std::optional<std::string> filter = filterOfOptions(rest.section(u'>', 0, 0));
    const QString file = command.outputFile.empty() ? rest.section(u'>', 1).trimmed() : decodedName(command.outputFile);
    if (!filter || file.isEmpty()) {
        return std::nullopt;
    }

    StepExport wanted{.filter = *filter, .fileName = QFileInfo(file).completeBaseName()};
    for (const CaseReplica& replica : document.caseMap().replicas) {
        const std::string own = document.glance().opened.directory->displayPath(replica.dir);
        const bool isOfPath = own == path->text || core::parentPath(own) == path->text;
        const bool isWanted =
            step.exportedDirs.empty() || std::ranges::count(step.exportedDirs, core::lastName(own)) > 0;
        if (!replica.foreign && isOfPath && isWanted) {
            wanted.partitionPaths.push_back(own);
        }
    }
    return wanted.partitionPaths.empty() ? std::nullopt : std::optional(wanted);
}

} // namespace ui
