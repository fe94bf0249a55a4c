// Shortcuts on the shipping pages, which also work without this script.
(() => {
  for (const element of document.querySelectorAll("[data-with-script]")) element.removeAttribute("hidden");

  document.querySelector("[data-print]")?.addEventListener("click", () => window.print());

  /** @type {NodeListOf<HTMLInputElement>} */
  const selectAllBoxes = document.querySelectorAll("[data-select-all]");
  for (const all of selectAllBoxes) {
    if (!all.form) continue;
    /** @type {NodeListOf<HTMLInputElement>} */
    const boxes = all.form.querySelectorAll("[name=order]:enabled");
    const showState = () => {
      all.checked = boxes.length > 0 && [...boxes].every((box) => box.checked);
      all.indeterminate = !all.checked && [...boxes].some((box) => box.checked);
    };
    // The rows say what is selected from now on.
    all.removeAttribute("name");
    all.form.addEventListener("change", ({ target }) => {
      if (target === all) for (const box of boxes) box.checked = all.checked;
      showState();
    });
    window.addEventListener("pageshow", showState);
  }

  /** @type {NodeListOf<HTMLInputElement>} */
  const numbers = document.querySelectorAll("[data-tracking-numbers] input");
  numbers.forEach((field, index) => {
    // A barcode scanner ends each number with Enter.
    field.addEventListener("keydown", (event) => {
      if (event.key !== "Enter") return;
      event.preventDefault();
      (numbers[index + 1] ?? field.form?.querySelector("button:enabled"))?.focus();
    });
    // A column from a spreadsheet fills this field and those below it.
    field.addEventListener("paste", (event) => {
      const lines = event.clipboardData?.getData("text").trimEnd().split(/\r?\n/) ?? [];
      if (lines.length < 2) return;
      event.preventDefault();
      lines.slice(0, numbers.length - index).forEach((line, offset) => {
        numbers[index + offset].value = line.trim();
      });
    });
  });
})();
