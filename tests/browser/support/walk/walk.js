// Walks checkouts at random, and checks their promises after each step.
//
// `WALK_SEED` is the seed of the first story, and `WALK_MINUTES` goes on with the next seeds for that long.
import { expect, test } from "@playwright/test";

import { checkPromises } from "./promises.js";
import { arrive, changeBrowser, payInTheEnd, STEPS } from "./steps.js";
import { registerRival, Story } from "./story.js";

const STEPS_MAX = 14;
/** One press may save a code, and another may find that a code has changed. */
const PRESSES_TO_PAY = 3;

async function chooseStep(story) {
  const choices = [];
  for (const [step, weight, isPossible] of STEPS) {
    if (!isPossible || (await isPossible(story))) choices.push(...Array(weight).fill(step));
  }
  return story.pick(choices);
}

async function take(story, step, ...parameters) {
  story.log.push(`\n  ${step.name}`);
  await step(story, ...parameters);
  if (!story.isPaid) await checkPromises(story);
}

async function play(story) {
  await take(story, arrive);
  for (let count = 0; count < STEPS_MAX && !story.isPaid; count += 1) await take(story, await chooseStep(story));

  if (story.hasStripe && !story.hasScripts) {
    if (story.isSignedIn && !story.account) return;
    await take(story, changeBrowser, true);
  }
  for (let count = 0; count < PRESSES_TO_PAY && !story.isPaid; count += 1) await take(story, payInTheEnd);
  expect(story.isPaid, "a complete checkout can be paid").toBe(true);
}

/** Plays this many stories, or as many as fit into `WALK_MINUTES`. `shop` has what a `Story` needs. */
export async function walk(request, shop, stories) {
  const minutes = Number(process.env.WALK_MINUTES ?? 0);
  const firstSeed = Number(process.env.WALK_SEED ?? 1);
  const endsAt = Date.now() + minutes * 60_000;
  test.setTimeout(test.info().timeout + minutes * 60_000);

  const rival = await registerRival(request);
  const failures = [];
  const counts = { stories: 0, steps: 0, paid: 0 };
  for (let seed = firstSeed; minutes ? Date.now() < endsAt : seed < firstSeed + stories; seed += 1) {
    const story = new Story(seed, shop);
    await story.openShop(rival);
    try {
      await play(story);
    } catch (error) {
      failures.push(seed);
      await story.page.screenshot({ path: test.info().outputPath(`${seed}.png`), fullPage: true }).catch(() => {});
      console.error(`WALK_SEED=${seed}: ${error.message.split("\n\nCall Log")[0]}${story.log.join(" ")}\n`);
    }
    await story.close();
    counts.stories += 1;
    counts.steps += story.log.filter((entry) => entry.startsWith("\n")).length;
    counts.paid += Number(story.isPaid);
  }

  console.log(`from WALK_SEED=${firstSeed}: ${JSON.stringify(counts)}`);
  expect(failures, "the seeds of the stories that failed").toEqual([]);
}
