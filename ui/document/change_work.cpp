#include "ui/document/change_work.h"

#include <QCoreApplication>
#include <QLabel>
#include <QMessageBox>
#include <QPushButton>

#include "core/change/failing_disk_guard.h"
#include "core/change/journal.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/storage/input/log_dir_set.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/preferences.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using ChangeState = core::ChangeRecord::State;

class ChangeText {
    Q_DECLARE_TR_FUNCTIONS(ui::Change)
};

/// The name that the newest rename from or to `name` has left in `dir`; empty if there is none.
std::string otherNameIn(const std::string& dir, const std::string& name, const std::string& backupRoot)
{
    for (const core::ChangeRecord& change : core::changesOf(dir, backupRoot)) {
        const core::Result<core::Journal> journal = core::loadJournal(change.journal);
        if (!journal) {
            continue;
        }
        for (const core::JournalStep& step : journal.value().steps) {
            const bool renames = step.kind == core::StepKind::Rename || step.kind == core::StepKind::RenameDir;
            const std::string from = core::lastName(step.path);
            const std::string to = core::lastName(step.to);
            std::string other = name == from ? to : from;
            if (renames && (name == from || name == to) && core::statusOf(core::joinPath(dir, other))) {
                return other;
            }
        }
    }
    return {};
}

constexpr const char* kStandingJournals = "standingJournals";

/// One for each change that was made in this document and not undone.
QStringList standingJournals(const Document& document)
{
    return document.property(kStandingJournals).toStringList();
}

} // namespace

std::string backupRootOf(const Preferences& preferences)
{
    const QString chosen = preferences.backupFolder();
    return chosen.isEmpty() ? core::defaultBackupRoot() : encodedName(chosen);
}

std::string pathOnDisk(const Document& document)
{
    if (!document.hasGlance() || document.isPrediction() || document.glance().opened.archive != nullptr) {
        return {};
    }
    const core::Opened& opened = document.glance().opened;
    const std::optional<std::string> root = opened.directory->diskPath();
    return root ? core::joinPath(*root, opened.partitionDir) : std::string();
}

std::vector<std::string> pathsOnDisk(const Document& document)
{
    std::vector<std::string> paths{pathOnDisk(document)};
    if (paths.front().empty() && document.isLogDir()) {
        for (const core::LogDirSet::Member& member : core::logDirsIn(document.glance().opened.directory)) {
            paths.push_back(member.directory->diskPath().value_or(""));
        }
    }
    std::erase(paths, "");
    return paths;
}

std::vector<core::ChangeRecord> changesIn(const std::vector<std::string>& paths, const std::string& backupRoot)
{
    std::vector<core::ChangeRecord> changes;
    for (const std::string& path : paths) {
        std::ranges::move(core::changesOf(path, backupRoot), std::back_inserter(changes));
    }
    if (paths.size() > 1) {
        std::ranges::stable_sort(changes, std::greater(), &core::ChangeRecord::startedMs);
    }
    return changes;
}

void addChange(core::ChangeRecord& change, const core::ChangeRecord& companion)
{
    std::ranges::copy(companion.files, std::back_inserter(change.files));
    std::ranges::copy(companion.dirs, std::back_inserter(change.dirs));
}

std::optional<core::ChangeRecord> lastChangeIn(const std::vector<std::string>& paths, const std::string& backupRoot)
{
    std::optional<core::ChangeRecord> newest;
    for (const std::string& path : paths) {
        const std::optional<core::ChangeRecord> last = core::lastChange(path, backupRoot);
        newest = last && (!newest || last->startedMs > newest->startedMs) ? last : newest;
    }
    if (newest) {
        for (const core::ChangeRecord& companion : core::companionsOf(newest->journal)) {
            addChange(*newest, companion);
        }
    }
    return newest;
}

QString changedDirs(const core::ChangeRecord& change, const QString& otherwise)
{
    QStringList dirs;
    std::ranges::transform(change.dirs, std::back_inserter(dirs), escapedName);
    dirs.removeAll(QString());
    dirs.removeDuplicates();
    return dirs.isEmpty() ? otherwise
                          : dirs.mid(0, 3).join(u", ") + (dirs.size() > 3 ? QStringLiteral(", …") : QString());
}

bool hasStandingChange(const Document& document)
{
    return !standingJournals(document).isEmpty();
}

void reloadAfter(Document& document, const core::ChangeRecord& change)
{
    const QStringList standing = standingJournals(document);
    if (const QString journal = decodedName(change.journal);
        change.state != ChangeState::Undone && !change.files.empty() && !standing.contains(journal)) {
        document.setProperty(kStandingJournals, standing + QStringList{journal});
    }

    const bool onlyRootFiles = change.dirs.empty() && !change.files.empty();
    document.reloadAfterChange(onlyRootFiles ? std::vector{std::string()} : change.dirs);
}

std::string pathAfterChanges(const std::string& path, const std::string& backupRoot)
{
    const std::string plain = path.substr(0, path.find_last_not_of('/') + 1);
    if (plain.empty() || core::statusOf(plain) || core::parentPath(plain) == plain) {
        return path;
    }
    const std::string dir = pathAfterChanges(core::parentPath(plain), backupRoot);
    const std::string name = core::lastName(plain);
    const std::string other = core::statusOf(core::joinPath(dir, name)) ? name : otherNameIn(dir, name, backupRoot);
    return other.empty() ? path : core::joinPath(dir, other);
}

