// The purchase form, the dock and the opening of a drop, which also work without this script.
(() => {
  const root = document.documentElement;
  const dock = /** @type {HTMLElement} */ (document.querySelector(".dock"));
  const buttons = () => [...dock.querySelectorAll("button")];
  const sleep = (/** @type {number} */ ms) => new Promise((resolve) => setTimeout(resolve, ms));
  const load = async (url = "") => {
    const response = await fetch(url, { cache: "no-store" });
    if (!response.ok) throw new Error(response.statusText);
    return new DOMParser().parseFromString(await response.text(), "text/html");
  };
  const dropId = document.querySelector(".state")?.id.slice("state-".length);

  const measure = () => {
    const isFixed = getComputedStyle(dock).position === "fixed";
    root.style.setProperty("--dock", `${isFixed ? dock.offsetHeight : 0}px`);
  };
  new ResizeObserver(measure).observe(dock);
  addEventListener("resize", measure);

  // Where the dock is not fixed, as at a high zoom, the page goes to the result.
  if (getComputedStyle(dock).position !== "fixed" && !location.hash) {
    const results = [...dock.querySelectorAll(".notice, .hold")];
    results.find((result) => result.clientHeight)?.scrollIntoView({ block: "nearest" });
  }

  // What only applies before the opening leaves its room, so that nothing below it moves under a finger.
  const parts = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".personal, .conditions"));
  const keepHeights = () => {
    if (!document.querySelector(".state.upcoming")) return;
    for (const part of parts) part.style.minHeight = "";
    for (const part of parts) part.style.minHeight = `${part.getBoundingClientRect().height}px`;
  };
  keepHeights();
  addEventListener("resize", keepHeights);
  document.addEventListener("htmx:after:swap", keepHeights);

  const prepare = (/** @type {HTMLFormElement} */ form) => {
    // A live update replaces the attribute `checked`, but not what a script or the visitor has selected.
    const selected = /** @type {HTMLInputElement | null} */ (form.querySelector(".sizes :checked"));
    if (selected) selected.checked = true;

    // A stranger's page is shared, so it comes without an idempotency key. The history entry remembers the key, so that
    // the same choice is the same order after the back button too.
    const key = /** @type {HTMLInputElement} */ (form.elements.namedItem("key"));
    /** @type {{ choice: string, key: string } | null} */
    let sent = key.value ? null : history.state;

    form.addEventListener("submit", (event) => {
      // The Enter key presses the first button, which may belong to an earlier status.
      if (event.submitter && !event.submitter.offsetParent) {
        event.preventDefault();
        const visible = buttons().find((button) => button.form === form && button.offsetParent);
        setTimeout(() => visible?.click());
        return;
      }
      const fields = new FormData(form);
      const choice = ["sku", "quantity", "email"].map((name) => fields.get(name)).join();
      if (sent?.choice === choice) key.value = sent.key;
      else if (sent || !key.value) key.value = crypto.getRandomValues(new Uint32Array(4)).join("-");
      sent = { choice, key: key.value };
      history.replaceState(sent, "");
    });
  };
  const form = /** @type {HTMLFormElement | null} */ (document.querySelector("form.buy"));
  if (form) prepare(form);

  // Usually the live updates report the opening. If they have failed, the page asks once the countdown is over.
  const countdown = () => document.querySelector(".state [data-opens]");
  const isDue = () => countdown()?.textContent === "00:00" && !document.hidden;

  const showOpening = async () => {
    const drop = await fetch(`/v1/drops/${dropId}?consistency=local`);
    if (!drop.ok || (await drop.json()).status === "upcoming") return;
    // Reloading would discard what the visitor has typed.
    const page = await load(`/drops/${dropId}`);
    if (!countdown()) return;
    for (const part of page.querySelectorAll(".state, .price, .stock, .phase, #room, #verdict, #buy [name=prices]")) {
      document.getElementById(part.id)?.replaceWith(part);
    }
    document.dispatchEvent(new Event("htmx:after:swap"));
    document.dispatchEvent(new Event("opened"));
    if (document.querySelector("#room .turn")) document.dispatchEvent(new Event("standing-changed"));
  };

  const watch = async () => {
    // Pages ask at different moments, and more rarely while the drop does not open.
    let spread = 10_000;
    while (root.isConnected && countdown()) {
      await sleep(1_000);
      if (!isDue()) continue;
      // Entrants of a waiting room need not hurry, so they wait out a slow opening.
      await sleep((document.querySelector("#room .entered") ? 30_000 : 3_000) + Math.random() * spread);
      if (isDue()) await showOpening().catch(() => {});
      spread = Math.min(2 * spread, 60_000);
    }
  };
  watch();

  // "Remind me" gives way to its field, which takes over the focus.
  const reminder = document.querySelector(".reminder details");
  reminder?.addEventListener("toggle", () => document.getElementById("field-reminder-email")?.focus());
})();
