//! Lists of parcels: what a creator has to send, for a spreadsheet, and the same list with carriers and numbers.

use csv::{ReaderBuilder, Terminator, WriterBuilder};
use livedrop_proto::invalid;

use super::columns::Field;
use super::error_values::is_error_value;
use super::{Entry, ImportFile, InputError, ListKind, Record, whole};
use livedrop_proto::input::parse_digits;
use livedrop_proto::input::{address, country};
use livedrop_proto::rest::delivery::Address;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::models::{NewParcel, Parcel};
use livedrop_proto::rest::order_reference::{find_references, order_reference, parse_reference};

const ORDER_ID: &[&str] = &[
    "orderid",
    "order",
    "id",
    "bestellung",
    "bestellnummer",
    "commande",
    "numérodecommande",
    "pedido",
    "númerodepedido",
    "ordernumber",
];
const CARRIER: &[&str] = &[
    "carrier",
    "shippingcarrier",
    "courier",
    "trackingcompany",
    "shippingprovider",
    "versanddienstleister",
    "versanddienst",
    "transporteur",
    "transportista",
];
const NUMBER: &[&str] = &[
    "trackingnumber",
    "trackingno",
    "trackingcode",
    "trackingid",
    "trackingnummer",
    "tracking",
    "parcelnumber",
    "consignmentnumber",
    "awb",
    "waybill",
    "sendungsnummer",
    "sendungsnr",
    "paketnummer",
    "numérodesuivi",
    "numérodecolis",
    "númerodeseguimiento",
    "number",
];
const LINK: &[&str] =
    &["trackinglink", "trackingurl", "sendungsverfolgung", "liendesuivi", "enlacedeseguimiento", "link"];
/// The other orders in the parcel of a row, separated by spaces. They are not in `order_id`, which programs for labels
/// take as a reference of limited length.
const SAME_PARCEL: &[&str] = &["sameparcel"];
/// No more orders join one parcel. Without a limit, one long cell could be copied into millions of entries.
const SAME_PARCEL_MAX: usize = 20;
/// What was to ship when a row was exported: each of its orders with its revision, as in `K7M2-9QXD/0 M5GA-84QW/1`.
const PACKING_LIST: &[&str] = &["packinglist"];
/// Parts of the names of other columns that may have a tracking number.
const TRACKING: [&str; 5] = ["track", "sendung", "suivi", "seguimiento", "barcode"];

/// The columns of parcel lists, each with the names that programs use.
pub const PARCEL_COLUMNS: &[&[&str]] = &[ORDER_ID, CARRIER, NUMBER, LINK];
pub(super) const FIELDS: &[Field] =
    &[("order_id", ORDER_ID), ("carrier", CARRIER), ("tracking_number", NUMBER), ("tracking_link", LINK)];

/// The columns of the export. Spreadsheets and programs rely on their position, so new ones are appended. `place` has
/// postal code, city and region in one cell and in the country's order, because spreadsheets drop the leading zeros of a
/// column of numbers.
const HEADER: &str = "order_id,name,line1,line2,postal_code,city,region,country,country_name,place,product,sku,quantity,\
                      ordered_at,carrier,tracking_number,tracking_link,withdrawn_at,phone,same_parcel,note,\
                      packing_list,product_sku\r\n";

impl ImportFile {
    /// The parcels of a list; `None` for a row without carrier and number, which is not sent yet. A row of several
    /// orders has an entry for each. A table without the needed columns has a single entry, which says so.
    pub fn shipments(&self) -> impl Iterator<Item = Entry<Option<NewParcel>>> + '_ {
        let needed = [("order_id", ORDER_ID), ("carrier", CARRIER)];
        let missing = needed.into_iter().find(|(_, names)| !self.has_column(names)).map(|(name, _)| name);
        let is_tracked = |record: Record| has_number(&record) || record.get(NUMBER).is_some_and(is_error_value);
        let has_numbers = self.raw_records().filter_map(|entry| entry.result.ok()).any(is_tracked);
        let read = move |record: Record| match missing {
            Some(name) => Err(invalid!(
                "input-parcels-column",
                "there is no column `{name}`; the first row must have the names",
                name
            )),
            None => Ok(with_same_parcel(&record, parcel(&record, has_numbers)?)),
        };
        let rows = if missing.is_some() { 1 } else { usize::MAX };
        self.unambiguous_records(ListKind::Shipments).take(rows).flat_map(move |entry| {
            let Entry { location, position, result } = entry.and_then(read);
            let results = result.map_or_else(|why| vec![Err(why)], |parcels| parcels.into_iter().map(Ok).collect());
            results.into_iter().map(move |result| Entry { location, position, result })
        })
    }
}

