// Lets an entry of the Recent list reopen where the user left off. The case is all that the user has opened. The keys:
// - "place": the open partition within the case, or empty for the whole case;
// - "page" and "filter"; "from" and "to": the offsets that the timeline is zoomed to (its "sight");
// - "dir", "file", "pos", "length", "offset": the selection, and "finding": the ID of the check result that led to it.
// A glance is the document's first, quick reading of what it opens. returnTo() waits for it, and arriveAt() then
// applies the keys. If the partition no longer exists, nothing is restored.

#include "ui/window/whereabouts.h"

#include "core/diagnosis/answer/brief.h"
#include "ui/document/checks.h"
#include "ui/document/names.h"
#include "ui/document/recent.h"
#include "ui/records/log_view.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/filter_field.h"
#include "ui/window/workspace.h"

namespace ui {

namespace {

using namespace Qt::StringLiterals;

/// The files may have been repaired since, which moves bytes but no offsets. So the stored position is used only for a
/// selection that has no offset, or that is a finding's.
Selection storedSelection(const Document& document, const QVariantMap& stored)
{
    Selection place{.dir = stored[u"dir"_s].toString(), .finding = stored[u"finding"_s].toString()};
    if (stored.contains(u"offset"_s)) {
        place.offset = core::Offset{stored[u"offset"_s].toLongLong()};
    }

    const QString file = stored[u"file"_s].toString();
    const bool exists = std::ranges::count(document.partition()->files, encodedName(file),
                                           [](const core::NamedFile& each) { return each.entry.name; }) > 0;
    if (exists && (!place.offset || !place.finding.isEmpty())) {
        place.file = file;
        place.segment = core::parseFileName(encodedName(file)).base;
        place.pos = stored[u"pos"_s].toULongLong();
        place.length = stored[u"length"_s].toULongLong();
    }
    return place;
}

void arriveAt(Workspace& workspace, const QVariantMap& stored)
{
    if (const QString filter = stored[u"filter"_s].toString(); !filter.isEmpty()) {
        workspace.pages().filterLog(filter);
    }
    workspace.showPage(stored[u"page"_s].toString());
    if (workspace.document().partition() == nullptr) {
        return;
    }
    if (stored.contains(u"dir"_s)) {
        workspace.selection().replace(storedSelection(workspace.document(), stored));
    }
    if (stored.contains(u"from"_s)) {
        emit workspace.selection().sightRequested(stored[u"from"_s].toLongLong(), stored[u"to"_s].toLongLong());
    }
}

} // namespace

QVariantMap whereaboutsOf(Workspace& workspace)
{
    if (!workspace.document().hasGlance()) {
        return {};
    }

    // The plan page is not restored, because a plan is about the files as they were when it was made.
    QVariantMap stored{{u"place"_s, workspace.document().place()},
                       {u"page"_s, workspace.page() == u"plan" ? QString() : workspace.page()}};
    if (const auto* const records = qobject_cast<const LogView*>(workspace.view(u"log"_s))) {
        stored[u"filter"_s] = records->filterField()->text();
    }
    if (const auto* const canvas = workspace.timeline()->findChild<TimelineCanvas*>(); canvas->isZoomed()) {
        stored[u"from"_s] = qint64{canvas->offsets().from};
        stored[u"to"_s] = qint64{canvas->offsets().to};
    }

    const Selection& place = workspace.selection().current();
    if (place.offset) {
        stored[u"offset"_s] = qint64{place.offset->value};
    }
    if (place != Selection{}) {
        stored.insert({{u"dir"_s, place.dir},
                       {u"file"_s, place.file},
                       {u"pos"_s, quint64{place.pos}},
                       {u"length"_s, quint64{place.length}},
                       {u"finding"_s, place.finding}});
    }
    return stored;
}

void returnTo(Workspace& workspace, const QVariantMap& whereabouts)
{
    Document& document = workspace.document();
    const auto after = [&workspace, &document](void (Document::*signal)(), const std::function<void()>& then) {
        QObject::connect(&document, signal, &workspace, then,
                         static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
    };
    if (whereabouts.isEmpty()) {
        return;
    }

    // The check of the case begins with its settings, and goes on while a partition is open. Without it, the bar and
    // the report would not know of the other partitions.
    const QString place = whereabouts[u"place"_s].toString();
    const auto goToPlace = [&workspace, &document, whereabouts, place, after] {
        if (document.isAsGiven()) { // or the user has gone elsewhere meanwhile
            after(&Document::glanceReady, [&workspace, whereabouts] { arriveAt(workspace, whereabouts); });
            document.openPartition(place);
        }
    };

    // The first glance is of what was opened. Another partition has to be opened first, which brings a second one.
    after(&Document::glanceReady, [&workspace, &document, whereabouts, place, after, goToPlace] {
        if (place == document.place()) {
            arriveAt(workspace, whereabouts);
        } else if (document.caseMap().find(encodedName(place)) != nullptr) {
            document.hasSettings() ? goToPlace() : after(&Document::settingsReady, goToPlace);
        }
    });
}

void keepRecentInStep(Recent& recent, Document& document)
{
    auto noteChange = [&recent, &document, paths = document.paths(), generation = document.generation()]() mutable {
        const QStringList before = std::exchange(paths, document.paths());
        const bool wasReloaded = std::exchange(generation, document.generation()) != document.generation();
        for (const QString& path : paths) {
            if (!before.contains(path)) { // a repair has renamed it
                recent.opened(path);
            }
            if (wasReloaded && document.hasWritten()) { // only a check of the whole path can give a new verdict
                recent.judged(path, {});
            }
        }
    };
    QObject::connect(&document, &Document::stageChanged, &recent, noteChange);
    QObject::connect(&Checks::of(document), &Checks::assessed, &recent, [&recent, &document] {
        const SharedAssessment checked = Checks::of(document).assessment();
        if (document.isAsGiven() && document.paths().size() == 1 && !core::isAllClearOfCopy(checked.get())) {
            const bool hasTotal =
                checked != nullptr && checked->lead.headline.isTotal && !checked->lead.headline.label.isQuestion;
            recent.judged(document.path(), Checks::of(document).verdict().problem,
                          hasTotal ? checked->lead.table.total.lost : core::RecordCount());
        }
    });
}

} // namespace ui
