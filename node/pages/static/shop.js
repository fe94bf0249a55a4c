// Countdowns, local times, announcements and keyboard shortcuts. Pages work without this script.
(() => {
  const page = document.documentElement;
  const { then } = /** @type {HTMLElement} */ (document.currentScript).dataset;
  const announcements = /** @type {HTMLElement} */ (document.getElementById("announcements"));
  const { opens = "", copied = "" } = announcements.dataset;
  /** @type {(selector: string) => NodeListOf<HTMLElement>} */
  const all = (selector) => page.querySelectorAll(selector);
  /** @type {(event: Event, selector: string) => HTMLElement | null} */
  const closest = ({ target }, selector) => (target instanceof Element ? target.closest(selector) : null);
  const announce = (text = "") => announcements.replaceChildren(text);

  // The page's language in the visitor's region. Others read English with 24 hours, as the server writes it.
  const language = [...navigator.languages, "en-GB"].find((tag) => tag.split("-")[0] === page.lang) ?? page.lang;
  const days = new Intl.NumberFormat(language, { style: "unit", unit: "day", unitDisplay: "long" });
  const nearDays = new Intl.RelativeTimeFormat(language, { numeric: "auto" });
  // Countdowns use the server's time, as the local clock may be wrong.
  let offset = Number(page.dataset.now) - Date.now();
  const now = () => Date.now() + offset;
  const pad = (number = 0) => String(number).padStart(2, "0");

  const left = (until = "") => {
    const seconds = Math.max(0, Math.round((Date.parse(until) - now()) / 1000));
    const hours = Math.floor(seconds / 3600);
    if (hours >= 48) return days.format(Math.floor(hours / 24));
    const rest = `${pad(Math.floor(seconds / 60) % 60)}:${pad(seconds % 60)}`;
    return hours ? `${hours}:${rest}` : rest;
  };

  const announced = new Map();
  const tick = () => {
    for (const clock of all("time[data-until]")) {
      const text = left(clock.dataset.until).replace(/^0/, "short" in clock.dataset ? "" : "0");
      if (clock.textContent === text) continue;
      clock.textContent = text;
      // Screen readers announce a countdown only three times.
      if ("opens" in clock.dataset && ["10:00", "05:00", "01:00"].includes(text)) {
        announce(opens.replace("{}", text.slice(0, 2).replace(/^0/, "")));
      }
    }
    for (const { id, dataset } of all("[data-announce]")) {
      if (announced.has(id) && announced.get(id) !== dataset.announce) announce(dataset.announce);
      announced.set(id, dataset.announce);
    }
  };

  const showLocalTimes = () => {
    const clock = /** @type {const} */ ({ hour: "numeric", minute: "2-digit" });
    const midnight = (at = 0) => new Date(at).setHours(0, 0, 0, 0);
    for (const moment of all("time[data-local]")) {
      const at = new Date(moment.getAttribute("datetime") ?? "");
      const year = at.getFullYear() === new Date(now()).getFullYear() ? undefined : "numeric";
      // Rounded, since a day can have 23 or 25 hours.
      const distance = Math.round((midnight(at.getTime()) - midnight(now())) / 86_400_000);
      let text = at.toLocaleString(language, { weekday: "short", day: "numeric", month: "short", year, ...clock });
      // Browsers do not know that the first of a month is an ordinal in French.
      if (page.lang === "fr") text = text.replace(/\b1 (?=\p{L})/u, "1er ");
      if (moment.dataset.local === "near" && [0, 1].includes(distance)) {
        text = `${nearDays.format(distance, "day")}, ${at.toLocaleTimeString(language, clock)}`;
      }
      moment.textContent = text;
      moment.removeAttribute("data-local");
    }
  };

  // The script for live updates and the stylesheets of other pages are loaded after the first paint.
  new PerformanceObserver((_, paint) => {
    paint.disconnect();
    if (then) document.head.append(Object.assign(document.createElement("script"), { src: then }));
    for (const { dataset } of all("style[data-file]")) {
      const link = { rel: "prefetch", as: "style", href: dataset.file };
      document.head.append(Object.assign(document.createElement("link"), link));
    }
  }).observe({ type: "paint", buffered: true });

  const refresh = () => {
    showLocalTimes();
    tick();
    if (navigator.clipboard) for (const button of all("button[data-copy]")) button.hidden = false;
  };
  refresh();
  setInterval(tick, 500);
  document.addEventListener("htmx:after:swap", refresh);

  // A page from a cache, or one fetched before the click, has an old time. If the local clock disagrees with it, either
  // may be wrong, and a response that no cache keeps decides.
  if (Math.abs(offset) > 1000 && all("time[data-until]").length) {
    const asked = Date.now();
    const correct = (/** @type {Response} */ { headers }) => {
      // The header has whole seconds, rounded down, so a local clock that fits it is more exact.
      const time = Date.parse(headers.get("date") ?? "");
      const fits = time <= Date.now() && asked < time + 1000;
      if (time) offset = Math.max(offset, fits ? 0 : time + 500 - Date.now());
      refresh();
    };
    fetch("/livez", { cache: "no-store" }).then(correct, () => {});
  }

  document.addEventListener("keydown", (event) => {
    const isTyping = closest(event, "input, textarea, select, [contenteditable]");
    const field = all("main [data-slash]")[0] ?? all("[data-slash]")[0];
    if (event.key !== "/" || isTyping || event.ctrlKey || event.metaKey || !(field instanceof HTMLInputElement)) return;
    event.preventDefault();
    field.focus();
    field.select();
  });

  document.addEventListener("click", async (event) => {
    // This button only catches the Enter key, so scripts must not take it for a submission.
    if (closest(event, "[formmethod=dialog]")) event.preventDefault();
    // The clicked picture morphs into the main image of the next page.
    const picture = closest(event, ".card a")?.querySelector("img");
    if (picture) {
      for (const other of all(".stage, .card img")) other.style.viewTransitionName = "none";
      picture.style.viewTransitionName = "art";
    }
    const source = closest(event, "[data-copy]");
    if (!source || !navigator.clipboard) return;
    const label = source.textContent ?? "";
    await navigator.clipboard.writeText(source.dataset.copy || label);
    announce(copied);
    if (!source.dataset.copy || label === copied) return;
    source.textContent = copied;
    setTimeout(() => source.replaceChildren(label), 2000);
  });

  // What "More" could not load is opened as a page, which says why.
  document.addEventListener("htmx:response:error", ({ target }) => {
    if (target instanceof HTMLAnchorElement && target.href) location.assign(target.href);
  });

  // The live updates say that the browser has no session. That is news only to a page with the menu of an account.
  const leave = () => location.assign(`/sign-in?signed_out=true&next=${encodeURIComponent(location.pathname)}`);
  if (all("details.me").length) document.addEventListener("signed-out", leave, { capture: true, once: true });

  document.addEventListener("submit", (event) => {
    const form = /** @type {HTMLFormElement} */ (event.target);
    // A search changes the URL without a new page.
    if (form.matches("[action='/language']")) form.next.value = location.pathname + location.search;
    // Repeated submissions are ignored.
    if (event.defaultPrevented || form.method !== "post") return;
    if (form.dataset.sent) event.preventDefault();
    form.dataset.sent = "1";
    setTimeout(() => delete form.dataset.sent, 4000);
  });

  // A page that is restored from the back/forward cache needs new idempotency keys.
  addEventListener("pageshow", ({ persisted }) => {
    for (const press of persisted ? all("input[name=press]") : []) {
      press.setAttribute("value", crypto.getRandomValues(new Uint32Array(4)).join("-"));
    }
  });
})();
