// Sends photos for `pictures.js` and `items.js`, one by one and reduced in size.

/**
 * @typedef {Record<string, string | Blob>} UploadFields
 * @typedef {object} Uploads
 * @property {(form: HTMLFormElement, url: string, fields: UploadFields) => Promise<{id: string, url: string}>} post
 *   Fails with an error whose message is for the visitor, and whose cause is the status if there was a response.
 * @property {(form: HTMLFormElement, file: File, image: HTMLImageElement, hasBucket: boolean) => Promise<string>} send
 *   Shows the photo in `image`, and returns the id of the picture.
 */
(() => {
  // @ts-expect-error `assets.rs` puts the texts here.
  const t = TEXTS(document.documentElement.lang);
  // In pixels: more than pages show, and an eighth of what a phone would send.
  const SIDE_MAX = 2400;
  // A node takes a few photos at a time, and refuses the others for now. The pauses between the tries grow, to a quarter
  // of a minute in all.
  const TRIES_MAX = 6;
  const PICTURES = "/studio/pictures";
  /** @type {Promise<unknown>} */
  let lastRead = Promise.resolve();
  /** @type {Promise<unknown>} */
  let lastSent = Promise.resolve();

  const newPen = (width = 1, height = 1) => {
    const canvas = Object.assign(document.createElement("canvas"), { width, height });
    return /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  };

  /** @type {(bitmap: ImageBitmap, sideMax: number) => HTMLCanvasElement} */
  const draw = (bitmap, sideMax) => {
    const scale = Math.min(1, sideMax / Math.max(bitmap.width, bitmap.height));
    const [width, height] = [bitmap.width, bitmap.height].map((side) => Math.max(1, Math.round(side * scale)));
    const pen = newPen(width, height);
    // What is transparent would become black.
    pen.fillStyle = "#fff";
    pen.fillRect(0, 0, width, height);
    pen.imageSmoothingQuality = "high";
    pen.drawImage(bitmap, 0, 0, width, height);
    return pen.canvas;
  };

  // Browsers that guard against fingerprinting may give noise instead of what was drawn.
  const isReadable = () => {
    const pen = newPen();
    pen.fillStyle = "#0f0";
    pen.fillRect(0, 0, 1, 1);
    const [red, green, blue] = pen.getImageData(0, 0, 1, 1).data;
    return red < 9 && green > 246 && blue < 9;
  };

  /**
   * The photo upright, smaller, and without the place where it was taken. The file itself if this browser cannot do that.
   * @type {(file: File, image: HTMLImageElement) => Promise<Blob>}
   */
  const shrink = async (file, image) => {
    try {
      if (!isReadable()) return file;
      const bitmap = await createImageBitmap(file, { imageOrientation: "from-image" });
      image.src = draw(bitmap, 160).toDataURL("image/jpeg");
      const photo = await new Promise((done) => draw(bitmap, SIDE_MAX).toBlob(done, "image/jpeg", 0.9));
      bitmap.close();
      return photo ?? file;
    } catch {
      return file;
    }
  };

  /** @type {Uploads["post"]} */
  const post = async (form, url, fields) => {
    const body = new FormData();
    body.append("form_token", form.form_token.value);
    for (const [name, value] of Object.entries(fields)) body.append(name, value);
    for (let tries = 1; ; tries += 1) {
      const response = await fetch(url, { method: "POST", body }).catch(() => undefined);
      if (response && [429, 503].includes(response.status) && tries < TRIES_MAX) {
        const seconds = Math.max(tries, Number(response.headers.get("retry-after")));
        await new Promise((end) => setTimeout(end, 1000 * seconds));
        continue;
      }
      const answer = await response?.json().catch(() => undefined);
      if (response?.ok && answer) return answer;
      throw new Error(answer?.detail ?? t("script-picture-not-sent"), { cause: response?.status });
    }
  };

  /** @type {Uploads["send"]} */
  const send = (form, file, image, hasBucket) => {
    const read = lastRead.then(() => shrink(file, image));
    const sent = Promise.all([read, lastSent]).then(async ([photo]) => {
      if (hasBucket) {
        const { id, url } = await post(form, PICTURES, { bytes: String(photo.size) });
        // Without a media type, which the bucket would have to allow.
        const stored = await fetch(url, { method: "PUT", body: new Blob([photo]) }).catch(() => undefined);
        if (stored?.ok) return (await post(form, PICTURES, { upload: id })).id;
      }
      return (await post(form, PICTURES, { picture: photo })).id;
    });
    [lastRead, lastSent] = [read, sent.catch(() => undefined)];
    return sent;
  };

  Object.assign(window, { uploads: { post, send } });
})();
