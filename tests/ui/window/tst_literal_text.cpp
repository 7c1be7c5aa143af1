// Names and payloads with markup, line breaks and escape codes stay text on every page and in every dialog.

#include <QAbstractItemView>
#include <QAction>
#include <QDialog>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QRegularExpression>
#include <QTest>
#include <QTimer>

#include "tests/support/partition_builder.h"
#include "tests/ui/window/painted_text.h"
#include "tests/ui/window_bench.h"
#include "ui/analysis/sheet_view.h"
#include "ui/replicas/compare_view.h"
#include "ui/widgets/item_menu.h"

using namespace Qt::StringLiterals;

namespace {

const std::string kMarkup = "=<b>ZZ\nYY\x1b[31m\",=";

class TextAudit : public test::WindowBench {
public:
    void inspect(const QString& where)
    {
        QCoreApplication::processEvents();
        settle();
        QList<QWidget*> widgets = window().findChildren<QWidget*>() << &window();
        widgets.removeIf([](const QWidget* widget) { return widget->inherits("QTipLabel"); });
        for (QWidget* widget : widgets) {
            if (widget->isVisible()) {
                where_ = where + u' ' + QLatin1String(widget->metaObject()->className());
                inspect(*widget);
            }
        }
    }

    void inspectPages()
    {
        for (const ui::ViewSpec& spec : ui::allViews()) {
            if (const QString id = QLatin1String(spec.id); workspace().canShow(id)) {
                workspace().showPage(id);
                inspect(id);
            }
        }
    }

    void inspectDialog(const QString& id)
    {
        QTRY_VERIFY2(window().actions().action(id)->isEnabled(), qPrintable(id));
        bool seen = false;
        QTimer::singleShot(0, &window(), [&] { // some dialogs run an event loop of their own
            inspect(id);
            if (auto* const dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget())) {
                seen = true;
                dialog->reject();
            }
        });
        window().actions().action(id)->trigger();
        QTRY_VERIFY2(seen, qPrintable(id));
    }

    /// Exports from the current page, with the last entry of its menu if it has one.
    void inspectExport(const QString& page)
    {
        workspace().showPage(page);
        settle();
        where_ = page + u" export"_s;
        QFile file(demo() + page + u".csv"_s);
        QTimer user; // some dialogs run an event loop of their own
        user.callOnTimeout([&] {
            if (auto* const menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
                menu->actions().constLast()->trigger();
                menu->close();
            } else if (auto* const dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget())) {
                auto* const name = dialog->findChild<QLineEdit*>(u"fileNameEdit"_s);
                name->setText(file.fileName());
                QTest::keyClick(name, Qt::Key_Return);
            }
        });
        user.start(10);
        QTRY_VERIFY2(window().actions().action(u"file.export"_s)->isEnabled(), qPrintable(page));
        window().actions().action(u"file.export"_s)->trigger();
        QTRY_VERIFY2(file.exists(), qPrintable(page));
        settle();
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString csv = QString::fromUtf8(file.readAll()).remove(QChar::ByteOrderMark);
        QVERIFY2(csv.contains(u"ZZ"), qPrintable(page + csv));
        checkCsv(csv);
    }

    QMap<QString, QString> faults; // by text
    int literal = 0;

