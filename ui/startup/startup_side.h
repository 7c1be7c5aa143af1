#pragma once
// The left part of the Start-up page: the matrix of releases, why the start is of this kind, what is lost and what is
// there afterwards.

#include <QWidget>

#include <vector>

#include "core/diagnosis/check_partition/start_predictor.h"
#include "ui/startup/startup_matrix.h"

class QLabel;
class QPushButton;

namespace ui {

class Document;
class FactList;

class StartupSide : public QWidget {
    Q_OBJECT
public:
    explicit StartupSide(QWidget* parent);

    StartMatrix& matrix() const { return *matrix_; }
    QPushButton* releaseButton() const { return release_; } // the page fills its menu
    QPushButton* afterButton() const { return after_; }
    void refresh(const Document& document);
    /// Shows what the chosen startup does once the index files are deleted, until another startup is chosen.
    void predictWithoutIndexes(Document& document);

signals:
    void afterRequested();
    void allRequested();

private:
    QLabel* title_;
    QPushButton* release_;
    StartMatrix* matrix_;
    QPushButton* all_;
    QLabel* why_;
    FactList* facts_;
    QPushButton* after_;
    core::StartHandle whatIfBase_; // the prediction that whatIf_ varies
    core::Result<core::StartHandle> whatIf_ = core::StartHandle();
};

} // namespace ui
