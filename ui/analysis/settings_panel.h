#pragma once
// Takes the topic's real settings and the reference time from the user, where the files do not show them. They apply
// to the whole document. Nothing is written to the files or the cluster.

#include <QDialog>

#include <map>

#include "core/report/analyses/topic_settings.h"
#include "ui/document/view.h"

class QGridLayout;
class QLabel;
class QLineEdit;

namespace ui {

/// Deletes itself when it closes.
class SettingsPanel : public QDialog {
    Q_OBJECT
public:
    SettingsPanel(const ViewContext& context, QWidget* parent);
    ~SettingsPanel() override;

    /// Replaces what was entered. Later files win, as on the command line.
    void loadFiles(const QStringList& paths);

private:
    struct Row {
        QLabel* name = nullptr;
        QLineEdit* field = nullptr;
        QLabel* meaning = nullptr;
    };
    /// Adds the row if it is new.
    Row& rowOf(const std::string& name);
    void showRow(const core::TopicSetting& setting);
    QString statusText() const;
    void refresh();
    void apply(const std::string& name, const QString& text);
    void showProblem(const QString& problem);
    void reset();
    void chooseFiles();

    ViewContext context_;
    QGridLayout* grid_;
    QLabel* status_;
    std::map<std::string, Row> rows_;
};

} // namespace ui
