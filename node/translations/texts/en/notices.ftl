### Abuse reports and withdrawal notices.

## Shared by both forms

notice-name = Name
notice-name-error = Enter your name, up to 100 characters.
notice-email = Email address
notice-email-error = Enter an email address, like name@example.com.
notice-received = Received
notice-check-fields = Nothing was sent yet. Check the fields marked below.
notice-back-to-shop = Back to the shop

## Abuse reports

report-product = Report this product
report-creator = Report this creator
report-title = Report content
report-lead = Tell us about a product or creator that you believe is illegal or breaks the shop's terms.
report-url = Page URL
report-url-error = Enter the URL of the page, up to 500 characters.
report-category = Type of problem
report-category-choose = Choose one
report-category-error = Choose the type of problem.
report-category-intellectual-property = Counterfeit, trademark or copyright
report-category-fraud = Scam or impersonation
report-category-unsafe-product = Dangerous or prohibited product
report-category-child-abuse = Child sexual abuse material
report-category-other = Something else
report-explanation = Explanation
report-explanation-hint = Say what is wrong and, if you can, which law or right it violates.
report-explanation-error = Explain the problem in plain text, up to 3,000 characters.
report-name-hint = Name and email address are optional if you report child sexual abuse material.
report-good-faith = I believe in good faith that this report is accurate and complete.
report-good-faith-error = Confirm this statement to send your report.
report-submit = Send report
report-privacy = Your report goes to the shop's operator, not to the creator. If somebody is in immediate danger, call the police.
report-received-title = Report received
report-received-mail = Thank you. We will email you a confirmation now, and the decision after the review.
report-received-no-mail = Thank you. Keep the report number in case you want to ask about the decision.
report-number = Report number

## Mails to reporters

mail-report-received-subject = We received your report
mail-report-received-text = Thank you for your report. The shop's operator will review it, and we will email you the decision.
mail-report-decided-subject = Decision on your report
mail-report-taken-down = We reviewed your report and took the content down, for this reason:
mail-report-dismissed = We reviewed your report and decided not to act on it, for this reason:
mail-report-by-operator = The shop's operator made this decision. A report alone never removes content.
mail-report-redress = If you disagree, contact the shop within six months and quote the report number. You can also go to court or, in the EU, to a certified out-of-court dispute settlement body (Article 21 of the Digital Services Act).
mail-report-subject-id = Content ID
mail-report-reason = You are receiving this email because your address was entered in a report to this shop. If that was not you, you can ignore it.

## Reports for operators

ops-report-reason-error = Enter a reason, up to 2,000 characters.
ops-report-subject-error = Enter the ID of an existing drop, product or creator.
ops-report-ground-error = Choose the ground for the takedown.

## Withdrawal

# The wording of this link and of the button is prescribed: Directive 2011/83/EU, article 11a; in Germany § 356a BGB.
withdrawal-link = Withdraw from contract here
withdrawal-confirm = Confirm withdrawal
withdrawal-title = Withdraw from contract
withdrawal-lead = You do not need to sign in or give a reason.
withdrawal-order = Order number
withdrawal-order-hint = It is on your confirmation and receipt, and looks like K7M2-9QXD.
withdrawal-order-error = Enter the order number from your receipt, such as K7M2-9QXD.
withdrawal-item = Item
withdrawal-statement-label = Statement
withdrawal-statement = I hereby withdraw from the contract for this order.
withdrawal-mail-note = We send the acknowledgement to the email address of the account that placed the order.
withdrawal-sent-title = Withdrawal submitted
withdrawal-sent-mail = If this number belongs to a purchase, we notify the seller and email an acknowledgement to the buyer's account. If none arrives, check the number and the email address, and send the form again.
withdrawal-sent-no-mail = If this number belongs to a purchase, the seller now sees your withdrawal. Save or print this page for your records.
withdrawal-sent-check = Check the order number: we cannot tell you here whether it exists. Your order's page shows whether the withdrawal arrived.
withdrawal-sent-again = If you withdrew from the same items before, the first notice counts and is not acknowledged again.
withdrawal-view-order = View order
withdrawal-view = View withdrawal
withdrawal-notice = Withdrawal notice
withdrawal-received-on = Withdrawal received on { $date }.
withdrawal-none = This order has no withdrawal notice.
withdrawal-revoke-lead = Did somebody else send this, or do you want to keep your order? You can take the notice back until the seller refunds the order.
withdrawal-revoke = Take back the withdrawal

## Mails about withdrawals

mail-withdrawal-subject = We received your withdrawal: { $product }
mail-withdrawal-text = This email acknowledges receipt of the withdrawal notice below. The seller handles the refund and any return.
mail-withdrawal-not-you = If you did not send it, open the withdrawal and take it back.
mail-withdrawal-reason = You are receiving this email because a withdrawal notice named one of your orders.
mail-unmatched-subject = Your withdrawal matches no order
mail-unmatched-text = We received a withdrawal notice with your email address, but its order number belongs to no purchase. No seller has been notified.
mail-unmatched-next = To withdraw, open the order and choose “{ withdrawal-link }”.
mail-unmatched-button = View your orders
mail-unmatched-reason = If you didn't send this notice, you can ignore this email. Your orders are unchanged.
mail-withdrawn-subject = An order was withdrawn: { $product }
mail-withdrawn-text = We received the withdrawal notice below for one of your orders. The order is flagged, but not refunded automatically.
mail-withdrawn-next = If the buyer has a right of withdrawal, do not ship the order, or arrange its return, and refund it. EU law generally gives you 14 days for the refund.
mail-withdrawn-next-items = If the buyer has a right of withdrawal, leave these items out of the parcel, or arrange their return, and refund them. The rest of the order stands. EU law generally gives you 14 days for the refund.
mail-withdrawn-reason = You are receiving this email because you sell in this shop.
mail-withdrawal-studio = Open the order
mail-revoked-subject = A withdrawal was taken back: { $product }
mail-revoked-text = The buyer took back the withdrawal notice and wants to keep this order.

## Errors of the API

field-report-required = is required, except in reports of child sexual abuse material
field-report-good-faith = must be true, to confirm that the report is made in good faith
field-report-subject = must be the id of an existing drop, product or creator
field-report-ground = is required for a takedown
field-report-takedown-only = is only for a takedown
field-order-number = must be an order number, such as K7M2-9QXD, or an id that starts with `ord_`
detail-no-report = There is no such report.
detail-report-quota = Too many reports came from your network or email address today. Try again tomorrow, or contact the shop directly.
detail-reports-full = Too many reports are waiting for review. Try again later, or contact the shop directly.
detail-report-taken-down = This report led to a takedown and cannot be dismissed. To undo the takedown, restore the content.
detail-no-withdrawal = This order has no withdrawal notice.
detail-withdrawal-too-late = The withdrawal can no longer be taken back: the order is being refunded or has ended.