/// The shipment of a row, for each order that the row names. One that has joined the parcel since the export was not packed.
fn with_same_parcel(record: &Record, parcel: Option<NewParcel>) -> Vec<Option<NewParcel>> {
    let Some(parcel) = parcel else { return vec![None] };
    let others = record.get(SAME_PARCEL).unwrap_or_default().split_whitespace().take(SAME_PARCEL_MAX);
    // The slip of a shared parcel has `K7M2-9QXD + M5GA-84QW`.
    let ids = parcel.order_id.splitn(SAME_PARCEL_MAX + 1, " + ").chain(others);
    let of_order = |id: &str| {
        let mut of_order = parcel.clone();
        of_order.order_id = id.to_owned();
        of_order.revision = record.get(PACKING_LIST).and_then(|cell| revision_in(cell, id));
        of_order
    };
    ids.map(of_order).map(Some).collect()
}

/// The revision that a cell of `packing_list` has for an order, which is named by its id or its reference.
fn revision_in(cell: &str, order: &str) -> Option<u32> {
    let references =
        if order.starts_with("ord_") { find_references(&order_reference(order)) } else { find_references(order) };
    let mut listed = cell.split_whitespace().take(SAME_PARCEL_MAX + 1).filter_map(|word| word.split_once('/'));
    let (_, revision) = listed.find(|(reference, _)| {
        parse_reference(reference.trim_start_matches('\'')).is_some_and(|reference| references.contains(&reference))
    })?;
    revision.parse().ok()
}

/// Whether a row has a tracking number. A lookup of an empty cell gives 0, and people write `n/a` or a dash.
fn has_number(record: &Record) -> bool {
    record.get(NUMBER).is_some_and(|number| number.contains(|letter| matches!(letter, '1'..='9')))
}

/// `has_numbers` says that some rows of the list have a tracking number. A row without one then has no label yet.
fn parcel(record: &Record, has_numbers: bool) -> Result<Option<NewParcel>, InputError> {
    let value = |names| {
        // An apostrophe has a spreadsheet keep a number as text.
        let value = record.get(names).map(|value| value.trim_start_matches('\''));
        value.map(whole).transpose().map(|value| value.map(str::to_owned))
    };
    // In a column of numbers programs write `1,234,567` or `1234567.0`.
    let number = value(NUMBER)?.map(|number| parse_digits(&number).unwrap_or(number));
    if let Some((_, value)) =
        record.unknown_cells(PARCEL_COLUMNS).find(|cell| number.is_none() && may_be_number(record, *cell))
    {
        let text: String = value.chars().take(60).collect();
        return Err(invalid!(
            "input-parcels-unknown",
            "`{text}` may be the tracking number, but its column is not known; assign or ignore that column",
            text
        ));
    }
    let (carrier, number) = match (value(CARRIER)?, number) {
        (None, None) => return Ok(None),
        (None, Some(_)) => return Err(invalid!("input-parcels-carrier", "there is no carrier")),
        (Some(carrier), number) => (carrier, number),
    };
    if let Some(rounded) = number.as_deref().filter(|number| is_rounded(number)) {
        return Err(invalid!(
            "input-parcels-rounded",
            "the spreadsheet has rounded the tracking number to `{rounded}`; format the column as text, and enter the \
             number again",
            rounded
        ));
    }
    let order_id = value(ORDER_ID)?.ok_or_else(|| invalid!("input-parcels-order", "there is no order id"))?;

    let is_failed_lookup = number.as_deref().is_some_and(|number| number == "0" || number.starts_with('#'));
    if !has_number(record) && is_failed_lookup {
        let text: String = number.unwrap_or_default().chars().take(60).collect();
        return Err(invalid!("input-parcels-no-number", "`{text}` is not a tracking number", text));
    }
    if has_numbers && !has_number(record) && record.get(LINK).is_none() {
        return Err(invalid!(
            "input-parcels-carrier-alone",
            "it has a carrier but no tracking number, unlike other rows; add the number, or mark the order as shipped \
             by itself"
        ));
    }
    Ok(Some(
        NewParcel::builder().order_id(order_id).carrier(carrier).maybe_number(number).maybe_link(value(LINK)?).build(),
    ))
}

