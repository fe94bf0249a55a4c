// Reads a chosen table into the field for pasting. The page works without this script.
(() => {
  "use strict";
  // `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  const [choice, table, words, note] = ["table-file", "table", "table-words", "table-note"].map((id) =>
    document.getElementById(id),
  );
  const { form } = table;
  const [question] = words.labels;
  let bytes;
  let isWorkbook = false;
  // Counts the readings, so that a slow answer does not replace a later one.
  let readings = 0;

  const decode = (encoding, options) => new TextDecoder(encoding, options).decode(bytes);
  const decodeUnicode = () => {
    if (bytes[0] === 0xff && bytes[1] === 0xfe) return decode("utf-16le");
    try {
      return decode("utf-8", { fatal: true });
    } catch {
      return undefined;
    }
  };

  // The shop reads workbooks. Older spreadsheets save the letters of their country, and it knows how these follow each
  // other.
  const askShop = async (file, sheet) => {
    const body = new FormData();
    body.append("form_token", form.elements.form_token.value);
    if (sheet !== undefined) body.append("sheet", sheet);
    body.append("file", file);
    const address = `/studio/tables/${form.dataset.list ?? form.action.split("/").pop()}`;
    const response = await fetch(address, { method: "POST", body }).catch(() => {});
    return response?.ok ? response.json().catch(() => {}) : undefined;
  };

  const offer = (label, options, isAsked) => {
    question.textContent = label;
    words.parentElement.hidden = !isAsked;
    words.required = isAsked;
    words.replaceChildren(...options);
  };

  // Where several encodings are likely, people see some words in each, and choose.
  const offerEncodings = ({ is_certain: isCertain, encodings }) => {
    const isAsked = encodings.some((one) => one.words !== "");
    const options = encodings.map((one) => new Option(`${one.words} (${one.name})`, one.name));
    offer(question.dataset.spelling, options, isAsked);
    if (isAsked && !isCertain) {
      words.prepend(new Option("", "", true, true));
      words.focus();
    }
  };

  const offerSheets = ({ sheet, sheets }) => {
    const options = sheets.map((name) => new Option(name, name, false, name === sheet));
    offer(question.dataset.sheet, options, sheets.length > 1);
  };

  const say = (refusal = "", sheetNote = "") => {
    choice.setCustomValidity(refusal);
    note.textContent = refusal || sheetNote;
    note.classList.toggle("error", refusal !== "");
    form.elements.sheet_note.value = sheetNote;
  };

  // The preview of the previous list must not lead to an import of this one.
  const removePreview = () => {
    document.getElementById("preview")?.remove();
    form.querySelector("button[value=import]")?.remove();
  };

  const read = async (file, sheet) => {
    const reading = ++readings;
    table.value = "";
    removePreview();
    bytes = new Uint8Array(await file.arrayBuffer());
    // Workbooks are zip archives, and those with a password are not UTF-8.
    isWorkbook = bytes[0] === 0x50 && bytes[1] === 0x4b;
    const unicode = isWorkbook ? undefined : decodeUnicode();
    const found = unicode === undefined ? await askShop(file, sheet) : undefined;
    if (reading !== readings) return;

    if (!found) offer("", [], false);
    else if (isWorkbook) offerSheets(found);
    else offerEncodings(found);
    say(found?.refusal ?? (unicode === undefined && !found ? t("script-save-as-csv") : ""), found?.note);
    if (!choice.validity.valid) return;
    table.value = unicode ?? found.text ?? (words.value ? decode(words.value) : "");
  };

  words.addEventListener("change", () => {
    if (isWorkbook) read(choice.files[0], words.value);
    else table.value = words.value ? decode(words.value) : "";
  });
  // Pasting a table instead is fine.
  table.addEventListener("input", () => {
    say();
    offer("", [], false);
  });
  choice.parentElement.hidden = false;
  choice.addEventListener("change", () => {
    if (choice.files.length > 0) read(choice.files[0]);
  });
})();
