//! The shop's logo: as it is for pages, and drawn as PNG for mails and icons.

use aws_lc_rs::digest::{SHA256, digest};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use http::header::{CONTENT_SECURITY_POLICY, ETAG, IF_NONE_MATCH};
use http::{HeaderMap, HeaderValue, StatusCode};
use resvg::tiny_skia::{Color, FilterQuality, Pixmap, PixmapPaint, Transform};
use resvg::usvg::{Options, Resolvers, Tree};

use crate::serving::assets;

/// The largest width and height of a PNG file: few bytes can hold a picture that fills the memory.
const SIDE_MAX: u32 = 4_096;
/// How many times as wide as high it may be, or as high as wide.
const RATIO_MAX: f32 = 20.0;

/// On pages, in CSS pixels: 2 and 10 rem.
const HEIGHT: f32 = 32.0;
const WIDTH_MAX: f32 = 160.0;
const PNG_HEIGHT: u32 = 96;
const ICON_SIDE: u32 = 192;
/// The diagonal of the logo on an icon. Phones cut a circle of this size out of it.
const ICON_DIAGONAL: f32 = 0.8 * ICON_SIDE as f32;

#[derive(Debug)]
pub struct Logo {
    pub original: LogoFile,
    pub png: LogoFile,
    pub icon: LogoFile,
    /// On pages, in CSS pixels.
    pub width: u32,
    /// Whether it was made for a light ground only.
    pub needs_plate: bool,
}

#[derive(Debug)]
pub struct LogoFile {
    media_type: &'static str,
    content: Bytes,
    etag: String,
}

impl Logo {
    /// Errors: a sentence that says why this file cannot be the logo.
    pub fn parse(file: Vec<u8>) -> Result<Logo, String> {
        let drawing = Drawing::parse(&file)?;
        let (width, height) = drawing.size();
        if width.max(height) > RATIO_MAX * width.min(height) {
            return Err(format!("The logo is too long: it has {width:.0} × {height:.0} pixels."));
        }
        let (media_type, needs_plate) = match drawing {
            Drawing::Svg(_) => ("image/svg+xml", !String::from_utf8_lossy(&file).contains("prefers-color-scheme")),
            Drawing::Png(_) => ("image/png", true),
        };
        let png_width = width / height * PNG_HEIGHT as f32;
        let png = drawing.draw(png_width.ceil() as u32, PNG_HEIGHT, Color::TRANSPARENT, png_width / width)?;
        let paper = Color::from_rgba8(0xf7, 0xf5, 0xf1, 0xff);
        let icon = drawing.draw(ICON_SIDE, ICON_SIDE, paper, ICON_DIAGONAL / width.hypot(height))?;
        Ok(Logo {
            original: LogoFile::new(media_type, file),
            png: LogoFile::new("image/png", png),
            icon: LogoFile::new("image/png", icon),
            width: (width / height * HEIGHT).clamp(1.0, WIDTH_MAX).round() as u32,
            needs_plate,
        })
    }
}

impl LogoFile {
    fn new(media_type: &'static str, content: Vec<u8>) -> Self {
        let etag = format!("\"{}\"", assets::short_hash(digest(&SHA256, &content).as_ref()));
        LogoFile { media_type, content: content.into(), etag }
    }

    /// The file, unless the browser has it already.
    pub fn respond(&self, request_headers: &HeaderMap) -> Response {
        let known = request_headers.get(IF_NONE_MATCH).and_then(|known| known.to_str().ok());
        let content = match known.is_some_and(|known| known.contains(&self.etag)) {
            true => StatusCode::NOT_MODIFIED.into_response(),
            false => self.content.clone().into_response(),
        };
        let mut response = assets::file_response(content, self.media_type, assets::NO_CACHE);
        let headers = response.headers_mut();
        headers.insert(ETAG, HeaderValue::try_from(&self.etag).expect("a hash is ASCII"));
        // An SVG file may have styles of its own, but its scripts do not run, also where it is opened by itself.
        let policy = HeaderValue::from_static("default-src 'none'; style-src 'unsafe-inline'; sandbox");
        headers.insert(CONTENT_SECURITY_POLICY, policy);
        response
    }
}

enum Drawing {
    Svg(Box<Tree>),
    Png(Pixmap),
}

impl Drawing {
    fn parse(file: &[u8]) -> Result<Drawing, String> {
        if file.starts_with(b"\x89PNG\r\n\x1a\n") {
            if png_sides(file).is_some_and(|sides| sides.into_iter().any(|side| side > SIDE_MAX)) {
                return Err("The logo may have at most 4,096 pixels on each side.".to_owned());
            }
            let decoded = Pixmap::decode_png(file).map_err(|error| format!("The logo cannot be read: {error}."))?;
            return Ok(Drawing::Png(decoded));
        }
        let Some(svg) = str::from_utf8(file).ok().filter(|text| text.contains("<svg")) else {
            return Err("The logo is neither an SVG nor a PNG file.".to_owned());
        };
        if svg.contains("<text") || svg.contains("<image") {
            return Err("The logo has letters or pictures, which emails and icons would lack. Convert letters to \
                        outlines, or use a PNG file."
                .to_owned());
        }
        let tree = Tree::from_str(svg, &Options::default(), &Resolvers::default());
        tree.map(|tree| Drawing::Svg(Box::new(tree))).map_err(|error| format!("The logo cannot be read: {error}."))
    }

