### Links to the guides at /help, which are in English.

help-link = Ayuda
help-english-only = Estas guías solo están disponibles en inglés.
help-room = Ayuda sobre la sala de espera (en inglés)
help-order = Ayuda con tu pedido (en inglés)
help-demand = ¿Qué respuesta conviene a mi drop? (en inglés)
help-import = Cómo preparar tu archivo (en inglés)
