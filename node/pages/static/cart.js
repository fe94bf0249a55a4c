// The items and the cart bar of a drop. Both work without this script, by loading the page after each press.
(() => {
  /** @typedef {{ fingerprint: string, groups: [state: string, text: string, items: number[]][] }} Update */
  /** @typedef {{ item?: string, step?: string, isOnItem: boolean, fields: URLSearchParams }} Press */

  /** @type {(selector: string) => HTMLElement | null} */
  const find = (selector) => document.querySelector(selector);
  /** @type {(selector: string) => HTMLElement[]} */
  const all = (selector) => [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector))];
  const bar = () => /** @type {HTMLElement} */ (find("#cart"));
  const form = () => /** @type {HTMLFormElement} */ (find("#picks"));
  const parse = (html = "") => new DOMParser().parseFromString(html, "text/html");
  const url = new URL(bar().dataset.url ?? "", location.href).href;
  const pageUrl = location.pathname.endsWith("/cart") ? url.slice(0, -"/cart".length) : location.pathname;
  const shown = /** @type {HTMLInputElement | null} */ (find("#picks [name=shown]"))?.value;
  const headers = { "HX-Request": "true" };

  // Availability

  /** @type {Map<string, { state: string, text: string }>} */
  const latest = new Map();
  let fingerprint = find("#items")?.dataset.fingerprint;
  // The prices that the visitor can see. A new bar has those of the moment, which the grid may not show yet.
  const pricesIn = (/** @type {Document} */ page) => page.querySelector("#picks [name=prices]")?.getAttribute("value");
  let prices = pricesIn(document);
  const notePrices = () => {
    for (const field of all("[name=prices]")) field.setAttribute("value", prices ?? "");
  };
  const isCurrent = () => [undefined, fingerprint].includes(find("#items")?.dataset.fingerprint);

  // An update can hide the pressed button before the response comes, and the browser then forgets that it had the focus.
  /** @type {Element | null} */
  let hiddenFocus = null;
  const focusedElement = () => (document.activeElement === document.body && hiddenFocus) || document.activeElement;
  document.addEventListener("focusin", () => {
    hiddenFocus = null;
  });

  const showAvailability = () => {
    for (const item of all("#items [data-item]")) {
      const { state, text } = latest.get(item.dataset.item ?? "") ?? {};
      const words = item.querySelector(".avail");
      if (!state || !words || (item.dataset.state === state && words.textContent === text)) continue;
      if (item.matches(".busy:focus-within")) hiddenFocus = document.activeElement;
      item.dataset.state = state;
      if (state === "free") find(`#late[data-index="${item.dataset.item}"]`)?.remove();
      words.textContent = text ?? "";
    }
  };

  /** Replaces the items by those of the present page, unless a cache has answered with others than the `wanted` ones. */
  const loadItems = async (wanted = "") => {
    const address = url.slice(0, -"/cart".length) + (shown ? `?${new URLSearchParams({ sku: shown })}` : "");
    const response = await fetch(address, { cache: "no-store" }).catch(() => null);
    const page = parse(await response?.text().catch(() => ""));
    const [former, items] = [find("#items"), page.getElementById("items")];
    if (!items || (wanted && items.dataset.fingerprint !== wanted)) return;
    if (items.className !== former?.className) return location.assign(pageUrl);
    document.dispatchEvent(new CustomEvent("items-loaded", { detail: items }));
    former.replaceWith(items);
    prices = pricesIn(page);
    notePrices();
    find(".price")?.replaceChildren(page.querySelector(".price")?.textContent ?? "");
  };

  // Items were added or edited. Pages ask at different moments, and again while a cache has the former page.
  let isReloading = false;
  const reloadItems = async () => {
    if (isReloading) return;
    isReloading = true;
    for (let spread = 2_000; !isCurrent(); spread = Math.min(2 * spread, 60_000)) {
      await new Promise((resolve) => setTimeout(resolve, Math.random() * spread));
      await loadItems(fingerprint);
    }
    isReloading = false;
    showAvailability();
  };

  document.addEventListener(
    "items",
    (event) => {
      const update = /** @type {Update} */ (JSON.parse(/** @type {CustomEvent} */ (event).detail.data));
      fingerprint = update.fingerprint;
      for (const [state, text, items] of update.groups) {
        for (const item of items) latest.set(String(item), { state, text });
      }
      if (isCurrent()) showAvailability();
      else reloadItems();
    },
    true,
  );

  // `drop.js` has learnt of the opening without live updates.
  document.addEventListener("opened", () => loadItems().then(() => find(OWN_ITEMS) && refreshInView()));

  // The bar

  const OWNERS = "[data-item], [data-line], [data-pick]";
  const OWN_ITEMS = "#cart .held, #pick-count";
  const itemOf = (/** @type {HTMLElement | null | undefined} */ owner) =>
    owner?.dataset.item ?? owner?.dataset.line ?? owner?.dataset.pick;
  const isVisible = (/** @type {Element | null} */ element) =>
    element instanceof HTMLElement && !!element.offsetParent && getComputedStyle(element).visibility === "visible";

  /** The field that tells the server which picks this page shows. */
  const shownPicks = () => find("#picks [name=picks_shown]")?.getAttribute("value") ?? undefined;

  // A result that the waiting room pushes during a request may be newer than the response.
  let isResultNewer = false;
  const noteResult = () => {
    isResultNewer = true;
  };
  document.addEventListener("result", noteResult, true);

  /** Takes over the statement from a response. With `keepsGrid`, the page scrolls so that the grid stays in place. */
  const showStatement = (/** @type {Document} */ response, keepsGrid = false) => {
    const gridTop = () => find("#items")?.getBoundingClientRect().top ?? 0;
    const before = gridTop();
    const scrolled = find("#cart-picks ol")?.scrollLeft ?? 0;

    find("#cart-picks")?.remove();
    find("#verdict")?.after(...response.querySelectorAll("#cart-picks"));
    find("#cart-picks ol")?.scrollTo(scrolled, 0);
    if (!isResultNewer) {
      find("#statement")?.classList.remove("arriving");
      for (const part of response.querySelectorAll("#verdict, #room")) find(`#${part.id}`)?.replaceWith(part);
    }

    // A single item has its button in the dock, and the result of joining is at the top of the page.
    if (keepsGrid && find(".only") && find("#cart-picks")) scrollTo(0, 0);
    else if (keepsGrid) scrollBy(0, gridTop() - before);
    document.dispatchEvent(new Event("htmx:after:swap"));
  };

  /** Whether the visitor has given no email address yet. */
  const isStranger = () => Boolean(find("#picks[data-anonymous]"));

  /** Whether the bar asks for an email address or its code. */
  const isAsking = () => Boolean(find("#cart .question:not([hidden])"));

  /** Whether a stranger has made a first pick. Their page and its stream are still everybody's, so they need their own. */
  const needsOwnPage = () => Boolean(find("#pick-count")) && !find("#room");

  /** `pressedItem` gets the focus if that was in a field which is gone, as after a stranger's first press. */
  const showBar = (/** @type {HTMLElement} */ next, pressedItem = "") => {
    const wasStranger = isStranger();
    const focused = focusedElement();
    hiddenFocus = null;
    const owner = /** @type {HTMLElement | null} */ (focused?.closest(OWNERS) ?? null);
    const list = focused?.closest("#cart details, #cart-picks")?.id;
    for (const { id } of all("#cart details[open]")) next.querySelector(`#${id}`)?.setAttribute("open", "");
    const scrolled = find("#cart [open] ul")?.scrollTop ?? 0;
    bar().replaceChildren(...next.children);
    find("#cart [open] ul")?.scrollTo(0, scrolled);
    notePrices();
    for (const controls of all("#items .mine")) controls.remove();
    for (const row of [...all("#cart [data-line]"), ...next.ownerDocument.querySelectorAll("li")]) {
      const controls = row.querySelector(".mine")?.cloneNode(true);
      if (controls) find(`.pick[data-item="${itemOf(row)}"]:not(:has(.mine))`)?.append(controls);
    }
    showStatement(next.ownerDocument, pressedItem !== "" && list !== "cart-picks");

    // After a sign-in, the rest of the page still shows the guest.
    const hasSignedIn = wasStranger && !isStranger() && Boolean(find("#pick-count"));
    if ((needsOwnPage() || hasSignedIn) && !isAsking()) return location.assign(url);
    const asked = find("#cart [autofocus]");
    if (asked) return asked.focus();
    if (focused === document.body || isVisible(focused)) return;
    // What had the focus has been replaced or hidden.
    const item = itemOf(owner) ?? pressedItem;
    const rows = list ? `#${list} :is([data-line="${item}"], [data-pick="${item}"])` : `[data-item="${item}"]`;
    const buttons = all(`${rows} button:enabled`).filter(isVisible);
    const successor = buttons.find((button) => button.className === focused?.className) ?? buttons.at(-1);
    (successor ?? find(`#${list} :is(summary, .unchoose)`) ?? find("#cart summary"))?.focus({ preventScroll: true });
  };

  /** Tells screen readers what the bar has now. A notice announces itself. */
  const announce = () => {
    if (find("#cart .notice")) return;
    const words = all("#cart summary b, #pick-count").map((part) => part.textContent);
    find("#announcements")?.replaceChildren(words.join(". ") || (bar().dataset.empty ?? ""));
  };

  const showNotice = (text = "") => {
    find("#cart .notice")?.remove();
    form().prepend(
      Object.assign(document.createElement("p"), { className: "notice", role: "alert", textContent: text }),
    );
  };

  const heldNow = () =>
    all("#cart [data-line], [data-pick], .held > a").reduce((text, one) => text + one.textContent, "");

  const refresh = async () => {
    const query = new URLSearchParams();
    const order = find("#cart [data-order]")?.dataset.order;
    if (order) query.set("order", order);
    if (shown) query.set("shown", shown);
    const response = await fetch(`${url}?${query}`, { headers, cache: "no-store" });
    const next = parse(await response.text()).getElementById("cart");
    // What is being typed or read stays, unless there is a cart to show or it has gone.
    if (!next || (!find(OWN_ITEMS) && !next.querySelector(OWN_ITEMS))) return;
    if (isAsking() && Boolean(find("#cart .held")) === Boolean(next.querySelector(".held"))) return;
    const [before, notice] = [heldNow(), find("#cart .notice")];
    showBar(next);
    if (notice && heldNow() === before) form().prepend(notice);
  };

  // One request at a time: two first presses would place two orders.
  let queue = Promise.resolve();
  let waiting = 0;
  const root = document.documentElement;
  const enqueue = (/** @type {() => Promise<void>} */ task) => {
    // Timers outlive a page that `retry.js` has replaced.
    if (!root.isConnected) return;
    waiting += 1;
    bar().ariaBusy = "true";
    const start = () => {
      isResultNewer = false;
      return task();
    };
    queue = queue.then(start).catch(() => {});
    queue.then(() => {
      waiting -= 1;
      if (!waiting) bar().ariaBusy = null;
    });
  };

  const tabs = new BroadcastChannel(url);
  tabs.onmessage = () => enqueue(refresh);
  document.addEventListener("standing-changed", () => enqueue(refresh));
  const refreshInView = () => !document.hidden && !waiting && enqueue(refresh);
  document.addEventListener("visibilitychange", () => find(OWN_ITEMS) && refreshInView());
  document.addEventListener("reconnected", () => find(OWN_ITEMS) && refreshInView());
  addEventListener("pageshow", ({ persisted }) => persisted && refreshInView());
  const ahead = Number(root.dataset.now) - Date.now();
  setInterval(() => {
    const hasExpired = Date.parse(find("#cart .held")?.dataset.expires ?? "") < Date.now() + ahead;
    // The request for a winner's cart has failed, as when the node has stopped.
    const lacksCart = find("#room .turn") && !find("#cart .held");
    if (hasExpired || lacksCart) refreshInView();
  }, 3_000);

  // A phone may load the page again while a stranger fetches the mailed code, so the tab keeps the bar that asks for it.
  const CODE_STEP = `code-step:${url}:${shown ?? ""}`;
  const CODE_STEP_MS = 600_000;
  const saveCodeStep = async () => {
    if (!isStranger() || !find("#cart [name=email_code]")) return sessionStorage.removeItem(CODE_STEP);
    sessionStorage.setItem(CODE_STEP, JSON.stringify({ html: bar().outerHTML, until: Date.now() + CODE_STEP_MS }));
  };
  const restoreCodeStep = async () => {
    const { html, until } = JSON.parse(sessionStorage.getItem(CODE_STEP) ?? "{}");
    const saved = Date.now() < until && parse(html).getElementById("cart");
    if (!saved || !isStranger() || find("[name=email_code]")) return sessionStorage.removeItem(CODE_STEP);

    bar().replaceChildren(...saved.children);
    notePrices();
    find("#cart [autofocus]")?.focus();
  };
  // A browser may refuse the storage.
  restoreCodeStep().catch(() => {});

  const DOUBLE_TAP_MS = 600;
  /** Keeps the second half of a double tap from the buttons that have just appeared. `disabled` would lose the focus. */
  const pauseButtons = (item = "") => {
    for (const button of all(`[data-item="${item}"] :is(.mine button, .wait), #cart-picks .unchoose`)) {
      button.setAttribute("aria-disabled", "true");
      setTimeout(() => button.removeAttribute("aria-disabled"), DOUBLE_TAP_MS);
    }
  };

  const GAP_ABOVE_DOCK = 8;
  /** Scrolls the buttons of a pressed item out from under the dock, which has just grown by the result. */
  const uncover = (item = "") => {
    const dock = find(".dock");
    const row = find(`#items [data-item="${item}"]`);
    if (!dock || !row || dock.contains(row) || getComputedStyle(dock).position !== "fixed") return;

    const { top, bottom } = row.getBoundingClientRect();
    const covered = bottom - dock.getBoundingClientRect().top;
    // A visitor who has scrolled away meanwhile stays where they are.
    if (covered <= 0 || top > innerHeight) return;

    // The end of the page needs room for the larger dock, which `drop.js` measures only later.
    root.style.setProperty("--dock", `${dock.offsetHeight}px`);
    scrollBy(0, covered + GAP_ABOVE_DOCK);
  };

  // An update that has come during a click may be newer than the response.
  let latestAtClick = new Map(latest);
  document.addEventListener("late", (event) => {
    const notice = /** @type {HTMLElement} */ (parse(/** @type {CustomEvent} */ (event).detail).getElementById("late"));
    const { index = "", state = "", text = "" } = notice.dataset;
    const hadFocus = focusedElement()?.matches(".add");
    for (const former of all(".dock .notice")) former.remove();
    find(".dock")?.prepend(notice);

    if (latest.get(index) === latestAtClick.get(index)) latest.set(index, { state, text });
    if (isCurrent()) showAvailability();
    pauseButtons(index);
    if (hadFocus) find(`[data-item="${index}"] .wait`)?.focus({ preventScroll: true });
    uncover(index);
    // `shop.js` would ignore the click for another item.
    delete form().dataset.sent;
  });

  // All clicks of a stranger have one key, so they fill one cart even if the response with the cookie is lost.
  const strangerKey = randomKey();

  const send = async (/** @type {Press} */ { item, step, isOnItem, fields }) => {
    // Earlier presses may have changed the line or the picks since this one was made.
    const isPickEdit = ["choose", "unchoose", "prefer", "pick_quantity", "up_to"].some((name) => fields.has(name));
    const line = `#cart [data-line="${item}"]`;
    if (!isPickEdit && (step ? !find(line) : find(line))) return;
    const order = fields.get("line")?.split(":")[0];
    const button = /** @type {HTMLButtonElement | null} */ (step ? find(`${line} ${step}[value^="${order}:"]`) : null);
    // A press for one less must not turn into a removal, which nobody has confirmed.
    if (button?.dataset.confirm && button.value !== fields.get("line")) return;
    if (button) fields.set("line", button.value);
    const picks = shownPicks();
    if (picks !== undefined) fields.set("picks_shown", picks);
    if (!fields.get("key")) fields.set("key", strangerKey);
    try {
      const { response, html } = await postWithRetries(url, fields, headers);
      if (reportIfLate(html)) return;
      const next = parse(html).getElementById("cart");
      if (!next && !response.ok) throw new Error(response.statusText);
      if (!next) return location.assign(response.headers.get("location") ?? response.url);
      const present = next.querySelector("[name=prices]")?.getAttribute("value");
      // A refusal may be about a new price, which the next press must show and state, also without live updates.
      const isStale = response.status === 409 && present !== prices;
      showBar(next, item);
      if (!step) pauseButtons(item);
      if (isOnItem) uncover(item);
      saveCodeStep().catch(() => {});
      if (isStale) await loadItems();
      announce();
      if (shownPicks() !== picks && (picks || shownPicks())) document.dispatchEvent(new Event("picks-edited"));
      tabs.postMessage("changed");
    } catch {
      showNotice(bar().dataset.failed);
      if (isOnItem) uncover(item);
      await refresh();
    }
  };

  // The item that a stranger has pressed before typing their address.
  /** @type {HTMLElement | null} */
  let pressed = null;
  document.addEventListener("click", (event) => {
    const button = event.target instanceof Element ? event.target.closest(".pick > button") : null;
    if (!(button instanceof HTMLElement)) return;

    const question = find("#ask-email");
    const field = question?.querySelector("input");
    // A hold and a place on the waitlist come before the address, unless the server asks for it.
    if (button.matches(".add, .wait")) {
      field?.removeAttribute("required");
    } else if (question && field && (question.hidden || !field.value)) {
      event.preventDefault();
      const src = button.closest(".tile")?.querySelector("img")?.src;
      question.querySelector("img")?.remove();
      if (src) question.querySelector("h2")?.prepend(Object.assign(new Image(), { src, alt: "", className: "thumb" }));
      question.hidden = false;
      field.required = true;
      field.focus();
    }
    pressed = event.defaultPrevented || !form().checkValidity() ? button : null;
  });

  const dismissQuestion = (/** @type {Event} */ event) => {
    const question = event.target instanceof Element ? event.target.closest("#ask-email") : null;
    if (!(question instanceof HTMLElement)) return;

    event.preventDefault();
    question.hidden = true;
    question.querySelector("input")?.removeAttribute("required");
    pressed?.focus({ preventScroll: true });
    pressed = null;
    if (needsOwnPage()) location.assign(url);
  };
  document.addEventListener("keydown", (event) => {
    if (event.key === "Escape") dismissQuestion(event);
  });
  document.addEventListener("click", (event) => {
    if (event.target instanceof Element && event.target.closest(".dismiss")) dismissQuestion(event);
  });

  const submit = (/** @type {SubmitEvent} */ event) => {
    const source = /** @type {HTMLFormElement} */ (event.target);
    const button = /** @type {HTMLButtonElement | null} */ (event.submitter);
    // The question hides the dock around the button, so only the button's own style says whether it is still offered.
    const isOffered = pressed?.isConnected && getComputedStyle(pressed).display !== "none";
    if (pressed && isOffered && source === form() && !button?.name) {
      event.preventDefault();
      const chosen = pressed;
      setTimeout(() => chosen.click());
      return;
    }
    if (source === form()) find("#late")?.remove();
    latestAtClick = new Map(latest);

    const action = button?.hasAttribute("formaction") ? button.formAction : source.action;
    // While an access code is asked for, a press changes more than the bar.
    if (action.split("#")[0] !== url || find("#field-code")) return;
    event.preventDefault();
    const fields = new URLSearchParams();
    for (const [name, value] of new FormData(source)) fields.append(name, String(value));
    if (button?.name) fields.set(button.name, button.value);
    const owner = /** @type {HTMLElement | null | undefined} */ (button?.closest(OWNERS));
    const step = [".less", ".plus"].find((selector) => button?.matches(selector));
    const isOnItem = Boolean(owner?.matches("[data-item]"));
    owner?.classList.add("busy");
    enqueue(async () => {
      const item = itemOf(owner);
      await send({ item, step, isOnItem, fields }).finally(() => owner?.classList.remove("busy"));
    });
  };
  // Before `shop.js`, which would ignore the second press within seconds.
  document.addEventListener("submit", submit, true);
})();
