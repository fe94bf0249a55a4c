// Sends photos while the rest of the form is filled in. The form works without this script.
(() => {
  "use strict";
  // `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  const list = document.getElementById("pictures");
  const choice = document.querySelector("input[name=picture]");
  const { form } = choice;
  let [sent, waiting] = [Promise.resolve(), 0];

  const announce = (text) => { document.getElementById("announcements").textContent = text; };
  const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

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
    const upload = window.uploads.send(form, file, image, "bucket" in list.dataset);
    sent = Promise.allSettled([upload, sent]).then(async () => {
      try {
        const id = await upload;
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
