// Filters a large grid while the visitor types, and keeps the tiles of an open page in their places.
(() => {
  const items = () => /** @type {HTMLElement} */ (document.getElementById("items"));
  /** @type {(grid: Element) => HTMLElement[]} */
  const tilesOf = (grid) => [.../** @type {NodeListOf<HTMLElement>} */ (grid.querySelectorAll(".tile"))];
  const form = document.getElementById("grid-filter");
  const field = form?.querySelector("input");

  /** Applies the rule of `grid_filter.rs`. */
  const filter = (grid = items()) => {
    if (!form || !field) return;
    const words = field.value.toLowerCase().split(/\s+/);
    for (const tile of tilesOf(grid)) {
      const names = [...tile.querySelectorAll("h2, .offer b")].map((name) => name.textContent);
      const text = names.join(" ").toLowerCase();
      tile.hidden = !words.every((word) => text.includes(word));
    }
    const hasMatches = tilesOf(grid).some((tile) => !tile.hidden);
    form.querySelector("p")?.toggleAttribute("hidden", hasMatches);
  };
  field?.addEventListener("input", () => filter());
  // The browser restores the field after the back button.
  addEventListener("pageshow", () => field?.value && filter());
  form?.addEventListener("submit", (event) => {
    event.preventDefault();
    // This closes the keyboard of a phone, which covers the results.
    form.querySelector("button")?.focus();
  });

  // After an edit, `cart.js` loads a grid that is sorted anew. Its tiles take the places of those on the screen.
  document.addEventListener("items-loaded", (event) => {
    const loaded = /** @type {HTMLElement} */ (/** @type {CustomEvent} */ (event).detail);
    // An edit can change the indexes in the ids, but not the sku in the link.
    const linkOf = (/** @type {Element} */ tile) => tile.querySelector("a")?.getAttribute("href");
    const fresh = new Map(tilesOf(loaded).map((tile) => [linkOf(tile), tile]));
    const arranged = /** @type {HTMLElement} */ (items().cloneNode(true));

    for (const former of tilesOf(arranged)) {
      const tile = fresh.get(linkOf(former));
      fresh.delete(linkOf(former));
      if (former.querySelector("[open]")) tile?.querySelector("details")?.setAttribute("open", "");
      // A distant tile of a large grid is not laid out, so it would forget its height.
      const height = document.getElementById(former.id)?.getBoundingClientRect().height;
      if (tile && height) tile.style.containIntrinsicHeight = `auto ${height}px`;
      if (tile) former.replaceWith(tile);
      else former.remove();
    }

    arranged.querySelector(".tiles")?.append(...fresh.values());
    loaded.replaceChildren(...arranged.children);
    filter(loaded);
  });

  // The styles hold back the other photos until those on the first screen have arrived.
  const firstPhotos = [...document.images].filter((image) => image.fetchPriority === "high");
  const arrivals = firstPhotos.map((image) => image.decode());
  Promise.allSettled(arrivals).then(() => document.querySelector(".lot")?.classList.add("has-first-photos"));

  // A status of fewer lines must not pull the tiles up.
  const hero = /** @type {HTMLElement} */ (document.querySelector(".hero"));
  const parts = /** @type {NodeListOf<HTMLElement>} */ (hero.querySelectorAll(".hero-title, .hero-action"));
  let width = 0;
  const keepHeights = () => {
    // A phone also reports a new size whenever its address bar slides away.
    if (width === innerWidth || hero.offsetWidth < innerWidth / 2) return;
    width = innerWidth;
    for (const part of parts) part.style.minHeight = "";
    for (const part of parts) part.style.minHeight = `${part.getBoundingClientRect().height}px`;
  };
  document.fonts.ready.then(keepHeights);
  addEventListener("resize", keepHeights);

  // At the opening, the tall hero makes way for the items. For somebody who is among them already, nothing moves.
  let isUpcoming = hero.matches(".tall");
  document.addEventListener("htmx:after:swap", () => {
    if (!isUpcoming || !document.querySelector(".state:is(.live, .entering, .sold-out)")) return;
    isUpcoming = false;
    if (items().getBoundingClientRect().top < innerHeight / 2) return;

    hero.querySelector("h1")?.after(...hero.querySelectorAll(".phase"));
    for (const part of document.querySelectorAll(".hero-action, .grid-heading h2")) part.remove();
    for (const part of parts) part.style.minHeight = "";
    hero.classList.replace("tall", "short");
    scrollTo(0, 0);
  });

  // The list of sizes covers a photo, so it closes like a menu.
  const openChoices = () => document.querySelector(".choices[open]");
  document.addEventListener("click", ({ target }) => {
    if (target instanceof Element && !target.closest(".choices, .dock")) openChoices()?.removeAttribute("open");
  });
  document.addEventListener("keydown", ({ key }) => {
    if (key !== "Escape") return;
    openChoices()?.querySelector("summary")?.focus();
    openChoices()?.removeAttribute("open");
  });
})();
