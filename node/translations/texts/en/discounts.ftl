### Discount codes.

## At the checkout

discount-code = Discount code
discount-question = Have a discount code?
discount-apply = Apply
bill-discount = Discount code { $code }
discount-free-shipping = Free shipping
discount-missing = This code takes nothing off until you add items for { $amount } more.
discount-removed = Without it, your total is { $total }. You have not been charged. Check the total, then pay.
discount-new-total = With your discount code, your total is { $total }. You have not been charged. Check the total, then pay.
discount-not-paid = You have not been charged. Check the discount code, or clear its field to pay without it.
discount-gone = This order has no discount code any more.
discount-other = Use another code
discount-linked = Discount code { $code } will be added at checkout.
discount-of-link = Your link has the code { $code }.
discount-use-instead = Use it instead
discount-in-cart = Code { $code }: { $effect }
discount-card-has-used = This card has already paid with this discount code. You were not charged. Remove the code to pay the full price
discount-prove-address = Enter the sign-in code that we have sent you.

## Refusals

problem-discount_code_unknown = Unknown discount code
problem-discount_code_unavailable = The discount code cannot be used now
problem-discount_code_not_applicable = The discount code is not for this order
detail-discount-unknown = This seller has no such discount code. Check its spelling.
detail-discount-ended = This discount code has ended.
detail-discount-paused = This discount code is paused until the seller has checked it.
detail-discount-used-up = This discount code is used up.
detail-discount-in-carts = The remaining uses of this discount code are in other people's carts. One comes back if a cart is not paid, so check again in a few minutes.
detail-discount-in-other-order = You have this discount code in another unpaid order. Pay for that order, cancel it or remove the code there.
detail-discount-network-share = Other carts on your network have this discount code at the moment. Check again in a few minutes.
detail-discount-already-used = This discount code is for one order per customer, and was already used with your account or email address.
detail-discount-other-drop = This discount code is for another drop.
detail-discount-other-currency = This discount code is for orders in another currency.
detail-discount-nothing = This discount code would take nothing off this order.
detail-discount-minimum = This discount code needs items for at least { $minimum }.
detail-discount-confirm = The discount code makes this order free, so it needs a confirmed email address.
detail-discount-not-found = You have no such discount code.
field-discount-benefit = exactly one of percent_off, amount_off and free_shipping is needed
field-discount-percent = must be a percentage above 0 and at most 100, such as 10
field-discount-amount = must be more than 0
field-discount-drop = must be one of your drops
field-discount-currency = this drop sells in another currency than the amounts of the code
field-discount-end = must be in the future
field-discount-taken = you already have this code; end it first, or choose another word
field-discount-too-many = you can have { $most } codes at a time; end one first
field-discount-refused = this currency cannot have these amounts

## In the studio

discounts-title = Discount codes
discounts-new = New code
discounts-gives = What buyers get
discounts-kind-percent = A percentage off
discounts-kind-amount = An amount off
discounts-value = Percentage or amount
discounts-conditions = Conditions (optional)
discounts-drop = Valid in
discounts-all-drops = All my drops
discounts-minimum = Minimum price of the items
discounts-last-day = Last day
discounts-max-uses = Number of uses
discounts-once = Once per customer
discounts-review = Continue
discounts-most-per-order = { $count ->
        [one] One order can get up to { $amount } off, on { $count } item.
       *[other] One order can get up to { $amount } off, on { $count } items.
    }
discounts-most-in-all = In all, this code can give away up to { $amount } of what you have on sale or planned.
discounts-most-unlimited = Nothing limits what this code can give away in all. To limit it, set a number of uses.
discounts-most-nothing = Nothing that you have on sale or planned can get this code yet.
discounts-most-later = It also applies to your later drops.
discounts-create = Create code
discounts-percent-off = { $percent }% off
discounts-amount-off = { $amount } off
discounts-only-in = only in { $drop }
discounts-in-all = in all drops
discounts-from = from { $amount }
discounts-until = until { $time }
discounts-once-each = once per customer
discounts-uses = Uses: { $count }
discounts-uses-of = Uses: { $count } of { $most }
discounts-in-carts = in carts: { $count }
discounts-all-in-carts = All in carts
discounts-used-up = Used up
discounts-ended = Ended
discounts-paused = Paused
discounts-paused-by-restore = The shop was restored from a backup or an older copy of its data, so your codes are paused and their latest uses may be missing. Resume those that should still work, and end those that you had ended or that were used up.
discounts-end = End
discounts-end-question = End { $code }? Buyers who have it in their cart can no longer pay with it.
