// Where the document is within its case: a replica, a topic, a broker or all of it.
//
// A Document is what one window has opened, and its case is all of that: brokers, replicas and evidence. The window
// shows either one open replica (partition() is set), one file, or an overview (isLogDir()) that scope_ narrows to a
// broker or a topic. The functions here name that place and move to another.
//
// glance_ is the first, quick reading of the place. startGlance() makes a new one in the background for place_, which
// is a partition dir, "" for the overview, or unset until the user moves. A prediction is a document that shows, in
// memory, what a startup would leave.

#include <QDir>
#include <QFileInfo>

#include "core/storage/open/open_input.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/widgets/words.h"

namespace ui {

Scope Document::scope() const
{
    const CaseReplica* const replica = openReplica();
    return replica != nullptr ? Scope{replica->broker, replica->topic} : scope_;
}

const CaseReplica* Document::openReplica() const
{
    return partition() != nullptr ? caseMap().find(core::selectedPartition(glance_->opened)) : nullptr;
}

std::vector<CaseReplica> Document::replicasOfPartition() const
{
    std::vector<CaseReplica> all;
    if (const CaseReplica* const open = openReplica()) {
        std::ranges::copy_if(caseMap().replicas, std::back_inserter(all),
                             [open](const CaseReplica& each) { return each.name == open->name && !each.foreign; });
    }
    return all;
}

ScopeReader Document::scopeReader() const
{
    ScopeReader reader{glance_->opened, glance_->map, scope_, checks_->caseAssessment(), subject()};
    if (partition() != nullptr) {
        reader.open = {core::selectedPartition(glance_->opened), partition()->dir, sharedPartition()};
    }
    return reader;
}

bool Document::isOnDisk() const
{
    const auto onDisk = [](const core::LogDirSet::Member& member) { return member.directory->diskPath().has_value(); };
    return hasGlance() && !isPrediction() && glance_->opened.archive == nullptr &&
           std::ranges::any_of(core::logDirsIn(glance_->opened.directory), onDisk);
}

QString Document::caseTitle() const
{
    const QString first = hasGlance() && !glance_->dataPaths.empty() ? decodedName(glance_->dataPaths[0]) : path_;
    const QString logDir = hasGlance() ? decodedName(glance_->opened.directory->diskPath().value_or("")) : QString();

    // If a partition or a file of a log dir was given, the case is still named after the log dir.
    const bool isInLogDir = !logDir.isEmpty() && first.startsWith(logDir + u'/');
    const QString path = QDir::cleanPath(isInLogDir ? logDir : first);
    const QString name = shownName(path.endsWith(u'/') ? path : QFileInfo(path).fileName());

    const auto others = static_cast<qint64>(hasGlance() ? glance_->dataPaths.size() : 0) - 1;
    return others > 0 ? tr("%1 and %2 more").arg(name, formatCount(others)) : name;
}

QString Document::scopeTitle() const
{
    if (!hasGlance()) {
        return title();
    }
    const Scope here = scope();
    const QString what = isLogDir() && !here.topic.empty() ? escapedName(here.topic) : title();
    //: a partition, topic or case, and the broker: "orders-0 (Broker 1)"
    return here.broker && caseMap().brokers.size() > 1 ? tr("%1 (%2)").arg(what, caseMap().brokerName(*here.broker))
                                                       : what;
}

/// The argument of openPartition() that leads here. Empty for the whole case.
QString Document::place() const
{
    if (isLogDir() && scope_ != Scope{}) {
        return placeOfScope(scope_);
    }
    return hasGlance() ? decodedName(core::selectedPartition(glance_->opened)) : QString();
}

void Document::openPartition(const QString& dir)
{
    if (!dir.isEmpty() && !dir.startsWith(u'/')) {
        place_ = dir;
        startGlance(openedArchive());
        return;
    }

    // Otherwise it is a scope, written by placeOfScope() as "/BROKER/TOPIC".
    const QString broker = dir.section(u'/', 1, 1);
    setScope({broker.isEmpty() ? std::nullopt : std::optional<std::size_t>(broker.toULongLong()),
              encodedName(dir.section(u'/', 2))});
}

void Document::setScope(Scope scope)
{
    scope_ = std::move(scope);
    place_ = QString();
    // The files are opened anew when leaving a replica, before the check has ended, and if they have changed on disk.
    if (!isLogDir() || stage_ != Stage::Ready || case_ == nullptr || isOutdated()) {
        startGlance(openedArchive());
        return;
    }
    jobs_->stop(JobSlot::WhileShown); // the case has been read, so only the pages start anew
    fitScope();
    emit glanceReady();
    emit settingsReady();
}

/// Drops a broker or topic from the scope if the case does not have it, or if the open replica is not in it.
void Document::fitScope()
{
    const CaseReplica* const open = openReplica();
    const bool hasTopic = std::ranges::count(caseMap().replicas, scope_.topic, &CaseReplica::topic) > 0;
    if (scope_.broker >= caseMap().brokers.size() || (open != nullptr && scope_.broker != open->broker)) {
        scope_.broker.reset();
    }
    if (!hasTopic || (open != nullptr && scope_.topic != open->topic)) {
        scope_.topic.clear();
    }
}

bool Document::canGoUp() const
{
    if (isLogDir()) {
        return scope_ != Scope{};
    }
    // There is something above a partition if it was chosen from a case (`place_` is set), or if it lies in a log dir
    // with root files. A predicted result of a startup exists only in memory.
    return hasGlance() && !isPrediction() && !glance_->opened.partitionDir.empty() &&
           (place_.has_value() || glance_->opened.directory->hasRootFiles());
}

void Document::goUp()
{
    if (!canGoUp()) {
        return;
    }
    if (!isLogDir()) {
        setScope(scope_); // from a replica to the scope in which it was opened
    } else if (!scope_.topic.empty()) {
        setScope({.broker = scope_.broker});
    } else {
        setScope({});
    }
}

/// Whether the place shown is the one that the user's paths name.
bool Document::isAsGiven() const
{
    return hasGlance() && givenPartition_ == core::selectedPartition(glance_->opened);
}

} // namespace ui
