//! Emails to operators about the shop's health, in English like all that operators read.

use std::time::Duration;

use livedrop_consensus::clock;
use livedrop_domain::people::accounts::Account;

use super::content::MailContent;
use super::relay::Delivery;
use super::{Mailer, OutgoingMail, Sender};

const TIMEOUT: Duration = Duration::from_secs(30);

impl Mailer {
    /// Sends at once, without the log. An unknown outcome counts as a failure: a second alert is better than none.
    pub async fn alert_operator(
        &self,
        operator: &Account,
        node_id: u64,
        subject: &str,
        paragraphs: Vec<String>,
    ) -> Result<(), String> {
        let now = clock::now();
        let content = MailContent {
            subject: format!("[{}] {subject}", self.shop.name),
            greeting: "Hello,".to_owned(),
            paragraphs,
            button: Some(("Open the dashboard", "/ops".to_owned())),
            reason: format!(
                "You are receiving this email from node {node_id} because you are an operator of the shop."
            ),
            ..MailContent::default()
        };
        let id = format!("alert_{node_id}_{}_{}", now.0, operator.id);
        let mail = OutgoingMail { id, to: operator.email.clone(), content, written_at: now };
        let sending = async {
            let connection = self.connect(Sender::Orders).await.map_err(|error| error.to_string())?;
            let (delivery, connection) = self.send(connection, &mail).await;
            if let Some(connection) = connection {
                connection.quit().await;
            }
            match delivery {
                Delivery::Accepted(_) => Ok(()),
                other => Err(other.answer().to_owned()),
            }
        };
        tokio::time::timeout(TIMEOUT, sending).await.unwrap_or_else(|_| Err("the relay did not respond".to_owned()))
    }
}
