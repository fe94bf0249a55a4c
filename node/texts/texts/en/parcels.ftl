### Parcels with some of the units of an order, and items with their own shipping.

field-postage-without-shipping = must be left out for an item that needs no shipping
