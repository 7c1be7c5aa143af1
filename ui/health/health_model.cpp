#include "ui/health/health_model.h"

#include <algorithm>
#include <iterator>
#include <unordered_map>

#include "core/health/check.h"
#include "ui/document/names.h"
#include "ui/jobs/free_later.h"
#include "ui/look/elided_label.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr std::size_t kMostUnfolded = 3; // incidents of one kind

/// No file has a slash in its name, so this is not the key of a file.
std::string severityKey(HarmGroup harm)
{
    return '/' + std::to_string(static_cast<int>(harm));
}

const std::string kNotesKey = "/notes";

} // namespace

FindingModel::~FindingModel()
{
    const std::size_t count = all_->size();
    freeLater(std::move(all_), count);
}

void FindingModel::setFindings(std::span<const core::Finding> findings, std::vector<core::Incident> incidents)
{
    beginResetModel();
    all_ = std::make_shared<std::vector<core::Finding>>(findings.begin(), findings.end());
    incidents_ = std::move(incidents);
    incidentOf_.assign(findings.size(), nullptr);
    places_.assign(findings.size(), 0);
    for (const core::Incident& incident : incidents_) {
        incidentOf_.at(incident.cause) = &incident;
        for (const std::size_t related : incident.related) {
            incidentOf_.at(related) = &incident;
        }
    }
    regroup();
    endResetModel();
}

void FindingModel::setFilter(const FindingFilter& filter)
{
    beginResetModel();
    filter_ = filter;
    regroup();
    endResetModel();
}

void FindingModel::setGroupBy(GroupBy by)
{
    if (std::exchange(by_, by) != by) {
        setFilter(filter_);
    }
}

void FindingModel::setAccount(std::shared_ptr<const core::Account> account, OtherCopies copies,
                              std::shared_ptr<const core::AffectedPartition> listed)
{
    copies_ = copies;
    account_ = std::move(account);
    listed_ = std::move(listed);
    if (!groups_.empty()) {
        emit dataChanged(index(0, 0), index(rowCount() - 1, 0));
    }
}

FindingModel::Explanation FindingModel::explanation(const QModelIndex& index) const
{
    const std::optional<std::size_t> number = numberAt(index);
    const core::Incident* incident = number ? incidentOf_[*number] : nullptr;
    return incident == nullptr ? Explanation{} : Explanation{shared(incident->cause), shared(incident->fix)};
}

ProblemRow FindingModel::cells(const QModelIndex& index) const
{
    const core::Finding& own = *finding(index);
    const Group* const group = groupOf(index);
    const std::size_t repeats = group != nullptr ? group->repeats : 1;
    ProblemRow row =
        problemRow(own, place(index), repeats > 1 ? nullptr : account_.get(), nullptr, copies_, listed_.get());
    const auto isTwin = [&own](const core::Finding& each) { return each.id == own.id && each.file == own.file; };
    if (own.dir.empty() && std::ranges::count_if(*all_, isTwin) > 1) { // two faults of one root file
        row.problem = headline(own);
    }
    if (repeats > 1) {
        row.offsets = tr("%Ln file(s)", nullptr, pluralCount(repeats));
    } else if (own.count > 1 && !row.offsets.isEmpty()) {
        //: the offsets of one occurrence, and how many others there are
        row.offsets = tr("%1 (+%2)").arg(row.offsets, formatCount(own.count - 1));
    }
    const Explanation incident = explanation(index);
    const bool follows = group == nullptr && incident.cause != nullptr && incident.cause.get() != &own;
    if (follows || !core::isProblem(own)) { // the fix is that of its cause, or there is nothing to do
        row.effect = localized(own.sentence);
        row.fix.clear();
    } else if (incident.fix != nullptr && incident.fix.get() != &own && !incident.fix->repair.how.empty()) {
        const ProblemRow first =
            problemRow(own, place(index), account_.get(), incident.fix.get(), copies_, listed_.get());
        row.fix = first.fix;
        row.lossless = first.lossless;
    }
    return row;
}

bool FindingModel::passes(const core::Finding& finding) const
{
    const HarmGroup harm = harmGroupOf(finding);
    if ((harm == HarmGroup::Normal && !filter_.normal) || (filter_.group && harm != *filter_.group)) {
        return false;
    }
    if (filter_.text.isEmpty()) {
        return true;
    }
    const auto holds = [this](const QString& text) { return text.contains(filter_.text, Qt::CaseInsensitive); };
    return holds(QString::fromStdString(finding.id)) || holds(escapedName(finding.file)) || holds(titleOf(finding)) ||
           holds(localized(finding.sentence)) || holds(placeText(finding, 0)) ||
           holds(problemRow(finding, 0, account_.get()).problem);
}

void FindingModel::regroup()
{
    groups_.clear();
    by_ == GroupBy::Incident ? groupByIncident() : groupByHeading();
    // Findings come worst first; only the notes can stand among others.
    std::stable_partition(groups_.begin(), groups_.end(), [](const Group& group) { return group.key != kNotesKey; });
}

