export const byId = id => document.getElementById(id);

/** Creates an element. Skips children that are falsy. A string is always text, and never HTML. */
export function element(tag, properties, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children.filter(Boolean));
  return node;
}

/** Sets the text of the element `id`. Skips an equal text, which a screen reader would announce again. */
export function setText(id, text) {
  if (byId(id).textContent !== text)
    byId(id).textContent = text;
}

const renderedData = new Map();

/** Fills the element `id` with the result of `create` if `data` has changed. Keeps the focus. */
export function renderIfChanged(id, data, create) {
  const json = JSON.stringify(data);
  if (renderedData.get(id) === json)
    return;
  renderedData.set(id, json);
  const focused = document.activeElement;
  byId(id).replaceChildren(...create());
  if (focused?.id && !focused.isConnected)
    byId(focused.id)?.focus({preventScroll: true});
}
