### Limits per mailbox and per card.

checks-title = Checks
checks-account = The limit applies per account.
checks-mailbox = Buyers need a confirmed email address. The limit applies per account and per mailbox.
checks-card = Buyers need a confirmed email address. The limit applies per account, per mailbox and per payment card.
checks-card-only = The limit applies per account and per payment card.
checks-partial = These checks began during the sale. Earlier orders and entries were counted per account only.
checks-unverifiable = Outsiders cannot verify these checks, because the data that they use is private.
checks-draw-account = Each account can enter once. Mailboxes and cards are not compared.
checks-draw-mailbox = Each mailbox can enter once, with a confirmed email address. Nobody is removed from the list once it is fixed.
checks-draw-card-only = Each account can enter once. Mailboxes are not compared.
checks-draw-card = A winner whose card has reached the limit can pay with another card; otherwise the item goes to the next in line.
card-is-shared = Succeeds; the same card for all accounts
order-card-limit = This card has reached the limit for this drop. You were not charged. Please use another card
order-card-required = This drop can only be paid by card. You were not charged
problem-mailbox_limit_reached = Limit per mailbox reached
detail-mailbox-limit = The limit is { $limit } per mailbox, and variants of an email address, such as name+tag@, count as one. If you have an unpaid order in another account, pay or cancel it there.
detail-mailbox-waiting = Your mailbox is already on the waitlist: variants of an email address, such as name+tag@, count as one. Use the account that joined, or leave the waitlist there first.
detail-mailbox-entered = Your mailbox has already entered this draw: variants of an email address, such as name+tag@, count as one. Use the account that entered, or leave the draw there first.
field-protected-needs-email = cannot be false for a protected drop

problem-too_many_unpaid_holds = Too many unpaid orders
problem-too_many_declines = Too many declined payments
detail-unpaid-holds = At least twice, you kept the last units of this drop reserved and didn't buy them. You can order again in { $minutes ->
        [one] one minute
       *[other] { $minutes } minutes
    }.
detail-network-declines = Many payments from your network were declined. You can pay again in { $minutes ->
        [one] one minute
       *[other] { $minutes } minutes
    }.
detail-declines = Several of your payments were declined. Check with your bank. You can pay again in { $minutes ->
        [one] one minute
       *[other] { $minutes } minutes
    }.
