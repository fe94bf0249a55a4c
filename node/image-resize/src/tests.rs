//! Photos as phones send them.

use image::{ImageBuffer, RgbaImage};
use livedrop_harness::photos::{self, Photo};

use super::*;

/// The place of the preview among the JPEGs.
const PREVIEW_AT: usize = 4;

/// Eight pixels square and red, in the colours of a printer.
const CMYK: &str = "ffd8ffee000e41646f626500640000000000ffdb0043001b12141714111b1716171e1c1b2028422b28252528513a3d3042\
                    605565645f555d5b6a7899816a7190735b5d85b586909ea3abadab6780bcc9baa6c799a8aba4ffc0001408000800080443\
                    11004d11005911004b1100ffc40014000100000000000000000000000000000006ffc40014100100000000000000000000\
                    000000000000ffda000e0443004d0059004b00003f004c32324cffd9";

fn convert(upload: &[u8]) -> Result<Converted, Unusable> {
    super::convert(upload, 1 << 20)
}

fn pixels(jpeg: &[u8]) -> RgbImage {
    image::load_from_memory(jpeg).unwrap().into_rgb8()
}

fn file(picture: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
    let (picture, mut file): (DynamicImage, _) = (picture.into(), Cursor::new(Vec::new()));
    picture.write_to(&mut file, format).unwrap();
    file.into_inner()
}

fn contains(content: &[u8], text: &str) -> bool {
    content.windows(text.len()).any(|part| part == text.as_bytes())
}

/// Whether a pixel has about this colour.
fn is_near(pixel: &Rgb<u8>, colour: [u8; 3]) -> bool {
    pixel.0.iter().zip(colour).all(|(one, other)| one.abs_diff(other) < 30)
}

#[test]
fn a_photo_is_upright_in_every_size_and_does_not_say_where_it_was_taken() {
    for orientation in 1..=8 {
        let upload = Photo::new(5, 520, 390).turned(orientation).with_place().jpeg();
        assert!(contains(&upload, "Exif"));
        let Converted { width, height, jpegs } = convert(&upload).unwrap();
        assert_eq!((width, height), (520, 390), "{orientation}");
        // The largest is the same as the one before.
        assert!(jpegs[3].is_empty());
        for (jpeg, expected) in jpegs.iter().zip([(160, 120), (480, 360), (520, 390)]) {
            assert_eq!(pixels(jpeg).dimensions(), expected, "{orientation}");
            photos::check_upright(jpeg).unwrap_or_else(|error| panic!("{orientation}, {expected:?}: {error}"));
        }
        assert_eq!(pixels(&jpegs[PREVIEW_AT]).dimensions(), PREVIEW);
        for trace in ["Exif", "http://ns.adobe.com", "GPS"] {
            assert!(!jpegs.iter().any(|jpeg| contains(jpeg, trace)), "{orientation}: {trace}");
        }
    }
}

#[test]
fn the_preview_of_a_portrait_shows_all_of_it() {
    let converted = convert(&photos::photo(6, 300, 600)).unwrap();
    let preview = pixels(&converted.jpegs[PREVIEW_AT]);
    let middle = imageops::crop_imm(&preview, 450, 15, 300, 600).to_image();
    photos::check_upright(&file(middle, ImageFormat::Png)).unwrap();
}

#[test]
fn only_a_picture_of_nearly_its_shape_fills_the_preview() {
    let trimmed = |width, height| {
        let picture = trim_to_preview(&RgbImage::new(width, height).into())?;
        Some((picture.width(), picture.height()))
    };
    assert_eq!(trimmed(800, 400), Some((761, 400)));
    assert_eq!(trimmed(800, 450), Some((800, 420)));
    assert_eq!([trimmed(900, 600), trimmed(1_600, 400), trimmed(200, 100)], [None; 3]);
}

#[test]
fn small_pictures_are_not_enlarged_and_stored_once() {
    let Converted { width, height, jpegs } = convert(&photos::photo(7, 120, 90)).unwrap();
    assert_eq!((width, height), (120, 90));
    assert_eq!(pixels(&jpegs[0]).dimensions(), (120, 90));
    assert!(jpegs[1..PREVIEW_AT].iter().all(Vec::is_empty));
    assert_eq!(pixels(&jpegs[PREVIEW_AT]).dimensions(), PREVIEW);
}

#[test]
fn pictures_are_shrunk_until_they_fit() {
    for (size, within, expected) in [
        ((4_000, 3_000), (1_600, 3_200), (1_600, 1_200)),
        ((1_600, 3_200), (1_600, 3_200), (1_600, 3_200)),
        ((300, 3_000), (160, 320), (32, 320)),
        ((16_384, 2), (160, 320), (160, 1)),
        ((1, 16_384), (160, 320), (1, 320)),
        ((100, 50), (160, 320), (100, 50)),
    ] {
        assert_eq!(fit(size, within), expected, "{size:?} within {within:?}");
    }
}

