#pragma once
// A window on the Records page of a small partition, driven by keys and clicks.

#include <QFileDialog>
#include <QHeaderView>
#include <QMenu>

#include "tests/support/bytes.h"
#include "tests/support/partition_builder.h"
#include "tests/ui/open_menu.h"
#include "tests/ui/window_bench.h"
#include "ui/document/jobs.h"
#include "ui/records/log_view.h"
#include "ui/records/record_table.h"
#include "ui/widgets/filter_field.h"

namespace test {

using namespace Qt::StringLiterals;

/// Segment 0 has batches of 2, 5 and 3 records; segment 10 has one of 2. Keys count from k0 in each batch.
class Explorer : public WindowBench {
public:
    Explorer()
    {
        QDir().mkpath(dir());
        write(SegmentBuilder().batch(batch(2)).batch(batch(5, core::CodecId::Lz4)).batch(batch(3)));
        write(active.batch(batch(2)));
        open(dir());
        press(Qt::Key_2, Qt::ControlModifier);
    }

    static std::string value(int number)
    {
        return "{\"n\":" + std::to_string(number) + R"(,"pad":"<b>)" + std::string(500, 'x') + "end\"}";
    }
    static BuiltBatch batch(int count, core::CodecId codec = core::CodecId::None)
    {
        BuiltBatch built{.codec = codec};
        for (int i = 0; i < count; ++i) {
            built.records.push_back({"k" + std::to_string(i), value(i), 1'700'000'000'000});
        }
        return built;
    }
    QString dir() const { return demo() + u"-alone/t-0"_s; }
    QString logPath(std::int64_t base) const
    {
        return dir() + u'/' + QString::fromStdString(segmentName(base, ".log"));
    }
    /// Appends or truncates, as a broker does.
    void write(const SegmentBuilder& segment) const
    {
        QFile file(logPath(segment.base()));
        QVERIFY(file.open(QIODevice::ReadWrite));
        file.write(QByteArray::fromStdString(asText(segment.log())));
        file.resize(std::ssize(segment.log()));
    }

    template <class T>
    T* child(const QString& name = {})
    {
        return window().findChild<T*>(name);
    }
    ui::RecordTable* records() { return child<ui::RecordTable>(); }
    QString countText() { return child<ui::LogView>()->countText(); }
    qint64 offset() { return core::valueOf(workspace().selection().current().offset).value_or(-1); }

    void idle()
    {
        int quiet = 0; // painting asks for more rows
        QVERIFY(QTest::qWaitFor(
            [&] {
                return (quiet = window().isLoaded() && ui::Jobs::of(document()).titled().empty() ? quiet + 1 : 0) > 3;
            },
            90'000));
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        idle();
        QTest::keyClick(QApplication::focusWidget() != nullptr ? QApplication::focusWidget() : &window(), key,
                        modifiers);
        idle();
    }
    void enter(Qt::Key withControl, const QString& text)
    {
        press(withControl, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), text);
        press(Qt::Key_Return);
    }
    void click(QWidget* widget, const QPoint& point = {})
    {
        QTest::mouseClick(widget, Qt::LeftButton, {}, point);
        idle();
    }
    void sortBy(QTableView* table, int column)
    {
        click(table->horizontalHeader()->viewport(), {table->columnViewportPosition(column) + 20, 8});
    }
    void choose(const QString& entry)
    {
        chooseInOpenMenu(entry);
        idle();
        QApplication::setActiveWindow(&window());
    }
    void rightClick(QWidget* widget, const QPoint& point, const QString& entry)
    {
        QTest::mouseClick(widget, Qt::RightButton, {}, point);
        QContextMenuEvent event(QContextMenuEvent::Mouse, point, widget->mapToGlobal(point));
        QApplication::sendEvent(widget, &event);
        choose(entry);
    }
    static QPoint cell(const QTableView* table, int row, int column)
    {
        return table->visualRect(table->model()->index(row, column)).center();
    }
    void rightClick(QTableView* table, int row, int column, const QString& entry)
    {
        rightClick(table->viewport(), cell(table, row, column), entry);
    }
    QByteArray exported(const QString& entry, const QString& path)
    {
        press(Qt::Key_E, Qt::ControlModifier);
        if (!entry.isEmpty()) {
            choose(entry);
        }
        auto* const name = window().findChildren<QFileDialog*>().last()->findChild<QLineEdit*>(u"fileNameEdit"_s);
        name->setText(path);
        QTest::keyClick(name, Qt::Key_Return);
        idle();
        QApplication::setActiveWindow(&window());
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : "absent";
    }

    SegmentBuilder active = SegmentBuilder(10);
};

inline QString cells(const QTableView* table, int column)
{
    QStringList texts;
    for (int row = 0; row < table->model()->rowCount(); ++row) {
        texts << table->model()->index(row, column).data().toString();
    }
    return texts.join(u' ');
}

} // namespace test
