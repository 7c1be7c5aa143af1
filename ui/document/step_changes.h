#pragma once
// The bytes that a lesson's step changed, for the views to highlight. Outside a lesson there are none.

#include <QObject>
#include <QVariant>

#include "core/lab/file_changes.h"
#include "ui/widgets/tints.h"

namespace ui {

inline constexpr Look kChangedLook = Look::Ok;

/// Applies to `owner` and all its descendants. `changes` must outlive them.
inline void setStepChanges(QObject* owner, const core::FileChanges* changes)
{
    owner->setProperty("stepChanges", QVariant::fromValue(changes));
}

inline const core::FileChanges& stepChanges(const QObject* object)
{
    static const core::FileChanges kNone;
    for (; object != nullptr; object = object->parent()) {
        if (const QVariant changes = object->property("stepChanges"); changes.isValid()) {
            return *changes.value<const core::FileChanges*>();
        }
    }
    return kNone;
}

/// For Qt::BackgroundRole of a row that shows these bytes.
inline QVariant changedBackground(const QObject* model, const std::string& file, std::uint64_t from, std::uint64_t to)
{
    return stepChanges(model).touches(file, from, to) ? Tints::current().background(kChangedLook) : QVariant();
}

} // namespace ui
