#include "ui/document/kept_work.h"

#include <QPointer>

#include <algorithm>

#include "ui/document/demo.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/work_store.h"
#include "ui/jobs/gui_thread.h"

namespace ui {

namespace {

/// The user may have worked on the same files already, and loses nothing of that. Where only one can hold, as with the
/// settings or the ticket, the user's own does.
void mergeSavedWork(CaseWork& own, const CaseWork& saved)
{
    for (const Pin& pin : saved.pins) {
        if (!own.pins.contains(pin.id)) {
            own.pins.insert(pin.id, pin);
        }
    }
    for (auto each = saved.copies.begin(); each != saved.copies.end(); ++each) {
        own.copies[each.key()] += each.value();
        own.copies[each.key()].removeDuplicates();
    }

    own.choices = own.choices.isEmpty() ? saved.choices : own.choices;
    own.ticket = own.ticket.isEmpty() ? saved.ticket : own.ticket;
    own.zone = own.zone.isEmpty() ? saved.zone : own.zone;
    if (saved.note.contains(own.note)) {
        own.note = saved.note;
    } else if (!own.note.contains(saved.note)) {
        own.note += QStringLiteral("\n\n") + saved.note;
    }
}

} // namespace

KeptWork& KeptWork::of(const Document& document)
{
    return *document.work_;
}

KeptWork::KeptWork(Document& document)
    : QObject(&document)
    , document_(document)
    , isInMemory_(document.isPrediction() || isInDemo(document.path()) || isInExercise(document.path()))
{
}

void KeptWork::edit(const WorkEdit& change)
{
    change(work_);
    if (isRecalled_) {
        store(change);
    } else {
        earlyEdits_.push_back(change);
    }
    emit changed();
}

core::CopyPaths KeptWork::copies() const
{
    core::CopyPaths all;
    for (const auto& [partition, paths] : work_.copies.asKeyValueRange()) {
        for (const QString& path : paths) {
            all[encodedName(partition)].push_back(encodedName(path));
        }
    }
    return all;
}

QString KeptWork::storedKey() const
{
    return isStored_ ? pathPartOfKey(key_) : QString();
}

void KeptWork::store(const WorkEdit& change)
{
    if (isInMemory_) {
        return;
    }
    editStoredWork(key_, change, [self = QPointer<KeptWork>(this)](const core::Status& written) {
        if (!written) {
            postToGuiThread([self, error = written.error()] {
                if (self != nullptr) {
                    emit self->storingFailed(error);
                }
            });
        }
    });
    if (!std::exchange(isStored_, true)) {
        emit stored();
    }
}

void KeptWork::continueFrom(const HandOver& earlier)
{
    work_ = earlier.work;
    key_ = earlier.key;
    isInMemory_ = earlier.isInMemory;
    isStored_ = earlier.isStored;
    isContinued_ = !earlier.key.isEmpty();
    isSourceStatedNow_ = work_.source != core::StartOptions::Source::Auto;
}

void KeptWork::takeSaved(CaseWork saved, const QStringList& clusterIds)
{
    saved_ = std::move(saved);
    clusterIdsOfSaved_ = clusterIds;
}

void KeptWork::stateSource(core::StartOptions::Source source, std::uint64_t identityOfRoots)
{
    isSourceStatedNow_ = true;
    edit([source, identityOfRoots](CaseWork& work) {
        work.source = source;
        work.rootsOfSource = identityOfRoots;
    });
}

void KeptWork::dropOutdatedSource(std::uint64_t identityOfRoots)
{
    if (!isSourceStatedNow_ && work_.rootsOfSource != identityOfRoots) {
        work_.source = core::StartOptions::Source::Auto;
    }
}

RecallRequest KeptWork::recallRequest() const
{
    return {.paths = document_.paths(), .readsStore = !isInMemory_};
}

QStringList KeptWork::adopt(const RecalledWork& recalled)
{
    isRecalled_ = true;
    if (!isContinued_) {
        key_ = recalled.key;
        notes_ = recalled.notes;
        isStored_ = recalled.work.has_value() || notes_.failure.has_value();
        work_ = recalled.work.value_or(CaseWork());
        mergeSaved(recalled.clusterIds);
        notes_.hasChoices = !work_.choices.isEmpty();
        notes_.hasOtherWork = !work_.pins.isEmpty() || !work_.ticket.isEmpty() || !work_.note.isEmpty();
    }
    for (const WorkEdit& change : std::exchange(earlyEdits_, {})) {
        edit(change);
    }
    moveOldPins(recalled);

    if (isStored_) {
        emit stored();
    }
    emit changed();
    return choosePaths(recalled.isOfFiles);
}

void KeptWork::mergeSaved(const QStringList& clusterIds)
{
    const auto isOpen = [&clusterIds](const QString& id) { return clusterIds.contains(id); };
    const bool canTell = !clusterIdsOfSaved_.isEmpty() && !clusterIds.isEmpty();
    notes_.isSavedOfOtherCluster = canTell && std::ranges::none_of(clusterIdsOfSaved_, isOpen);
    if (saved_ && !notes_.isSavedOfOtherCluster) {
        edit([saved = *saved_](CaseWork& work) { mergeSavedWork(work, saved); });
    }
}

/// Their settings stay, because a partition is also a part of other cases, such as that of the folder above.
void KeptWork::moveOldPins(const RecalledWork& recalled)
{
    for (auto each = recalled.oldPins.begin(); each != recalled.oldPins.end(); ++each) {
        if (!work_.movedPinSettings.contains(each.key())) {
            edit([setting = each.key(), pins = each.value()](CaseWork& work) {
                work.pins.insert(pins);
                work.movedPinSettings.push_back(setting);
            });
        }
    }
}

/// One path by itself stands for its whole case, and so does a saved case. With several paths, the user has said just
/// now which belong to it.
QStringList KeptWork::choosePaths(bool isOfFiles)
{
    QStringList paths = document_.paths();
    const bool namesSeveral = paths.size() > 1;
    if (namesSeveral && !saved_) {
        notes_.addedPaths.clear();
    }
    notes_.addedPaths.removeIf([&paths](const QString& added) { return paths.contains(added); });
    paths += notes_.addedPaths;

    if (namesSeveral && isOfFiles && !notes_.isSavedOfOtherCluster) {
        edit([paths](CaseWork& work) { work.paths = paths; });
    }
    return paths;
}

} // namespace ui
