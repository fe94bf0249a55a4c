// Says where the units of a row come from while its quantity is typed, as `added_units.rs` does. The notes about new prices
// and other drops appear once they apply, and a long table gets its filter.
(() => {
  // @ts-expect-error `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);

  /** @type {(selector: string, within?: ParentNode) => HTMLInputElement[]} */
  const all = (selector, within = document) =>
    /** @type {HTMLInputElement[]} */ ([...within.querySelectorAll(selector)]);

  /** @type {(added: number, onShelf: number, inDrops: number) => string} */
  const split = (added, onShelf, inDrops) => {
    if (added <= 0 && onShelf > 0) return t("script-units-on-shelf", onShelf);
    if (onShelf + inDrops === 0) return "";

    const fromShelf = Math.min(added, onShelf);
    const fromDrops = Math.min(added - fromShelf, inDrops);
    const made = added - fromShelf - fromDrops;
    const parts = [
      fromShelf > 0 && t("script-units-from-shelf", fromShelf),
      fromDrops > 0 && t("script-units-from-drops", fromDrops),
      made > 0 && t("script-units-new", made),
    ];
    return parts.filter(Boolean).join(", ");
  };

  /** @param {Element} note */
  const rowOf = (note) => /** @type {HTMLElement} */ (note.closest(".list-row") ?? note.parentElement);
  /** @param {Element} note */
  const quantityOf = (note) => /** @type {HTMLInputElement} */ (rowOf(note).querySelector("[name*=_units]"));

  /** @type {(selector: string, applies: boolean) => void} */
  const showBox = (selector, applies) => {
    for (const box of all(selector)) box.hidden = !applies && !box.querySelector(":checked");
  };

  const update = () => {
    const freshBoxes = new Set(all(".fresh-products :checked").map((box) => box.name));
    const keepsUnits = all("[name=to_shelf]:checked").length > 0;
    let takesOver = false;
    let couldKeepUnits = false;
    for (const note of all(".split")) {
      const quantity = quantityOf(note);
      const added = Number(quantity.value.replace(/\D/g, "")) - Number(note.dataset.inDrop);
      const isFresh = freshBoxes.has(`is_fresh_${note.dataset.product}`);
      const onShelf = isFresh ? 0 : Number(note.dataset.onShelf);
      const inDrops = isFresh ? 0 : Number(note.dataset.inDrops);

      const isLowered = added < 0 && /\d/.test(quantity.value) && "counts" in note.dataset;
      const canBeKept = isLowered && "shelves" in note.dataset;
      const fate = canBeKept && keepsUnits ? t("script-units-to-shelf", -added) : t("script-units-gone", -added);
      const words = isLowered ? fate : split(added, onShelf, inDrops);
      if (note.textContent !== words) note.textContent = words;
      takesOver ||= added > onShelf && inDrops > 0;
      couldKeepUnits ||= canBeKept;
    }
    showBox("[data-with-takeover]", takesOver);
    showBox("[data-with-fewer]", couldKeepUnits);

    for (const total of all("#total-units bdi")) {
      const quantities = all("[name^=item_units]").map((quantity) => Number(quantity.value.replace(/\D/g, "")));
      total.textContent = String(quantities.reduce((sum, units) => sum + units, 0));
    }

    const hasNewPrice = all("[data-first-price]").some((price) => price.value !== price.dataset.firstPrice);
    showBox("[data-with-new-price]", hasNewPrice);
  };

  // A product that is made fresh starts at its last batch.
  for (const box of all(".fresh-products input")) {
    box.addEventListener("input", () => {
      for (const note of all(".split[data-batch]")) {
        const quantity = quantityOf(note);
        const batch = note.dataset.batch ?? "";
        const [from, to] = box.checked ? [quantity.defaultValue, batch] : [batch, quantity.defaultValue];
        if (box.name === `is_fresh_${note.dataset.product}` && quantity.value === from) quantity.value = to;
      }
      update();
    });
  }

  for (const filter of all("[data-row-filter]")) {
    filter.hidden = false;
    filter.addEventListener("input", () => {
      const wanted = filter.value.trim().toLowerCase();
      for (const row of all(".piece, .repeat .list-row:not(.list-labels)")) {
        const names = all("[name^=item_name], [name^=item_variant]", row).map((cell) => cell.value);
        const text = names.length > 0 ? names.join(" ") : (row.querySelector("bdi")?.textContent ?? "");
        row.hidden = !text.toLowerCase().includes(wanted);
      }
      // It would also fill the rows that are hidden.
      for (const button of all("[data-fill]")) button.disabled = wanted !== "";
    });
  }

  // The events that `items.js` makes do not bubble.
  document.addEventListener("input", update, true);
  update();
})();
