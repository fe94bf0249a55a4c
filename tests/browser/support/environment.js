// The nodes under test, the system's browser, and timeouts.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** The URLs of the nodes. */
export const nodes = process.env.NODES.split(" ");

/** Multiplies a timeout by `LIVEDROP_TIME_FACTOR`, which is set on slow or busy machines. */
export const scaled = (ms) => ms * Number(process.env.LIVEDROP_TIME_FACTOR || 1);

/** Only guards against hangs: an idle machine reaches most states within a second or two. */
export const TIMEOUT_MS = scaled(60_000);

/** The options that launch the first of these binaries that is in `PATH`. */
export function launchOptions(...binaries) {
  const folders = process.env.PATH.split(delimiter);
  const paths = binaries.flatMap((name) => folders.map((folder) => join(folder, name)));
  return { executablePath: paths.find((path) => existsSync(path)) };
}