    fn size(&self) -> (f32, f32) {
        match self {
            Drawing::Svg(tree) => (tree.size().width(), tree.size().height()),
            Drawing::Png(pixels) => (pixels.width() as f32, pixels.height() as f32),
        }
    }

    /// Draws it in the middle of a PNG file.
    fn draw(&self, width: u32, height: u32, ground: Color, scale: f32) -> Result<Vec<u8>, String> {
        let (own_width, own_height) = self.size();
        let (left, top) = ((width as f32 - own_width * scale) / 2.0, (height as f32 - own_height * scale) / 2.0);
        let mut canvas = Pixmap::new(width, height).ok_or("The logo has no size.")?;
        canvas.fill(ground);
        match self {
            Drawing::Svg(tree) => {
                resvg::render(tree, Transform::from_scale(scale, scale).post_translate(left, top), &mut canvas.as_mut())
            }
            Drawing::Png(pixels) => {
                let (mut pixels, mut scale) = (pixels.clone(), scale);
                // By halves, since smoothing looks at neighbours only.
                while scale <= 0.5 {
                    let mut half = Pixmap::new(pixels.width().div_ceil(2), pixels.height().div_ceil(2))
                        .ok_or("The logo has no size.")?;
                    draw_pixels(&mut half, &pixels, Transform::from_scale(0.5, 0.5));
                    (pixels, scale) = (half, scale * 2.0);
                }
                draw_pixels(&mut canvas, &pixels, Transform::from_scale(scale, scale).post_translate(left, top));
            }
        }
        canvas.encode_png().map_err(|error| format!("The logo cannot be drawn: {error}."))
    }
}

fn draw_pixels(canvas: &mut Pixmap, pixels: &Pixmap, transform: Transform) {
    let paint = PixmapPaint { quality: FilterQuality::Bilinear, ..PixmapPaint::default() };
    canvas.draw_pixmap(0, 0, pixels.as_ref(), &paint, transform, None);
}

/// Width and height, from the head of a PNG file.
fn png_sides(file: &[u8]) -> Option<[u32; 2]> {
    let (width, rest) = file.get(16..)?.split_first_chunk()?;
    let (height, _) = rest.split_first_chunk()?;
    Some([u32::from_be_bytes(*width), u32::from_be_bytes(*height)])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn svg(inside: &str) -> Vec<u8> {
        format!("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 300 100'>{inside}</svg>").into()
    }

    fn pixels(file: &LogoFile) -> Pixmap {
        Pixmap::decode_png(&file.content).expect("a PNG file")
    }

    #[test]
    fn a_logo_is_drawn_for_mails_and_icons() {
        let red = Color::from_rgba8(255, 0, 0, 255);
        let mut wide = Pixmap::new(1_500, 500).expect("it has a size");
        wide.fill(red);
        let png = wide.encode_png().expect("it can be encoded");
        for file in [svg("<path fill='#f00' d='M0 0h300v100H0z'/>"), png] {
            let logo = Logo::parse(file).expect("a logo");
            assert_eq!((logo.width, logo.needs_plate), (96, true));
            let (small, icon) = (pixels(&logo.png), pixels(&logo.icon));
            assert_eq!((small.width(), small.height(), icon.width(), icon.height()), (288, 96, 192, 192));
            let is_red = |image: &Pixmap, x, y| {
                let pixel = image.pixel(x, y).expect("it is inside");
                pixel.red() > 250 && pixel.green() < 5 && pixel.alpha() > 250
            };
            assert!(is_red(&small, 144, 48) && is_red(&icon, 96, 96) && !is_red(&icon, 96, 10));
        }
    }

    #[test]
    fn a_logo_with_its_own_dark_mode_needs_no_plate() {
        let own = "<style>@media (prefers-color-scheme: dark) { path { fill: #fff } }</style><path d='M0 0h9v9z'/>";
        assert!(!Logo::parse(svg(own)).expect("a logo").needs_plate);
    }

    #[test]
    fn a_file_that_cannot_be_the_logo_is_refused_with_its_reason() {
        let mut huge = Pixmap::new(1, 1).expect("it has a size").encode_png().expect("it can be encoded");
        huge[16..20].copy_from_slice(&50_000_u32.to_be_bytes());
        for (file, why) in [
            (b"GIF89a".to_vec(), "neither an SVG nor a PNG"),
            (svg("<text>Mira</text>"), "letters"),
            (svg("<path"), "cannot be read"),
            (b"\x89PNG\r\n\x1a\n".to_vec(), "cannot be read"),
            (huge, "at most 4,096 pixels"),
            (b"<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9000 10'/>".to_vec(), "too long"),
        ] {
            let refused = Logo::parse(file).expect_err("it is refused");
            assert!(refused.contains(why), "{why}: {refused}");
        }
    }

    #[test]
    fn browsers_keep_the_logo_while_it_is_the_same() {
        let logo = Logo::parse(svg("<path d='M0 0h9v9z'/>")).expect("a logo");
        let first = logo.original.respond(&HeaderMap::new());
        assert_eq!(first.status(), StatusCode::OK);
        let etag = first.headers()[ETAG].to_str().expect("ASCII");
        let again = HeaderMap::from_iter([(IF_NONE_MATCH, HeaderValue::try_from(format!("W/{etag}")).expect("ASCII"))]);
        assert_eq!(logo.original.respond(&again).status(), StatusCode::NOT_MODIFIED);
        assert_eq!(logo.icon.respond(&again).status(), StatusCode::OK);
    }
}
