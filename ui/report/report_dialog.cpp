#include "ui/report/report_dialog.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QStandardPaths>
#include <QStyle>

#include <algorithm>
#include <array>

#include "core/report/ticket/report_file.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/kept_work.h"
#include "ui/document/names.h"
#include "ui/report/pin_actions.h"
#include "ui/report/pin_card.h"
#include "ui/report/pin_list.h"
#include "ui/report/report_preview.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/language.h"
#include "ui/widgets/tab_order.h"
#include "ui/widgets/time_zones.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// The rows of the choice "Keys, values, headers".
enum ContentsRow : std::uint8_t { kNoContents, kContentsAsText, kContentsInFigures };

constexpr std::array<ReportForm, 4> kForms = {ReportForm::Html, ReportForm::Pdf, ReportForm::Markdown,
                                              ReportForm::Json};

QString firstFile(const Document& document)
{
    const QString documents = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    const QDir folder(QFileInfo(documents).isDir() ? documents : QDir::homePath());
    const QString name = isInReportedCase(document) ? document.caseTitle() : document.title();
    return folder.filePath(name + QStringLiteral("-report.html"));
}

/// Its columns are the label, the field, and a button.
QGridLayout* newFormGrid(QWidget* parent)
{
    auto* const grid = new QGridLayout(parent);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(scaled(6));
    grid->setHorizontalSpacing(scaled(16));
    grid->setColumnStretch(1, 1);
    return grid;
}

void addField(QGridLayout& grid, const QString& label, const char* name, QWidget* field, QWidget* button = nullptr)
{
    auto* const text = new QLabel(label);
    text->setBuddy(field);
    text->setMinimumHeight(QLineEdit().sizeHint().height());
    field->setObjectName(QLatin1StringView(name));
    field->setAccessibleName(QString(label).remove(u'&'));

    const int row = grid.count() == 0 ? 0 : grid.rowCount(); // an empty grid has one row
    grid.addWidget(text, row, 0, Qt::AlignTop);
    grid.addWidget(field, row, 1, 1, button != nullptr ? 1 : 2);
    if (button != nullptr) {
        grid.addWidget(button, row, 2);
    }
}

int countLeftOutPins(const PinList& pins)
{
    return static_cast<int>(std::ranges::count_if(pins.cards(), [](const PinCard* card) { return !card->number(); }));
}

int widthOfLabels(const QGridLayout& grid)
{
    int widest = 0;
    for (const QLabel* const label : grid.parentWidget()->findChildren<QLabel*>(Qt::FindDirectChildrenOnly)) {
        widest = std::max(widest, label->sizeHint().width());
    }
    return widest;
}

} // namespace

