#include <algorithm>
#include <array>
#include <deque>
#include <string>

#include "ui/document/actions.h"
#include "ui/document/starts.h"
#include "ui/document/view.h"

namespace ui {

namespace {

constexpr auto kDocument = Needs::Document;
constexpr auto kPartition = Needs::Partition;
constexpr auto kLogDir = Needs::LogDir;

/// In the order in which the Go field lists them: the pages and the views' own commands follow the Overview.
std::vector<ActionSpec> withActionsOfViews()
{
    static std::deque<std::string> ids; // ActionSpec only points to its id
    std::vector<ActionSpec> all(ActionRegistry::ofWindow().begin(), ActionRegistry::ofWindow().end());
    for (const std::string& line : core::releaseLines()) {
        all.push_back({.id = ids.emplace_back("analyse.release." + line).c_str(),
                       .text = line.c_str(),
                       .needs = kDocument,
                       .group = "release"});
    }
    std::vector<ActionSpec> ofViews;
    for (const ViewSpec& view : allViews()) {
        if (*view.menuText != '\0') {
            ofViews.push_back({.id = ids.emplace_back(std::string("view.") + view.id).c_str(),
                               .text = view.menuText,
                               .shortcut = view.shortcut,
                               .needs = view.forLogDir   ? kLogDir
                                        : view.ofSeveral ? kDocument
                                                         : kPartition});
        }
    }
    for (const ViewSpec& view : allViews()) {
        for (const ActionSpec& action : view.actions) {
            (std::string_view(action.id).starts_with("view.") ? ofViews : all).push_back(action);
        }
    }
    const auto first = std::ranges::find(all, std::string_view("view.overview"), &ActionSpec::id);
    all.insert(first + 1, ofViews.begin(), ofViews.end());
    return all;
}

} // namespace

std::span<const ActionSpec> ActionRegistry::ofWindow()
{
    static constexpr auto kActions = std::to_array<ActionSpec>({
        {.id = "file.openFolder", .text = QT_TR_NOOP("&Open Folder…"), .shortcut = "Ctrl+O"},
        {.id = "file.openFile", .text = QT_TR_NOOP("Open &File or Saved Case…"), .shortcut = "Ctrl+Shift+O"},
        {.id = "file.openPaste", .text = QT_TR_NOOP("Open Pasted Ba&tch"), .shortcut = "Ctrl+Shift+V"},
        {.id = "file.addFiles",
         .text = QT_TR_NOOP("&Add Logs, Settings or Archives…"),
         .shortcut = "Ctrl+Shift+A",
         .needs = kDocument},
        {.id = "file.addFolder", .text = QT_TR_NOOP("Add a Bro&ker's Folder…"), .needs = kDocument},
        {.id = "file.addBackup", .text = QT_TR_NOOP("Add a &Backup"), .submenu = true},
        {.id = "file.addBackup.folder", .text = QT_TR_NOOP("&Folder…"), .needs = kDocument},
        {.id = "file.addBackup.files", .text = QT_TR_NOOP("&Archive or Segment…"), .needs = kDocument},
        {.id = "file.recent", .text = QT_TR_NOOP("Open Rece&nt"), .submenu = true},
        {.id = "file.demo", .text = QT_TR_NOOP("Open &Demo Partition")},
        {.id = "file.demoCluster", .text = QT_TR_NOOP("Open Demo Cl&uster")},
        {.id = "file.loadSchemas", .text = QT_TR_NOOP("Load Sc&hemas…"), .needs = kDocument},
        {.id = "file.newWindow", .text = QT_TR_NOOP("New W&indow"), .shortcut = "Ctrl+N"},
        {.id = "file.reload",
         .text = QT_TR_NOOP("Re&load and Check Again"),
         .shortcut = "F5",
         .needs = kDocument},
        {.id = "file.follow",
         .text = QT_TR_NOOP("Follo&w"),
         .shortcut = "Ctrl+Shift+L",
         .needs = kDocument,
         .group = "on"},
        {.id = "file.pin", .text = QT_TR_NOOP("&Pin to Recent"), .needs = kDocument, .group = "on"},
        {.id = "file.showInFolder", .text = QT_TR_NOOP("Show in File &Manager"), .needs = kDocument},
        {.id = "file.saveCase", .text = QT_TR_NOOP("Sa&ve Case…"), .shortcut = "Ctrl+S", .needs = kDocument},
        {.id = "file.report", .text = QT_TR_NOOP("&Report…"), .shortcut = "Ctrl+Shift+R"},
        {.id = "file.export",
         .text = QT_TR_NOOP("&Export…"),
         .shortcut = "Ctrl+E",
         .needs = kDocument},
        {.id = "file.scrub", .text = QT_TR_NOOP("&Scrub…"), .needs = kDocument},
        {.id = "file.close", .text = QT_TR_NOOP("&Close"), .shortcut = "Ctrl+W"},
        {.id = "file.quit", .text = QT_TR_NOOP("&Quit"), .shortcut = "Ctrl+Q"},

        {.id = "edit.copy", .text = QT_TR_NOOP("&Copy"), .shortcut = "Ctrl+C"},
        {.id = "edit.copyAs", .text = QT_TR_NOOP("Cop&y As"), .submenu = true},
        {.id = "edit.copyAs.hex", .text = QT_TR_NOOP("&Hex")},
        {.id = "edit.copyAs.text", .text = QT_TR_NOOP("&Text")},
        {.id = "edit.copyAs.c", .text = QT_TR_NOOP("&C Array")},
        {.id = "edit.copyCommand", .text = QT_TR_NOOP("Copy Command &Line"), .shortcut = "Ctrl+Shift+C"},
        {.id = "edit.copyPicture", .text = QT_TR_NOOP("Copy Pict&ure"), .shortcut = "Ctrl+Alt+C", .needs = kDocument},
        {.id = "edit.pin",
         .text = QT_TR_NOOP("Pin to &Report…"),
         .shortcut = "Ctrl+B",
         .needs = kDocument},
        {.id = "view.pins", .text = QT_TR_NOOP("Pi&ns…"), .shortcut = "Ctrl+Shift+5", .needs = kDocument},
        {.id = "edit.selectAll", .text = QT_TR_NOOP("Select &All"), .shortcut = "Ctrl+A"},
        {.id = "edit.filter", .text = QT_TR_NOOP("F&ind…"), .shortcut = "Ctrl+F; Ctrl+K", .needs = kDocument},
        {.id = "edit.settings", .text = QT_TR_NOOP("&Settings…"), .shortcut = "Ctrl+,"},

        {.id = "view.overview", .text = QT_TR_NOOP("&Overview"), .shortcut = "Ctrl+0", .needs = kLogDir},
        {.id = "view.panelFiles",
         .text = QT_TR_NOOP("&Files Panel"),
         .shortcut = "Ctrl+Shift+1",
         .needs = kDocument,
         .group = "on"},
        {.id = "view.panelBytes",
         .text = QT_TR_NOOP("&Bytes Panel"),
         .shortcut = "Ctrl+Shift+2",
         .needs = kDocument,
         .group = "on"},
        {.id = "view.panelFields",
         .text = QT_TR_NOOP("Fiel&ds Panel"),
         .shortcut = "Ctrl+Shift+3",
         .needs = kDocument,
         .group = "on"},
        {.id = "view.record", .text = QT_TR_NOOP("&Whole Record"), .shortcut = "Ctrl+R", .needs = kDocument},
        {.id = "view.panelJobs", .text = QT_TR_NOOP("&Jobs Panel"), .shortcut = "Ctrl+Shift+6", .group = "on"},
        {.id = "view.decompressed",
         .text = QT_TR_NOOP("&Decompressed Bytes"),
         .shortcut = "Ctrl+D",
         .needs = kDocument,
         .group = "on"},
        {.id = "view.fold",
         .text = QT_TR_NOOP("Fold R&epeated Bytes"),
         .shortcut = "Ctrl+J",
         .needs = kPartition,
         .group = "on"},
        {.id = "view.tints",
         .text = QT_TR_NOOP("Field &Colours"),
         .shortcut = "Ctrl+Shift+H",
         .needs = kPartition,
         .group = "on"},
        {.id = "view.normal",
         .text = QT_TR_NOOP("Sho&w Normal Findings"),
         .shortcut = "Ctrl+Shift+N",
         .needs = kPartition,
         .group = "on"},
        {.id = "view.bytesPerRow", .text = QT_TR_NOOP("Bytes per &Row"), .submenu = true},
        {.id = "view.bytesPerRow.0", .text = QT_TR_NOOP("&Automatic"), .group = "bytesPerRow"},
        {.id = "view.bytesPerRow.8", .text = QT_TR_NOOP("&8"), .group = "bytesPerRow"},
        {.id = "view.bytesPerRow.16", .text = QT_TR_NOOP("&16"), .group = "bytesPerRow"},
        {.id = "view.bytesPerRow.32", .text = QT_TR_NOOP("&32"), .group = "bytesPerRow"},
        {.id = "view.textLarger", .text = QT_TR_NOOP("&Larger Text"), .shortcut = "Ctrl++; Ctrl+="},
        {.id = "view.textSmaller", .text = QT_TR_NOOP("&Smaller Text"), .shortcut = "Ctrl+-"},
        {.id = "view.timeZone", .text = QT_TR_NOOP("Time Zo&ne"), .submenu = true},
        {.id = "view.timeZone.utc", .text = QT_TR_NOOP("&UTC"), .group = "zone"},
        {.id = "view.timeZone.local", .text = QT_TR_NOOP("&Local Time"), .group = "zone"},
        {.id = "view.timeZone.other", .text = QT_TR_NOOP("&Other…"), .group = "zone"},
        {.id = "view.theme", .text = QT_TR_NOOP("T&heme"), .submenu = true},
        {.id = "view.theme.system", .text = QT_TR_NOOP("&System Default"), .group = "theme"},
        {.id = "view.theme.light", .text = QT_TR_NOOP("&Light"), .group = "theme"},
        {.id = "view.theme.dark", .text = QT_TR_NOOP("&Dark"), .group = "theme"},
        {.id = "view.language", .text = QT_TR_NOOP("L&anguage"), .submenu = true},
        {.id = "view.language.en", .text = "&English", .group = "language"},
        {.id = "view.language.zh_CN", .text = "&简体中文", .group = "language"},
        {.id = "view.nextPane", .text = QT_TR_NOOP("Ne&xt Pane"), .shortcut = "F6"},
        {.id = "view.previousPane", .text = QT_TR_NOOP("Pre&vious Pane"), .shortcut = "Shift+F6"},
        {.id = "view.enlargePane", .text = QT_TR_NOOP("&Enlarge Pane"), .shortcut = "Ctrl+M", .needs = kDocument},
        {.id = "view.fullScreen", .text = QT_TR_NOOP("&Full Screen"), .shortcut = "F11", .group = "on"},
        {.id = "view.resetLayout", .text = QT_TR_NOOP("&Reset Layout")},

        {.id = "go.to", .text = QT_TR_NOOP("Go t&o…"), .shortcut = "Ctrl+G"},
        // The menu shows the first key. Firefox keeps the second for itself.
        {.id = "go.palette", .text = QT_TR_NOOP("Run a Comman&d…"), .shortcut = "Ctrl+P; Ctrl+Shift+P"},
        {.id = "go.back", .text = QT_TR_NOOP("&Back"), .shortcut = "Alt+Left", .needs = kDocument},
        {.id = "go.forward",
         .text = QT_TR_NOOP("&Forward"),
         .shortcut = "Alt+Right",
         .needs = kDocument},
        {.id = "go.up", .text = QT_TR_NOOP("Up On&e Level"), .shortcut = "Alt+Up", .needs = kDocument},
        {.id = "go.nextProblem", .text = QT_TR_NOOP("&Next Problem"), .shortcut = "F8", .needs = kDocument},
        {.id = "go.previousProblem",
         .text = QT_TR_NOOP("Previous &Problem"),
         .shortcut = "Shift+F8",
         .needs = kDocument},
        {.id = "go.nextBatch", .text = QT_TR_NOOP("Next B&atch"), .shortcut = "F7", .needs = kDocument},
        {.id = "go.previousBatch", .text = QT_TR_NOOP("Previous Ba&tch"), .shortcut = "Shift+F7", .needs = kDocument},
        {.id = "go.nextRecord", .text = QT_TR_NOOP("Next &Record"), .shortcut = "Ctrl+Down", .needs = kDocument},
        {.id = "go.previousRecord", .text = QT_TR_NOOP("Previous Re&cord"), .shortcut = "Ctrl+Up", .needs = kDocument},
        {.id = "go.nextSegment", .text = QT_TR_NOOP("Next &Segment"), .shortcut = "F9", .needs = kPartition},
        {.id = "go.previousSegment",
         .text = QT_TR_NOOP("Previous Se&gment"),
         .shortcut = "Shift+F9",
         .needs = kPartition},
        {.id = "go.nextUnparsed",
         .text = QT_TR_NOOP("Next &Unparsed Bytes"),
         .shortcut = "Ctrl+F8",
         .needs = kPartition},
        {.id = "go.previousUnparsed",
         .text = QT_TR_NOOP("Previous Unparsed B&ytes"),
         .shortcut = "Ctrl+Shift+F8",
         .needs = kPartition},
        {.id = "go.nextPartition", .text = QT_TR_NOOP("Ne&xt Partition"), .shortcut = "Ctrl+Tab", .needs = kLogDir},
        {.id = "go.previousPartition",
         .text = QT_TR_NOOP("Pre&vious Partition"),
         .shortcut = "Ctrl+Shift+Tab",
         .needs = kLogDir},
        {.id = "go.first", .text = QT_TR_NOOP("F&irst"), .shortcut = "Ctrl+Home", .needs = kDocument},
        {.id = "go.last", .text = QT_TR_NOOP("&Last"), .shortcut = "Ctrl+End", .needs = kDocument},
        {.id = "go.marker", .text = QT_TR_NOOP("&Marker"), .needs = kPartition, .submenu = true},
        {.id = "go.marker.logStart", .text = QT_TR_NOOP("&Log Start Offset"), .needs = kPartition},
        {.id = "go.marker.recoveryPoint", .text = QT_TR_NOOP("&Recovery Point"), .needs = kPartition},
        {.id = "go.marker.cleanerPoint", .text = QT_TR_NOOP("&Cleaner Checkpoint"), .needs = kPartition},
        {.id = "go.marker.highWatermark", .text = QT_TR_NOOP("&High Watermark"), .needs = kPartition},
        {.id = "go.marker.end", .text = QT_TR_NOOP("Log &End Offset"), .needs = kPartition},

        {.id = "analyse.release", .text = QT_TR_NOOP("&Kafka Version"), .needs = kDocument, .submenu = true},
        {.id = "analyse.startKind", .text = QT_TR_NOOP("&Last Shutdown"), .needs = kDocument, .submenu = true},
        {.id = "analyse.startKind.auto",
         .text = QT_TR_NOOP("Detect from &Files"),
         .needs = kDocument,
         .group = "startKind"},
        {.id = "analyse.startKind.unclean", .text = QT_TR_NOOP("&Unclean"), .needs = kDocument, .group = "startKind"},
        {.id = "analyse.startKind.clean", .text = QT_TR_NOOP("&Clean"), .needs = kDocument, .group = "startKind"},
        {.id = "analyse.askAgain", .text = QT_TR_NOOP("Change the Answer About a Live Copy"), .needs = kDocument},
        {.id = "analyse.stop", .text = QT_TR_NOOP("&Stop"), .shortcut = "Esc", .needs = kDocument},

        {.id = "repair.plan",
         .text = QT_TR_NOOP("&Plan Repair…"),
         .shortcut = "F12",
         .needs = kDocument},
        {.id = "repair.rebuild",
         .text = QT_TR_NOOP("Plan Index &Rebuild…"),
         .shortcut = "Ctrl+Shift+I",
         .needs = kPartition},
        {.id = "repair.other.recover", .text = QT_TR_NOOP("Plan &Broker Recovery…"), .needs = kPartition},
        {.id = "repair.other.salvage", .text = QT_TR_NOOP("Plan Salvage into a &Copy…"), .needs = kPartition},
        {.id = "repair.other.split", .text = QT_TR_NOOP("Plan Segment Split…"), .needs = kPartition},
        {.id = "repair.other.truncate", .text = QT_TR_NOOP("Plan &Truncation…"), .needs = kPartition},
        {.id = "repair.other.epochs", .text = QT_TR_NOOP("Plan Leader Epoch Repair…"), .needs = kPartition},
        {.id = "repair.other.checkpoints", .text = QT_TR_NOOP("Plan Checkpoint Repair…"), .needs = kPartition},
        {.id = "repair.other.snapshots", .text = QT_TR_NOOP("Plan Snapshot Rebuild…"), .needs = kPartition},
        {.id = "repair.other.clean", .text = QT_TR_NOOP("Plan Leftover File Removal…"), .needs = kPartition},
        {.id = "repair.other.downgrade", .text = QT_TR_NOOP("Plan Do&wngrade…"), .needs = kLogDir},
        {.id = "repair.execute", .text = QT_TR_NOOP("&Execute Plan…"), .shortcut = "Ctrl+Return", .needs = kDocument},
        {.id = "repair.savePlan", .text = QT_TR_NOOP("&Save Plan…"), .needs = kDocument},
        {.id = "repair.undo",
         .text = QT_TR_NOOP("&Undo Last Change…"),
         .shortcut = "Ctrl+Z",
         .needs = kDocument,
         .whileHidden = true},
        {.id = "repair.history", .text = QT_TR_NOOP("Change &History…"), .needs = kDocument},

        {.id = "help.manual", .text = QT_TR_NOOP("&Manual"), .shortcut = "F1"},
        {.id = "help.explainLog", .text = QT_TR_NOOP("&Explain a Log File…")},
        {.id = "help.lessons", .text = QT_TR_NOOP("&Lessons"), .shortcut = "Ctrl+Shift+M"},
        {.id = "help.lab", .text = QT_TR_NOOP("&Free Lab")},
        {.id = "help.labCopy", .text = QT_TR_NOOP("&Copy Partition to the Lab"), .needs = Needs::Partition},
        {.id = "help.shortcuts", .text = QT_TR_NOOP("&Keyboard Shortcuts"), .shortcut = "Ctrl+?"},
        {.id = "help.about", .text = QT_TR_NOOP("&About Seglens")},
    });
    return kActions;
}

std::span<const ActionSpec> allActions()
{
    static const std::vector<ActionSpec> actions = withActionsOfViews();
    return actions;
}

} // namespace ui
