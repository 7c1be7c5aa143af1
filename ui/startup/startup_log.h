#pragma once
// "The broker log will say": the lines to look for in the broker's log, those that warn in bold.

#include <QStringList>
#include <QWidget>

#include "ui/document/starts.h"

class QListWidget;

namespace ui {

class SectionHeader;

class StartupLog : public QWidget {
    Q_OBJECT
public:
    explicit StartupLog(QWidget* parent);
    /// Null: no lines.
    void setStart(const StartHandle& start, const core::Release& release);
    QStringList lines() const { return lines_; }
    void copyAll() const;

private:
    void fill();
    void retranslate();

    SectionHeader* header_;
    QListWidget* list_;
    QStringList lines_;
    std::vector<bool> warns_;
};

} // namespace ui
