#include "ui/health/repair_card.h"

#include <QDateTime>

#include "core/health/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "ui/document/names.h"
#include "ui/health/pane_parts.h"
#include "ui/health/place_picture.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/section_header.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kChangedEntryHeight = 70;

/// Empty for a single file that the title names.
QString changedFilesText(const LastRepair& repair, const QString& title)
{
    std::vector<core::Text> names;
    for (const std::string& file : repair.change.files) {
        names.push_back(core::sentence("%1", {core::arg::path(core::lastName(file))}));
    }
    const QString list = names.empty() ? QString() : localized(core::listPhrase(names));
    return title.contains(list) ? QString() : list;
}

} // namespace

RepairCard::RepairCard(const LastRepair& repair, const QString& obstacle, QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("health.repair"));
    const core::ChangeRecord& change = repair.change;
    const QString title = repair.entry
                              ? tr("Rebuilt %1 from the log.").arg(escapedName(core::lastName(change.files.front())))
                              : localized(repair.done);
    const QString what = repair.entry ? localized(repair.entry->sentence) : changedFilesText(repair, title);
    std::vector<BoxItem> items{paneLabel(title, bold(paneProseFont()), this), quietPaneLabel(what, this)};

    if (repair.entry) {
        auto* const picture = new PlacePicture(this);
        picture->setObjectName(QStringLiteral("health.changedEntry"));
        picture->setCorrectedPlace(repair.entry->place);
        picture->setFixedHeight(scaled(kChangedEntryHeight));
        items.emplace_back(picture);
    }

    QPushButton* const undo = newButton(this, "health.undo", [this] { emit undoWanted(); });
    undo->setText(tr("Undo"));
    undo->setIcon(icon(QStringLiteral("undo")));
    undo->setEnabled(obstacle.isEmpty());
    undo->setToolTip(obstacle);

    // Unlike a QLabel, it also wraps inside a long path.
    auto* const backup = new ElidedLabel(this);
    backup->setWrapping();
    setQuiet(backup, bodyFont());
    const QString folder = escapedName(core::parentPath(change.journal));
    backup->setText((change.files.size() == 1 ? tr("The old file is in the backup:") : tr("The backup is in:")) +
                    u'\n' + folder);
    items.emplace_back(layRow(nullptr, {undo, {backup, 1}}, {0, scaled(6), 0, 0}, scaled(14)));

    const QString time = shownDateTime(change.startedMs).toString(QStringLiteral("HH:mm"));
    //: a day and a time of day
    auto* const header =
        new SectionHeader(this, tr("Repair"), tr("%1, %2").arg(formatTimeShort(change.startedMs), time));
    layColumn(this, {header, layColumn(nullptr, items, paneMargins(), scaled(5)), newRule(QFrame::HLine)});
}

} // namespace ui
