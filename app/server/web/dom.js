/**
 * Returns the element `id` of index.html.
 * @template {HTMLElement} [T=HTMLElement]
 * @param {string} id
 * @param {new () => T} [type]
 */
export function byId(id, type) {
  const node = document.getElementById(id);
  if (!(node instanceof (type ?? HTMLElement)))
    throw new TypeError(`The page has no element ${id} of the expected type.`);
  return /** @type {T} */ (node);
}

/**
 * Creates an element. Skips children that are falsy. A string is always text, and never HTML.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string | false | undefined)[]} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function element(tag, properties, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children.flatMap(child => child || []));
  return node;
}

/** @param {(string | false | undefined)[]} parts */
export const joined = (...parts) => parts.filter(Boolean).join(' · ');

/**
 * @param {Partial<HTMLButtonElement>} properties
 * @param {string} text
 * @param {string} accessibleName
 */
export function button(properties, text, accessibleName) {
  const node = element('button', properties, text);
  node.setAttribute('aria-label', accessibleName);
  return node;
}

/**
 * Sets the text of the element `id`. Skips an equal text, which a screen reader would announce again.
 * @param {string} id
 * @param {string} text
 */
export function setText(id, text) {
  if (byId(id).textContent !== text)
    byId(id).textContent = text;
}

/**
 * Returns the icon of `tracker` in its color.
 * @param {Tracker} tracker
 */
export function trackerIcon({subject, color}) {
  const icon = element('span', {className: 'icon'});
  // An entry that version 3.0 has taken over from 2.0 has no subject.
  icon.style.setProperty('--shape', `url("subject-${encodeURIComponent(subject ?? 'other')}.svg")`);
  icon.style.backgroundColor = color;
  return icon;
}

/**
 * @typedef {object} Item
 * @property {unknown} data Everything on which the element depends. It is unique in its list.
 * @property {() => Element} create
 */

/** @type {WeakMap<Element, string>} */
const renderedData = new WeakMap();

/**
 * Fills the element `id` with `items`. Creates elements only for changed data, and keeps the focus.
 * @param {string} id
 * @param {Item[]} items
 */
export function renderList(id, items) {
  const parent = byId(id);
  const focused = document.activeElement;
  const existing = new Map([...parent.children].map(node => [renderedData.get(node), node]));
  const nodes = items.map(({data, create}) => {
    const json = JSON.stringify(data);
    const node = existing.get(json) ?? create();
    renderedData.set(node, json);
    return node;
  });
  for (const node of [...parent.children].filter(child => !nodes.includes(child)))
    node.remove();
  for (const [index, node] of nodes.entries()) {
    if (parent.children[index] !== node)
      parent.insertBefore(node, parent.children[index] ?? null);
  }
  if (focused?.id && !focused.isConnected)
    document.getElementById(focused.id)?.focus({preventScroll: true});
}
