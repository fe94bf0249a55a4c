//! The PROXY protocol, versions 1 and 2: a load balancer that passes TLS through names the client before the handshake.
//!
//! The header is optional, so that nodes and balancer can be changed one after the other. That is unambiguous, since no
//! header begins like a TLS handshake or an HTTP request.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::time::Duration;

use livedrop_consensus::tls::HANDSHAKE_TIMEOUT;
use proxy_header::{Error, ParseConfig, ProxyHeader};
use tokio::io::AsyncReadExt;
use tokio::net::TcpStream;

/// The addresses take at most 232 bytes. The rest is for the extensions that cloud providers add.
const HEADER_BYTES_MAX: usize = 2_048;
/// The first byte of a TLS record with a handshake.
const TLS_HANDSHAKE: u8 = 22;
/// The first bytes of a header in each version.
const BEGINNINGS: [&[u8; 6]; 2] = [b"PROXY ", b"\r\n\r\n\0\r"];
const PEEK_PAUSE: Duration = Duration::from_millis(20);

/// Reads the header and nothing after it. Returns `None` if there is none, or if it names no client, as in a health check.
pub(super) async fn read_client(stream: &mut TcpStream) -> io::Result<Option<SocketAddr>> {
    tokio::time::timeout(HANDSHAKE_TIMEOUT, read_header(stream)).await?
}

/// Reads the header before a plain HTTP request, if there is one. Some balancers send it to all ports or to none.
pub(super) async fn skip_header(stream: &mut TcpStream) -> io::Result<()> {
    if tokio::time::timeout(HANDSHAKE_TIMEOUT, begins_with_header(stream)).await?? {
        read_client(stream).await?;
    }
    Ok(())
}

/// Takes no bytes, since a request such as `POST` begins with the same letter as a header.
async fn begins_with_header(stream: &TcpStream) -> io::Result<bool> {
    let mut first = [0; 6];
    loop {
        let seen = stream.peek(&mut first).await?;
        if seen == 0 || !BEGINNINGS.iter().any(|beginning| beginning.starts_with(&first[..seen])) {
            return Ok(false);
        }
        if seen == first.len() {
            return Ok(true);
        }
        // A peek does not wait for further bytes.
        tokio::time::sleep(PEEK_PAUSE).await;
    }
}

async fn read_header(stream: &mut TcpStream) -> io::Result<Option<SocketAddr>> {
    let mut buffer = vec![0; HEADER_BYTES_MAX];
    let mut taken = 0;
    while taken < HEADER_BYTES_MAX {
        let seen = taken + stream.peek(&mut buffer[taken..]).await?;
        if seen == 0 || buffer[0] == TLS_HANDSHAKE {
            return Ok(None);
        }
        match ProxyHeader::parse(&buffer[..seen], ParseConfig::default()) {
            Ok((header, length)) => {
                let client = header.proxied_address().map(|addresses| addresses.source);
                stream.read_exact(&mut vec![0; length.saturating_sub(taken)]).await?;
                return Ok(client);
            }
            // These bytes are taken, because the next peek would otherwise return at once.
            Err(Error::BufferTooShort) if seen > taken => taken += stream.read_exact(&mut buffer[taken..seen]).await?,
            Err(_) => break,
        }
    }
    Err(io::Error::new(ErrorKind::InvalidData, "its PROXY protocol header is invalid, incomplete or too long"))
}

#[cfg(test)]
mod tests {
    use tokio::io::AsyncWriteExt;
    use tokio::net::TcpListener;

    use super::*;

    const SIGNATURE: &[u8] = b"\r\n\r\n\0\r\nQUIT\n";
    const HELLO: &[u8] = &[TLS_HANDSHAKE, 3, 1];

    async fn connect() -> [TcpStream; 2] {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let proxy = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        proxy.set_nodelay(true).unwrap();
        [proxy, listener.accept().await.unwrap().0]
    }

    /// Sends the header and the start of a handshake in pieces of this size.
    async fn client_of(header: &[u8], piece_bytes: usize) -> io::Result<Option<String>> {
        let [mut proxy, mut node] = connect().await;
        let bytes = [header, HELLO].concat();
        tokio::spawn(async move {
            for piece in bytes.chunks(piece_bytes) {
                let _closed = proxy.write_all(piece).await;
                tokio::task::yield_now().await;
            }
        });
        let client = read_client(&mut node).await?;
        let mut rest = Vec::new();
        node.read_to_end(&mut rest).await.unwrap();
        assert_eq!(rest, HELLO);
        Ok(client.map(|client| client.to_string()))
    }

    #[tokio::test]
    async fn both_versions_name_the_client_and_leave_the_handshake_unread() {
        let binary = [SIGNATURE, &[0x21, 0x11, 0, 12, 203, 0, 113, 7, 10, 0, 0, 1, 0, 99, 1, 187]].concat();
        let health_check = [SIGNATURE, &[0x20, 0, 0, 0]].concat();
        for (header, client) in [
            (&b"PROXY TCP4 203.0.113.7 10.0.0.1 99 443\r\n"[..], Some("203.0.113.7:99")),
            (b"PROXY TCP6 2001:db8::7 fd00::1 99 443\r\n", Some("[2001:db8::7]:99")),
            (b"PROXY UNKNOWN\r\n", None),
            (&binary, Some("203.0.113.7:99")),
            (&health_check, None),
            (b"", None),
        ] {
            for piece_bytes in [1, 7, 1_000] {
                assert_eq!(client_of(header, piece_bytes).await.unwrap().as_deref(), client);
            }
        }
    }

    #[tokio::test]
    async fn a_header_that_is_invalid_incomplete_or_too_long_is_refused() {
        let long = [SIGNATURE, &[0x21, 0x11, 0x10, 0], &[0; 0x1000]].concat();
        for header in [&b"GET / HTTP/1.1\r\n\r\n"[..], b"PROXY TCP4 here there 1 2\r\n", SIGNATURE, &long] {
            assert_eq!(client_of(header, 1_000).await.unwrap_err().kind(), ErrorKind::InvalidData);
        }
    }

    #[tokio::test]
    async fn a_silent_proxy_is_not_waited_for() {
        let [_proxy, mut node] = connect().await;
        assert_eq!(read_client(&mut node).await.unwrap_err().kind(), ErrorKind::TimedOut);
    }
}
