### The studio: what creators see.

## On many pages

studio-refused = { $field }: { $why }.

## Short times

clock-today = today
clock-date = { $weekday } { $date }

## The page of a drop

studio-hours =
    { $count ->
        [one] { $count } hour
       *[other] { $count } hours
    }
studio-minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }
studio-seconds =
    { $count ->
        [one] { $count } second
       *[other] { $count } seconds
    }

## Pictures

studio-picture-missing = it has no picture
studio-the-size-of-the-file = The size of the file

## The creator's own page

studio-profile-text = About you
studio-profile-links = Links
studio-profile-link-refused = The link { $link } { $why }.

## Selling on another site

studio-site-buy = Buy in the shop

## Webhooks

studio-webhooks-secret = Copy this secret now. It will not be shown again.
studio-webhooks-failing = failing since { $time }
studio-webhooks-enable = Enable
studio-webhooks-disable = Disable
studio-webhooks-rotate = Rotate secret
studio-webhooks-delete = Delete
studio-webhooks-pending = pending
studio-webhooks-delivered = delivered
studio-webhooks-failed = failed
studio-webhooks-answer = status { $status } in { $duration } ms
studio-webhooks-no-answer = no response
studio-webhooks-resend = Resend
studio-webhooks-resend-which = Send { $kind } again
studio-webhooks-new = New endpoint
studio-webhooks-server = Your server
studio-webhooks-add = Add endpoint

## Fields that the API refuses: what is wrong follows

schedule-the-opening = The opening
schedule-the-end = The end
studio-drop-the-size = The size
studio-drop-how-many = How many
