// Tells the node the browser's time zone, in which the studio then writes its times.
(() => {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const cookie = `livedrop_zone=${timeZone}; Path=/; SameSite=Lax; Max-Age=${365 * 86_400}`;
  // The node's cookies have a prefix, except on loopback.
  const isLoopback = /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(location.hostname);
  // biome-ignore lint/suspicious/noDocumentCookie: Safari before 18.4 has no cookie store.
  document.cookie = isLoopback ? cookie : `__Host-${cookie}; Secure`;
})();
