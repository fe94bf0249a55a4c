//! Re-encodes an upload as JPEGs in all sizes. Only a small colour profile of the original is kept, because photos
//! contain the place where they were taken.
//!
//! A crate of its own, since it is always compiled for speed: without that, a photo of the largest size takes longer than
//! its converter may run.

mod cmyk;

use std::io::Cursor;

use fast_image_resize::images::{TypedImage, TypedImageRef};
use fast_image_resize::pixels::U8x3;
use fast_image_resize::{FilterType, ResizeAlg, ResizeOptions, Resizer};
use image::codecs::jpeg::JpegEncoder;
use image::imageops;
use image::metadata::Orientation;
use image::{
    DynamicImage, ExtendedColorType, ImageDecoder, ImageEncoder, ImageError, ImageFormat, ImageReader, ImageResult,
    Rgb, RgbImage, Rgba,
};
use livedrop_proto::rest::pictures::WIDTHS;
use serde::{Deserialize, Serialize};

/// An upload as the shop stores it.
#[derive(Debug)]
pub struct Converted {
    /// Upright, as the next one.
    pub width: u32,
    pub height: u32,
    /// One for each of [`WIDTHS`], then the preview. An empty one is the same as the one before.
    pub jpegs: [Vec<u8>; 5],
}

/// Why a file cannot be used.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unusable {
    /// Also a file on which a decoder crashes.
    Unreadable,
    CutOff,
    NoPicture,
    Heic,
    /// The name of a format that is not converted.
    Format(String),
    /// Width and height.
    Pixels(u32, u32),
    TooManyPixels,
    /// 16 bits for each colour.
    TooDeep,
}

const SIDE_MAX: u32 = 16_384;
/// Phones with "64 megapixels" have 9,248 × 6,936.
const PIXELS_MAX: u64 = 65_000_000;
/// What these take with eight bits for each colour and for the transparency.
const DECODED_BYTES_MAX: u64 = 4 * PIXELS_MAX;
/// Larger profiles are those of printers and scanners.
const PROFILE_BYTES_MAX: usize = 8 << 10;
const PREVIEW: (u32, u32) = (1_200, 630);
/// The first one is for all but very noisy pictures, which would be too large.
const QUALITIES: [u8; 3] = [80, 60, 30];

/// Converts a picture. Its JPEGs have at most `bytes_max` bytes together.
pub fn convert(upload: &[u8], bytes_max: usize) -> Result<Converted, Unusable> {
    let format = find_format(upload)?;
    let explain = |error: ImageError| match error {
        ImageError::Limits(_) => Unusable::TooManyPixels,
        _ if is_cut_off(upload, format) => Unusable::CutOff,
        _ => Unusable::Unreadable,
    };
    // This reads only the head.
    let mut decoder = ImageReader::with_format(Cursor::new(upload), format).into_decoder().map_err(explain)?;
    check_size(&decoder)?;
    // The decoder of JPEGs draws grey for what is missing.
    if format == ImageFormat::Jpeg && is_cut_off(upload, format) {
        return Err(Unusable::CutOff);
    }
    let orientation = decoder.orientation().unwrap_or(Orientation::NoTransforms);
    // Phones take photos with more colours than others, which would look pale without their profile.
    let is_kept =
        |profile: &Vec<u8>| profile.len() <= PROFILE_BYTES_MAX && matches!(profile.get(16..20), Some(b"RGB "));
    let profile = decoder.icc_profile().ok().flatten();
    let (width, height) = turn_size(decoder.dimensions(), orientation);
    drop(decoder);
    let picture = match profile.as_deref().and_then(|profile| cmyk::decode(upload, profile)) {
        Some(picture) => picture.into(),
        None => image::load_from_memory(upload).map_err(explain)?,
    };
    let profile = profile.filter(is_kept);
    let sizes = draw_sizes(draw_on_white(picture), (width, height), orientation);
    let jpegs = encode_sizes(&sizes, profile.as_deref(), bytes_max).map_err(explain)?;
    Ok(Converted { width, height, jpegs: jpegs.ok_or(Unusable::Unreadable)? })
}

