#pragma once
// Someone who works on a copy of a real broker's log dir, with a server log beside it.

#include <QFileDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>

#include "tests/ui/window_bench.h"
#include "ui/document/jobs.h"
#include "ui/document/kept_work.h"
#include "ui/document/pins.h"
#include "ui/pins/pinning.h"
#include "ui/report/report_dialog.h"
#include "ui/widgets/banner.h"

namespace test {

using namespace Qt::StringLiterals;

inline void writeText(const QString& path, const QByteArray& text)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
}

inline QByteArray textOfFile(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

class CaseUser : public WindowBench {
public:
    CaseUser()
    {
        writeText(serverLog(), "[2025-03-03 08:00:05,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started "
                               "(kafka.server.KafkaRaftServer)\n");
    }

    QString folder() const { return QFileInfo(demo()).path(); }
    QString serverLog() const { return folder() + u"/server.log"_s; }
    const ui::CaseWork& work() { return ui::KeptWork::of(document()).get(); }
    std::vector<ui::Pin> pins() { return ui::Pins::of(document()).listOfCase(); }

    void idle()
    {
        const auto isIdle = [this] {
            return window().isLoaded() &&
                   (window().workspace() == nullptr || ui::Jobs::of(document()).titled().empty());
        };
        int quiet = 0;
        QVERIFY(QTest::qWaitFor([&] { return (quiet = isIdle() ? quiet + 1 : 0) > 3; }, 90'000));
    }

    void trigger(const QString& action)
    {
        idle();
        window().actions().action(action)->trigger();
        idle();
    }

    void pinPage(const QString& page, const QString& caption)
    {
        workspace().showPage(page);
        idle();
        workspace().focusPage();
        trigger(u"edit.pin"_s);
        enterCaption(caption);
    }

    void enterCaption(const QString& caption)
    {
        QTest::keyClicks(QApplication::focusWidget(), caption);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        idle();
    }

    /// The first has no record contents, and the second has.
    void pinTwoViews()
    {
        document().openPartition(u"orders-0"_s);
        idle();
        ui::pinChart(workspace().context(), workspace().timeline(), u"Timeline"_s);
        enterCaption(u"the gap"_s);
        pinPage(u"log"_s, u"the order"_s);
    }

    /// Cancels the dialog, unless `use` has accepted it.
    void inReportDialog(const std::function<void(ui::ReportDialog&)>& use)
    {
        QTimer opened;
        opened.callOnTimeout([&] {
            auto* const dialog = qobject_cast<ui::ReportDialog*>(QApplication::activeModalWidget());
            if (dialog != nullptr && dialog->writeButton()->isEnabled()) {
                opened.stop();
                use(*dialog);
                dialog->hide();
            }
        });
        opened.start(5);
        trigger(u"file.report"_s);
        QApplication::setActiveWindow(&window());
    }

    QMessageBox* question()
    {
        const QList<QMessageBox*> all = window().findChildren<QMessageBox*>();
        const auto shown = std::ranges::find_if(all, &QWidget::isVisible);
        return shown != all.end() ? *shown : nullptr;
    }

    void answer(const QString& button)
    {
        QTRY_VERIFY(question() != nullptr);
        const QList<QAbstractButton*> buttons = question()->buttons();
        const auto named =
            std::ranges::find(buttons, button, [](const QAbstractButton* each) { return each->text().remove(u'&'); });
        QVERIFY2(named != buttons.end(), qPrintable(question()->text()));
        (*named)->click();
        idle();
    }

    void chooseFile(const QString& path)
    {
        QTRY_VERIFY(qobject_cast<QFileDialog*>(QApplication::activeModalWidget()) != nullptr);
        auto* const name = QApplication::activeModalWidget()->findChild<QLineEdit*>(u"fileNameEdit"_s);
        name->setText(path);
        QTest::keyClick(name, Qt::Key_Return);
        idle();
    }
};

} // namespace test
