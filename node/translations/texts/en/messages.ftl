### What creators write to their followers or buyers.

## Emails

message-mail-to-followers = { $creator } writes to their followers:
message-mail-to-buyers = { $creator } writes about your order:
message-mail-reason-open-order = You are receiving this email because you are waiting for an order from { $creator }.
message-mail-reason-buyer = You are receiving this email because you ordered from { $creator }.
message-mail-reason-test = This is a test. Only you have received it.
message-mail-subject-test = [Test] { $subject }
message-mail-subject-unsigned = A message from a seller

## Refusals

problem-too_many_messages = Too many messages
message-not-found = There is no such message.
message-field-drop = must be one of your drops
message-field-place = needs a pickup time
message-field-control = must not contain control characters other than line breaks
message-test-needs-address = Confirm your email address first, so that we can send you a test.
message-limit-followers = You can write to your followers { $most } times in seven days. This message was not sent.
message-limit-buyers = You can write to the same buyers { $most } times in 24 hours. This message was not sent.
message-limit-all = You can write { $most } messages in 24 hours, including tests and stopped ones. This one was not sent.
message-complaints = Too many people marked your messages as spam. Until the shop lifts this stop, you can only write to buyers who are waiting for an order.

## The inbox

inbox-message = Message from <bdi>{ $creator }</bdi>

## The studio

message-write-followers = Write to followers
message-write-buyers = Write to buyers
message-to-followers = To your followers
message-to-drop = To the buyers of <bdi>{ $product }</bdi>
message-to-pickup = To buyers with this pickup time: { $time }
message-to-place = To buyers with this pickup: <bdi>{ $place }</bdi>, { $time }
message-people =
    { $count ->
        [one] { $count } person
       *[other] { $count } people
    }
message-people-at-least = at least { $count } people
message-no-followers = You have no followers to write to yet
message-no-buyers = There are no buyers to write to here
message-how-without-email = They find it in their inbox here. This shop sends no email.
message-replies = They can reply to { $email }
message-no-replies = To get replies, add an email address to your seller details.
message-left-followers =
    { $count ->
        [one] You can send them one more message for now. The limit is two in seven days.
       *[other] You can send them { $count } messages in seven days.
    }
message-next-at = You have reached the limit of messages. You can write to them again: { $time }
message-buyers-at-limit = Nobody gets more than six of your messages in 24 hours. Buyers who would not get this one: { $count }.
message-subject = Subject
message-text = Your message
message-text-hint = We add the greeting.
message-preview = Preview
message-test = Email me a test
message-tested = A test is on its way to { $email }. Nobody else gets it.
message-send = Send to { $people }
message-delay = You have two minutes to stop it.
message-list = Your messages
message-status-waiting = About to go out
message-status-sending = Going out
message-status-sent = Sent
message-status-incomplete = Not sent to everyone
message-status-stopped = Stopped
message-waiting = It goes out in { $time }. If you stop it before then, nobody gets it.
message-stopped-in-time = Nobody got it.
message-withdrawn = It was removed from the inboxes here. Emails and notifications that had gone out can’t be taken back.
message-taken-down = It was stopped because your page or the drop was taken down.
message-reported = It was stopped because too many people marked your messages as spam.
message-restored = The shop was restored from a backup, so we can’t tell who got it. No more emails go out.
message-outdated = The shop could not send it to everyone within three days, so the rest were not sent.
message-emails =
    { $count ->
        [one] { $count } email sent
       *[other] { $count } emails sent
    }
message-emails-failed = { $count } could not be sent
message-emails-pending = { $count } waiting to go out
message-left-out = { $count } left out because of a limit
message-emails-unknown = { $count } unconfirmed
message-stop = Stop it
message-remove = Remove it from inboxes
message-no-recall = Emails and notifications that have gone out can’t be taken back.
message-edit = Edit a copy
