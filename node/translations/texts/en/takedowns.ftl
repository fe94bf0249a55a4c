### Approval of sellers, and takedowns.

## Errors

problem-taken_down = Taken down
problem-seller_not_approved = Seller not approved
detail-seller-taken-down = The shop's operator has taken down your seller account. You can still end drops and refund orders. For anything else, contact the operator.
detail-taken-down = The shop's operator has taken this off sale.
detail-not-approved = You can schedule drops and invite followers once the shop has approved you as a seller.
detail-cannot-apply = This account cannot apply to sell. Please contact the shop's operator.
detail-already-approved = This creator is already approved. To stop their sales, take them down.
detail-applicant-renamed = The applicant has just changed their name. Review the application again.
detail-applicant-name-taken = Another creator has this name or a similar one. Decline the application and ask for a different name.
detail-no-application = This account has not applied to sell.
detail-no-subject = There is no such drop, product or creator.
detail-no-takedown = There is no takedown with this id.
detail-followers-private = In this shop, only creators can see who follows them.
detail-creators-and-operators = Only the drop's creator and operators can do this.
field-name-taken = is too similar to another creator's name
field-name-of-shop = is too similar to the name of the shop

## Applying to sell

application-title = Start selling
application-lead = Sell your own drops with this account. Your orders and the creators you follow stay as they are.
application-reviewed = The shop reviews every new seller. You can prepare products while you wait.
application-name = Seller name
application-name-hint = Buyers see this name. It also becomes the name of your account.
application-the-name = The name
application-the-message = The message
application-message = What do you want to sell?
application-message-hint = Links to your website or social media help with the review.
application-send = Submit application
application-edit = Edit application
application-pending = Your seller application is under review
application-pending-text = You can prepare your products now. Once you are approved, buyers can see them, and you can schedule drops and invite followers.
application-approved = You are approved to sell
application-approved-text = Your products are now visible. You can schedule drops and invite followers.
application-declined = Your seller application was declined
application-declined-text = You can change your application and submit it again. You can still buy with this account.
application-reason = Message from the shop's operator:

## Takedowns, in the studio and by email

takedown-title =
    { $kind ->
        [drop] Your drop of { $name } was taken down
        [product] Your product { $name } was taken down
       *[creator] Your seller account { $name } was suspended
    }
takedown-what =
    { $kind ->
        [drop] The shop's operator has hidden this drop and stopped its sale until further notice.
        [product] The shop's operator has hidden this product and stopped all its drops until further notice.
       *[creator] The shop's operator has hidden your page and your products, and stopped all your drops until further notice. You can refund orders, but not ship them or see the addresses of buyers.
    }
takedown-ground-illegal = Ground: the operator considers the content illegal.
takedown-ground-terms = Ground: the operator considers it a violation of the shop's terms.
takedown-facts = The operator's explanation:
takedown-effect = Unpaid orders cannot be paid in the meantime. Paid orders remain valid unless they are refunded.
takedown-object = To object, contact the shop's operator and quote the reference below. You can also go to court or, in the EU, to a certified out-of-court dispute settlement body.
takedown-reference = Reference
takedown-badge = Taken down
takedown-list-title = Takedowns
takedown-list-empty = Nothing of yours is taken down
takedown-paid-order = This item has been taken off sale. Your order remains valid unless it is refunded. Do not pay for it again, whoever asks. If it does not arrive, contact the shop's operator.
takedown-order = This item is currently not for sale, so the order cannot be paid.
mail-suspended-text = The shop's operator has disabled your account or removed your permission to sell. Your page and your products are hidden, and your drops are stopped until further notice.
mail-restored-subject =
    { $kind ->
        [drop] The takedown of your drop of { $name } was lifted
        [product] The takedown of your product { $name } was lifted
       *[creator] The suspension of your seller account { $name } was lifted
    }
mail-restored-text = The shop's operator has reversed the decision. Please check the status of your drops in the studio.
mail-seller-button = Open the studio
mail-seller-reason = You are receiving this email because of your seller account.
