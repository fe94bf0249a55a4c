// Improves the drop planner and the defaults, which also work without it: rows are added and removed in place, times
// are in the browser's time zone, and the summary follows the input.
(() => {
  // @ts-expect-error `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  const SUMMARY_DELAY_MS = 500;
  const form = /** @type {HTMLFormElement} */ (document.querySelector("form.planner"));
  /** @param {string} name */
  const field = (name) => /** @type {HTMLInputElement | null} */ (form.elements.namedItem(name));
  const changed = () => form.dispatchEvent(new Event("input"));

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
      else for (const cell of cells) cell.value = "";
      /** @type {HTMLElement | null} */ (list.querySelector("[name=intent]"))?.focus();
      changed();
    });
    cells.at(-1)?.after(button);
  };

  /** @param {HTMLElement} list */
  const addRow = (list) => {
    const last = /** @type {Element} */ ([...list.querySelectorAll(":scope > div")].at(-1));
    const index = Number(list.dataset.total);
    list.dataset.total = String(index + 1);
    const row = document.createElement("div");
    for (const model of last.querySelectorAll("input")) {
      const cell = /** @type {HTMLInputElement} */ (model.cloneNode());
      for (const name of ["aria-invalid", "aria-describedby", "autofocus"]) cell.removeAttribute(name);
      cell.name = model.name.replace(/\d+$/, String(index));
      cell.ariaLabel = model.ariaLabel?.replace(/\d+$/, String(index + 1)) ?? null;
      cell.value = "";
      row.append(cell);
    }
    last.after(row);
    addRemoveButton(row);
    row.querySelector("input")?.focus();
  };

  for (const list of /** @type {NodeListOf<HTMLElement>} */ (form.querySelectorAll(".rows"))) {
    list.querySelectorAll(":scope > div:not([aria-hidden])").forEach(addRemoveButton);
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

  const [room, first] = ["room", "first"].map(
    (value) => /** @type {HTMLInputElement | null} */ (form.querySelector(`[name=mode][value=${value}]`)),
  );
  // An edited drop keeps its waiting room if it opens now.
  const keepsRoom = field("version") && room?.checked;
  // Where there can be no waiting room, the next choice stands in for it and sends its value, which the server reads the
  // same way. So the room comes back with a later start, also in a form that was restored.
  const showRoom = () => {
    if (!room || !first) return;
    const wantsRoom = field("mode")?.value === "room";
    room.disabled = !!form.querySelector(
      `[name=edition]:checked${keepsRoom ? "" : ",[name=start][value=now]:checked"}`,
    );
    first.value = wantsRoom && room.disabled ? "room" : "first";
    if (wantsRoom) (room.disabled ? first : room).checked = true;
  };
  showRoom();

  form.addEventListener("input", ({ target }) => {
    const [starts, draws] = ["starts", "draws"].map(field);
    if (target instanceof HTMLInputElement) {
      // A time that its choice no longer needs would be refused.
      if (starts && target.name === "start") starts.disabled = target.value === "now";
      if (draws && target.name === "mode" && target.value !== "draw") draws.value = "";
    }
    showRoom();
    showZone();
    clearTimeout(timer);
    if (document.getElementById("summary")) timer = setTimeout(loadSummary, SUMMARY_DELAY_MS);
  });

  /** @type {HTMLElement | null} */ (form.querySelector("[aria-invalid]"))?.focus();
})();
