#pragma once
// The window offers no repair on a disk that has failed to read, because each write can make it worse.

#include <QString>

namespace ui {

class Document;

/// A check has met a read error in the log dir of the open partition, be it in another partition.
bool isOnFailingDisk(const Document& document);
/// Stands where a repair would be offered.
QString failingDiskText();

} // namespace ui
