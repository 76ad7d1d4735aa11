#include "app/server/webhooks/httpclient.h"

#include "app/server/webhooks/ssrffilter.h"

#include <curl/curl.h>

#include <unordered_map>

namespace daybook::server {
namespace {

/// Response bodies are discarded, but short ones are read completely so that the connection can be reused.
constexpr std::size_t maxResponseBodyBytes = 64 * 1024;

struct CurlDeleter
{
    void operator()(CURLM *multi) const { curl_multi_cleanup(multi); }
    void operator()(curl_slist *list) const { curl_slist_free_all(list); }
};

struct CurlEasyDeleter
{
    void operator()(CURL *easy) const { curl_easy_cleanup(easy); }
};

/// The state of a request in flight.
struct Transfer
{
    std::unique_ptr<CURL, CurlEasyDeleter> easy{curl_easy_init()};
    std::unique_ptr<curl_slist, CurlDeleter> headers{};
    QByteArray body{};
    HttpClient::Callback callback{};
    bool allowPrivate = false;
    bool isAddressBlocked = false; ///< the host resolved to a private address
    std::size_t receivedBytes = 0;
};

curl_socket_t openFilteredSocket(void *transfer, curlsocktype, curl_sockaddr *address)
{
    auto &self = *static_cast<Transfer *>(transfer);
    if (self.allowPrivate || isPublicAddress(address->addr))
        return socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
    self.isAddressBlocked = true;
    return CURL_SOCKET_BAD;
}

std::size_t discardBody(const char *, std::size_t, std::size_t size, void *transfer)
{
    auto &self = *static_cast<Transfer *>(transfer);
    self.receivedBytes += size;
    return self.receivedBytes > maxResponseBodyBytes ? 0 : size; // Returning 0 aborts the transfer.
}

HttpClient::Response toResponse(const Transfer &transfer, CURLcode result)
{
    HttpClient::Response response;
    long status = 0;
    curl_off_t retryAfter = 0;
    curl_easy_getinfo(transfer.easy.get(), CURLINFO_RESPONSE_CODE, &status);
    curl_easy_getinfo(transfer.easy.get(), CURLINFO_RETRY_AFTER, &retryAfter);
    response.status = static_cast<int>(status);
    response.retryAfter = std::chrono::seconds(retryAfter);
    if (status == 0 && transfer.isAddressBlocked)
        response.errorText = "the host resolves to a private address";
    else if (status == 0)
        response.errorText = curl_easy_strerror(result);
    return response;
}

} // namespace

struct HttpClient::Private
{
    explicit Private(Options clientOptions) : options(clientOptions) {}

    const Options options;
    std::unique_ptr<CURLM, CurlDeleter> multi{curl_multi_init()};
    std::unordered_map<CURL *, Transfer> transfers;
};

HttpClient::HttpClient(Options options) : d(std::make_unique<Private>(options)) {}

HttpClient::~HttpClient()
{
    for (const auto &[easy, transfer] : d->transfers)
        curl_multi_remove_handle(d->multi.get(), easy);
}

void HttpClient::send(const Request &request, Callback callback)
{
    Transfer newTransfer;
    CURL *const easy = newTransfer.easy.get();
    Transfer &transfer = d->transfers.emplace(easy, std::move(newTransfer)).first->second;
    transfer.allowPrivate = d->options.allowPrivate;
    transfer.body = request.body;
    transfer.callback = std::move(callback);
    for (const auto &[name, value] : request.headers)
        transfer.headers.reset(
            curl_slist_append(transfer.headers.release(), (name + ": " + value).constData()));

    curl_easy_setopt(easy, CURLOPT_URL, request.url.constData());
    curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, transfer.allowPrivate ? "http,https" : "https");
    curl_easy_setopt(easy, CURLOPT_PROXY, ""); // Ignore the proxy environment variables.
    curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(easy, CURLOPT_QUICK_EXIT, 1L); // Do not block on an unresponsive DNS server.
    curl_easy_setopt(easy, CURLOPT_TIMEOUT_MS, static_cast<long>(d->options.timeout.count()));
    curl_easy_setopt(easy, CURLOPT_USERAGENT, "daybook-server/" DAYBOOK_VERSION);
    curl_easy_setopt(easy, CURLOPT_HTTPHEADER, transfer.headers.get());
    curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(transfer.body.size()));
    curl_easy_setopt(easy, CURLOPT_POSTFIELDS, transfer.body.constData());
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETFUNCTION, openFilteredSocket);
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETDATA, &transfer);
    curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, discardBody);
    curl_easy_setopt(easy, CURLOPT_WRITEDATA, &transfer);
    curl_multi_add_handle(d->multi.get(), easy);
}

void HttpClient::processEvents(std::chrono::milliseconds timeout)
{
    int remaining = 0;
    curl_multi_perform(d->multi.get(), &remaining);
    bool hasFinished = false;
    while (const CURLMsg *message = curl_multi_info_read(d->multi.get(), &remaining)) {
        const CURLcode result = message->data.result;
        const auto finished = d->transfers.extract(message->easy_handle);
        curl_multi_remove_handle(d->multi.get(), finished.key());
        finished.mapped().callback(toResponse(finished.mapped(), result));
        hasFinished = true;
    }
    if (!hasFinished)
        curl_multi_poll(d->multi.get(), nullptr, 0, static_cast<int>(timeout.count()), nullptr);
}

void HttpClient::wake() { curl_multi_wakeup(d->multi.get()); }

} // namespace daybook::server
