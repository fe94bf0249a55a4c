// Improves the gallery, which also swipes and zooms without it.
(() => {
  const photos = /** @type {HTMLElement} */ (document.getElementById("photos"));
  const slides = /** @type {HTMLElement} */ (photos.querySelector("ul"));
  const thumbs = document.querySelectorAll(".gallery-thumbs a");
  const current = () => Math.round(slides.scrollLeft / slides.clientWidth);

  const markCurrent = () => {
    thumbs.forEach((thumb, index) => {
      thumb.ariaCurrent = index === current() ? "true" : null;
    });
  };
  markCurrent();
  slides.addEventListener("scroll", markCurrent);

  // Following the link would scroll the page too, and add to the history.
  thumbs.forEach((thumb, index) => {
    thumb.addEventListener("click", (event) => {
      event.preventDefault();
      slides.scrollTo(index * slides.clientWidth, 0);
    });
  });

  // Safari on iOS 16 has no popovers, so a class takes their place.
  const hasPopovers = "popover" in HTMLElement.prototype;
  const isZoomed = () => photos.matches(hasPopovers ? ":popover-open" : ".zoomed");
  const zoomOut = () => (hasPopovers ? photos.hidePopover() : photos.classList.remove("zoomed"));
  if (!hasPopovers) {
    photos.addEventListener("click", () => {
      photos.classList.toggle("zoomed");
      photos.dispatchEvent(new Event("toggle"));
    });
  }

  photos.addEventListener("toggle", () => {
    if (!isZoomed()) return;
    for (const image of photos.querySelectorAll("img")) image.sizes = "1600px";
    const slide = slides.children[current()];
    slide.scrollTo((slide.scrollWidth - slide.clientWidth) / 2, (slide.scrollHeight - slide.clientHeight) / 2);
  });

  // The zoomed photo would hide the focus.
  document.addEventListener("focusin", (event) => {
    if (isZoomed() && !event.composedPath().includes(photos)) zoomOut();
  });
})();
