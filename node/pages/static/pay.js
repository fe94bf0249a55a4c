// The checkout: fields and total follow the country, and Stripe's card field and wallets turn a card into a token.
// Card numbers go to Stripe only. The server checks the address, and charges only the total that the form sends.
(() => {
  /** Stripe.js has no types here. @typedef {any} StripeObject */
  /** @type {StripeObject} */
  let stripe;
  /** Tells Stripe's elements about a new total. */
  let onNewTotal = () => {};
  /** Creates a token for the card field. @type {(() => Promise<StripeObject>) | undefined} */
  let createCardToken;
  /** The payments for which the bank has asked. @type {Set<string>} */
  const asked = new Set();

  /** @param {string} id @param {Document} page */
  const part = (id, page = document) => /** @type {HTMLElement} */ (page.getElementById(id));
  const form = () => /** @type {HTMLFormElement} */ (part("checkout"));
  /** @param {string} name */
  const field = (name) => /** @type {HTMLInputElement | null} */ (form().elements.namedItem(name));
  /** The total of a page, in Stripe's unit. @param {Document} page */
  const amountOf = (page = document) => Number(part("totals", page).dataset.amount);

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
  const loadCountry = async (country) =>
    readPage(await fetch(`/orders/${form().action.split("/").at(-2)}?${new URLSearchParams({ country })}`));

  /**
   * Shows the address fields and the total of another version of the page. What was typed stays.
   * @param {Document} page
   */
  const show = (page) => {
    const typed = new FormData(form());
    const focused = document.activeElement?.id;
    const canPay = part("pay") && !part("pay").hidden;
    // A parsed page shows the content of <noscript>.
    for (const fallback of page.querySelectorAll("noscript")) fallback.remove();
    for (const id of ["item", "address", "totals"]) part(id).replaceWith(part(id, page));
    for (const input of part("address").querySelectorAll("input")) input.value = String(typed.get(input.name) ?? "");
    if (canPay) part("pay").hidden = false;
    part("address").closest("details")?.setAttribute("open", "");
    if (focused) part(focused)?.focus();
    onNewTotal();
  };

  /** @param {string} country */
  const changeCountry = async (country) => {
    const page = await loadCountry(country);
    if (field("country")?.value !== country) return;
    if (part("totals", page).dataset.method === part("totals").dataset.method) {
      show(page);
      return;
    }
    // Shipping makes a free order cost something, or the reverse.
    form().append(Object.assign(document.createElement("input"), { type: "hidden", name: "update" }));
    form().submit();
  };

  /** Shows what is wrong with the address, without a new page that would empty the card field. */
  const checkAddress = async () => {
    if (!field("country")) return true;
    const body = new URLSearchParams(/** @type {any} */ (new FormData(form())));
    body.set("check", "");
    const response = await fetch(form().action, { method: "POST", body, redirect: "manual" }).catch(() => {
      throw new Error(part("card-message").dataset.offline);
    });
    if (response.status !== 422) return true;
    show(await readPage(response));
    /** @type {HTMLElement | null} */ (form().querySelector("[aria-invalid]"))?.focus();
    return false;
  };

  /** @param {StripeObject} elements @param {object} params */
  const createToken = async (elements, params) => {
    // The bank sends the buyer back to the order.
    const return_url = form().action.replace(/\/\w+$/, "");
    const { error, confirmationToken } = await stripe.createConfirmationToken({
      elements,
      params: { ...params, return_url },
    });
    if (error) throw error;
    return confirmationToken.id;
  };

  /** @param {string} token */
  const pay = (token) => {
    /** @type {HTMLInputElement} */ (field("payment_method")).value = token;
    form().requestSubmit(part("pay"));
  };

  /** @param {DOMStringMap} data */
  const createElements = ({ currency }) => {
    const theme = matchMedia("(prefers-color-scheme: dark)").matches ? "night" : "stripe";
    const options = { mode: "payment", amount: amountOf(), currency, paymentMethodTypes: ["card"] };
    return stripe.elements({ ...options, appearance: { theme } });
  };

  /** What Radar gets to know about the buyer. @param {DOMStringMap} data */
  const buyerParams = ({ email, name: accountName }) => {
    /** @param {string} name */
    const value = (name) => field(name)?.value.trim() || undefined;
    const name = value("name") ?? (accountName || undefined);
    const address = {
      line1: value("line1"),
      line2: value("line2"),
      city: value("city"),
      state: value("region"),
      postal_code: value("postal_code"),
      country: value("country"),
    };
    const shipping = address.country ? { name, phone: value("phone"), address } : undefined;
    return { payment_method_data: { billing_details: { email, name } }, shipping };
  };

  /** @param {DOMStringMap} data */
  const mountCard = (data) => {
    const elements = createElements(data);
    // Link would need its own hosts in the content security policy, and also takes other methods than cards.
    const wallets = { link: "never", applePay: "never", googlePay: "never" };
    const card = elements.create("payment", { wallets });
    card.on("loaderror", () => {
      part("pay").hidden = true;
      say(part("card-message").dataset.unloaded ?? "");
    });
    card.mount("#card-field");
    part("pay").hidden = false;
    createCardToken = async () => {
      const { error } = await elements.submit();
      if (error) throw error;
      return (await checkAddress()) ? createToken(elements, buyerParams(data)) : undefined;
    };
    return elements;
  };

  /** Copies a wallet's address into the form. @param {StripeObject} event */
  const fillAddress = ({ shippingAddress: { name, address }, billingDetails }) => {
    // Where addresses have no city, as in the Emirates, wallets put the region there.
    const region = address.state || (field("city") ? "" : address.city);
    const values = { name, region, phone: billingDetails?.phone, line2: "", ...address };
    for (const input of part("address").querySelectorAll("input")) input.value = values[input.name] ?? "";
  };

  /**
   * The wallets have their own `elements`, because their total follows the address in the wallet.
   * @param {DOMStringMap} data
   */
  const mountWallets = (data) => {
    const elements = createElements(data);
    const countries = [...(part("field-country")?.querySelectorAll("option") ?? [])].map(({ value }) => value);
    const ships = countries.length > 0;
    /** The total that the wallet shows. */
    let shown = amountOf();
    /** @param {number} amount */
    const setTotal = (amount) => {
      shown = amount;
      return elements.update({ amount });
    };
    const prices = () => {
      const subtotal = Number(data.subtotal);
      const item = { name: data.item, amount: subtotal };
      if (!ships) return { lineItems: [item] };
      const amount = shown - subtotal;
      const shippingRates = [{ id: "shipping", displayName: data.shipping, amount }];
      return { lineItems: [item, { name: data.shipping, amount }], shippingRates };
    };
    const wallets = elements.create("expressCheckout", {
      paymentMethods: { link: "never", paypal: "never", amazonPay: "never", klarna: "never" },
      // The law wants a button that says that it buys.
      buttonType: { applePay: "buy", googlePay: "buy" },
      buttonHeight: 52,
      billingAddressRequired: true,
      ...(ships && { shippingAddressRequired: true, allowedShippingCountries: countries }),
      ...prices(),
    });
    wallets.on("ready", (/** @type {StripeObject} */ event) => {
      part("wallets").classList.toggle("ready", Boolean(event.availablePaymentMethods));
    });
    wallets.on("click", (/** @type {StripeObject} */ event) => {
      // A wallet supplies an address, but not the name and the slot of a pickup.
      if (!field("slot") || form().reportValidity()) event.resolve(prices());
      else event.reject();
    });
    wallets.on("cancel", () => setTotal(amountOf()));
    wallets.on("shippingaddresschange", async (/** @type {StripeObject} */ event) => {
      const { country } = event.address;
      const page = countries.includes(country) && (await loadCountry(country).catch(() => undefined));
      if (!page || !amountOf(page)) return event.reject();
      await setTotal(amountOf(page));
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
          const { country } = event.shippingAddress.address;
          show(await loadCountry(country));
          fillAddress(event);
          const isServed = field("country")?.value === country && amountOf() === confirmed;
          if (!isServed || !(await checkAddress())) return event.paymentFailed({ reason: "invalid_shipping_address" });
        }
        isWalletOpen = false;
        pay(await createToken(elements, { payment_method_data: { billing_details: { email: data.email } } }));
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
    const { error } = await stripe.handleNextAction({ clientSecret });
    if (error) say(error.message);
  };

  const start = () => {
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
      if (!asked.has(clientSecret)) askBank(clientSecret);
    } else if (!mounted) {
      // A live update of the page empties the field and removes this mark.
      place.dataset.mounted = "true";
      const card = mountCard(place.dataset);
      const setWalletTotal = mountWallets(place.dataset);
      onNewTotal = () => {
        card.update({ amount: amountOf() });
        setWalletTotal(amountOf());
      };
    }
  };

  document.addEventListener("change", ({ target }) => {
    // If this fails, the server asks again with the right fields and total.
    if (target instanceof HTMLSelectElement && target.matches("#checkout [name=country]")) {
      changeCountry(target.value).catch(() => {});
    }
  });

  // Before the listener of shop.js, which ignores a second submission.
  document.addEventListener(
    "submit",
    async (event) => {
      if (event.target !== form() || !part("card-field") || field("payment_method")?.value) return;
      event.preventDefault();
      const total = field("total")?.value;
      part("pay").toggleAttribute("disabled", true);
      say("");
      const token = await createCardToken?.().catch((error) => say(error.message));
      part("pay").toggleAttribute("disabled", false);
      // The total may have changed after the press, if the country was changed just before.
      if (token && field("total")?.value === total) pay(token);
    },
    true,
  );

  // A page from the back/forward cache has a token that was used, and its order may be paid.
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) location.reload();
  });
  document.addEventListener("htmx:after:swap", start);
  start();
})();
