// Shows a typed colour and a new banner in the studio's preview. Styles and swatches need no script.

(() => {
  // A colour picker reports every step of a drag.
  const PAUSE_MS = 150;

  const uploads = /** @type {Uploads} */ (Reflect.get(window, "uploads"));
  const form = /** @type {HTMLFormElement} */ (document.querySelector("form.look"));
  /** @type {(selector: string) => HTMLElement} */
  const find = (selector) => /** @type {HTMLElement} */ (form.querySelector(selector));
  const code = /** @type {HTMLInputElement} */ (find("[name=colour]"));
  const picker = /** @type {HTMLInputElement} */ (find("[type=color]"));
  const fileInput = /** @type {HTMLInputElement} */ (find("[type=file]"));
  const thumbnail = /** @type {HTMLImageElement} */ (find(".banner-field img"));
  const saveButton = /** @type {HTMLButtonElement} */ (find(".dock button"));
  const hint = find("[data-sending]");
  const bannerError = find("#banner-error");
  let timer = 0;

  /**
   * Without a response the preview stays as it is, and the form can still be saved.
   * @type {(choices: Record<string, string>) => Promise<{colour?: string, rules?: string, banner?: string}>}
   */
  const render = (choices) =>
    fetch(`/studio/look/preview?${new URLSearchParams(choices)}`)
      .then((response) => response.json())
      .catch(() => ({}));

  const showColour = async () => {
    const typed = code.value;
    const { colour, rules } = await render({ colour: typed });
    if (!colour || !rules || code.value !== typed) return;

    picker.value = colour;
    // Safari before 16.4 shows the colour once it is saved.
    if (!document.adoptedStyleSheets) return;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(rules);
    document.adoptedStyleSheets = [sheet];
  };

  const showColourSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(showColour, PAUSE_MS);
  };

  /** @type {(file: File) => Promise<void>} */
  const showBanner = async (file) => {
    const id = await uploads.send(form, file, new Image(), "bucket" in fileInput.dataset);
    form.banner.value = id;
    form.remove_banner.checked = false;
    thumbnail.src = `/pictures/${id}/160`;

    const { banner } = await render({ banner: id });
    if (!banner) return;
    for (const slot of form.querySelectorAll(".chosen-banner")) slot.innerHTML = banner;
  };

  const usualHint = hint.textContent;
  let uploadsRunning = 0;

  /**
   * Saving waits for uploads, since it would leave the new banner out.
   * @type {(change: number) => void}
   */
  const countUploads = (change) => {
    uploadsRunning += change;
    saveButton.disabled = uploadsRunning > 0;
    hint.textContent = uploadsRunning > 0 ? (hint.dataset.sending ?? "") : usualHint;
  };

  fileInput.addEventListener("change", async () => {
    const file = fileInput.files?.[0];
    if (!file) return;
    fileInput.value = "";
    bannerError.replaceChildren();

    countUploads(1);
    await showBanner(file).catch(({ message }) => {
      bannerError.append(Object.assign(document.createElement("p"), { className: "error", textContent: message }));
    });
    countUploads(-1);
  });

  code.addEventListener("input", showColourSoon);
  picker.addEventListener("input", () => {
    code.value = picker.value;
    showColourSoon();
  });

  picker.hidden = false;
  find(".banner-field .button").hidden = false;
  fileInput.classList.add("covering");
})();
