#pragma once
// What the window says of a predicted start: the cell of the verdict bar, and what each action costs.

#include <QString>
#include <QStringList>

#include <span>

#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/incidents/verdict.h"
#include "ui/document/starts.h"
#include "ui/widgets/tints.h"

namespace ui {

struct StartWords {
    Look look = Look::Info;
    QString headline;    // "This log will load, but records are missing", or the permission to start
    QStringList details; // at most two sentences
    friend bool operator==(const StartWords&, const StartWords&) = default;
};

Look lookOf(core::Rating rating);
QStringList localizedAll(std::span<const core::Text> texts);
QString wordProblem(const core::Problem& problem);
StartWords wordStart(const core::NextStartup& startup);

struct ActionWords {
    Look look = Look::Ok;
    QString result; // "4 records"
};
ActionWords wordAction(const core::StartAction& action, const core::StartLoss& loss);

} // namespace ui
