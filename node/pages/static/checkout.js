// Sends the checkout's one form without a new page, which would empty the card field, and shows what the server answers.
// The server saves all fields with each action, and charges only the total that the form has shown. Served as a part of pay.js.

/** @param {string} id @param {Document} page */
function part(id, page = document) {
  return /** @type {HTMLElement} */ (page.getElementById(id));
}

// biome-ignore lint/correctness/noUnusedVariables: pay.js uses it.
const checkout = (() => {
  /** @typedef {Record<string, string>} Fields */
  /** A press that comes sooner after a change that the buyer has not asked for was meant for the former total. */
  const READING_MS = 2_000;
  const DOUBLE_TAP_MS = 600;
  const DRAFT_SECONDS = 86_400;
  let surprisedAt = 0;
  /** Whether a press is being carried out. Another one is ignored meanwhile. */
  let isPressed = false;
  let isLeaving = false;
  /** One request at a time, so that an older form cannot overtake a newer one. @type {Promise<unknown>} */
  let queue = Promise.resolve();

  const form = () => /** @type {HTMLFormElement} */ (part("checkout"));
  /** @param {string} name */
  const field = (name) => /** @type {HTMLInputElement | null} */ (form()?.elements.namedItem(name));
  /** @param {Document} page */
  const fieldsOf = (page = document) =>
    new URLSearchParams(/** @type {any} */ (new FormData(/** @type {HTMLFormElement} */ (part("checkout", page)))));
  /** @param {Document} page */
  const isExpired = (page = document) => Boolean(part("again", page));

  // The response to "Reserve again" has the URL of the expired order.
  const orderPath = (form()?.getAttribute("action") ?? location.pathname).split("/", 3).join("/");
  if (location.pathname.endsWith("/again")) history.replaceState(null, "", orderPath);

  /** The hidden fields that say which lines and which total a page shows. @param {Document} page @returns {Fields} */
  const shownBy = (page = document) => {
    const inputs = [...part("totals", page).querySelectorAll("input")].filter(({ name }) => name !== "key");
    return Object.fromEntries(inputs.map(({ name, value }) => [name, value]));
  };

  /** Writes what was typed into the cookie from which the server fills in the form, as `orders/draft.rs` does. */
  const saveDraft = () => {
    const name = `livedrop_draft_${orderPath.split("/").pop()}`;
    const cookie = document.cookie.split("; ").find((pair) => pair.startsWith(`${name}=`));
    const draft = new URLSearchParams(cookie?.slice(name.length + 1));
    for (const absent of ["account", "email_code", "discount_code", "terms"]) draft.delete(absent);
    for (const [key, value] of fieldsOf()) {
      const isTyped =
        field(key)?.type !== "hidden" || ["account", "email", "unknown_code", "asked_street"].includes(key);
      if (isTyped) draft.set(key, key === "email_code" ? "" : value);
    }
    if (field("country") || field("slot")) draft.set("delivery", field("slot") ? "pickup" : "shipping");

    const secure = location.protocol === "https:" ? "; Secure" : "";
    // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API is asynchronous, and Safari 16 lacks it.
    document.cookie = `${name}=${draft}; Path=${orderPath}; SameSite=Lax; Max-Age=${DRAFT_SECONDS}${secure}`;
  };

  /** @param {string} url */
  const leave = (url) => {
    isLeaving = true;
    if (url === location.pathname) scrollTo(0, 0);

    // The live update can be faster than the response to Pay. Loading it again would break off a tap on one of its links.
    if (url === location.pathname && document.querySelector("#order.good")) return;
    location.assign(url);
  };

  /** Shows a message that stays in view. @param {string} text */
  const tell = (text) => part("cart-news")?.replaceChildren(text);

  // The pay button slides into the place of the dock's button. A tap that is meant for the one must never hit the other.
  const payWatcher = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting } of entries) part("onward")?.toggleAttribute("hidden", isIntersecting);
    },
    { rootMargin: "24px" },
  );
  const watchPayButton = () => {
    payWatcher.disconnect();
    if (part("pay")) payWatcher.observe(part("pay"));
  };

  /** Returns a function that puts the focus and the caret back, once their field has been replaced. */
  const rememberCaret = () => {
    const { id, selectionStart, selectionEnd } = /** @type {HTMLInputElement} */ (document.activeElement);
    return () => {
      const successor = /** @type {HTMLInputElement | null} */ (part(id));
      if (!successor || successor === document.activeElement) return;
      successor.focus({ preventScroll: true });
      if (typeof selectionStart === "number") successor.setSelectionRange(selectionStart, selectionEnd);
    };
  };

  /** The HTML of a part without what was typed or opened there. @param {HTMLElement} element */
  const shapeOf = (element) => {
    const copy = /** @type {HTMLElement} */ (element.cloneNode(true));
    // "Not you?" would appear after the first address, and move the form under the buyer's finger.
    for (const ignored of copy.querySelectorAll("noscript, .not-you, [name=key]")) ignored.remove();
    for (const input of copy.querySelectorAll("input:not([type=hidden], [type=checkbox])")) {
      input.removeAttribute("value");
    }
    const html = copy.outerHTML.replace(/ (selected|checked|autofocus|open|aria-busy|aria-disabled)="\w*"/g, "");
    return html.replace(/\s+/g, "");
  };

  /** Replaces a part only if it differs, since that closes a phone's keyboard. @param {string} id @param {Document} page */
  const showPart = (id, page) => {
    const [present, next] = [part(id), part(id, page)];
    if (present && next && shapeOf(present) !== shapeOf(next)) present.replaceWith(next);
  };

  /**
   * Shows another version of the checkout. What was typed stays, except in the fields that the server has decided.
   * @param {Document} page @param {URLSearchParams} before The fields when the request was sent.
   * @param {string[]} decided The text fields whose values the request has set or used up.
   */
  const show = (page, before, decided) => {
    // A response from before the expiry has come late.
    if (isExpired() && !isExpired(page)) return;
    // The order begins or ceases to cost something, or to need an address.
    const differs = (name = "") => part("totals", page).dataset[name] !== part("totals").dataset[name];
    if (!isExpired(page) && (differs("method") || differs("delivery"))) return leave(orderPath);

    const [typed, served] = [fieldsOf(), fieldsOf(page)];
    const hasChanged = (name = "") => typed.get(name) !== before.get(name);
    const restoreCaret = rememberCaret();
    const wasCodeOpen = Boolean(field("discount_code")?.closest("[open]"));
    const hadQuestion = Boolean(field("email_code"));
    const isNewlyExpired = isExpired(page) && !isExpired();
    // A parsed page shows the content of <noscript>.
    for (const fallback of page.querySelectorAll("noscript")) fallback.remove();
    if (part("pay")?.hidden === false) part("pay", page)?.removeAttribute("hidden");
    if (part("pay")?.hasAttribute("aria-busy")) part("pay", page)?.setAttribute("aria-busy", "true");
    if (part("card-field")) part("card-field").dataset.email = part("card-field", page)?.dataset.email ?? "";
    tell(part("cart-news", page).textContent ?? "");
    if (part("cart-news").textContent) surprisedAt = Date.now();

    for (const id of ["heading", "item", "totals", "pickup", "own-terms"]) showPart(id, page);
    if (!hasChanged("email")) showPart("buyer", page);
    if (!hasChanged("country")) showPart("address", page);
    if (!hasChanged("email")) field("email")?.setAttribute("value", served.get("email") ?? "");
    /** @type {HTMLInputElement} */ (field("key")).value = served.get("key") ?? "";

    // The way to pay is never replaced, and Stripe has controls of its own there.
    /** @type {NodeListOf<HTMLInputElement>} */
    const inputs = form().querySelectorAll(":is(select, input):not([type=hidden], #payment *, #wallets *)");
    for (const input of inputs) {
      const { name } = input;
      const isDecided = !typed.has(name) || (!hasChanged(name) && (input.matches("select") || decided.includes(name)));
      const value = (isDecided ? served : typed).get(name) ?? "";
      if (input.type === "checkbox") input.checked = value === input.value;
      else if (input.value !== value) input.value = value;
      if (value !== typed.get(name) || input.matches("[aria-invalid]"))
        input.closest(".known")?.setAttribute("open", "");
    }
    const code = field("discount_code");
    if (code?.value || (wasCodeOpen && !typed.get("discount_code"))) code?.closest("details")?.setAttribute("open", "");
    restoreCaret();

    // The second half of a double tap would land on these, and ask for another code or another address.
    for (const button of !hadQuestion && field("email_code") ? part("buyer").querySelectorAll("button") : []) {
      button.setAttribute("aria-disabled", "true");
      setTimeout(() => button.removeAttribute("aria-disabled"), DOUBLE_TAP_MS);
    }
    if (isNewlyExpired) showExpiry(page);
    watchPayButton();
    document.dispatchEvent(new Event("checkout-shown"));
  };

  /** Exchanges the payment for the button that reserves again. @param {Document} page */
  const showExpiry = (page) => {
    document.title = page.title;
    for (const id of ["enter", "hold"]) part(id).replaceWith(part(id, page));
    for (const gone of document.querySelectorAll("#decline, #wallets, #payment, .cancel-order")) gone.remove();
    part("announcements").textContent = part("heading").textContent;
  };

  /**
   * Posts the form with more fields. Returns the checkout that the server answers with, or the URL to go on at.
   * Throws an error with a message for the buyer if there is neither.
   * @param {string} action The part of the URL after the order's. @param {Fields} more
   * @returns {Promise<{ page?: Document, isAccepted?: boolean, next?: string }>}
   */
  const request = async (action, more) => {
    const body = fieldsOf();
    // Each attempt at a mailed code counts, so half a code is sent only by an action that needs it.
    if (body.has("email_code"))
      body.set("email_code", hasWholeCode() && !("preview" in more) ? mailedCode().email_code : "");
    for (const [name, value] of Object.entries(more)) body.set(name, value);

    const { offline, unconfirmed } = part("cart-news").dataset;
    const failure = action === "/pay" ? unconfirmed : offline;
    const { response, html } = await postWithRetries(orderPath + action, body).catch(() => {
      throw new Error(failure);
    });
    const page = new DOMParser().parseFromString(html, "text/html");
    if (part("totals", page)) return form() ? { page, isAccepted: response.ok } : { next: orderPath };

    // The order has no checkout any more, as when it was paid or its drop has ended.
    if (!response.ok && !part("order", page)) throw new Error(page.querySelector("main p")?.textContent ?? failure);
    return { next: response.headers.get("location") ?? orderPath };
  };

  /** @template T @param {() => Promise<T>} task */
  const enqueue = (task) => {
    const result = queue.then(task);
    queue = result.catch(() => {});
    return result;
  };

  /** Has the server save the form and act on it. Returns whether the checkout stays and has nothing to correct. */
  const send = (/** @type {string} */ action, /** @type {Fields} */ more = {}) =>
    enqueue(async () => {
      if (!form() || isLeaving) return false;
      const before = fieldsOf();
      const decided = ["discount_code", ...Object.keys(more), ...(hasWholeCode() ? ["email_code"] : [])];
      const result = await request(action, more);
      // The response has replaced the draft by what the server knows.
      const hasTypedOn = Boolean(form()) && String(fieldsOf()) !== String(before);
      if (result.page) show(result.page, before, decided);
      if (hasTypedOn && (action !== "/pay" || result.page)) saveDraft();
      if (result.next) leave(result.next);
      return Boolean(result.isAccepted) && !isLeaving;
    });

  /** The checkout as it would be with these fields. Nothing is saved. @param {Fields} fields */
  const preview = async (fields) => {
    const result = await request("/address", { ...fields, preview: "" });
    if (result.next) leave(result.next);
    return result.page;
  };

  /** Shows that a line was added elsewhere, as by the waitlist, that the hold has ended, or that the cart has left. */
  const followOrder = () =>
    enqueue(async () => {
      if (isLeaving) return;
      if (!form()) return leave(orderPath);
      const before = fieldsOf();
      const page = await preview({});
      if (!page) return;
      // An outage extends the hold.
      const timeLeft = page.querySelector("#hold .dock-label");
      if (timeLeft && !isExpired()) document.querySelector("#hold .dock-label")?.replaceWith(timeLeft.cloneNode(true));
      if (shownBy(page).cart !== shownBy().cart || isExpired(page) !== isExpired()) show(page, before, []);
    });

  /** @param {Error} error */
  const tellError = (error) => tell(error.message);

  /** Leads to what keeps the order from being paid. */
  const focusProblem = () => {
    if (!form() || isLeaving) return;
    /** @type {HTMLElement | null} */
    const problem = form().querySelector("[aria-invalid], [name=email_code], #own-terms .notice");
    const hasNotice = part("item").querySelector(":scope > [role=alert]");
    const isOfCode = problem === field("discount_code");
    (problem && (isOfCode || !hasNotice) ? problem : part("item")).focus();
  };

  /** Leads to what the buyer has to do next: an empty field, the card, or the summary with the pay button. */
  const goOnward = () => {
    /** @type {HTMLElement | null} */
    const missing = form().querySelector("input:invalid, select:invalid");
    const card = part("card-field");
    const next = missing ?? (card && !card.dataset.complete ? card : part("pay"));
    // The page's scroll padding keeps the pay button above the place of this tap.
    next?.scrollIntoView({ block: next === part("pay") ? "end" : "center" });
    missing?.focus({ preventScroll: true });
  };

  /** Carries out one press at a time. @param {HTMLElement | null} button @param {() => Promise<unknown>} action */
  const press = async (button, action) => {
    if (isPressed) return;
    isPressed = true;
    button?.setAttribute("aria-busy", "true");
    await action().catch(tellError);
    // New totals may have brought another pay button meanwhile.
    for (const busy of [button, part("pay")]) busy?.removeAttribute("aria-busy");
    isPressed = false;
  };

  const hasWholeCode = () => /^\s*\d{3}\s?\d{3}\s*$/.test(field("email_code")?.value ?? "");

  /** @returns {Fields} */
  const mailedCode = () => (field("email_code") ? { email_code: field("email_code")?.value ?? "" } : {});

  /** Saves the form, and returns whether it can be paid at the total of these fields. @param {Fields} fields */
  const check = async (fields) => {
    const isReady = await send("/address", { ...mailedCode(), ...fields, check: "" });
    const canPay = isReady && !field("email_code");
    if (!canPay) focusProblem();
    return canPay;
  };

  /** Only a payment that has not begun leaves the checkout in place. @param {Fields} fields */
  const pay = async (fields) => {
    document.dispatchEvent(new Event("checkout-paying"));
    await send("/pay", { ...mailedCode(), ...fields });
    if (isLeaving) return;
    document.dispatchEvent(new Event("checkout-refused"));
    focusProblem();
  };

  /** Pays the total of these fields. `pay.js` replaces it if the page has Stripe's field. */
  const hooks = { pay };

  /** @param {HTMLButtonElement} button */
  const pressOther = async (button) => {
    const action = (button.getAttribute("formaction") ?? `${orderPath}/address`).slice(orderPath.length);
    const isAboutBuyer = Boolean(button.closest("#buyer"));
    const fields = { ...(isAboutBuyer && button.name !== "sign_in" && mailedCode()) };
    if (button.name) fields[button.name] = button.value;

    const isAccepted = await send(action, fields);
    if (!form() || isLeaving) return;
    if (isAboutBuyer) (field("email_code") ?? field("email"))?.focus();
    else if (!isAccepted) focusProblem();
    else ((button.id && button.id !== "apply" && part(button.id)) || part("item")).focus();
  };

  // Before the listener of shop.js, which ignores a second submission.
  document.addEventListener(
    "submit",
    (event) => {
      // A new order needs a new page.
      if (event.target !== form() || isExpired()) return;
      event.preventDefault();
      const button = /** @type {HTMLButtonElement} */ (event.submitter ?? part("enter"));
      const pays = button === part("pay") || (button === part("enter") && part("pay"));
      if (!pays) return press(button, () => pressOther(button));

      if (Date.now() - surprisedAt < READING_MS) return part("item").focus();
      // A request that is under way may change the total, and the buyer has agreed to this one.
      const shown = shownBy();
      press(part("pay"), () => hooks.pay(shown));
    },
    true,
  );

  document.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.isComposing || event.target !== field("discount_code")) return;
    event.preventDefault();
    part("apply").click();
  });

  document.addEventListener("change", ({ target }) => {
    if (!(target instanceof Element) || !target.closest("#checkout")) return;
    // These can change the fields, the shipping cost and the tax.
    const isPlace = target.matches("[name=country], [data-decides-country]");
    if (isPlace || (target.matches("[name=region]") && field("by_region"))) {
      send("/address", { update: "" }).catch(tellError);
    }
  });

  // Asks for the mailed code as soon as the address is typed, so that it arrives while the buyer fills in the rest.
  document.addEventListener("focusout", ({ target, relatedTarget }) => {
    if (!(target instanceof HTMLInputElement) || !target.matches("#buyer [type=email]:valid") || isPressed) return;
    // She has left for a button or another app, and not for the next field.
    if (!(relatedTarget instanceof HTMLInputElement || relatedTarget instanceof HTMLSelectElement)) return;
    if (target.value === target.defaultValue) return;

    const announce = () => part("announcements").replaceChildren(part("buyer")?.querySelector("p")?.textContent ?? "");
    send("/address", { update: "" }).then(announce, tellError);
  });

  document.addEventListener("input", ({ target }) => {
    if (!(target instanceof Element) || !target.closest("#checkout")) return;
    saveDraft();

    // A complete code is checked at once, since the account may know the address. In a complete form, the pay button sends it.
    if (target !== field("email_code") || !hasWholeCode() || form().checkValidity()) return;
    press(null, async () => {
      if (await send("/address", { ...mailedCode(), update: "" })) goOnward();
    });
  });

  document.addEventListener("click", ({ target }) => {
    if (target === part("onward")) goOnward();
  });

  // If this fails, the server shows the change at the next press instead of charging.
  document.addEventListener("checkout-changed", () => followOrder().catch(() => {}), true);

  // A phone's keyboard moves the visible part of the page away from the edge that the timer sticks to.
  const keepTimerInView = () => {
    const covered = visualViewport?.scale === 1 ? innerHeight - visualViewport.offsetTop - visualViewport.height : 0;
    document.documentElement.style.setProperty("--keyboard-height", `${Math.max(0, covered)}px`);
  };
  for (const type of ["scroll", "resize"]) visualViewport?.addEventListener(type, keepTimerInView);

  // A page from the back/forward cache may lack later corrections, and its order may be paid.
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) location.reload();
  });
  document.addEventListener("htmx:after:swap", watchPayButton);
  watchPayButton();

  const isBusy = () => isPressed;
  return { orderPath, form, field, shownBy, preview, followOrder, press, isBusy, check, pay, hooks };
})();
