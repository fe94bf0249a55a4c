//! The decoders of large bodies, each with valid inputs and with the pieces whose repetition costs it most.

use std::hint::black_box;

use axum::body::Body;
use http::{Request, header};
use livedrop_pages::UploadForm;
use livedrop_spreadsheets::{Defaults, ImportFile, ListKind, PlanOptions, ProductPlan, ReadOptions};

use super::cases::DecoderCase;

/// The largest body that a node reads.
pub const BODY_BYTES: usize = 15 << 20;

/// An input of a beginning, a piece that is repeated, and an end.
pub type Shape = [&'static [u8]; 3];

pub struct UploadCase {
    pub decoder: DecoderCase,
    pub shapes: &'static [Shape],
}

const FORMS: &[Shape] = &[[b"", b"a&", b""], [b"form_token=1&table=", b"%FF", b""], [b"a=b+c&d=", b"\xff", b"&e"]];

const PARTS: &[Shape] = &[
    [b"", b"--b\r\ncontent-disposition: form-data; name=\"a\"\r\n\r\n\r\n", b"--b--\r\n"],
    [b"--b\r\ncontent-disposition: form-data; name=\"table\"\r\n\r\n", b"\xff", b"\r\n--b--\r\n"],
    [b"--b\r\ncontent-disposition: form-data; name=\"", b"a", b"\"; filename=\"a\"\r\n\r\nb\r\n--b--\r\n"],
];

const TABLES: &[Shape] = &[
    [b"name,price", b",", b"\nMug,12\n"],
    [b"name;price;tags\nMug;12;", b"a,", b"\n"],
    [b"email,name,price\n", b"a@b.c,Mug,1\n", b""],
    [b"name,price,description\nMug,1,\"<p ", b"a=1 ", b">\"\n"],
    [b"name,price\nMug,1\n", b"\xf0\x9d\x85\xa0", b"\n"],
    [b"name,price\nMuga", b"\xcc\x81", b",1\n"],
    [b"name;price;note\nDvo\xf8\xe1k;1;", b"abcdefgh", b"\n"],
    [b"order_id\tcarrier\n", b"\x80", b"\n"],
    // As many rows as allowed, each with notes, the most tags, and empty columns.
    [
        b"name;price;status;tags;image_url;sale price\n",
        b"Mug;2;x1;a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a,a;x;1;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;\
          ;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;\
          ;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;;\n",
        b"",
    ],
];

const JSON: &[Shape] = &[
    [b"[", b"1,", b"1]"],
    [b"{\"items\":[{\"name\":\"Mug\",\"price\":1,\"a\":[", b"{\"a\":1},", b"1]}]}"],
    [b"", b"{\"email\":\"a@b.c\",\"news\":true}\n", b""],
    [b"name\n[", b"{\"a\":1},", b"1]"],
    [b"[{\"name\":\"Mug\",\"price\":{\"amount\":1,\"currency\":\"EUR\"},\"a\":", b"[", b"]}]"],
];

pub fn decoders() -> Vec<UploadCase> {
    let case = |name, shapes: &'static [Shape], decode: fn(&[u8])| {
        let valid_inputs = shapes.iter().map(|shape| shape.concat()).collect();
        UploadCase { decoder: DecoderCase { name, valid_inputs, decode }, shapes }
    };
    vec![
        case("forms", FORMS, |bytes| read_form("application/x-www-form-urlencoded", bytes)),
        case("multipart forms", PARTS, |bytes| read_form("multipart/form-data; boundary=b", bytes)),
        case("uploaded tables", TABLES, read_list),
        case("uploaded JSON", JSON, read_list),
    ]
}

fn read_form(media_type: &str, bytes: &[u8]) {
    let request = Request::post("/").header(header::CONTENT_TYPE, media_type).body(Body::from(bytes.to_vec())).unwrap();
    // The router of the pages lifts the extractor's own limit too.
    let read = tower::service_fn(|request: Request<Body>| async move {
        Ok::<_, std::convert::Infallible>(UploadForm::read(request, &()).await.is_ok())
    });
    let read = tower::Layer::layer(&axum::extract::DefaultBodyLimit::disable(), read);
    let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
    black_box(runtime.block_on(tower::ServiceExt::oneshot(read, request)).is_ok());
}

/// Does what the pages do with a list of each kind.
fn read_list(bytes: &[u8]) {
    for kind in [ListKind::Products, ListKind::People, ListKind::Shipments] {
        let Ok(file) = ImportFile::read_list(bytes.to_vec(), ReadOptions::UPLOAD, kind, &[]) else { continue };
        black_box((file.columns(kind).len(), file.ensure_clear_consent(kind).is_ok()));
        if kind == ListKind::Products {
            black_box(ProductPlan::new(&file.catalog(Some("EUR")), &[], PlanOptions::default()).batches().count());
        } else {
            black_box(file.preview(kind, Defaults::default()).count());
        }
    }
}
