// The checkout: fields and total follow the address and the cart, and Stripe's fields and wallets turn a way to pay into
// a token. Card numbers go to Stripe only. The server checks the address, and charges only what the form has shown.
(() => {
  /** Stripe.js has no types here. @typedef {any} StripeObject */
  /** @type {StripeObject} */
  let stripe;
  /** Tells Stripe's elements about a new total. */
  let onNewTotal = () => {};
  /** Creates a token for the card field. @type {(() => Promise<StripeObject>) | undefined} */
  let createCardToken;
  const CARDS = ["card"];
  /** The ways to pay that the card field was given. */
  let cardTypes = CARDS;
  /** The payments for which the bank has asked. @type {Set<string>} */
  const asked = new Set();
  /** Whether a line is being changed, or a token created. Neither may begin during the other. */
  let isBusy = false;
  /** When the page last showed lines or rates that the buyer had not asked for. */
  let surprisedAt = 0;
  /** A press that comes sooner after that was meant for the former total. */
  const READING_MS = 2_000;
  const DOUBLE_TAP_MS = 600;

  /** @param {string} id @param {Document} page */
  const part = (id, page = document) => /** @type {HTMLElement} */ (page.getElementById(id));
  const form = () => /** @type {HTMLFormElement} */ (part("checkout"));
  /** @param {string} name */
  const field = (name) => /** @type {HTMLInputElement | null} */ (form().elements.namedItem(name));
  /** @param {Document} page */
  const codeField = (page = document) => /** @type {HTMLInputElement | null} */ (part("field-discount_code", page));
  /** The total of a page, in Stripe's unit. @param {Document} page */
  const amountOf = (page = document) => Number(part("totals", page).dataset.amount);
  /** Identifies the lines of a page, if they are those of a cart. @param {Document} page */
  const cartOf = (page = document) => page.querySelector("#totals [name=cart]")?.getAttribute("value");
  /** @param {Document} page */
  const isExpired = (page = document) => Boolean(part("again", page));
  const orderUrl = () => form().action.replace(/\/\w+$/, "");
  const formBody = () => new URLSearchParams(/** @type {any} */ (new FormData(form())));

  /** @param {string} text */
  const say = (text) => {
    const message = part("card-message");
    if (message) message.textContent = text;
  };

  /** @param {Response} response */
  const readPage = async (response) => {
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    if (!part("totals", page)) throw new Error(part("card-message")?.dataset.offline);
    return page;
  };

  /** The checkout as it is for a country. @param {string} country */
  const loadCountry = async (country) => readPage(await fetch(`${orderUrl()}?${new URLSearchParams({ country })}`));

  /** The checkout as it is with these fields, whose postal code may change the country. @param {object} fields */
  const loadAddress = async (fields) => {
    const body = formBody();
    for (const [name, value] of Object.entries({ ...fields, update: "" })) body.set(name, value ?? "");
    return readPage(await fetch(`${orderUrl()}/address`, { method: "POST", body }));
  };

  /** @param {StripeObject} address */
  const loadWalletAddress = ({ country, postal_code, state }) => loadAddress({ country, postal_code, region: state });

  /** Why the order cannot be shipped to the country, the postal code or the state of a page. @param {Document} page */
  const refusalOf = (page) =>
    ["lost-country", "field-postal_code-error", "field-region-error"].map((id) => part(id, page)).find(Boolean)
      ?.textContent;

  /** The lists of the address have what the server has selected. @returns {NodeListOf<HTMLInputElement>} */
  const textFields = () => part("address").querySelectorAll("input:not([type=hidden])");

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

  /** Exchanges the payment for the button that reserves again. The other fields stay as they are. @param {Document} page */
  const showExpiry = (page) => {
    const isNews = !isExpired();
    document.title = page.title;
    for (const id of ["cart-news", "heading", "hold", "item", "totals"]) part(id).replaceWith(part(id, page));
    for (const gone of document.querySelectorAll("#decline, #wallets, #payment, .cancel-order")) gone.remove();
    if (isNews) part("announcements").textContent = part("heading").textContent;
  };

  /** Leaves the page for one that has what was typed. @param {"update" | "identify"} name */
  const reloadWith = (name) => {
    form().action = `${orderUrl()}/address`;
    form().append(Object.assign(document.createElement("input"), { type: "hidden", name }));
    form().submit();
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

  /** Gives a page the code that was typed but not applied, or the buyer would pay in full. @param {Document} page */
  const passOnCode = (page) => {
    const successor = codeField(page);
    if (!hasUnsentCode() || !successor || successor.value) return;
    successor.value = codeField()?.value ?? "";
    successor.closest("details")?.setAttribute("open", "");
  };

  /** Shows the lines and the total of another version of the page. @param {Document} page */
  const showTotals = (page) => {
    if (isExpired(page)) return showExpiry(page);
    // A response from before the expiry has come late.
    if (isExpired()) return;
    // The order begins or ceases to cost something, or to need an address.
    if (["method", "delivery"].some((name) => part("totals", page).dataset[name] !== part("totals").dataset[name])) {
      return reloadWith("update");
    }
    const canPay = part("pay") && !part("pay").hidden;
    const restoreCaret = rememberCaret();
    passOnCode(page);
    for (const id of ["heading", "item", "totals"]) part(id).replaceWith(part(id, page));
    if (canPay) part("pay").hidden = false;
    restoreCaret();
    watchPayButton();
    part("cart-news").textContent = part("cart-news", page).textContent;
    if (part("cart-news").textContent) surprisedAt = Date.now();
    onNewTotal();
  };

  /** Shows its address or pickup fields as well. What was typed stays. @param {Document} page */
  const show = (page) => {
    const typed = new FormData(form());
    const restoreCaret = rememberCaret();
    // A parsed page shows the content of <noscript>.
    for (const fallback of page.querySelectorAll("noscript")) fallback.remove();
    if (part("address") && part("address", page)) {
      part("address").replaceWith(part("address", page));
      for (const input of textFields()) input.value = String(typed.get(input.name) ?? "");
      part("address").closest("details")?.setAttribute("open", "");
    }
    if (part("pickup") && part("pickup", page)) part("pickup").replaceWith(part("pickup", page));
    restoreCaret();
    showTotals(page);
  };

  /** @param {string} country */
  const changeCountry = async (country) => {
    const page = await loadCountry(country);
    if (field("country")?.value === country) show(page);
  };

  /** Follows a new postal code or state, which can change country, shipping and tax. @returns {Promise<void>} */
  const changePlace = async () => {
    const place = () => ["country", "region", "postal_code"].map((name) => field(name)?.value).join();
    const before = place();
    const page = await loadAddress({});
    if (isBusy) return;
    if (place() !== before) return changePlace();
    const isMoved = /** @type {HTMLSelectElement} */ (part("field-country", page)).value !== field("country")?.value;
    if (isMoved || refusalOf(page) || refusalOf(document)) show(page);
    else if (part("totals", page).textContent !== part("totals").textContent) showTotals(page);
  };

  /** Changes a line without a new page, which would empty the card field. @param {HTMLButtonElement} button */
  const changeLine = async (button) => {
    const body = formBody();
    body.set("quantity", button.value);
    const response = await fetch(button.formAction, { method: "POST", body });
    if (response.redirected) return location.assign(response.url);
    showTotals(await readPage(response));
    const isRefused = part("item").querySelector("[role=alert]");
    ((!isRefused && button.id && part(button.id)) || part("item")).focus();
  };

  /** Applies or removes a discount code without a new page, which would empty the card field. */
  const changeCode = async () => {
    const codeForm = /** @type {HTMLFormElement} */ (part("discount"));
    const body = formBody();
    const input = codeField();
    if (input) body.set("discount_code", input.value);
    else body.set("remove_code", "1");

    isBusy = true;
    try {
      const response = await fetch(codeForm.action, { method: "POST", body });
      if (response.redirected) return location.assign(response.url);
      showTotals(await readPage(response));
      (part("discount-error") ? part("field-discount_code") : part("item")).focus();
    } catch {
      // A new page says what went wrong. Sending a code twice does no harm.
      if (!input)
        codeForm.append(Object.assign(document.createElement("input"), { type: "hidden", name: "remove_code" }));
      codeForm.submit();
    } finally {
      isBusy = false;
    }
  };

  /** Whether the buyer has typed a code that the shop has not seen. */
  const hasUnsentCode = () => {
    const input = codeField();
    return Boolean(input?.value.trim()) && input?.value !== input?.defaultValue;
  };

  /** Shows that a line was added elsewhere, as by the waitlist, or that the hold has ended. @returns {Promise<void>} */
  const followOrder = async () => {
    while (isBusy) await new Promise((resolve) => setTimeout(resolve, 100));
    if (!form()) return location.assign(location.pathname);
    const state = () => [cartOf(), field("country")?.value].join();
    const before = state();
    const body = formBody();
    body.set("update", "");
    const response = await fetch(`${orderUrl()}/address`, { method: "POST", body });
    if (!response.ok) return;
    // The order has no checkout any more, as when its drop has ended.
    const page = await readPage(response).catch(() => location.assign(orderUrl()));
    if (!page) return;
    if (isBusy || state() !== before) return followOrder();
    // An outage extends the hold.
    const timeLeft = page.querySelector("#hold .dock-label");
    if (timeLeft && !isExpired()) document.querySelector("#hold .dock-label")?.replaceWith(timeLeft.cloneNode(true));
    if (cartOf(page) === cartOf() && isExpired(page) === isExpired()) return;
    showTotals(page);
  };

  /** Shows what is wrong with address or pickup, or that the cart or its total has changed. The card field stays. */
  const checkForm = async () => {
    if (!field("country") && !field("slot") && !cartOf()) return true;
    const body = formBody();
    body.set("check", "");
    const { response, html } = await postWithRetries(`${orderUrl()}/address`, body).catch(() => {
      throw new Error(part("card-message").dataset.offline);
    });
    if (![409, 422].includes(response.status)) return true;
    show(await readPage(new Response(html)));
    /** @type {HTMLElement} */ (form().querySelector("[aria-invalid]") ?? part("item")).focus();
    return false;
  };

  /** @param {string} button The name of the button about the buyer that the form is sent with. */
  const sendBuyer = (button) => {
    const body = formBody();
    body.set(button, "1");
    return postWithRetries(`${orderUrl()}/address`, body).catch(() => {
      throw new Error(part("card-message")?.dataset.offline);
    });
  };

  /** Takes over what a page asks about the buyer, with its words on the pay button. @param {Document} page */
  const showQuestion = (page) => {
    part("buyer").replaceWith(part("buyer", page));
    part("pay")?.replaceChildren(part("pay", page)?.textContent ?? "");
    saveDraft();
  };

  /** The question about the buyer that was sent without a press. A press waits for its answer. */
  let asking = Promise.resolve();

  /** Asks for the code as soon as the address is typed, so that it arrives while the buyer fills in the rest. */
  const askEarly = async () => {
    const email = field("email")?.value;
    const { response, html } = await sendBuyer("identify");
    if (response.headers.get("location") || field("email")?.value !== email) return;

    // A new address needs nothing more. Its field stays, since the form would move under the buyer's finger without it.
    const page = await readPage(new Response(html));
    if (!part("buyer", page) || !part("buyer")) return;
    showQuestion(page);
    part("announcements").textContent = part("buyer").querySelector("p, .error")?.textContent ?? "";
  };

  /** Sends a guest's email address or code, and shows what is asked next. Returns whether the buyer is known now. */
  const identify = async (button = "identify") => {
    await asking;
    if (!part("buyer")) return true;
    if (button === "identify" && field("email_code")?.value === "") {
      field("email_code")?.focus();
      return false;
    }

    const { response, html } = await sendBuyer(button);
    const next = response.headers.get("location");
    if (next) {
      location.assign(next);
      return false;
    }

    const page = await readPage(new Response(html));
    if (part("buyer", page)) {
      showQuestion(page);
      (field("email_code") ?? field("email"))?.focus();
      // The second half of a double tap would land on these, and ask for another code or another address.
      for (const other of part("buyer").querySelectorAll("button.plain")) {
        other.setAttribute("aria-disabled", "true");
        setTimeout(() => other.removeAttribute("aria-disabled"), DOUBLE_TAP_MS);
      }
      return false;
    }

    part("buyer").remove();
    form().before(page.querySelector(".order-email") ?? "");
    if (part("card-field")) part("card-field").dataset.email = part("card-field", page)?.dataset.email;
    // An account may have a parcel that this order joins. The buyer sees a new total before she pays it.
    const shown = () => [field("total")?.value, cartOf()].join();
    const before = shown();
    showTotals(page);
    if (shown() === before && !isExpired()) return true;
    part("item").focus();
    return false;
  };

  /** The fields of the address or the pickup, and the note. @returns {NodeListOf<HTMLInputElement>} */
  const deliveryFields = () =>
    form().querySelectorAll(":is(#address, #pickup) :is(input, select), #field-note, #field-email");
  const DRAFT = "checkout-draft";

  /** Whether the buyer may leave the page and return: for more items, or to fetch a code. */
  const needsDraft = () => Boolean(cartOf() || part("buyer"));

  /** Keeps what was typed in this tab. */
  const saveDraft = () => {
    const values = Object.fromEntries([...deliveryFields()].map(({ name, value }) => [name, value]));
    // A phone may load the page again while the buyer fetches the code, and asking anew would make that code useless.
    const codeStep = field("email_code") ? part("buyer").outerHTML + (part("pay")?.outerHTML ?? "") : null;
    ifStorageWorks(() => sessionStorage.setItem(DRAFT, JSON.stringify({ order: orderUrl(), values, codeStep })));
  };

  const restoreDraft = async () => {
    const { order, values, codeStep } = JSON.parse(sessionStorage.getItem(DRAFT) ?? "{}");
    if (!needsDraft() || order !== orderUrl()) return sessionStorage.removeItem(DRAFT);

    const country = field("country");
    if (country && values.country && country.value !== values.country) {
      country.value = values.country;
      await changeCountry(values.country);
    }
    for (const input of deliveryFields()) {
      if ((values[input.name] ?? input.value) === input.value) continue;
      input.value = values[input.name];
      input.closest("details")?.setAttribute("open", "");
    }
    if (codeStep && part("buyer") && !field("email_code")) {
      showQuestion(new DOMParser().parseFromString(codeStep, "text/html"));
    }
    if (field("by_region")) await changePlace();
  };

  /** @param {StripeObject} elements @param {object} params */
  const createToken = async (elements, params) => {
    // A card's bank sends the buyer back to the order. For other methods the server names a page that needs no session.
    const return_url = orderUrl();
    const { error, confirmationToken } = await stripe.createConfirmationToken({
      elements,
      params: { ...params, return_url },
    });
    if (error) throw error;
    return confirmationToken.id;
  };

  /** Stripe takes a token only with the types that its elements had. @param {string} token @param {string[]} types */
  const pay = (token, types) => {
    /** @type {HTMLInputElement} */ (field("allowed") ?? field("listed")).value = types.join(" ");
    /** @type {HTMLInputElement} */ (field("payment_method")).value = token;
    form().requestSubmit(part("pay"));
  };

  /** The value of a CSS expression on this page. @param {"color" | "borderRadius"} property @param {string} value */
  const computed = (property, value) => {
    const probe = form().appendChild(document.createElement("span"));
    probe.style[property] = value;
    const result = getComputedStyle(probe)[property];
    probe.remove();
    return result;
  };

  /** Red, green and blue of a design token, from 0 to 255. @param {string} token */
  const channelsOf = (token) => {
    // However a colour was written, a mixture reads as "color(srgb 1 0.5 0)".
    const mixture = computed("color", `color-mix(in srgb, var(${token}), var(${token}))`);
    const channels = mixture.split(" ").slice(1, 4);
    return channels.map((channel) => Math.round(255 * Number.parseFloat(channel)));
  };

  /** Stripe's frames cannot read the page's design tokens, so they get plain values. @param {string} cornerToken */
  const appearance = (cornerToken) => {
    // A browser that cannot mix colours keeps Stripe's own colours.
    if (!CSS.supports("color", "color-mix(in srgb, red, red)")) return { theme: "stripe" };

    /** @param {string} token */
    const color = (token) => `rgb(${channelsOf(token).join()})`;
    const isDark = Math.max(...channelsOf("--paper")) < 128;
    const { fontFamily, fontSize } = getComputedStyle(document.body);
    return {
      theme: isDark ? "night" : "stripe",
      variables: {
        fontFamily,
        fontSizeBase: fontSize,
        borderRadius: computed("borderRadius", `var(${cornerToken})`),
        colorPrimary: color("--accent-ink"),
        colorBackground: color("--card"),
        colorText: color("--ink"),
        colorTextSecondary: color("--soft"),
        colorTextPlaceholder: color("--soft"),
        colorDanger: color("--wrong"),
      },
      rules: {
        ".Label": { fontSize: "0.875rem", fontWeight: "500" },
        ".Input": { padding: "14px 12px", borderColor: color("--outline"), boxShadow: "none" },
        ".Input:focus": { borderColor: color("--ink"), boxShadow: `0 0 0 1px ${color("--ink")}` },
        ".Input--invalid": { borderColor: color("--wrong") },
      },
    };
  };

  /** @param {DOMStringMap} data @param {string} cornerToken @param {string[]} types */
  const createElements = ({ currency }, cornerToken, types) => {
    // Stripe leaves out the allowed types that do not fit. The server names its list in the same way.
    const isFiltered = types.length > 1 && field("allowed");
    const list = isFiltered ? { allowedPaymentMethodTypes: types } : { paymentMethodTypes: types };
    const options = { mode: "payment", amount: amountOf(), currency, ...list };
    const elements = stripe.elements({ ...options, appearance: appearance(cornerToken) });
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
      if (part("card-field")) elements.update({ appearance: appearance(cornerToken) });
    });
    return elements;
  };

  /**
   * Returns a function that tells new elements their amount if it has changed. The totals are shown anew between
   * `submit()` and the token, and Stripe does not say what an update does to what was submitted.
   * @param {StripeObject} elements
   */
  const amountUpdater = (elements) => {
    let known = amountOf();
    return (/** @type {number} */ amount) => {
      if (amount === known) return undefined;
      known = amount;
      return elements.update({ amount });
    };
  };

  /** What Radar gets to know about the buyer. @param {DOMStringMap} data */
  const buyerParams = ({ email, name: accountName }) => {
    /** @param {string} name */
    const value = (name) => field(name)?.value.trim() || undefined;
    const address = {
      line1: value("line1"),
      line2: value("line2"),
      city: value("city"),
      state: value("region"),
      postal_code: value("postal_code"),
      country: value("country"),
    };
    const shipping = address.country ? { name: value("name"), phone: value("phone"), address } : undefined;
    // The parcel may be a gift, so its name is not the payer's. Other methods than cards ask for hers themselves.
    const name = cardTypes.length === 1 ? accountName || undefined : undefined;
    return { payment_method_data: { billing_details: { email, name } }, shipping };
  };

  /** @param {DOMStringMap} data @param {() => void} setWalletTotal @param {string[]} types */
  const mountCard = (data, setWalletTotal, types = part("totals").dataset.types?.split(" ") ?? CARDS) => {
    cardTypes = types;
    const elements = createElements(data, "--round-field", types);
    const updateAmount = amountUpdater(elements);
    // Stripe would add Link to the card field by itself, although it also takes other methods than cards.
    const wallets = { link: types.includes("link") ? "auto" : "never", applePay: "never", googlePay: "never" };
    // The token gets the email address of the order, so no method has to ask for it.
    const fields = { billingDetails: { email: "never" } };
    const card = elements.create("payment", {
      wallets,
      fields,
      ...(data.tried && { paymentMethodOrder: [data.tried] }),
    });
    /** Begins again with cards alone, if an error may be about another method. @param {StripeObject} error */
    const fallBackToCards = (error) => {
      if (error?.type !== "invalid_request_error" || types.length === 1) return false;
      data.complete = "";
      card.destroy();
      mountCard(data, setWalletTotal, CARDS);
      return true;
    };
    card.on("loaderror", (/** @type {StripeObject} */ event) => {
      if (fallBackToCards(event.error)) return;
      part("pay").hidden = true;
      say(part("card-message").dataset.unloaded ?? "");
    });
    card.on("change", (/** @type {StripeObject} */ event) => {
      data.complete = event.complete ? "true" : "";
    });
    card.mount("#card-field");
    part("pay").hidden = false;
    createCardToken = async () => {
      try {
        const { error } = await elements.submit();
        if (error) throw error;
        const canPay = (await identify()) && (await checkForm());
        return canPay ? await createToken(elements, buyerParams(data)) : undefined;
      } catch (error) {
        fallBackToCards(error);
        throw error;
      }
    };
    onNewTotal = () => {
      updateAmount(amountOf());
      setWalletTotal();
    };
  };

  /** Copies a wallet's address into the form. @param {StripeObject} event */
  const fillAddress = ({ shippingAddress: { name, address }, billingDetails }) => {
    // Where addresses have no city, as in the Emirates, wallets put the region there.
    const region = address.state || (field("city") ? "" : address.city);
    const values = { name, region, phone: billingDetails?.phone, line2: "", ...address };
    for (const input of textFields()) input.value = values[input.name] ?? "";
  };

  /**
   * The wallets have their own `elements`, because their total follows the address in the wallet.
   * @param {DOMStringMap} data
   */
  const mountWallets = (data) => {
    const elements = createElements(data, "--round-button", CARDS);
    const updateAmount = amountUpdater(elements);
    const countries = [...(part("field-country")?.querySelectorAll("option") ?? [])].map(({ value }) => value);
    const ships = countries.length > 0;
    /** The total that the wallet shows. */
    let shown = amountOf();
    /** The lines that the page showed when the wallet was opened. */
    let cart = cartOf();
    /** The amounts that the wallet gets when it asks next. */
    let bill = part("totals").dataset;
    /** @param {Document} page */
    const setTotal = (page = document) => {
      bill = part("totals", page).dataset;
      return updateAmount(amountOf(page));
    };
    /** Answers the wallet. An open one learns of a new total in no other way. */
    const prices = () => {
      shown = Number(bill.amount);
      const item = { name: data.item, amount: Number(bill.subtotal) };
      const taxes = Number(bill.tax) > 0 ? [{ name: data.tax, amount: Number(bill.tax) }] : [];
      if (!ships) return { lineItems: [item, ...taxes] };
      const amount = Number(bill.postage);
      const shippingRates = [{ id: "shipping", displayName: data.shipping, amount }];
      return { lineItems: [item, { name: data.shipping, amount }, ...taxes], shippingRates };
    };
    const wallets = elements.create("expressCheckout", {
      paymentMethods: { link: "never", paypal: "never", amazonPay: "never", klarna: "never" },
      // The law wants a button that says that it buys.
      buttonType: { applePay: "buy", googlePay: "buy" },
      buttonHeight: 52,
      billingAddressRequired: true,
      ...(part("buyer") && { emailRequired: true }),
      ...(ships && { shippingAddressRequired: true, allowedShippingCountries: countries }),
      ...prices(),
    });
    wallets.on("ready", (/** @type {StripeObject} */ event) => {
      part("wallets").classList.toggle("ready", Boolean(event.availablePaymentMethods));
    });
    wallets.on("click", (/** @type {StripeObject} */ event) => {
      cart = cartOf();
      // A wallet supplies both addresses, but no mailed code, no tick, and neither the name nor the slot of a pickup.
      const ownParts = field("slot") ? [form()] : [field("email_code"), field("terms")];
      const isReady = ownParts.every((own) => own?.reportValidity() ?? true);
      if (isReady) event.resolve(prices());
      else event.reject();
    });
    wallets.on("cancel", () => setTotal());
    wallets.on("shippingaddresschange", async (/** @type {StripeObject} */ event) => {
      const { country } = event.address;
      const page = countries.includes(country) && (await loadWalletAddress(event.address).catch(() => undefined));
      if (!page || !amountOf(page)) return event.reject();
      say(refusalOf(page) ?? "");
      if (refusalOf(page)) return event.reject();
      if (cartOf(page) !== cart) {
        say(data.changed ?? "");
        show(page);
        return event.reject();
      }
      await setTotal(page);
      event.resolve(prices());
    });
    wallets.on("shippingratechange", (/** @type {StripeObject} */ event) => event.resolve(prices()));
    wallets.on("confirm", async (/** @type {StripeObject} */ event) => {
      const confirmed = shown;
      // Asking for a token closes the wallet, and `paymentFailed` throws from then on.
      let isWalletOpen = true;
      try {
        const { error } = await elements.submit();
        if (error) throw error;
        if (ships) {
          show(await loadWalletAddress(event.shippingAddress.address));
          fillAddress(event);
        }
        if (cartOf() !== cart) throw new Error(data.changed);
        const email = field("email");
        if (email) email.value ||= event.billingDetails?.email ?? "";
        if (!(await identify())) return event.paymentFailed({ reason: "fail" });
        const isServed = !ships || (countries.includes(event.shippingAddress.address.country) && !part("lost-country"));
        if (!isServed || amountOf() !== confirmed || !(await checkForm())) {
          return event.paymentFailed({ reason: ships ? "invalid_shipping_address" : "fail" });
        }
        isWalletOpen = false;
        const token = await createToken(elements, { payment_method_data: { billing_details: { email: data.email } } });
        if (isBusy || cartOf() !== cart || amountOf() !== confirmed) throw new Error(data.changed);
        // The buyer has seen this total in the wallet, even if it is new to the page.
        surprisedAt = 0;
        pay(token, CARDS);
      } catch (error) {
        say(/** @type {Error} */ (error).message);
        if (isWalletOpen) event.paymentFailed({ reason: "fail" });
      }
    });
    wallets.mount("#wallet-buttons");
    return setTotal;
  };

  /** @param {string} clientSecret */
  const askBank = async (clientSecret) => {
    asked.add(clientSecret);
    say("");
    const { error } = await stripe.handleNextAction({ clientSecret });
    if (error) say(error.message);
  };

  /** The key under which this tab keeps the order whose pay button was pressed. */
  const PRESSED = "checkout-pressed";
  /** Whether this page has sent its payment. A live update can be faster than the page that replaces it. */
  let isLeaving = false;

  const notePress = () => {
    isLeaving = true;
    // Whoever comes back from the bank needs the top of the page, and not the place of the pay button.
    history.scrollRestoration = "manual";
    sessionStorage.setItem(PRESSED, orderUrl());
  };

  /** Leads on to the bank once for each press. A buyer who comes back from there must be able to stay. */
  const goToBank = () => {
    if (isLeaving || !part("to-bank")) return;
    if (sessionStorage.getItem(PRESSED) !== location.origin + location.pathname) return;
    sessionStorage.removeItem(PRESSED);
    part("to-bank").click();
  };

  /** Browsers can refuse storage. The buyer then presses the button to the bank. @param {() => void} action */
  const ifStorageWorks = (action) => {
    try {
      action();
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
    }
  };

  const startStripe = () => {
    const place = /** @type {HTMLElement | null} */ (document.querySelector("#card-field, [data-client-secret]"));
    if (!place) return;
    const { key, account, clientSecret, mounted } = place.dataset;
    const { Stripe } = /** @type {StripeObject} */ (window);
    if (!Stripe) {
      say(part("card-message").dataset.unloaded ?? "");
      return;
    }
    stripe ??= Stripe(key, { locale: document.documentElement.lang, ...(account && { stripeAccount: account }) });
    if (clientSecret) {
      // 3-D Secure opens at once. Other methods may leave the page, so they have a button.
      if (!part("to-bank") && !asked.has(clientSecret)) askBank(clientSecret);
    } else if (!mounted) {
      // A live update of the page empties the field and removes this mark.
      place.dataset.mounted = "true";
      let setWalletTotal = () => {};
      // The card field comes first, so that it works even if the wallets fail.
      mountCard(place.dataset, () => setWalletTotal());
      setWalletTotal = mountWallets(place.dataset);
    }
  };

  const start = () => {
    watchPayButton();
    startStripe();
    ifStorageWorks(goToBank);
  };

  document.addEventListener("change", ({ target }) => {
    // If this fails, the server asks again with the right fields and total.
    if (target instanceof HTMLSelectElement && target.matches("#checkout [name=country]")) {
      changeCountry(target.value).catch(() => {});
    }
    if (target instanceof HTMLInputElement && target.matches("#checkout [data-decides-country]")) {
      changePlace().catch(() => {});
    }
    if (target instanceof HTMLSelectElement && target.matches("#checkout [name=region]") && field("by_region")) {
      changePlace().catch(() => {});
    }
  });

  /** Leads to what the buyer has to do next: an empty field, the card, or the summary with the pay button. */
  const goOnward = () => {
    /** @type {HTMLElement | null} */
    const missing = form().querySelector("input:invalid, select:invalid");
    const card = part("card-field");
    const next = missing ?? (card && !card.dataset.complete ? card : part("pay"));
    // The page's scroll padding keeps the pay button above the place of this tap.
    next.scrollIntoView({ block: next === part("pay") ? "end" : "center" });
    missing?.focus({ preventScroll: true });
  };

  document.addEventListener("click", ({ target }) => {
    if (target === part("onward")) goOnward();

    // Swish and Cash App have no URL to follow: Stripe's script shows their QR code, or opens their app.
    const clientSecret = part("to-bank")?.parentElement?.dataset.clientSecret;
    if (target === part("to-bank") && clientSecret && stripe) askBank(clientSecret);
  });

  document.addEventListener("focusout", ({ target, relatedTarget }) => {
    if (!(target instanceof HTMLInputElement) || !target.matches("#buyer [type=email]:valid") || isBusy) return;
    // She has left for a button or another app, and not for the next field.
    if (!(relatedTarget instanceof HTMLInputElement || relatedTarget instanceof HTMLSelectElement)) return;
    if (target.value === target.dataset.sent) return;

    target.dataset.sent = target.value;
    // If this fails, the pay button asks again.
    asking = asking.then(askEarly).catch(() => {});
  });

  /** A complete code is checked at once, since the account may know the address to ship to. */
  const confirmCode = async () => {
    isBusy = true;
    const isKnown = await identify().catch(() => false);
    isBusy = false;
    if (isKnown) goOnward();
  };

  document.addEventListener("input", ({ target }) => {
    if (needsDraft() && target instanceof Element && target.closest("#checkout")) saveDraft();

    // With everything else filled in, the pay button sends the code.
    const isCode = target instanceof HTMLInputElement && target.matches("#buyer [name=email_code]");
    if (isCode && /^\s*\d{3}\s?\d{3}\s*$/.test(target.value) && !isBusy && !form().checkValidity()) confirmCode();
  });

  // Before the listener of shop.js, which ignores a second submission.
  document.addEventListener(
    "submit",
    async (event) => {
      if (event.target === part("discount")) {
        event.preventDefault();
        if (!isBusy) await changeCode();
        return;
      }
      if (event.target !== form()) return;
      const button = /** @type {HTMLButtonElement | null} */ (event.submitter);
      if (isBusy) return event.preventDefault();
      if (button?.name === "more" || button?.id === "again") return;
      if (button?.name === "quantity") {
        event.preventDefault();
        isBusy = true;
        // A new page says what went wrong. Setting a line twice does no harm.
        await changeLine(button).catch(() => {
          form().action = button.formAction;
          form().append(
            Object.assign(document.createElement("input"), { type: "hidden", name: "quantity", value: button.value }),
          );
          form().submit();
        });
        isBusy = false;
        return;
      }
      // Whoever types a code and presses the pay button does not mean to pay the full price.
      if (button === part("pay") && hasUnsentCode()) {
        event.preventDefault();
        return changeCode();
      }
      // Stripe's field asks for the buyer when it makes its token.
      const isAboutBuyer = Boolean(button?.name && button.closest("#buyer"));
      if (isAboutBuyer || (part("buyer") && !part("card-field"))) {
        event.preventDefault();
        isBusy = true;
        // A new page says what went wrong.
        const isKnown = await identify(isAboutBuyer ? button?.name : undefined).catch(() => reloadWith("identify"));
        isBusy = false;
        if (isKnown && isAboutBuyer) goOnward();
        else if (isKnown) form().requestSubmit(part("pay"));
        return;
      }
      if (Date.now() - surprisedAt < READING_MS) {
        event.preventDefault();
        return part("item").focus();
      }
      if (!part("card-field") || field("payment_method")?.value) {
        ifStorageWorks(notePress);
        // The order has the address from now on.
        ifStorageWorks(() => sessionStorage.removeItem(DRAFT));
        return;
      }
      event.preventDefault();
      const [total, cart] = [field("total")?.value, cartOf()];
      part("pay").toggleAttribute("disabled", true);
      say("");
      isBusy = true;
      const token = await createCardToken?.().catch((error) => say(error.message));
      isBusy = false;
      part("pay")?.toggleAttribute("disabled", false);
      // The total may have changed after the press, if the country was changed just before.
      if (token && field("total")?.value === total && cartOf() === cart) pay(token, cardTypes);
    },
    true,
  );

  // If this fails, the server shows the change at the next press instead of charging.
  document.addEventListener("checkout-changed", () => followOrder().catch(() => {}), true);

  // A phone's keyboard moves the visible part of the page away from the edge that the timer sticks to.
  const keepTimerInView = () => {
    const covered = visualViewport?.scale === 1 ? innerHeight - visualViewport.offsetTop - visualViewport.height : 0;
    document.documentElement.style.setProperty("--keyboard-height", `${Math.max(0, covered)}px`);
  };
  for (const type of ["scroll", "resize"]) visualViewport?.addEventListener(type, keepTimerInView);

  // The response to "Reserve again" has the URL of the expired order.
  if (form() && location.pathname.endsWith("/again")) history.replaceState(null, "", orderUrl());

  // A page from the back/forward cache has a token that was used, and its order may be paid.
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) location.reload();
  });
  document.addEventListener("htmx:after:swap", start);
  start();
  // Browsers can refuse storage, and the form works without it.
  restoreDraft().catch(() => {});
})();
