#include "ui/document/start_words.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/format/file_name.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using core::StartOp;

class StartText {
    Q_DECLARE_TR_FUNCTIONS(ui::StartWords)
};

bool isMarker(const core::StartAction& action)
{
    return core::parseFileName(action.file).kind == core::FileKind::CleanShutdown;
}

} // namespace

Look lookOf(core::Rating rating)
{
    constexpr std::array kLooks{Look::Block, Look::Loss, Look::Wrong, Look::Slow, Look::Ok, Look::Info};
    return kLooks.at(static_cast<std::size_t>(rating));
}

QStringList localizedAll(std::span<const core::Text> texts)
{
    QStringList all;
    for (const core::Text& text : texts) {
        all.push_back(localized(text));
    }
    return all;
}

QString wordProblem(const core::Problem& problem)
{
    return localized(core::headlineOf(problem, [](const core::Text& text) { return localized(text).toStdString(); }));
}

StartWords wordStart(const core::NextStartup& startup)
{
    return {lookOf(startup.rating), localized(startup.headline), localizedAll(startup.details)};
}

ActionWords wordAction(const core::StartAction& action, const core::StartLoss& loss)
{
    ActionWords words;
    const auto part = std::ranges::find_if(loss.parts, [&](const core::StartLoss::Part& one) {
        return action.op == StartOp::RenameToDeleted ? action.segment == one.segment : action.file == one.file;
    });
    if (part != loss.parts.end()) {
        if (part->records > 0) {
            words.look = Look::Loss;
            //: what an action of the broker costs
            words.result = StartText::tr("%Ln record(s) lost", nullptr, pluralCount(part->records));
        } else {
            words.result = StartText::tr("no record lost");
        }
        return words;
    }
    switch (action.op) {
    case StartOp::AbortStart:
        words.look = Look::Block;
        words.result = StartText::tr("startup fails");
        break;
    case StartOp::DirOffline:
        words.look = Look::Block;
        words.result = StartText::tr("log dir offline");
        break;
    case StartOp::MarkStray:
        words.look = Look::Block;
        words.result = StartText::tr("partition lost");
        break;
    case StartOp::EpochDrop:
    case StartOp::EpochClamp:
        words.look = Look::Info;
        words.result = loss.bytes() > 0 ? StartText::tr("due to truncation") : StartText::tr("no loss");
        break;
    case StartOp::StartEmpty:
        words.look = Look::Info;
        words.result = StartText::tr("an empty log");
        break;
    default:
        words.look = isMarker(action) ? Look::Info : Look::Ok;
        words.result = isMarker(action) ? StartText::tr("deleted") : StartText::tr("no loss");
        break;
    }
    return words;
}

} // namespace ui