/// Whether a cell of an unknown column may have the tracking number. Its buyer would otherwise never get it.
fn may_be_number(record: &Record, (column, value): (&str, &str)) -> bool {
    let digits = value.bytes().filter(u8::is_ascii_digit).count();
    let is_like_one = digits >= 8 && value.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b' ');
    let is_named_so = TRACKING.iter().any(|part| column.contains(part));
    digits > 0 && is_named_so || is_like_one && !record.has(NUMBER) && !column.contains("phone")
}

/// Whether a spreadsheet has lost the last digits of a long number: it shows `1.23E+19`, or zeros after 15 digits. That
/// many zeros are hardly a coincidence, and leading ones exist only in a text, which is never rounded.
fn is_rounded(text: &str) -> bool {
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    if digits(text) {
        return text.len() >= 18 && !text.starts_with('0') && text[15..].bytes().all(|digit| digit == b'0');
    }
    let Some((number, exponent)) = text.split_once(['E', 'e']) else { return false };
    match number.split_once(['.', ',']) {
        Some((whole, fraction)) => digits(whole) && digits(fraction) && digits(exponent.trim_start_matches('+')),
        None => digits(number) && exponent.strip_prefix('+').is_some_and(digits),
    }
}

/// Formats parcels as CSV for spreadsheets, with columns for carrier, number and link to fill in. `header` adds the
/// column names, and the byte order mark without which Excel assumes another encoding.
pub fn shipments_csv(product: &str, parcels: &[Parcel], header: bool) -> String {
    let mut lines = if header { ["\u{feff}", HEADER].concat() } else { String::new() };
    lines.extend(parcels.iter().map(|parcel| row(product, std::slice::from_ref(parcel))));
    lines
}

/// The row of [`shipments_csv`] for orders that share one parcel, at the address of the first. Empty without an order.
pub fn shipment_row(orders: &[Parcel]) -> String {
    row("", orders)
}

/// `product` is for orders without lines.
fn row(product: &str, orders: &[Parcel]) -> String {
    let Some((Parcel { order_id, ordered_at, address, phone, .. }, others)) = orders.split_first() else {
        return String::new();
    };
    let text = |field: fn(&Address) -> &str| address.as_ref().map(field).unwrap_or_default();
    let (postal_code, city, code) = (text(|to| &to.postal_code), text(|to| &to.city), text(|to| &to.country));
    let place = address.as_ref().map(address::place).unwrap_or_default();
    let (product, sku, quantity) = contents(product, orders);
    let cells: [&str; 12] = [
        order_id,
        text(|to| &to.name),
        text(|to| &to.line1),
        text(|to| to.line2.as_deref().unwrap_or_default()),
        postal_code,
        city,
        text(|to| to.region.as_deref().unwrap_or_default()),
        code,
        country::name(code).unwrap_or_default(),
        &place,
        &product,
        &sku,
    ];
    let optional = |cell: Option<&str>| cell.filter(|cell| !cell.is_empty()).map(quoted_cell).unwrap_or_default();
    let withdrawn_at = orders.iter().find_map(|order| order.withdrawn_at);
    let withdrawn_at = withdrawn_at.map(|at| quoted_cell(&at.to_string())).unwrap_or_default();
    let others = others.iter().map(|other| other.order_id.as_str()).collect::<Vec<_>>().join(" ");
    let (cells, ordered_at) = (cells.map(quoted_cell).join(","), quoted_cell(&ordered_at.to_string()));
    let (phone, others) = (phone.as_deref().map(phone_cell).unwrap_or_default(), optional(Some(&others)));
    let mut notes: Vec<&str> = orders.iter().filter_map(|order| order.note.as_deref()).collect();
    notes.dedup();
    let note = optional(Some(&notes.join(" / ")));
    let listed =
        |order: &Parcel| format!("{}/{}", order_reference(&order.order_id), order.revision.unwrap_or_default());
    let packing_list = quoted_cell(&orders.iter().map(listed).collect::<Vec<_>>().join(" "));
    let skus = optional(product_skus(orders).as_deref());
    format!("{cells},{quantity},{ordered_at},,,,{withdrawn_at},{phone},{others},{note},{packing_list},{skus}\r\n")
}

