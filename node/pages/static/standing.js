// Keeps the statement of where a signed-in visitor stands up to date. Without this script, the page reloads instead.
(() => {
  /** @type {(selector: string) => HTMLElement | null} */
  const find = (selector) => document.querySelector(selector);
  const standing = () => /** @type {HTMLElement} */ (find("#standing"));
  const dropUrl = `/drops/${find(".state")?.id.slice("state-".length)}`;

  // A result is brought into view once. A page that was loaded with it stays where it is.
  const currentStage = () => ["entered", "turn", "waiting"].find((name) => find(`#room .${name}`));
  let knownStage = currentStage();
  const showResult = () => {
    const stage = currentStage();
    const hasWon = stage === "turn" && knownStage !== "turn";
    const hasLost = stage === "waiting" && knownStage === "entered";
    knownStage = stage;
    if (!hasWon && !hasLost) return;

    // The page of one item has no statement.
    if (!find("#statement")) return hasWon && location.assign(dropUrl);
    find("#statement")?.classList.add("arriving");
    scrollTo(0, 0);
  };
  document.addEventListener("htmx:after:swap", showResult);

  // The event of a waiting room names the order, if there is one. The cart bar has yet to learn of its lines.
  const reportOrder = (/** @type {Event} */ event) => {
    if (/** @type {CustomEvent} */ (event).detail.data) document.dispatchEvent(new Event("standing-changed"));
  };
  document.addEventListener("result", reportOrder, true);

  /** The words of these parts of a page, without the times, which scripts rewrite. */
  const wordsIn = (/** @type {Document} */ page) => {
    const copy = document.createElement("div");
    for (const part of page.querySelectorAll("#standing, #verdict")) copy.append(part.cloneNode(true));
    for (const time of copy.querySelectorAll("time")) time.remove();
    return copy.textContent?.replace(/\s/g, "");
  };

  // Other live updates are everybody's, so the page asks what has become of a reservation or a place on the waitlist.
  const refresh = async () => {
    const sku = find("[name=shown]")?.getAttribute("value");
    const response = await fetch(sku ? `${dropUrl}?${new URLSearchParams({ sku })}` : dropUrl, { cache: "no-store" });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    const next = page.getElementById("standing");
    if (!response.ok || !next) return;
    standing().dataset.refresh = next.dataset.refresh ?? "";
    if (wordsIn(page) === wordsIn(document)) return;

    for (const part of page.querySelectorAll("#standing, #verdict, #actions")) find(`#${part.id}`)?.replaceWith(part);
    find("#announcements")?.replaceChildren(next.querySelector("b")?.textContent ?? "");
    document.dispatchEvent(new Event("htmx:after:swap"));
    document.dispatchEvent(new Event("standing-changed"));
  };
  document.addEventListener("picks-edited", () => find(".state:is(.upcoming, .entering)") || refresh().catch(() => {}));

  const refreshInView = async () => {
    if (standing().dataset.refresh && !document.hidden) await refresh().catch(() => {});
  };
  document.addEventListener("visibilitychange", refreshInView);
  document.addEventListener("reconnected", refreshInView);

  const follow = async () => {
    const root = document.documentElement;
    // A visitor can join the waitlist at any time.
    while (root.isConnected) {
      const delay = Number(standing().dataset.refresh || 3) * 1_000 + Math.random() * 2_000;
      await new Promise((resolve) => setTimeout(resolve, delay));
      // Timers outlive a page that `retry.js` has replaced.
      if (root.isConnected) await refreshInView();
    }
  };
  follow();
})();
