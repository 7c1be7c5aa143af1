#pragma once
// The one question whose answer decides between a crash and a copy of running brokers. Its buttons state the source.

#include <QWidget>

#include "core/health/verdict/source_question.h"

namespace ui {

class Document;

class QuestionSection : public QWidget {
    Q_OBJECT
public:
    QuestionSection(Document& document, const core::SourceQuestion& question, QWidget* parent);
};

} // namespace ui
