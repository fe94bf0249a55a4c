## Who sells, on the pages of drops, products and orders.

seller-sold-by = Sold by
seller-is-trader = Business seller
seller-is-private = Private seller. EU consumer rights, such as the right of withdrawal, do not apply.
seller-contact = Contact the seller
product-safety = Manufacturer and safety
checkout-item = Item
checkout-email-shared = The seller receives your email address with your order.
checkout-withdrawal = How to withdraw

## The studio.

seller-form-title = Seller details
seller-form-lead = These details are public. Buyers see them on your drops, before they pay, and on receipts.
seller-form-saved = Saved. New drops show these details, and upcoming drops do once you edit them. Drops that have opened keep theirs.
seller-form-not-saved = Nothing was saved. Check the marked fields.
seller-form-this-field = This field
seller-form-kind = I sell as
seller-form-trader = A business (trader)
seller-form-private = A private person
seller-form-kind-hint = If you regularly make or buy things to sell them, you usually count as a business.
seller-form-choose-kind = Choose whether you sell as a business or as a private person.
seller-form-name = Legal name
seller-form-address = Postal address
seller-form-address-hint = With the country. Required for businesses.
seller-form-email = Email address for buyers
seller-form-email-hint = Replies to order emails go here.
seller-form-phone = Phone number (optional)
seller-form-registration = VAT ID and trade register number (optional)
seller-details-missing = <a href="/studio/seller-details">Add your seller details</a> before you schedule a drop, so that buyers know who sells and can reach you.
studio-product-safety-note = the manufacturer's name, address and email address, and any warnings
studio-the-safety-information = The text on manufacturer and safety

## Errors of the API.

detail-no-seller-details = You have not set seller details yet.
field-trader-address = is required for traders
