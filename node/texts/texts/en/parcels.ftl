### Parcels with some of the units of an order, and items with their own shipping.

field-postage-without-shipping = must be left out for an item that needs no shipping
field-shipment-lines = must name units that are still to be shipped, each item once
detail-last-shipment = An order can have { $most } shipments, and the last of them must have all that is left.
