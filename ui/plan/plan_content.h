#pragma once
// What the plan page shows, as plain data. plan_words.h makes it, and PlanPage lays it out.

#include <QStringList>

#include <map>
#include <vector>

#include "ui/widgets/tints.h"

namespace ui {

/// A band across the page, such as Lost or Kept.
struct PlanStatement {
    enum class Kind { Refused, Question, Lost, Restored, Kept, Remains, Note, Checked };

    Kind kind = Kind::Note;
    Look look = Look::Info;
    QString caption = {};
    QString lead = {}; // in bold, before the text
    QString text = {};
    QStringList details = {}; // shown on request

    QString sentence() const { return (lead + u' ' + text).trimmed(); }
    friend bool operator==(const PlanStatement&, const PlanStatement&) = default;
};

/// What the user can do before the repair, in the order of the row.
enum class PlanChoice {
    LiveCopy,
    Crashed,
    AddCopy,
    UseCopy,
    RemoveCopy,
    Export,
    AcceptLoss,
    ChooseFolder,
    ChooseOffset
};

struct PlanOffer {
    QString sentence = {};
    QString button = {};
};

enum class PlanButton { CopyCommand, Cancel, Undo, PlanAgain, Place, Stop, Execute };

struct PlanContent {
    QString title = {};
    QString subtitle = {};
    std::vector<PlanStatement> statements = {};
    std::map<PlanChoice, PlanOffer> offers = {};

    QString promise = {}; // in bold: that the repair can be undone
    QString promiseRest = {};
    QString backup = {};
    std::map<PlanButton, QString> buttons = {}; // those that are shown, with their texts
    bool canExecute = false;
    bool losesRecords = false;
    QString command = {};
    QString whyNotExecute = {};
};

} // namespace ui
