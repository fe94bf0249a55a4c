// A drop with a waiting room: takes a winner to the checkout. Without this script the page reloads at the opening.
(() => {
  /** @type {(selector: string) => HTMLElement | null} */
  const find = (selector) => document.querySelector(selector);
  let hasLeft = false;

  // The event comes before the result is shown. A page that links to the order already was opened by somebody who knows.
  const showResult = (/** @type {Event} */ event) => {
    const order = /** @type {CustomEvent} */ (event).detail.data;
    if (!order || hasLeft) return;
    // The bar of a phone that was just unlocked can have the order before the entrant has seen any result.
    const isKnown = find(`.dock [href="${order}"]`) && !find("#room .entered");
    // A further turn may have added a line to the order that the bar shows.
    if (isKnown) return document.dispatchEvent(new Event("standing-changed"));
    hasLeft = true;
    location.assign(order);
  };
  document.addEventListener("result", showResult, true);

  // A stranger has joined from the grid. Their page and its stream are still everybody's.
  const bar = find("#cart");
  const loadOwnPage = () =>
    find("#cart [data-choice]") && location.assign(find("#picks")?.getAttribute("action") ?? "");
  if (bar && !find("#room")) new MutationObserver(loadOwnPage).observe(bar, { childList: true });
})();
