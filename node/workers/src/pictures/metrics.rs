//! Metrics of pictures.

use livedrop_blob_store::pictures::StoredPicture;

use super::PictureError;
use super::converter::ConvertedPicture;

/// Describes every metric of this module, once.
pub fn describe() {
    metrics::describe_gauge!("livedrop_pictures", "Pictures on the disk of this node.");
    metrics::describe_gauge!("livedrop_pictures_bytes", "Disk space used by pictures on this node.");
    metrics::describe_gauge!(
        "livedrop_pictures_missing",
        "Pictures that this node should have and that no other node has either."
    );
    metrics::describe_counter!("livedrop_picture_uploads_total", "Uploaded pictures, by outcome.");
    metrics::describe_counter!(
        "livedrop_pictures_removed_total",
        "On the leader: pictures that were removed because they were unused."
    );
}

pub fn set_stored(stored: &[StoredPicture]) {
    metrics::gauge!("livedrop_pictures").set(stored.len() as f64);
    metrics::gauge!("livedrop_pictures_bytes").set(stored.iter().map(|picture| picture.bytes).sum::<u64>() as f64);
}

pub fn set_missing(pictures: usize) {
    metrics::gauge!("livedrop_pictures_missing").set(pictures as f64);
}

/// Counts an upload that was not turned away at once.
pub fn count_upload(converted: &Result<ConvertedPicture, PictureError>) {
    let outcome = match converted {
        Ok(_) => "converted",
        Err(PictureError::Refused(_)) => "refused",
        Err(_) => "failed",
    };
    metrics::counter!("livedrop_picture_uploads_total", "outcome" => outcome).increment(1);
}

pub fn count_removed(pictures: usize) {
    metrics::counter!("livedrop_pictures_removed_total").increment(pictures as u64);
}