void FindingModel::groupByIncident()
{
    const std::vector<core::Finding>& all = *all_;
    Group notes{kNotesKey, HarmGroup::Normal};
    std::unordered_map<const core::Incident*, const core::Repeats*> repeatsOf;
    const std::vector<core::Repeats> repeats = core::repeatsOf(incidents_, all);
    for (const core::Repeats& alike : repeats) {
        for (const core::Incident* const incident : alike.size() > kMostUnfolded ? alike : core::Repeats()) {
            repeatsOf.emplace(incident, &alike);
        }
    }
    std::unordered_map<const core::Repeats*, std::size_t> folded;
    std::unordered_map<std::string, std::size_t> byFile; // of the problems
    for (const core::Incident& incident : incidents_) {  // in the order of the log
        std::vector<std::size_t> rows{incident.cause};
        rows.insert(rows.end(), incident.related.begin(), incident.related.end());
        std::erase_if(rows, [&](std::size_t i) { return !passes(all[i]); });
        const auto alike = repeatsOf.find(&incident);
        const auto known = alike == repeatsOf.end() ? folded.end() : folded.find(alike->second);
        if (rows.empty() || incident.kind == core::Incident::Kind::Routine) {
            notes.rows.insert(notes.rows.end(), rows.begin(), rows.end());
        } else if (known != folded.end()) {
            Group& group = groups_[known->second];
            group.rows.insert(group.rows.end(), rows.begin(), rows.end());
            ++group.repeats;
        } else {
            if (alike != repeatsOf.end()) {
                folded.emplace(alike->second, groups_.size());
            }
            if (const core::Finding& cause = all[incident.cause]; cause.has(core::Trait::MissingRecords)) {
                byFile.emplace(cause.file, groups_.size());
            }
            groups_.push_back(
                {{}, static_cast<HarmGroup>(incident.severity), rows.front(), {rows.begin() + 1, rows.end()}});
        }
    }
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (incidentOf_[i] != nullptr || !passes(all[i])) {
            continue;
        }
        if (core::isProblem(all[i])) { // the check is still running
            groups_.push_back({{}, harmGroupOf(all[i]), i});
        } else if (const auto proved = byFile.find(all[i].file); proved != byFile.end() && !all[i].file.empty()) {
            groups_[proved->second].rows.push_back(i); // a leftover that shows the loss is no mere note
        } else {
            notes.rows.push_back(i);
        }
    }
    if (!notes.rows.empty()) {
        groups_.push_back(std::move(notes));
    }
}

void FindingModel::groupByHeading()
{
    std::unordered_map<std::string, std::size_t> byKey;
    for (std::size_t i = 0; i < all_->size(); ++i) {
        const core::Finding& finding = (*all_)[i];
        if (passes(finding)) {
            const HarmGroup harm = harmGroupOf(finding);
            const std::string key = finding.harmless       ? kNotesKey
                                    : by_ == GroupBy::File ? finding.file
                                                           : severityKey(harm);
            const auto [place, fresh] = byKey.try_emplace(key, groups_.size());
            (fresh ? groups_.emplace_back(Group{key, harm}) : groups_[place->second]).rows.push_back(i);
        }
    }
}

std::vector<core::Finding> FindingModel::shownFindings() const
{
    std::vector<core::Finding> shown;
    std::ranges::copy_if(*all_, std::back_inserter(shown), [this](const core::Finding& each) { return passes(each); });
    return shown;
}

bool FindingModel::hasProblem() const
{
    return std::ranges::any_of(*all_, [](const core::Finding& finding) { return core::isProblem(finding); });
}

int FindingModel::shownCount() const
{
    std::size_t count = 0;
    for (const Group& group : groups_) {
        count += group.rows.size() + (group.lead ? 1 : 0);
    }
    return static_cast<int>(count);
}

const FindingModel::Group* FindingModel::groupOf(const QModelIndex& index) const
{
    if (!index.isValid() || index.internalId() != 0 || index.row() >= static_cast<int>(groups_.size())) {
        return nullptr;
    }
    return &groups_[static_cast<std::size_t>(index.row())];
}

std::optional<std::size_t> FindingModel::numberAt(const QModelIndex& index) const
{
    if (const Group* const top = groupOf(index)) {
        return top->lead;
    }
    const Group* group = groupOf(index.parent());
    return group != nullptr ? std::optional(group->rows.at(static_cast<std::size_t>(index.row()))) : std::nullopt;
}

std::shared_ptr<const core::Finding> FindingModel::finding(const QModelIndex& index) const
{
    const std::optional<std::size_t> number = numberAt(index);
    return number ? shared(*number) : nullptr;
}

std::size_t FindingModel::place(const QModelIndex& index) const
{
    const std::optional<std::size_t> number = numberAt(index);
    return number ? places_[*number] : 0;
}

bool FindingModel::setPlace(const QModelIndex& index, std::size_t place)
{
    const std::optional<std::size_t> number = numberAt(index);
    if (!number || place >= all_->at(*number).places.size()) {
        return false;
    }
    places_[*number] = place;
    emit dataChanged(index, index);
    return true;
}

