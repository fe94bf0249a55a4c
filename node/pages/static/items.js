// Improves the planner's table of items, which also works without it: each photo is sent on its own while the rest is
// typed, and rows are added, moved and filled in place.
(() => {
  // @ts-expect-error `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  const uploads = /** @type {Uploads} */ (Reflect.get(window, "uploads"));
  const DRAFTS = "/studio/drops/drafts";
  // The parts of a row's hidden field, as in `items.rs`.
  const PARTS = /** @type {const} */ ([
    "product",
    "origin",
    "picture",
    "pictures",
    "image",
    "sku",
    "described",
    "onShelf",
    "firstPrice",
  ]);
  // The columns that belong to a product, and not to each of its variants.
  const SHARED = ["name", "description", "limit"];
  // What cameras and apps call their files says nothing about a piece.
  const CAMERA_NAME =
    /^(img|image|dsc|dji|pxl|mvimg|photo|foto|screenshot|whatsapp|signal)(?![a-z]{2})|\d{4}\D?\d|^\w?\d+$/i;

  /** @type {(parent: ParentNode, selector: string) => HTMLElement} */
  const one = (parent, selector) => /** @type {HTMLElement} */ (parent.querySelector(selector));
  /** @type {(parent: ParentNode, selector: string) => HTMLElement[]} */
  const all = (parent, selector) => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);
  /** @param {Element} template */
  const copyOf = (template) =>
    /** @type {HTMLElement} */ (/** @type {HTMLTemplateElement} */ (template).content.children[0].cloneNode(true));
  const table = one(document, "#items");
  const form = /** @type {HTMLFormElement} */ (table.closest("form"));
  const [list, tools, undo, status] = [".pieces", ".tools", "[data-undo]", "[role=status]"].map((it) => one(table, it));
  const chooser = /** @type {HTMLInputElement} */ (one(table, "[type=file]"));
  /** @type {Set<Promise<unknown>>} */
  const pending = new Set();

  const rows = () => all(list, ".piece");
  /** @type {(row: Element, column: string) => HTMLInputElement} */
  const cell = (row, column) => /** @type {HTMLInputElement} */ (one(row, `[data-column=${column}] [name]`));
  /** @param {Element} row */
  const hidden = (row) => /** @type {HTMLInputElement} */ (one(row, "[type=hidden]"));
  /** @param {Element} row */
  const image = (row) => /** @type {HTMLImageElement} */ (one(row, "img"));
  /** @param {Element} row */
  const carried = (row) => {
    const values = hidden(row).value.split("\t");
    const parts = Object.fromEntries(PARTS.map((name, index) => [name, values[index] ?? ""]));
    return /** @type {Record<(typeof PARTS)[number], string>} */ (parts);
  };
  /** @type {(row: Element, change: Partial<ReturnType<typeof carried>>) => void} */
  const carry = (row, change) => {
    const parts = { ...carried(row), ...change };
    hidden(row).value = PARTS.map((name) => parts[name]).join("\t");
  };
  /** @param {Element} row */
  const picturesOf = (row) => carried(row).pictures.split(",").filter(Boolean);
  /**
   * All rows of the same product.
   * @param {HTMLElement} row
   */
  const family = (row) => {
    const { product } = carried(row);
    return product ? rows().filter((other) => carried(other).product === product) : [row];
  };
  const changed = () => form.dispatchEvent(new Event("input"));

  // The server reads the rows in the order of their numbers.
  const renumber = () => {
    const seen = new Set();
    rows().forEach((row, index) => {
      for (const input of /** @type {HTMLInputElement[]} */ (all(row, "input, textarea, select"))) {
        if (input.type === "radio") input.value = String(index);
        else input.name = input.name.replace(/\d*$/, String(index));
        input.ariaLabel &&= input.ariaLabel.replace(/\d*$/, String(index + 1));
      }
      const { product } = carried(row);
      row.classList.toggle("further", product !== "" && seen.has(product));
      seen.add(product);
      // A description is submitted once. One with a placeholder is edited elsewhere.
      const description = cell(row, "description");
      description.disabled = row.classList.contains("further") || description.placeholder !== "";
      const count = picturesOf(row).length;
      if (count > 1) one(row, "a").dataset.count = String(count);
    });
    tools.hidden = rows().length < 2;
    changed();
  };

  /** @type {(row: HTMLElement, message?: string, retry?: () => void) => void} */
  const report = (row, message, retry) => {
    row.querySelector(".error")?.remove();
    if (!message) return;
    const note = Object.assign(document.createElement("p"), { className: "error", role: "alert" });
    note.append(`${message} `);
    if (retry) {
      const button = Object.assign(document.createElement("button"), { type: "button", className: "plain" });
      button.textContent = t("script-items-retry");
      button.addEventListener("click", retry);
      note.append(button);
    }
    row.append(note);
  };

  /**
   * Runs a request for a row. The form waits for it, and its failure is shown in the row.
   * @type {(row: HTMLElement, work: () => Promise<void>, label?: string) => void}
   */
  const run = (row, work, label) => {
    const showProgress = () => {
      status.textContent = pending.size > 0 ? t("script-items-sending", pending.size) : "";
    };
    report(row);
    row.classList.add("busy");
    const task = work()
      .catch(({ message }) => report(row, label ? `${label}: ${message}` : message, () => run(row, work, label)))
      .then(() => {
        row.classList.remove("busy");
        pending.delete(task);
        showProgress();
        renumber();
      });
    pending.add(task);
    showProgress();
  };

  const discard = (product = "") => uploads.post(form, DRAFTS, { discard: product });

  /**
   * Gives a row its photo and its draft product.
   * @type {(row: HTMLElement, file?: File) => void}
   */
  const attach = (row, file) => {
    const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");
    const name = file?.name.replace(/\.\w+$/, "") ?? "";
    if (!CAMERA_NAME.test(name)) cell(row, "name").value ||= name.replaceAll("_", " ").slice(0, 200);
    let [pictures, press] = ["", newKey()];
    const work = async () => {
      if (file) pictures ||= await uploads.send(form, file, image(row), "bucket" in table.dataset);
      if (!row.isConnected) return;
      const currency = table.dataset.currency ?? "";
      const { id } = await uploads.post(form, DRAFTS, { name, pictures, currency, press }).catch((error) => {
        // A refusal is remembered under its key. Without one, the same key finds the draft if it was created.
        if (error.cause < 500) press = newKey();
        throw error;
      });
      if (!row.isConnected) return void discard(id);
      carry(row, { product: id, pictures });
      one(row, "a").setAttribute("href", `/studio/products/${id}`);
      if (pictures) image(row).src = `/pictures/${pictures}/160`;
    };
    run(row, work, file?.name);
  };

  /** @param {HTMLElement} row */
  const enhance = (row) => {
    one(row, "[name=intent]").replaceWith(copyOf(one(table, "#piece-menu")));
    return row;
  };

  /** A blank row, unless the table is full. */
  const newRow = () => {
    if (rows().length < Number(table.dataset.max)) return enhance(copyOf(one(list, "template")));
    status.textContent = table.dataset.full ?? "";
    return undefined;
  };

  /** @param {(File | undefined)[]} files */
  const addPieces = (files) => {
    for (const file of files) {
      const row = newRow();
      if (!row) break;
      list.append(row);
      attach(row, file);
    }
    renumber();
  };

  /**
   * The rows of the product before this one.
   * @param {HTMLElement} row
   */
  const above = (row) => {
    const previous = rows()[rows().indexOf(family(row)[0]) - 1];
    return previous ? family(previous) : [];
  };
  /** @param {HTMLElement} row */
  const isDraft = (row) => carried(row).origin === "photo" && carried(row).product !== "";

  /** @type {Record<string, {fits: (row: HTMLElement) => boolean, act: (row: HTMLElement) => void}>} */
  const actions = {
    photo: {
      fits: (row) => !carried(row).product && !row.classList.contains("busy"),
      act: (row) => {
        const input = Object.assign(document.createElement("input"), { type: "file", accept: chooser.accept });
        input.addEventListener("change", () => input.files?.[0] && attach(row, input.files[0]));
        input.click();
      },
    },
    describe: {
      fits: (row) => !cell(row, "description").disabled && !cell(row, "description").offsetParent,
      act: (row) => {
        row.classList.add("described");
        cell(row, "description").focus();
      },
    },
    variant: {
      fits: (row) => carried(row).product !== "",
      act: (row) => {
        const added = newRow();
        if (!added) return;
        carry(added, { ...carried(row), sku: "", onShelf: "" });
        one(added, "a").replaceWith(one(row, "a").cloneNode(true));
        // Some columns exist only on request.
        const columns = [...SHARED, "price", "units", "shipping", "tax"].filter((column) => cell(row, column));
        for (const column of columns) cell(added, column).value = cell(row, column).value;
        cell(added, "description").placeholder = cell(row, "description").placeholder;
        cell(added, "name").readOnly = cell(row, "name").readOnly;
        row.after(added);
        for (const each of [row, added]) each.classList.add("varied");
        cell(cell(row, "variant").value ? added : row, "variant").focus();
      },
    },
    picture: {
      fits: (row) => picturesOf(row).length > 1,
      act: (row) => {
        const pictures = picturesOf(row);
        const next = (Math.max(0, pictures.indexOf(carried(row).picture)) + 1) % pictures.length;
        carry(row, { picture: next === 0 ? "" : pictures[next] });
        image(row).src = `/pictures/${pictures[next]}/160`;
      },
    },
    join: {
      fits: (row) => isDraft(row) && family(row).length === 1 && picturesOf(row).length > 0 && above(row).some(isDraft),
      act: (row) => {
        const [targets, { product, pictures }] = [above(row), carried(row)];
        run(row, async () => {
          await uploads.post(form, DRAFTS, { discard: product, pictures, into: carried(targets[0]).product });
          for (const target of targets) {
            carry(target, { pictures: [...picturesOf(target), pictures].join(",") });
            image(target).src = `/pictures/${carried(target).picture || picturesOf(target)[0]}/160`;
          }
          row.remove();
        });
      },
    },
    up: {
      fits: (row) => row !== rows()[0],
      act: (row) => {
        if (row.classList.contains("further")) rows()[rows().indexOf(row) - 1].before(row);
        else above(row)[0].before(...family(row));
      },
    },
    top: {
      fits: (row) => above(row).length > 0,
      act: (row) => list.prepend(...family(row)),
    },
    remove: {
      fits: () => true,
      act: (row) => {
        // A draft that stays behind does no harm.
        if (isDraft(row) && family(row).length === 1) discard(carried(row).product).catch(() => undefined);
        const neighbor = rows()[rows().indexOf(row) + 1];
        row.remove();
        (neighbor ? one(neighbor, "summary") : chooser).focus({ preventScroll: true });
      },
    },
  };

  list.addEventListener("click", ({ target }) => {
    const menu = target instanceof Element ? target.closest("details") : null;
    const row = /** @type {HTMLElement | null | undefined} */ (menu?.closest(".piece"));
    if (!menu || !row || !(target instanceof HTMLElement || target instanceof SVGElement)) return;
    for (const button of all(menu, "button")) button.hidden = !actions[button.dataset.action ?? ""].fits(row);
    if (!target.dataset.action) return;
    menu.open = false;
    actions[target.dataset.action].act(row);
    if (row.isConnected && !list.contains(document.activeElement)) one(row, "summary").focus();
    renumber();
  });

  /** @param {Element} input */
  const placeOf = (input) => ({
    row: /** @type {HTMLElement} */ (input.closest(".piece")),
    column: input.parentElement?.dataset.column ?? "",
  });
  /** @param {HTMLInputElement} input */
  const isTypedIn = (input) =>
    !input.readOnly && !input.disabled && input.offsetParent && getComputedStyle(input).visibility !== "hidden";
  /**
   * @param {EventTarget | null} target
   * @returns {target is HTMLInputElement}
   */
  const isCell = (target) => target instanceof Element && target.matches("[name^=item_]");
  /**
   * The cells of the same column in later rows that can be typed in.
   * @param {Element} input
   */
  const below = (input) => {
    const { row, column } = placeOf(input);
    const cells = rows().map((other) => cell(other, column));
    return cells.slice(rows().indexOf(row) + 1).filter((other) => isTypedIn(other));
  };
  /**
   * Each row of a product has the shared columns, so that they stay when rows are moved or removed.
   * @type {(input: HTMLInputElement, value: string) => void}
   */
  const set = (input, value) => {
    const { row, column } = placeOf(input);
    const isShared = row.classList.contains("varied") && SHARED.includes(column);
    for (const each of isShared ? family(row) : [row]) {
      if (cell(each, column).value !== value) cell(each, column).value = value;
    }
  };

  /** @type {HTMLInputElement | undefined} */
  let source;
  /** @type {[HTMLInputElement, string][]} */
  let replaced = [];
  list.addEventListener("focusin", ({ target }) => {
    if (!isCell(target)) return;
    source?.classList.remove("source");
    source = target;
    source.classList.add("source");
  });
  list.addEventListener("input", ({ target }) => {
    if (isCell(target)) set(target, target.value);
    undo.hidden = true;
  });
  list.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.isComposing || !isCell(event.target)) return;
    if (event.target.type === "select-one") return;
    // Shift and Enter begin a new line of a description.
    if (event.shiftKey && event.target.type === "textarea") return;
    event.preventDefault();
    const [next] = below(event.target);
    next?.focus();
    next?.select();
  });
  one(tools, "[data-fill]").addEventListener("click", () => {
    const from = source?.isConnected ? source : cell(rows()[0], "price");
    // Names that end in a number are counted up, as in a spreadsheet.
    const counted = placeOf(from).column === "name" ? from.value.match(/^(.*?)(\d+)$/) : null;
    replaced = below(from).map((input) => [input, input.value]);
    replaced.forEach(([input], index) => {
      const number = counted && String(Number(counted[2]) + index + 1).padStart(counted[2].length, "0");
      set(input, counted ? counted[1] + number : from.value);
    });
    undo.hidden = replaced.length === 0;
    changed();
  });
  undo.addEventListener("click", () => {
    for (const [input, value] of replaced) set(input, value);
    undo.hidden = true;
    source?.focus();
    changed();
  });

  chooser.addEventListener("change", () => {
    addPieces([...(chooser.files ?? [])]);
    chooser.value = "";
  });
  document.addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
  document.addEventListener("drop", (event) => {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    addPieces([...event.dataTransfer.files]);
  });
  one(table, "[value=piece]").addEventListener("click", (event) => {
    event.preventDefault();
    addPieces([undefined]);
    cell(rows()[rows().length - 1], "name").focus();
  });
  one(table, "[value=variant]").addEventListener("click", (event) => {
    event.preventDefault();
    const row = rows()[rows().length - 1];
    if (actions.variant.fits(row)) actions.variant.act(row);
    renumber();
  });
  form.querySelector("[name=find]")?.addEventListener("keydown", (event) => {
    if (/** @type {KeyboardEvent} */ (event).key === "Enter") one(form, "#finder button").click();
  });
  // Labels and hints name the currency, so the page is loaded again, by a button that asks for nothing else.
  form.querySelector("select[name=currency]")?.addEventListener("change", () => {
    const button = Object.assign(document.createElement("button"), { name: "intent", value: "currency" });
    form.append(Object.assign(button, { hidden: true, formNoValidate: true }));
    form.requestSubmit(button);
  });
  form.addEventListener("input", ({ isTrusted }) => isTrusted && document.getElementById("preview")?.remove());

  // The message after payment can be for any product of the table. A chosen one stays, or all buyers would get it.
  form.addEventListener("input", ({ target }) => {
    const field = document.getElementById("message-product");
    const products = all(list, ".piece:not(.further)");
    if (field?.hidden && products.length > 1) {
      const id = "field-message_product";
      const label = Object.assign(document.createElement("label"), { htmlFor: id, textContent: field.dataset.label });
      const control = Object.assign(document.createElement("select"), { id, name: "message_product" });
      control.add(new Option(field.dataset.any, ""));
      field.append(label, control);
      field.hidden = false;
    }

    const select = form.elements.namedItem("message_product");
    if (!(select instanceof HTMLSelectElement) || target === select) return;

    const chosen = select.value;
    const names = new Map([select.options[0], ...select.selectedOptions].map(({ value, text }) => [value, text]));
    for (const row of products) {
      const { product } = carried(row);
      if (product) names.set(product, cell(row, "name").value);
    }
    select.replaceChildren(...[...names].map(([id, name]) => new Option(name, id, false, id === chosen)));
    for (const option of select.options) option.dir = "auto";
  });

  // Before the listener of shop.js, which ignores a second submission.
  /** @param {SubmitEvent} event */
  const waitForPhotos = async (event) => {
    if (event.target !== form || pending.size === 0) return;
    event.preventDefault();
    const button = /** @type {HTMLButtonElement} */ (event.submitter);
    button.disabled = true;
    while (pending.size > 0) await Promise.all(pending);
    button.disabled = false;
    // The file of a failed photo would be lost with the page.
    const retry = /** @type {HTMLElement | null} */ (list.querySelector(".error button"));
    if (retry) retry.focus();
    else form.requestSubmit(button);
  };
  document.addEventListener("submit", waitForPhotos, true);
  addEventListener("beforeunload", (event) => pending.size > 0 && event.preventDefault());

  rows().forEach(enhance);
  for (const row of all(list, ".varied:not(.further)")) set(cell(row, "description"), cell(row, "description").value);
  renumber();
  /** @type {HTMLElement | null} */ (list.querySelector("[aria-invalid]"))?.focus();
})();
