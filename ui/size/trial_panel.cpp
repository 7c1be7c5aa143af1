#include "ui/size/trial_panel.h"

#include <QGridLayout>
#include <QLineEdit>

#include "ui/document/go_parse.h"
#include "ui/size/size_lines_view.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr const char* kTrialDateRow = "date";
constexpr int kTrialTypingPauseMs = 350; // or "3 d" would first be tried as 3 ms

core::Text invalidValueText(const std::string& name)
{
    const char* example = "0.5";
    if (name.ends_with(".ms")) {
        example = "3 d";
    } else if (name.ends_with(".bytes")) {
        example = "10 GiB";
    } else if (name == "cleanup.policy") {
        example = "compact,delete";
    }
    return name == kTrialDateRow ? core::sentence(TR("Enter the date like this: 2025-11-28 09:00."))
                                 : core::sentence(TR("This is not a valid value for %1. Enter one such as %2."),
                                                  {core::arg::name(name), core::arg::name(example)});
}

} // namespace

TrialPanel::TrialPanel(QWidget* parent)
    : QWidget(parent)
    , header_(new QWidget(this))
    , title_(new QLabel(header_))
    , badge_(new QLabel(header_))
    , end_(newButton(header_, "trial.end",
                     [this] {
                         setFocus(); // the button goes away
                         endTrial();
                     }))
    , grid_(new QGridLayout)
    , trialCaption_(new QLabel(this))
    , realCaption_(new QLabel(this))
    , more_(new LinkButton(this))
    , lines_(new SizeLinesView("trial.result", this))
    , footer_(plainLabel({}, this))
{
    layRow(header_, {title_, {badge_, 0, Qt::AlignVCenter}, boxStretch(), end_});
    grid_->addWidget(trialCaption_, 0, 1);
    grid_->addWidget(realCaption_, 0, 2);
    grid_->setColumnStretch(1, 1);
    layColumn(this, {header_, grid_, layRow(nullptr, {more_, boxStretch()}, {scaled(kSectionMargin) - 3, 0, 0, 0}),
                     lines_, footer_, boxStretch()});

    more_->setObjectName(QStringLiteral("trial.more"));
    more_->setCheckable(true);
    connect(more_, &LinkButton::toggled, this, &TrialPanel::refresh);
    typing_.setSingleShot(true);
    connect(&typing_, &QTimer::timeout, this, &TrialPanel::readFields);
}

void TrialPanel::setContent(const std::vector<core::TopicSetting>& settings, core::TimestampMs now,
                            core::SizeLines result)
{
    for (auto& [name, row] : rows_) {
        row.applies = false;
    }
    for (core::TopicSetting setting : settings) {
        const QString real = localized(core::settingValueText(setting));
        setting.isAssumed = false;
        setRow(setting.name, QString::fromStdString(setting.name), localized(core::settingValueText(setting)), real);
    }
    if (!settings.empty()) {
        setRow(kTrialDateRow, tr("Date (%1)").arg(zoneName()), formatTime(now.value).section(u':', 0, 1), {});
    }
    result_ = std::move(result);
    refresh();
}

void TrialPanel::setRow(const std::string& name, const QString& title, const QString& value, const QString& real)
{
    Row& row = rows_[name];
    if (row.field == nullptr) {
        row.name = new QLabel(this);
        row.field = new QLineEdit(this);
        row.real = new QLabel(this);
        row.field->setObjectName(QString::fromStdString("trial." + name));
        row.real->setTextFormat(Qt::PlainText);
        const int line = grid_->rowCount();
        grid_->addWidget(row.name, line, 0);
        grid_->addWidget(row.field, line, 1, 1, name == kTrialDateRow ? 2 : 1);
        grid_->addWidget(row.real, line, 2);
        connect(row.field, &QLineEdit::textEdited, this, [this] { typing_.start(kTrialTypingPauseMs); });
        connect(row.field, &QLineEdit::returnPressed, this, [this] {
            readFields();
            if (isOn()) { // the long list of settings hides the result
                more_->setChecked(false);
            }
        });
    }
    row.applies = true;
    row.name->setText(title);
    row.field->setAccessibleName(tr("Trial of %1").arg(title));
    row.field->setPlaceholderText(value);
    row.real->setText(real);
}

void TrialPanel::endTrial()
{
    for (const auto& [name, row] : rows_) {
        row.field->clear();
    }
    readFields();
}

