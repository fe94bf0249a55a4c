// Stripe's card field on the page of an order. What is typed there goes to Stripe, and the form sends a token for it.
(() => {
  "use strict";
  const { lang } = document.documentElement;
  // `assets.rs` puts the texts here.
  const t = TEXTS(lang);
  const asked = new Set();
  let stripe, elements;

  const say = (text) => {
    const place = document.getElementById("card-message");
    if (place) place.textContent = text;
  };

  const mount = (form) => {
    const theme = matchMedia("(prefers-color-scheme: dark)").matches ? "night" : "stripe";
    const { amount, currency } = form.dataset;
    elements = stripe.elements({ mode: "payment", amount: Number(amount), currency, paymentMethodTypes: ["card"], appearance: { theme } });
    // Link would need its own hosts in the content security policy, and also takes other means than cards.
    elements.create("payment", { wallets: { link: "never" } }).mount("#card-field");
    form.querySelector("button").hidden = false;
  };

  const askBank = async (clientSecret) => {
    asked.add(clientSecret);
    const { error } = await stripe.handleNextAction({ clientSecret });
    if (error) say(error.message);
  };

  const start = () => {
    const [form, bank] = [document.querySelector("[data-card]"), document.querySelector("[data-client-secret]")];
    const { key, account } = (form ?? bank)?.dataset ?? {};
    if (!key) return;
    if (!window.Stripe) {
      say(t("script-no-card-field"));
      return;
    }
    stripe ??= window.Stripe(key, { locale: lang, ...(account && { stripeAccount: account }) });
    // An update of the page empties the field and removes the mark.
    const field = document.getElementById("card-field");
    if (form && !field.dataset.mounted) {
      field.dataset.mounted = "true";
      mount(form);
    }
    const { clientSecret } = bank?.dataset ?? {};
    if (clientSecret && !asked.has(clientSecret)) askBank(clientSecret);
  };

  const createToken = async (form) => {
    const { error } = await elements.submit();
    // The buyer's details are for Radar, and the bank sends the buyer back to this page.
    const params = { ...JSON.parse(form.dataset.params), return_url: location.origin + location.pathname };
    return error ? { error } : stripe.createConfirmationToken({ elements, params });
  };

  // Before the listener of shop.js, which ignores a second submission.
  document.addEventListener("submit", async (event) => {
    const form = event.target;
    if (!("card" in form.dataset) || form.elements.payment_method.value) return;
    event.preventDefault();
    const button = form.querySelector("button");
    button.disabled = true;
    say("");
    const { error, confirmationToken } = await createToken(form).catch((error) => ({ error }));
    button.disabled = false;
    if (error) {
      say(error.message);
      return;
    }
    form.elements.payment_method.value = confirmationToken.id;
    form.requestSubmit();
  }, true);

  // A page from the back/forward cache has a token that was used.
  window.addEventListener("pageshow", ({ persisted }) => { if (persisted) location.reload(); });
  document.addEventListener("htmx:after:swap", start);
  start();
})();