ReportDialog::ReportDialog(Document& document, const QString& language, std::vector<std::string> chosen,
                           QWidget* parent)
    : QDialog(parent)
    , document_(document)
    , chosen_(std::move(chosen))
    , about_(new QComboBox(this))
    , form_(new QComboBox(this))
    , language_(new QComboBox(this))
    , zone_(new ZoneBox(this))
    , payloads_(new QComboBox(this))
    , length_(new QComboBox(this))
    , paths_(new QCheckBox(tr("Show local &paths"), this))
    , ticket_(new QLineEdit(this))
    , comment_(new QPlainTextEdit(this))
    , pins_(new PinList(document, this))
    , file_(new QLineEdit(this))
    , command_(new QLineEdit(this))
    , note_(new QLabel(this))
    , includePins_(new QPushButton(tr("Incl&ude"), this))
    , copy_(new QPushButton(tr("Copy"), this))
    , write_(nullptr)
    , preview_(new ReportPreview(document, this))
{
    for (const QString& name : {tr("HTML page"), tr("PDF"), tr("Markdown"), tr("JSON")}) {
        form_->addItem(name);
    }
    for (const QString& code : languages()) {
        language_->addItem(languageName(code), code);
    }
    language_->setCurrentIndex(qMax(0, language_->findData(language)));
    payloads_->addItems({tr("Not shown"), tr("Shown as text"), tr("Only in my figures")});
    length_->addItems({tr("Short, for a ticket comment"), tr("Standard"), tr("Full: every partition and checksum")});
    length_->setCurrentIndex(static_cast<int>(core::ReportLength::Standard));
    if (document.mergedResults() != nullptr) { // stored results have neither records nor checksums
        payloads_->setEnabled(false);
        pins_->hide();
        length_->removeItem(static_cast<int>(core::ReportLength::Full));
    }
    const CaseWork& work = KeptWork::of(document).get();
    chosenZone_ = shownZone();
    zone_->setZone(zoneName());
    ticket_->setText(work.ticket);
    comment_->setPlainText(work.note);
    payloads_->setCurrentIndex(work.allowsContentsInFigures ? kContentsInFigures : kNoContents);
    comment_->setTabChangesFocus(true);
    comment_->setFixedHeight(scaled(52));
    file_->setText(firstFile(document));
    command_->setReadOnly(true);
    command_->setFont(fixedFont());
    note_->setWordWrap(true);
    note_->setTextFormat(Qt::PlainText);
    setQuiet(note_, secondaryFont());

    auto* choose = new QPushButton(tr("Choose…"), this);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    buttons->button(QDialogButtonBox::Cancel)->setText(tr("Cancel"));
    write_ = buttons->addButton(tr("Write"), QDialogButtonBox::AcceptRole);
    QPushButton* const summary = buttons->addButton(tr("Copy summary"), QDialogButtonBox::ResetRole);
    summary->setObjectName(QStringLiteral("report.summary"));
    connect(summary, &QPushButton::clicked, this, [this] {
        copyText(preview_->summary());
        note_->setText(tr("The summary is on the clipboard."));
    });
    summary->setEnabled(false);
    connect(preview_, &ReportPreview::changed, this, [this, summary] { summary->setEnabled(preview_->hasSummary()); });
    write_->setDefault(true);
    write_->setProperty("primary", true);

    layOut(choose, buttons);

    connect(about_, &QComboBox::currentIndexChanged, this, &ReportDialog::refresh);
    connect(form_, &QComboBox::currentIndexChanged, this, &ReportDialog::changeSuffix);
    connect(language_, &QComboBox::currentIndexChanged, this, &ReportDialog::refresh);
    connect(payloads_, &QComboBox::currentIndexChanged, this, &ReportDialog::refresh);
    connect(length_, &QComboBox::currentIndexChanged, this, &ReportDialog::refresh);
    connect(paths_, &QCheckBox::toggled, this, &ReportDialog::refresh);
    connect(ticket_, &QLineEdit::textChanged, this, &ReportDialog::refresh);
    connect(comment_, &QPlainTextEdit::textChanged, this, &ReportDialog::refresh);
    connect(file_, &QLineEdit::textChanged, this, &ReportDialog::takeFormFromName);
    keepInCase();
    connect(choose, &QPushButton::clicked, this, &ReportDialog::chooseFile);
    connect(copy_, &QPushButton::clicked, this, [this] { copyText(command_->text()); });
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(pins_, &PinList::captionEdited, this, &ReportDialog::refresh);
    connect(pins_, &PinList::contentsWanted, this, [this] { payloads_->setCurrentIndex(kContentsInFigures); });
    includePins_->setObjectName(QStringLiteral("report.includePins"));
    includePins_->setAutoDefault(false);
    connect(includePins_, &QPushButton::clicked, this, [this] {
        file_->setFocus(); // the button goes
        payloads_->setCurrentIndex(kContentsInFigures);
    });
    connect(pins_, &PinList::figureChosen, preview_, &ReportPreview::showFigure);
    connect(&Pins::of(document), &Pins::changed, this, &ReportDialog::refresh);
    refresh();
    resize(QSize(scaled(1440), scaled(900)).boundedTo(parent != nullptr ? parent->size() : sizeHint()));
}

