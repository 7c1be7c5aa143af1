#include "ui/partitions/partitions_view.h"

#include <QFile>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QSortFilterProxyModel>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>
#include <set>

#include "core/base/escape.h"
#include "ui/document/actions.h"
#include "ui/document/document.h"
#include "ui/document/health_words.h"
#include "ui/document/navigator.h"
#include "ui/document/preferences.h"
#include "ui/document/selection.h"
#include "ui/health/log_dir_panel.h"
#include "ui/look/fonts.h"
#include "ui/look/words.h"
#include "ui/partitions/partitions_work.h"

namespace ui {

namespace {

constexpr int kRefreshMs = 100;

} // namespace

PartitionsView::PartitionsView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , panel_(new LogDirPanel(context.preferences, this))
    , model_(new PartitionsModel(this))
    , sorted_(new QSortFilterProxyModel(this))
    , filter_(new QLineEdit(this))
    , summary_(new QLabel(this))
    , table_(new QTableView(this))
{
    setObjectName(QStringLiteral("overview"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(panel_);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(12, 7, 12, 7);
    filter_->setClearButtonEnabled(true);
    filter_->setFixedWidth(scaled(320));
    row->addWidget(filter_);
    row->addStretch(1);
    row->addWidget(summary_);
    column->addLayout(row);
    column->addWidget(table_, 1);

    sorted_->setSourceModel(model_);
    sorted_->setSortRole(PartitionsModel::kSortRole);
    sorted_->setFilterKeyColumn(PartitionsModel::kPartition);
    sorted_->setFilterCaseSensitivity(Qt::CaseInsensitive);
    sorted_->setDynamicSortFilter(false); // rows don't jump under the pointer while they are read
    table_->setModel(sorted_);
    table_->setFrameShape(QFrame::NoFrame);
    table_->setShowGrid(false);
    table_->setAlternatingRowColors(true);
    table_->setSelectionBehavior(QAbstractItemView::SelectRows);
    table_->setSelectionMode(QAbstractItemView::ExtendedSelection); // several are repaired or reported in one go
    table_->setTabKeyNavigation(false);
    table_->setWordWrap(false);
    table_->setSortingEnabled(true);
    table_->verticalHeader()->hide();
    table_->verticalHeader()->setMinimumSectionSize(16);
    table_->verticalHeader()->setDefaultSectionSize(scaled(24));
    QHeaderView* header = table_->horizontalHeader();
    header->setHighlightSections(false);
    header->setSectionResizeMode(PartitionsModel::kWorst, QHeaderView::Stretch);
    header->resizeSection(PartitionsModel::kGlyph, scaled(34));
    header->resizeSection(PartitionsModel::kPartition, scaled(200));
    header->resizeSection(PartitionsModel::kOffsets, scaled(220));
    header->resizeSection(PartitionsModel::kNextStart, scaled(160));
    table_->installEventFilter(this);
    setFocusProxy(table_);
    connect(table_, &QTableView::activated, this, &PartitionsView::open);
    connect(table_, &QTableView::doubleClicked, this, &PartitionsView::open);
    connect(filter_, &QLineEdit::textChanged, sorted_, &QSortFilterProxyModel::setFilterFixedString);
    connect(table_->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        emit wordsChanged();
        context_.actions.refresh();
    });
    refresh_.setSingleShot(true);
    refresh_.setInterval(kRefreshMs);
    connect(&refresh_, &QTimer::timeout, this, &PartitionsView::takeFindings);
    connect(&context.document, &Document::glanceReady, this, &PartitionsView::load);
    connect(&context.document, &Document::settingsReady, this, &PartitionsView::load);
    connect(&context.preferences, &Preferences::changed, this, &PartitionsView::takeFindings);
    connect(panel_, &LogDirPanel::chosen, this, [this](const core::Finding& finding, std::size_t place) {
        context_.selection.select(selectionOf(finding, place), this);
    });
    connect(panel_, &LogDirPanel::bytesWanted, this, [this] { context_.pages.show(QStringLiteral("bytes")); });
    connect(panel_, &LogDirPanel::openWanted, &context.document, &Document::openPartition);
    connect(&context.document.starts(), &Starts::contextChanged, this, &PartitionsView::load);
    context.actions.handle(QStringLiteral("edit.filter"), this, [this] { filter_->setFocus(Qt::ShortcutFocusReason); });
    retranslate();
    load();
}

void PartitionsView::load()
{
    Document& document = context_.document;
    if (!document.isLogDir()) {
        return;
    }
    std::vector<PartitionRow> rows;
    const auto add = [&rows](const std::string& dir, bool foreign) {
        PartitionRow row;
        row.dir = QFile::decodeName(QByteArray::fromStdString(dir));
        row.shown = QString::fromStdString(core::escapeName(dir));
        row.foreign = foreign;
        rows.push_back(std::move(row));
    };
    std::set<std::string> dirs(document.glance().partitionDirs.begin(), document.glance().partitionDirs.end());
    for (const std::string& dir : document.glance().foreignDirs) {
        if (!dirs.contains(dir)) { // one with segments can be opened, whatever it is called
            add(dir, true);
        }
    }
    for (const std::string& dir : dirs) {
        add(dir, false);
    }
    loaded_ = false;
    stopped_ = false;
    model_->setRows(rows);
    if (sorted_->rowCount() > 0) {
        table_->setCurrentIndex(sorted_->index(0, PartitionsModel::kPartition));
    }
    panel_->setPartitions(std::move(dirs));
    findings_.clear();
    problems_.clear();
    takeFindings();
    const quint64 round = ++round_;
    if (!document.hasSettings()) {
        return;
    }
    PartitionsWork work;
    work.glance = document.sharedGlance();
    work.rows = std::move(rows);
    work.options = document.checkOptions();
    work.starts = document.starts().cache();
    // Posted to the application and not to the view: the view may go while the job still runs.
    const auto post = [self = QPointer<PartitionsView>(this), round](std::function<void(PartitionsView&)> take) {
        QMetaObject::invokeMethod(qApp, [self, round, take = std::move(take)] {
            if (self != nullptr && self->round_ == round) {
                take(*self);
            }
        });
    };
    work.row = [post](std::size_t at, PartitionRow row) {
        post([at, row = std::move(row)](PartitionsView& view) {
            view.model_->setRow(at, row);
            view.refreshSoon();
        });
    };
    work.findings = [post](std::vector<core::Finding> findings) {
        post([findings = std::move(findings)](PartitionsView& view) {
            view.findings_.insert(view.findings_.end(), findings.begin(), findings.end());
            view.refreshSoon();
        });
    };
    work.problems = [post](std::vector<core::Finding> problems) {
        post([problems = std::move(problems)](PartitionsView& view) {
            view.problems_.insert(view.problems_.end(), problems.begin(), problems.end());
        });
    };
    document.run<core::Verdict>(
        this, QStringLiteral("partitions"), tr("Checking partitions"),
        [work = std::move(work)](const core::RunContext& context) { return readPartitions(work, context); },
        [this, round](const core::Result<core::Verdict>& result) {
            if (round != round_) {
                return;
            }
            loaded_ = true;
            stopped_ = !result;
            if (result) {
                verdict_ = result.value();
                problems_.clear();
            }
            sortByWorst();
            takeFindings();
            emit loadedChanged();
        });
    refreshSummary();
}

void PartitionsView::refreshSoon()
{
    if (!refresh_.isActive()) {
        refresh_.start();
    }
}

void PartitionsView::takeFindings()
{
    refresh_.stop();
    core::sortFindings(findings_);
    panel_->setFindings(findings_);
    if (!loaded_ || stopped_) {
        using Progress = core::Coverage::Progress;
        verdict_ = core::verdictOf(problems_, {},
                                   {.progress = stopped_ ? Progress::Stopped : Progress::Reading,
                                    .partitions = model_->rows().size(),
                                    .live = context_.document.isLive()});
    }
    refreshSummary();
}

void PartitionsView::sortByWorst()
{
    const QString kept = table_->currentIndex().data(PartitionsModel::kDirRole).toString();
    const bool moved = table_->currentIndex().row() > 0;
    table_->sortByColumn(PartitionsModel::kPartition, Qt::AscendingOrder);
    table_->sortByColumn(PartitionsModel::kGlyph, Qt::AscendingOrder);
    for (int row = 0; moved && row < sorted_->rowCount(); ++row) {
        const QModelIndex at = sorted_->index(row, PartitionsModel::kPartition);
        if (at.data(PartitionsModel::kDirRole).toString() == kept) {
            table_->setCurrentIndex(at);
            return;
        }
    }
    if (sorted_->rowCount() > 0) {
        table_->setCurrentIndex(sorted_->index(0, PartitionsModel::kPartition));
    }
}

void PartitionsView::open(const QModelIndex& index)
{
    if (index.isValid() && !index.data(PartitionsModel::kForeignRole).toBool()) {
        context_.document.openPartition(index.data(PartitionsModel::kDirRole).toString());
    }
}

std::vector<std::string> PartitionsView::chosenDirs() const
{
    std::vector<std::string> dirs;
    const QModelIndexList rows = table_->selectionModel()->selectedRows(PartitionsModel::kPartition);
    for (const QModelIndex& row : rows) {
        if (!row.data(PartitionsModel::kForeignRole).toBool()) {
            dirs.push_back(QFile::encodeName(row.data(PartitionsModel::kDirRole).toString()).toStdString());
        }
    }
    return dirs;
}

bool PartitionsView::isLogDirWorse() const
{
    if (findings_.empty() || !needsSomeone(findings_.front())) {
        return false;
    }
    const Look own = lookOf(findings_.front().severity);
    return std::ranges::none_of(model_->rows(), [own](const PartitionRow& row) {
        return !row.foreign && row.look().value_or(Look::Info) < own;
    });
}

void PartitionsView::openWorst()
{
    if (isLogDirWorse()) {
        panel_->showWorst();
        return;
    }
    const auto& rows = model_->rows();
    const auto worst = std::min_element(rows.begin(), rows.end(), [](const PartitionRow& a, const PartitionRow& b) {
        const auto rank = [](const PartitionRow& row) {
            return row.foreign ? Look::Info : row.look().value_or(Look::Info); // a foreign folder can't be opened
        };
        return rank(a) < rank(b);
    });
    if (worst != rows.end() && !worst->foreign) {
        context_.document.openPartition(worst->dir);
    }
}

std::vector<std::string> PartitionsView::dirsToPlan() const
{
    const QModelIndexList chosen = table_->selectionModel()->selectedRows(PartitionsModel::kPartition);
    std::set<QString> names;
    for (const QModelIndex& index : chosen) {
        names.insert(index.data(PartitionsModel::kDirRole).toString());
    }
    std::vector<std::string> dirs;
    for (const PartitionRow& row : model_->rows()) {
        const bool needy = row.look().value_or(Look::Info) < Look::Ok;
        if (!row.foreign && (names.size() > 1 ? names.contains(row.dir) : needy)) {
            dirs.push_back(QFile::encodeName(row.dir).toStdString());
        }
    }
    return dirs;
}

void PartitionsView::refreshSummary()
{
    std::uint64_t bytes = 0;
    qsizetype checked = 0;
    qsizetype partitions = 0;
    for (const PartitionRow& row : model_->rows()) {
        bytes += row.bytes;
        checked += row.verdict != nullptr && row.verdict->complete ? 1 : 0;
        partitions += row.foreign ? 0 : 1;
    }
    summary_->setText(tr("%Ln partition(s) · %1 · %2 of them checked", nullptr, static_cast<int>(partitions))
                          .arg(formatBytes(bytes), formatCount(checked)));
    emit wordsChanged();
}

VerdictWords PartitionsView::words() const
{
    VerdictWords words = wordVerdict(verdict_, false);
    const auto& rows = model_->rows();
    const auto affected = std::ranges::count_if(
        rows, [](const PartitionRow& row) { return !row.foreign && row.look().value_or(Look::Info) < Look::Ok; });
    // No plan will tell what to do, so the bar has to.
    if (verdict_.complete && words.hasFinding && !words.adviceDetail.isEmpty() && !verdict_.action.repairable &&
        (words.advice == Advice::Review || words.advice == Advice::RepairFirst)) {
        words.details = {words.details.value(0), words.adviceDetail};
        return words;
    }
    if (affected > 0 && verdict_.complete) {
        words.details = {
            words.details.value(0),
            tr("Partitions with problems: %1 of %2.")
                .arg(formatCount(affected), formatCount(std::ranges::count(rows, false, &PartitionRow::foreign)))};
    }
    if (context_.document.hasGlance()) {
        const core::Opened& opened = context_.document.glance().opened;
        if (opened.match == core::Opened::Match::Nothing) {
            words.details = QStringList{localized(opened.takenAs)};
        }
        if (opened.logDirs != nullptr) {
            return words; // a plan covers one log dir
        }
    }
    words.partitionsToPlan = static_cast<int>(dirsToPlan().size());
    words.planFirst =
        loaded_ && words.partitionsToPlan > 0 && !context_.document.isLive() && !context_.document.isPrediction();
    return words;
}

void PartitionsView::resizeEvent(QResizeEvent* event)
{
    View::resizeEvent(event);
    panel_->setRoom(height() / 2);
}

bool PartitionsView::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == table_ && event->type() == QEvent::KeyPress) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const QString text = key->text();
        if (!text.isEmpty() && text[0].isPrint() && text[0] != QLatin1Char(' ') &&
            !(key->modifiers() & (Qt::ControlModifier | Qt::AltModifier))) {
            filter_->setFocus(Qt::OtherFocusReason); // typing filters
            filter_->setText(filter_->text() + text);
            return true;
        }
    }
    return View::eventFilter(watched, event);
}

void PartitionsView::retranslate()
{
    filter_->setPlaceholderText(tr("Filter by topic or partition"));
    filter_->setAccessibleName(tr("Filter by topic or partition"));
    table_->setAccessibleName(tr("Partitions"));
    model_->retranslate();
    refreshSummary();
}

void PartitionsView::changeEvent(QEvent* event)
{
    View::changeEvent(event);
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    } else if (event->type() == QEvent::FontChange) {
        table_->verticalHeader()->setDefaultSectionSize(scaled(24));
    }
}

} // namespace ui
