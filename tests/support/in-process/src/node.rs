//! The nodes of a shop, with the parts that `livedropd` gives the API.

use std::fs;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::body::Body;
use axum::response::Response;
use http::{HeaderValue, Request, header};
use livedrop_api::auth::{self, Auth, HashCost, RelyingParty};
use livedrop_api::event_streams::{self, Hub};
use livedrop_api::{AppState, BodyCache, HttpService, OPERATOR_TOKEN_FILE, Parts, RequestLimits};
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_blob_store::pictures::PictureFiles;
use livedrop_config::{NodeConfig, PictureStore};
use livedrop_fakes::FakeBackend;
use livedrop_mail::{Mailer, ShopIdentity};
use livedrop_payments::connect::Connect;
use livedrop_payments::{Gateways, payment_config};
use livedrop_search::Search;
use livedrop_telemetry::test_telemetry;
use livedrop_workers::draws::Beacon;
use livedrop_workers::pictures::{Converter, Pictures};
use livedrop_workers::push::PushSender;
use livedrop_workers::webhooks::send;
use metrics_exporter_prometheus::PrometheusBuilder;
use tempfile::TempDir;
use tokio_util::sync::CancellationToken;

use crate::members::{CLUSTER_ID, Member, MemberBackend};
use crate::{Options, PUBLIC_URL};

/// The shortest configuration.
const CONFIG: &str = r#"
[cluster]
id = "shop"
members = [{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }]
"#;

/// What all nodes of a shop have in common.
pub struct SharedParts {
    pub backend: Arc<FakeBackend>,
    pub config: NodeConfig,
    pub folder: TempDir,
    pub members: Arc<Mutex<Vec<Member>>>,
    pub address_keys: AddressKeys,
    pub mailer: Option<Arc<Mailer>>,
    pub search: Search,
    pictures: Pictures,
    /// Only in a shop that may reach this machine, so that no test sends anything elsewhere.
    push: Option<PushSender>,
    beacon: Arc<Beacon>,
}

impl SharedParts {
    pub fn new(backend: Arc<FakeBackend>, options: &Options) -> Self {
        let folder = tempfile::tempdir().expect("there is a folder for temporary files");
        let connect = "[sellers]\npayment = 'connect'\ncountries = ['DE', 'FR']\nfee_percent = 2.5";
        let text = format!("{CONFIG}\n{}", if options.connect { connect } else { "" });
        let config = NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Default::default());
        let mut config = config.expect("the configuration is valid");
        config.webhooks.allow_private = options.allow_private;
        if !options.requires_approval {
            config.sellers.approval = livedrop_config::SellerApproval::Open;
        }
        if options.outside_payments {
            config.sellers.outside_payments = vec!["all".to_owned()];
        }
        if let Some(url) = &options.bucket_url {
            let keys_file = folder.path().join("bucket.keys");
            fs::write(&keys_file, "id\nsecret\n").expect("the folder is writable");
            config.pictures.store = PictureStore::S3;
            config.pictures.s3_url.clone_from(url);
            config.pictures.s3_bucket = "shop".to_owned();
            config.pictures.s3_keys_file = keys_file.display().to_string();
        }
        let files = PictureFiles::open(folder.path()).expect("the folder is new");
        let outbox = options.mail.then(|| folder.path().join("outbox"));
        let push = options.allow_private.then(|| {
            let settings = send::Settings { allow_private: true, deadline: Duration::from_secs(60) };
            PushSender::new(&settings, PUBLIC_URL.to_owned()).expect("a thread can be started")
        });
        SharedParts {
            backend,
            members: Arc::new(Mutex::new((0..options.nodes).map(Member::new).collect())),
            address_keys: AddressKeys::in_memory(),
            mailer: Mailer::open(&config.mail, ShopIdentity::new(PUBLIC_URL), outbox).expect("an outbox needs nothing"),
            search: Search::default(),
            pictures: Pictures::open(&config.pictures, files, Converter::Here).expect("the configuration is valid"),
            push,
            // The beacon of a demo uses no network.
            beacon: Beacon::open(&config.draws, true).expect("the defaults are valid"),
            config,
            folder,
        }
    }
}

pub struct Node {
    pub state: AppState,
    /// Valid at this node only.
    pub operator_token: String,
    service: HttpService,
}

impl Node {
    pub fn new(shared: &SharedParts, index: usize) -> Self {
        let data_dir = shared.folder.path().join(format!("node-{index}"));
        fs::create_dir(&data_dir).expect("the folder is writable");
        let operator_digest = livedrop_api::load_or_create_operator_token(&data_dir).expect("the folder is writable");
        let operator_token = fs::read_to_string(data_dir.join(OPERATOR_TOKEN_FILE)).expect("it was just written");

        let events = shared.backend.committed_events();
        let event_hub = Hub::new(shared.backend.clone(), event_streams::Settings::default());
        let event_hub = event_hub.expect("the state is in memory");
        tokio::spawn(event_streams::run(event_hub.clone(), events.into(), CancellationToken::new()));

        let gateways = Gateways::open(&shared.config.payments, shared.backend.clone()).expect("no key is named");
        let state = AppState::new(Parts {
            backend: Arc::new(MemberBackend { shared: shared.backend.clone(), members: shared.members.clone(), index }),
            auth: Arc::new(Auth::new(CLUSTER_ID, auth_options())),
            limits: None,
            body_cache: BodyCache::new(1 << 20),
            site: livedrop_pages_adapter::plain_site(PUBLIC_URL),
            node_id: index as u64 + 1,
            operator_token: Some(operator_digest),
            metrics: Some(PrometheusBuilder::new().build_recorder().handle()),
            telemetry: test_telemetry(),
            payments: payment_config(&shared.config),
            stripe: None,
            stripe_gateway: None,
            connect: Connect::open(&shared.config, gateways, shared.backend.clone()).expect("no secrets are named"),
            address_keys: shared.address_keys.clone(),
            pictures: shared.pictures.clone(),
            private_webhooks: shared.config.webhooks.allow_private,
            mailer: shared.mailer.clone(),
            push: shared.push.clone(),
            public_url: PUBLIC_URL.to_owned(),
            relying_party: RelyingParty::new(PUBLIC_URL),
            time_zone: None,
            sellers: livedrop_api::SellerPolicy::from(&shared.config.sellers),
            source_policy: livedrop_api::SourcePolicy::from(&shared.config.limits),
            doctor: None,
            event_hub,
            search: Some(shared.search.clone()),
            beacon: shared.beacon.clone(),
            draining: AtomicBool::new(false),
        });
        let service = state.service(RequestLimits::default());
        Node { state, operator_token: operator_token.trim().to_owned(), service }
    }

    pub async fn serve(&self, request: Request<Body>) -> Response {
        self.serve_from(Ipv4Addr::LOCALHOST.into(), request).await
    }

    pub async fn serve_from(&self, client: IpAddr, mut request: Request<Body>) -> Response {
        request.headers_mut().entry(header::HOST).or_insert(HeaderValue::from_static("shop.example"));
        self.service.serve(request, client).await
    }
}

/// Cheap hashes, and access tokens that outlast the jumps of the clock.
fn auth_options() -> auth::Options {
    let defaults = auth::Options::default();
    auth::Options {
        access_ms: defaults.session_ms,
        password_cost: HashCost { memory_kib: 8, passes: 1, lanes: 1 },
        password_threads: 1,
        ..defaults
    }
}
