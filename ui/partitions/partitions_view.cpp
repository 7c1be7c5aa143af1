#include "ui/partitions/partitions_view.h"

#include <QAbstractButton>
#include <QFrame>
#include <QLineEdit>
#include <QMenu>
#include <QPointer>

#include <algorithm>

#include "core/case/case_evidence.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/item_menu.h"
#include "ui/look/widgets.h"
#include "ui/partitions/incident_card.h"
#include "ui/partitions/incident_list.h"
#include "ui/partitions/log_events.h"
#include "ui/partitions/partition_map.h"
#include "ui/partitions/step_list.h"

namespace ui {

namespace {

constexpr auto kOnlyRow = QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows;

/// The newest metadata; null unless it speaks for all brokers.
std::shared_ptr<const core::ClusterState> leadersOf(const core::Case& subject)
{
    if (subject.brokers().empty()) {
        return nullptr;
    }
    const core::Broker& first = subject.brokerOf(subject.indexOf());
    const auto belongs = [&first](const core::Broker& each) {
        return each.inView && each.clusterId == first.clusterId;
    };
    return std::ranges::all_of(subject.brokers(), belongs) ? subject.newestMetadata(first, {}) : nullptr;
}

/// Of the incident that is unfolded; null if there is none.
QAbstractButton* problemLink(const IncidentList& incidents)
{
    const auto card = std::ranges::find_if(incidents.cards(), &IncidentCard::place);
    return card != incidents.cards().end() ? (*card)->place() : nullptr;
}

void showProblem(const ViewContext& context, QAbstractButton& link)
{
    link.click();
    if (context.document.stage() == Document::Stage::Opening) { // a replica, whose timeline can fly once it is checked
        QObject::connect(&context.document, &Document::assessed,
                         context.actions.action(QStringLiteral("view.showPlace")), &QAction::trigger,
                         static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
    }
}

} // namespace

PartitionsView::PartitionsView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , model_(new PartitionsModel(this))
    , incidents_(new IncidentList(context, this))
    , map_(new PartitionMap(*model_, this))
    , events_(new LogEvents(this))
{
    setObjectName(QStringLiteral("overview"));
    auto* row = layRow(nullptr, {{incidents_, 1}, side_ = makeSide()}, {}, kUsualSpacing);
    layColumn(this, {{row, 1}, events_});
    setFocusProxy(map_);

    connect(map_, &QTableView::activated, this, [this](const QModelIndex& index) { open(index); });
    connect(map_, &PartitionMap::typed, this, [this](const QString& text) {
        filter_->setFocus(Qt::OtherFocusReason);
        filter_->setText(filter_->text() + text.trimmed());
    });
    connect(ItemMenu::of(map_), &ItemMenu::aboutToShow, this, &PartitionsView::fillMenu);
    connect(map_->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (const CaseReplica* const replica = model_->replicaAt(map_->currentIndex())) {
            current_ = replica->dir;
        }
        emit choiceChanged();
        context_.actions.refresh();
    });
    connect(filter_, &QLineEdit::textChanged, this, &PartitionsView::arrange);
    connect(filter_, &QLineEdit::returnPressed, this, [this] { open(map_->currentIndex()); });
    context.actions.handle(QStringLiteral("analyse.checkRecords"), this,
                           [this] { context_.document.check(core::Depth::Decode); });
    context.actions.handle(QStringLiteral("edit.filter"), this, [this] { filter_->setFocus(Qt::ShortcutFocusReason); });
    for (const QString& id : {QStringLiteral("go.nextProblem"), QStringLiteral("go.previousProblem")}) {
        context.actions.handle( // also while another page of the case is in front
            id, parent != nullptr ? parent : this, [this] { showProblem(context_, *problemLink(*incidents_)); },
            [self = QPointer<PartitionsView>(this)] {
                return self != nullptr && self->context_.document.isLogDir() &&
                       problemLink(*self->incidents_) != nullptr;
            });
    }
    connect(&context.document, &Document::glanceReady, this, &PartitionsView::load);
    connect(&context.document, &Document::settingsReady, this, &PartitionsView::load);
    connect(&context.document, &Document::verdictChanged, this, [this] {
        if (context_.document.isLogDir() && !context_.document.isAssessed() &&
            shown_.lock() != context_.document.assessment()) {
            load();
        }
    });
    connect(&context.document, &Document::assessed, this, [this] {
        if (context_.document.isLogDir()) {
            load();
            emit loadedChanged();
        }
    });
    connect(&context.document, &Document::replicasChecked, this, [this](const ReplicaNews& news) {
        if (listed_ == context_.document.checkedMap() && model_->update(news) && !hasChosenSeveral()) {
            arrange();
        }
    });
    load();
    afterRestyle(this, [this] { refresh(); });
}

QWidget* PartitionsView::makeSide()
{
    auto* side = new QWidget(this);
    auto* controls = layRow(nullptr,
                            {{legend_ = new ElidedLabel(side), 1},
                             decode_ = newButton(side, "", [this] { context_.document.check(core::Depth::Decode); }),
                             filter_ = new QLineEdit(side)},
                            {scaled(12), 5, scaled(8), 5}, 8);
    filter_->setClearButtonEnabled(true);
    auto* column = layColumn(nullptr, {controls, {map_, 1}}, {}, kUsualSpacing);
    layRow(side, {newRule(QFrame::VLine), column});
    return side;
}

bool PartitionsView::isLoaded() const
{
    return !context_.document.isLogDir() || context_.document.isAssessed();
}

void PartitionsView::load()
{
    const Document& document = context_.document;
    if (const CaseReplica* const open = document.openReplica()) {
        current_ = open->dir;
    }
    if (!document.isLogDir() || document.checkedMap() == nullptr) {
        return;
    }
    if (std::exchange(listed_, document.checkedMap()) != document.checkedMap()) {
        model_->setCase(listed_);
    }
    shown_ = document.assessment();
    if (document.hasSettings()) {
        model_->setContext(leadersOf(*document.subject()), document.assessment().get());
    }
    refresh();
}

void PartitionsView::arrange()
{
    if (!context_.document.isLogDir()) {
        return;
    }
    const std::string kept = current_;
    model_->arrange(context_.document.scope(), filter_->text().trimmed());
    const QModelIndex known = model_->indexOf(kept);
    map_->selectionModel()->setCurrentIndex(known.isValid() ? known : model_->index(0, 0),
                                            known.isValid() ? kOnlyRow : QItemSelectionModel::NoUpdate);
    current_ = kept;
    fit();
}

void PartitionsView::refresh()
{
    const Document& document = context_.document;
    if (!document.isLogDir()) {
        return;
    }
    roomy_ = isRoomy(*this);
    arrange();
    incidents_->refresh();
    if (const std::shared_ptr<const core::Case> subject = document.subject()) {
        const std::optional<std::size_t> broker = document.scope().broker;
        std::vector<const core::LogStory*> stories;
        for (const core::LogStory& story : subject->evidence().stories) {
            if (!broker || !story.nodeId ||
                std::to_string(*story.nodeId) == document.caseMap().brokers[*broker].nodeId) {
                stories.push_back(&story);
            }
        }
        events_->setStories(stories);
    }
    const std::shared_ptr<const core::Assessment> result = document.assessment();
    decode_->setVisible(result != nullptr && result->coverage.undecodedPartitions > 0);
    decode_->setText(tr("Check all records"));
    filter_->setPlaceholderText(tr("Filter"));
    filter_->setAccessibleName(tr("Filter by topic or partition"));
    filter_->setFixedWidth(scaled(130));
    map_->setAccessibleName(tr("Partition map"));
    legend_->setText(document.caseMap().brokers.size() > 1 ? tr("Log end offsets. A star marks the last leader.")
                                                           : tr("Worst first"));
    setQuiet(legend_, secondaryFont());
    side_->setVisible(!document.caseMap().replicas.empty());
}

void PartitionsView::open(const QModelIndex& index, const QString& page)
{
    if (!index.isValid()) {
        return;
    }
    Document& document = context_.document;
    if (const PartitionsModel::Row& row = model_->row(index.row()); row.partitions > 1) {
        document.setScope({document.scope().broker, model_->map().replicas[row.replicas.front()].topic});
        context_.pages.show(page);
        return;
    }
    const CaseReplica* replica = model_->replicaAt(index);
    replica = replica != nullptr ? replica : model_->replicaAt(index.siblingAtColumn(0));
    if (const QString dir = decodedName(replica->dir); !replica->foreign && page.isEmpty()) {
        document.openPartition(dir);
    } else if (!replica->foreign) {
        context_.selection.visit(dir, {}, page);
    }
}

void PartitionsView::fillMenu(QMenu* menu, const QModelIndex& index)
{
    menu->addAction(tr("Open"), this, [this, at = QPersistentModelIndex(index)] { open(at); });
    for (const char* const id : {"log", "groups", "transactions", "disk"}) {
        const QString page = QString::fromLatin1(id);
        menu->addAction(View::tr(findView(page)->title), this,
                        [this, page, at = QPersistentModelIndex(index)] { open(at, page); });
    }
    menu->addSeparator();
    context_.actions.addTo(*menu, {"repair.plan", "file.report", "view.advice", "view.move"});
}

bool PartitionsView::hasChosenSeveral() const
{
    const QItemSelection chosen = map_->selectionModel()->selection();
    return chosen.size() > 1 || (chosen.size() == 1 && chosen.front().height() > 1);
}

std::vector<std::string> PartitionsView::chosenDirs() const
{
    std::vector<std::string> dirs;
    for (const QModelIndex& row : map_->selectionModel()->selectedRows()) {
        for (const std::size_t i : model_->row(row.row()).replicas) {
            if (const CaseReplica& replica = model_->map().replicas[i]; !replica.foreign) {
                dirs.push_back(replica.dir);
            }
        }
    }
    return dirs;
}

std::vector<std::string> PartitionsView::dirsToPlan() const
{
    if (hasChosenSeveral()) {
        return chosenDirs();
    }
    const Scope scope = context_.document.scope();
    std::vector<std::string> dirs;
    if (scope == Scope{}) {
        return dirs; // the whole case, with its absent replicas and root files
    }
    for (std::size_t i = 0; i < model_->status().size(); ++i) {
        const CaseReplica& replica = model_->map().replicas[i];
        if (model_->status()[i].hasProblem() && !replica.foreign && replica.isIn(scope)) {
            dirs.push_back(replica.dir);
        }
    }
    return dirs;
}

bool PartitionsView::canPlan() const
{
    const Document& document = context_.document;
    const SharedAssessment result = document.assessment();
    const bool anyProblem = result != nullptr && (!repairSteps(*result, core::isProblem).empty() ||
                                                  !partitionsNeedingReplica(*result).empty());
    return document.isOnDisk() && (!dirsToPlan().empty() || (document.scope() == Scope{} && anyProblem));
}

QString PartitionsView::nextWithProblem(const QString& dir, int step) const
{
    std::vector<std::pair<Look, QString>> found;
    for (std::size_t i = 0; i < model_->status().size(); ++i) {
        if (const CaseReplica& replica = model_->map().replicas[i];
            model_->status()[i].hasProblem() && !replica.foreign) {
            found.emplace_back(model_->status()[i].look.value_or(Look::Ok), decodedName(replica.dir));
        }
    }
    std::ranges::stable_sort(found, {}, &std::pair<Look, QString>::first);
    if (step < 0) {
        std::ranges::reverse(found);
    }
    if (const auto here = std::ranges::find(found, dir, &std::pair<Look, QString>::second); here != found.end()) {
        std::rotate(found.begin(), here + 1, found.end());
        found.pop_back();
    }
    return found.empty() ? QString() : found.front().second;
}

void PartitionsView::fit()
{
    side_->setFixedWidth(std::clamp(map_->naturalWidth(), width() * 32 / 100, width() * 45 / 100));
}

void PartitionsView::resizeEvent(QResizeEvent* event)
{
    View::resizeEvent(event);
    if (roomy_ != isRoomy(*this)) {
        refresh();
    }
    fit();
}

} // namespace ui
