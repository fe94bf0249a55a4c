//! `product`

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{Args, Subcommand, ValueEnum};
use livedrop_proto::input::parse_variants;
use livedrop_proto::rest::api_keys::Sites;
use livedrop_proto::rest::models::{ChangeProduct, NewProduct, NewVariant, Product, Variant};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pictures::UPLOAD_MAX;
use livedrop_proto::rest::planning::{ListOwnProducts, ProductStatus};
use livedrop_proto::rest::products::ListProducts;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::paging::{PageFlags, print_next_cursor};
use super::{catalog, money};
use crate::Client;

/// A photo takes a while on a slow line, and then a node converts it.
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(60);
/// The most pictures of a product.
const PICTURES_MAX: usize = 8;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Create a product (creators)
    Create(CreateProductArgs),
    /// Show a product
    Show { id: String },
    /// Replace the pictures of a product; without files it has none (creators)
    Pictures {
        id: String,
        /// JPEG, PNG or WebP files, at most 8; the first is the main picture
        #[arg(value_name = "FILE")]
        files: Vec<PathBuf>,
    },
    /// Replace the manufacturer and safety information of a product (creators)
    Safety {
        id: String,
        /// The manufacturer's name and contact, and any warnings; "" removes the text
        text: String,
    },
    /// Set the SKU of a product or of one of its variants (creators)
    Sku {
        id: String,
        /// Your own article number; "" removes it
        sku: String,
        /// The name of the variant
        #[arg(long, value_name = "NAME")]
        variant: Option<String>,
    },
    /// Say whether a product is made fresh for each drop, or keeps (creators)
    Fresh {
        id: String,
        #[arg(action = clap::ArgAction::Set)]
        is_fresh: bool,
    },
    /// Replace the text that those read who have paid for a product (creators)
    BuyerMessage {
        id: String,
        /// Such as the link to a file; "" removes the text
        text: String,
    },
    /// Replace the variants of a product; without any it has none (creators)
    Variants {
        id: String,
        /// A name such as "Black / M", or with its own price A1=145.00; a URL at the end is its image
        #[arg(value_name = "VARIANT")]
        variants: Vec<String>,
    },
    /// Make a draft public; scheduling a drop does that too (creators)
    Publish { id: String },
    /// Make a product a draft again, unless it has ever had a drop (creators)
    Unpublish { id: String },
    /// List published products, newest first
    List(ListProductsArgs),
    /// List or search your own products, drafts included (creators)
    Mine(OwnProductsArgs),
    /// Import products from a file; safe to repeat (creators)
    Import(catalog::ImportProductsArgs),
    /// Export your products as CSV, or as JSON with -o json (creators)
    Export(catalog::ExportProductsArgs),
    /// Show or replace the websites that may embed your drops (creators)
    Site {
        /// Such as https://cora.example; "" for none
        #[arg(value_name = "ORIGIN")]
        origins: Vec<String>,
    },
}

