#include "sync/server/webhooks/httpclient.h"

#include "sync/server/webhooks/ssrffilter.h"

#include <curl/curl.h>

#include <unordered_map>

namespace daybook {
namespace {

/// Nobody reads the body of an answer; a short one is waited for, so that the connection can be used again.
constexpr std::size_t longestBody = 64 * 1024;

struct Free
{
    void operator()(CURLM *multi) const { curl_multi_cleanup(multi); }
    void operator()(curl_slist *list) const { curl_slist_free_all(list); }
};

struct FreeTransfer
{
    void operator()(CURL *easy) const { curl_easy_cleanup(easy); }
};

/// One request on its way.
struct Transfer
{
    std::unique_ptr<CURL, FreeTransfer> easy{curl_easy_init()};
    std::unique_ptr<curl_slist, Free> headers{};
    QByteArray body{};
    Poster::Answered answered{};
    bool allowPrivate = false;
    bool isRefused = false; ///< an address that it must not go to
    std::size_t received = 0;
};

curl_socket_t connectTo(void *transfer, curlsocktype, curl_sockaddr *address)
{
    auto &asking = *static_cast<Transfer *>(transfer);
    if (asking.allowPrivate || isPublic(address->addr))
        return socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
    asking.isRefused = true;
    return CURL_SOCKET_BAD;
}

std::size_t skip(const char *, std::size_t, std::size_t size, void *transfer)
{
    auto &asking = *static_cast<Transfer *>(transfer);
    asking.received += size;
    return asking.received > longestBody ? 0 : size; // 0 ends it
}

Poster::Answer answerOf(const Transfer &transfer, CURLcode result)
{
    Poster::Answer answer;
    long status = 0;
    curl_off_t retryAfter = 0;
    curl_easy_getinfo(transfer.easy.get(), CURLINFO_RESPONSE_CODE, &status);
    curl_easy_getinfo(transfer.easy.get(), CURLINFO_RETRY_AFTER, &retryAfter);
    answer.status = static_cast<int>(status);
    answer.retryAfter = std::chrono::seconds(retryAfter);
    if (status == 0)
        answer.failure = transfer.isRefused ? "its address is a private one" : curl_easy_strerror(result);
    return answer;
}

} // namespace

struct Poster::Private
{
    explicit Private(Options given) : options(given) {}

    const Options options;
    std::unique_ptr<CURLM, Free> multi{curl_multi_init()};
    std::unordered_map<CURL *, Transfer> transfers;
};

Poster::Poster(Options options) : d(std::make_unique<Private>(options)) {}

Poster::~Poster()
{
    for (const auto &[easy, transfer] : d->transfers)
        curl_multi_remove_handle(d->multi.get(), easy);
}

void Poster::post(const Post &post, Answered answered)
{
    Transfer made;
    CURL *const easy = made.easy.get();
    Transfer &transfer = d->transfers.emplace(easy, std::move(made)).first->second;
    transfer.allowPrivate = d->options.allowPrivate;
    transfer.body = post.body;
    transfer.answered = std::move(answered);
    for (const auto &[name, value] : post.headers)
        transfer.headers.reset(
            curl_slist_append(transfer.headers.release(), (name + ": " + value).constData()));

    curl_easy_setopt(easy, CURLOPT_URL, post.url.constData());
    curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, transfer.allowPrivate ? "http,https" : "https");
    curl_easy_setopt(easy, CURLOPT_PROXY, ""); // whatever the environment says
    curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(easy, CURLOPT_QUICK_EXIT, 1L); // or all would wait for a name server that is silent
    curl_easy_setopt(easy, CURLOPT_TIMEOUT_MS, static_cast<long>(d->options.patience.count()));
    curl_easy_setopt(easy, CURLOPT_USERAGENT, "daybook-server/" DAYBOOK_VERSION);
    curl_easy_setopt(easy, CURLOPT_HTTPHEADER, transfer.headers.get());
    curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(transfer.body.size()));
    curl_easy_setopt(easy, CURLOPT_POSTFIELDS, transfer.body.constData());
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETFUNCTION, connectTo);
    curl_easy_setopt(easy, CURLOPT_OPENSOCKETDATA, &transfer);
    curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, skip);
    curl_easy_setopt(easy, CURLOPT_WRITEDATA, &transfer);
    curl_multi_add_handle(d->multi.get(), easy);
}

void Poster::work(std::chrono::milliseconds atMost)
{
    int left = 0;
    curl_multi_perform(d->multi.get(), &left);
    bool hasEnded = false;
    while (const CURLMsg *message = curl_multi_info_read(d->multi.get(), &left)) {
        const CURLcode result = message->data.result;
        const auto ended = d->transfers.extract(message->easy_handle);
        curl_multi_remove_handle(d->multi.get(), ended.key());
        ended.mapped().answered(answerOf(ended.mapped(), result));
        hasEnded = true;
    }
    if (!hasEnded)
        curl_multi_poll(d->multi.get(), nullptr, 0, static_cast<int>(atMost.count()), nullptr);
}

void Poster::wake() { curl_multi_wakeup(d->multi.get()); }

} // namespace daybook