QModelIndex FindingModel::find(const std::string& id, const std::string& dir, const std::string& file) const
{
    const auto isIt = [&, &all = *all_](std::size_t i) {
        return all[i].id == id && all[i].dir == dir && all[i].file == file;
    };
    for (int row = 0; row < rowCount(); ++row) {
        const Group& group = groups_[static_cast<std::size_t>(row)];
        if (group.lead && isIt(*group.lead)) {
            return index(row, 0);
        }
        if (const auto found = std::ranges::find_if(group.rows, isIt); found != group.rows.end()) {
            return index(static_cast<int>(found - group.rows.begin()), 0, index(row, 0));
        }
    }
    return {};
}

QModelIndex FindingModel::firstProblem() const
{
    const QModelIndex problem = nextProblem({}, 1);
    const QModelIndex top = index(0, 0);
    if (problem.isValid() || !top.isValid() || isNotes(top)) {
        return problem;
    }
    return groups_.front().lead ? top : index(0, 0, top);
}

QModelIndex FindingModel::nextProblem(const QModelIndex& from, int step) const
{
    const Group* const parent = groupOf(from.parent());
    const QModelIndex start = parent != nullptr && parent->lead ? from.parent() : from;
    std::vector<QModelIndex> problems;
    std::optional<std::size_t> here; // of the problem that is current, or the first one behind the place
    const auto visit = [&](const QModelIndex& at) {
        here = start == at ? problems.size() : here;
        if (const std::optional<std::size_t> number = numberAt(at); number && core::isProblem((*all_)[*number])) {
            problems.push_back(at);
        }
    };
    for (int group = 0; group < rowCount(); ++group) {
        const QModelIndex top = index(group, 0);
        visit(top);
        for (int row = 0; row < (groupOf(top)->lead ? 0 : rowCount(top)); ++row) {
            visit(index(row, 0, top));
        }
    }
    if (problems.empty()) {
        return {};
    }
    const std::size_t count = problems.size();
    if (!here) {
        return step > 0 ? problems.front() : problems.back();
    }
    const bool onProblem = *here < count && problems[*here] == start;
    const std::size_t forward = onProblem ? *here + 1 : *here;
    return problems[step > 0 ? forward % count : (*here + count - 1) % count];
}

bool FindingModel::isNotes(const QModelIndex& group) const
{
    return groupOf(group) != nullptr && groupOf(group)->key == kNotesKey;
}

QModelIndex FindingModel::index(int row, int column, const QModelIndex& parent) const
{
    if (column != 0 || row < 0 || row >= rowCount(parent)) {
        return {};
    }
    return createIndex(row, column, static_cast<quintptr>(parent.row()) + 1); // 0 for a group
}

QModelIndex FindingModel::parent(const QModelIndex& child) const
{
    return child.internalId() == 0 ? QModelIndex() : createIndex(static_cast<int>(child.internalId()) - 1, 0);
}

int FindingModel::rowCount(const QModelIndex& parent) const
{
    if (!parent.isValid()) {
        return static_cast<int>(groups_.size());
    }
    const Group* group = groupOf(parent);
    return group != nullptr ? static_cast<int>(group->rows.size()) : 0;
}

int FindingModel::columnCount(const QModelIndex&) const
{
    return 1;
}

QString FindingModel::headingOf(const Group& group) const
{
    if (group.key == kNotesKey) {
        return tr("%Ln note(s), nothing to do", nullptr, pluralCount(group.rows.size()));
    }
    const QString title = by_ != GroupBy::File ? titleOf(group.harm)
                          : group.key.empty()  ? tr("Whole partition")
                                               : escapedName(group.key);
    //: a group of findings and how many are in it
    return tr("%1 · %2").arg(title, formatCount(std::ssize(group.rows)));
}

QVariant FindingModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const Group* const group = groupOf(index);
    const std::shared_ptr<const core::Finding> own = finding(index);
    switch (role) {
    case kLook:
        return static_cast<int>(lookOf(group != nullptr ? group->harm : harmGroupOf(*own)));
    case kKey:
        return decodedName(own == nullptr ? group->key : own->id + '\n' + own->dir + '/' + own->file);
    case Qt::DisplayRole:
        return own == nullptr ? headingOf(*group) : cells(index).problem;
    case Qt::ToolTipRole:
        return own == nullptr
                   ? QVariant()
                   : literalToolTip(
                         QStringList{localized(own->sentence), localized(own->broker), localized(own->repair.how)}.join(
                             u'\n'));
    case Qt::AccessibleTextRole:
        if (own != nullptr) {
            const ProblemRow row = cells(index);
            //: a finding as a screen reader speaks it: its severity, its sentence, its effect and its fix
            return tr("%1: %2. %3 %4").arg(titleOf(harmGroupOf(*own)), headline(*own), row.effect, row.fix);
        }
        return headingOf(*group);
    default:
        return {};
    }
}

} // namespace ui
