//! Photos to upload, and files that a shop should refuse or bear.

use std::io::Cursor;

use anyhow::{Result, ensure};
use image::codecs::jpeg::JpegEncoder;
use image::codecs::webp::WebPEncoder;
use image::imageops::{self, FilterType};
use image::metadata::Orientation;
use image::{DynamicImage, ExtendedColorType, GrayImage, ImageEncoder, ImageFormat, Rgb, RgbImage, RgbaImage};

use crate::rng::SeededRng;

/// The colours of the corners: top left, top right, bottom left, bottom right.
const CORNERS: [[u8; 3]; 4] = [[210, 50, 50], [50, 150, 70], [50, 80, 200], [225, 195, 60]];
/// How much compression may change them.
const TOLERANCE: u8 = 50;
/// As phones compress.
const QUALITY: u8 = 90;
/// Where the directory with the place begins, and where its numbers do.
const PLACE_AT: u32 = 38;
const NUMBERS_AT: u32 = 92;

/// A photo with soft shapes, the grain of a sensor, and a colour in each corner.
pub struct Photo {
    upright: RgbImage,
    orientation: u8,
    has_place: bool,
}

impl Photo {
    pub fn new(seed: u64, width: u32, height: u32) -> Self {
        let mut rng = SeededRng::new(seed);
        let shapes = RgbImage::from_fn(8, 6, |_, _| {
            let [red, green, blue, ..] = rng.next_u64().to_le_bytes();
            Rgb([red, green, blue])
        });
        let mut upright = DynamicImage::from(shapes).resize_exact(width, height, FilterType::CatmullRom).into_rgb8();
        let side = width.min(height) / 5;
        for (place, colour) in CORNERS.into_iter().enumerate() {
            let (x, y) = (place as u32 % 2 * (width - side), place as u32 / 2 * (height - side));
            imageops::replace(&mut upright, &RgbImage::from_pixel(side, side, Rgb(colour)), x.into(), y.into());
        }
        for bytes in upright.chunks_mut(8) {
            for (byte, grain) in bytes.iter_mut().zip(rng.next_u64().to_le_bytes()) {
                *byte = byte.saturating_add(grain % 9).saturating_sub(4);
            }
        }
        Photo { upright, orientation: 1, has_place: false }
    }

    /// Stores it as a phone does that was held otherwise: lying, with a note of how to turn it. `orientation` is that of
    /// Exif, 1 to 8.
    pub fn turned(self, orientation: u8) -> Self {
        Photo { orientation, ..self }
    }

    /// Notes where it was taken.
    pub fn with_place(self) -> Self {
        Photo { has_place: true, ..self }
    }

    pub fn jpeg(&self) -> Vec<u8> {
        // What undoes the turn; only a quarter turn is undone by another one.
        let undone = match self.orientation {
            6 => 8,
            8 => 6,
            same => same,
        };
        let mut stored = DynamicImage::from(self.upright.clone());
        stored.apply_orientation(Orientation::from_exif(undone).expect("orientations are 1 to 8"));
        let mut file = Vec::new();
        let mut encoder = JpegEncoder::new_with_quality(&mut file, QUALITY);
        encoder.set_exif_metadata(self.exif()).expect("a JPEG has room for it");
        let (width, height) = (stored.width(), stored.height());
        encoder
            .write_image(stored.as_bytes(), width, height, ExtendedColorType::Rgb8)
            .expect("it is written to memory");
        file
    }

    /// Two directories of entries with 12 bytes each, as in a TIFF file.
    fn exif(&self) -> Vec<u8> {
        let entry = |tag: u16, kind: u16, count: u32, value: u32| {
            [&tag.to_le_bytes()[..], &kind.to_le_bytes(), &count.to_le_bytes(), &value.to_le_bytes()].concat()
        };
        let directory = |entries: &[Vec<u8>]| {
            [&(entries.len() as u16).to_le_bytes()[..], &entries.concat(), &0_u32.to_le_bytes()].concat()
        };
        let orientation = entry(0x0112, 3, 1, self.orientation.into());
        let head = [&b"II*\0"[..], &8_u32.to_le_bytes()].concat();
        if !self.has_place {
            return [head, directory(&[orientation])].concat();
        }
        let place = directory(&[
            entry(1, 2, 2, b'N'.into()),
            entry(2, 5, 3, NUMBERS_AT),
            entry(3, 2, 2, b'E'.into()),
            entry(4, 5, 3, NUMBERS_AT + 24),
        ]);
        // Degrees, minutes and seconds, each as a fraction.
        let numbers = [52_u32, 31, 12, 13, 24, 36].map(|number| [number.to_le_bytes(), 1_u32.to_le_bytes()].concat());
        [head, directory(&[orientation, entry(0x8825, 4, 1, PLACE_AT)]), place, numbers.concat()].concat()
    }
}

