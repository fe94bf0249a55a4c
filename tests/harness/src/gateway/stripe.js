// Stands for https://js.stripe.com/v3/: the part that the shop's pages use, with Stripe's results and errors.
(() => {
  "use strict";
  const { origin } = new URL(document.currentScript.src);
  const misuse = (message) => Object.assign(new Error(message), { name: "IntegrationError" });

  const frame = (path, title, style) => {
    const made = Object.assign(document.createElement("iframe"), { src: origin + path, title });
    made.style.cssText = `border: 0; ${style}`;
    return made;
  };

  // The card number that was typed when `submit` was called, by its elements.
  const submitted = new WeakMap();

  const elements = ({ mode, amount, currency } = {}) => {
    if (mode !== "payment" || !Number.isInteger(amount) || amount <= 0 || !/^[a-z]{3}$/.test(currency)) {
      throw misuse("elements() needs a mode, an amount in the smallest unit, and a currency in lower case.");
    }
    let field;
    const create = (type, { wallets } = {}) => {
      // Stripe offers Link in card fields unless it is turned off.
      if (wallets?.link !== "never") throw misuse("Link needs hosts that the shop's content security policy lacks.");
      if (type !== "payment" || field) throw misuse(`An Element of type ${type} cannot be created here.`);
      field = frame("/v3/card", "Secure payment input frame", "width: 100%; height: 5rem");
      const loaded = new Promise((resolve) => field.addEventListener("load", resolve, { once: true }));
      field.typed = () => loaded.then(() => new Promise((resolve) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = ({ data }) => resolve(data.trim());
        field.contentWindow.postMessage("typed", origin, [port2]);
      }));
      return {
        mount(place) {
          const found = typeof place === "string" ? document.querySelector(place) : place;
          if (!found) throw misuse(`${place} applies to no DOM elements that are currently on the page.`);
          found.replaceChildren(field);
        },
      };
    };
    const own = {
      create,
      async submit() {
        if (!field?.isConnected) throw misuse("submit() needs a mounted Payment Element.");
        const number = await field.typed();
        if (!number) return { error: { type: "validation_error", code: "incomplete_number", message: "Your card number is incomplete." } };
        submitted.set(own, number);
        return {};
      },
    };
    return own;
  };

  window.Stripe = (key, { stripeAccount } = {}) => {
    if (!key?.startsWith("pk_")) throw misuse("Please call Stripe() with your publishable key.");
    const headers = { authorization: `Bearer ${key}`, ...(stripeAccount && { "stripe-account": stripeAccount }) };
    return {
      elements,
      async createConfirmationToken({ elements: own, params = {} }) {
        const number = submitted.get(own);
        if (!number) throw misuse("elements.submit() must be called before stripe.createConfirmationToken().");
        const body = new URLSearchParams({ "card[number]": number, return_url: params.return_url ?? "" });
        const answer = await fetch(`${origin}/v1/confirmation_tokens`, { method: "POST", headers, body });
        const shown = await answer.json();
        return answer.ok ? { confirmationToken: shown } : { error: shown.error };
      },
      handleNextAction({ clientSecret }) {
        const bank = frame(`/v3/authenticate?client_secret=${encodeURIComponent(clientSecret)}`, "Your bank", "position: fixed; inset: 0; z-index: 9; width: 100%; height: 100%; background: #fff");
        return new Promise((resolve) => {
          const answered = ({ source, data }) => {
            if (source !== bank.contentWindow) return;
            window.removeEventListener("message", answered);
            bank.remove();
            resolve(data);
          };
          window.addEventListener("message", answered);
          document.body.append(bank);
        });
      },
    };
  };
})();
