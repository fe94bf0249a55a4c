### Links to the guides at /help, which are in English.

help-link = Help
help-english-only = These guides are available only in English.
help-room = Help with the waiting room
help-order = Help with your order
help-demand = Which answer fits my drop?
help-import = How to prepare your file