/// The choices scroll on a low screen. The file's name and the buttons are always in view.
void ReportDialog::layOut(QPushButton* choose, QDialogButtonBox* buttons)
{
    auto* const choices = new QWidget;
    QGridLayout* const upper = newFormGrid(choices);
    upper->setContentsMargins(0, 0, scaled(4), 0); // clear of the scroll bar
    about_->addItem(tr("The whole log directory"));
    about_->addItem(isInReportedCase(document_)
                        ? tr("Only %1").arg(document_.title())
                        : tr("The %Ln selected partition(s)", nullptr, static_cast<int>(chosen_.size())));
    if (isInReportedCase(document_) || (document_.isLogDir() && !chosen_.empty())) {
        about_->setCurrentIndex(chosen_.size() > 1 ? 1 : 0); // one is always current, chosen or not
        addField(*upper, tr("&Scope"), "report.about", about_);
    } else {
        about_->hide();
    }
    addField(*upper, tr("&Format"), "report.form", form_);
    addField(*upper, tr("&Language"), "report.language", language_);
    addField(*upper, tr("Time &zone"), "report.zone", zone_);
    addField(*upper, tr("&Keys, values, headers"), "report.payloads", payloads_);
    addField(*upper, tr("L&ength"), "report.length", length_);
    paths_->setObjectName(QStringLiteral("report.paths"));
    upper->addWidget(paths_, upper->rowCount(), 1, 1, 2);
    addField(*upper, tr("&Ticket"), "report.ticket", ticket_);
    addField(*upper, tr("&Note"), "report.note", comment_);
    upper->addWidget(pins_, upper->rowCount(), 0, 1, 3);
    upper->setRowStretch(upper->rowCount() - 1, 1);

    QScrollArea* const scrolled = newScrollArea(this, choices);
    scrolled->setFocusPolicy(Qt::NoFocus);
    connect(qApp, &QApplication::focusChanged, scrolled, [scrolled](const QWidget*, QWidget* focus) {
        if (scrolled->isVisible() && scrolled->widget()->isAncestorOf(focus)) { // also after Alt and a letter
            scrolled->ensureWidgetVisible(focus, 0, scaled(8));
        }
    });
    const int barWidth = style()->pixelMetric(QStyle::PM_ScrollBarExtent);
    const int forFileName = std::min(scaled(540), parentWidget() != nullptr ? parentWidget()->width() * 3 / 5 : 0);
    scrolled->setMinimumWidth(std::max(choices->minimumSizeHint().width() + barWidth, forFileName));

    auto* const target = new QWidget(this);
    QGridLayout* const lower = newFormGrid(target);
    addField(*lower, tr("F&ile"), "report.file", file_, choose);
    addField(*lower, tr("&Command line"), "report.command", command_, copy_);
    lower->setColumnMinimumWidth(0, widthOfLabels(*upper));
    lower->addLayout(layRow(nullptr, {{note_, 1}, includePins_}, {}, scaled(16)), lower->rowCount(), 1, 1, 2);
    note_->setAlignment(Qt::AlignTop);
    note_->setMinimumHeight(2 * note_->fontMetrics().lineSpacing());

    QBoxLayout* const left = layColumn(nullptr, {{scrolled, 1}, target, buttons}, {}, scaled(8));
    QBoxLayout* const right = layColumn(nullptr, {{preview_, 1}, {makePageNumber(), 0, Qt::AlignRight}}, {}, 8);
    layRow(this, {{left, 12}, {right, 13}}, {20, 14, 20, 12}, scaled(24));
}

bool ReportDialog::focusNextPrevChild(bool forwards)
{
    return focusNeighbour(*this, forwards) || QDialog::focusNextPrevChild(forwards);
}

/// Each key is kept at once, so that neither Cancel nor a crash loses a note.
void ReportDialog::keepInCase()
{
    KeptWork* const kept = &KeptWork::of(document_);
    connect(ticket_, &QLineEdit::textChanged, kept,
            [kept](const QString& ticket) { kept->edit([ticket](CaseWork& work) { work.ticket = ticket; }); });
    connect(comment_, &QPlainTextEdit::textChanged, this, [this, kept] {
        kept->edit([note = comment_->toPlainText()](CaseWork& work) { work.note = note; });
    });
    connect(zone_, &ZoneBox::chosen, this, [this, kept](const QString& zone) {
        chosenZone_ = zoneNamed(zone);
        kept->edit([zone](CaseWork& work) { work.zone = zone; });
        refresh();
    });

    // The consent is for the figures. Records around the findings have to be asked for in each report.
    connect(payloads_, &QComboBox::currentIndexChanged, kept, [kept](int row) {
        if (row != kContentsAsText) {
            kept->edit([row](CaseWork& work) { work.allowsContentsInFigures = row == kContentsInFigures; });
        }
    });
}

