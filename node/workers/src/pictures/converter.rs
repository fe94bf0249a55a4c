//! Runs the conversion in a process of its own, for each picture anew.
//!
//! A panic ends a node here, and a decoder may need any amount of memory or time for a file that was made for it. So a
//! bad file could stop one node after the other. The process has bounds, and its end is an answer.

use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{ExitCode, Stdio};
use std::time::Duration;

use bytes::Bytes;
use livedrop_blob_store::pictures::{CONTENT_MAX, JPEGS_MAX, join_sizes};
use livedrop_image_resize::{Converted, Unusable};
use livedrop_proto::rest::pictures::UPLOAD_MAX;
use livedrop_telemetry::{UNLISTED, spawn_blocking};
use livedrop_translations::text;
use rustix::process::{Resource, Rlimit, getrlimit, nice, setrlimit};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::process::Command;
use tokio::time::timeout;

use super::PictureError;

const COMMAND: &str = "convert-picture";
/// The exit code when the file cannot be used; the output says why.
const EXIT_REFUSED: u8 = 3;
/// Address space, in bytes.
const MEMORY_MAX: u64 = 1 << 30;
/// Processor time, in seconds.
const PROCESSOR_MAX: u64 = 20;
/// The default of `pictures.conversion_timeout_ms`.
const TIMEOUT: Duration = Duration::from_secs(30);
/// Lets everything else go first.
const NICENESS: i32 = 15;
/// Width and height, 4 bytes each, before the content.
const HEAD_BYTES: usize = 8;

/// What converts pictures.
pub enum Converter {
    /// `livedropd`, as a process for each picture.
    Process(PathBuf),
    /// The same, except for the demo's own pictures.
    Demo { program: PathBuf, prepared: &'static [PreparedPicture] },
    /// This process, for tests.
    Here,
}

/// A picture that is part of the program, and needs no conversion.
pub struct PreparedPicture {
    pub name: &'static str,
    pub width: u32,
    pub height: u32,
    /// One for each width, then the preview. An empty one is the same as the one before.
    pub jpegs: [&'static [u8]; 5],
}

impl PreparedPicture {
    /// The file of its greatest width. An upload of exactly these bytes stands for the picture.
    pub fn original(&self) -> &'static [u8] {
        let [widths @ .., _preview] = self.jpegs;
        widths.into_iter().rfind(|jpeg| !jpeg.is_empty()).unwrap_or_default()
    }

    fn converted(&self) -> ConvertedPicture {
        let content = join_sizes(&self.jpegs.map(<[u8]>::to_vec));
        ConvertedPicture { width: self.width, height: self.height, content: content.into() }
    }
}

/// The upright size of a picture, and the content to store.
pub struct ConvertedPicture {
    pub width: u32,
    pub height: u32,
    pub content: Bytes,
}

impl Converter {
    /// Converts with the default time limit.
    pub async fn convert(&self, upload: Bytes) -> Result<ConvertedPicture, PictureError> {
        self.convert_within(TIMEOUT, upload).await
    }

