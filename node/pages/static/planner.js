// Improves the drop planner and the defaults, which also work without it: rows are added and removed in place, times
// are in the browser's time zone, and the limit and the summary follow the input.
(() => {
  // @ts-expect-error `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  const SUMMARY_DELAY_MS = 500;
  const LIMIT_MAX = 10;
  const STEADY_LIMIT_MIN = 2;
  const QUARTER_MAX = 20;
  const form = /** @type {HTMLFormElement} */ (document.querySelector("form.planner"));
  /** @param {string} name */
  const field = (name) => /** @type {HTMLInputElement | null} */ (form.elements.namedItem(name));
  const changed = () => form.dispatchEvent(new Event("input"));

  /** @param {HTMLInputElement} cell */
  const clear = (cell) => {
    if (cell.type === "checkbox") cell.checked = false;
    else cell.value = "";
  };

  /** @param {Element} row */
  const addRemoveButton = (row) => {
    const cells = [...row.querySelectorAll("input")];
    const button = Object.assign(document.createElement("button"), { type: "button", className: "plain" });
    button.textContent = "×";
    button.ariaLabel = t("script-planner-remove", cells[0].ariaLabel);
    button.addEventListener("click", () => {
      const list = /** @type {HTMLElement} */ (row.parentElement);
      // The last row stays as the model for new ones.
      if (list.querySelectorAll(":scope > div:has(input)").length > 1) row.remove();
      else cells.forEach(clear);
      /** @type {HTMLElement | null} */ (list.querySelector("[name=intent]"))?.focus();
      changed();
    });
    cells.at(-1)?.parentElement?.after(button);
  };

  /** @param {HTMLElement} list */
  const addRow = (list) => {
    const last = /** @type {Element} */ ([...list.querySelectorAll(":scope > div")].at(-1));
    const index = Number(list.dataset.total);
    list.dataset.total = String(index + 1);
    const row = document.createElement("div");
    for (const model of last.querySelectorAll("input")) {
      const label = /** @type {Element} */ (model.parentElement?.cloneNode(true));
      const cell = /** @type {HTMLInputElement} */ (label.querySelector("input"));
      for (const name of ["aria-invalid", "aria-describedby", "autofocus"]) cell.removeAttribute(name);
      cell.name = model.name.replace(/\d+$/, String(index));
      cell.ariaLabel = model.ariaLabel?.replace(/\d+$/, String(index + 1)) ?? null;
      clear(cell);
      row.append(label);
    }
    last.after(row);
    addRemoveButton(row);
    row.querySelector("input")?.focus();
  };

  for (const list of /** @type {NodeListOf<HTMLElement>} */ (form.querySelectorAll(".rows"))) {
    list.querySelectorAll(":scope > div").forEach(addRemoveButton);
    list.querySelector("[data-add]")?.addEventListener("click", (event) => {
      // At the limit the server counts the rows that are left.
      if (Number(list.dataset.total) >= Number(list.dataset.max)) return;
      event.preventDefault();
      addRow(list);
    });
  }

  let timer = 0;
  let newestRequest = 0;
  const loadSummary = async () => {
    const request = ++newestRequest;
    const typed = [...new FormData(form)].filter(([, value]) => typeof value === "string");
    const body = new URLSearchParams(/** @type {string[][]} */ (typed));
    body.set("intent", "summary");
    const response = await fetch(form.action, { method: "POST", body, redirect: "error" }).catch(() => undefined);
    const html = response?.ok ? await response.text() : "";
    const summary = document.getElementById("summary");
    if (!summary || request !== newestRequest) return;
    // An outdated summary would be worse than none.
    if (html) summary.outerHTML = html;
    else summary.replaceChildren();
  };

  const zone = field("zone");
  const showZone = () => form.querySelector("[data-zone]")?.replaceChildren(zone?.value ?? "");
  if (zone && "detect" in zone.dataset) zone.value = Intl.DateTimeFormat().resolvedOptions().timeZone || zone.value;
  showZone();

  /** @param {string} name */
  const count = (name) => Number(field(name)?.value.replace(/\D/g, "") ?? 0);

  /** The units of each product, and what a customer gets of it in a rush. */
  const supplies = () => {
    /** @type {Map<string, {units: number, share: number}>} */
    const products = new Map();
    for (const { name } of /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll("[name^=item_units]"))) {
      const row = name.replace("item_units", "");
      const product = field(`item${row}`)?.value.split("\t")[0] || row;
      const share = field(`item_limit${row}`)?.value.trim() ? count(`item_limit${row}`) || LIMIT_MAX : 1;
      const supply = products.get(product) ?? { units: 0, share };
      supply.units += count(name);
      products.set(product, supply);
    }
    return [...products.values()].filter(({ units }) => units > 0);
  };

  // The same rules as in `demand.rs` and `methods.rs`, which apply them.
  const showLimit = () => {
    const limit = field("limit");
    const demand = field("demand")?.value;
    if (!limit || !demand) return;
    const isOwn = count("limit") > 0 && count("limit") < (count("methods_limit") || Infinity);
    limit.toggleAttribute("data-own-limit", isOwn && !demand.endsWith("-email"));

    const products = supplies();
    const units = products.reduce((sum, product) => sum + product.units, 0);
    const oneOfEach = products.reduce((sum, product) => sum + product.share, 0);
    const isSteady = /^(steady|first)/.test(demand);
    const steadyShare = Math.max(Math.min(units / 4, QUARTER_MAX), units / 10, STEADY_LIMIT_MIN);
    const share = isSteady ? steadyShare : Math.min(oneOfEach, units / 10, LIMIT_MAX);
    const isEdition = form.querySelector("[name=edition]:checked");
    limit.placeholder = String(isEdition ? LIMIT_MAX : Math.max(1, Math.floor(share)));
  };

  form.addEventListener("input", ({ target }) => {
    const draws = field("draws");
    // A time that the answer no longer needs would be refused.
    if (draws && target instanceof HTMLInputElement && target.name === "demand" && !target.value.startsWith("draw")) {
      draws.value = "";
    }
    showLimit();
    showZone();
    clearTimeout(timer);
    if (document.getElementById("summary")) timer = setTimeout(loadSummary, SUMMARY_DELAY_MS);
  });

  /** @type {HTMLElement | null} */ (form.querySelector("[aria-invalid]"))?.focus();
})();