/// A photo as it is.
pub fn photo(seed: u64, width: u32, height: u32) -> Vec<u8> {
    Photo::new(seed, width, height).jpeg()
}

/// Fails unless a file shows a whole [`Photo`], in any size, the right way up.
pub fn check_upright(file: &[u8]) -> Result<()> {
    check_corners(&image::load_from_memory(file)?.into_rgb8())
}

fn check_corners(picture: &RgbImage) -> Result<()> {
    let (width, height) = picture.dimensions();
    let inset = width.min(height) / 10;
    let (right, bottom) = (width - 1 - inset, height - 1 - inset);
    let found =
        [(inset, inset), (right, inset), (inset, bottom), (right, bottom)].map(|(x, y)| picture.get_pixel(x, y).0);
    let is_near = |(found, colour): (&[u8; 3], &[u8; 3])| {
        found.iter().zip(colour).all(|(one, other)| one.abs_diff(*other) <= TOLERANCE)
    };
    ensure!(found.iter().zip(&CORNERS).all(is_near), "the corners are {found:?} and not {CORNERS:?}");
    Ok(())
}

/// An animation of two photos.
pub fn animated_webp() -> Vec<u8> {
    let (width, height) = (400, 300);
    let size = [width - 1, height - 1].map(|side: u32| side.to_le_bytes()[..3].to_vec()).concat();
    let frame = |seed| {
        let mut file = Vec::new();
        let photo = Photo::new(seed, width, height).upright;
        let encoder = WebPEncoder::new_lossless(&mut file);
        encoder.encode(&photo, width, height, ExtendedColorType::Rgb8).expect("it is written to memory");
        // At the top left, for a second. The head of its own file is left out.
        let content = [&[0_u8; 6][..], &size, &1_000_u32.to_le_bytes()[..3], &[0], &file[12..]].concat();
        chunk(b"ANMF", &content)
    };
    let is_animated = [2_u8, 0, 0, 0];
    let head = chunk(b"VP8X", &[&is_animated[..], &size].concat());
    chunk(b"RIFF", &[b"WEBP".to_vec(), head, chunk(b"ANIM", &[0; 6]), frame(1), frame(2)].concat())
}

/// A part of a WebP file, with an even length.
fn chunk(name: &[u8; 4], content: &[u8]) -> Vec<u8> {
    let length = content.len() as u32;
    [&name[..], &length.to_le_bytes(), content, &[0][..content.len() % 2]].concat()
}

/// A photo whose upload broke off.
pub fn cut_off() -> Vec<u8> {
    let mut file = photo(3, 1_200, 900);
    file.truncate(file.len() / 2);
    file
}

/// A small file with a picture of 50,000 × 300 pixels.
pub fn wide() -> Vec<u8> {
    png(|file| GrayImage::new(50_000, 300).write_to(file, ImageFormat::Png))
}

/// A small file that takes 196 MB when it is decoded, which is hardly less than what is allowed.
pub fn largest() -> Vec<u8> {
    png(|file| RgbaImage::new(7_000, 7_000).write_to(file, ImageFormat::Png))
}

fn png(write: impl FnOnce(&mut Cursor<Vec<u8>>) -> image::ImageResult<()>) -> Vec<u8> {
    let mut file = Cursor::default();
    write(&mut file).expect("it is written to memory");
    file.into_inner()
}

#[cfg(test)]
mod tests {
    use image::{ImageDecoder, ImageReader};

    use super::*;

    #[test]
    fn a_turned_photo_is_upright_for_those_who_heed_its_note() {
        for orientation in 1..=8 {
            let file = Photo::new(7, 400, 300).turned(orientation).with_place().jpeg();
            let is_stored_lying = image::load_from_memory(&file).unwrap().width() == 300;
            assert_eq!(is_stored_lying, orientation > 4, "{orientation}");
            assert_eq!(check_upright(&file).is_ok(), orientation == 1, "{orientation}");
            let mut decoder =
                ImageReader::new(Cursor::new(&file)).with_guessed_format().unwrap().into_decoder().unwrap();
            let noted = decoder.orientation().unwrap();
            assert_eq!(noted.to_exif(), orientation);
            let mut picture = DynamicImage::from_decoder(decoder).unwrap();
            picture.apply_orientation(noted);
            check_corners(&picture.into_rgb8()).unwrap();
        }
    }

    #[test]
    fn an_animation_begins_with_its_first_photo() {
        check_upright(&animated_webp()).unwrap();
    }
}
