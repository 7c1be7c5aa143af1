#include "ui/document/job_titles.h"

#include <QCoreApplication>
#include <QStringList>

namespace ui {

namespace {

struct SlotTitle {
    const char* title;
    const char* slotNames; // separated by spaces
};

constexpr SlotTitle kSlotTitles[] = {
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Reading settings and metadata"), "case"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Preparing the steps"), "check partitions"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Looking for changed files"), "changes watch follow"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Measuring the partitions"), "inventory"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Reading records"), "rows record row kept unit formats"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Searching records"), "count counts otherReading searchCheck"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Reading bytes"), "pages ranges place inspect"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Reading for the timeline"),
     "topic closeUp account traffic graph events crosshair gauge"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Reading transactions"), "transactions outcomes outcome"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Reading indexes"), "whole detail scene gaps advice copies indexHealth"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Predicting the next startup"), "start starts"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Reading earlier repairs"), "history outlook interrupted details"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Checking the plan"), "preflight step"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Previewing the report"), "preview"},
    {QT_TRANSLATE_NOOP("ui::JobsPanel", "Saving a file"), "save"},
};

} // namespace

QString titleOfSlot(const QString& slot)
{
    for (const SlotTitle& row : kSlotTitles) {
        if (QString::fromLatin1(row.slotNames).split(u' ').contains(slot)) {
            return QCoreApplication::translate("ui::JobsPanel", row.title);
        }
    }
    return QCoreApplication::translate("ui::JobsPanel", "Reading files");
}

} // namespace ui
