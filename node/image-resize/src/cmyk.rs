//! JPEGs that were made for print. Without their ICC profile, inks are taken for pure colours and look garish.

use image::RgbImage;
use moxcms::{ColorProfile, DataColorSpace, Layout, TransformOptions};
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::bytestream::ZCursor;
use zune_jpeg::zune_core::colorspace::ColorSpace;
use zune_jpeg::zune_core::options::DecoderOptions;

/// The picture in sRGB. `None` unless it is a CMYK JPEG and the profile can be used.
pub fn decode(jpeg: &[u8], profile: &[u8]) -> Option<RgbImage> {
    let profile = ColorProfile::new_from_slice(profile).ok().filter(|it| it.color_space == DataColorSpace::Cmyk)?;
    let to_srgb = profile
        .create_transform_8bit(Layout::Rgba, &ColorProfile::new_srgb(), Layout::Rgb, TransformOptions::default())
        .ok()?;
    let mut decoder =
        JpegDecoder::new_with_options(ZCursor::new(jpeg), DecoderOptions::default().set_strict_mode(false));
    decoder.decode_headers().ok()?;
    let stored = decoder.input_colorspace().filter(|it| matches!(it, ColorSpace::CMYK | ColorSpace::YCCK))?;
    decoder.set_options(decoder.options().jpeg_set_out_colorspace(stored));
    let (width, height) = decoder.dimensions()?;
    let mut inks = decoder.decode().ok()?;
    for pixel in inks.as_chunks_mut::<4>().0 {
        // Adobe's files store 255 for no ink.
        *pixel = if stored == ColorSpace::YCCK { inks_of_ycck(*pixel) } else { pixel.map(|value| 255 - value) };
    }
    let mut picture = RgbImage::new(width.try_into().ok()?, height.try_into().ok()?);
    to_srgb.transform(&inks, &mut picture).ok()?;
    Some(picture)
}

/// Cyan, magenta and yellow are encoded as red, green and blue are in other JPEGs (ITU-T T.871).
fn inks_of_ycck([luma, blue, red, black]: [u8; 4]) -> [u8; 4] {
    let (luma, blue, red) = (f32::from(luma), f32::from(blue) - 128.0, f32::from(red) - 128.0);
    let [cyan, magenta, yellow] = [luma + 1.402 * red, luma - 0.344_136 * blue - 0.714_136 * red, luma + 1.772 * blue];
    [cyan.round() as u8, magenta.round() as u8, yellow.round() as u8, 255 - black]
}