QLabel* ReportDialog::makePageNumber()
{
    auto* const label = new QLabel(this);
    setQuiet(label, secondaryFont());
    connect(preview_, &ReportPreview::changed, label, [this, label] {
        const int count = preview_->pageCount();
        label->setText(count == 0 ? QString() : tr("Page %1 of %2").arg(preview_->currentPage() + 1).arg(count));
    });
    return label;
}

void ReportDialog::connectTo(const ViewContext& context)
{
    connect(pins_, &PinList::showWanted, this, [this, context](const Pin& pin) {
        reject();
        showPinInWindow(context, pin);
    });
    connect(pins_, &PinList::pinWanted, context.actions.action(QStringLiteral("edit.pin")), &QAction::trigger);
    connect(pins_, &PinList::saveWanted, this,
            [this, context](const Pin& pin) { askToSavePinPicture(context, pin, this); });
    // The dialog covers the window's banner.
    connect(&context.pages, &Pages::fileWritten, this, [this](const QString& file, const core::Status& written) {
        note_->setText(written ? tr("Written: %1").arg(shownName(file))
                               : tr("%1 could not be written: %2.").arg(shownName(file), reasonText(written.error())));
    });
}

ReportRequest ReportDialog::request() const
{
    const QString file = file_->text().trimmed();
    return {kForms[static_cast<std::size_t>(form_->currentIndex())],
            language_->currentData().toString(),
            payloads_->currentIndex() == kContentsAsText,
            file.isEmpty() ? file : QFileInfo(file).absoluteFilePath(),
            about_->currentIndex() == 1 ? chosen_ : std::vector<std::string>(),
            static_cast<core::ReportLength>(length_->currentIndex()),
            ticket_->text().trimmed(),
            comment_->toPlainText().trimmed(),
            backupRoot_,
            paths_->isChecked(),
            payloads_->currentIndex() == kContentsInFigures,
            about_->currentIndex() == 1,
            chosenZone_};
}

void ReportDialog::setRequest(const ReportRequest& request)
{
    form_->setCurrentIndex(static_cast<int>(std::ranges::find(kForms, request.form) - kForms.begin()));
    language_->setCurrentIndex(language_->findData(request.language));
    const int inFigures = request.contentsInFigures ? kContentsInFigures : kNoContents;
    payloads_->setCurrentIndex(request.payloads ? kContentsAsText : inFigures);
    about_->setCurrentIndex(request.dirs.empty() && !request.ofOpenPartition ? 0 : 1);
    length_->setCurrentIndex(static_cast<int>(request.length));
    paths_->setChecked(request.localPaths);
    ticket_->setText(request.ticket);
    if (request.note != comment_->toPlainText().trimmed()) { // even the same text would count as an edit
        comment_->setPlainText(request.note);
    }
    backupRoot_ = request.backupRoot;
    file_->setText(request.file);
    refresh();
}

void ReportDialog::showEvent(QShowEvent* event)
{
    QDialog::showEvent(event);
    preview_->setRequest(request());
}

void ReportDialog::chooseFile()
{
    const ReportRequest now = request();
    const QString suffix = reportSuffix(now.form);
    QFileDialog dialog(this, tr("Write the report to"), QFileInfo(now.file).path(),
                       QStringLiteral("%1 (*%2)").arg(form_->currentText(), suffix));
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setDefaultSuffix(suffix);
    dialog.selectFile(QFileInfo(now.file).fileName());
    if (dialog.exec() == QDialog::Accepted && !dialog.selectedFiles().isEmpty()) {
        file_->setText(dialog.selectedFiles().constFirst());
    }
}

void ReportDialog::changeSuffix()
{
    const QString file = file_->text();
    if (const std::optional<ReportForm> named = formOfName(file); named && named != request().form) {
        file_->setText(file.first(file.lastIndexOf(u'.')) + reportSuffix(request().form));
    }
    refresh();
}

void ReportDialog::takeFormFromName()
{
    if (const std::optional<ReportForm> named = formOfName(file_->text())) {
        form_->setCurrentIndex(static_cast<int>(std::ranges::find(kForms, *named) - kForms.begin()));
    }
    refresh();
}

