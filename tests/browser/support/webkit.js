// The system's WebKit, by WebDriver. Playwright itself drives only its own builds of that engine.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect } from "@playwright/test";

import { nodes } from "./environment.js";

const PORT = process.env.WEBDRIVER_PORT ?? "4444";

/** @type {(method: string, path: string, body?: object) => Promise<any>} */
async function send(method, path, body) {
  const response = await fetch(`http://127.0.0.1:${PORT}${path}`, { method, body: JSON.stringify(body) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${path}: ${value.error} ${value.message}`);
  return value;
}

class Page {
  /** @param {string} session The path of a WebDriver session. */
  constructor(session) {
    this.session = session;
  }

  /** @param {string} path */
  goto(path) {
    return send("POST", `${this.session}/url`, { url: nodes[0] + path });
  }

  /** @param {string} expression */
  evaluate(expression) {
    return send("POST", `${this.session}/execute/sync`, { script: `return ${expression}`, args: [] });
  }

  /** @param {string} expression */
  waitFor(expression) {
    return expect(async () => expect(await this.evaluate(expression), expression).toBe(true)).toPass();
  }

  /** @param {string} words */
  waitForText(words) {
    return expect(async () => expect(await this.evaluate("document.body.innerText")).toContain(words)).toPass();
  }

  /** @param {string} selector */
  click(selector) {
    return this.#act(selector, "click", {});
  }

  /** @type {(selector: string, text: string) => Promise<void>} */
  type(selector, text) {
    return this.#act(selector, "value", { text });
  }

  /**
   * WebDriver refuses an element that is missing, hidden or covered, so this waits until it is usable.
   * @type {(selector: string, action: string, body: object) => Promise<void>}
   */
  #act(selector, action, body) {
    return expect(async () => {
      await this.waitFor("document.readyState === 'complete'");
      await this.evaluate(`document.querySelector(${JSON.stringify(selector)}).scrollIntoView({ block: "center" })`);
      const element = await send("POST", `${this.session}/element`, { using: "css selector", value: selector });
      await send("POST", `${this.session}/element/${Object.values(element)[0]}/${action}`, body);
    }, selector).toPass();
  }
}

/** @param {import("node:child_process").ChildProcess} child */
async function stop(child) {
  if (child.kill()) await once(child, "exit");
}

/**
 * Starts a browser with these arguments, on a display of its own.
 * @type {(args: string[], use: (page: Page) => Promise<void>) => Promise<void>}
 */
export async function withWebKit(args, use) {
  const display = spawn("Xvfb", ["-displayfd", "1", "-nolisten", "tcp"], { stdio: ["ignore", "pipe", "ignore"] });
  const [number] = await once(display.stdout, "data");
  const env = { ...process.env, DISPLAY: `:${Number(number)}`, GDK_BACKEND: "x11", LANGUAGE: "en_US" };
  const driver = spawn("WebKitWebDriver", [`--port=${PORT}`, "--host=127.0.0.1"], { env, stdio: "ignore" });

  try {
    await expect(() => send("GET", "/status")).toPass();
    const alwaysMatch = { "webkitgtk:browserOptions": { args: ["--automation", ...args] } };
    const { sessionId } = await send("POST", "/session", { capabilities: { alwaysMatch } });
    await use(new Page(`/session/${sessionId}`));
    await send("DELETE", `/session/${sessionId}`);
  } finally {
    await stop(driver);
    // After a failure, the browser ends with its display.
    await stop(display);
  }
}