private:
    void check(const QString& text, bool asMarkup)
    {
        if (text.contains(u'\x1b') || text.contains(u"ZZ\nYY") || (asMarkup && text.contains(u"<b>ZZ"))) {
            faults.insert(text.simplified().left(90), where_);
        }
        literal += text.contains(u"<b>ZZ") ? 1 : 0;
    }

    /// Each cell is quoted or plain and no formula, and all rows are equally long.
    void checkCsv(QString csv)
    {
        static const QRegularExpression cell(
            u"(?<![^,\\n])(\"(?! *[-=+@\\t\\r\\n])([^\"]|\"\")*+\"|-\\d+|\\w[-\\w :.]*)(?![^,\\r\\n])"_s);
        check(csv, false);
        const QString start = csv.left(200);
        const QStringList rows = csv.remove(cell).remove(u'\r').trimmed().split(u'\n');
        if (rows.count(QString(rows.first().size(), u',')) != rows.size()) {
            faults.insert(start, where_);
        }
    }

    void inspect(QWidget& widget)
    {
        check(widget.windowTitle(), false);
        check(widget.toolTip(), true);
        if (const auto* label = qobject_cast<QLabel*>(&widget)) {
            check(label->text(), label->textFormat() != Qt::PlainText);
        } else if (const auto* view = qobject_cast<QAbstractItemView*>(&widget)) {
            inspect(*view->model(), {});
        }
        for (const test::PaintedText& painted : test::paintedTexts(widget)) {
            check(painted.text, false);
            if (painted.text.contains(u"ZZ")) {
                check(test::toolTipAt(widget, painted.box.center()), true);
            }
        }
    }

    void inspect(const QAbstractItemModel& model, const QModelIndex& parent)
    {
        for (int row = 0; row < model.rowCount(parent); ++row) {
            for (int column = 0; column < model.columnCount(parent); ++column) {
                check(model.index(row, column, parent).data().toString(), false);
                check(model.index(row, column, parent).data(Qt::ToolTipRole).toString(), true);
            }
            checkCsv(ui::ItemMenu::rowText(model.index(row, 0, parent), ui::ItemMenu::Format::Csv));
            if (model.hasChildren(model.index(row, 0, parent))) {
                inspect(model, model.index(row, 0, parent));
            }
        }
    }

    QString where_;
};

} // namespace

class TestLiteralText : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void namesAndPayloadsStayText()
    {
        TextAudit audit;
        const QString name = QString::fromStdString(kMarkup);
        const QString logDir = audit.demo() + name;
        for (const std::string& topic : {kMarkup, std::string("orders")}) {
            test::PartitionBuilder builder(topic);
            builder.segment().batch({.records = {{kMarkup, kMarkup, 1'700'000'000'000, {}, {{kMarkup, kMarkup}}}}});
            test::FileMap files = builder.files();
            files.erase(builder.path(0, ".index"));
            files[builder.dir() + '/' + kMarkup + ".deleted"] = {};
            test::writeFiles(logDir.toStdString(), files);
        }
        audit.program().preferences().setBackupFolder(logDir + u"-backups"_s);
        audit.open(logDir);
        audit.inspectPages();
        audit.inspectExport(u"disk"_s);
        audit.inspectDialog(u"file.scrub"_s);

        audit.document().openPartition(name + u"-0"_s);
        audit.settle();
        audit.inspectPages();
        audit.workspace().pages().find(u"ZZ"_s);
        audit.settle();
        emit audit.workspace().pages().recordRequested();
        audit.inspect(u"matches"_s);
        audit.workspace().showPage(u"log"_s);
        audit.inspect(u"record"_s);
        audit.workspace().selection().select({name + u"-0"_s, name + u".deleted"_s});
        audit.inspect(u"file"_s);
        for (const QString& page : {u"health"_s, u"log"_s}) {
            audit.inspectExport(page);
        }
        audit.workspace().showPage(u"compare"_s);
        audit.window().findChild<ui::CompareView*>()->compareWith(logDir + u"/orders-0"_s);
        audit.workspace().pages().tellWritten(logDir, core::Done{});
        audit.inspect(u"compared"_s);
        audit.workspace().pages().planRepair({.verb = core::RepairRequest::Verb::Truncate, .to = {0}});
        audit.inspect(u"plan"_s);
        for (const QString& id : {u"repair.history"_s, u"repair.other.truncate"_s, u"file.report"_s,
                                  u"analyse.topicSettings"_s, u"edit.settings"_s}) {
            audit.inspectDialog(id);
        }

        QVERIFY(QDir(logDir + u'/' + name + u"-0"_s).removeRecursively());
        audit.open(logDir + u"/orders-0"_s);
        audit.workspace().showPage(u"startup"_s);
        audit.inspect(u"successful startup"_s);
        audit.window().open(logDir + u"-absent"_s);
        audit.inspect(u"failure"_s);
        audit.window().closePath();
        audit.inspect(u"start page"_s);
        for (const QString& text : audit.faults.keys()) {
            qInfo() << audit.faults[text] << text;
        }
        QCOMPARE(audit.faults.size(), 0);
        QVERIFY(audit.literal > 100);
    }
};

QTEST_MAIN(TestLiteralText)

#include "tst_literal_text.moc"
