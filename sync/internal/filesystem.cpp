#include "sync/internal/filesystem.h"

#include <QDir>

#ifdef Q_OS_UNIX
#include <cerrno>
#include <fcntl.h>
#include <unistd.h>
#else
#include <QStorageInfo>
#include <qt_windows.h>

#include <io.h>
#include <sddl.h>
#endif

namespace daybook {

#ifdef Q_OS_UNIX

bool syncFile(int descriptor) { return ::fsync(descriptor) == 0 || errno == EINVAL; }

bool syncFolder(const QString &path)
{
    const int folder = ::open(path.toLocal8Bit().constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0)
        return errno == EACCES; // The folder may be writable without being readable.
    const bool isSynced = syncFile(folder);
    ::close(folder);
    return isSynced;
}

bool restrictToOwner(QFileDevice &file) { return file.setPermissions(QFile::ReadOwner | QFile::WriteOwner); }

bool isNetworkPath(const QString &) { return false; }

#else

using namespace Qt::StringLiterals;

namespace {

HANDLE nativeHandle(int descriptor) { return reinterpret_cast<HANDLE>(::_get_osfhandle(descriptor)); }

bool isFlushUnsupported(DWORD error)
{
    return error == ERROR_ACCESS_DENIED || error == ERROR_INVALID_FUNCTION ||
           error == ERROR_INVALID_PARAMETER || error == ERROR_NOT_SUPPORTED;
}

bool flushHandle(HANDLE handle) { return ::FlushFileBuffers(handle) || isFlushUnsupported(::GetLastError()); }

/// Returns the current path of \p file. For a QSaveFile, this is the path of the temporary file.
std::wstring currentPath(const QFileDevice &file)
{
    if (!file.isOpen())
        return QDir::toNativeSeparators(file.fileName()).toStdWString();
    constexpr DWORD maxPathLength = 32'768;
    std::wstring path(maxPathLength, 0);
    path.resize(::GetFinalPathNameByHandleW(nativeHandle(file.handle()), path.data(), maxPathLength, 0));
    return path;
}

/// Returns the security identifier of the user of this process, or an empty string on failure.
QString userSid()
{
    alignas(TOKEN_USER) char user[sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE];
    DWORD size = 0;
    wchar_t *text = nullptr;
    if (!::GetTokenInformation(::GetCurrentProcessToken(), TokenUser, user, sizeof user, &size) ||
        !::ConvertSidToStringSidW(reinterpret_cast<TOKEN_USER *>(user)->User.Sid, &text))
        return {};
    const QString sid = QString::fromWCharArray(text);
    ::LocalFree(text);
    return sid;
}

} // namespace

bool syncFile(int descriptor) { return flushHandle(nativeHandle(descriptor)); }

bool syncFolder(const QString &path)
{
    const HANDLE folder = ::CreateFileW(qUtf16Printable(QDir::toNativeSeparators(path)), GENERIC_WRITE,
                                        FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                                        OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr);
    if (folder == INVALID_HANDLE_VALUE)
        return QFileInfo(path).isDir(); // Not every file system can open a folder for writing.
    const bool isSynced = flushHandle(folder);
    ::CloseHandle(folder);
    return isSynced;
}

bool restrictToOwner(QFileDevice &file)
{
    const QString folder = QFileInfo(file).absolutePath();
    if (isNetworkPath(folder) ||
        !QByteArrayList{"NTFS", "ReFS"}.contains(QStorageInfo(folder).fileSystemType()))
        return true;
    // As in the user's profile: full access for the user, the system and administrators, without inherited
    // entries.
    const QString list = u"D:P(A;;FA;;;%1)(A;;FA;;;SY)(A;;FA;;;BA)"_s.arg(userSid());
    PSECURITY_DESCRIPTOR descriptor = nullptr;
    const bool isRestricted =
        ::ConvertStringSecurityDescriptorToSecurityDescriptorW(qUtf16Printable(list), SDDL_REVISION_1,
                                                               &descriptor, nullptr) &&
        ::SetFileSecurityW(currentPath(file).c_str(), DACL_SECURITY_INFORMATION, descriptor);
    ::LocalFree(descriptor);
    return isRestricted;
}

bool isNetworkPath(const QString &path)
{
    const QString absolutePath = QFileInfo(path).absoluteFilePath();
    return absolutePath.startsWith("//"_L1) ||
           ::GetDriveTypeW(qUtf16Printable(QDir::toNativeSeparators(absolutePath.left(3)))) == DRIVE_REMOTE;
}

#endif

} // namespace daybook