fn lines_to_deliver(orders: &[Parcel]) -> Vec<&OrderLine> {
    orders.iter().flat_map(|order| &order.lines).filter(|line| line.units_to_deliver() > 0).collect()
}

/// The cell `product_sku`, in the order of the cell `sku`. A line that has none leaves its place empty.
fn product_skus(orders: &[Parcel]) -> Option<String> {
    let lines = lines_to_deliver(orders);
    let skus: Vec<&str> = lines.iter().map(|line| line.product_sku.as_deref().unwrap_or_default()).collect();
    skus.iter().any(|sku| !sku.is_empty()).then(|| skus.join(", "))
}

/// The cells `product`, `sku` and `quantity`. Several lines are listed in the first two, and the last is their sum.
fn contents(product: &str, orders: &[Parcel]) -> (String, String, u32) {
    let lines = lines_to_deliver(orders);
    match lines[..] {
        [] => (product.to_owned(), orders[0].sku.clone(), orders[0].quantity),
        [line] => (line.product.as_deref().unwrap_or(product).to_owned(), line.sku.clone(), line.units_to_deliver()),
        _ => {
            let names: Vec<String> =
                lines.iter().map(|line| format!("{} × {}", line.units_to_deliver(), line.name())).collect();
            let skus: Vec<&str> = lines.iter().map(|line| line.sku.as_str()).collect();
            (names.join(", "), skus.join(", "), lines.iter().map(|line| line.units_to_deliver()).sum())
        }
    }
}

/// Rewrites rows of CSV with tabs and in UTF-16. Excel shows these in columns in every country; it splits CSV at commas
/// in some, and at semicolons in others. The first row begins with a byte order mark.
pub fn excel_rows(csv: &[u8], has_first: bool) -> Vec<u8> {
    let mut rows = if has_first { "\u{feff}".as_bytes().to_vec() } else { Vec::new() };
    let mut reader = ReaderBuilder::new().has_headers(false).flexible(true).from_reader(csv);
    let mut writer =
        WriterBuilder::new().flexible(true).delimiter(b'\t').terminator(Terminator::CRLF).from_writer(&mut rows);
    for row in reader.records().filter_map(Result::ok) {
        writer.write_record(&row).expect("writing to memory cannot fail");
    }
    drop(writer);
    String::from_utf8_lossy(&rows).encode_utf16().flat_map(u16::to_le_bytes).collect()
}

/// Quotes a text for CSV. What a spreadsheet would run as a formula is escaped: at the beginning, and after semicolons,
/// because in many countries these separate cells, and quotes after a comma do not count.
pub fn quoted_cell(text: &str) -> String {
    let (mut cell, mut begins) = ("\"".to_owned(), true);
    for letter in text.chars() {
        if begins && matches!(letter, '=' | '+' | '-' | '@' | '\t' | '\r') {
            cell.push('\'');
        }
        begins = letter == ';' || begins && letter == '"';
        cell.push(letter);
        if letter == '"' {
            cell.push(letter);
        }
    }
    cell + "\""
}

