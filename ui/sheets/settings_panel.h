#pragma once
// Takes the topic's real settings and the reference time from the user, where the files do not show them. They apply
// to the whole document. Nothing is written to the files or the cluster.

#include <QWidget>

#include <map>

#include "core/report/sheets/topic_settings.h"
#include "ui/document/view.h"

class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace ui {

class SettingsPanel : public QWidget {
    Q_OBJECT
public:
    SettingsPanel(const ViewContext& context, QWidget* parent);
    ~SettingsPanel() override;

    /// Replaces what was entered. Later files win, as on the command line.
    void loadFiles(const QStringList& paths);
    void reset();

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

    ViewContext context_;
    QLabel* title_;
    QWidget* fields_;
    QGridLayout* grid_;
    QLabel* status_;
    QPushButton* load_;
    QPushButton* reset_;
    std::map<std::string, Row> rows_;
};

/// Opens a dialog with all settings; it lives no longer than `parent`.
void showTopicSettings(const ViewContext& context, QWidget* parent);

} // namespace ui
