#pragma once

#include <DaybookSync/Result>

#include <QCoreApplication>
#include <QXmlStreamReader>

#include <memory>

namespace daybook {

/// A QXmlStreamReader for untrusted files. It enforces the limits for XML, and refuses entity declarations,
/// which can expand without limit. Use only advance() and skipElement() to move on.
class XmlReader : public QXmlStreamReader
{
    Q_DECLARE_TR_FUNCTIONS(XmlReader)

public:
    explicit XmlReader(QIODevice &source); ///< \p source must outlive the reader
    ~XmlReader();

    /// Advances to the next start tag, end tag or text. Returns false at the end and after an error.
    bool advance();
    /// Advances within the element that had the nesting \p level. Returns false at its end tag.
    bool advanceWithin(int level) { return advance() && m_depth >= level; }
    /// Advances to the end tag of the current element, and returns the text in between.
    QString skipElement();
    int depth() const { return m_depth; }
    bool isStartOf(QStringView element) const { return isStartElement() && name() == element; }
    bool isEndOf(QStringView element) const { return isEndElement() && name() == element; }
    /// Returns the attribute \p localName of the current element, in any namespace.
    QString attribute(QStringView localName) const;
    /// Fails with an importFileError() if the document is invalid, incomplete or beyond a limit.
    Result<void> status() const;

private:
    class Input;

    std::unique_ptr<Input> m_input;
    int m_depth = 0;
};

} // namespace daybook
