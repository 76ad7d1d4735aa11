#include "models/import/read/xmlreader.h"

#include "models/import/read/importlimits.h"
#include "models/import/types/importtypes.h"

#include <QIODevice>

namespace daybook {

/// Ends the input within a huge token, because QXmlStreamReader reports a token only after parsing all of it.
class XmlReader::Input final : public QIODevice
{
public:
    explicit Input(QIODevice &source) : m_source(source) { open(ReadOnly | Unbuffered); }

    bool isSequential() const override { return true; }
    bool atEnd() const override { return m_source.atEnd(); }

    Result<void> status;
    qint64 tokenSize = 0;   ///< the bytes since the last token
    qint64 equalsSigns = 0; ///< in those bytes; each attribute has one, and the parser compares all pairs

protected:
    qint64 readData(char *data, qint64 maxSize) override
    {
        constexpr qint64 maxEqualsSigns = 8000;
        status = checkLimit(ImportLimit::TokenBytes, tokenSize);
        if (status && equalsSigns > maxEqualsSigns)
            status = checkLimit(ImportLimit::Attributes, equalsSigns);
        const qint64 count = status ? m_source.read(data, maxSize) : -1;
        tokenSize += count;
        equalsSigns += std::count(data, data + std::max<qint64>(count, 0), '=');
        return count;
    }
    qint64 writeData(const char *, qint64) override { return -1; }

private:
    QIODevice &m_source;
};

XmlReader::XmlReader(QIODevice &source) : m_input(std::make_unique<Input>(source))
{
    setDevice(m_input.get());
}

XmlReader::~XmlReader() = default;

bool XmlReader::advance()
{
    while (!atEnd() && m_input->status) {
        const TokenType token = readNext();
        m_input->tokenSize = m_input->equalsSigns = 0;
        if (token == StartElement) {
            ++m_depth;
            m_input->status = checkLimit(ImportLimit::Nesting, m_depth);
            if (m_input->status)
                m_input->status =
                    checkLimit(ImportLimit::Attributes, attributes().size() + namespaceDeclarations().size());
        } else if (token == EndElement) {
            --m_depth;
        }
        if (token == StartElement || token == EndElement || token == Characters)
            return true;
        // After a read error, the device is not at its end, and atEnd() waits for more data forever.
        if (token == Invalid)
            return false;
        if (token == EntityReference || (token == DTD && !entityDeclarations().isEmpty()))
            raiseError(tr("Entities are not allowed."));
    }
    return false;
}

QString XmlReader::skipElement()
{
    QString content;
    for (const int level = m_depth; advanceWithin(level);) {
        if (isCharacters() && content.size() < importlimit::tokenBytes)
            content += text();
    }
    return content;
}

QString XmlReader::attribute(QStringView localName) const
{
    const QXmlStreamAttributes all = attributes();
    const auto found = std::ranges::find(all, localName, &QXmlStreamAttribute::name);
    return found == all.end() ? QString() : found->value().toString();
}

Result<void> XmlReader::status() const
{
    TRY(m_input->status);
    if (!hasError())
        return {};
    return importFileError(tr("The XML data is incomplete or invalid: %1 Export or download the file again.")
                               .arg(errorString()));
}

} // namespace daybook
