// Stripe's fields and wallets turn a way to pay into a token, which checkout.js sends. Card numbers go to Stripe only.
(() => {
  /** Stripe.js has no types here. @typedef {any} StripeObject */
  /** @typedef {Record<string, string>} Fields */
  const { form, field, shownBy } = checkout;
  const orderUrl = location.origin + checkout.orderPath;
  /** @type {StripeObject} */
  let stripe;
  /** Tells Stripe's elements about a new total. */
  let onNewTotal = () => {};
  const CARDS = ["card"];
  /** The ways to pay that the card field was given. */
  let cardTypes = CARDS;
  /** The payments for which the bank has asked. @type {Set<string>} */
  const asked = new Set();

  /** The total of a page, in Stripe's unit. @param {Document} page */
  const amountOf = (page = document) => Number(part("totals", page).dataset.amount);

  /** @param {string} text */
  const say = (text) => {
    const message = part("card-message");
    if (message) message.textContent = text;
  };

  /** Why the order cannot be shipped to the country, the postal code or the state of a page. @param {Document} page */
  const refusalOf = (page) =>
    ["lost-country", "field-postal_code-error", "field-region-error"].map((id) => part(id, page)).find(Boolean)
      ?.textContent;

  /** @param {StripeObject} elements @param {object} params */
  const createToken = async (elements, params) => {
    // A card's bank sends the buyer back to the order. For other methods the server names a page that needs no session.
    const { error, confirmationToken } = await stripe.createConfirmationToken({
      elements,
      params: { ...params, return_url: orderUrl },
    });
    if (error) throw error;
    return confirmationToken.id;
  };

  /**
   * The token goes into this one request and never into the form, so no later payment can use it. Stripe takes it only
   * with the types that its elements had.
   * @param {Fields} shown @param {string} token @param {string[]} types
   */
  const pay = (shown, token, types) => {
    const list = part("card-field")?.dataset.list ?? "listed";
    return checkout.pay({ ...shown, payment_method: token, [list]: types.join(" ") });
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
  const createElements = ({ currency, list: listName }, cornerToken, types) => {
    // Stripe leaves out the allowed types that do not fit. The server names its list in the same way.
    const isFiltered = types.length > 1 && listName === "allowed";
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
    /** @param {Error} error */
    const explain = (error) => {
      fallBackToCards(error);
      say(error.message);
    };
    checkout.hooks.pay = async (shown) => {
      say("");
      const { error } = await elements.submit().catch((/** @type {Error} */ error) => ({ error }));
      if (error) return explain(error);
      if (!(await checkout.check(shown))) return;
      const token = await createToken(elements, buyerParams(data)).catch(explain);
      if (token) await pay(shown, token, types);
    };
    onNewTotal = () => {
      if (!part("card-field")) return;
      updateAmount(amountOf());
      setWalletTotal();
    };
  };

  /**
   * A wallet's address as the fields of the form.
   * @param {StripeObject} event @param {Document} page The checkout for its country. @returns {Fields}
   */
  const addressOf = ({ shippingAddress: { name, address }, billingDetails }, page) => {
    const { country, line1, line2, postal_code, city, state } = address;
    // Where addresses have no city, as in the Emirates, wallets put the region there.
    const region = state || (part("field-city", page) ? "" : city);
    const values = { country, name, line1, line2, postal_code, city, region, phone: billingDetails?.phone };
    return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, value ?? ""]));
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
    /** The lines and the total that the wallet shows. Only those are charged. */
    let shown = shownBy();
    /** The checkout whose amounts the wallet gets when it asks next. */
    let quoted = document;
    /** @param {Document} page */
    const setTotal = (page = document) => {
      quoted = page;
      return updateAmount(amountOf(page));
    };
    /** Answers the wallet. An open one learns of a new total in no other way. */
    const prices = () => {
      const bill = part("totals", quoted).dataset;
      shown = shownBy(quoted);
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
      ...(field("email") && { emailRequired: true }),
      ...(ships && { shippingAddressRequired: true, allowedShippingCountries: countries }),
      ...prices(),
    });
    wallets.on("ready", (/** @type {StripeObject} */ event) => {
      part("wallets").classList.toggle("ready", Boolean(event.availablePaymentMethods));
    });
    wallets.on("click", (/** @type {StripeObject} */ event) => {
      say("");
      // A wallet cannot wait for a new total, so a code that was only typed is applied instead of opening it.
      if (checkout.isBusy() || field("discount_code")?.value.trim()) {
        event.reject();
        part("apply")?.click();
        return say(data.again ?? "");
      }
      setTotal();
      // A wallet supplies both addresses, but no mailed code, no tick, and neither the name nor the slot of a pickup.
      const ownParts = field("slot") ? [form()] : [field("email_code"), field("terms")];
      const isReady = ownParts.every((own) => own?.reportValidity() ?? true);
      if (isReady) event.resolve(prices());
      else event.reject();
    });
    wallets.on("cancel", () => setTotal());
    wallets.on("shippingaddresschange", async (/** @type {StripeObject} */ event) => {
      const { country, postal_code, state } = event.address;
      const place = { country, postal_code: postal_code ?? "", region: state ?? "" };
      const page = countries.includes(country) && (await checkout.preview(place).catch(() => undefined));
      if (!page || !amountOf(page)) return event.reject();
      say(refusalOf(page) ?? "");
      if (refusalOf(page)) return event.reject();
      if (shownBy(page).cart !== shown.cart) {
        say(data.changed ?? "");
        checkout.followOrder().catch(() => {});
        return event.reject();
      }
      await setTotal(page);
      event.resolve(prices());
    });
    wallets.on("shippingratechange", (/** @type {StripeObject} */ event) => event.resolve(prices()));
    wallets.on("confirm", (/** @type {StripeObject} */ event) => {
      if (checkout.isBusy()) return event.paymentFailed({ reason: "fail" });
      const confirmed = shown;
      const address = ships ? addressOf(event, quoted) : {};
      const email = field("email")?.value === "" ? { email: event.billingDetails?.email ?? "" } : undefined;

      checkout.press(part("pay"), async () => {
        // Asking for a token closes the wallet, and `paymentFailed` throws from then on.
        let isWalletOpen = true;
        try {
          const { error } = await elements.submit();
          if (error) throw error;
          if (!(await checkout.check({ ...confirmed, ...address, ...email }))) {
            const isOfAddress = document.querySelector("#address [aria-invalid], #lost-country");
            return event.paymentFailed({ reason: isOfAddress ? "invalid_shipping_address" : "fail" });
          }
          isWalletOpen = false;
          const billing_details = { email: data.email };
          await pay(confirmed, await createToken(elements, { payment_method_data: { billing_details } }), CARDS);
        } catch (error) {
          say(/** @type {Error} */ (error).message);
          if (isWalletOpen) event.paymentFailed({ reason: "fail" });
        }
      });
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
    sessionStorage.setItem(PRESSED, orderUrl);
  };

  const forgetPress = () => {
    isLeaving = false;
    sessionStorage.removeItem(PRESSED);
  };

  /** Leads on to the bank once for each press. A buyer who comes back from there must be able to stay. */
  const goToBank = () => {
    if (isLeaving || !part("to-bank")) return;
    if (sessionStorage.getItem(PRESSED) !== orderUrl) return;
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
    startStripe();
    ifStorageWorks(goToBank);
  };

  document.addEventListener("click", ({ target }) => {
    // Swish and Cash App have no URL to follow: Stripe's script shows their QR code, or opens their app.
    const clientSecret = part("to-bank")?.parentElement?.dataset.clientSecret;
    if (target === part("to-bank") && clientSecret && stripe) askBank(clientSecret);
  });

  document.addEventListener("checkout-shown", () => onNewTotal());
  document.addEventListener("checkout-paying", () => ifStorageWorks(notePress));
  document.addEventListener("checkout-refused", () => ifStorageWorks(forgetPress));
  document.addEventListener("htmx:after:swap", start);
  start();
})();
