#include "ui/window/window_work.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>

#include "ui/document/change_work.h"
#include "ui/document/kept_work.h"
#include "ui/document/recent.h"
#include "ui/document/work_store.h"
#include "ui/jobs/gui_thread.h"
#include "ui/saved_case/case_opening.h"
#include "ui/saved_case/case_saving.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/time_zones.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"
#include "ui/window/main_window.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QString fileNamesOf(const QStringList& paths)
{
    QStringList names;
    for (const QString& path : paths) {
        names.push_back(shownName(QFileInfo(path).fileName()));
    }
    return names.join(u", ");
}

} // namespace

WindowWork::WindowWork(MainWindow& window, Preferences& preferences, Recent& recent)
    : QObject(&window)
    , window_(window)
    , preferences_(preferences)
    , recent_(recent)
{
    window.actions().handle(
        u"file.saveCase"_s, &window, [this] { askToSaveCase(window_.workspace()->context(), &window_); },
        [this] { return document_ != nullptr && document_->hasGlance() && !document_->isPrediction(); });
    window.actions().handle(
        u"view.timeZone.other"_s, &window, [this] { askForZone(); }, [this] { return document_ != nullptr; });

    // All windows show their times in one zone: that of the case which the user works on.
    onEvent(&window, {QEvent::WindowActivate}, [self = QPointer(this)] {
        if (self != nullptr && self->document_ != nullptr && !self->document_->isPrediction()) {
            self->showZoneOfCase();
        }
    });
}

void WindowWork::setDocument(Document* document)
{
    document_ = document;
    if (document == nullptr) {
        showZoneOfCase();
        return;
    }
    if (document->isPrediction()) { // it keeps the zone of the case that it was made from
        return;
    }

    const KeptWork* const work = &KeptWork::of(*document);
    connect(work, &KeptWork::changed, this, &WindowWork::showZoneOfCase);
    connect(work, &KeptWork::stored, this, [this, work] { recent_.setWork(document_->path(), work->storedKey()); });
    connect(work, &KeptWork::storingFailed, this, [this](const core::Error& error) {
        window_.banner()->tell([error] {
            return Banner::Message{
                .id = u"work"_s,
                .text = tr("Your work on this case is kept only until you close it: %1.").arg(reasonText(error))};
        });
    });
    connect(document, &Document::glanceReady, this, &WindowWork::tellOfRecall, Qt::SingleShotConnection);
}

void WindowWork::showZoneOfCase()
{
    preferences_.setCaseZone(document_ != nullptr ? KeptWork::of(*document_).get().zone : QString());
}

void WindowWork::askForZone()
{
    auto* const dialog = new QDialog(&window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Time Zone"));
    auto* const zones = new ZoneBox(dialog);
    zones->setZone(zoneName());
    auto* const label = new QLabel(tr("&Time zone of this case and its reports"), dialog);
    label->setBuddy(zones);
    auto* const buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, dialog);
    layColumn(dialog, {label, zones, buttons}, {20, 18, 20, 16}, 10);

    connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    connect(dialog, &QDialog::accepted, document_, [document = document_.data(), zones] {
        KeptWork::of(*document).edit([zone = zones->zone()](CaseWork& work) { work.zone = zone; });
    });
    dialog->open();
}

/// What changes the answer is named, or it would puzzle the user days later.
void WindowWork::tellOfRecall()
{
    const RecallNotes& notes = KeptWork::of(*document_).notes();
    Banner& banner = *window_.banner();
    if (notes.failure) {
        banner.tell([this, error = *notes.failure] {
            return Banner::Message{.id = u"work"_s,
                                   .text =
                                       tr("Your earlier work on this case cannot be read: %1.").arg(reasonText(error)),
                                   .button = tr("Forget It…"),
                                   .press = [this] { forget(document_->path()); }};
        });
    }
    if (notes.isSavedOfOtherCluster) {
        banner.tell([] {
            return Banner::Message{
                .id = u"work.saved"_s,
                .text = tr("These files are of another cluster than the saved case, so they were opened without "
                           "its pins, settings and note.")};
        });
    }
    if (!notes.missingPaths.isEmpty()) {
        banner.tell([files = fileNamesOf(notes.missingPaths)] {
            return Banner::Message{.id = u"work.missing"_s,
                                   .text = tr("Added to this case earlier, but no longer there: %1").arg(files)};
        });
    }
    if (!notes.addedPaths.isEmpty() || notes.hasChoices) {
        banner.tell([this, files = fileNamesOf(notes.addedPaths), hasChoices = notes.hasChoices] {
            const QString withFiles = hasChoices ? tr("Opened with the settings and files that were added: %1")
                                                 : tr("Opened with the files that were added: %1");
            return Banner::Message{.id = u"work.recalled"_s,
                                   .text = files.isEmpty()
                                               ? tr("Opened with the settings that were entered for this case.")
                                               : withFiles.arg(files),
                                   .button = tr("Open Without Them"),
                                   .press = [this] { openWithoutAdditions(); },
                                   .warning = false};
        });
    } else if (notes.hasOtherWork) {
        banner.tell([] {
            return Banner::Message{.id = u"work.recalled"_s,
                                   .text = tr("This case has its earlier pins and notes, which Report shows."),
                                   .warning = false};
        });
    }
}

