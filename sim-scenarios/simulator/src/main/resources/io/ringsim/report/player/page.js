/** Scrolls and updates the DOM. Only changed content is replaced, because replacing an element could swallow a click on it. */

const filled = new WeakMap();

export function put(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** Scrolls an element to the top of the window, unless all of it is in view. */
export function reveal(element) {
  const before = scrollY;
  element.scrollIntoView({ block: 'nearest' });
  if (scrollY !== before) element.scrollIntoView({ block: 'start' });
}

/** Returns whether the middle of an element is in view. */
export function isInView(element) {
  const { top, height } = element.getBoundingClientRect();
  return top + height / 2 > 0 && top + height / 2 < innerHeight;
}

/** Sets an element's HTML, and returns whether the HTML changed. */
export function fill(element, html) {
  if (filled.get(element) === html) return false;
  filled.set(element, html);
  element.innerHTML = html;
  return true;
}
