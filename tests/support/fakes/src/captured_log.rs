//! What a test has logged.

use std::io::{self, Write};
use std::sync::{Arc, Mutex};

use tracing::subscriber::{DefaultGuard, set_default};

/// What this thread logs while it exists. So it is for tests on a single thread.
pub struct CapturedLog {
    written: Written,
    _capturing: DefaultGuard,
}

#[derive(Clone, Default)]
struct Written(Arc<Mutex<Vec<u8>>>);

impl CapturedLog {
    pub fn start() -> Self {
        let written = Written::default();
        let writer = written.clone();
        let format = tracing_subscriber::fmt().with_ansi(false).with_max_level(tracing::Level::DEBUG);
        let capturing = set_default(format.with_writer(move || writer.clone()).finish());
        CapturedLog { written, _capturing: capturing }
    }

    pub fn text(&self) -> String {
        String::from_utf8(self.written.0.lock().unwrap().clone()).unwrap()
    }
}

impl Write for Written {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
