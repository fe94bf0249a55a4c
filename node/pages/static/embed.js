// Sells a drop on a page of its creator, where this script stands:
//
//   <script async src="https://shop.example/embed.js" data-drop="drp_…"></script>
//
// Visitors sign in and pay in a window of the shop. There they allow this page a key, which can place orders of the
// creator's drops and do nothing else.
(() => {
  "use strict";
  // How many digits a currency has behind the point, if not two (ISO 4217). Some browsers have other ideas.
  const DIGITS = {
    0: "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF",
    3: "BHD IQD JOD KWD LYD OMR TND",
    4: "CLF UYW",
  };
  // After each of them, the drop is read again. `open`: the stream may have missed some.
  const EVENTS = [
    ...["open", "stock", "drop.live", "drop.sold_out", "drop.restocked", "drop.paused", "drop.edited", "drop.ended", "drop.cancelled"],
    ...["draw.closed", "draw.drawn", "draw.failed"],
  ];
  // Why orders are refused, if the visitor can do something about it in the shop. The limit may be that of another buyer,
  // who has used this browser before.
  const SOLVABLE = ["access_needed", "draw_only", "email_not_verified", "limit_reached", "mailbox_limit_reached"];

  const script = document.currentScript;
  const { origin: shop } = new URL(script.src);
  const { drop: id } = script.dataset;
  const [api, page] = [`${shop}/v1/drops/${id}`, `${shop}/drops/${id}`];
  // Some pages name a language that does not exist.
  const known = (tag) => { try { return Intl.getCanonicalLocales(tag)[0]; } catch { return undefined; } };
  const language = known(document.documentElement.lang) ?? known(navigator.language) ?? "en";
  // The shop puts the texts here when it sends this file.
  const t = TEXTS(language.split("-")[0]);
  // Where the browser forbids storage, a key lasts as long as the page.
  const keys = (() => { try { return localStorage; } catch { return {}; } })();

  const root = document.createElement("div").attachShadow({ mode: "open" });
  const style = new CSSStyleSheet();
  style.replaceSync(`
    :host { display: block; max-width: 22rem; min-height: 1px; }
    img { display: block; width: 100%; margin-bottom: .75rem; border-radius: .75rem; }
    b { display: block; }
    p { margin: 0; }
    span { margin-inline-end: .75em; }
    select, button { box-sizing: border-box; display: block; width: 100%; min-height: 2.75rem; margin-top: .75rem; padding: .3rem 1.2rem; border: 2px solid; border-radius: 1.5rem; background: none; color: inherit; font: inherit; }
    option { background: Canvas; color: CanvasText; }
    button { font-weight: 600; cursor: pointer; }
    button:disabled { opacity: .6; cursor: default; }
    [hidden] { display: none; }`);
  root.adoptedStyleSheets = [style];
  const parts = ["img", "b", "span", "span", "select", "button", "p"].map((tag) => document.createElement(tag));
  const [picture, name, price, stock, sizes, button, note] = parts;
  picture.alt = "";
  name.dir = "auto";
  sizes.setAttribute("aria-label", t("embed-size"));
  note.setAttribute("role", "status");
  script.after(root.host);

  // The drop as it was read last, how far the shop's clock is ahead of the page's, and when the drop has changed, by it.
  let [drop, ahead, changed] = [null, -Infinity, -Infinity];
  // The page's time from which on it may be read again.
  let next = 0;
  const now = () => performance.now() + ahead;

  const money = ({ amount, currency }) => {
    const digits = Number(Object.keys(DIGITS).find((count) => DIGITS[count].includes(currency)) ?? 2);
    const minimumFractionDigits = amount % 10 ** digits ? digits : 0;
    const format = { style: "currency", currency, minimumFractionDigits, maximumFractionDigits: digits };
    return (amount / 10 ** digits).toLocaleString(language, format);
  };

  const opening = (at) => {
    const left = Math.max(0, at - now());
    if (left < 86_400_000) return t("embed-opens-in", new Date(left).toISOString().slice(11, 19).replace(/^00:/, ""));
    const format = { weekday: "short", day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" };
    return t("embed-opens", new Date(at).toLocaleString(language, format));
  };

  const sells = () => drop.status === "live" && !["open", "closed"].includes(drop.draw?.status);

  const show = () => {
    const { product, items, status } = drop;
    const source = product.pictures ? `${shop}/pictures/${product.pictures[0]}/960` : product.image_url;
    picture.hidden = !source;
    if (source && picture.getAttribute("src") !== source) picture.src = source;
    name.textContent = product.name;
    price.textContent = money(product.price);
    stock.textContent = sells() ? t("embed-left", items.reduce((sum, { available }) => sum + available, 0).toLocaleString(language)) : "";
    if (sizes.length !== items.length || items.some(({ sku }, index) => sizes[index].value !== sku)) {
      sizes.replaceChildren(...items.map(({ sku }) => new Option(sku, sku)));
      sizes.selectedIndex = Math.max(0, items.findIndex(({ available }) => available));
    }
    items.forEach(({ available }, index) => { sizes[index].disabled = !available; });
    sizes.hidden = !sells() || items.length < 2;
    const closed = { paused: "embed-paused", ended: "embed-ended", cancelled: "embed-ended" }[status];
    button.disabled = Boolean(closed);
    if (closed) button.textContent = t(closed);
    else if (status === "upcoming") button.textContent = opening(Date.parse(drop.starts_at));
    else if (status === "sold_out") button.textContent = t("embed-sold-out");
    else button.textContent = sells() ? t("embed-reserve") : t("embed-draw");
    if (!root.firstChild) root.append(...parts);
  };

  const read = async () => {
    if (performance.now() < next) return;
    next = Infinity;
    try {
      // From the browser's cache it would have an old time.
      const answer = await fetch(api, { cache: "no-store" });
      if (!answer.ok) throw new Error(answer.statusText);
      drop = await answer.json();
    } catch {
      next = performance.now() + 10_000;
      return;
    }
    next = 0;
    ahead = Math.max(ahead, Date.parse(drop.server_time) - performance.now());
    show();
  };

  setInterval(() => {
    const waits = drop?.status === "upcoming";
    // Caches may answer with what was true a moment before the change.
    const isOld = !drop || Date.parse(drop.server_time) < changed || (waits && Date.parse(drop.starts_at) <= now());
    if (isOld) read();
    else if (waits) show();
  }, 1_000);

  // Followed only in sight, since browsers open few connections to a server.
  let stream;
  new IntersectionObserver((entries) => {
    stream?.close();
    if (!entries.at(-1).isIntersecting) return;
    stream = new EventSource(`${api}/events`);
    for (const event of EVENTS) {
      stream.addEventListener(event, () => {
        changed = now();
        if (!drop) read();
      });
    }
  }).observe(root.host);

  // The shop's window, the idempotency key of the press that has opened it, and whether its order is being placed.
  let [opened, press, isOrdering] = [null, "", false];
  const keyName = () => `livedrop:${shop}:${drop.creator_id}`;
  // Names the drop and this page to the shop.
  const site = new URLSearchParams({ drop: id, origin: location.origin });

  const order = async () => {
    // The page may be in another language than the browser, and shows why an order is refused.
    const headers = { authorization: `Bearer ${keys[keyName()]}`, "accept-language": language, "content-type": "application/json", "idempotency-key": press };
    const body = JSON.stringify({ drop_id: id, sku: sizes.value, quantity: 1 });
    const answer = await fetch(`${shop}/v1/orders`, { method: "POST", headers, body });
    return { status: answer.status, said: await answer.json() };
  };

  const buy = async () => {
    const go = (address) => opened.location.replace(address);
    const connect = () => go(`${shop}/connect?${site}`);
    if (!keys[keyName()]) {
      connect();
      return;
    }
    isOrdering = true;
    const { status, said } = await order().catch(() => ({ said: {} }));
    isOrdering = false;
    if (status === 201) {
      // If the key is that of another buyer, this asks the visitor for a new one.
      const checkout = `${shop}/orders/${said.id}?${site}`;
      note.replaceChildren(Object.assign(document.createElement("a"), { href: checkout, target: "_blank", textContent: t("embed-pay") }));
      go(checkout);
    } else if (status === 401 || said.code === "missing_right") {
      delete keys[keyName()];
      connect();
    } else if (status === 409 && !SOLVABLE.includes(said.code)) {
      opened.close();
      note.textContent = said.detail;
    } else {
      if (said.code?.endsWith("limit_reached")) note.textContent = said.detail;
      // The shop's own page knows whether there is an order.
      go(page);
    }
  };

  button.addEventListener("click", () => {
    if (isOrdering) return;
    note.textContent = "";
    // Browsers open a window only while a button is pressed.
    opened = open(sells() ? "" : page, "_blank", sells() ? "popup,width=480,height=800" : "");
    if (!opened) location.assign(page);
    else if (sells()) {
      // Absent on pages without https, which get no key.
      press = crypto.randomUUID?.();
      buy();
    }
  });

  addEventListener("message", ({ origin, source, data }) => {
    if (origin !== shop || source !== opened || !data?.livedrop) return;
    keys[keyName()] = data.livedrop;
    buy();
  });
})();
