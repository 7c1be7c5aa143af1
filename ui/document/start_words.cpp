#include "ui/document/start_words.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/base/escape.h"
#include "core/format/file_name.h"
#include "ui/look/words.h"

namespace ui {

namespace {

using core::StartOp;

class StartText {
    Q_DECLARE_TR_FUNCTIONS(ui::StartWords)
};

QString number(std::uint64_t value)
{
    return formatCount(static_cast<std::int64_t>(value));
}

int capped(std::uint64_t value)
{
    return static_cast<int>(std::min<std::uint64_t>(value, std::numeric_limits<int>::max()));
}

QString doesOf(const core::StartAction& action)
{
    switch (action.op) {
    case StartOp::Unlink:
        return StartText::tr("Delete");
    case StartOp::Rename:
        return StartText::tr("Rename");
    case StartOp::Create:
        return StartText::tr("Create");
    case StartOp::Resize:
        //: a file gets longer, or shorter
        return action.toBytes.value_or(0) >= action.fromBytes.value_or(0) ? StartText::tr("Grow")
                                                                          : StartText::tr("Shrink");
    case StartOp::Truncate:
        return StartText::tr("Truncate");
    case StartOp::RebuildIndexes:
        return StartText::tr("Rebuild indexes");
    case StartOp::Rewrite:
        return StartText::tr("Rewrite");
    case StartOp::RenameToDeleted:
        return StartText::tr("Delete segment");
    case StartOp::SnapshotWrite:
        return StartText::tr("Write snapshot");
    case StartOp::SnapshotUnlink:
        return StartText::tr("Delete snapshot");
    case StartOp::EpochDrop:
        return StartText::tr("Remove epochs");
    case StartOp::EpochAdd:
        return StartText::tr("Add epochs");
    case StartOp::EpochClamp:
        return StartText::tr("Adjust epoch start");
    case StartOp::EpochWrite:
    case StartOp::EpochRewrite:
        return StartText::tr("Write epochs");
    case StartOp::Split:
        return StartText::tr("Split");
    case StartOp::MarkStray:
        return StartText::tr("Mark as stray");
    case StartOp::DirOffline:
        return StartText::tr("Take directory offline");
    case StartOp::AbortStart:
        return StartText::tr("Abort startup");
    case StartOp::StartEmpty:
        return StartText::tr("Start an empty log");
    }
    return {};
}

QString whatOf(const core::StartAction& action)
{
    QString what = QString::fromStdString(core::escapeName(action.file));
    if (what.isEmpty() && action.segment) {
        what = StartText::tr("segment %1").arg(formatOffset(action.segment->value));
    }
    if (!action.to.empty()) {
        what += QStringLiteral(" → ") + QString::fromStdString(core::escapeName(action.to));
    }
    QStringList numbers;
    for (const core::Offset made : action.segments) {
        numbers.push_back(formatOffset(made.value));
    }
    for (const core::EpochEntry& entry : action.epochs) {
        numbers.push_back(
            StartText::tr("epoch %1 from %2").arg(entry.epoch).arg(formatOffset(entry.startOffset.value)));
    }
    if (!numbers.isEmpty()) {
        what += (action.op == StartOp::Split ? QStringLiteral(" → ") : QStringLiteral("  ")) +
                numbers.mid(0, 8).join(QStringLiteral(", ")) + (numbers.size() > 8 ? QStringLiteral(" …") : QString());
    }
    if (action.fromBytes && action.toBytes) {
        what += QStringLiteral("  %1 → %2").arg(number(*action.fromBytes), number(*action.toBytes));
    }
    if (action.op == StartOp::StartEmpty && action.offset) {
        what = StartText::tr("segment %1").arg(formatOffset(action.offset->value));
    }
    return what;
}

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

StartCell startCell(const core::NextStartup& startup)
{
    return {lookOf(startup.rating), localized(startup.brief)};
}

ActionWords wordAction(const core::StartAction& action, const core::StartLoss& loss)
{
    ActionWords words;
    words.does = doesOf(action);
    words.what = whatOf(action);
    const auto part = std::ranges::find_if(loss.parts, [&](const core::StartLoss::Part& one) {
        return action.op == StartOp::RenameToDeleted ? action.segment == one.segment : action.file == one.file;
    });
    if (part != loss.parts.end()) {
        if (part->records > 0) {
            words.look = Look::Loss;
            //: what an action of the broker costs
            words.result = StartText::tr("%Ln record(s) lost", nullptr, capped(part->records));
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

QString ruleOf(const core::StartAction& action)
{
    return action.section.empty()
               ? QString()
               : StartText::tr("startup %1").arg(QLatin1StringView(action.section.data(), std::ssize(action.section)));
}

} // namespace ui
