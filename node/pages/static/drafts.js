// Keeps the planner's unfinished forms in this browser, and offers to continue them.
(() => {
  // @ts-expect-error `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  const PREFIX = "livedrop-draft:";
  // Names the draft that this tab has submitted, until the next page tells whether it was saved.
  const SUBMITTED = "livedrop-submitted";
  const KEEP_MS = 30 * 86_400_000;
  /** @typedef {{action: string, at: number, fields: [string, string][]}} Draft */

  /**
   * Storage can be full or turned off, and the planner works without it.
   * @param {() => void} use
   */
  const tryStorage = (use) => {
    try {
      use();
    } catch {}
  };

  const box = document.getElementById("drafts");
  // Only the page of a drop that was just saved has this script without the box.
  tryStorage(() => {
    if (!box) localStorage.removeItem(sessionStorage.getItem(SUBMITTED) ?? "");
    sessionStorage.removeItem(SUBMITTED);
  });
  if (!box) return;
  const { action = "", account, token = "" } = box.dataset;
  const prefix = `${PREFIX}${account}:`;
  const form = /** @type {HTMLFormElement | null} */ (document.querySelector("form.planner"));
  const id = /** @type {HTMLInputElement | null} */ (form?.elements.namedItem("draft") ?? null);

  /** @type {(key: string, draft: Draft) => void} */
  const resume = (key, { fields }) => {
    const copy = Object.assign(document.createElement("form"), { method: "post", action, hidden: true });
    for (const [name, value] of [...fields, ["form_token", token], ["intent", "resume"]]) {
      copy.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
    }
    // If it was published after all, the server goes to its drop.
    sessionStorage.setItem(SUBMITTED, key);
    document.body.append(copy);
    copy.submit();
  };

  /** @type {(key: string, draft: Draft) => void} */
  const offer = (key, draft) => {
    const rows = draft.fields.filter(([name]) => /^item\d+$/.test(name)).map(([, value]) => value.split("\t"));
    const typed = Object.fromEntries(draft.fields);
    const time = new Date(draft.at).toLocaleString(document.documentElement.lang, {
      dateStyle: "medium",
      timeStyle: "short",
    });
    const label = [t("script-draft-from", time), typed.title || typed.item_name0 || typed.subject];
    if (rows.length > 1) label.push(t("script-draft-items", rows.length));
    const line = Object.assign(document.createElement("p"), { className: "notice row" });
    const textContent = label.filter(Boolean).join(" · ");
    line.append(Object.assign(document.createElement("span"), { className: "grow", textContent }));
    /** @type {(textContent: string, className: string, act: () => void) => void} */
    const addButton = (textContent, className, act) => {
      const button = Object.assign(document.createElement("button"), { type: "button", textContent, className });
      button.addEventListener("click", act);
      line.append(button);
    };
    addButton(t("script-draft-continue"), "secondary", () => resume(key, draft));
    addButton(t("script-draft-discard"), "plain", () => {
      if (!confirm(t("script-draft-confirm"))) return;
      const products = new Set(rows.filter(([product, origin]) => product && origin === "photo").map(([id]) => id));
      const body = new URLSearchParams({ form_token: token, discard: [...products].join(",") });
      fetch("/studio/drops/drafts", { method: "POST", body, keepalive: true }).catch(() => undefined);
      localStorage.removeItem(key);
      line.remove();
    });
    box.append(line);
    box.hidden = false;
  };

  tryStorage(() => {
    for (const key of Object.keys(localStorage).filter((key) => key.startsWith(PREFIX))) {
      const draft = /** @type {Draft} */ (JSON.parse(localStorage[key]));
      if (draft.at < Date.now() - KEEP_MS) localStorage.removeItem(key);
      else if (key.startsWith(prefix) && draft.action === action && !id?.value) offer(key, draft);
    }
  });
  if (!form || !id) return;

  const save = () => {
    id.value ||= crypto.getRandomValues(new Uint32Array(2)).join("-");
    const isKept = (name = "") => !["form_token", "press"].includes(name);
    const fields = [...new FormData(form)].filter(([name, value]) => typeof value === "string" && isKept(name));
    tryStorage(() => localStorage.setItem(prefix + id.value, JSON.stringify({ action, at: Date.now(), fields })));
  };
  // The server may have changed the rows.
  if (id.value) save();
  form.addEventListener("input", save);
  form.addEventListener("submit", () => {
    save();
    tryStorage(() => sessionStorage.setItem(SUBMITTED, prefix + id.value));
  });
})();
