//! One connection of a client to the relay.

use std::io::{Error, ErrorKind, Result};

use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

use super::{Fault, Inner, Step, StoredMessage, Upstream};

/// Passes commands on until one side closes the connection.
pub(super) async fn serve(client: TcpStream, inner: &Inner) -> Result<()> {
    let mut client = BufReader::new(client);
    if let Some(refusal) = inner.apply_fault(Step::Connect).await? {
        return client.write_all(&refusal).await;
    }
    let (mut server, greeting) = Server::connect(inner.upstream).await?;
    client.write_all(&greeting).await?;
    let mut recipient = String::new();
    loop {
        let mut command = Vec::new();
        if client.read_until(b'\n', &mut command).await? == 0 {
            return Ok(());
        }
        let verb = verb(&command);
        let step = match verb.as_str() {
            "MAIL" => Some(Step::Sender),
            "RCPT" => Some(Step::Recipient),
            "DATA" => Some(Step::Data),
            _ => None,
        };
        if step == Some(Step::Recipient) {
            let command = String::from_utf8_lossy(&command);
            recipient = command.split(['<', '>']).nth(1).unwrap_or_default().to_owned();
        }
        let refusal = match step {
            Some(step) => inner.apply_fault(step).await?.or_else(|| inner.refusal_by_domain(step, &recipient)),
            None => None,
        };
        let answer = match (refusal, step) {
            (Some(refusal), _) => refusal,
            (None, Some(Step::Data)) => {
                client.write_all(b"354 Go on\r\n").await?;
                let message = read_message(&mut client).await?;
                inner.pass_message(&mut server, &recipient, &message).await?
            }
            (None, _) => server.request(&command).await?,
        };
        client.write_all(&answer).await?;
        if verb == "QUIT" {
            return Ok(());
        }
    }
}

impl Inner {
    /// Applies the planned fault of a step. Returns the line for the client if there is one in place of the relay's
    /// answer. Errors close the connection.
    async fn apply_fault(&self, step: Step) -> Result<Option<Vec<u8>>> {
        let fault = self.state().plan.take(step);
        match fault {
            None => {}
            Some(Fault::Reply(line)) => return Ok(Some(format!("{line}\r\n").into_bytes())),
            Some(Fault::Slow(delay)) => tokio::time::sleep(delay).await,
            Some(Fault::HangUp) => return Err(ErrorKind::ConnectionAborted.into()),
            Some(Fault::Barrier(barrier)) => barrier.arrive_and_wait().await,
        }
        Ok(None)
    }

    fn refusal_by_domain(&self, step: Step, recipient: &str) -> Option<Vec<u8>> {
        let (at, reply) = self.state().dialect?.refusal();
        (at == step && recipient.ends_with(".invalid")).then(|| format!("{reply}\r\n").into_bytes())
    }

    fn refusal_by_quota(&self) -> Option<Vec<u8>> {
        let state = self.state();
        let is_used_up = state.quota.is_some_and(|quota| state.messages.len() >= quota);
        is_used_up.then(|| b"550 5.4.5 Daily user sending limit exceeded.\r\n".to_vec())
    }

    /// Passes a message on, keeps it if the relay took it, and returns the answer for the client.
    async fn pass_message(&self, server: &mut Server, recipient: &str, message: &[u8]) -> Result<Vec<u8>> {
        let refusal = self.apply_fault(Step::Text).await?.or_else(|| self.refusal_by_domain(Step::Text, recipient));
        if let Some(refusal) = refusal.or_else(|| self.refusal_by_quota()) {
            // For the client this mail is over.
            server.request(b"RSET\r\n").await?;
            return Ok(refusal);
        }
        let mut answer = server.request(b"DATA\r\n").await?;
        if answer.starts_with(b"354") {
            answer = server.request(message).await?;
        }
        if answer.starts_with(b"250") {
            let mut state = self.state();
            match &mut state.recipients {
                Some(recipients) => recipients.push(recipient.to_owned()),
                None => {
                    state.messages.push(StoredMessage { to: recipient.to_owned(), ..StoredMessage::parse(message) })
                }
            }
        }
        Ok(self.apply_fault(Step::Answer).await?.unwrap_or(answer))
    }
}

/// The upper-case name of a command.
fn verb(command: &[u8]) -> String {
    let letters = command.iter().take_while(|byte| byte.is_ascii_alphabetic());
    letters.map(|byte| char::from(byte.to_ascii_uppercase())).collect()
}

/// The lines up to the one that is only a dot, which is included.
async fn read_message(client: &mut BufReader<TcpStream>) -> Result<Vec<u8>> {
    let mut message = Vec::new();
    loop {
        let line = message.len();
        if client.read_until(b'\n', &mut message).await? == 0 {
            return Err(ErrorKind::UnexpectedEof.into());
        }
        if message[line..] == *b".\r\n" {
            return Ok(message);
        }
    }
}

/// What takes the messages.
enum Server {
    Store {
        /// Between a sender and the end of the message.
        has_sender: bool,
    },
    Relay(BufReader<TcpStream>),
}

impl Server {
    /// Connects, and returns the greeting.
    async fn connect(upstream: Upstream) -> Result<(Self, Vec<u8>)> {
        match upstream {
            Upstream::Store => Ok((Server::Store { has_sender: false }, b"220 relay.example ESMTP\r\n".to_vec())),
            Upstream::At(address) => {
                let mut stream = BufReader::new(TcpStream::connect(address).await?);
                let greeting = read_answer(&mut stream).await?;
                Ok((Server::Relay(stream), greeting))
            }
        }
    }

    /// Sends a command or a message, and returns the answer.
    async fn request(&mut self, what: &[u8]) -> Result<Vec<u8>> {
        let has_sender = match self {
            Server::Relay(stream) => {
                stream.write_all(what).await?;
                return read_answer(stream).await;
            }
            Server::Store { has_sender } => has_sender,
        };
        // A message begins with a header, whose name is none of these.
        let answer: &[u8] = match verb(what).as_str() {
            "EHLO" => b"250-relay.example\r\n250-8BITMIME\r\n250-ENHANCEDSTATUSCODES\r\n250 AUTH PLAIN\r\n",
            "AUTH" => b"235 2.7.0 Welcome\r\n",
            "MAIL" if *has_sender => b"503 5.5.1 There is a sender already\r\n",
            "MAIL" => {
                *has_sender = true;
                b"250 2.1.0 Go on\r\n"
            }
            "RCPT" | "NOOP" => b"250 2.0.0 Go on\r\n",
            "DATA" => b"354 Go on\r\n",
            "QUIT" => b"221 2.0.0 Goodbye\r\n",
            _ => {
                *has_sender = false;
                b"250 2.0.0 Done\r\n"
            }
        };
        Ok(answer.to_vec())
    }
}

/// An answer, which may have several lines.
async fn read_answer(stream: &mut BufReader<TcpStream>) -> Result<Vec<u8>> {
    let mut answer = Vec::new();
    loop {
        let line = answer.len();
        if stream.read_until(b'\n', &mut answer).await? == 0 {
            return Err(Error::new(ErrorKind::UnexpectedEof, "the relay has hung up"));
        }
        if answer.get(line + 3) != Some(&b'-') {
            return Ok(answer);
        }
    }
}
