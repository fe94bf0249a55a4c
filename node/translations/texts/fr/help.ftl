### Links to the guides at /help, which are in English.

help-link = Aide
help-english-only = Ces guides n'existent qu'en anglais.
help-room = Aide sur la salle d'attente (en anglais)
help-order = Aide pour votre commande (en anglais)
help-demand = Quelle réponse convient à mon drop ? (en anglais)
help-import = Comment préparer votre fichier (en anglais)
