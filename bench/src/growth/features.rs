//! What is timed. `Shop::fill` replaces the names in angle brackets.

/// Who asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Caller {
    Stranger,
    Buyer,
    Seller,
    Operator,
}

#[derive(Debug, Clone, Copy)]
pub enum Action {
    /// A page or a read of the API, by its path.
    Get(&'static str),
    /// The same a moment after it was last read, to show what a cache saves.
    GetAgain(&'static str),
    Form {
        path: &'static str,
        fields: &'static str,
        status: u16,
    },
    Write {
        method: &'static str,
        path: &'static str,
        body: &'static str,
        status: u16,
    },
    /// The arguments of `livedropctl`.
    Command(&'static str),
}

#[derive(Debug, Clone, Copy)]
pub struct Feature {
    pub caller: Caller,
    pub action: Action,
}

/// Both have every paid order.
pub const RECEIPTS: &str = "/studio/earnings/receipts";
pub const SALES_CSV: &str = "/v1/me/sales.csv";
/// The planner with all that is on the shelf.
pub const WHOLE_SHELF: &str = "/studio/drops/new?shelf=all";
pub const IMPORT: &str = "/studio/products/import";

#[rustfmt::skip]
const READS: [(Caller, &[&str]); 4] = [
    (Caller::Stranger, &[
        "/", "/search", "/search?q=<words>", "/drops/<drop>", "/drops/<scheduled>", "/drops/<ended>/ledger",
        "/creators/<seller>", "/creators/<seller>/archive", "/sign-in",

        "/v1/storefront", "/v1/drops", "/v1/drops/<drop>", "/v1/products", "/v1/products/<product>",
        "/v1/creators/<seller>", "/v1/creators/<seller>/archive", "/v1/search?q=<words>",
        "/v1/search?q=<words>&in_stock=true", "/v1/search/suggest?q=<words>",
    ]),
    (Caller::Buyer, &[
        "/", "/drops/<drop>", "/drops/<scheduled>", "/creators/<seller>", "/orders", "/orders/<order>",
        "/orders/<order>/receipt", "/following", "/inbox", "/settings",

        "/v1/me/orders", "/v1/orders/<order>", "/v1/orders/<order>/receipt", "/v1/me/storefront",
        "/v1/me/followed_products", "/v1/me/notifications", "/v1/me/data",
    ]),
    (Caller::Seller, &[
        "/studio", "/studio/sell", "/studio/products", "/studio/products?place=shelf", "/studio/products?place=drop",
        "/studio/products?q=<words>", "/studio/products/<product>", "/studio/products/new", "/studio/products/import",
        "/studio/drops", "/studio/drops/new", WHOLE_SHELF, "/studio/drops/new?from=<drop>",
        "/studio/drops/<drop>", "/studio/drops/<drop>/edit", "/studio/drops/<drop>/items", "/studio/orders",
        "/studio/orders?status=unpaid", "/studio/orders?drop=<drop>", "/studio/orders?q=nobody",
        "/studio/orders/<order>", "/studio/orders/<order>/refund", "/studio/shipping", "/studio/shipping/ship?all=on",
        "/studio/shipping/slips?drop=<drop>&slips=page", "/studio/shipping/pickups",
        "/studio/shipping/shared-addresses", "/studio/earnings", RECEIPTS, "/studio/customers", "/studio/followers",
        "/studio/discounts", "/studio/messages", "/studio/shop", "/studio/webhooks",

        "/v1/me/products", "/v1/me/products?q=<words>", "/v1/me/shelves?product_ids=<product>", "/v1/me/drops",
        "/v1/drops/<drop>/stats", "/v1/drops/<drop>/orders", "/v1/me/sales", "/v1/me/sales?q=nobody",
        "/v1/me/sales/summary", "/v1/me/sales/changes", SALES_CSV, "/v1/me/shipments.csv", "/v1/me/shared_addresses",
        "/v1/me/customers", "/v1/me/customers.csv", "/v1/me/followers", "/v1/me/followers.csv",
        "/v1/me/followers/reach", "/v1/me/message_reach", "/v1/me/discount_codes", "/v1/me/earnings", "/v1/me/journal",
        "/v1/me/journal.csv", "/v1/me/taxes.csv",
    ]),
    (Caller::Operator, &[
        "/ops", "/ops/cluster", "/ops/errors", "/ops/audit", "/ops/sellers", "/ops/reports", "/ops/mail",
        "/ops/payments", "/ops/earnings", "/ops/earnings/<seller>", "/ops/accounts/<seller>", "/ops/orders/<order>",
        "/ops/drops/<drop>/orders",

        "/v1/admin/now", "/v1/admin/accounts", "/v1/admin/audit", "/v1/admin/payments", "/v1/admin/earnings",
        "/v1/admin/mail", "/metrics",
    ]),
];

#[rustfmt::skip]
const READING_COMMANDS: [(Caller, &[&str]); 4] = [
    (Caller::Stranger, &["search <words>", "product list", "drop list", "drop show <drop>"]),
    (Caller::Buyer, &["order list", "order receipt <order>", "inbox"]),
    (Caller::Seller, &[
        "product mine", "product export <file>", "shelf list", "drop stats <drop>", "sales list", "sales summary",
        "sales customers", "sales export <file>", "sales to-ship <file>", "sales shared-addresses", "earnings show",
        "follow followers", "discount list",
    ]),
    (Caller::Operator, &["status", "now", "account list", "audit", "payments audit", "earnings list"]),
];

#[rustfmt::skip]
const WRITES: [(Caller, &[Action]); 2] = [
    (Caller::Buyer, &[
        form("/drops/<drop>/buy", "key=key-<number>&sku=main&quantity=1", 303),
        write("POST", "/v1/orders", r#"{"drop_id": "<drop>", "sku": "main", "quantity": 1}"#, 201),
        write("PUT", "/v1/orders/<held>/lines/limited", r#"{"quantity": 1}"#, 200),
        write("PUT", "/v1/orders/<held>/address", "<address>", 200),
        write("PUT", "/v1/orders/<held>/discount_code", r#"{"code": "CODE0"}"#, 200),
        write("POST", "/v1/orders/<held>/pay", r#"{"payment_method": "pm_card_ok"}"#, 202),
        write("POST", "/v1/orders/<held>/cancel", "{}", 200),
        Action::Command("buy <drop> --sku main"),
    ]),
    (Caller::Seller, &[
        form(IMPORT, "currency=EUR&table=name,price%0AImported+<number>,12.00", 200),
        write("POST", "/v1/products", r#"{"name": "New <number>", "price": {"amount": 900, "currency": "EUR"}}"#, 201),
        write("POST", "/v1/products/<product>/shelf", r#"{"kind": "made_more"}"#, 200),
        write("POST", "/v1/drops", r#"{"product_id": "<new-product>", "stock": 5}"#, 201),
        write("PATCH", "/v1/drops/<drop>", r#"{"low_stock_threshold": <number>}"#, 200),
        write("POST", "/v1/me/discount_codes", r#"{"code": "NEW<number>", "percent_off": "10"}"#, 201),
        write("POST", "/v1/orders/<paid>/shipments", r#"{"carrier": "DHL"}"#, 200),
        write("POST", "/v1/orders/<paid>/refunds", "{}", 202),
        Action::Command("product import --currency EUR <table>"),
        Action::Command("product create --name New<number> --price 9.00"),
        Action::Command("drop create --product <new-product> --stock 5"),
        Action::Command("order ship <paid> --carrier DHL"),
    ]),
];

const fn form(path: &'static str, fields: &'static str, status: u16) -> Action {
    Action::Form { path, fields, status }
}

const fn write(method: &'static str, path: &'static str, body: &'static str, status: u16) -> Action {
    Action::Write { method, path, body, status }
}

/// The writes come last, so that all reads find the shops at their stated sizes.
pub fn all() -> Vec<Feature> {
    let mut features = vec![Feature { caller: Caller::Seller, action: Action::GetAgain("/studio") }];
    for (caller, paths) in READS {
        features.extend(paths.iter().map(|path| Feature { caller, action: Action::Get(path) }));
    }
    for (caller, commands) in READING_COMMANDS {
        features.extend(commands.iter().map(|command| Feature { caller, action: Action::Command(command) }));
    }
    for (caller, actions) in WRITES {
        features.extend(actions.iter().map(|action| Feature { caller, action: *action }));
    }
    features
}

impl Feature {
    pub fn name(&self) -> String {
        let caller = format!("{:?}", self.caller).to_lowercase();
        match self.action {
            Action::Get(path) => format!("{caller}: {path}"),
            Action::GetAgain(path) => format!("{caller}: {path}, again"),
            Action::Form { path, .. } => format!("{caller}: POST {path}"),
            Action::Write { method, path, .. } => format!("{caller}: {method} {path}"),
            Action::Command(arguments) => format!("{caller}: livedropctl {arguments}"),
        }
    }

    /// Whether a browser shows the response. The file of receipts is a download.
    pub fn is_page(&self) -> bool {
        match self.action {
            Action::Get(path) | Action::GetAgain(path) | Action::Form { path, .. } => {
                !path.starts_with("/v1/") && ![RECEIPTS, "/metrics"].contains(&path)
            }
            Action::Write { .. } | Action::Command(_) => false,
        }
    }
}
