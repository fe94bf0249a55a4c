// Improves the components of templates/components.html, which also work without it. Served as a part of shop.js.
(() => {
  /** @returns {NodeListOf<HTMLDetailsElement>} */
  const openMenus = () => document.querySelectorAll("details.menu[open]");

  document.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    for (const menu of openMenus()) menu.open = false;
  });

  document.addEventListener("click", (event) => {
    for (const menu of openMenus()) {
      if (!event.composedPath().includes(menu)) menu.open = false;
    }
  });
})();