void endChange(Document& document, ChangeEnd how, const core::ChangeRecord& change, const std::string& backupRoot,
               std::function<void(const core::Result<core::ChangeRecord>&)> done)
{
    if (isOnFailingDisk(document)) { // the check can have found that since the button was shown
        done(core::makeError(core::Errc::Refused, core::kNoRepairOnFailingDisk));
        return;
    }
    static quint64 number = 0; // one job never stops another that writes
    Jobs::of(document).run<core::ChangeRecord>(
        &document, {QStringLiteral("write.%1").arg(++number), JobSlot::Writing},
        how == ChangeEnd::Undo ? ChangeText::tr("Restoring files") : ChangeText::tr("Resuming a change"),
        [how, journal = change.journal, backupRoot](const core::RunContext& context) {
            const std::vector<core::ChangeRecord> others = core::companionsOf(journal);
            core::Result<core::ChangeRecord> ended = how == ChangeEnd::Undo
                                                         ? core::undo(journal, backupRoot, context)
                                                         : core::resume(journal, backupRoot, context);
            for (std::size_t i = 0; ended && i < others.size(); ++i) {
                addChange(ended.value(), others[i]);
            }
            return ended;
        },
        [&document, how, done = std::move(done)](const core::Result<core::ChangeRecord>& result) {
            done(result);
            if (result && how == ChangeEnd::Undo) {
                // A change to several brokers has a journal for each, so its undo may name another than the one kept.
                document.setProperty(kStandingJournals, standingJournals(document).mid(0, standingJournals(document).size() - 1));
                emit document.changeUndone();
            }
            if (result) {
                reloadAfter(document, result.value());
            }
        });
}

core::Result<std::optional<InterruptedChange>>
findInterrupted(const std::vector<std::string>& paths, const std::string& backupRoot, const core::RunContext& context)
{
    for (core::ChangeRecord& change : changesIn(paths, backupRoot)) {
        if (change.state != ChangeState::Started && change.state != ChangeState::Undoing) {
            continue;
        }
        core::Result<core::ChangeOutlook> outlook = core::outlookOf(change.journal, context);
        if (!outlook && outlook.error().code == core::Errc::Cancelled) {
            return outlook.error();
        }
        if (outlook && !outlook.value().running) { // one that cannot be judged is left to the history
            return std::optional(InterruptedChange{std::move(change), std::move(outlook).value()});
        }
    }
    return std::optional<InterruptedChange>();
}

QString wordInterrupted(const InterruptedChange& interrupted, const QString& name)
{
    const QString when = formatTime(interrupted.change.startedMs);
    const core::ChangeOutlook& outlook = interrupted.outlook;
    const bool undoing = interrupted.change.state == ChangeState::Undoing;
    if (outlook.undo && outlook.resume) {
        return ChangeText::tr("The change to %1, started on %2, was interrupted and can't be resumed or undone now. %3")
            .arg(name, when, localized(*outlook.undo));
    }
    if (undoing) {
        return ChangeText::tr("Undoing the change to %1 (made on %2) was interrupted. Choose Undo again to continue.")
            .arg(name, when);
    }
    if (outlook.resume) {
        return ChangeText::tr("The change to %1, started on %2, was interrupted. Undo reverts the completed steps.")
            .arg(name, when);
    }
    if (outlook.undo) {
        return ChangeText::tr("The change to %1, started on %2, was interrupted. Resume completes it.").arg(name, when);
    }
    return ChangeText::tr("The change to %1, started on %2, was interrupted. Resume completes it; Undo reverts it.")
        .arg(name, when);
}

QString questionOf(ChangeEnd how, const core::ChangeRecord& change, const QString& name)
{
    if (how == ChangeEnd::Undo && change.files.empty()) {
        return ChangeText::tr("Undo the last change to %1?").arg(name);
    }
    return how == ChangeEnd::Undo
               ? ChangeText::tr("Restore %Ln file(s) of %1?", nullptr, static_cast<int>(change.files.size())).arg(name)
               : ChangeText::tr("Resume the interrupted change to %1?").arg(name);
}

QString consequenceOf(ChangeEnd how, const core::ChangeRecord& change)
{
    if (how == ChangeEnd::Undo && change.files.empty()) {
        return ChangeText::tr(
            "No files are changed. The offsets that this change accepted as lost count as a problem again.");
    }
    return how == ChangeEnd::Undo
               ? ChangeText::tr("Content, file times, owner and permissions are restored to their state on %1.")
                     .arg(formatTime(change.startedMs))
               : ChangeText::tr("The remaining steps of the plan made on %1 will be run. The change can still be "
                                "undone afterwards.")
                     .arg(formatTime(change.startedMs));
}

QMessageBox* askOnce(QWidget* parent, const QString& name, const QString& question, const QString& detail,
                     const QString& button, std::function<void(bool)> answered)
{
    auto* box = new QMessageBox(QMessageBox::NoIcon, QStringLiteral("Seglens"), question, QMessageBox::Cancel, parent);
    box->setObjectName(name);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setInformativeText(detail);
    QPushButton* accept = box->addButton(button, QMessageBox::AcceptRole);
    accept->setProperty("primary", true);
    box->setDefaultButton(accept);
    for (QLabel* label : box->findChildren<QLabel*>()) {
        label->setMinimumWidth(label->text() == detail ? scaled(340) : 0);
    }
    QObject::connect(box, &QMessageBox::finished, parent,
                     [box, accept, answered = std::move(answered)] { answered(box->clickedButton() == accept); });
    box->open();
    return box;
}

} // namespace ui
