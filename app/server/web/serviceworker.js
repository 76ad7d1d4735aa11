// Serves the page from a cache, so that it starts without a network. The server fills in the two placeholders.
// An update replaces all files together, and does not touch the entries.

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const prefix = `daybook ${worker.registration.scope} `;
/** Increase the number if the open pages of earlier versions must not keep running, such as after a fix for privacy. */
const generationPrefix = `${prefix}generation 2 `;
const cacheName = `${generationPrefix}@VERSION@`;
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
  const oldNames = (await caches.keys()).filter(name => name.startsWith(prefix) && name !== cacheName);
  for (const name of oldNames)
    await caches.delete(name);
  if (oldNames.every(name => name.startsWith(generationPrefix)))
    return;
  // Without the query, a URL with a code would not load again. The navigation waits for the activation, so do not await it.
  for (const page of await worker.clients.matchAll({type: 'window'}))
    page.navigate(`./?updated${new URL(page.url).hash}`).catch(() => {});
}

worker.addEventListener('install', event => event.waitUntil(install()));
worker.addEventListener('activate', event => event.waitUntil(activate()));
worker.addEventListener('fetch', event => {
  const [url] = event.request.url.split(/[?#]/);
  if (urls.includes(url))
    event.respondWith(caches.match(url, {cacheName}).then(response => response ?? fetch(event.request)));
});
