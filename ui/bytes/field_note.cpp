// describe() chooses the text by the role of the selected row: Omitted stands for the fields that a shortened tree
// lacks, Content is a key, a value, a header or a field in them, and the other roles are parts of Kafka's format.
//
// A row's `payload` is set if the row is the whole key or value. Its `tree` has no root if the bytes could not be
// decoded into fields, and `readable` then has them as text. A row's `content` is one decoded field.

#include "ui/bytes/field_note.h"

#include <algorithm>
#include <cmath>

#include "ui/bytes/field_rows.h"
#include "ui/document/record_content.h"
#include "ui/widgets/field_text.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr qsizetype kMostNoteCharacters = 8000; // laying out more would be felt when stepping through records
constexpr int kMostNotePercent = 40;            // of the panel's height
constexpr int kLeastPanelForNote = 180;         // in a lower panel, the fields come first
constexpr int kNoteMargin = 6;

QString contentHtml(const QString& caption, const QString& content)
{
    return QStringLiteral(R"(<b>%1</b><div style="white-space: pre-wrap; font-family: '%2'">%3</div>)")
        .arg(caption.toHtmlEscaped(), fixedFont().family(), content.left(kMostNoteCharacters).toHtmlEscaped());
}

} // namespace

FieldNote::FieldNote(QWidget* parent)
    : QTextBrowser(parent)
{
    setFrameShape(QFrame::NoFrame);
    setOpenLinks(false);
    setTabChangesFocus(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setTextInteractionFlags(Qt::TextBrowserInteraction | Qt::TextSelectableByKeyboard);
    document()->setDocumentMargin(kNoteMargin);
    viewport()->setAutoFillBackground(false);
    setGround(viewport(), Tint::Window, Qt::TopEdge);
    connect(this, &QTextBrowser::anchorClicked, this,
            [this](const QUrl& link) { showHelp(this, link.toString(QUrl::PrettyDecoded)); });
    onRestyle(this, [this] { html_.clear(); }); // links take their colour when the text is set
    hide();
}

QString FieldNote::outcomeSentence(core::TxnOutcome outcome)
{
    switch (outcome) {
    case core::TxnOutcome::Aborted:
        return tr("The transaction was aborted: read_committed consumers skip this record if the transaction "
                  "index is correct.");
    case core::TxnOutcome::Open:
        return tr("The transaction is still open: read_committed consumers wait for it to end.");
    case core::TxnOutcome::Unknown:
        return tr("The outcome of the transaction is unknown: its marker cannot be read.");
    default:
        return {};
    }
}

QStringList FieldNote::aboutRecord(const Subject& subject)
{
    if (subject.record == nullptr) {
        return {};
    }
    QStringList lines = {outcomeSentence(subject.outcome).toHtmlEscaped()};
    for (const PayloadContent* const payload : {&subject.record->key, &subject.record->value}) {
        if (!payload->tree.fault.empty()) {
            const QLatin1String name(payload == &subject.record->key ? "key" : "value");
            lines << QStringLiteral("<b>%1</b> %2").arg(name, localized(payload->tree.fault).toHtmlEscaped());
        }
    }
    // A record of an internal topic, such as __consumer_offsets, is summed up in a sentence.
    if (const std::optional<InternalText>& internal = subject.record->internal) {
        lines << QStringLiteral("<b>%1</b> %2")
                     .arg(internal->kind.toHtmlEscaped(), localized(internal->sentence).toHtmlEscaped());
    }
    return lines;
}

/// The content of an undecoded key or value, of a decoded field with its stored form, or of a record's header. Empty
/// if the row's cell has room for all of it.
QString FieldNote::wholeContent(const FieldRow& row, int panelWidth)
{
    QStringList caption;
    QString content;
    bool isCut = false;
    // A record's header has no role of its own: it is a row with a summary, above the fields of its key and value.
    const bool mayBeHeader = row.summary && row.children.size() > 1 && row.payload == nullptr;
    if (row.payload != nullptr && !row.payload->tree.root) {
        const core::FormattedValue& readable = row.payload->readable;
        caption << localized(readable.format) << formatBytes(row.payload->length);
        // `tree.fault` says why a schema does not decode the bytes, and aboutRecord() shows that.
        if (readable.schemaId && row.payload->tree.fault.empty()) {
            caption << tr("likely schema id %1").arg(*readable.schemaId);
        }
        content = payloadText(std::as_bytes(std::span(readable.body)), PayloadForm::Lines);
        if (const std::optional<std::string>& guess = row.payload->guess) {
            content.prepend(payloadText(std::as_bytes(std::span(*guess)), PayloadForm::Text) + u'\n');
        }
        isCut = readable.truncated;
    } else if (!row.stored.isEmpty()) {
        caption << row.name << row.storedType;
        content = QString::fromStdString(contentOfRow(row).value_or(std::string())) + QStringLiteral("  ") + row.stored;
    } else if (row.content != nullptr && !row.content->isContainer()) {
        caption << row.name;
        isCut = row.content->isTextCut;
        content = payloadText(std::as_bytes(std::span(row.content->text)), PayloadForm::Lines, isCut);
    } else if (const std::optional<std::string> header = mayBeHeader ? contentOfRow(row) : std::nullopt) {
        caption << row.name;
        content = payloadText(std::as_bytes(std::span(*header)), PayloadForm::Lines);
    }

    // The cell is taken to be half as wide as the panel.
    const int cellCharacters = panelWidth / 2 / std::max(1, QFontMetrics(fixedFont()).averageCharWidth());
    if (content.size() <= cellCharacters && !content.contains(u'\n')) {
        return {};
    }
    if (isCut || content.size() > kMostNoteCharacters) {
        caption << tr("shortened; copy or save it to see everything");
    }
    caption.removeAll(QString());
    return contentHtml(caption.join(u" · "), content);
}

void FieldNote::describe(const Subject& subject, QSize panel)
{
    const FieldRow* const row = subject.row;
    QStringList lines;
    if (row != nullptr && row->role == FieldRow::Role::Omitted) {
        lines << tr("The tree is shortened, because the value is very large or deeply nested. Copy or save the value "
                    "to see all of it.");
    } else if (row != nullptr && row->role != FieldRow::Role::Content) {
        lines << fieldDocText(*row->field, subject.name);
    } else {
        lines = aboutRecord(subject);
        lines << (row != nullptr ? wholeContent(*row, panel.width()) : QString());
    }
    lines.removeAll(QString());

    if (const QString html = lines.join(QStringLiteral("<br>")); html != html_) {
        html_ = html;
        setHtml(html_);
    }
    setFont(secondaryFont());
    document()->setTextWidth(panel.width());
    const auto wanted = static_cast<int>(std::ceil(document()->size().height()));
    setFixedHeight(std::min(wanted, panel.height() * kMostNotePercent / 100));
    setVisible(!html_.isEmpty() && panel.height() >= scaled(kLeastPanelForNote));
}

} // namespace ui
