#pragma once

class QDialog;

namespace daybook {

/// A dialog does not grow by itself with a text that wraps, or with what is shown later. Before it is shown
/// it finds its size itself.
void growToFit(QDialog &dialog);

} // namespace daybook