/// A phone number for CSV, in a form that dials the same and that a spreadsheet neither runs as a formula nor reads as a
/// number: `+` becomes `00`, and a space keeps the zeros at the beginning.
pub fn phone_cell(phone: &str) -> String {
    let phone = phone.trim_start_matches(['-', ' ']);
    let mut phone = phone.strip_prefix('+').map_or_else(|| phone.to_owned(), |rest| format!("00{}", rest.trim_start()));
    if phone.len() > 3 && phone.starts_with('0') && phone.bytes().all(|byte| byte.is_ascii_digit()) {
        phone.insert(if phone.starts_with("00") { 2 } else { 3 }, ' ');
    }
    quoted_cell(&phone)
}

#[cfg(test)]
mod tests {
    use super::*;

    const ORDER: &str = "ord_01KAS0FJX0D2W8NMC0D3F5H7KA";

    fn read(text: &str) -> Vec<(String, Result<Option<NewParcel>, String>)> {
        let file = ImportFile::read(text.as_bytes().to_vec(), PARCEL_COLUMNS).expect("there is something in it");
        let all = file.shipments();
        all.map(|entry| (entry.location.to_string(), entry.result.map_err(|why| why.to_string()))).collect()
    }

    fn sent(carrier: &str, number: Option<&str>, link: Option<&str>) -> Result<Option<NewParcel>, String> {
        let (number, link) = (number.map(str::to_owned), link.map(str::to_owned));
        Ok(Some(NewParcel::builder().order_id(ORDER).carrier(carrier).maybe_number(number).maybe_link(link).build()))
    }

    fn to_send() -> Parcel {
        let address = Address {
            name: "=Ada".to_owned(),
            line1: "Hauptstraße 5".to_owned(),
            line2: None,
            postal_code: "01067".to_owned(),
            city: "Dresden".to_owned(),
            region: None,
            country: "DE".to_owned(),
        };
        let parcel = Parcel::builder().order_id(ORDER).sku("L \"large\"").quantity(2);
        parcel.ordered_at("2027-03-01T18:00:00.000Z".parse().expect("a time")).address(address).build()
    }

    #[test]
    fn the_export_is_quoted_and_guarded() {
        let mut without_address = to_send();
        without_address.address = None;
        let rows = shipments_csv("Lantern", &[to_send(), without_address], true);
        let lines: Vec<&str> = rows.split("\r\n").collect();
        assert!(
            lines[0].starts_with("\u{feff}order_id,name,")
                && lines[0].ends_with(",withdrawn_at,phone,same_parcel,note,packing_list,product_sku"),
            "{}",
            lines[0]
        );
        let expected = format!(
            "\"{ORDER}\",\"'=Ada\",\"Hauptstraße 5\",\"\",\"01067\",\"Dresden\",\"\",\"DE\",\"Germany\",\"01067 Dresden\",\
             \"Lantern\",\"L \"\"large\"\"\",2,\"2027-03-01T18:00:00.000Z\",,,,,,,,\"D3F5-H7KA/0\","
        );
        assert_eq!(lines[1], expected);
        assert_eq!(lines[0].split(',').count(), 23);
        assert!(lines[2].contains(",\"\",\"\",\"Lantern\","), "the address was deleted: {}", lines[2]);
        assert_eq!((lines.len(), shipments_csv("Lantern", &[], false).as_str()), (4, ""));
    }

    #[test]
    fn the_export_is_imported_when_it_was_filled_in() {
        let export = shipments_csv("Lantern", &[to_send(), to_send()], true);
        let filled = export.replacen(",,,,,,,", ",DHL,00340434161094013461,https://dhl.example/1,,,,", 1);
        let parcel = sent("DHL", Some("00340434161094013461"), Some("https://dhl.example/1"));
        let mut parcel = parcel;
        if let Ok(Some(parcel)) = &mut parcel {
            parcel.revision = Some(0);
        }
        assert_eq!(read(&filled), [("line 2".to_owned(), parcel), ("line 3".to_owned(), Ok(None))]);
    }

