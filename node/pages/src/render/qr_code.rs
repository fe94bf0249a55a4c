//! QR codes as SVG and PNG.

use qrcode::{Color, EcLevel, QrCode};
use resvg::tiny_skia::{self, Paint, Pixmap, Rect, Transform};

/// Scanners need this many light modules around the code.
const MARGIN: usize = 4;
/// The side of a module in a PNG, in pixels: enough for a flyer.
const MODULE_PIXELS: usize = 24;

pub struct QrImage {
    /// In modules, with the margin.
    side: usize,
    /// The dark modules, as horizontal runs: column, row and length.
    runs: Vec<[usize; 3]>,
}

impl QrImage {
    /// `None` if the text is too long.
    pub fn new(text: &str) -> Option<Self> {
        let code = QrCode::with_error_correction_level(text, EcLevel::L).ok()?;
        let (width, mut runs) = (code.width(), Vec::new());
        for (y, row) in code.into_colors().chunks(width).enumerate() {
            let mut x = 0;
            for run in row.chunk_by(|one, next| one == next) {
                if run.contains(&Color::Dark) {
                    runs.push([x + MARGIN, y + MARGIN, run.len()]);
                }
                x += run.len();
            }
        }
        Some(QrImage { side: width + 2 * MARGIN, runs })
    }

    /// For a page or a file. `label` is one of our texts, and is not escaped.
    pub fn to_svg(&self, label: &'static str) -> String {
        let side = self.side;
        let lines: String = self.runs.iter().map(|[x, y, length]| format!("M{x} {y}h{length}")).collect();
        // A line is drawn half above and half below its position.
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" aria-label=\"{label}\" width=\"240\" height=\"240\" \
             viewBox=\"0 -.5 {side} {side}\" shape-rendering=\"crispEdges\"><path fill=\"#fff\" \
             d=\"M0-.5h{side}v{side}H0z\"/><path stroke=\"#000\" d=\"{lines}\"/></svg>"
        )
    }

    pub fn to_png(&self) -> Option<Vec<u8>> {
        let side = u32::try_from(self.side * MODULE_PIXELS).ok()?;
        let mut canvas = Pixmap::new(side, side)?;
        canvas.fill(tiny_skia::Color::WHITE);
        let black = Paint { anti_alias: false, ..Paint::default() };
        for run in &self.runs {
            let [x, y, length] = run.map(|modules| (modules * MODULE_PIXELS) as f32);
            canvas.fill_rect(Rect::from_xywh(x, y, length, MODULE_PIXELS as f32)?, &black, Transform::identity(), None);
        }
        canvas.encode_png().ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str =
        "otpauth://totp/Livedrop:ada%40demo.example?secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP&issuer=Livedrop";

    fn expected() -> (usize, Vec<Color>) {
        let code = QrCode::with_error_correction_level(TEXT, EcLevel::L).expect("it is short enough");
        (code.width(), code.into_colors())
    }

    #[test]
    fn the_svg_has_the_modules_of_the_code() {
        let (svg, (width, colors)) = (QrImage::new(TEXT).expect("it is short enough").to_svg("QR"), expected());
        let mut drawn = vec![Color::Light; width * width];
        let (_, lines) = svg.rsplit_once(" d=\"M").expect("it has lines");
        for line in lines.split('"').next().unwrap_or_default().split('M') {
            let numbers: Vec<usize> = line.split([' ', 'h']).map(|number| number.parse().expect("a number")).collect();
            let begin = (numbers[1] - MARGIN) * width + numbers[0] - MARGIN;
            drawn[begin..begin + numbers[2]].fill(Color::Dark);
        }
        assert!(drawn == colors);
        assert!(svg.len() < 6_000, "{} bytes", svg.len());
        assert!(QrImage::new(&"x".repeat(3_000)).is_none());
    }

    #[test]
    fn the_png_has_the_modules_of_the_code() {
        let png = QrImage::new(TEXT).and_then(|code| code.to_png()).expect("it is short enough");
        let (image, (width, colors)) = (Pixmap::decode_png(&png).expect("a PNG file"), expected());
        for (index, color) in colors.into_iter().enumerate() {
            let [x, y] = [index % width, index / width].map(|module| ((module + MARGIN) * MODULE_PIXELS + 1) as u32);
            assert_eq!(image.pixel(x, y).map(|pixel| pixel.red()), Some(color.select(0, 255)), "{x} {y}");
        }
    }
}
