### States and provinces, places that are not shipped to, and added tax.

## Errors of the API

field-region-stays = has another shipping cost or tax rate than the order was charged
field-region = must be a state or province of { $country }
field-region-is-country = has a country code of its own: use { $country } as the country
field-region-not-served = is { $region }, which the drop does not ship to
field-region-of-postal-code = must be { $region }, where the postal code is
field-destination-twice = names the same place as { $other }: { $place }
field-destinations-all-excluded = must have a destination that is shipped to
field-free-from = must be more than 0
field-not-with-postage = cannot be combined with postage
field-postage-required = is required unless not_shipped is true

## What buyers read

terms-plus-tax = plus tax
terms-plus-tax-rate = plus { $rate }% tax
terms-free-from-sum = free shipping from { $sums }
terms-not-shipped = not shipped to { $places }
terms-rates-except = { $rates }. Not shipped to { $places }
terms-postage-from-region = plus { $price } shipping ({ $places }), more for some places
terms-free-postage-from-region = free shipping ({ $places }), more for some places
order-tax = Tax
order-added-tax = Tax ({ $rate }%)
receipt-tax-after-refunds = Tax after refunds
address-update-total = Update the total
address-region-not-served = This order cannot be shipped to { $region }.
address-region-other-rates = This order cannot be shipped to { $region }: its shipping and tax were charged for another place. The seller can change that while nothing is shipped.
address-region-of-postal-code = This postal code is in { $region }.

## The planner

planner-not-shipped = Not shipped
planner-tax-added = Add tax at checkout, on top of prices and shipping
planner-error-place-unclear = “{ $typed }” can mean “{ $one }” or “{ $other }”. Write the full name.
planner-error-all-excluded = Add a place that you do ship to.
planner-error-pickup-tax = Enter the tax rate for pickups, or 0 for none.
planner-error-row-tax = Enter the tax rate for this place, or 0 for none.
planner-summary-tax-added = Tax added at checkout
planner-tax-added-hint = Otherwise your prices include it.
planner-summary-not-shipped = Not shipped to { $places }
planner-rate-free = Free from
planner-rate-reduced = Reduced %
planner-rate-untaxed = Shipping untaxed
planner-free-shipping = Free shipping for large orders
planner-more-tax = Lower tax or no tax
planner-reduced-tax = Reduced rate in % (optional)
planner-reduced-tax-hint = The same, for the items that you mark as “Reduced”.
planner-rates-fold = Shipping and tax
planner-rates-corrected = A paid order changes only if you apply the rates on its page. Everybody else sees the total before paying.
planner-error-unshipped-tax = Enter the tax rate for orders that need no shipping, or 0 for none.
planner-error-reduced-tax = Enter the reduced rate, or the standard one if there is none.
items-error-unshipped-tax = This drop has no tax rate for orders without shipping. First edit its “Shipping and tax”, or choose “Untaxed”.
items-error-reduced-tax = This drop lacks a reduced rate. First edit its “Shipping and tax”.
items-tax = Tax
tax-class-standard = Standard
tax-class-reduced = Reduced
tax-class-untaxed = Untaxed
planner-class-follows = An item's new tax also applies in your other drops that have not ended.
detail-no-reduced-rate-in = Nothing was saved: “{ $name }” has this item too, and no reduced rate for it. Add that there first.
planner-corrects-defaults = Start new drops with these rates too
items-error-several-sizes = Give each size its own row, with “Add size or variant”.
