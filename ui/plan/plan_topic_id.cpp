#include "ui/plan/plan_topic_id.h"

#include <QLabel>
#include <QLineEdit>

#include "core/format/text_files.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kIdCharacters = 22;
constexpr int kMostCharacters = 64; // room for what is pasted with blanks

QString idIn(const QLineEdit& field)
{
    return field.text().trimmed();
}

} // namespace

PlanTopicId::PlanTopicId(QWidget* parent)
    : QWidget(parent)
    , label_(new QLabel(this))
    , field_(new QLineEdit(this))
    , hint_(new QLabel(this))
{
    setObjectName(QStringLiteral("plan.topicId"));
    layRow(this, {label_, field_, {hint_, 1}}, {16, 8, 16, 8}, 10);
    label_->setBuddy(field_);
    field_->setObjectName(QStringLiteral("plan.topicId.field"));
    field_->setMaxLength(kMostCharacters);
    field_->setClearButtonEnabled(true);
    connect(field_, &QLineEdit::textChanged, this, &PlanTopicId::take);
    refresh();
    onRestyle(this, [this] { refresh(); });
}

void PlanTopicId::setId(const std::string& id, const std::string& suggested)
{
    suggested_ = suggested;
    if (idIn(*field_).toStdString() != id && (!id.empty() || core::isTopicId(idIn(*field_).toStdString()))) {
        const QSignalBlocker quiet(field_);
        field_->setText(QString::fromStdString(id));
    }
    refresh();
}

void PlanTopicId::take()
{
    refresh();
    const QString id = idIn(*field_);
    emit chosen(core::isTopicId(id.toStdString()) ? id : QString());
}

void PlanTopicId::refresh()
{
    label_->setText(tr("&Topic ID"));
    label_->setFont(bold(bodyFont()));
    field_->setFont(fixedFont());
    field_->setFixedWidth(field_->fontMetrics().averageCharWidth() * (kIdCharacters + 8));
    hint_->setFont(secondaryFont());
    const Tints tints = Tints::current();
    const QString id = idIn(*field_);
    const bool valid = core::isTopicId(id.toStdString());
    QPalette colors = tints.quietPalette();
    if (id.isEmpty()) {
        hint_->setText(tr("The cluster assigns this id. Copy it from another replica's partition.metadata."));
    } else if (!valid) {
        hint_->setText(
            id.size() == kIdCharacters
                ? tr("Invalid topic ID: it is all zeros, or has characters other than A to Z, a to z, 0 to 9, - and _.")
                : tr("Invalid topic ID: %Ln character(s), expected %1.", nullptr, static_cast<int>(id.size()))
                      .arg(kIdCharacters));
        colors.setColor(QPalette::WindowText, tints.foreground(Look::Block));
    } else if (id.toStdString() == suggested_) {
        hint_->setText(tr("Taken from the cluster metadata or the topic's other partitions."));
    } else if (!suggested_.empty()) {
        hint_->setText(tr("The topic ID in the cluster is %1.").arg(QString::fromStdString(suggested_)));
        colors.setColor(QPalette::WindowText, tints.foreground(Look::Loss));
    } else {
        hint_->setText(tr("Entered manually. With a wrong id, the broker marks the directory as stray."));
    }
    hint_->setPalette(colors);
    field_->setAccessibleDescription(hint_->text());
}

} // namespace ui
