// Reads a chosen table into the field for pasting. The page works without this script.
(() => {
  "use strict";
  // `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  const [choice, table, words] = ["table-file", "table", "table-words"].map((id) => document.getElementById(id));
  const { form } = table;
  let bytes;

  const decode = (encoding, options) => new TextDecoder(encoding, options).decode(bytes);
  const decodeUnicode = () => {
    if (bytes[0] === 0xff && bytes[1] === 0xfe) return decode("utf-16le");
    try {
      return decode("utf-8", { fatal: true });
    } catch {
      return undefined;
    }
  };

  // Older spreadsheets save the letters of their country. The shop knows how these follow each other.
  const findEncodings = async (file) => {
    const body = new FormData();
    body.append("form_token", form.elements.form_token.value);
    body.append("file", file);
    const address = `/studio/tables/${form.dataset.list ?? form.action.split("/").pop()}`;
    const response = await fetch(address, { method: "POST", body }).catch(() => {});
    return response?.ok ? response.json().catch(() => {}) : undefined;
  };

  // Where several encodings are likely, people see some words in each, and choose.
  const offer = ({ is_certain: isCertain, encodings }) => {
    const isAsked = encodings.some((one) => one.words !== "");
    words.parentElement.hidden = !isAsked;
    words.required = isAsked;
    words.replaceChildren(...encodings.map((one) => new Option(`${one.words} (${one.name})`, one.name)));
    if (isAsked && !isCertain) {
      words.prepend(new Option("", "", true, true));
      words.focus();
    }
  };
  const noChoice = { is_certain: true, encodings: [] };

  words.addEventListener("change", () => { table.value = words.value ? decode(words.value) : ""; });
  // Pasting a table instead is fine.
  table.addEventListener("input", () => {
    choice.setCustomValidity("");
    offer(noChoice);
  });
  choice.parentElement.hidden = false;
  choice.addEventListener("change", async () => {
    const [file] = choice.files;
    if (!file) return;
    offer(noChoice);
    bytes = new Uint8Array(await file.arrayBuffer());
    // Workbooks are zip archives, and those with a password are not UTF-8.
    const isWorkbook = bytes[0] === 0x50 && bytes[1] === 0x4b;
    const unicode = isWorkbook ? undefined : decodeUnicode();
    const found = unicode === undefined ? await findEncodings(file) : undefined;
    const text = unicode ?? found?.text;
    choice.setCustomValidity(found?.refusal ?? (unicode === undefined && !found ? t("script-save-as-csv") : ""));
    if (!choice.reportValidity()) return;
    if (found) offer(found);
    table.value = text ?? (words.value ? decode(words.value) : "");
  });
})();