fn find_format(upload: &[u8]) -> Result<ImageFormat, Unusable> {
    if matches!(upload.get(4..12), Some(b"ftypheic" | b"ftypheix" | b"ftyphevc" | b"ftypmif1")) {
        return Err(Unusable::Heic);
    }
    match image::guess_format(upload) {
        Ok(format @ (ImageFormat::Jpeg | ImageFormat::Png | ImageFormat::WebP)) => Ok(format),
        Ok(other) => Err(Unusable::Format(format!("{other:?}").to_uppercase())),
        Err(_) => Err(Unusable::NoPicture),
    }
}

fn check_size(decoder: &impl ImageDecoder) -> Result<(), Unusable> {
    let (width, height) = decoder.dimensions();
    let pixels = u64::from(width) * u64::from(height);
    if pixels == 0 {
        return Err(Unusable::Unreadable);
    }
    if width.max(height) > SIDE_MAX || pixels > PIXELS_MAX {
        return Err(Unusable::Pixels(width, height));
    }
    if decoder.total_bytes() > DECODED_BYTES_MAX { Err(Unusable::TooDeep) } else { Ok(()) }
}

/// Whether the end of a file is missing.
fn is_cut_off(upload: &[u8], format: ImageFormat) -> bool {
    let has = |bytes: &[u8], end: &[u8]| bytes.windows(end.len()).any(|part| part == end);
    match format {
        ImageFormat::Jpeg => !has(after_jpeg_head(upload), &[0xff, 0xd9]),
        ImageFormat::Png => !has(upload, b"IEND"),
        // The length without the first eight bytes.
        _ => {
            let length = upload.get(4..8).and_then(|length| length.first_chunk());
            length.is_none_or(|length| (upload.len() as u64) < 8 + u64::from(u32::from_le_bytes(*length)))
        }
    }
}

/// What follows the head of a JPEG, in which there may be a whole small picture. In the rest, `FF` begins a marker
/// unless `00` follows.
fn after_jpeg_head(jpeg: &[u8]) -> &[u8] {
    let mut rest = jpeg;
    while let [first, marker, after @ ..] = rest {
        rest = match (*first, *marker) {
            (0xff, 0xda) => return after,
            // The beginning of the file, and other markers without content.
            (0xff, 0x01 | 0xd0..=0xd8) => after,
            (0xff, 0x02..=0xfe) => {
                let length = after.first_chunk().map_or(0, |length| usize::from(u16::from_be_bytes(*length)));
                after.get(length..).unwrap_or_default()
            }
            // Decoders skip what is between two segments.
            _ => &rest[1..],
        };
    }
    &[]
}

/// Transparent parts would become black otherwise.
fn draw_on_white(picture: DynamicImage) -> DynamicImage {
    if !picture.has_alpha() {
        return picture.into_rgb8().into();
    }
    let picture = picture.into_rgba8();
    let mut drawn = RgbImage::new(picture.width(), picture.height());
    for (to, Rgba([red, green, blue, alpha])) in drawn.pixels_mut().zip(picture.pixels()) {
        let alpha = u32::from(*alpha);
        let mix = |colour: &u8| ((u32::from(*colour) * alpha + 255 * (255 - alpha) + 127) / 255) as u8;
        *to = Rgb([red, green, blue].map(mix));
    }
    drawn.into()
}

/// The upright picture in the four widths, and its preview. `None`: the same as the size before.
fn draw_sizes(mut picture: DynamicImage, upright: (u32, u32), orientation: Orientation) -> [Option<DynamicImage>; 5] {
    let mut sizes = <[Option<DynamicImage>; 5]>::default();
    let targets = WIDTHS.map(|width| fit(upright, (width, 2 * width)));
    for place in (0..WIDTHS.len()).rev() {
        // Small pictures are turned faster than large ones.
        picture = resize(&picture, turn_size(targets[place], orientation), FilterType::Lanczos3);
        let is_largest = place + 1 == WIDTHS.len();
        let is_same = place > 0 && targets[place - 1] == targets[place];
        if is_same && !is_largest {
            continue;
        }
        let mut turned = picture.clone();
        turned.apply_orientation(orientation);
        if is_largest {
            sizes[WIDTHS.len()] = Some(draw_preview(&turned));
        }
        sizes[place] = (!is_same).then_some(turned);
    }
    sizes
}

/// The size before or after a turn.
fn turn_size((width, height): (u32, u32), orientation: Orientation) -> (u32, u32) {
    match orientation {
        Orientation::Rotate90 | Orientation::Rotate270 | Orientation::Rotate90FlipH | Orientation::Rotate270FlipH => {
            (height, width)
        }
        _ => (width, height),
    }
}

