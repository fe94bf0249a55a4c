// Clicks "Reserve" for the embed that has opened this window, if that is on one of the creator's sites.
// Otherwise the visitor does.
(() => {
  const { sites = "", email: accountEmail } = /** @type {HTMLElement} */ (document.currentScript).dataset;
  const form = /** @type {HTMLFormElement | null} */ (document.querySelector("#picks"));
  if (!form || !window.opener) return;

  addEventListener("message", ({ origin, source, data }) => {
    if (source !== window.opener || !sites.split(" ").includes(origin) || typeof data?.email !== "string") return;
    const field = form.elements.namedItem("email");
    if (field instanceof HTMLInputElement) field.value = data.email;
    // An order shows the seller who the buyer is. A site must not place one for an account that it does not know.
    if (accountEmail !== undefined && accountEmail.toLowerCase() !== data.email.toLowerCase()) return;
    // The visitor has seen the price of the embed, and not yet that of this window.
    const prices = form.elements.namedItem("prices");
    if (prices instanceof HTMLInputElement && Number.isInteger(data.price)) prices.value = String(data.price);
    const reserve = document.querySelector(":is(.only, [aria-current]) .add");
    if (reserve instanceof HTMLElement && reserve.offsetParent) reserve.click();
  });

  window.opener.postMessage("livedrop:ready", "*");
})();
