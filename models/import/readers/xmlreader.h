#pragma once

#include <DaybookSync/Result>

#include <QCoreApplication>
#include <QXmlStreamReader>

namespace daybook {

/// A QXmlStreamReader for untrusted files. It refuses entity declarations, which can expand without limit.
class XmlReader : public QXmlStreamReader
{
    Q_DECLARE_TR_FUNCTIONS(XmlReader)

public:
    using QXmlStreamReader::QXmlStreamReader;

    /// Advances to the next start tag, end tag or text. Returns false at the end and after an error.
    bool advance();
    bool isStartOf(QStringView element) const { return isStartElement() && name() == element; }
    bool isEndOf(QStringView element) const { return isEndElement() && name() == element; }
    /// Returns the attribute \p localName of the current element, in any namespace.
    QString attribute(QStringView localName) const;
    /// Fails with an importFileError() if the document is invalid or incomplete.
    Result<void> status() const;
};

} // namespace daybook
