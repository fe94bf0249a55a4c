// Countdowns, local times, and keyboard shortcuts. Pages work without this script.
(() => {
  "use strict";
  const page = document.documentElement;
  const { then } = document.currentScript.dataset;
  const announcements = document.getElementById("announcements");
  // That of the page, as it is written where the visitor lives. Others read English with 24 hours, as the server writes it.
  const language = [...navigator.languages, "en-GB"].find((tag) => tag.split("-")[0] === page.lang) ?? page.lang;
  const days = new Intl.NumberFormat(language, { style: "unit", unit: "day", unitDisplay: "long" });
  const nearDays = new Intl.RelativeTimeFormat(language, { numeric: "auto" });
  // Countdowns use the server's time, as the local clock may be wrong.
  let offset = Number(page.dataset.now) - Date.now();
  const now = () => Date.now() + offset;
  const pad = (number) => String(number).padStart(2, "0");

  const left = (until) => {
    const seconds = Math.max(0, Math.round((until - now()) / 1000));
    const hours = Math.floor(seconds / 3600);
    if (hours >= 48) return days.format(Math.floor(hours / 24));
    const rest = `${pad(Math.floor(seconds / 60) % 60)}:${pad(seconds % 60)}`;
    return hours ? `${hours}:${rest}` : rest;
  };

  const announce = (text) => { announcements.textContent = text; };

  const updateCountdowns = () => {
    for (const clock of document.querySelectorAll("time[data-until]")) {
      const text = left(Date.parse(clock.dataset.until));
      if (clock.textContent === text) continue;
      clock.textContent = text;
      // Screen readers announce a countdown only three times.
      if ("opens" in clock.dataset && ["10:00", "05:00", "01:00"].includes(text)) announce(announcements.dataset.opens.replace("{}", parseInt(text, 10)));
    }
  };

  // As the server writes it: browsers do not know that the first of a month is an ordinal in French.
  const withFirst = (date) => (page.lang === "fr" ? date.replace(/\b1 (?=\p{L})/u, "1er ") : date);

  const showLocalTimes = () => {
    const clock = { hour: "2-digit", minute: "2-digit" };
    const midnight = (at) => new Date(at).setHours(0, 0, 0, 0);
    for (const moment of document.querySelectorAll("time[data-local]")) {
      const at = new Date(moment.dateTime);
      const year = at.getFullYear() === new Date(now()).getFullYear() ? undefined : "numeric";
      // Rounded, since a day can have 23 or 25 hours.
      const distance = Math.round((midnight(at) - midnight(now())) / 86_400_000);
      const isNear = moment.dataset.local === "near" && [0, 1].includes(distance);
      const date = { weekday: "short", day: "numeric", month: "short", year, ...clock };
      moment.textContent = isNear
        ? `${nearDays.format(distance, "day")}, ${at.toLocaleTimeString(language, clock)}`
        : withFirst(at.toLocaleString(language, date));
      moment.removeAttribute("data-local");
    }
  };

  // The script for live updates and the stylesheets of other pages are loaded after the first paint.
  new PerformanceObserver((_, paint) => {
    paint.disconnect();
    page.classList.add("seen");
    document.head.append(Object.assign(document.createElement("script"), { src: then }));
    for (const { dataset } of document.querySelectorAll("style[data-file]")) {
      document.head.append(Object.assign(document.createElement("link"), { rel: "prefetch", as: "style", href: dataset.file }));
    }
  }).observe({ type: "paint", buffered: true });

  const refresh = () => { showLocalTimes(); updateCountdowns(); };
  refresh();
  setInterval(updateCountdowns, 500);
  document.addEventListener("htmx:after:swap", refresh);

  // A page that was fetched before the click may be minutes old, and its time with it.
  if (performance.getEntriesByType("navigation")[0]?.deliveryType === "navigational-prefetch") {
    fetch("/robots.txt", { method: "HEAD", cache: "no-store" }).then(({ headers }) => {
      // The header has whole seconds, rounded down.
      const time = Date.parse(headers.get("date")) + 500;
      if (time) offset = time - Date.now();
      refresh();
    }, () => {});
  }

  document.addEventListener("keydown", (event) => {
    const typing = event.target.closest("input, textarea, select, [contenteditable]");
    if (event.key === "/" && !typing && !event.ctrlKey && !event.metaKey) {
      const field = document.querySelector("main [data-slash]") || document.querySelector("[data-slash]");
      if (field) { event.preventDefault(); field.focus(); field.select(); }
    }
  });

  document.addEventListener("click", (event) => {
    // The clicked picture morphs into the main image of the next page.
    const picture = event.target.closest(".card a")?.querySelector("img");
    if (picture) {
      document.querySelectorAll(".art > *").forEach((other) => { other.style.viewTransitionName = "none"; });
      picture.style.viewTransitionName = "art";
    }
    const copied = event.target.closest("[data-copy]");
    if (copied && navigator.clipboard) navigator.clipboard.writeText(copied.textContent).then(() => announce(announcements.dataset.copied));
  });

  // A search changes the address without a new page.
  document.querySelector("[action='/language']").addEventListener("submit", ({ target }) => {
    target.elements.next.value = location.pathname + location.search;
  });

  // What "More" could not load is opened as a page, which says why.
  document.addEventListener("htmx:response:error", ({ target }) => {
    if (target.matches?.("a[href]")) location.assign(target.href);
  });

  // Ignore repeated submissions of a form.
  document.addEventListener("submit", (event) => {
    if (event.defaultPrevented || event.target.method !== "post") return;
    if (event.target.dataset.sent) event.preventDefault();
    event.target.dataset.sent = "1";
    setTimeout(() => { delete event.target.dataset.sent; }, 4000);
  });

  // A page that is restored from the back/forward cache needs new idempotency keys.
  window.addEventListener("pageshow", ({ persisted }) => {
    if (!persisted) return;
    for (const press of document.querySelectorAll("input[name=press]")) {
      press.value = Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
    }
  });
})();