void TrialPanel::readFields()
{
    typing_.stop();
    core::SizeTrial typed;
    invalid_ = {};
    for (const auto& [name, row] : rows_) {
        const QString text = row.field->text().trimmed();
        if (text.isEmpty()) {
            continue;
        }
        const GoTarget date = parseGo(text, shownZone());
        if (name == kTrialDateRow && date.kind == GoTarget::Kind::Time && date.number >= 0) {
            typed.now = core::TimestampMs{date.number};
        } else if (const std::optional<std::string> value = core::typedSettingValue(name, text.toStdString())) {
            typed.settings[name] = *value;
        } else {
            invalid_ = invalidValueText(name);
        }
    }

    const core::SizeTrial valid = invalid_.empty() ? typed : core::SizeTrial{};
    if (std::exchange(trial_, valid) != valid) {
        emit trialChanged();
    }
    refresh();
}

void TrialPanel::showAllSettings()
{
    more_->setChecked(true);
    more_->setFocus();
}

void TrialPanel::refresh()
{
    const Tints tints = Tints::current();
    const int margin = scaled(kSectionMargin);
    header_->layout()->setContentsMargins(margin, 0, margin, 0);
    header_->layout()->setSpacing(scaled(10));
    header_->setFixedHeight(scaled(31));
    title_->setText(tr("Try other settings"));
    title_->setFont(bold(bodyFont()));
    badge_->setText(tr("TRIAL"));
    badge_->setFont(bold(smallFont()));
    badge_->setContentsMargins(scaled(5), 1, scaled(5), 1);
    setInk(badge_, tints.background(Look::Slow));
    badge_->setVisible(isOn());
    offerButton(end_, isOn() ? tr("End trial") : QString());
    end_->setFixedHeight(scaled(24));

    grid_->setContentsMargins(margin, scaled(6), margin, 0);
    grid_->setHorizontalSpacing(scaled(14));
    grid_->setVerticalSpacing(scaled(4));
    more_->setText(more_->isChecked() ? tr("Fewer settings") : tr("More settings"));
    more_->setVisible(!rows_.empty() && (isOn() || more_->isChecked())); // until then, More has it
    trialCaption_->setText(tr("Trial"));
    realCaption_->setText(tr("Topic has"));
    setQuiet(trialCaption_, bold(secondaryFont()));
    setQuiet(realCaption_, bold(secondaryFont()));

    const auto local = rows_.find("local.retention.ms");
    const bool isTiered = local != rows_.end() && local->second.applies;
    for (const auto& [name, row] : rows_) {
        const bool isLimit = name.starts_with(isTiered ? "local.retention." : "retention.");
        const bool isTried = !row.field->text().isEmpty();
        const bool isOffered = isLimit || more_->isChecked() || (name == kTrialDateRow && isOn());
        const bool isShown = row.applies && (isOffered || isTried || row.field->hasFocus());
        row.name->setVisible(isShown);
        row.field->setVisible(isShown);
        row.field->setFont(isTried ? bold(bodyFont()) : bodyFont());
        row.real->setVisible(isShown && !row.real->text().isEmpty());
        setQuiet(row.real, bodyFont());
    }

    using Style = core::SizeLine::Style;
    const core::Text invitation =
        core::sentence(TR("Type a limit, such as 3 d or 10 GiB, to see what it would free and which "
                          "records it would delete."));
    if (!invalid_.empty()) {
        lines_->setLines({{.style = Style::Warning, .text = invalid_}});
    } else {
        lines_->setLines(trial_.empty() ? core::SizeLines{{.style = Style::Remark, .text = invitation}} : result_);
    }

    footer_->setText(tr("This is only a trial. It changes nothing in Kafka, on other pages or in the report, and ends "
                        "when you leave this page."));
    footer_->setFont(secondaryFont());
    footer_->setContentsMargins(margin, 0, margin, scaled(8));
    setInk(footer_, isOn() ? tints.foreground(Look::Slow) : tints.color(Tint::Text2));
    update();
}

void TrialPanel::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    painter.fillRect(header_->geometry(), isOn() ? tints.background(Look::Slow) : tints.color(Tint::Window));
    if (!isOn()) {
        painter.fillRect(0, header_->geometry().bottom(), width(), 1, tints.color(Tint::Line));
        return;
    }

    QColor wash = tints.background(Look::Slow);
    wash.setAlphaF(0.3F);
    drawRounded(&painter, QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5),
                QPen(tints.foreground(Look::Slow), 1, Qt::DashLine), wash, 0);
    drawRounded(&painter, badge_->geometry(), Qt::NoPen, tints.foreground(Look::Slow), 3);
}

} // namespace ui
