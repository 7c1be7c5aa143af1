#include "ui/saved_case/case_saving.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>
#include <QRegularExpression>

#include <algorithm>

#include "ui/document/document.h"
#include "ui/document/export_file.h"
#include "ui/document/kept_work.h"
#include "ui/document/pins.h"
#include "ui/saved_case/saved_case_file.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

/// Only a context for translations.
class CaseSaving {
    Q_DECLARE_TR_FUNCTIONS(ui::CaseSaving)
};

/// Empty unless the window is served to a browser.
QString folderOfBrowserSession()
{
    return qEnvironmentVariable("SEGLENS_SESSION_DIR");
}

/// Each upload has a numbered folder, which ends with the session. The user's own files lie beside the saved case.
CaseWork withUploadsIn(const QString& folder, const CaseWork& work)
{
    const QRegularExpression upload(
        QStringLiteral("^%1/uploads/\\d+(?=/|$)").arg(QRegularExpression::escape(folderOfBrowserSession())));
    CaseWork moved = work;
    moved.mapPaths([&](const QString& path) {
        const QRegularExpressionMatch match = upload.match(path);
        return match.hasMatch() ? QString(folder + path.sliced(match.capturedLength())) : path;
    });
    const bool haveOwnNames = moved.paths.removeDuplicates() == 0; // the log dirs of two brokers often have one name
    return haveOwnNames ? moved : work;
}

void saveCase(const ViewContext& context, const QString& file, bool withRecordContents)
{
    WorkFile saved{KeptWork::of(context.document).get(), clusterIdsOf(context.document.glance())};
    saved.work.paths = context.document.paths();

    // The work can also have pins of files that were taken out of the case again, which the user does not see.
    saved.work.pins.clear();
    for (const Pin& pin : Pins::of(context.document).listOfCase()) {
        saved.work.pins.insert(pin.id, pin);
    }
    if (!folderOfBrowserSession().isEmpty()) {
        saved.work = withUploadsIn(QFileInfo(file).absolutePath(), saved.work);
    }

    const auto source = [saved, file, withRecordContents](const FileWriter& write,
                                                          const core::RunContext&) -> core::Status {
        ASSIGN_OR_RETURN(const QByteArray content, savedCaseOf(saved, file, withRecordContents));
        return write(std::as_bytes(std::span(content)));
    };
    exportFile(context, file, CaseSaving::tr("Saving the case"), source);
}

void saveCaseWithConsent(const ViewContext& context, const QString& file, QWidget* parent)
{
    const CaseWork& work = KeptWork::of(context.document).get();
    const std::vector<Pin> pins = Pins::of(context.document).listOfCase();
    const auto withContents = static_cast<int>(std::ranges::count_if(pins, &Pin::showsContents));
    if (withContents == 0 || work.allowsContentsInFigures) {
        saveCase(context, file, work.allowsContentsInFigures);
        return;
    }

    auto* const box = new QMessageBox(QMessageBox::Question, CaseSaving::tr("Save Case"),
                                      CaseSaving::tr("%Ln pin(s) show record contents.", nullptr, withContents),
                                      QMessageBox::Cancel, parent);
    box->setObjectName(QStringLiteral("savedCase.contents"));
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setInformativeText(CaseSaving::tr("Whoever gets the saved case can read those keys, values and headers."));
    QPushButton* const without = box->addButton(CaseSaving::tr("&Leave Out"), QMessageBox::AcceptRole);
    QPushButton* const with = box->addButton(CaseSaving::tr("&Include"), QMessageBox::AcceptRole);
    box->setDefaultButton(without);
    QObject::connect(without, &QPushButton::clicked, &context.pages, [=] { saveCase(context, file, false); });
    QObject::connect(with, &QPushButton::clicked, &context.pages, [=] { saveCase(context, file, true); });
    box->open();
}

} // namespace

void askToSaveCase(const ViewContext& context, QWidget* parent)
{
    // Beside the case's files, so that both can be passed on as one folder. A partition's own folder is a log dir.
    const Document& document = context.document;
    const QFileInfo opened(QDir::cleanPath(pathOfCase(document.path(), document.glance())));
    // A browser downloads only what is saved in the home folder.
    const QString folder = folderOfBrowserSession().isEmpty() ? opened.path() : QDir::homePath();

    QFileDialog* const dialog = newFileDialog(parent, CaseSaving::tr("Save Case"), QFileDialog::AnyFile, folder,
                                              CaseSaving::tr("Seglens case (*.seglens)"));
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(kSavedCaseSuffix);
    dialog->selectFile(opened.fileName() + kSavedCaseSuffix);
    QObject::connect(dialog, &QFileDialog::fileSelected, &context.pages, [context, parent](const QString& file) {
        // Qt adds its suffix only to a name without a dot, and the suffix is what makes the file open as a case.
        saveCaseWithConsent(context, isSavedCase(file) ? file : QString(file + kSavedCaseSuffix), parent);
    });
    dialog->open();
}

} // namespace ui
