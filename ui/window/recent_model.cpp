#include <QDir>
#include <QFileInfo>
#include <QLocale>

#include "core/diagnosis/answer/loss_cells.h"
#include "ui/document/start_words.h"
#include "ui/jobs/job.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/words.h"
#include "ui/window/start_page.h"

namespace ui {

namespace {

QString whenOf(const QDateTime& opened)
{
    const QDateTime local = opened.toLocalTime();
    const QDate today = QDate::currentDate();
    if (local.date() == today) {
        //: when something was opened; %1 is a time of day
        return RecentModel::tr("today %1").arg(QLocale().toString(local.time(), QStringLiteral("HH:mm")));
    }
    if (local.date() == today.addDays(-1)) {
        return RecentModel::tr("yesterday");
    }
    return QLocale().toString(local.date(), local.date().year() == today.year()
                                                //: a date of this year in QDate::toString() form, as in "27 Nov"
                                                ? RecentModel::tr("d MMM")
                                                //: a date of another year in QDate::toString() form
                                                : RecentModel::tr("d MMM yyyy"));
}

} // namespace

RecentModel::RecentModel(Recent& recent, QObject* parent)
    : QAbstractListModel(parent)
    , recent_(recent)
{
    connect(&recent, &Recent::changed, this, &RecentModel::reload);
    reload();
}

void RecentModel::reload()
{
    beginResetModel();
    entries_ = recent_.entries();
    endResetModel();
    lookForMissing();
}

void RecentModel::lookForMissing()
{
    // A path may lie on a network share that is gone: asking takes as long as it takes.
    std::vector<QString> paths;
    for (const RecentEntry& entry : entries_) {
        paths.push_back(entry.path);
    }
    missing_ = std::make_unique<Job<std::vector<bool>>>(
        QString(), [paths](const core::RunContext& context) -> core::Result<std::vector<bool>> {
            std::vector<bool> missing;
            for (const QString& path : paths) {
                if (context.stopRequested()) {
                    return core::Error{core::Errc::Cancelled, "stopped"};
                }
                missing.push_back(!QFileInfo::exists(path));
            }
            return missing;
        });
    connect(missing_.get(), &JobHandle::finished, this, [this] {
        const auto& outcome = missing_->outcome();
        for (qsizetype i = 0; outcome && i < entries_.size(); ++i) {
            entries_[i].missing = outcome.value()[static_cast<std::size_t>(i)];
        }
        if (!entries_.isEmpty()) {
            emit dataChanged(index(0), index(rowCount() - 1));
        }
    });
}

int RecentModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(entries_.size());
}

QString RecentModel::lineOf(const RecentEntry& entry) const
{
    if (entry.missing) {
        //: a recent path that is no longer there
        return tr("not found");
    }
    if (!entry.problem) {
        return whenOf(entry.opened);
    }
    const QString lost = localized(core::lossCell({.lost = entry.lost}, core::LossColumn::Lost));
    const QString verdict = lost.isEmpty() ? wordProblem(*entry.problem) : tr("Records lost without a copy: %1").arg(lost);
    //: the last verdict of a recent path, and when it was opened
    return tr("%1 · %2").arg(verdict, whenOf(entry.opened));
}

QVariant RecentModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const RecentEntry& entry = entries_[index.row()];
    switch (role) {
    case Qt::DisplayRole: {
        const QString name = QFileInfo(QDir::cleanPath(entry.path)).fileName();
        return shownName(name.isEmpty() ? entry.path : name);
    }
    case Qt::AccessibleTextRole:
        return tr("%1, %2").arg(data(index, kShownPathRole).toString(), lineOf(entry));
    case Qt::ToolTipRole:
        return literalToolTip(shownName(entry.path) + u'\n' + lineOf(entry));
    case kShownPathRole:
        return shownName(QDir::toNativeSeparators(entry.path));
    case kPathRole:
        return entry.path;
    case kLineRole:
        return lineOf(entry);
    case kMissingRole:
        return entry.missing;
    case kPinnedRole:
        return entry.pinned;
    case kLookRole: {
        if (!entry.problem || entry.missing) {
            return {};
        }
        return static_cast<int>(lookOf(entry.problem->rating));
    }
    default:
        return {};
    }
}

} // namespace ui
