## Earnings of a month, and the balance

earnings-title = Earnings
earnings-balance-in = Balance in { $currency }
earnings-earned = Earned in total
earnings-paid-out = Paid out
earnings-pending-refunds = Refunds in progress
earnings-open-disputes = Open disputes, at most
earnings-available = Available for payout
earnings-negative = A negative balance is deducted from future earnings.
earnings-test-currency = { $currency } (test money)
earnings-test-money = Test money
earnings-assumed-mode = Orders from before the shop recorded whether payments are real or tests: { $count }. Their amounts may include both.
earnings-month = Month
earnings-show = Show
earnings-none = No sales or refunds in this month.
earnings-orders = Paid orders
earnings-paid = Paid by buyers
earnings-shipping = Shipping excl. tax
earnings-refunds = Refunds
earnings-disputes = Lost disputes
earnings-fee = Shop’s fee
earnings-net = Earnings after deductions
earnings-tax = Included tax
earnings-paid-directly = Paid directly, not by the shop
earnings-stripe-fees = Fees and payouts of Stripe, or of a checkout outside the shop, are not shown here.
earnings-period = Period
earnings-year = Year
earnings-quarter-of = Q{ $quarter } { $year }
earnings-final = Final
earnings-so-far = So far
earnings-zone = { $city } time
earnings-none-in-period = No sales or refunds in this period.
earnings-downloads = For the accountant
earnings-journal = Journal
earnings-journal-note = Every payment and refund
earnings-journal-pending = The journal and the tax report appear when the shop’s update has finished.
earnings-before-closing = Also <a href="/studio/earnings">download your journal</a> of each year, for your tax records.
earnings-totals = Totals
earnings-orders-note = As they are today
earnings-receipts = Receipts and credit notes
earnings-receipts-note = Keep a copy. Buyers' addresses are deleted, usually 90 days after delivery.
earnings-receipts-save = Download
taxes-title = Tax report
taxes-place = Place and rate
taxes-net = Before tax
taxes-tax = Tax
taxes-total = Total
taxes-rate = { $rate }%
taxes-no-parcel = Pickup or no parcel
taxes-other-places = Other places
taxes-note = Includes shipping. A refund counts on the day it is completed.
earnings-mail-subject = A payout to you was recorded
earnings-mail-text = The shop’s operator has recorded a transfer to you. If it does not arrive within a few days, contact the operator.
earnings-mail-amount = Amount
earnings-mail-amount-test = Amount (test money)
earnings-mail-reference = Transfer reference
earnings-mail-open = View earnings
time-month = { $month } { $year }
download-workbook = Excel
download-csv = CSV

## All creators, for operators

earnings-quarter = Quarter
earnings-quarter-note = The quarter’s totals, and what you owe each creator today. Open a creator to record a payout.
earnings-creator = Creator
earnings-owed-now = Owed today
earnings-closed = Account closed
earnings-closed-note = This account is closed. Its balance remains, and payouts can still be recorded.
earnings-no-creators = No earnings yet
earnings-no-creators-note = Creators appear here once they have scheduled a drop.
earnings-more = Next page

## Payouts

payouts-title = Payouts
payouts-none = No payout has been recorded yet.
payout-recorded = No. { $number } · recorded on { $date }
payout-voided = voided on { $date }
payout-void = Void
payout-void-title = Void this payout?
payout-void-note = { $amount } will be added back to the balance. The entry stays in the list, and no money is moved.
payout-record-title = Record a payout
payout-record-note = Make the transfer at your bank, then record it here. Recording it moves no money.
payout-amount = Amount
payout-currency = Currency
payout-reference = Reference
payout-reference-hint = For example the bank’s transaction ID. The creator sees it. Do not enter bank details.
payout-allow-overpayment = Record it even if it is more than the balance
payout-record = Record payout
payout-the-amount = The amount
payout-the-reference = The reference

## Errors of the API

field-month = must be a month such as 2026-11
field-year = must be a year such as 2026, without a month
field-quarter = must be a quarter such as 2026-Q4
field-one-period = cannot be combined with another period
field-payout-owed = is more than the balance of { $owed }; allow an overpayment if it is correct
field-payout-owed-test = is more than the balance of { $owed } in test money; allow an overpayment if it is correct
field-payout-duplicate = was already recorded with this amount, as payout { $number }
detail-payout-version = Read the creator’s earnings first, and send their payouts_version in If-Match, in double quotes.
detail-payouts-changed = This payout was not recorded, because another one was recorded or voided in the meantime. Check the list of payouts first.
detail-payout-no-drops = This creator has never had a drop, so there is nothing to pay out.
detail-no-payout = There is no such payout.
detail-close-owed = The shop still owes you { $amount }. Ask it for a payout before you close your account, or ask it to close the account for you.
detail-close-owing = Your balance is negative: you owe the shop { $amount }. Contact the shop to settle it and close your account.
detail-close-pending = A refund or a dispute of one of your sales is still open and may change your balance. Wait until it is settled, or ask the shop to close your account.
