#include "ui/document/export_file.h"

#include <QCoreApplication>

#include "core/report/ticket/report_file.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/widgets/widgets.h"

namespace ui {

void exportFile(const ViewContext& context, const QString& file, const QString& title, const FileSource& source,
                const QString& caveat)
{
    context.jobs.run<core::Done>(
        &context.pages, {QStringLiteral("export %1").arg(qHash(file)), JobSlot::Exporting}, title,
        [path = encodedName(file), source,
         glance = context.document.sharedGlance()](const core::RunContext& run) -> core::Status {
            if (core::liesIn(path, glance->opened)) {
                return core::makeError(core::Errc::Refused, TR("it is inside the opened directory"), {});
            }
            return source([&path](core::Bytes bytes) { return core::writeUserFile(path, core::textOf(bytes)); }, run);
        },
        [pages = &context.pages, file, caveat](const core::Status& written) {
            pages->tellWritten(file, written);
            if (written && !caveat.isEmpty()) {
                emit pages->notified(caveat);
            }
        });
}

void askToSaveBytes(const ViewContext& context, QWidget* parent, const QString& name, const FileSource& source)
{
    const QString title = QCoreApplication::translate("ui::View", "Save bytes");
    QFileDialog* const dialog = newFileDialog(parent, title, QFileDialog::AnyFile, QDir::homePath());
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->selectFile(name);
    QObject::connect(dialog, &QFileDialog::fileSelected, parent,
                     [context, title, source](const QString& file) { exportFile(context, file, title, source); });
    dialog->open();
}

} // namespace ui
