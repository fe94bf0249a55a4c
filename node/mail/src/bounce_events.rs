//! The webhooks with which hosted relays report bounces, spam complaints and unsubscriptions: those of Postmark,
//! SendGrid and Amazon SES. Temporary failures and other events are ignored.

use serde_json::Value;

/// What a request of a relay says.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct BounceEvents {
    pub bounced: Vec<String>,
    pub complained: Vec<String>,
    /// Those whose news the relay discards from now on, and those whose news it delivers again.
    pub suppressed: Vec<String>,
    pub reactivated: Vec<String>,
    /// Amazon SNS sends nothing else until somebody has opened this URL.
    pub subscribe_url: Option<String>,
}

impl BounceEvents {
    /// `None` if the body has none of the formats.
    pub fn parse(body: &[u8]) -> Option<Self> {
        let body: Value = serde_json::from_slice(body).ok()?;
        let mut events = BounceEvents::default();
        if let Some(batch) = body.as_array() {
            batch.iter().for_each(|event| events.add_sendgrid(event));
        } else if body["RecordType"] == "SubscriptionChange" {
            events.add_postmark_change(&body);
        } else if body["RecordType"].is_string() {
            events.add_postmark(&body);
        } else if body["TopicArn"].is_string() {
            events.add_sns(&body);
        } else if ses_type(&body).is_some() {
            // With raw message delivery there is no envelope.
            events.add_ses(&body);
        } else {
            return None;
        }
        Some(events)
    }

    fn add_sendgrid(&mut self, event: &Value) {
        match event["event"].as_str() {
            // A block is about the sender or the content.
            Some("bounce") if event["type"] != "blocked" => self.bounced.extend(string(&event["email"])),
            Some("unsubscribe" | "group_unsubscribe") => self.suppressed.extend(string(&event["email"])),
            Some("group_resubscribe") => self.reactivated.extend(string(&event["email"])),
            Some("spamreport") => self.complained.extend(string(&event["email"])),
            _ => {}
        }
    }

    fn add_postmark(&mut self, event: &Value) {
        match event["Type"].as_str() {
            Some("HardBounce" | "BadEmailAddress") => self.bounced.extend(string(&event["Email"])),
            Some("SpamComplaint") => self.complained.extend(string(&event["Email"])),
            _ => {}
        }
    }

    fn add_postmark_change(&mut self, event: &Value) {
        let list = match (event["SuppressSending"].as_bool(), event["SuppressionReason"].as_str()) {
            (Some(true), Some("HardBounce")) => &mut self.bounced,
            (Some(true), Some("SpamComplaint")) => &mut self.complained,
            (Some(true), _) => &mut self.suppressed,
            (Some(false), _) => &mut self.reactivated,
            (None, _) => return,
        };
        list.extend(string(&event["Recipient"]));
    }

    fn add_sns(&mut self, envelope: &Value) {
        if envelope["Type"] == "SubscriptionConfirmation" {
            self.subscribe_url = string(&envelope["SubscribeURL"]);
        } else if let Some(Ok(event)) = envelope["Message"].as_str().map(serde_json::from_str::<Value>) {
            self.add_ses(&event);
        }
    }

    fn add_ses(&mut self, event: &Value) {
        let (bounce, complaint) = (&event["bounce"], &event["complaint"]);
        let (list, recipients) = match ses_type(event) {
            Some("Bounce") if bounce["bounceType"] == "Permanent" => (&mut self.bounced, &bounce["bouncedRecipients"]),
            Some("Complaint") if complaint["complaintFeedbackType"] != "not-spam" => {
                (&mut self.complained, &complaint["complainedRecipients"])
            }
            _ => return,
        };
        list.extend(recipients.as_array().into_iter().flatten().filter_map(|one| string(&one["emailAddress"])));
    }
}

/// Notifications of an identity and events of a configuration set name it differently.
fn ses_type(event: &Value) -> Option<&str> {
    event["notificationType"].as_str().or_else(|| event["eventType"].as_str())
}

fn string(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn parse(body: &Value) -> Option<BounceEvents> {
        BounceEvents::parse(body.to_string().as_bytes())
    }

    #[test]
    fn only_permanent_bounces_and_complaints_are_read() {
        let to = json!([{"emailAddress": "a@b"}]);
        let bounce =
            |kind| json!({"notificationType": "Bounce", "bounce": {"bounceType": kind, "bouncedRecipients": to}});
        let complaint = |kind| json!({"eventType": "Complaint", "complaint": {"complaintFeedbackType": kind, "complainedRecipients": to}});
        let by_sns = |event: Value| json!({"Type": "Notification", "TopicArn": "arn", "Message": event.to_string()});
        let change = |reason| json!({"RecordType": "SubscriptionChange", "Recipient": "a@b", "SuppressSending": true, "SuppressionReason": reason});
        for (body, bounces, complaints) in [
            (change("HardBounce"), 1, 0),
            (change("SpamComplaint"), 0, 1),
            (json!({"RecordType": "Bounce", "Type": "HardBounce", "Email": "a@b"}), 1, 0),
            (json!({"RecordType": "Bounce", "Type": "SoftBounce", "Email": "a@b"}), 0, 0),
            (json!({"RecordType": "SpamComplaint", "Type": "SpamComplaint", "Email": "a@b"}), 0, 1),
            (json!({"RecordType": "Delivery", "Recipient": "a@b"}), 0, 0),
            (
                json!([{"event": "bounce", "type": "bounce", "email": "a@b"}, {"event": "spamreport", "email": "a@b"}]),
                1,
                1,
            ),
            (
                json!([{"event": "bounce", "type": "blocked", "email": "a@b"}, {"event": "deferred", "email": "a@b"}, 7]),
                0,
                0,
            ),
            (bounce("Permanent"), 1, 0),
            (by_sns(bounce("Permanent")), 1, 0),
            (by_sns(bounce("Transient")), 0, 0),
            (by_sns(complaint("abuse")), 0, 1),
            (by_sns(complaint("not-spam")), 0, 0),
        ] {
            let (bounced, complained) = (vec!["a@b".to_owned(); bounces], vec!["a@b".to_owned(); complaints]);
            assert_eq!(parse(&body), Some(BounceEvents { bounced, complained, ..BounceEvents::default() }), "{body}");
        }
        assert_eq!(parse(&json!({"email": "a@b"})), None);
    }

    #[test]
    fn a_new_subscription_has_the_url_that_confirms_it() {
        let body =
            json!({"Type": "SubscriptionConfirmation", "TopicArn": "arn", "SubscribeURL": "https://sns.example"});
        assert_eq!(parse(&body).unwrap().subscribe_url.as_deref(), Some("https://sns.example"));
    }
}