void ReportDialog::lookAtTarget(const QString& file)
{
    const auto look = [file, glance = document_.sharedGlance()](const core::RunContext&) {
        const QFileInfo found(file);
        if (found.isDir()) {
            return Target::Folder;
        }
        if (glance != nullptr && core::liesIn(encodedName(file), glance->opened)) {
            return Target::InsideOpened;
        }
        return found.exists() ? Target::File : Target::Free;
    };
    const auto show = [this](const core::Result<Target>& target) {
        if (target && target.value() != target_) {
            target_ = target.value();
            refresh();
        }
    };
    targetFile_ = file;
    Jobs::of(document_).run<Target>(this, {QStringLiteral("target"), JobSlot::Lasting}, {}, look, show);
}

/// What the user would otherwise learn only from the finished report. Empty if there is nothing.
QString ReportDialog::warningAbout(const ReportRequest& wanted) const
{
    QStringList sentences;
    if (target_ == Target::File) {
        sentences << tr("This file already exists and will be replaced.");
    }

    if (const int leftOut = countLeftOutPins(*pins_); leftOut > 0) {
        sentences << tr("%Ln pin(s) are left out, because they can show keys, values or local paths.", nullptr, leftOut);
    } else if (wanted.payloads) {
        sentences << tr("The report includes record data around each finding.");
    }

    const auto showsOtherZone = [this](const PinCard* card) {
        return card->number() && !card->pin().zone.isEmpty() && card->pin().zone != zone_->zone();
    };
    if (zone_->isEnabled() && std::ranges::any_of(pins_->cards(), showsOtherZone)) {
        sentences << tr("Pictures keep the time zone that they were pinned in. Pin them again for this one.");
    }
    return paragraphOf(sentences);
}

void ReportDialog::refresh()
{
    const ReportRequest wanted = request();
    if (wanted.file != targetFile_) {
        lookAtTarget(wanted.file);
    }
    const bool isOfWholeCase = isInReportedCase(document_) && about_->currentIndex() == 0;
    setWindowTitle(tr("Report on %1").arg(isOfWholeCase ? document_.caseTitle() : document_.title()));
    pins_->setReport(wanted);
    includePins_->setVisible(countLeftOutPins(*pins_) > 0);

    QString note;
    refusal_.clear();
    if (wanted.file.isEmpty()) {
        refusal_ = tr("Enter a file name for the report.");
    } else if (target_ == Target::Folder) {
        refusal_ = tr("This is a folder.");
    } else if (target_ == Target::InsideOpened) {
        refusal_ = tr("This file would be inside the directory being reported on. Choose another folder.");
    } else {
        note = warningAbout(wanted);
    }
    note_->setText(refusal_.isEmpty() ? note : refusal_);
    write_->setEnabled(refusal_.isEmpty() && !Pins::of(document_).isDrawing());
    language_->setEnabled(wanted.form != ReportForm::Json); // which is for programs
    zone_->setEnabled(wanted.form != ReportForm::Json);
    paths_->setEnabled(wanted.form != ReportForm::Json);
    if (isVisible()) {
        preview_->setRequest(wanted);
    }
    command_->setText(refusal_.isEmpty() ? reportCommand(document_, wanted) : QString());
    command_->setCursorPosition(0);
    const bool none = refusal_.isEmpty() && command_->text().isEmpty();
    //: in the place of a command line: there is none that does the same
    command_->setPlaceholderText(none ? tr("none") : QString());
    if (none && note.isEmpty()) {
        note = wanted.form == ReportForm::Pdf
                   ? tr("The command line writes HTML, Markdown and JSON, but not PDF.")
                   : tr("The command line reports on a whole archive, but not on a part of it.");
        note_->setText(note);
    } else if (note_->text().isEmpty() && !KeptWork::of(document_).copies().empty()) {
        note_->setText(tr("The command line writes the report without the copies that you added."));
    } else if (note_->text().isEmpty() && !pins_->cards().empty()) {
        note_->setText(tr("The command line writes the report without your figures."));
    } else if (note_->text().isEmpty() && !wanted.zone.isUtc() && zone_->isEnabled()) {
        note_->setText(tr("The command line writes its times in UTC."));
    }
    copy_->setEnabled(!command_->text().isEmpty());
}

} // namespace ui
