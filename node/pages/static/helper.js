// Opens a helper's link, and takes its key out of the address bar. Without this script, the link is pasted into the form.
(() => {
  /** @type {HTMLInputElement | null} */
  const field = document.querySelector("[data-helper-link]");

  const open = () => {
    const key = location.hash.slice(1);
    if (!field || !key.startsWith("ldk_")) return;

    history.replaceState(null, "", location.pathname);
    field.value = key;
    field.form?.submit();
  };
  window.addEventListener("hashchange", open);
  open();
})();
