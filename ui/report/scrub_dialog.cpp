// To scrub is to write a copy of the opened Kafka files with filler in place of keys and values, so that it can be sent
// to others. core::scrub() does that in a job of the document, and core also words what the dialog promises beforehand
// and reports afterwards. The job is Lasting: it goes on if the window shows something else or reloads.

#include "ui/report/scrub_dialog.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QLabel>
#include <QLayout>
#include <QObject>
#include <QString>
#include <QStringLiteral>
#include <QTextCursor>

#include <vector>

#include "core/remedy/scrub/scrub.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

ScrubDialog::ScrubDialog(Document& document, QWidget* parent)
    : QDialog(parent)
    , document_(document)
    , folder_(new QLineEdit(QDir::home().filePath(QStringLiteral("scrubbed")), this))
    , progress_(new QProgressBar(this))
    , result_(new QPlainTextEdit(this))
{
    setAttribute(Qt::WA_DeleteOnClose); // this also cancels: the document stops a job whose receiver is destroyed
    setWindowTitle(tr("Scrub"));

    std::vector<BoxItem> items{plainLabel(
        tr("Writes a copy of %1 to send out for diagnosis. The original is not changed.").arg(document.title()), this)};
    for (const core::Text& line : core::scrubPromise()) {
        items.emplace_back(plainLabel(localized(line), this));
    }

    auto* choose = new QPushButton(tr("Browse…"), this);
    folder_->setAccessibleName(tr("New or empty folder"));
    auto* row = layRow(nullptr, {new QLabel(folder_->accessibleName(), this), {folder_, 1}, choose}, {}, 8);
    auto* buttons = new QDialogButtonBox(this);
    start_ = buttons->addButton(tr("Write copy"), QDialogButtonBox::AcceptRole);
    close_ = buttons->addButton(QString(), QDialogButtonBox::RejectRole); // setRunning() gives it its text
    start_->setDefault(true);
    start_->setProperty("primary", true);

    items.insert(items.end(), {row, progress_, result_});
    QBoxLayout* const column = layDialog(this, items, buttons);
    column->addStrut(scaled(560));
    column->setSizeConstraint(QLayout::SetFixedSize);

    progress_->setRange(0, 1000); // jobs report in per mille
    progress_->setAccessibleName(tr("Scrubbing"));
    result_->setReadOnly(true);
    result_->setAccessibleName(tr("Result"));
    setRunning(false);
    result_->hide();

    connect(choose, &QPushButton::clicked, this, &ScrubDialog::browse);
    connect(buttons, &QDialogButtonBox::accepted, this, &ScrubDialog::start);
    connect(&document, &QObject::destroyed, this, &QDialog::reject);
}

void ScrubDialog::browse()
{
    QFileDialog* dialog = newFileDialog(this, folder_->accessibleName(), QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, folder_, &QLineEdit::setText);
    dialog->open();
}

void ScrubDialog::setRunning(bool running)
{
    progress_->setValue(0);
    progress_->setVisible(running);
    result_->setVisible(!running);
    start_->setEnabled(!running);
    close_->setText(running ? tr("Cancel") : tr("Close"));
}

void ScrubDialog::start()
{
    setRunning(true);
    // run() does not return its job, so the progress bar is connected to the next one that starts.
    connect(
        &Jobs::of(document_), &Jobs::started, this,
        [this](JobHandle* job) { connect(job, &JobHandle::progressed, progress_, &QProgressBar::setValue); },
        Qt::SingleShotConnection);
    Jobs::of(document_).run<core::ScrubResult>(
        this, {QStringLiteral("scrub"), JobSlot::Exporting}, tr("Scrubbing"),
        std::bind_front(core::scrub, document_.glance().opened, encodedName(folder_->text())),
        [this](const core::Result<core::ScrubResult>& result) {
            if (result) {
                result_->setPlainText(QString());
                for (const core::Text& line : core::scrubSummary(result.value())) {
                    result_->appendPlainText(localized(line));
                }
            } else {
                result_->setPlainText(tr("No copy was written: %1").arg(localized(result.error().message())));
            }
            result_->moveCursor(QTextCursor::Start);
            setRunning(false);
        });
}

} // namespace ui
