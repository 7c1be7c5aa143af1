#include "ui/plan/history_dialog.h"

#include <QDialogButtonBox>
#include <QPointer>
#include <QPushButton>
#include <QTreeWidget>

#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using ChangeState = core::ChangeRecord::State;

QString wordState(const core::ChangeRecord& change)
{
    switch (change.state) {
    case ChangeState::Started:
        return HistoryDialog::tr("interrupted");
    case ChangeState::Done:
        return HistoryDialog::tr("done");
    case ChangeState::Undoing:
        return HistoryDialog::tr("undo interrupted");
    case ChangeState::Undone:
        return HistoryDialog::tr("undone");
    case ChangeState::Unreadable:
        return HistoryDialog::tr("journal unreadable");
    }
    return {};
}

} // namespace

HistoryDialog::HistoryDialog(Document& document, const Preferences& preferences, QWidget* parent)
    : QDialog(parent)
    , document_(document)
    , paths_(pathsOnDisk(document))
    , backupRoot_(backupRootOf(preferences))
    , list_(new QTreeWidget(this))
    , reason_(plainLabel({}, this))
{
    setObjectName(QStringLiteral("history"));
    setWindowTitle(tr("Changes to %1").arg(document.title()));
    resize(scaled(720), scaled(380));
    list_->setHeaderLabels({tr("When"), tr("Command"), tr("Files"), tr("Backup"), tr("State")});
    list_->setRootIsDecorated(false);
    list_->setAlternatingRowColors(true);
    list_->setUniformRowHeights(true);
    list_->setAccessibleName(tr("Changes, newest first"));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    undo_ = buttons->addButton(tr("Undo…"), QDialogButtonBox::ActionRole);
    resume_ = buttons->addButton(tr("Resume…"), QDialogButtonBox::ActionRole);
    layDialog(this, {{list_, 1}, reason_}, buttons);
    connect(undo_, &QPushButton::clicked, this, [this] { askToEnd(ChangeEnd::Undo); });
    connect(resume_, &QPushButton::clicked, this, [this] { askToEnd(ChangeEnd::Resume); });
    connect(list_, &QTreeWidget::currentItemChanged, this, [this] {
        outcome_.clear();
        refresh();
        lookAhead();
    });
    refresh();
    load({});
}

void HistoryDialog::load(const QString& outcome)
{
    using Changes = std::vector<core::ChangeRecord>;
    Jobs::of(document_).run<Changes>(
        this, QStringLiteral("history"), QString(),
        [paths = paths_, root = backupRoot_](const core::RunContext&) -> core::Result<Changes> {
            const core::Status readable = core::requireReadableBackups(root);
            return readable ? core::Result<Changes>(changesIn(paths, root)) : readable.error();
        },
        [this, outcome](const core::Result<Changes>& result) {
            fill(result ? result.value() : Changes(), result ? outcome : localized(result.error().message()));
        });
}

void HistoryDialog::fill(std::vector<core::ChangeRecord> changes, const QString& outcome)
{
    changes_ = std::move(changes);
    outlooks_.clear();
    loaded_ = true;
    list_->clear();
    for (const core::ChangeRecord& change : changes_) {
        const std::string command = change.verb + (paths_.size() > 1 ? " " + core::lastName(change.rootPath) : "");
        auto* item = new QTreeWidgetItem(list_, {formatTime(change.startedMs), escapedName(command),
                                                 formatCount(change.files.size()), formatBytes(change.backupBytes),
                                                 wordState(change)});
        for (const int column : {2, 3}) {
            if (change.state == ChangeState::Unreadable) {
                item->setText(column, {});
            }
            item->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
        }
        QStringList files;
        for (const std::string& file : change.files) {
            files.push_back(escapedName(file));
        }
        item->setToolTip(2, literalToolTip(files.mid(0, 40).join(QLatin1Char('\n'))));
    }
    for (int column = 0; column < list_->columnCount(); ++column) {
        list_->resizeColumnToContents(column);
    }
    int first = 0; // the newest that can be taken back
    while (first < static_cast<int>(changes_.size()) &&
           changes_[static_cast<std::size_t>(first)].state == ChangeState::Undone) {
        ++first;
    }
    if (!changes_.empty()) {
        list_->setCurrentItem(list_->topLevelItem(first < list_->topLevelItemCount() ? first : 0));
    }
    outcome_ = outcome;
    refresh();
    list_->setFocus(Qt::OtherFocusReason);
}

