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
  // The encodings of older spreadsheets, each with languages that are written in it.
  const ENCODINGS = {
    "windows-1252": ["en", "de", "fr", "es"],
    "windows-1250": ["pl", "cs", "hu"],
    "windows-1251": ["uk", "bg", "ru"],
    "windows-1253": ["el"],
    "windows-1254": ["tr"],
    "windows-1255": ["he"],
    "windows-1256": ["ar"],
    "windows-1257": ["et", "lv", "lt"],
    shift_jis: ["ja"],
    gbk: ["zh-Hans"],
    big5: ["zh-Hant"],
    "euc-kr": ["ko"],
    macintosh: [],
    "utf-16le": [],
  };
  let isWorkbook = false;
  // Counts the readings, so that a slow answer does not replace a later one.
  let readings = 0;

  const decodeUtf8 = (bytes) => {
    // Workbooks are zip archives, and UTF-16 has zero bytes.
    if ((bytes[0] === 0x50 && bytes[1] === 0x4b) || bytes.includes(0)) return undefined;
    try {
      return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    } catch {
      return undefined;
    }
  };

  // The shop reads every other file. `chosen` has its `sheet` or its `encoding`.
  const askShop = async (file, chosen) => {
    const body = new FormData();
    body.append("form_token", form.elements.form_token.value);
    for (const [name, value] of Object.entries(chosen)) body.append(name, value);
    body.append("file", file);
    const address = `/${location.pathname.split("/")[1]}/tables/${form.dataset.list ?? form.action.split("/").pop()}`;
    const response = await fetch(address, { method: "POST", body }).catch(() => {});
    return response?.ok ? response.json().catch(() => {}) : undefined;
  };

  const offer = (label, options, isAsked) => {
    question.textContent = label;
    words.parentElement.hidden = !isAsked;
    words.required = isAsked;
    words.replaceChildren(...options);
  };

  const offerEncodings = ({ refusal }, chosen) => {
    const languages = new Intl.DisplayNames(document.documentElement.lang, { type: "language" });
    const options = Object.entries(ENCODINGS).map(([name, codes]) => {
      const examples = codes.map((code) => languages.of(code)).join(", ");
      return new Option(examples ? `${examples} (${name})` : name, name, false, name === chosen);
    });
    offer(question.dataset.encoding, [new Option("", ""), ...options], Boolean(refusal || chosen));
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

  const read = async (file, chosen = {}) => {
    const reading = ++readings;
    table.value = "";
    removePreview();
    const unicode = decodeUtf8(new Uint8Array(await file.arrayBuffer()));
    const found = unicode === undefined ? await askShop(file, chosen) : undefined;
    if (reading !== readings) return;

    if (!found) offer("", [], false);
    else if (found.has_encoding) offerEncodings(found, chosen.encoding);
    else offerSheets(found);
    isWorkbook = !found?.has_encoding;
    say(found?.refusal ?? (unicode === undefined && !found ? t("script-save-as-csv") : ""), found?.note);
    if (!choice.validity.valid) return;
    table.value = unicode ?? found.text;
  };

  words.addEventListener("change", () => {
    if (words.value) read(choice.files[0], isWorkbook ? { sheet: words.value } : { encoding: words.value });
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