#[derive(Debug, Args)]
pub struct CreateProductArgs {
    #[arg(long)]
    name: String,
    /// Your own article number; for variants, use `product sku` afterwards
    #[arg(long)]
    sku: Option<String>,
    /// The price of one unit, such as 49.99
    #[arg(long)]
    price: String,
    /// The ISO 4217 currency
    #[arg(long, default_value = "EUR")]
    currency: String,
    #[arg(long, default_value = "")]
    description: String,
    /// The URL of a picture; can be repeated, and the first is the main picture
    #[arg(long = "image-url", value_name = "URL")]
    image_urls: Vec<String>,
    /// A name such as "Black / M", or with its own price A1=145.00; a URL at the end is its image; can be repeated
    #[arg(long = "variant", value_name = "VARIANT")]
    variants: Vec<String>,
    /// A JPEG, PNG or WebP file to upload; can be repeated, and the first is the main picture
    #[arg(long = "picture", value_name = "FILE")]
    pictures: Vec<PathBuf>,
    /// A tag; can be repeated
    #[arg(long = "tag", value_name = "TAG")]
    tags: Vec<String>,
    /// The manufacturer's name and contact, and any warnings
    #[arg(long, value_name = "TEXT")]
    safety_information: Option<String>,
    /// Keep it hidden until you publish it or schedule a drop
    #[arg(long)]
    draft: bool,
    /// The units that you have; for variants, use `shelf count` afterwards
    #[arg(long, value_name = "UNITS", conflicts_with = "variants")]
    on_shelf: Option<u64>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Status {
    Draft,
    Published,
}

#[derive(Debug, Args)]
pub struct OwnProductsArgs {
    /// Word prefixes to find in the name or the tags
    #[arg(value_name = "WORD")]
    words: Vec<String>,
    /// Only the product that has this SKU, itself or in a variant
    #[arg(long)]
    sku: Option<String>,
    /// Only drafts, or only published products
    #[arg(long)]
    status: Option<Status>,
    #[command(flatten)]
    page: PageFlags,
}

#[derive(Debug, Args)]
pub struct ListProductsArgs {
    /// Only products of this creator
    #[arg(long, value_name = "ID")]
    creator: Option<String>,
    /// Only products with this tag
    #[arg(long)]
    tag: Option<String>,
    #[command(flatten)]
    page: PageFlags,
}

/// The flags of paginated lists.
pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::Create(mut args) => {
            let files = std::mem::take(&mut args.pictures);
            let mut product = parse_product(args)?;
            product.pictures = upload(context, &files).await?;
            let what = "the product cannot be created";
            show(
                context,
                &context
                    .signed_in(what, async |client| client.call(op::CreateProduct::new(product.clone())).await)
                    .await?,
            )?;
        }
        Command::Show { id } => {
            let product = context
                .public(&format!("the product {id} cannot be shown"), async |client| {
                    client.call(op::ReadProduct::new(&id)).await
                })
                .await?;
            show(context, &product)?;
        }
        Command::Pictures { id, files } => {
            let pictures = upload(context, &files).await?;
            let change = ChangeProduct::builder().pictures(pictures).build();
            edit(context, &id, &change, &format!("the pictures of {id} cannot be replaced")).await?;
        }
        Command::Safety { id, text } => {
            let change = ChangeProduct::builder().safety_information(text).build();
            edit(context, &id, &change, &format!("the safety information of {id} cannot be replaced")).await?;
        }
        Command::Sku { id, sku, variant } => set_sku(context, &id, &sku, variant.as_deref()).await?,
        Command::Fresh { id, is_fresh } => {
            let change = ChangeProduct::builder().fresh(is_fresh).build();
            edit(context, &id, &change, &format!("the product {id} cannot be changed")).await?;
        }
        Command::BuyerMessage { id, text } => {
            let change = ChangeProduct::builder().message_after_payment(text).build();
            edit(context, &id, &change, &format!("the message of {id} cannot be replaced")).await?;
        }
        Command::Variants { id, variants } => {
            let what = format!("the variants of {id} cannot be replaced");
            let product = context.signed_in(&what, async |client| client.call(op::ReadProduct::new(&id)).await).await?;
            let change = ChangeProduct::builder().variants(read_variants(&variants, &product.price.currency)?).build();
            edit(context, &id, &change, &what).await?;
        }
        Command::List(ListProductsArgs { creator, tag, page }) => {
            let read = async |PageFlags { limit, cursor }| {
                let (creator_id, tag) = (creator.clone(), tag.clone());
                let query = ListProducts { creator_id, tag, limit: Some(limit), cursor, ..ListProducts::default() };
                context
                    .as_user("the products cannot be listed", async |client| {
                        client.call(op::ListProducts::new().with_query(query.clone())).await
                    })
                    .await
            };
            let list = page.fill(read).await?;
            let row =
                |one: &Product| vec![one.id.clone(), one.name.clone(), money::show(&one.price), one.tags.join(",")];
            let rows = list.items.iter().map(row).collect();
            context.output.list(&list, &["PRODUCT", "NAME", "PRICE", "TAGS"], rows)?;
            print_next_cursor(list.next_cursor.as_deref());
        }
        Command::Publish { id } => {
            let change = ChangeProduct::builder().draft(false).build();
            edit(context, &id, &change, &format!("the product {id} cannot be published")).await?;
        }
        Command::Unpublish { id } => {
            let change = ChangeProduct::builder().draft(true).build();
            edit(context, &id, &change, &format!("the product {id} cannot be unpublished")).await?;
        }
        Command::Mine(args) => list_own(context, args).await?,
        Command::Import(args) => return catalog::import(context, args).await,
        Command::Export(args) => return catalog::export(context, args).await,
        Command::Site { origins } if origins.is_empty() => {
            let what = "your sites cannot be shown";
            show_sites(
                context,
                &context.signed_in(what, async |client| client.call(op::ReadSites::new()).await).await?,
            )?;
        }
        Command::Site { mut origins } => {
            origins.retain(|origin| !origin.is_empty());
            let (what, sites) = ("your sites cannot be replaced", Sites { origins });
            show_sites(
                context,
                &context.signed_in(what, async |client| client.call(op::SetSites::new(sites.clone())).await).await?,
            )?;
        }
    }
    Ok(Exit::Ok)
}

