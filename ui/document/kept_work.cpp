#include "ui/document/kept_work.h"

#include <QCoreApplication>
#include <QPointer>

#include <algorithm>

#include "ui/document/demo.h"
#include "ui/document/document.h"
#include "ui/document/stored_settings.h"
#include "ui/document/work_store.h"

namespace ui {

namespace {

/// The user may have worked on the same files already, and must lose nothing of that.
void mergeSavedWork(CaseWork& own, const CaseWork& saved)
{
    CaseWork added = saved;
    added.pins.insert(own.pins);
    own.pins = added.pins;
    own.copies.insert(saved.copies);

    if (!saved.choices.isEmpty()) {
        added.choices.pastedLog = own.choices.pastedLog;
        own.choices = added.choices;
    }
    own.ticket = saved.ticket.isEmpty() ? own.ticket : saved.ticket;
    own.zone = saved.zone.isEmpty() ? own.zone : saved.zone;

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

/// Calls `then` once the change is on disk.
void KeptWork::store(const WorkEdit& change, const std::function<void()>& then)
{
    if (isInMemory_) {
        return;
    }
    editStoredWork(key_, change, [self = QPointer<KeptWork>(this), then](const core::Status& written) {
        if (written && then) {
            then();
        } else if (!written) { // posted to the application, since the document may be gone
            QMetaObject::invokeMethod(qApp, [self, error = written.error()] {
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

QStringList KeptWork::adopt(RecalledWork recalled)
{
    if (!isContinued_) {
        key_ = recalled.key;
        notes_ = recalled.notes;
        isStored_ = recalled.work.has_value() || notes_.failure.has_value();
        work_ = std::move(recalled.work).value_or(CaseWork());
        notes_.hasChoices = !work_.choices.isEmpty();
    }
    isRecalled_ = true;

    if (saved_) {
        const auto isOpen = [&recalled](const QString& id) { return recalled.clusterIds.contains(id); };
        const bool canTell = !clusterIdsOfSaved_.isEmpty() && !recalled.clusterIds.isEmpty();
        notes_.isSavedOfOtherCluster = canTell && std::ranges::none_of(clusterIdsOfSaved_, isOpen);
        if (!notes_.isSavedOfOtherCluster) {
            edit([saved = *saved_](CaseWork& work) { mergeSavedWork(work, saved); });
        }
    }
    for (const WorkEdit& change : std::exchange(earlyEdits_, {})) {
        edit(change);
    }

    if (!recalled.oldPins.isEmpty()) {
        const WorkEdit addOldPins = [pins = recalled.oldPins](CaseWork& work) { work.pins.insert(pins); };
        addOldPins(work_);
        store(addOldPins, [settings = recalled.settingsOfOldPins] { storeSettings({}, settings); });
    }
    if (isStored_) {
        emit stored();
    }
    emit changed();

    // One path by itself stands for its case. Of several, the user has said just now which belong to it.
    const QStringList opened = document_.paths();
    const bool standsForCase = opened.size() == 1 && !isContinued_ && !std::exchange(saved_, {});
    if (standsForCase) {
        return opened + notes_.addedPaths;
    }
    notes_.addedPaths.clear();
    if (recalled.isOfFiles && (opened.size() > 1 || !work_.paths.isEmpty())) {
        edit([opened](CaseWork& work) { work.paths = opened; });
    }
    return opened;
}

} // namespace ui
