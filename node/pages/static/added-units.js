// Says which units of a row come from the shelf while its quantity is typed, as `added_units.rs` does. The boxes about
// new prices and removed units appear once they apply.
(() => {
  // @ts-expect-error `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);

  /** @param {string} selector */
  const all = (selector) => /** @type {HTMLInputElement[]} */ ([...document.querySelectorAll(selector)]);

  /** @type {(added: number, onShelf: number) => string} */
  const split = (added, onShelf) => {
    if (onShelf === 0) return "";
    if (added <= 0) return t("script-units-on-shelf", onShelf);
    if (added <= onShelf) return t("script-units-from-shelf", added);
    return `${t("script-units-from-shelf", onShelf)}, ${t("script-units-new", added - onShelf)}`;
  };

  /** @type {(selector: string, applies: boolean) => void} */
  const showBox = (selector, applies) => {
    for (const box of all(selector)) box.hidden = !applies && !box.querySelector(":checked");
  };

  const update = () => {
    const freshBoxes = new Set(all(".fresh-products :checked").map((box) => box.name));
    let hasFewerUnits = false;
    for (const note of all(".split")) {
      const row = note.closest(".list-row") ?? note.parentElement;
      const quantity = /** @type {HTMLInputElement} */ (row?.querySelector("[name*=_units]"));
      const added = Number(quantity.value.replace(/\D/g, "")) - Number(note.dataset.inDrop);
      const isFresh = freshBoxes.has(`is_fresh_${note.dataset.product}`);
      const words = split(added, isFresh ? 0 : Number(note.dataset.onShelf));
      if (note.textContent !== words) note.textContent = words;
      hasFewerUnits ||= added < 0 && quantity.value !== "";
    }
    showBox("[data-with-fewer-units]", hasFewerUnits);

    for (const total of all("#total-units bdi")) {
      const quantities = all("[name^=item_units]").map((quantity) => Number(quantity.value.replace(/\D/g, "")));
      total.textContent = String(quantities.reduce((sum, units) => sum + units, 0));
    }

    const hasNewPrice = all("[data-first-price]").some((price) => price.value !== price.dataset.firstPrice);
    showBox("[data-with-new-price]", hasNewPrice);
  };

  // The events that `items.js` makes do not bubble.
  document.addEventListener("input", update, true);
  update();
})();