#[test]
fn other_colours_become_ordinary_ones() {
    let clear = RgbaImage::from_pixel(30, 20, Rgba([255, 0, 0, 0]));
    let veil = RgbaImage::from_pixel(30, 20, Rgba([0, 0, 0, 128]));
    let deep: ImageBuffer<Rgb<u16>, Vec<u16>> = ImageBuffer::from_pixel(30, 20, Rgb([65_535, 0, 32_768]));
    let print: Vec<u8> =
        (0..CMYK.len()).step_by(2).map(|at| u8::from_str_radix(&CMYK[at..at + 2], 16).unwrap()).collect();
    for (name, upload, colour) in [
        ("transparent", file(clear, ImageFormat::Png), [255, 255, 255]),
        ("half transparent", file(veil, ImageFormat::WebP), [127, 127, 127]),
        ("16 bits", file(deep, ImageFormat::Png), [255, 0, 128]),
        ("CMYK", print, [255, 0, 0]),
    ] {
        let converted = convert(&upload).unwrap_or_else(|why| panic!("{name}: {why:?}"));
        let pixels = pixels(&converted.jpegs[0]);
        assert!(is_near(pixels.get_pixel(4, 4), colour), "{name}: {:?}", pixels.get_pixel(4, 4));
    }
}

#[test]
fn an_animation_gives_its_first_picture() {
    let Converted { width, height, jpegs } = convert(&photos::animated_webp()).unwrap();
    assert_eq!((width, height), (400, 300));
    photos::check_upright(&jpegs[1]).unwrap();
}

#[test]
fn only_a_small_profile_of_a_screen_or_camera_is_kept() {
    for (kind, bytes, is_kept) in [("RGB ", 600, true), ("CMYK", 600, false), ("RGB ", PROFILE_BYTES_MAX + 1, false)] {
        let mut profile = vec![7; bytes];
        profile[16..20].copy_from_slice(kind.as_bytes());
        let (mut upload, picture) = (Vec::new(), RgbImage::new(20, 20));
        let mut encoder = JpegEncoder::new(&mut upload);
        encoder.set_icc_profile(profile.clone()).unwrap();
        encoder.write_image(&picture, 20, 20, ExtendedColorType::Rgb8).unwrap();
        let converted = convert(&upload).unwrap();
        let reader = ImageReader::with_format(Cursor::new(&converted.jpegs[0][..]), ImageFormat::Jpeg);
        let found = reader.into_decoder().unwrap().icc_profile().unwrap();
        assert_eq!(found, is_kept.then_some(profile), "{kind}, {bytes} bytes");
    }
}

/// An ICC profile of a printer whose paper is white, and whose magenta ink is grey (L* 50).
fn grey_printer() -> Vec<u8> {
    let mut lut = [b"mft1".as_slice(), &[0; 4], &[4, 3, 2, 0]].concat();
    lut.extend([1, 0, 0, 0, 1, 0, 0, 0, 1].iter().flat_map(|one: &u32| (one << 16).to_be_bytes()));
    lut.extend((0..4).flat_map(|_| 0..=255));
    lut.extend((0..16).flat_map(|corner| [if corner & 0b0100 == 0 { 255 } else { 128 }, 128, 128]));
    lut.extend((0..3).flat_map(|_| 0..=255));
    let mut profile = vec![0; 128];
    profile[..4].copy_from_slice(&(144 + lut.len() as u32).to_be_bytes());
    profile[8] = 2;
    profile[12..24].copy_from_slice(b"prtrCMYKLab ");
    profile[36..40].copy_from_slice(b"acsp");
    let tags = [1, u32::from_be_bytes(*b"A2B0"), 144, lut.len() as u32].map(u32::to_be_bytes);
    [profile, tags.concat(), lut].concat()
}

#[test]
fn a_picture_for_print_gets_the_colours_of_its_profile() {
    let jpeg: Vec<u8> =
        (0..CMYK.len()).step_by(2).map(|at| u8::from_str_radix(&CMYK[at..at + 2], 16).unwrap()).collect();
    let segment = [b"ICC_PROFILE\0\x01\x01".as_slice(), &grey_printer()].concat();
    let length = (segment.len() as u16 + 2).to_be_bytes();
    let upload = [&jpeg[..2], &[0xff, 0xe2], &length, &segment, &jpeg[2..]].concat();
    let pixels = pixels(&convert(&upload).unwrap().jpegs[0]);
    assert!(is_near(pixels.get_pixel(4, 4), [119, 119, 119]), "{:?}", pixels.get_pixel(4, 4));
}

#[test]
fn photos_of_phones_are_within_the_limit() {
    assert!([(8_160, 6_144), (9_248, 6_936)].iter().all(|(width, height)| width * height <= PIXELS_MAX));
}