const core::ChangeRecord* HistoryDialog::current() const
{
    const int row = list_->currentItem() != nullptr ? list_->indexOfTopLevelItem(list_->currentItem()) : -1;
    return row >= 0 && row < static_cast<int>(changes_.size()) ? &changes_[static_cast<std::size_t>(row)] : nullptr;
}

const core::ChangeOutlook* HistoryDialog::outlook() const
{
    const core::ChangeRecord* change = current();
    const auto known = change != nullptr ? outlooks_.find(change->journal) : outlooks_.end();
    return known == outlooks_.end() ? nullptr : &known->second;
}

bool HistoryDialog::isLoaded() const
{
    return loaded_ && !busy_ && (current() == nullptr || outlook() != nullptr);
}

/// Whether a change can be taken back is said before it is tried; that reads what it touched.
void HistoryDialog::lookAhead()
{
    const core::ChangeRecord* change = current();
    if (change == nullptr || outlook() != nullptr) {
        return;
    }
    Jobs::of(document_).run<core::ChangeOutlook>(
        this, QStringLiteral("outlook"), QString(),
        [journal = change->journal](const core::RunContext& context) { return core::outlookOf(journal, context); },
        [this, journal = change->journal](const core::Result<core::ChangeOutlook>& result) {
            if (result || result.error().code != core::Errc::Cancelled) {
                outlooks_[journal] = result ? result.value() : core::ChangeOutlook(); // undo itself then says why not
                refresh();
            }
        });
}

void HistoryDialog::refresh()
{
    const core::ChangeOutlook* known = outlook();
    const bool mayWrite = !busy_ && known != nullptr && !isOnFailingDisk(document_);
    undo_->setEnabled(mayWrite && !known->undo);
    resume_->setEnabled(mayWrite && !known->resume);
    reason_->setText(sentence());
}

QString HistoryDialog::sentence() const
{
    const core::ChangeRecord* change = current();
    const core::ChangeOutlook* known = outlook();
    if (busy_) {
        return tr("Working");
    }
    if (!outcome_.isEmpty()) {
        return outcome_;
    }
    if (loaded_ && changes_.empty()) {
        return tr("No changes to %1 are recorded in %2.").arg(document_.title(), escapedName(backupRoot_));
    }
    if (change == nullptr) {
        return {};
    }
    if (isOnFailingDisk(document_)) {
        return failingDiskText();
    }
    if (known == nullptr) {
        return tr("Checking whether the change can be undone");
    }
    if (change->state == ChangeState::Undone) {
        return known->undo ? localized(*known->undo) : tr("The files were restored to their state before the change.");
    }
    const bool started = change->state == ChangeState::Started;
    if (started && known->undo && !known->resume) {
        return tr("The change was interrupted. Resume completes it. Undo is not possible: %1")
            .arg(localized(*known->undo));
    }
    if (known->undo) {
        return known->running ? localized(*known->undo) : tr("Undo is not possible: %1").arg(localized(*known->undo));
    }
    if (started && !known->resume) {
        return tr("The change was interrupted. Resume completes it; Undo reverts it.");
    }
    if (started) {
        return tr("The change was interrupted. Undo reverts the completed steps. Resume is not possible: %1")
            .arg(localized(*known->resume));
    }
    if (change->state == ChangeState::Undoing) {
        return tr("The undo was interrupted. Choose Undo to continue.");
    }
    return tr("The change can be undone: its files have not been modified since, and its backup is intact.");
}

QString HistoryDialog::reason() const
{
    return reason_->text();
}

void HistoryDialog::askToEnd(ChangeEnd how)
{
    const core::ChangeRecord* change = current();
    if (change == nullptr || !(how == ChangeEnd::Undo ? undo_ : resume_)->isEnabled()) {
        return;
    }
    askOnce(this, QStringLiteral("history.question"), questionOf(how, *change, document_.title()),
            consequenceOf(how, *change), how == ChangeEnd::Undo ? tr("Undo") : tr("Resume"),
            [this, how, change = *change](bool yes) {
                if (yes && !busy_) {
                    end(how, change);
                }
            });
}

void HistoryDialog::end(ChangeEnd how, const core::ChangeRecord& change)
{
    busy_ = true;
    refresh();
    endChange(document_, how, change, backupRoot_,
              [self = QPointer<HistoryDialog>(this), how](const core::Result<core::ChangeRecord>& result) {
                  if (self == nullptr) {
                      return;
                  }
                  self->busy_ = false;
                  self->load(!result ? tr("Nothing was changed: %1.").arg(reasonText(result.error()))
                             : how == ChangeEnd::Undo ? tr("The files were restored to their state before the change.")
                                                      : tr("The change has already completed."));
              });
}

} // namespace ui