void WindowWork::openWithoutAdditions()
{
    KeptWork::of(*document_).edit([](CaseWork& work) {
        work.paths.clear();
        work.choices = {};
    });
    window_.open(document_->path());
}

void WindowWork::offerToRemove(const Document& document, const QStringList& added, const QStringList& kept)
{
    const auto word = [this, files = fileNamesOf(added), kept] {
        return Banner::Message{.id = u"notice"_s,
                               .text = tr("Added to this case: %1").arg(files),
                               .button = tr("Remove"),
                               .press = [this, kept] { openOnly(kept); },
                               .warning = false};
    };
    // Queued, because the window clears the banner at the same signal.
    connect(
        &document, &Document::glanceReady, &document, [this, word] { window_.banner()->tell(word); },
        static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
}

void WindowWork::openOnly(const QStringList& paths)
{
    emit openRequested(paths, [paths, earlier = KeptWork::of(*document_).handOver()](Document& document) {
        KeptWork::of(document).continueFrom(earlier);
        KeptWork::of(document).edit([paths](CaseWork& work) { work.paths = paths; });
    });
}

void WindowWork::openSaved(const QString& file)
{
    delete opening_;
    opening_ = new CaseOpening(file, &window_);
    connect(opening_, &CaseOpening::failed, this, [this, file](const core::Error& error) {
        window_.banner()->tell([file, error] {
            return Banner::Message{.id = u"savedCase"_s,
                                   .text =
                                       CaseOpening::tr("Can't open %1: %2.").arg(shownName(file), reasonText(error))};
        });
    });
    connect(opening_, &CaseOpening::ready, this, [this](const WorkFile& saved) {
        emit openRequested(saved.work.paths, [saved](Document& document) {
            KeptWork::of(document).takeSaved(saved.work, saved.clusterIds);
        });
    });
}

bool WindowWork::isLoaded() const
{
    return opening_ == nullptr || !opening_->isReading();
}

void WindowWork::addToRecentMenu(QMenu& menu)
{
    QMenu* cases = nullptr;
    for (const RecentEntry& entry : recent_.entries()) {
        if (entry.work.isEmpty()) {
            continue;
        }
        if (cases == nullptr) {
            menu.addSeparator();
            cases = menu.addMenu(tr("&Forget"));
            cases->setObjectName(u"menu.forget"_s);
        }
        cases->addAction(shownName(entry.path).replace(u'&', u"&&"_s), this,
                         [this, path = entry.path] { forget(path); });
    }
}

void WindowWork::forget(const QString& path)
{
    const QString key = recent_.work(path);
    if (key.isEmpty()) {
        recent_.remove(path);
        return;
    }
    const auto answered = [this, path, key](bool agrees) {
        if (agrees) {
            forgetNow(path, key);
        }
    };
    askOnce(&window_, u"work.question"_s, tr("Forget your work on %1?").arg(fileNamesOf({path})),
            tr("This deletes its pins, ticket, note and settings, and the list of what you added. The case's files "
               "stay as they are."),
            tr("Forget"), answered);
}

void WindowWork::forgetNow(const QString& path, const QString& key)
{
    if (document_ != nullptr && KeptWork::of(*document_).storedKey() == key) {
        window_.closePath();
        if (document_ != nullptr) { // a repair or an export still runs, and the user is being asked about that
            return;
        }
    }

    // The entry stays until the work is gone, so that the user can try again.
    const auto tell = [self = QPointer(this), path, key](bool isGone) {
        if (self != nullptr && isGone) {
            self->recent_.removeWork(key);
        } else if (self != nullptr) {
            self->window_.banner()->tell([name = fileNamesOf({path})] {
                return Banner::Message{.id = u"work"_s, .text = tr("Your work on %1 could not be deleted.").arg(name)};
            });
        }
    };
    forgetStoredWork(key, [tell](bool isGone) { postToGuiThread([tell, isGone] { tell(isGone); }); });
}

} // namespace ui
