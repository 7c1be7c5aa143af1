#include "ui/plan/plan_decoded.h"

#include <QEvent>
#include <QPlainTextEdit>
#include <QSet>
#include <QTextBlock>
#include <QTreeView>

#include "ui/bytes/field_tree_model.h"
#include "ui/document/names.h"
#include "ui/look/fonts.h"
#include "ui/look/widgets.h"

namespace ui {

PlanDecoded::PlanDecoded(Look look, QWidget* parent)
    : QStackedWidget(parent)
    , look_(look)
    , tree_(new QTreeView(this))
    , model_(new FieldTreeModel(this))
    , text_(new QPlainTextEdit(this))
{
    tree_->setModel(model_);
    tree_->setFrameShape(QFrame::NoFrame);
    tree_->setUniformRowHeights(true);
    tree_->setAlternatingRowColors(true);
    tree_->setTabKeyNavigation(false);
    text_->setReadOnly(true);
    text_->setFrameShape(QFrame::NoFrame);
    text_->setTabChangesFocus(true);
    text_->setLineWrapMode(QPlainTextEdit::NoWrap);
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    text_->setFont(fixedFont());
    addWidget(tree_);
    addWidget(text_);
    onEvent(this, {QEvent::FontChange}, [this] { text_->setFont(fixedFont()); });
    onEvent(this, {QEvent::PaletteChange}, [this] { mark(); });
}

void PlanDecoded::clear()
{
    model_->clear();
    lines_.clear();
    others_.clear();
    mark();
    setCurrentWidget(tree_);
}

void PlanDecoded::setFields(std::shared_ptr<const core::Field> fields, std::optional<std::uint64_t> changed)
{
    clear();
    if (fields == nullptr) {
        return;
    }
    model_->setTree(std::move(fields));
    tree_->expandToDepth(1);
    if (changed) {
        tree_->setCurrentIndex(model_->indexOf(*changed, 1));
    }
    for (const int column : {FieldTreeModel::Name, FieldTreeModel::Value}) {
        tree_->resizeColumnToContents(column);
        tree_->setColumnWidth(column, std::min(tree_->columnWidth(column), scaled(260)));
    }
}

void PlanDecoded::setLines(const QStringList& lines, const QStringList& others)
{
    model_->clear();
    lines_ = lines;
    others_ = others;
    text_->setPlainText(lines.join(QLatin1Char('\n')));
    mark();
    setCurrentWidget(text_);
}

void PlanDecoded::setMessage(const QString& message)
{
    clear();
    text_->clear();
    text_->setPlaceholderText(message);
    setCurrentWidget(text_);
}

void PlanDecoded::setTitle(const QString& title)
{
    tree_->setAccessibleName(title);
    text_->setAccessibleName(title);
}

void PlanDecoded::mark()
{
    const QSet<QString> others(others_.begin(), others_.end());
    QList<QTextEdit::ExtraSelection> marks;
    for (int i = 0; i < lines_.size(); ++i) {
        if (lines_[i].isEmpty() || others.contains(lines_[i])) {
            continue;
        }
        QTextEdit::ExtraSelection selection;
        selection.format.setBackground(Tints::current().background(look_));
        selection.format.setProperty(QTextFormat::FullWidthSelection, true);
        selection.cursor = QTextCursor(text_->document()->findBlockByNumber(i));
        marks.push_back(selection);
    }
    text_->setExtraSelections(marks);
}

QStringList shownLines(core::Bytes bytes)
{
    QStringList lines;
    for (const QByteArray& line :
         QByteArray(reinterpret_cast<const char*>(bytes.data()), std::ssize(bytes)).split('\n')) {
        lines.push_back(escapedName(line.toStdString()));
    }
    return lines;
}

} // namespace ui
