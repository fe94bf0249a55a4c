// Mock-ups of the link previews that three chat apps draw from Open Graph tags.
import { join } from "node:path";

const STYLE = `
  body { font: 15px/1.4 sans-serif; display: flex; flex-wrap: wrap; gap: 24px; padding: 16px; align-items: start }
  a { overflow-wrap: anywhere }
  .lines { display: -webkit-box; -webkit-line-clamp: 2; -webkit-box-orient: vertical; overflow: hidden }
  .grey { color: #667781; font-size: 13px }`;

const CHATS = {
  whatsapp: ({ title, description, url, image }) => `
    <article style="width:330px;background:#d9fdd3;border-radius:8px;padding:4px">
      <div style="background:#cdf1c8;border-radius:6px;overflow:hidden">
        <img src="${image}" style="width:100%;display:block">
        <div style="padding:8px 10px">
          <b class="lines">${title}</b>
          <div class="lines grey">${description}</div>
          <small class="grey">${new URL(url).host}</small>
        </div>
      </div>
      <a style="display:block;padding:6px 8px;color:#027eb5">${url}</a>
    </article>`,
  slack: ({ site_name, title, description, image }) => `
    <article style="width:400px;border-left:4px solid #ddd;padding-left:12px">
      <b>${site_name}</b>
      <div><a style="color:#1264a3;font-weight:700">${title}</a></div>
      <div>${description}</div>
      <img src="${image}" style="width:360px;border-radius:8px;margin-top:8px">
    </article>`,
  discord: ({ site_name, title, description, image }) => `
    <article style="width:400px;background:#2b2d31;color:#dbdee1;border-left:4px solid #1e1f22;border-radius:4px;
        padding:12px 16px">
      <small>${site_name}</small>
      <div><a style="color:#00a8fc;font-weight:600">${title}</a></div>
      <div style="font-size:14px">${description}</div>
      <img src="${image}" style="width:100%;border-radius:4px;margin-top:12px">
    </article>`,
};

const escapeHtml = (text) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
const escapeTags = (tags) => Object.fromEntries(Object.entries(tags).map(([name, text]) => [name, escapeHtml(text)]));

export async function saveChatMockups(page, previews, folder) {
  await page.setViewportSize({ width: 1_320, height: 900 });
  for (const [chat, render] of Object.entries(CHATS)) {
    await page.setContent(`<style>${STYLE}</style>${previews.map(escapeTags).map(render).join("")}`);
    await page.screenshot({ path: join(folder, `${chat}.png`), fullPage: true });
  }
}
