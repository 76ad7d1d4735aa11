// Serves the page from a cache, so that it starts without a network. The server fills in the two placeholders.
// An update replaces all files together, and does not touch the entries.

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const prefix = `daybook ${worker.registration.scope} `;
const cacheName = `${prefix}@VERSION@`;
const urls = '@FILES@'.split(',').map(name => worker.registration.scope + name);

async function install() {
  const cache = await caches.open(cacheName);
  for (const url of urls) {
    const response = await fetch(url, {redirect: 'error'});
    if (!response.ok || !response.headers.has('Daybook-Protocol')) // Never cache the page of a proxy.
      throw new Error(`Cannot load ${url}`);
    await cache.put(url, response);
  }
  await worker.skipWaiting();
}

async function activate() {
  for (const name of await caches.keys()) {
    if (name.startsWith(prefix) && name !== cacheName)
      await caches.delete(name);
  }
}

worker.addEventListener('install', event => event.waitUntil(install()));
worker.addEventListener('activate', event => event.waitUntil(activate()));
worker.addEventListener('fetch', event => {
  const [url] = event.request.url.split(/[?#]/);
  if (urls.includes(url))
    event.respondWith(caches.match(url, {cacheName}).then(response => response ?? fetch(event.request)));
});
