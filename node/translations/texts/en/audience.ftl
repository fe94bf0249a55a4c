### Announcements to followers, and the lists of followers and customers.

## Announcements

news-published = New from { $creator }: { $product }
push-published = New drop: { $product }
planner-announce = Email my followers when I publish
planner-announce-hint = With the description and photos. If the drop opens later, they hear about the opening either way.

## Sharing an email address

follow-share = <bdi>{ $creator }</bdi> may see my email address and send me news directly
follow-share-hint = Optional. You can take this back in the list of creators you follow.
mail-shares-email = Confirming also lets these creators see your email address and send you news directly: { $creators }. You can take that back in the list of creators you follow.
following-shares-note = If you share your email address, that creator can download it and send you news directly. When you stop, the shop no longer gives it out, but can’t delete copies they already have. Sellers always see it on your orders.
following-shared = You share your email address
following-unsubscribed = You have unsubscribed from their emails
following-subscribe = Get emails again
following-share = Share my email
following-unshare = Stop sharing

## Followers and customers in the studio

audience-no-name = No name given
detail-no-follower = This account does not follow you.
followers-export-note = People can stop sharing their address, so export again before you write to them.
studio-nav-customers = Customers
customers-note = Send news only to those marked “Accepts news”.
customers-totals = Totals include shipping and tax, less refunds.
customers-accepts = Accepts news
customers-closed = Closed account
customers-orders =
    { $count ->
        [one] { $count } order
       *[other] { $count } orders
    }
customers-refunded = Fully refunded: { $count }
customers-empty = No customers yet
customers-upgrading = The shop is being upgraded. Your customers appear here afterwards.
