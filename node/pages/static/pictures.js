// Sends photos while the rest of the form is filled in. The form works without this script.
(() => {
  "use strict";
  // `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  // In pixels: more than pages show, and an eighth of what a phone would send.
  const SIDE_MAX = 2400;
  // A node takes a few photos at a time, and refuses the others for now. The pauses between the tries grow, to a quarter
  // of a minute in all.
  const TRIES_MAX = 6;
  const list = document.getElementById("pictures");
  const choice = document.querySelector("input[name=picture]");
  const { form } = choice;
  // Photos are read one by one, and sent one by one.
  let [read, sent, waiting] = [Promise.resolve(), Promise.resolve(), 0];

  const announce = (text) => { document.getElementById("announcements").textContent = text; };
  const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

  const draw = (bitmap, sideMax) => {
    const scale = Math.min(1, sideMax / Math.max(bitmap.width, bitmap.height));
    const [width, height] = [bitmap.width, bitmap.height].map((side) => Math.max(1, Math.round(side * scale)));
    const canvas = make("canvas", { width, height });
    const pen = canvas.getContext("2d");
    // What is transparent would become black.
    pen.fillStyle = "#fff";
    pen.fillRect(0, 0, width, height);
    pen.imageSmoothingQuality = "high";
    pen.drawImage(bitmap, 0, 0, width, height);
    return canvas;
  };

  // Browsers that guard against fingerprinting may give noise instead of what was drawn.
  const isReadable = () => {
    const pen = make("canvas", { width: 1, height: 1 }).getContext("2d");
    pen.fillStyle = "#0f0";
    pen.fillRect(0, 0, 1, 1);
    const [red, green, blue] = pen.getImageData(0, 0, 1, 1).data;
    return red < 9 && green > 246 && blue < 9;
  };

  // The photo upright, smaller, and without the place where it was taken. The file itself if this browser cannot do that.
  const shrink = async (file, image) => {
    try {
      if (!isReadable()) return file;
      const bitmap = await createImageBitmap(file, { imageOrientation: "from-image" });
      image.src = draw(bitmap, 160).toDataURL("image/jpeg");
      const photo = await new Promise((done) => { draw(bitmap, SIDE_MAX).toBlob(done, "image/jpeg", 0.9); });
      bitmap.close();
      return photo ?? file;
    } catch {
      return file;
    }
  };

  const post = async (fields, tries = 1) => {
    const body = new FormData();
    body.append("form_token", form.elements.form_token.value);
    for (const [name, value] of Object.entries(fields)) body.append(name, value);
    const response = await fetch("/studio/pictures", { method: "POST", body }).catch(() => {});
    if (response?.status === 503 && tries < TRIES_MAX) {
      const seconds = Math.max(tries, Number(response.headers.get("retry-after")));
      await new Promise((end) => { setTimeout(end, 1000 * seconds); });
      return post(fields, tries + 1);
    }
    const answer = await response?.json().catch(() => {});
    if (!response?.ok || !answer) throw new Error(answer?.detail ?? t("script-picture-not-sent"));
    return answer;
  };

  const send = async (photo) => {
    if ("bucket" in list.dataset) {
      const { id, url } = await post({ bytes: photo.size });
      // Without a media type, which the bucket would have to allow.
      const stored = await fetch(url, { method: "PUT", body: new Blob([photo]) }).catch(() => {});
      if (stored?.ok) return post({ upload: id });
    }
    return post({ picture: photo });
  };

  const addButton = (item, textContent, className, act) => {
    const button = make("button", { type: "button", textContent, className: `plain ${className}` });
    button.addEventListener("click", () => { act(); choice.focus({ preventScroll: true }); });
    item.append(button);
  };

  // Sends the id of a picture with the form, until it is removed.
  const keep = (item, id) => {
    item.append(make("input", { type: "hidden", name: list.dataset.name, value: id }));
    addButton(item, t("script-picture-first"), "first", () => list.prepend(item));
    addButton(item, t("script-picture-remove"), "", () => item.remove());
  };

  const add = (file) => {
    const image = make("img", { alt: file.name, width: 72, height: 72 });
    const [item, note] = [make("li"), make("span", { textContent: t("script-picture-sending") })];
    item.append(image, note);
    list.append(item);
    waiting += 1;
    read = read.then(() => shrink(file, image));
    sent = Promise.all([read, sent]).then(async ([photo]) => {
      try {
        const { id } = await send(photo);
        image.src ||= `/pictures/${id}/160`;
        note.remove();
        // A new portrait replaces the last one.
        if (!choice.multiple) list.replaceChildren(item);
        keep(item, id);
      } catch ({ message }) {
        Object.assign(note, { className: "error", textContent: message });
        announce(message);
        addButton(item, t("script-picture-remove"), "", () => item.remove());
      }
      waiting -= 1;
    });
  };

  const addAll = (event, files) => {
    if (files.length === 0) return;
    event.preventDefault();
    [...files].forEach(add);
  };

  for (const box of list.querySelectorAll("input")) {
    const item = box.closest("li");
    item.replaceChildren(item.querySelector("img"));
    keep(item, box.value);
  }
  choice.addEventListener("change", (event) => { addAll(event, choice.files); choice.value = ""; });
  document.addEventListener("dragover", (event) => { if (event.dataTransfer.types.includes("Files")) event.preventDefault(); });
  document.addEventListener("drop", (event) => addAll(event, event.dataTransfer.files));
  // A spreadsheet copies its cells as a text and as a picture.
  document.addEventListener("paste", (event) => {
    if (!event.clipboardData.types.includes("text/plain")) addAll(event, event.clipboardData.files);
  });

  // Before the listener of shop.js, which ignores a second submission.
  document.addEventListener("submit", async (event) => {
    if (event.target !== form || waiting === 0) return;
    event.preventDefault();
    const button = event.submitter ?? form.querySelector("button:not([type=button])");
    button.disabled = true;
    announce(t("script-pictures-sending"));
    await sent;
    button.disabled = false;
    if (!list.querySelector(".error")) form.requestSubmit(button);
  }, true);
})();
