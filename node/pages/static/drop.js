// The dock and the opening of a drop, which also work without this script.
(() => {
  const root = document.documentElement;
  const dock = /** @type {HTMLElement} */ (document.querySelector(".dock"));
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
    const results = [...dock.querySelectorAll(".notice, .held")];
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

  // One page serves many clicks, and a stranger's comes without an idempotency key. The history entry remembers the
  // key, so that the same choice is the same order after the back button too.
  const keyField = () => /** @type {HTMLInputElement} */ (document.querySelector("#picks [name=key]"));
  /** @type {{ choice: string, key: string } | null} */
  let sent = keyField().value ? null : history.state;
  dock.addEventListener("submit", ({ target, submitter, defaultPrevented }) => {
    const key = keyField();
    if (defaultPrevented || !key.form || target !== key.form) return;

    const fields = new FormData(key.form);
    const choice = [submitter?.getAttribute("value"), fields.get("quantity"), fields.get("email")].join();
    if (sent?.choice === choice) key.value = sent.key;
    else if (sent || !key.value) key.value = randomKey();
    sent = { choice, key: key.value };
    history.replaceState(sent, "");
  });
  // A key that was refused may be refused again, also once the item is back.
  document.addEventListener("late", () => {
    sent = { choice: "", key: "" };
    history.replaceState(sent, "");
  });

  // Usually the live updates report the opening. If they have failed, the page asks once the countdown is over.
  const countdown = () => document.querySelector(".state [data-opens]");
  const isDue = () => countdown()?.textContent === "00:00" && !document.hidden;

  const showOpening = async () => {
    const drop = await fetch(`/v1/drops/${dropId}?consistency=local`);
    if (!drop.ok || (await drop.json()).status === "upcoming") return;
    // Reloading would discard what the visitor has typed.
    const page = await load(`/drops/${dropId}`);
    if (!countdown()) return;
    for (const part of page.querySelectorAll(".state, .price, .stock, .phase, #room, #verdict")) {
      document.getElementById(part.id)?.replaceWith(part);
    }
    document.dispatchEvent(new Event("htmx:after:swap"));
    document.dispatchEvent(new Event("opened"));
    if (document.querySelector("#room .turn")) document.dispatchEvent(new Event("standing-changed"));
  };

  // A click that had to renew its session would lose the race. After a page load or this request, the session is good
  // for five minutes. Pages ask at different moments before the opening.
  const SESSION_READY_MS = 240_000;
  const lead = 30_000 + Math.random() * 180_000;
  const ahead = Number(root.dataset.now) - Date.now();
  let readyUntil = Date.now() + SESSION_READY_MS;
  const prepareSession = async () => {
    const opensAt = Date.parse(countdown()?.getAttribute("data-until") ?? "") - ahead;
    const isNeeded = opensAt > readyUntil && opensAt - Date.now() < lead;
    if (!isNeeded || !dock.querySelector("[name=picks_shown]")) return;

    readyUntil = Date.now() + SESSION_READY_MS;
    await fetch(`/drops/${dropId}/buy`, { headers: { "Livedrop-Script": "1" }, cache: "no-store" });
  };

  const watch = async () => {
    // Pages ask at different moments, and more rarely while the drop does not open.
    let spread = 10_000;
    while (root.isConnected && countdown()) {
      await sleep(1_000);
      prepareSession().catch(() => {});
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
