#pragma once
// Where a copy of another replica is added to a plan, by a button or by a drop, and taken out again.

#include <QWidget>

#include <string>
#include <vector>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace ui {

class ReplicaDrop : public QWidget {
    Q_OBJECT
public:
    explicit ReplicaDrop(QWidget* parent);

    /// Each of `offered` has a button that adds it.
    void setPaths(const std::vector<std::string>& paths, const std::vector<std::string>& offered);
    /// Drops on `page` count too. The window would otherwise open them in place of the case.
    void takeDropsOn(QWidget* page);

signals:
    void changed(const std::vector<std::string>& paths);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void browse(bool forFolder);
    void add(const QStringList& files);
    void refresh();

    std::vector<std::string> paths_;
    std::vector<std::string> offered_;
    bool dragging_ = false;
    QPushButton* add_;
    QLabel* hint_;
    QWidget* list_ = nullptr;
    QBoxLayout* column_;
};

} // namespace ui
