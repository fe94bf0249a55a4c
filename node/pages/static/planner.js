// Improves the drop planner and the defaults, which also work without it: rows are added and removed in place, times
// are in the browser's time zone, and the limit and the summary follow the input.
(() => {
  // @ts-expect-error `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  const SUMMARY_URL = "/studio/drops/new";
  const SUMMARY_DELAY_MS = 500;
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

  /**
   * Shows what the server has worked out about the limit.
   * @param {string} html
   */
  const showLimit = (html) => {
    const limit = field("limit");
    const summary = new DOMParser().parseFromString(html, "text/html").getElementById("summary");
    if (!limit) return;
    limit.placeholder = summary?.dataset.limit ?? "";
    if (summary) limit.toggleAttribute("data-own-limit", summary.dataset.isOwn === "true");
  };

  let timer = 0;
  let newestRequest = 0;
  const loadSummary = async () => {
    const request = ++newestRequest;
    const typed = [...new FormData(form)].filter(([, value]) => typeof value === "string");
    const body = new URLSearchParams(/** @type {string[][]} */ (typed));
    body.set("intent", "summary");
    const response = await fetch(SUMMARY_URL, { method: "POST", body, redirect: "error" }).catch(() => undefined);
    const html = response?.ok ? await response.text() : "";
    if (request !== newestRequest) return;
    showLimit(html);

    const summary = document.getElementById("summary");
    if (!summary) return;
    // An outdated summary would be worse than none.
    if (html) summary.outerHTML = html;
    else summary.replaceChildren();
  };

  const zone = field("zone");
  const showZone = () => form.querySelector("[data-zone]")?.replaceChildren(zone?.value ?? "");
  if (zone && "detect" in zone.dataset) zone.value = Intl.DateTimeFormat().resolvedOptions().timeZone || zone.value;
  showZone();

  form.addEventListener("input", ({ target }) => {
    const draws = field("draws");
    // A time that the answer no longer needs would be refused.
    if (draws && target instanceof HTMLInputElement && target.name === "demand" && !target.value.startsWith("draw")) {
      draws.value = "";
    }
    showZone();
    clearTimeout(timer);
    if (document.getElementById("summary") || field("demand")) timer = setTimeout(loadSummary, SUMMARY_DELAY_MS);
  });

  /** @type {HTMLElement | null} */ (form.querySelector("[aria-invalid]"))?.focus();
})();
