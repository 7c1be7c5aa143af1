#include "ui/saved_case/case_opening.h"

#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

#include "ui/jobs/job_list.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr qsizetype kMostPathsInQuestion = 6;
constexpr qsizetype kMostCharactersOfPath = 200;

QString pathInQuestion(const QString& path)
{
    return shownName(path.size() > kMostCharactersOfPath ? QString(u'…' + path.last(kMostCharactersOfPath)) : path);
}

/// Cancelling it ends `opening`. All of its text is plain, because a forged case chooses the names.
QMessageBox* newCaseQuestion(const QString& text, QWidget* window, QObject* opening)
{
    auto* const box =
        new QMessageBox(QMessageBox::Question, CaseOpening::tr("Open a Saved Case"), text, QMessageBox::Cancel, window);
    box->setObjectName(QStringLiteral("savedCase.question"));
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(box, &QDialog::finished, opening, [box, opening] {
        if (box->clickedButton() == nullptr || box->clickedButton() == box->button(QMessageBox::Cancel)) {
            opening->deleteLater();
        }
    });
    return box;
}

} // namespace

CaseOpening::CaseOpening(const QString& file, QWidget* window)
    : QObject(window)
    , file_(file)
    , window_(window)
{
    read([file](const core::RunContext&) { return readSavedCase(file); });
}

void CaseOpening::read(const Job<SavedWork>::Work& work)
{
    job_ = new Job<SavedWork>(tr("Opening the saved case"), work, this);
    job_->allowGivingUp();
    JobList::watch(job_, *window_);
    connect(job_, &JobHandle::finished, this, [this] {
        const core::Result<SavedWork> result = std::exchange(job_, nullptr)->outcome();
        if (result) {
            saved_ = result.value();
            goOn();
        } else {
            emit failed(result.error());
            deleteLater();
        }
    });
}

void CaseOpening::goOn()
{
    if (!saved_.missing.isEmpty()) {
        askAboutMissing(saved_.missing.front());
    } else if (!saved_.outside.isEmpty()) {
        askAboutOutside();
    } else {
        emit ready(saved_.content);
        deleteLater();
    }
}

void CaseOpening::askAboutMissing(const QString& path)
{
    const QString name = pathInQuestion(QFileInfo(path).fileName());
    QMessageBox* const box =
        newCaseQuestion(tr("Where is “%1”?\n\nThe saved case expects this folder or file at %2, but nothing is there.")
                            .arg(name, pathInQuestion(path)),
                        window_, this);

    // A file dialog selects either a folder or a file.
    QPushButton* const folder = box->addButton(tr("Choose a F&older…"), QMessageBox::AcceptRole);
    QPushButton* const file = box->addButton(tr("Choose a &File…"), QMessageBox::AcceptRole);
    connect(
        folder, &QPushButton::clicked, this, [this, path] { browseFor(path, true); }, Qt::QueuedConnection);
    connect(
        file, &QPushButton::clicked, this, [this, path] { browseFor(path, false); }, Qt::QueuedConnection);
    box->setDefaultButton(QFileInfo(path).suffix().isEmpty() ? folder : file);

    if (path != saved_.content.work.paths.front()) {
        const auto leaveOut = [this, path] {
            saved_ = withoutPath(saved_, path);
            goOn();
        };
        QPushButton* const without = box->addButton(tr("&Leave Out"), QMessageBox::AcceptRole);
        connect(without, &QPushButton::clicked, this, leaveOut, Qt::QueuedConnection);
    }
    box->open();
}

void CaseOpening::browseFor(const QString& path, bool isFolder)
{
    QFileDialog* const dialog =
        newFileDialog(window_, tr("Where is “%1”?").arg(pathInQuestion(QFileInfo(path).fileName())),
                      isFolder ? QFileDialog::Directory : QFileDialog::ExistingFile, QFileInfo(file_).path());
    connect(dialog, &QDialog::rejected, this, &CaseOpening::goOn, Qt::QueuedConnection);
    connect(dialog, &QFileDialog::fileSelected, this, [this, path](const QString& found) {
        read([saved = saved_, path, found](const core::RunContext&) {
            // People choose the folder that has it just as often as the thing itself.
            const QString inside = QDir(found).filePath(QFileInfo(path).fileName());
            return withFoundPath(saved, path, QDir::cleanPath(QFileInfo::exists(inside) ? inside : found));
        });
    });
    dialog->open();
}

/// The user sees every path before it is opened, so a long list takes several questions.
void CaseOpening::askAboutOutside()
{
    const QStringList asked = saved_.outside.mid(0, kMostPathsInQuestion);
    QStringList lines;
    std::ranges::transform(asked, std::back_inserter(lines), pathInQuestion);

    QMessageBox* const box = newCaseQuestion(
        tr("These files of the saved case do not lie beside it. Open them?\n\n%1").arg(lines.join(u'\n')), window_,
        this);
    const auto agree = [this, count = asked.size()] {
        saved_.outside.remove(0, count);
        goOn();
    };
    QPushButton* const open = box->addButton(tr("&Open"), QMessageBox::AcceptRole);
    connect(open, &QPushButton::clicked, this, agree, Qt::QueuedConnection);
    box->open();
}

} // namespace ui
