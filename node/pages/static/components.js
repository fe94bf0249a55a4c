// Improves the components of templates/components.html, which also work without it. Served as a part of shop.js.
(() => {
  /** @returns {NodeListOf<HTMLDetailsElement>} */
  const openMenus = () => document.querySelectorAll("details.menu[open]");

  document.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    for (const menu of openMenus()) menu.open = false;
  });

  document.addEventListener("click", (event) => {
    for (const menu of openMenus()) {
      if (!event.composedPath().includes(menu)) menu.open = false;
    }
  });

  // Safari on iOS 16 has dialogs, but neither commands nor popovers to open them.
  document.addEventListener("click", (event) => {
    if ("popover" in HTMLElement.prototype) return;
    const button = event.target instanceof Element ? event.target.closest("[commandfor]") : null;
    const dialog = button && document.getElementById(button.getAttribute("commandfor") ?? "");
    if (!(dialog instanceof HTMLDialogElement)) return;

    if (dialog.open) dialog.close();
    else dialog.showModal();
  });

  // A field with `data-most` refuses a longer text, and keeps it. `maxlength` would cut pasted text without a word.
  /** @param {Event} event */
  const checkLength = ({ target: field, type }) => {
    if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement) || !field.dataset.most) return;
    const { most } = field.dataset;
    const isLong = [...field.value.trim()].length > Number(most);
    const message = document.getElementById("announcements")?.dataset.long ?? "";
    field.setCustomValidity(isLong ? message.replace("{}", most) : "");
    if (!isLong) return;

    if (type === "input") field.reportValidity();
    else field.closest("details")?.setAttribute("open", "");
  };
  document.addEventListener("input", checkLength);
  document.addEventListener("invalid", checkLength, true);

  // A button with `data-confirm` asks that question first, unless the page has what `data-confirm-unless` selects.
  document.addEventListener("click", (event) => {
    const button = event.target instanceof Element ? event.target.closest("button") : null;
    if (!button) return;
    if (button.matches("[aria-disabled=true]")) return event.preventDefault();

    const { confirm: question, confirmUnless } = button.dataset;
    if (confirmUnless && document.querySelector(confirmUnless)) return;
    if (question && !confirm(question)) event.preventDefault();
  });
})();
