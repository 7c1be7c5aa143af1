#include "ui/window/jobs_panel.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QTreeWidget>

#include "ui/document/document.h"
#include "ui/look/item_menu.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

JobsPanel::JobsPanel(Document& document, QWidget* parent)
    : QWidget(parent)
    , list_(new QTreeWidget(this))
    , stop_(newButton(this, "jobs.stop",
                      [this] {
                          if (Row* const row = current(); row != nullptr && !row->job.isNull()) {
                              row->stopped = true;
                              row->job->stop();
                          }
                          refresh();
                      }))
    , clear_(newButton(this, "jobs.clear", [this] {
        for (int row = list_->topLevelItemCount() - 1; row >= 0; --row) {
            clear(row);
        }
        refresh();
    }))
{
    setObjectName(QStringLiteral("jobs"));
    layColumn(this, {{list_, 1}, layRow(nullptr, {stop_, clear_, boxStretch()}, {12, 8, 12, 8}, 6)});
    ItemMenu::of(list_);
    list_->setColumnCount(3);
    list_->setFrameShape(QFrame::NoFrame);
    list_->setRootIsDecorated(false);
    list_->header()->setStretchLastSection(false);
    list_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    list_->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    connect(list_, &QTreeWidget::currentItemChanged, this, &JobsPanel::refresh, Qt::QueuedConnection);
    connect(&document, &Document::jobStarted, this, &JobsPanel::add);
    connect(&document, &Document::jobFinished, this, &JobsPanel::end);
    for (JobHandle* job : document.jobs()) {
        add(job);
    }
    onEvent(list_, {QEvent::LanguageChange, QEvent::Show}, [this] { refresh(); });
}

void JobsPanel::add(JobHandle* job)
{
    constexpr int kMostJobRows = 200;
    rows_.emplace_front(Row{job}).clock.start();
    list_->insertTopLevelItem(0, new QTreeWidgetItem({job->title()}));
    clear(kMostJobRows);
    connect(job, &JobHandle::progressed, this, &JobsPanel::refresh);
    refresh();
}

void JobsPanel::end(const JobHandle* job)
{
    for (Row& row : rows_) {
        if (row.job == job) {
            row.job.clear();
            row.tookMs = row.clock.elapsed();
            row.perMille = row.stopped ? job->perMille() : 1000;
        }
    }
    refresh();
}

JobsPanel::Row* JobsPanel::current()
{
    const int row = list_->currentIndex().row();
    return row >= 0 ? &rows_.at(static_cast<std::size_t>(row)) : nullptr;
}

void JobsPanel::clear(int row)
{
    if (row >= 0 && row < std::ssize(rows_) && rows_[static_cast<std::size_t>(row)].job.isNull()) {
        delete list_->takeTopLevelItem(row);
        rows_.erase(rows_.begin() + row);
    }
}

void JobsPanel::refresh()
{
    if (!isVisible()) {
        return;
    }
    for (int i = 0; i < list_->topLevelItemCount(); ++i) {
        const Row& row = rows_.at(static_cast<std::size_t>(i));
        QTreeWidgetItem* const item = list_->topLevelItem(i);
        //: part of a job that is done, in per cent
        item->setText(1, tr("%1 %").arg((row.job.isNull() ? row.perMille : row.job->perMille()) / 10));
        item->setText(2,
                      !row.job.isNull()
                          ? (row.stopped ? tr("Stopping…") : tr("Running"))
                          : (row.stopped ? tr("Stopped after %1") : tr("Done in %1")).arg(formatDuration(row.tookMs)));
    }
    list_->setHeaderLabels({tr("Task"), tr("Done"), tr("State")});
    list_->setAccessibleName(tr("Jobs"));
    stop_->setText(tr("Stop"));
    stop_->setEnabled(current() != nullptr && !current()->job.isNull());
    clear_->setText(tr("Clear finished"));
    clear_->setEnabled(std::ranges::any_of(rows_, [](const Row& row) { return row.job.isNull(); }));
}

void JobsPanel::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Delete) {
        QWidget::keyPressEvent(event);
        return;
    }
    clear(list_->currentIndex().row());
    refresh();
}

} // namespace ui