    #[test]
    fn a_shared_parcel_is_one_row_that_ships_all_its_orders() {
        let line = |sku: &str, quantity, refunded| {
            let price = livedrop_proto::rest::Money { amount: 100, currency: "EUR".to_owned() };
            let line = OrderLine::builder().sku(sku).product_id("prd_1").quantity(quantity).unit_price(price);
            line.refunded_units(refunded).product("Mug").variant(sku.to_uppercase()).build()
        };
        let (mut first, mut later) = (to_send(), to_send());
        first.lines = vec![line("a", 1, 1), line("b", 3, 1)];
        later.order_id = "ord_2".to_owned();
        later.lines = vec![line("c", 1, 0)];
        let row = shipment_row(&[first, later]);
        assert!(row.contains(r#","2 × Mug (B), 1 × Mug (C)","b, c",3,"#), "{row}");
        let filled = shipments_csv("", &[], true) + &row.replace(",,,,,,", ",DHL,1,,,,");
        let ids = read(&filled).into_iter().map(|(_, parcel)| parcel.ok().flatten().map(|parcel| parcel.order_id));
        assert_eq!(ids.collect::<Vec<_>>(), [Some(ORDER.to_owned()), Some("ord_2".to_owned())]);
    }

    #[test]
    fn each_order_of_a_row_has_its_own_revision() {
        let table = format!(
            "order_id,carrier,same_parcel,Packing list\n{ORDER},Post,M5GA-84QW K7M2-9QXD,m5ga-84qw/2 D3F5-H7KA/0\n"
        );
        let file = ImportFile::read(table.into(), PARCEL_COLUMNS).expect("there is something in it");
        let parcels = file.shipments().filter_map(|entry| entry.result.ok().flatten());
        assert_eq!(parcels.map(|parcel| parcel.revision).collect::<Vec<_>>(), [Some(0), Some(2), None]);
    }

    #[test]
    fn the_table_of_a_german_spreadsheet_is_read() {
        let text = format!(
            "order_id;name;postal_code;carrier;tracking_number;tracking_link\r\n\
             {ORDER};Ada;1067;DHL;'00340434161094013461;\r\n\
             {ORDER};Ben;1067;DHL;1,23E+19;\r\n\
             {ORDER};Cleo;1067;;;\r\n\
             {ORDER};Dora;1067;;123;\r\n\
             ;Eve;1067;Post;;\r\n\
             {ORDER};Finn;1067;Post;;\r\n"
        );
        let rows = read(&text);
        assert_eq!(rows[0], ("line 2".to_owned(), sent("DHL", Some("00340434161094013461"), None)));
        assert!(rows[1].1.as_ref().is_err_and(|why| why.contains("has rounded the tracking number to `1,23E+19`")));
        assert_eq!(rows[2].1, Ok(None));
        assert_eq!(rows[3].1, Err("there is no carrier".to_owned()));
        assert_eq!(rows[4], ("line 6".to_owned(), Err("there is no order id".to_owned())));
        assert!(rows[5].1.as_ref().is_err_and(|why| why.contains("a carrier but no tracking number")));
    }

    #[test]
    fn a_carrier_alone_ships_only_in_a_list_without_numbers() {
        let second = |first: &str, second: &str| {
            read(&format!("order_id;carrier;tracking_number\n{ORDER};Post;{first}\n{ORDER};Post;{second}\n"))
                .remove(1)
                .1
        };
        assert_eq!(second("", ""), sent("Post", None, None));
        for missing in ["", "-", "n/a", "FALSE"] {
            assert!(second("RE123456789DE", missing).is_err_and(|why| why.contains("unlike other rows")), "{missing}");
        }
        assert_eq!(second("", "0"), Err("`0` is not a tracking number".to_owned()));
    }

    #[test]
    fn a_tracking_number_has_what_the_carrier_wrote() {
        for (cell, number) in [
            ("123456789012.0", "123456789012"),
            ("123.456.789.012", "123456789012"),
            ("123\u{a0}456\u{a0}789", "123456789"),
            ("0034 0434 1610 94", "0034 0434 1610 94"),
            ("99.00.123456.12345678", "99.00.123456.12345678"),
            ("RE123456789DE", "RE123456789DE"),
        ] {
            let rows = read(&format!("order_id;carrier;tracking_number\n{ORDER};DHL;{cell}\n"));
            assert_eq!(rows[0].1, sent("DHL", Some(number), None), "{cell}");
        }
        let rows = read(&format!("order_id;carrier;tracking_number\n{ORDER};NULL;NULL\n"));
        assert_eq!(rows[0].1, Ok(None), "a database has nothing there");
    }

    #[test]
    fn only_rounded_numbers_are_refused() {
        for rounded in ["1.23E+19", "1,23E+19", "3.4e20", "3E+20", "340434161094013000"] {
            assert!(is_rounded(rounded), "{rounded}");
        }
        let whole = ["00340434161094013461", "00340434161094013000", "340434161094013461", "1234567890123000"];
        for number in whole.into_iter().chain(["1Z999AA10123456784", "12E5", "RE123456789DE", "E+1", ""]) {
            assert!(!is_rounded(number), "{number}");
        }
    }

    #[test]
    fn cells_are_quoted_and_never_formulas() {
        assert_eq!(quoted_cell("L \"large\", blue"), "\"L \"\"large\"\", blue\"");
        assert_eq!(quoted_cell("=1+1"), "\"'=1+1\"");
        assert_eq!(quoted_cell("Flat 3;=1+1; -2"), "\"Flat 3;'=1+1; -2\"", "it may be split at the semicolons");
        assert_eq!(quoted_cell("A;\"=1+1"), "\"A;\"\"'=1+1\"");
    }

    #[test]
    fn a_phone_number_is_neither_a_formula_nor_a_number() {
        for (phone, cell) in [
            ("+49 30 23125000", "0049 30 23125000"),
            ("+ 1 (202) 555-0123", "001 (202) 555-0123"),
            ("+493023125000", "00 493023125000"),
            ("03023125000", "030 23125000"),
            ("(+49) 30 23125000", "(+49) 30 23125000"),
            ("2025550123", "2025550123"),
        ] {
            assert_eq!(phone_cell(phone), format!("\"{cell}\""));
        }
    }

    #[test]
    fn a_table_without_the_names_of_its_columns_is_one_error() {
        for (text, column) in [
            (format!("{ORDER};DHL;1\r\n{ORDER};DHL;2\r\n"), "order_id"),
            (format!("order_id;name\r\n{ORDER};Ada\r\n{ORDER};Ben\r\n"), "carrier"),
        ] {
            let rows = read(&text);
            assert!(rows.len() == 1 && rows[0].1.as_ref().is_err_and(|why| why.contains(column)), "{rows:?}");
        }
    }

    #[test]
    fn a_tracking_number_is_recorded_or_its_row_is_refused() {
        let number = |column: &str, cell: &str| {
            let table = format!("order_id,carrier,{column}\nord_1,Post,{cell}\n");
            let file = ImportFile::read(table.into(), PARCEL_COLUMNS).expect("there is something in it");
            let parcel = file.shipments().next().expect("there is a row").result;
            parcel.map(|parcel| parcel.and_then(|parcel| parcel.number)).map_err(|why| why.to_string())
        };
        assert_eq!(number("Tracking Code", "RR123456785DE"), Ok(Some("RR123456785DE".to_owned())));
        assert_eq!(number("Tracking ID", "\"=\"\"00340434\"\"\""), Ok(Some("00340434".to_owned())));
        for (column, cell) in [("Label", "1Z999AA10123456784"), ("Track & Trace", "A-17")] {
            assert!(number(column, cell).is_err_and(|why| why.contains("may be the tracking number")), "{column}");
        }
        assert_eq!(number("Weight", "1200"), Ok(None));
    }
}