/// The size of a picture that is shrunk until it fits.
fn fit((width, height): (u32, u32), (width_max, height_max): (u32, u32)) -> (u32, u32) {
    if width <= width_max && height <= height_max {
        return (width, height);
    }
    let scale = |side: u32, to: u32, from: u32| {
        let scaled = (u64::from(side) * u64::from(to) + u64::from(from) / 2) / u64::from(from);
        (scaled as u32).max(1)
    };
    match u64::from(width) * u64::from(height_max) >= u64::from(height) * u64::from(width_max) {
        true => (width_max, scale(height, width_max, width)),
        false => (scale(width, height_max, height), height_max),
    }
}

/// Most of the work on a picture. This library does it several times faster than `image` itself.
fn resize(picture: &DynamicImage, (width, height): (u32, u32), filter: FilterType) -> DynamicImage {
    const IS_RGB: &str = "both have eight bits for each of three colours";
    let mut resized = RgbImage::new(width, height);
    // Without the type of the pixels the library is compiled for all thirteen, and this crate takes twice as long.
    let from = TypedImageRef::<U8x3>::from_buffer(picture.width(), picture.height(), picture.as_bytes()).expect(IS_RGB);
    let mut to = TypedImage::from_buffer(width, height, &mut resized).expect(IS_RGB);
    let options = ResizeOptions::new().resize_alg(ResizeAlg::Convolution(filter));
    Resizer::new().resize_typed(&from, &mut to, &options).expect(IS_RGB);
    resized.into()
}

/// A picture of nearly the preview's shape, as a banner often is, loses its edges, since thin bars look like a mistake.
fn trim_to_preview(picture: &DynamicImage) -> Option<DynamicImage> {
    let width = picture.width().min(picture.height() * PREVIEW.0 / PREVIEW.1);
    let height = picture.height().min(picture.width() * PREVIEW.1 / PREVIEW.0);
    let keeps_nine_tenths = width * 10 >= picture.width() * 9 && height * 10 >= picture.height() * 9;
    if !keeps_nine_tenths || width < PREVIEW.0 / 2 {
        return None;
    }

    let left = (picture.width() - width) / 2;
    let top = (picture.height() - height) / 2;
    Some(imageops::crop_imm(picture.as_rgb8()?, left, top, width, height).to_image().into())
}

/// Chats cut squares out of the middle, so the whole picture is there, in front of its own colours.
fn draw_preview(picture: &DynamicImage) -> DynamicImage {
    if let Some(trimmed) = trim_to_preview(picture) {
        return resize(&trimmed, PREVIEW, FilterType::Lanczos3);
    }

    let colours = resize(picture, (8, 4), FilterType::Bilinear);
    let mut preview = resize(&colours, PREVIEW, FilterType::CatmullRom).into_rgb8();
    let (width, height) = fit((picture.width(), picture.height()), PREVIEW);
    let whole = resize(picture, (width, height), FilterType::Lanczos3).into_rgb8();
    let (left, top) = ((PREVIEW.0 - width) / 2, (PREVIEW.1 - height) / 2);
    imageops::replace(&mut preview, &whole, left.into(), top.into());
    preview.into()
}

/// `None` if a picture is too large in every quality.
fn encode_sizes(
    sizes: &[Option<DynamicImage>; 5],
    profile: Option<&[u8]>,
    bytes_max: usize,
) -> ImageResult<Option<[Vec<u8>; 5]>> {
    for quality in QUALITIES {
        let mut jpegs = <[Vec<u8>; 5]>::default();
        for (jpeg, picture) in jpegs.iter_mut().zip(sizes) {
            let Some(picture) = picture else { continue };
            let mut encoder = JpegEncoder::new_with_quality(jpeg, quality);
            if let Some(profile) = profile {
                encoder.set_icc_profile(profile.to_vec()).map_err(ImageError::Unsupported)?;
            }
            encoder.write_image(picture.as_bytes(), picture.width(), picture.height(), ExtendedColorType::Rgb8)?;
        }
        if jpegs.iter().map(Vec::len).sum::<usize>() <= bytes_max {
            return Ok(Some(jpegs));
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests;
