// Sends a click or a payment again, with the same idempotency key, while the shop cannot answer. Served as a part of
// shop.js. The functions are global, since other scripts use them too.

/** Shows or hides a notice about the connection. @param {"retrying" | "reconnecting"} name @param {boolean} isShown */
function showConnection(name, isShown) {
  const notice = /** @type {HTMLElement} */ (document.getElementById("connection"));
  notice.classList.toggle(name, isShown);
  const text = notice.dataset[notice.matches(".retrying") ? "retrying" : notice.className] ?? "";
  if (notice.textContent !== text) notice.textContent = text;
}

/** Waits longer after each failure, and for a random time, so that a crowd does not come back at once. */
function backOff(failures = 0, longestMs = 0) {
  const ms = Math.min(500 * 2 ** failures, longestMs) * (0.5 + Math.random());
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** A key that nobody can guess. A browser without a cookie gets its secret from it, so one that keeps none has no key. */
function randomKey() {
  return navigator.cookieEnabled ? crypto.getRandomValues(new Uint32Array(4)).join("-") : "";
}

/** Whether a response says that a click was too late. `cart.js` then shows it, and the page stays. */
function reportIfLate(html = "") {
  return html.startsWith('<div id="late"') && document.dispatchEvent(new CustomEvent("late", { detail: html }));
}

/**
 * Posts a form until there is a result. Throws if there is none after eight attempts, or after a minute.
 * A redirect comes as status 204 and is not followed.
 * @param {string} url @param {URLSearchParams} body @param {Record<string, string>} moreHeaders
 */
async function postWithRetries(url, body, moreHeaders = {}) {
  const headers = { "Livedrop-Script": "1", ...moreHeaders };
  const giveUpAt = performance.now() + 60_000;
  body.set("click", randomKey());
  try {
    for (let attempt = 1; ; attempt += 1) {
      try {
        const timeout = new AbortController();
        setTimeout(() => timeout.abort(), 10_000 * attempt);
        const response = await fetch(url, { method: "POST", body, headers, signal: timeout.signal });
        const html = await response.text();
        if (response.status < 502) return { response, html };
      } catch {
        // The connection was lost, and the request may have arrived.
      }
      if (attempt === 8 || performance.now() > giveUpAt) throw new Error();
      showConnection("retrying", true);
      await backOff(attempt, 5_000);
    }
  } finally {
    showConnection("retrying", false);
  }
}

(() => {
  /** Leaves the request to the browser. A live update may have removed the form that it came from. */
  const submitPlainly = (action = "", fields = new URLSearchParams()) => {
    const form = Object.assign(document.createElement("form"), { method: "post", action });
    for (const [name, value] of fields) {
      form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
    }
    document.body.appendChild(form).submit();
  };

  const send = async (action = "", fields = new URLSearchParams()) => {
    const { response, html } = await postWithRetries(action, fields);
    const next = response.headers.get("location");
    if (next === location.pathname) scrollTo(0, 0);
    if (next) return location.assign(next);
    if (reportIfLate(html)) return;

    if (!html.startsWith("<!")) return submitPlainly(action, fields);
    // Asking for this page again would mail a second code.
    document.open();
    document.write(html);
    document.close();
    scrollTo(0, 0);
    addEventListener("load", () => /** @type {HTMLElement | null} */ (document.querySelector("[autofocus]"))?.focus());
  };

  // This listens on the window, so the other scripts have completed the form or stopped it.
  let isSending = false;
  addEventListener("submit", async (event) => {
    const form = /** @type {HTMLFormElement} */ (event.target);
    const button = /** @type {HTMLButtonElement | null} */ (event.submitter);
    const action = button?.getAttribute("formaction") ?? form.getAttribute("action") ?? "";
    const isPurchase = /^\/drops\/\w+\/(buy|enter|wait)\b/.test(action);
    // Old browsers do not name the button, which decides what a form does.
    if (event.defaultPrevented || !button || !isPurchase || form.id === "resend") return;

    event.preventDefault();
    if (isSending) return;
    const fields = new URLSearchParams(/** @type {any} */ (new FormData(form)));
    if (button.name) fields.append(button.name, button.value);
    isSending = true;
    button.ariaBusy = "true";
    // After the last attempt, the error page offers the form again.
    await send(action, fields).catch(() => submitPlainly(action, fields));
    isSending = false;
    button.ariaBusy = null;
  });
})();