async fn list_own(context: &Context, args: OwnProductsArgs) -> Result<(), CommandError> {
    let status = args.status.map(|status| match status {
        Status::Draft => ProductStatus::Draft,
        Status::Published => ProductStatus::Published,
    });
    let read = async |PageFlags { limit, cursor }| {
        let query = ListOwnProducts::builder()
            .maybe_q(Some(args.words.join(" ")).filter(|words| !words.is_empty()))
            .maybe_status(status)
            .maybe_sku(args.sku.clone())
            .limit(limit)
            .maybe_cursor(cursor)
            .build();
        let what = "your products cannot be listed";
        context
            .signed_in(what, async |client| client.call(op::ListOwnProducts::new().with_query(query.clone())).await)
            .await
    };
    let list = args.page.fill(read).await?;
    let row = |product: &Product| {
        let status = if product.draft {
            "draft"
        } else if product.unlisted {
            "unlisted"
        } else {
            "published"
        };
        vec![product.id.clone(), product.name.clone(), money::show(&product.price), status.to_owned()]
    };
    context.output.list(&list, &["PRODUCT", "NAME", "PRICE", "STATUS"], list.items.iter().map(row).collect())?;
    print_next_cursor(list.next_cursor.as_deref());
    Ok(())
}

async fn set_sku(context: &Context, id: &str, sku: &str, variant: Option<&str>) -> Result<(), CommandError> {
    let what = format!("the SKU of {id} cannot be set");
    let Some(name) = variant else { return edit(context, id, &ChangeProduct::builder().sku(sku).build(), &what).await };

    let read = context.signed_in(&what, async |client| client.call(op::ReadProduct::new(id)).answer().await).await?;
    let mut variants = read.body.new_variants();
    let Some(named) = variants.iter_mut().find(|variant| variant.name == name) else {
        let why = format!("it has no variant `{name}`");
        return Err(CommandError::new(Exit::Usage, what, why, "`product show` lists its variants"));
    };
    named.sku = Some(sku.to_owned());

    // The request replaces all variants, so it must fail if they have changed since they were read.
    let change = ChangeProduct::builder().variants(variants).build();
    let etag = read.etag.unwrap_or_default();
    let replace = async |client: Client| client.call(op::EditProduct::new(id, change.clone())).if_match(&etag).await;
    show(context, &context.signed_in(&what, replace).await?)
}

/// Changes the current version of a product, and shows the result.
async fn edit(context: &Context, id: &str, change: &ChangeProduct, what: &str) -> Result<(), CommandError> {
    let replace = async |client: Client| {
        let etag = client.call(op::ReadProduct::new(id)).answer().await?.etag.unwrap_or_default();
        client.call(op::EditProduct::new(id, change.clone())).if_match(&etag).await
    };
    show(context, &context.signed_in(what, replace).await?)
}

