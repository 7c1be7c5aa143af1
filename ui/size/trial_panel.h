#pragma once
// "Try other settings": a field for each setting beside the topic's value, and what the values typed would do. The
// panel only reports them, and they never reach the document.

#include <QTimer>
#include <QWidget>

#include <map>

#include "core/report/size/size_lines.h"

class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace ui {

class LinkButton;
class SizeLinesView;

class TrialPanel : public QWidget {
    Q_OBJECT
public:
    explicit TrialPanel(QWidget* parent);

    /// Also after a change of the language, the text size or the theme.
    void setContent(const std::vector<core::TopicSetting>& settings, core::TimestampMs now, core::SizeLines result);
    /// Empty while a field has an invalid value.
    const core::SizeTrial& trial() const { return trial_; }
    void endTrial();
    void showAllSettings();

signals:
    void trialChanged();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Row {
        QLabel* name = nullptr;
        QLineEdit* field = nullptr;
        QLabel* real = nullptr;
        bool applies = false; // to this topic
    };
    void setRow(const std::string& name, const QString& title, const QString& value, const QString& real);
    void readFields();
    void refresh();
    bool isOn() const { return !trial_.empty() || !invalid_.empty(); }

    QWidget* header_;
    QLabel* title_;
    QLabel* badge_;
    QPushButton* end_;
    QGridLayout* grid_;
    QLabel* trialCaption_;
    QLabel* realCaption_;
    LinkButton* more_;
    SizeLinesView* lines_;
    QLabel* footer_;
    std::map<std::string, Row> rows_;
    QTimer typing_;
    core::SizeTrial trial_;
    core::Text invalid_;
    core::SizeLines result_;
};

} // namespace ui
