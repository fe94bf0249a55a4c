// Follows the live updates of a page, and connects again when they end or fall silent. Served as a part of live.js.
// It reads the stream itself, since EventSource hides keep-alives, and gives up after an error status.
(async () => {
  const source = document.querySelector("[hx-sse\\:connect]");
  if (!source) return;
  const { htmx } = /** @type {any} */ (window);
  /** A node sends a keep-alive after 15 seconds of silence at most. */
  const SILENCE_MS = 20_000;
  /** A stream that ends sooner counts as a failure. */
  const STEADY_MS = 10_000;
  /** A full node sends only the present state. Few pages show an order, and their buyers wait for a payment. */
  const POLL_MS = source.getAttribute("hx-sse:connect")?.includes("order=") ? 3_000 : 15_000;
  /** @type {Record<string, string>} */
  const headers = { "HX-Request": "true" };
  let connection = new AbortController();
  let failures = 0;
  let isBehind = false;
  let isPolling = false;

  const showMessage = async (message = "") => {
    const lines = message.split("\n");
    const field = (name = "") => {
      const values = lines.filter((line) => line.startsWith(`${name}:`)).map((line) => line.slice(name.length + 2));
      return values.join("\n");
    };
    const data = field("data");
    if (field("id")) headers["Last-Event-ID"] = field("id");
    if (field("event") === "no-stream") isPolling = true;
    if (field("event")) htmx.trigger(source, field("event"), { data });
    else if (data) await htmx.swap({ text: data, sourceElement: source, target: source, swap: "none" });
  };

  const read = async (/** @type {() => void} */ onData) => {
    const response = await fetch(source.getAttribute("hx-sse:connect") ?? "", { headers, signal: connection.signal });
    if (!response.ok || !response.body) return;
    showConnection("reconnecting", false);
    // Each stream begins with the present state of all that it follows. Other scripts ask for the rest.
    if (isBehind) htmx.trigger(source, "reconnected");
    isBehind = false;

    const reader = response.body.getReader();
    const decoder = new TextDecoder();
    let rest = "";
    for (;;) {
      const { done, value } = await reader.read();
      if (done || !source.isConnected) return;
      onData();
      const messages = (rest + decoder.decode(value, { stream: true })).split("\n\n");
      rest = messages.pop() ?? "";
      for (const message of messages) await showMessage(message);
    }
  };

  // Only news can show the button, so the page asks soon after its countdown ends, and more rarely if nothing opens.
  let pollsSinceCountdown = 0;
  const waitForNextPoll = async () => {
    const isCountdownOver = () => document.querySelector(".state [data-opens]")?.textContent === "00:00";
    const dueAt = performance.now() + POLL_MS * (0.5 + Math.random());
    while (performance.now() < dueAt && !isCountdownOver()) await backOff(0, 500);

    pollsSinceCountdown = isCountdownOver() ? pollsSinceCountdown + 1 : 0;
    if (pollsSinceCountdown > 0) await backOff(pollsSinceCountdown, POLL_MS);
  };

  // A page in the background needs no stream, and neither does one that retry.js has replaced.
  document.addEventListener("visibilitychange", () => document.hidden && connection.abort());
  new MutationObserver(() => source.isConnected || connection.abort()).observe(document, { childList: true });

  while (source.isConnected) {
    const openedAt = performance.now();
    let heardAt = openedAt;
    isPolling = false;
    connection = new AbortController();
    const watchdog = setInterval(() => performance.now() - heardAt > SILENCE_MS && connection.abort(), 1_000);
    await read(() => {
      heardAt = performance.now();
    }).catch(() => {});
    clearInterval(watchdog);
    connection.abort();

    if (document.hidden) {
      await new Promise((resolve) => document.addEventListener("visibilitychange", resolve, { once: true }));
      failures = 0;
      continue;
    }

    if (isPolling) {
      failures = 0;
      isBehind = true;
      await waitForNextPoll();
      continue;
    }

    // Nodes end streams for many reasons, and one that is replaced at once is no news.
    if (heardAt - openedAt > STEADY_MS) failures = 0;
    isBehind = failures > 0 || performance.now() - heardAt > SILENCE_MS;
    if (isBehind && source.isConnected) showConnection("reconnecting", true);
    await backOff(failures, 10_000);
    failures += 1;
  }
})();
