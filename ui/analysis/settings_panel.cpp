// Some answers, such as what retention will delete, depend on topic settings and on the time that counts as "now". This
// panel has a row for each setting and one for that time. refresh() shows the values in effect. apply()
// parses an edit and hands it to the document, whose settingsReady() leads to refresh() again.
// "Given" settings are those that the user has typed or loaded. They override the cluster metadata and the defaults.

#include "ui/analysis/settings_panel.h"

#include <QFileDialog>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

#include "core/broker/cleanup/retention.h"
#include "ui/analysis/sheet_parts.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/preferences.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr const char* kNowRow = "now"; // the reference time has a row like a setting

QString sourceToolTip(core::SettingSource source, bool isNow)
{
    switch (source) {
    case core::SettingSource::BrokerFile:
        return SettingsPanel::tr("From the broker's properties file");
    case core::SettingSource::ClusterMetadata:
        return SettingsPanel::tr("From the cluster metadata");
    case core::SettingSource::Given:
        return SettingsPanel::tr("Entered or loaded here");
    case core::SettingSource::Default:
        break;
    }
    return isNow ? SettingsPanel::tr("The latest modification time of the files")
                 : SettingsPanel::tr("Kafka's default");
}

} // namespace

SettingsPanel::SettingsPanel(const ViewContext& context, QWidget* parent)
    : QDialog(parent)
    , context_(context)
    , grid_(new QGridLayout)
    , status_(plainLabel({}, this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Topic settings"));
    setMinimumWidth(scaled(460));
    status_->setObjectName(QStringLiteral("settings.status"));
    grid_->setVerticalSpacing(3);
    grid_->setColumnStretch(1, 1);
    QBoxLayout* const column = layColumn(this, {grid_, status_}, {16, 14, 16, 14}, 10);
    connect(&context.document, &Document::settingsReady, this, &SettingsPanel::refresh);
    refresh();

    const auto button = [this](const char* name, const QString& text, void (SettingsPanel::*pressed)()) {
        QPushButton* const made = newButton(this, name, std::bind_front(pressed, this));
        made->setText(text);
        made->setAutoDefault(false); // Enter belongs to the field
        return made;
    };
    column->addLayout(layRow(nullptr,
                             {button("settings.load", tr("From file…"), &SettingsPanel::chooseFiles),
                              button("settings.reset", tr("Reset"), &SettingsPanel::reset), boxStretch(),
                              button("settings.close", tr("Close"), &QDialog::accept)},
                             {}, kUsualSpacing));
}

SettingsPanel::~SettingsPanel()
{
    for (const auto& [name, row] : rows_) {
        row.field->disconnect(this); // losing the focus finishes an edit
    }
}

SettingsPanel::Row& SettingsPanel::rowOf(const std::string& name)
{
    Row& row = rows_[name];
    if (row.field == nullptr) {
        row.name = new QLabel(this);
        row.field = new QLineEdit(this);
        row.meaning = new QLabel(this);
        row.field->setObjectName(QString::fromStdString(name));
        const int line = grid_->rowCount();
        grid_->addWidget(row.name, line, 0);
        grid_->addWidget(row.field, line, 1, 1, name == kNowRow ? 2 : 1);
        grid_->addWidget(row.meaning, line, 2);
        connect(row.field, &QLineEdit::editingFinished, this, [this, name, field = row.field] {
            if (field->isModified() && context_.document.partition() != nullptr) {
                field->setModified(false);
                apply(name, field->text().trimmed());
            }
        });
    }
    return row;
}

void SettingsPanel::showRow(const core::TopicSetting& setting)
{
    const Row& row = rowOf(setting.name);
    const bool now = setting.name == kNowRow;
    const QFont type = setting.source == core::SettingSource::Given ? bold(secondaryFont()) : secondaryFont();
    row.name->setText(now ? tr("Now (%1)").arg(zoneName()) : QString::fromStdString(setting.name));
    row.name->setFont(secondaryFont());

    // Kafka writes "no limit" as the largest 64-bit number, whose 19 digits say nothing and do not fit.
    const bool isUnlimited = setting.value == std::to_string(INT64_MAX);
    row.field->setPlaceholderText(isUnlimited ? cellText(setting.meaning) : QString());
    if (!row.field->isModified()) { // what the user is typing stays
        row.field->setText(isUnlimited ? QString() : QString::fromStdString(setting.value));
        row.field->setCursorPosition(0);
    }
    row.field->setFont(type);
    row.field->setAccessibleName(row.name->text());
    row.field->setToolTip(sourceToolTip(setting.source, now));

    row.meaning->setText(cellText(setting.meaning));
    row.meaning->setFont(secondaryFont());
    row.name->show();
    row.field->show();
    row.meaning->setVisible(!now && !isUnlimited);
}

QString SettingsPanel::statusText() const
{
    if (!context_.document.givenSettings().files.empty()) {
        return tr("Includes values from a file. Edits apply to all pages, but do not change Kafka.");
    }
    if (context_.document.cluster() != nullptr) {
        return tr("From the cluster metadata and Kafka's defaults. Edits are bold and apply to all pages, but do not "
                  "change Kafka.");
    }
    return tr("Kafka's defaults. Edits are bold and apply to all pages, but do not change Kafka.");
}

void SettingsPanel::refresh()
{
    const Document& document = context_.document;
    if (document.partition() == nullptr) {
        return;
    }

    std::vector<core::TopicSetting> settings =
        core::topicSettings(*document.partition(), document.settings(), core::SettingScope::All);
    const core::TimestampMs now = document.now().value_or(core::latestFileTime(*document.partition()));
    // The time is shown without its milliseconds.
    settings.push_back({kNowRow,
                        formatTime(now.value).section(u'.', 0, 0).toStdString(),
                        {},
                        document.now() ? core::SettingSource::Given : core::SettingSource::Default});

    for (const auto& [name, row] : rows_) {
        if (std::ranges::count(settings, name, &core::TopicSetting::name) == 0) {
            row.name->hide();
            row.field->hide();
            row.meaning->hide();
        }
    }
    std::ranges::for_each(settings, std::bind_front(&SettingsPanel::showRow, this));

    setQuiet(status_, secondaryFont());
    status_->setText(statusText());
}

void SettingsPanel::showProblem(const QString& problem)
{
    refresh();
    setInk(status_, Tints::current().foreground(Look::Loss));
    status_->setText(problem);
}

void SettingsPanel::apply(const std::string& name, const QString& text)
{
    Document& document = context_.document;
    const GoTarget time = parseGo(text, shownZone());

    // An empty field takes the user's value back, for the time as for a setting.
    core::Settings given = document.givenSettings();
    if (name == kNowRow && (text.isEmpty() || time.kind == GoTarget::Kind::Time)) {
        document.setNow(text.isEmpty() ? std::nullopt : std::optional(core::TimestampMs{time.number}));
    } else if (name != kNowRow && core::overrideSetting(given, *document.partition(), name, text.toStdString())) {
        document.setGivenSettings(given);
    } else {
        showProblem(tr("“%1” is not a valid value for %2.").arg(text, rowOf(name).name->text()));
    }
}

void SettingsPanel::reset()
{
    if (!context_.document.isPrediction()) { // the clock of a simulated log is part of the simulation
        context_.document.setNow({});
    }
    context_.document.setGivenSettings({});
}

void SettingsPanel::chooseFiles()
{
    QFileDialog* const dialog =
        newFileDialog(this, tr("Open server.properties or the output of kafka-configs.sh"), QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, this, &SettingsPanel::loadFiles);
    dialog->open();
}

void SettingsPanel::loadFiles(const QStringList& paths)
{
    std::vector<std::string> files;
    for (const QString& path : paths) {
        files.push_back(encodedName(path));
    }
    context_.jobs.run<core::Settings>(
        this, QStringLiteral("settings"), tr("Reading settings"),
        [files](const core::RunContext&) { return core::readSettingsFiles(files); },
        [this](const core::Result<core::Settings>& result) {
            if (result) {
                context_.document.setGivenSettings(result.value());
            } else {
                showProblem(localized(result.error().message()));
            }
        });
}

} // namespace ui
