// The purchase form and the opening of a drop, which also work without this script.
(() => {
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
        const visible = [...form.querySelectorAll("button")].find((button) => button.offsetParent);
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
  const sleep = (/** @type {number} */ ms) => new Promise((resolve) => setTimeout(resolve, ms));

  const showOpening = async () => {
    const id = countdown()?.closest(".state")?.id.slice("state-".length);
    const drop = await fetch(`/v1/drops/${id}?consistency=local`);
    if (!drop.ok || (await drop.json()).status === "upcoming") return;
    // Reloading would discard what the visitor has typed.
    const html = await (await fetch(`/drops/${id}`, { cache: "no-store" })).text();
    const page = new DOMParser().parseFromString(html, "text/html");
    if (!countdown()) return;
    for (const part of page.querySelectorAll(".state, .price, .stock, #room")) {
      document.getElementById(part.id)?.replaceWith(part);
    }
  };

  const watch = async () => {
    // Pages ask at different moments, and more rarely while the drop does not open.
    let spread = 10_000;
    while (countdown()) {
      await sleep(1_000);
      if (!isDue()) continue;
      // Entrants of a waiting room need not hurry, so they wait out a slow opening.
      await sleep((document.querySelector("#room .when") ? 30_000 : 3_000) + Math.random() * spread);
      if (isDue()) await showOpening().catch(() => {});
      spread = Math.min(2 * spread, 60_000);
    }
  };
  watch();
})();
