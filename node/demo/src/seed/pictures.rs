//! The demo's pictures, which are part of the program. They were drawn for this project.
//!
//! To convert them would take seconds at a low priority, and minutes on a busy machine. They are small and have no
//! metadata, so the nodes of a demo store them as they are.

use livedrop_workers::pictures::PreparedPicture;

macro_rules! jpeg {
    ($($name:literal),+) => {
        include_bytes!(concat!("../../pictures/", $($name,)+ ".jpg"))
    };
}

/// A picture with one file for every width, and one for link previews.
macro_rules! photo {
    ($name:literal, $width:literal, $height:literal) => {
        PreparedPicture {
            name: $name,
            width: $width,
            height: $height,
            jpegs: [jpeg!($name), &[], &[], &[], jpeg!($name, "-preview")],
        }
    };
}

/// A picture that also has a smaller file for phones.
macro_rules! banner {
    ($name:literal, $width:literal, $height:literal) => {
        PreparedPicture {
            name: $name,
            width: $width,
            height: $height,
            jpegs: [jpeg!($name, "-960"), &[], &[], jpeg!($name), jpeg!($name, "-preview")],
        }
    };
}

pub static PICTURES: &[PreparedPicture] = &[
    banner!("banner-bread", 1500, 750),
    banner!("banner-pots", 1600, 800),
    banner!("banner-tees", 1600, 800),
    photo!("baguette", 480, 480),
    photo!("bottle-dark", 560, 700),
    photo!("bottle", 560, 700),
    photo!("bowl-blue", 560, 700),
    photo!("bowl-dark", 560, 700),
    photo!("bowl-green", 560, 700),
    photo!("bun", 480, 480),
    photo!("cookie", 480, 480),
    photo!("cup-white", 560, 700),
    photo!("cup", 560, 700),
    photo!("focaccia", 480, 480),
    photo!("jar-green", 560, 700),
    photo!("jar", 560, 700),
    photo!("jug-white", 560, 700),
    photo!("jug", 800, 1000),
    photo!("loaf", 480, 480),
    photo!("mug-blue", 560, 700),
    photo!("mug-oat", 560, 700),
    photo!("mug-red", 560, 700),
    photo!("past-autumn", 660, 440),
    photo!("past-spring", 660, 440),
    photo!("past-summer", 660, 440),
    photo!("rye", 480, 480),
    photo!("tee-1", 520, 650),
    photo!("tee-2", 520, 650),
    photo!("tee-3", 520, 650),
    photo!("tee-4", 520, 650),
    photo!("tee-5", 520, 650),
    photo!("tee-6", 520, 650),
    photo!("vase-blue", 800, 1000),
    photo!("vase-red", 560, 700),
];

/// The file to upload for the picture with this name.
pub(super) fn file(name: &str) -> Option<&'static [u8]> {
    PICTURES.iter().find(|picture| picture.name == name).map(PreparedPicture::original)
}