/// Uploads pictures in this order, after all were read. Returns their ids.
pub(super) async fn upload(context: &Context, files: &[PathBuf]) -> Result<Vec<String>, CommandError> {
    if files.len() > PICTURES_MAX {
        let (what, why) = ("the pictures cannot be uploaded", format!("these are {}", files.len()));
        return Err(CommandError::new(Exit::Usage, what, why, format!("choose at most {PICTURES_MAX}")));
    }
    let contents = files.iter().map(|file| read_picture(file)).collect::<Result<Vec<_>, _>>()?;
    let mut ids = Vec::new();
    for (file, content) in files.iter().zip(contents) {
        let what = format!("{} cannot be uploaded", file.display());
        let picture = context
            .signed_in(&what, async |client| {
                client.call(op::UploadPicture::new(content.clone().into())).timeout(UPLOAD_TIMEOUT).await
            })
            .await?;
        ids.push(picture.id);
    }
    Ok(ids)
}

fn read_picture(file: &Path) -> Result<Vec<u8>, CommandError> {
    let mut content = Vec::new();
    let read = File::open(file).and_then(|opened| opened.take(UPLOAD_MAX as u64 + 1).read_to_end(&mut content));
    let why = match read {
        Ok(_) if content.len() <= UPLOAD_MAX => return Ok(content),
        Ok(_) => "the file is too large".to_owned(),
        Err(error) => error.to_string(),
    };
    let (what, most) = (format!("{} cannot be uploaded", file.display()), UPLOAD_MAX >> 20);
    Err(CommandError::new(Exit::Usage, what, why, format!("name a JPEG, PNG or WebP file of at most {most} MiB")))
}

fn parse_product(args: CreateProductArgs) -> Result<NewProduct, CommandError> {
    let CreateProductArgs {
        name,
        sku,
        price,
        currency,
        description,
        image_urls,
        variants,
        tags,
        safety_information,
        draft,
        on_shelf,
        ..
    } = args;
    let mut image_urls = image_urls.into_iter();
    let price = money::read(&price, &currency).map_err(|why| {
        CommandError::new(Exit::Usage, "--price is invalid", why, "use a number, for example --price 49.99")
    })?;
    Ok(NewProduct::builder()
        .name(name)
        .maybe_sku(sku)
        .description(description)
        .maybe_image_url(image_urls.next())
        .more_image_urls(image_urls.collect())
        .variants(read_variants(&variants, &price.currency)?)
        .price(price)
        .tags(tags)
        .maybe_safety_information(safety_information)
        .draft(draft)
        .maybe_on_shelf(on_shelf)
        .build())
}

fn read_variants(typed: &[String], currency: &str) -> Result<Vec<NewVariant>, CommandError> {
    parse_variants(&typed.join("\n"), currency).map_err(|why| {
        CommandError::new(Exit::Usage, "a variant is invalid", why.to_string(), "write it like M or A1=145.00")
    })
}

fn show_sites(context: &Context, sites: &Sites) -> Result<(), CommandError> {
    let rows = sites.origins.iter().map(|origin| vec![origin.clone()]).collect();
    Ok(context.output.list(sites, &["SITE"], rows)?)
}

fn show(context: &Context, product: &Product) -> Result<(), CommandError> {
    let mut fields = vec![
        ("id", product.id.clone()),
        ("name", product.name.clone()),
        ("price", money::show(&product.price)),
        ("tags", product.tags.join(", ")),
        ("creator", product.creator_id.clone()),
        ("image", product.image_url.clone().unwrap_or_default()),
        ("pictures", product.pictures.join(", ")),
        ("retired", if product.retired { "yes" } else { "no" }.to_owned()),
        ("created at", product.created_at.to_string()),
        ("description", product.description.clone()),
    ];
    fields.extend(product.sku.clone().map(|sku| ("sku", sku)));
    fields.extend(product.more_image_urls.iter().map(|url| ("further image", url.clone())));
    let describe = |variant: &Variant| {
        let image = variant.image_url.as_ref().map(|url| format!(", {url}")).unwrap_or_default();
        let sku = variant.sku.as_ref().map(|sku| format!(", SKU {sku}")).unwrap_or_default();
        format!("{}: {}{sku}{image}", variant.name, money::show(variant.price.as_ref().unwrap_or(&product.price)))
    };
    fields.extend(product.variants.iter().map(|variant| ("variant", describe(variant))));
    fields.extend(product.safety_information.clone().map(|text| ("safety information", text)));
    fields.extend(product.draft.then(|| ("status", "draft".to_owned())));
    Ok(context.output.record(product, fields)?)
}
