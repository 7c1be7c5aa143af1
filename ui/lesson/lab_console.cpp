// The lab is a simulated Kafka broker in memory, which is driven by text commands such as `fill` or `kill`. In the free
// lab the user enters them, instead of following a lesson. This widget only emits the commands. Its owner runs them and
// calls setLab() with the new state. To add a button, add a row to kLabButtons, with one command on each line.

#include "ui/lesson/lab_console.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include "core/lab/lab_words.h"
#include "ui/lesson/step_panel.h"
#include "ui/widgets/fonts.h"

using namespace Qt::StringLiterals;

namespace ui {

namespace {

enum class NeededBroker : std::uint8_t { Running, Stopped, Any };

struct LabButton {
    const char* text;
    const char* command; // TOPIC stands for the lab's topic
    NeededBroker needs = NeededBroker::Running;

    bool worksWith(const core::LabBroker& broker) const
    {
        return needs == NeededBroker::Any || (needs == NeededBroker::Running) == broker.isRunning();
    }
};

constexpr LabButton kLabButtons[] = {
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Append a record"), "fill TOPIC 1"},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Append ten"), "fill TOPIC 10 --keys 4"},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Wait 8 days"), "wait 8d", NeededBroker::Any},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Run retention"), "retain TOPIC"},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Compact the log"),
     "set TOPIC cleanup.policy=compact,delete\nclean TOPIC --force"},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Flush to disk"), "flush"},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Stop the broker"), "stop"},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Crash mid-write"), "fill TOPIC 1\nkill --torn 50"},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Start the broker"), "start", NeededBroker::Stopped},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Consume"), "read TOPIC"},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Check the files"), "check", NeededBroker::Any},
    {QT_TRANSLATE_NOOP("ui::LabConsole", "Repair the files"), "repair", NeededBroker::Stopped},
};

} // namespace

LabConsole::LabConsole(QWidget* parent)
    : QWidget(parent)
    , field_(new QLineEdit(this))
    , usage_(lessonLabel({}, secondaryFont()))
    , saveLesson_(new QPushButton(this))
    , saveFiles_(new QPushButton(this))
{
    auto* grid = new QGridLayout(this);
    constexpr int kColumns = 2;
    constexpr int kButtonCount = static_cast<int>(std::size(kLabButtons));
    for (int i = 0; i < kButtonCount; ++i) {
        QPushButton* button = buttons_.emplace_back(new QPushButton(this));
        // setLab() puts the command with the current topic into the tool tip, and keeps it nowhere else. So a button
        // runs exactly what its tool tip shows, and any other words there would be run as a command too.
        connect(button, &QPushButton::clicked, this, [this, button] { emit commandEntered(button->toolTip()); });
        grid->addWidget(button, i / kColumns, i % kColumns);
    }

    // Any row below the buttons will do, because empty rows take no room.
    constexpr int kFieldRow = kButtonCount;
    constexpr int kUsageRow = kFieldRow + 1;
    constexpr int kSaveRow = kUsageRow + 1;
    grid->addWidget(field_, kFieldRow, 0, 1, kColumns);
    grid->addWidget(usage_, kUsageRow, 0, 1, kColumns);
    grid->setRowStretch(kUsageRow, 1);
    grid->addWidget(saveLesson_, kSaveRow, 0);
    grid->addWidget(saveFiles_, kSaveRow, 1);

    usage_->setAlignment(Qt::AlignTop);
    field_->setMaxLength(static_cast<int>(core::kMaxLabTextBytes));
    setFocusProxy(field_);

    connect(field_, &QLineEdit::returnPressed, this, &LabConsole::submit);
    connect(field_, &QLineEdit::textChanged, this, &LabConsole::showUsage);
    connect(saveLesson_, &QPushButton::clicked, this, &LabConsole::saveLessonRequested);
    connect(saveFiles_, &QPushButton::clicked, this, &LabConsole::saveFilesRequested);
}

void LabConsole::setLab(const core::Lab& lab, const QStringList& history)
{
    for (std::size_t i = 0; i < buttons_.size(); ++i) {
        const LabButton& spec = kLabButtons[i];
        buttons_[i]->setText(tr(spec.text));
        // A click runs the tool tip as the command.
        buttons_[i]->setToolTip(QString::fromLatin1(spec.command)
                                    .replace(u"TOPIC"_s, QString::fromStdString(lab.focus().topic).toHtmlEscaped()));
        // The focused log is that of the topic that the lab shows. There is none until a topic exists.
        buttons_[i]->setEnabled(lab.focusedLog() != nullptr && spec.worksWith(lab.broker()));
    }

    saveLesson_->setText(tr("Save as lesson…"));
    saveFiles_->setText(tr("Save the files…"));
    field_->setPlaceholderText(tr("A command, or a batch in hex"));
    field_->setAccessibleName(field_->placeholderText());
    usage_->setFont(secondaryFont());
    history_ = history;
    recalled_ = history_.size();
    showUsage();
}

void LabConsole::restore(const QString& command)
{
    if (field_->text().isEmpty()) {
        field_->setText(command);
    }
}

/// Lists the names of all commands, or the usage of those that begin with the typed word.
void LabConsole::showUsage()
{
    const QString name = field_->text().trimmed().section(u' ', 0, 0);
    QStringList matches;
    for (const std::string& each : core::labUsages()) {
        if (const QString usage = QString::fromStdString(each); usage.startsWith(name)) {
            matches << (name.isEmpty() ? usage.section(u' ', 0, 0) : usage);
        }
    }
    usage_->setText(name.isEmpty() ? tr("Commands: %1. F1 explains them.").arg(matches.join(u", "))
                                   : matches.join(u'\n'));
}

void LabConsole::submit()
{
    // Hex digits count as a pasted batch if they are enough for its base offset and length.
    constexpr std::size_t kFewestDigits = 2 * core::kLogOverhead;
    const QString text = field_->text().trimmed();
    const std::string digits = core::pastedHexDigits(text.toStdString());
    field_->clear();
    if (!text.isEmpty()) {
        emit commandEntered(digits.size() >= kFewestDigits ? QString::fromStdString("paste " + digits) : text);
    }
}

void LabConsole::keyPressEvent(QKeyEvent* event)
{
    event->setAccepted(event->key() == Qt::Key_Up || event->key() == Qt::Key_Down);
    if (event->isAccepted()) {
        recalled_ = std::clamp<qsizetype>(recalled_ + (event->key() == Qt::Key_Up ? -1 : 1), 0, history_.size());
        field_->setText(history_.value(recalled_));
    }
}

} // namespace ui