    /// A process is killed after `limit` by the clock, however little CPU time it has had.
    pub(super) async fn convert_within(
        &self,
        limit: Duration,
        upload: Bytes,
    ) -> Result<ConvertedPicture, PictureError> {
        match self {
            Converter::Process(program) => run_process(program, limit, &upload).await,
            Converter::Demo { program, prepared } => {
                let found = prepared.iter().find(|picture| picture.original() == &upload[..]);
                match found {
                    Some(picture) => Ok(picture.converted()),
                    None => run_process(program, limit, &upload).await,
                }
            }
            Converter::Here => {
                let converted = spawn_blocking(move || convert(&upload)).await;
                let (width, height, content) = converted.unwrap_or(Err(Unusable::Unreadable))?;
                Ok(ConvertedPicture { width, height, content: content.into() })
            }
        }
    }
}

async fn run_process(program: &Path, limit: Duration, upload: &[u8]) -> Result<ConvertedPicture, PictureError> {
    let later = || PictureError::Unavailable(text("detail-picture-later"));
    let converted = timeout(limit, exchange(program, upload)).await.map_err(|_| {
        // Dropping the process has killed it. It was the node that had no time: a process may compute for less than that.
        tracing::warn!(bytes = upload.len(), "a picture took too long to convert");
        later()
    })?;
    let (code, answer) = converted.map_err(|error| {
        tracing::error!(%error, "the process that converts pictures does not start");
        later()
    })?;
    match (code, answer.split_at_checked(HEAD_BYTES)) {
        (Some(0), Some((head, _))) => {
            let number = |at: usize| head[at..].first_chunk().map_or(0, |bytes| u32::from_be_bytes(*bytes));
            let (width, height) = (number(0), number(4));
            Ok(ConvertedPicture { width, height, content: Bytes::from(answer).slice(HEAD_BYTES..) })
        }
        (Some(code), _) if code == i32::from(EXIT_REFUSED) => {
            Err(serde_json::from_slice(&answer).unwrap_or(Unusable::Unreadable).into())
        }
        _ => Err(Unusable::Unreadable.into()),
    }
}

/// Sends the file to a new process, and returns its exit code and its answer.
async fn exchange(program: &Path, upload: &[u8]) -> io::Result<(Option<i32>, Vec<u8>)> {
    let mut command = Command::new(program);
    command.arg0("livedropd").arg(COMMAND).env_clear().kill_on_drop(true);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    // It may use the CPUs of the thread that starts it, and one that serves clients has only one.
    let mut process = spawn_blocking(move || command.spawn()).await.map_err(io::Error::other)??;
    let (stdin, stdout) = (process.stdin.take(), process.stdout.take());
    if let Some(mut stdin) = stdin {
        // A process that ends early has an exit code.
        let _ = stdin.write_all(upload).await;
    }
    let mut answer = Vec::new();
    if let Some(stdout) = stdout {
        stdout.take((HEAD_BYTES + CONTENT_MAX) as u64).read_to_end(&mut answer).await?;
    }
    let status = process.wait().await?;
    if status.code().is_none_or(|code| code != 0 && code != i32::from(EXIT_REFUSED)) {
        // A damaged file can crash the decoder, and whoever has uploaded it is told that it cannot be read.
        tracing::warn!(name: UNLISTED, %status, bytes = upload.len(), "a picture could not be converted");
    }
    Ok((status.code(), answer))
}

/// Returns the upright width and height of a picture, and the content to store.
fn convert(upload: &[u8]) -> Result<(u32, u32, Vec<u8>), Unusable> {
    let Converted { width, height, jpegs } = livedrop_image_resize::convert(upload, JPEGS_MAX)?;
    Ok((width, height, join_sizes(&jpegs)))
}

/// `livedropd convert-picture`: reads a file from standard input and writes width, height (4 bytes each, big-endian) and
/// content. Exit code 3: why the file cannot be used, as JSON.
pub fn run_converter() -> ExitCode {
    match answer_sender() {
        Ok(code) => code.into(),
        Err(_) => ExitCode::FAILURE,
    }
}

fn answer_sender() -> io::Result<u8> {
    limit_this_process()?;
    let mut upload = Vec::new();
    io::stdin().take(UPLOAD_MAX as u64).read_to_end(&mut upload)?;
    let (answer, code) = match convert(&upload) {
        Ok((width, height, content)) => ([&width.to_be_bytes()[..], &height.to_be_bytes(), &content].concat(), 0),
        Err(why) => (serde_json::to_vec(&why)?, EXIT_REFUSED),
    };
    io::stdout().write_all(&answer)?;
    io::stdout().flush()?;
    Ok(code)
}

/// Beyond these bounds the system ends the process, or refuses it memory, which does the same.
fn limit_this_process() -> io::Result<()> {
    for (resource, most) in [(Resource::As, MEMORY_MAX), (Resource::Cpu, PROCESSOR_MAX)] {
        // A container may allow less.
        let most = getrlimit(resource).maximum.map_or(most, |allowed| allowed.min(most));
        setrlimit(resource, Rlimit { current: Some(most), maximum: Some(most) })?;
    }
    nice(NICENESS)?;
    // The first to be killed when the machine has no memory left.
    std::fs::write("/proc/self/oom_score_adj", "1000")
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use image::{DynamicImage, GrayImage, ImageFormat};
    use livedrop_harness::photos;
    use livedrop_translations::Language;

    use super::*;

    fn png(picture: DynamicImage) -> Vec<u8> {
        let mut file = Cursor::new(Vec::new());
        picture.write_to(&mut file, ImageFormat::Png).unwrap();
        file.into_inner()
    }

    #[tokio::test]
    async fn whatever_becomes_of_the_process_is_an_answer() {
        // It is longer than what a pipe holds, and none of these programs reads it.
        let upload = Bytes::from(vec![0; 1 << 20]);
        let run = async |program: &str| Converter::Process(program.into()).convert(upload.clone()).await;
        // It repeats its argument, `convert-picture`.
        let drawn = run("/bin/echo").await.unwrap();
        let size = [drawn.width, drawn.height].map(u32::to_be_bytes);
        assert_eq!((size, &drawn.content[..]), ([*b"conv", *b"ert-"], &b"picture\n"[..]));
        for program in ["/bin/true", "/bin/false"] {
            let refused = run(program).await.err().map(|error| error.to_string());
            assert_eq!(refused.as_deref(), Some("This picture cannot be read."), "{program}");
        }
        assert!(matches!(run("/nowhere/livedropd").await, Err(PictureError::Unavailable(_))));
    }

    #[tokio::test]
    async fn a_demo_skips_the_conversion_only_for_its_own_pictures() {
        static PREPARED: &[PreparedPicture] =
            &[PreparedPicture { name: "jug", width: 4, height: 5, jpegs: [b"small", b"", b"large", b"", b"preview"] }];
        let converter = Converter::Demo { program: "/bin/false".into(), prepared: PREPARED };

        let own = converter.convert(Bytes::from_static(b"large")).await.unwrap();
        assert_eq!((own.width, own.height), (4, 5));
        assert!(own.content.ends_with(b"smalllargepreview"));

        for other in ["", "small", "larger"] {
            assert!(matches!(converter.convert(Bytes::from(other)).await, Err(PictureError::Refused(_))), "{other}");
        }
    }

    #[test]
    fn files_that_cannot_be_used_are_refused_with_what_to_do() {
        let photo = photos::photo(8, 400, 300);
        let png = png(image::load_from_memory(&photo).unwrap());
        let begin = png.windows(4).position(|part| part == b"IDAT").unwrap() + 4;
        let mut damaged = png.clone();
        damaged[begin] = 0xff;
        let (no_picture, cut_off) =
            ("This is not a JPEG, PNG or WebP picture.", "The file is incomplete. Send it again.");
        let wide = self::png(GrayImage::new(50_000, 3).into());
        let heic = "This is a HEIC photo. Save it as JPEG, or choose “Most Compatible” in the settings of the camera.";
        for (name, upload, answer) in [
            ("nothing", Vec::new(), no_picture),
            ("a drawing", b"<svg xmlns='http://www.w3.org/2000/svg'/>".to_vec(), no_picture),
            ("HEIC", b"\0\0\0\x24ftypheic\0\0\0\0mif1MiHE".to_vec(), heic),
            ("GIF", b"GIF89a\x01\0\x01\0".to_vec(), "GIF pictures cannot be used. Save it as JPEG, PNG or WebP."),
            (
                "AVIF",
                b"\0\0\0\x20ftypavif\0\0\0\0".to_vec(),
                "AVIF pictures cannot be used. Save it as JPEG, PNG or WebP.",
            ),
            ("half a JPEG", photo[..photo.len() / 2].to_vec(), cut_off),
            ("the head of a JPEG", photo[..100].to_vec(), cut_off),
            ("half a PNG", png[..png.len() / 2].to_vec(), cut_off),
            ("a damaged PNG", damaged, "This picture cannot be read."),
            (
                "a wide PNG",
                wide,
                "The picture has 50,000 × 3 pixels. At most 16,384 on each side and 65 million in all can be used.",
            ),
        ] {
            let why = convert(&upload).expect_err(name);
            // It comes from another process.
            let received: Unusable = serde_json::from_slice(&serde_json::to_vec(&why).unwrap()).unwrap();
            let refused = PictureError::from(received);
            assert_eq!(refused.to_string(), answer, "{name}");
            assert_ne!(Language::German.within(|| refused.to_string()), answer, "{name}");
        }
    }
}
