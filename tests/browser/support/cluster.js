// The nodes of the cluster under test.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "@playwright/test";

import { nodes } from "./environment.js";

export const clusterStatus = async (url) => (await fetch(`${url}/v1/cluster`)).json();

/** Waits until there is a leader and every node is reachable. Returns the leader's id, and a follower. */
export async function healthyCluster() {
  let status;
  await expect(async () => {
    status = await clusterStatus(nodes[0]);
    expect(status.leader).toBeTruthy();
    expect(status.nodes.filter((node) => !node.reachable)).toEqual([]);
  }).toPass();
  return { leaderId: status.leader, follower: status.nodes.find((node) => node.id !== status.leader) };
}

/** Kills a node of the demo whose folder is `DEMO`. */
export function killNode(id) {
  process.kill(Number(readFileSync(join(process.env.DEMO, `node-${id}.pid`), "utf8")), "SIGKILL");
}
