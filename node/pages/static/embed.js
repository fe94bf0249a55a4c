// Sells a drop on its creator's own site, where this script stands:
//
//   <script async src="https://shop.example/embed.js" data-drop="drp_…"></script>
//
// The visitor selects a variant and a quantity, types an email address and presses once. That opens a window of the
// shop, which reserves the units and shows the checkout. This page never learns about the order or the visitor's account.
//
// A drop with a cart, or with details of several items, shows its items instead, each of which opens in the shop.
(() => {
  /**
   * @typedef {{ amount: number, currency: string }} Money
   * @typedef {object} Details
   * @property {string} sku
   * @property {string} name
   * @property {string} [product_id]
   * @property {string} [variant]
   * @property {Money} price
   * @property {string} [picture_id]
   * @property {string | null} [image_url]
   * @property {number} [product_limit]
   * @property {boolean} [waitlisted]
   * @property {boolean} [taken_down]
   * @property {Money} [postage]
   * @property {boolean} [no_shipping]
   * @typedef {object} Drop
   * @property {string} creator_id
   * @property {string} [title]
   * @property {string} [cover_url]
   * @property {boolean} [cart]
   * @property {Details[]} [item_details]
   * @property {{ place: string, slots: { ends_at: string }[] }} [pickup]
   * @property {{ name: string, price: Money, pictures?: string[], image_url: string | null }} product
   * @property {{ sku: string, stock: number, available: number, held: number, sold: number }[]} items
   * @property {boolean} [timed_edition]
   * @property {number} per_customer_limit
   * @property {{ postage: Money, additional_postage?: Money, not_shipped?: boolean, tax_percent?: string }[]} [ships_to]
   * @property {boolean} [tax_added]
   * @property {string} [added_tax_percent]
   * @property {{ status: string }} [draw]
   * @property {{ opens_at: string }} [waiting_room]
   * @property {string} [entrants_first_until]
   * @property {string} [ships_by]
   * @property {string} status
   * @property {boolean} [all_in_carts]
   * @property {string} starts_at
   * @property {string} ends_at
   * @property {string} server_time
   */

  // How many decimal places a currency has, if not two (ISO 4217). Some browsers disagree.
  const DIGITS = Object.entries({
    0: "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF",
    3: "BHD IQD JOD KWD LYD OMR TND",
    4: "CLF UYW",
  });
  // After each of these the drop is read again. `open`: the stream may have missed some.
  const EVENTS = [
    ...["open", "stock", "drop.live", "drop.sold_out", "drop.restocked", "drop.paused", "drop.edited"],
    ...["drop.ended", "drop.cancelled", "draw.closed", "draw.drawn", "draw.failed"],
  ];
  // The most units that the shop accepts for an order.
  const ORDER_MAX = 1_000;
  // The most tiles that are shown. The drop's page has all.
  const TILES_MAX = 12;
  // How often a drop in view is read while another embed has the page's stream, in milliseconds.
  const POLL_INTERVAL = 5_000;
  // How long the drop waits for its creator's look, in milliseconds.
  const LOOK_WAIT = 2_000;
  // The look replaces the tokens of the host. Sizes are in pixels, because sites differ in what a rem is.
  const STYLES = `
    :host {
      --paper: Canvas; --card: Canvas; --ink: CanvasText; --soft: CanvasText; --line: #8886; --dot: CanvasText;
      --accent: CanvasText; --on-accent: Canvas; --accent-ink: CanvasText; --tint: #8882;
      --face: system-ui; --weight: 600; --scale: .7; --track: 0em; --case: none;
      --round: 0px; --round-photo: 0px; --round-button: 0px;
      display: block; max-width: 352px; min-height: 1px;
    }
    :host(.wide) { max-width: 768px; }
    * { box-sizing: border-box; }
    form {
      margin: 0; padding: 16px; overflow: hidden; border: 1px solid var(--line); border-radius: var(--round);
      background: var(--paper); color: var(--ink); font: 16px / 1.45 system-ui, sans-serif;
      letter-spacing: normal; text-align: start; text-transform: none; overflow-wrap: anywhere;
    }
    :focus-visible { outline: 2px solid var(--ink); outline-offset: 2px; }
    img, b, small, label { display: block; }
    form > img { width: calc(100% + 32px); max-height: 440px; margin: -16px -16px 16px; object-fit: contain; }
    .banner { aspect-ratio: 5 / 2; object-fit: cover; object-position: 50% 68%; }
    b {
      font: var(--weight) calc(var(--size) * var(--scale)) / 1.1 var(--face);
      letter-spacing: var(--track); text-transform: var(--case);
    }
    form > b { --size: 36px; }
    small { color: var(--soft); font-size: 14px; }
    p { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 12px; margin: 6px 0 2px; }
    p > :last-child { color: var(--accent-ink); font-weight: 600; font-variant-numeric: tabular-nums; }
    label { margin-top: 12px; font-size: 14px; font-weight: 500; }
    select, input, button {
      display: block; width: 100%; min-height: 48px; margin-top: 4px; padding: 4px 12px;
      border: 1px solid var(--soft); border-radius: min(var(--round), 10px);
      background: var(--card); color: var(--ink); font: 16px system-ui, sans-serif;
    }
    option:disabled { color: GrayText; }
    button {
      min-height: 52px; margin-top: 16px; border-color: var(--accent-ink); border-radius: var(--round-button);
      background: var(--accent); color: var(--on-accent); font-weight: 600; font-variant-numeric: tabular-nums;
      text-transform: var(--case); cursor: pointer;
    }
    button:disabled { border-color: var(--line); background: var(--tint); color: var(--soft); cursor: default; }
    .waitlist { display: block; margin-bottom: -12px; padding: 12px; color: inherit; font-size: 14px; text-align: center; }
    .items {
      display: grid; grid-template-columns: repeat(auto-fill, minmax(min(45%, 160px), 1fr)); gap: 20px 12px;
      margin-top: 16px;
    }
    .item { --size: 21px; min-width: 0; color: inherit; font-size: 15px; text-decoration: none; }
    .item img {
      width: 100%; aspect-ratio: var(--photo-ratio, 1); margin-bottom: 8px; border-radius: var(--round-photo);
      background: var(--tint); object-fit: contain;
    }
    .item small:not(:empty)::before { content: "● " / ""; color: var(--dot); }
    [hidden] { display: none; }`;

  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const shop = new URL(script.src).origin;
  const api = `${shop}/v1/drops/${script.dataset.drop}`;
  const page = `${shop}/drops/${script.dataset.drop}`;

  // Some pages name a language that does not exist.
  const canonical = (/** @type {string} */ tag) => {
    try {
      return Intl.getCanonicalLocales(tag)[0];
    } catch {
      return undefined;
    }
  };
  const language = canonical(document.documentElement.lang) ?? canonical(navigator.language) ?? "en";
  /** @type {(id: string, value?: string) => string} */
  // @ts-expect-error: the shop puts the texts here when it sends this file.
  const t = TEXTS(language.split("-")[0]);

  /**
   * @template {keyof HTMLElementTagNameMap} Tag
   * @param {Tag} tag
   * @param {Record<string, string | boolean>} properties
   * @param {(Node | string)[]} children
   */
  const create = (tag, properties = {}, ...children) => {
    const element = document.createElement(tag);
    Object.assign(element, properties).append(...children);
    return element;
  };

  const picture = create("img", { alt: "" });
  const name = create("b", { dir: "auto" });
  const price = create("span");
  const stock = create("span");
  const shipping = create("small");
  const sizes = create("select", { required: true });
  const sizeField = create("label", {}, t("embed-option"), sizes);
  const waitlist = create("a", { className: "waitlist", href: page, target: "_blank" }, t("embed-waitlist"));
  const quantity = create("input", { type: "number", inputMode: "numeric", min: "1", value: "1", required: true });
  const quantityField = create("label", {}, t("embed-quantity"), quantity);
  const email = create("input", { type: "email", name: "email", autocomplete: "email", required: true });
  const emailField = create("label", {}, t("embed-email"), email);
  const button = create("button");
  const pickup = create("small", { dir: "auto" });
  const shipsBy = create("small");
  const room = create("small");
  const grid = create("div", { className: "items" });
  const terms = [name, create("p", {}, price, stock), shipping, shipsBy, pickup, room];
  const form = create("form", {}, picture, ...terms, grid, sizeField, quantityField, emailField, button, waitlist);

  const root = create("div").attachShadow({ mode: "open" });
  const setStyles = (/** @type {string} */ css) => {
    // Safari before 16.4 needs an element, which the site's content security policy may forbid.
    if (!root.adoptedStyleSheets) return root.append(create("style", {}, css));
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    root.adoptedStyleSheets = [sheet];
  };
  setStyles(STYLES);
  script.after(root.host);

  /** @type {Drop | undefined} */
  let drop;
  // How far the shop's clock is ahead of the page's, and when the drop last changed by the shop's clock.
  let ahead = -Infinity;
  let changedAt = -Infinity;
  // The page's time from which the drop may be read again.
  let nextRead = 0;
  let readAt = -Infinity;
  const now = () => performance.now() + ahead;

  /** @type {{ style: string, rules: string, font: string, banner: string | null } | undefined} */
  let look;
  /** @type {Promise<unknown> | undefined} */
  let lookLoaded;

  const loadLook = async (/** @type {Drop} */ { creator_id }) => {
    const response = await fetch(`${shop}/embed/looks/${creator_id}`);
    look = response.ok ? await response.json() : undefined;
    if (!look) return;

    // A shadow tree cannot declare fonts. The document gets this one under a name that the site does not use.
    const family = `livedrop-${look.style}`;
    if (![...document.fonts].some((font) => font.family === family)) {
      document.fonts.add(new FontFace(family, `url(${shop}${look.font})`, { weight: "100 900", display: "swap" }));
    }
    setStyles(`${STYLES} ${look.rules} b { font-family: ${family}, var(--face); }`);
    form.dataset.style = look.style;
  };

  // A look that fails or is late must not keep anybody from buying.
  const waitForLook = (/** @type {Drop} */ drop) => {
    lookLoaded ??= Promise.race([
      loadLook(drop).catch(() => {}),
      new Promise((resolve) => setTimeout(resolve, LOOK_WAIT)),
    ]);
    return lookLoaded;
  };

  const money = (/** @type {Money} */ { amount, currency }) => {
    const digits = Number(DIGITS.find(([, currencies]) => currencies.includes(currency))?.[0] ?? 2);
    const minimumFractionDigits = amount % 10 ** digits ? digits : 0;
    const places = { minimumFractionDigits, maximumFractionDigits: digits };
    return (amount / 10 ** digits).toLocaleString(language, { style: "currency", currency, ...places });
  };

  const describeShipping = (/** @type {Drop} */ { ships_to = [], item_details }) => {
    const served = ships_to.filter(({ not_shipped }) => !not_shipped);
    const rates = served.map(({ postage }) => postage).sort((one, other) => one.amount - other.amount);
    const shipped = item_details?.filter(({ no_shipping }) => !no_shipping);
    if (!rates.length || shipped?.length === 0) return "";
    if (shipped?.some(({ postage }) => postage)) {
      const amounts = shipped.map(({ postage }) => postage ?? rates[0]);
      return t("embed-shipping-from", money(amounts.sort((one, other) => one.amount - other.amount)[0]));
    }
    const isFlat = rates.every(({ amount }) => amount === rates[0].amount);
    if (served.some(({ additional_postage }) => additional_postage)) return t("embed-shipping-from", money(rates[0]));
    if (!rates[0].amount) return t(isFlat ? "embed-free-shipping" : "embed-some-free-shipping");
    return t(isFlat ? "embed-shipping" : "embed-shipping-from", money(rates[0]));
  };

  const describeTax = (/** @type {Drop} */ { tax_added, added_tax_percent, ships_to = [] }) => {
    const hasRate = added_tax_percent || ships_to.some(({ tax_percent }) => Number(tax_percent) > 0);
    return tax_added && hasRate ? t("embed-plus-tax") : "";
  };

  const describePickup = (/** @type {Drop} */ { pickup, ships_to }) => {
    if (!pickup?.slots.some(({ ends_at }) => Date.parse(ends_at) > now())) return "";
    return `${t(ships_to?.length ? "embed-pickup" : "embed-pickup-only")} · ${pickup.place}`;
  };

  /** Of the items that can still be bought, or of all if none can. */
  const describePrices = (/** @type {ReturnType<typeof listItems>} */ items) => {
    const isOver = drop?.status === "ended" || drop?.status === "cancelled";
    const onSale = items.filter(({ available, waitlisted }) => available && !waitlisted && !isOver);
    const prices = (onSale.length ? onSale : items).map((item) => item.price);
    const [lowest, ...others] = prices.sort((one, other) => one.amount - other.amount);
    return others.some(({ amount }) => amount !== lowest.amount) ? t("embed-from", money(lowest)) : money(lowest);
  };

  const describeDay = (/** @type {number} */ at) => {
    const day = /** @type {const} */ ({ weekday: "short", day: "numeric", month: "short" });
    return new Date(at).toLocaleString(language, { ...day, hour: "numeric", minute: "2-digit" });
  };

  const describeShipsBy = (/** @type {Drop} */ { ships_by, ships_to }) => {
    if (!ships_by || (!ships_to?.length && drop?.pickup)) return "";
    // A day without a time is parsed as midnight in UTC.
    return t("embed-ships-by", new Date(ships_by).toLocaleDateString(language, { dateStyle: "long", timeZone: "UTC" }));
  };

  /** A countdown in the text `soon`, or a day and more ahead the date in the text `later`. */
  const describeTime = (/** @type {string} */ time, /** @type {string} */ soon, /** @type {string} */ later) => {
    const at = Date.parse(time);
    const left = Math.max(0, at - now());
    if (left >= 86_400_000) return t(later, describeDay(at));
    return t(soon, new Date(left).toISOString().slice(11, 19).replace(/^00:/, ""));
  };

  const isOnSale = () => drop?.status === "live" && !["open", "closed"].includes(drop.draw?.status ?? "");

  // A single item has details as soon as its product has a SKU, and is sold here all the same.
  const hasItems = () => Boolean(drop?.cart) || (drop?.item_details?.length ?? 0) > 1;
  const unitPrice = (/** @type {Drop} */ { product, item_details }) => (item_details?.[0] ?? product).price;

  // Empty for a drop that sells the sizes of one product, one in each order.
  const listItems = (/** @type {Drop} */ { product, items, item_details }) => {
    if (!hasItems()) return [];
    const { name, price, image_url, pictures } = product;
    /** @type {(sku: string) => Details} */
    const ofProduct = (sku) => ({ sku, name, price, image_url, picture_id: pictures?.[0] });
    const joined = items.map((counts, index) => ({ ...counts, ...(item_details?.[index] ?? ofProduct(counts.sku)) }));
    return joined.filter((item) => !item.taken_down);
  };

  const describeItems = (/** @type {ReturnType<typeof listItems>} */ items) => {
    if (items.some(({ available, waitlisted }) => available && !waitlisted)) return "";
    return t(items.some(({ available, held }) => available || held) ? "embed-reserved" : "embed-sold-out");
  };

  const showItems = (/** @type {ReturnType<typeof listItems>} */ items) => {
    /** @type {Map<string, typeof items>} */
    const tiles = new Map();
    for (const item of items) {
      const key = `${item.product_id} ${item.picture_id} ${item.image_url}`;
      if (!tiles.get(key)?.push(item)) tiles.set(key, [item]);
    }
    // What can be bought comes first, if not all fit.
    const all = [...tiles.values()];
    if (all.length > TILES_MAX) all.sort((one, other) => Number(!!describeItems(one)) - Number(!!describeItems(other)));
    const links = all.slice(0, TILES_MAX).map((tile) => {
      const [{ sku, name, variant, picture_id, image_url }] = tile;
      const src = picture_id ? `${shop}/pictures/${picture_id}/480` : image_url;
      return create(
        "a",
        { className: "item", href: `${page}?${new URLSearchParams({ sku })}`, target: "_blank" },
        src ? create("img", { alt: "", loading: "lazy", src }) : "",
        create("b", { dir: "auto" }, variant && tile.length === 1 ? `${name} · ${variant}` : name),
        describePrices(tile),
        create("small", {}, describeItems(tile)),
      );
    });
    // Links that stay keep the focus.
    for (const [index, link] of links.entries()) {
      const former = grid.children[index];
      if (!former) grid.append(link);
      else if (!former.isEqualNode(link)) former.replaceWith(link);
    }
    while (grid.children.length > links.length) grid.lastChild?.remove();
    grid.hidden = !links.length;
    root.host.classList.toggle("wide", links.length > 1);
  };

  // The selected variant can sell out while the visitor types.
  const isSelectedGone = () => isOnSale() && !hasItems() && Boolean(sizes.selectedOptions[0]?.disabled);
  // Everything but buying one product happens on the drop's page.
  const sellsHere = () => isOnSale() && !hasItems() && !isSelectedGone();

  const showSizes = (/** @type {Drop} */ { items, item_details }) => {
    const skus = items.map(({ sku }) => sku);
    // The first option is empty, so that nobody buys a size without selecting it.
    const values = skus.length > 1 ? ["", ...skus] : skus;
    if (sizes.length !== values.length || values.some((value, index) => sizes.options[index].value !== value)) {
      sizes.replaceChildren(...values.map((value) => new Option(value || t("embed-select"), value)));
    }
    for (const { sku, available, held } of items) {
      const option = sizes.options[values.indexOf(sku)];
      option.disabled = isOnSale() && !available;
      const label = item_details?.[0].variant ?? sku;
      option.text = option.disabled ? t(held ? "embed-option-in-carts" : "embed-option-sold-out", label) : label;
    }
    sizeField.hidden = item_details ? !item_details[0].variant : skus.length < 2 && skus[0] === "default";
  };

  // Joining takes a confirmed address and an open page of the shop, so the button leads there.
  const showRoom = (/** @type {Drop} */ { waiting_room, status, starts_at }) => {
    room.textContent = "";
    if (!waiting_room || status !== "upcoming") return;
    room.textContent = t("embed-room-fair");
    stock.textContent = describeTime(starts_at, "embed-sale-in", "embed-sale");
    const { opens_at } = waiting_room;
    const isOpen = Date.parse(opens_at) <= now();
    button.textContent = isOpen
      ? t("embed-room-join")
      : describeTime(opens_at, "embed-room-opens-in", "embed-room-opens");
  };

  const showHeadStart = (/** @type {Drop} */ { entrants_first_until }) => {
    if (!entrants_first_until || !isOnSale()) return;
    room.textContent = describeTime(entrants_first_until, "embed-entrants-first", "embed-entrants-first");
  };

  const showPicture = (/** @type {Drop} */ { product, cover_url }) => {
    const photo = product.pictures ? `/pictures/${product.pictures[0]}/960` : product.image_url;
    const isBanner = hasItems() || !photo;
    const path = isBanner ? (cover_url ?? look?.banner) : photo;
    const source = path?.startsWith("/") ? shop + path : path;

    picture.hidden = !source;
    picture.classList.toggle("banner", isBanner);
    if (source && picture.getAttribute("src") !== source) picture.src = source;
  };

  const show = (/** @type {Drop} */ drop) => {
    const { product, items, status } = drop;
    const listed = listItems(drop);
    showPicture(drop);
    name.textContent = drop.title ?? product.name;
    price.textContent = listed.length ? describePrices(listed) : money(unitPrice(drop));
    const left = (listed.length ? listed : items).reduce((sum, { available }) => sum + available, 0);
    stock.textContent = isOnSale() ? t("embed-left", left.toLocaleString(language)) : "";
    if (drop.timed_edition && isOnSale()) {
      const sold = items.reduce((sum, item) => sum + item.sold, 0).toLocaleString(language);
      stock.textContent = `${t("embed-sold", sold)} · ${describeTime(drop.ends_at, "embed-ends-in", "embed-ends")}`;
    }
    shipping.textContent = [describeShipping(drop), describeTax(drop)].filter(Boolean).join(" · ");
    shipsBy.textContent = describeShipsBy(drop);
    pickup.textContent = describePickup(drop);
    showItems(listed);
    if (listed.length) sizeField.hidden = true;
    else showSizes(drop);
    const most = Math.min(
      drop.per_customer_limit || ORDER_MAX,
      drop.item_details?.[0].product_limit ?? ORDER_MAX,
      ORDER_MAX,
      Math.max(...items.map((item) => item.stock)),
    );
    quantity.max = String(most);
    quantityField.hidden = quantity.disabled = !sellsHere() || most < 2;
    emailField.hidden = !sellsHere();
    waitlist.hidden = !sellsHere() || items.every(({ available }) => available);
    form.noValidate = !sellsHere();
    const selected = items.find(({ sku }) => sku === sizes.value);
    const isInCarts = drop.all_in_carts || (isSelectedGone() && Boolean(selected?.held));
    button.disabled = ["paused", "ended", "cancelled"].includes(status);
    if (button.disabled) button.textContent = t(status === "paused" ? "embed-paused" : "embed-ended");
    else if (status === "upcoming") button.textContent = describeTime(drop.starts_at, "embed-opens-in", "embed-opens");
    else if (isInCarts) button.textContent = t("embed-all-in-carts");
    else if (status === "sold_out" || isSelectedGone()) button.textContent = t("embed-sold-out");
    else if (isOnSale() && !sellsHere()) button.textContent = t("embed-all-items");
    else button.textContent = t(isOnSale() ? "embed-reserve" : "embed-draw");
    showRoom(drop);
    showHeadStart(drop);
    if (!form.parentNode) root.append(form);
  };

  const read = async () => {
    if (performance.now() < nextRead) return;
    nextRead = Infinity;
    try {
      // From the browser's cache it would have an old time.
      const response = await fetch(api, { cache: "no-store" });
      // It was taken down.
      if (response.status === 404) {
        drop = undefined;
        form.remove();
      }
      if (!response.ok) throw new Error(response.statusText);
      drop = /** @type {Drop} */ (await response.json());
    } catch {
      nextRead = performance.now() + 10_000;
      return;
    }
    readAt = performance.now();
    ahead = Math.max(ahead, Date.parse(drop.server_time) - performance.now());
    await waitForLook(drop);
    nextRead = 0;
    show(drop);
  };

  // Browsers open only six connections to a server without HTTP/2, and a stream keeps one. So the embeds of a page have
  // one stream, which goes to a drop in view. The others in view are polled.
  const host = /** @type {Window & Record<symbol, { isTaken: boolean }>} */ (/** @type {unknown} */ (window));
  const key = Symbol.for(`livedrop stream of ${shop}`);
  host[key] ??= { isTaken: false };
  const slot = host[key];
  /** @type {EventSource | undefined} */
  let stream;
  let isInView = false;

  const follow = () => {
    const isOver = ["ended", "cancelled"].includes(drop?.status ?? "");
    if (!drop || isOver || !isInView || document.hidden || !root.host.isConnected) {
      if (stream) slot.isTaken = false;
      stream?.close();
      stream = undefined;
    } else if (!slot.isTaken) {
      slot.isTaken = true;
      stream = new EventSource(`${api}/events`);
      const markChanged = () => {
        changedAt = now();
      };
      for (const event of EVENTS) stream.addEventListener(event, markChanged);
    } else if (stream?.readyState !== EventSource.OPEN && performance.now() - readAt >= POLL_INTERVAL) {
      read();
    }
  };

  new IntersectionObserver((entries) => {
    isInView = Boolean(entries.at(-1)?.isIntersecting);
  }).observe(root.host);

  setInterval(() => {
    follow();
    // Caches may respond with what was true a moment before the change.
    if (!drop || Date.parse(drop.server_time) < changedAt) read();
    else if (drop.status === "upcoming" && Date.parse(drop.starts_at) <= now()) read();
    else if (isOnSale() && drop.entrants_first_until && Date.parse(drop.entrants_first_until) <= now()) read();
    else if (drop.status === "upcoming" || (isOnSale() && (drop.timed_edition || drop.entrants_first_until)))
      show(drop);
  }, 1_000);
  read();

  // All tiles take the shape of the first photo that arrives, so that photos of one series fill them.
  const adoptShape = (/** @type {Event} */ { target }) => {
    const { naturalWidth, naturalHeight } = /** @type {HTMLImageElement} */ (target);
    const ratio = Math.min(Math.max(naturalWidth / naturalHeight || 1, 2 / 3), 3 / 2);
    grid.style.setProperty("--photo-ratio", String(ratio));
  };
  grid.addEventListener("load", adoptShape, { capture: true, once: true });

  sizes.addEventListener("change", () => drop && show(drop));

  // The shop's window, until it has got the email address. It gets it once, so going back there orders nothing.
  /** @type {Window | null} */
  let waiting = null;
  let pressedAt = -Infinity;

  form.addEventListener("submit", (event) => {
    event.preventDefault();
    // A double click is one press.
    if (performance.now() - pressedAt < 1_000) return;
    pressedAt = performance.now();
    const choice = new URLSearchParams();
    if (!sizeField.hidden && sizes.value) choice.set("sku", sizes.value);
    if (!quantity.disabled && quantity.valueAsNumber > 1) choice.set("quantity", String(quantity.valueAsNumber));
    const query = String(choice) && `?${choice}`;
    const opened = sellsHere()
      ? open(`${page}/express${query}`, "_blank", "popup,width=480,height=800")
      : open(page + query, "_blank");
    if (!opened) location.assign(page + query);
    waiting = opened;
  });

  // In a message, because a URL would keep the email address in the history and in logs.
  addEventListener("message", ({ origin, source, data }) => {
    if (origin !== shop || !waiting || source !== waiting || data !== "livedrop:ready") return;
    waiting.postMessage({ email: email.value, price: drop && !hasItems() ? unitPrice(drop).amount : undefined }, shop);
    waiting = null;
  });
})();
