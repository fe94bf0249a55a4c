//! Adding an authenticator app, which shows a new code every half minute.

use askama::Template;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::passkeys::{AppSecret, ConfirmApp};
use serde::Deserialize;

use crate::forms::form::Form;
use crate::render::layout::{Frame, Page};
use crate::render::qr_code::QrImage;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::shop::sign_in::refusal;
use crate::t;

#[derive(Template)]
#[template(path = "account/app.html")]
struct AppPage {
    frame: Frame,
    app: AppSecret,
    /// The address of the app's secret, as SVG.
    picture: Option<String>,
    wrong: Option<&'static str>,
}

impl AppPage {
    fn new(context: &RequestContext, app: AppSecret, wrong: Option<&'static str>) -> Self {
        AppPage {
            frame: context.frame(),
            picture: QrImage::new(&app.uri).map(|code| code.to_svg(t("account-app-picture"))),
            app,
            wrong,
        }
    }
}

/// Shows a new secret, which counts once a code of it has come back.
pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    context.require_account()?;
    let app = context.api().request(op::CreateAppSecret::new()).send().await?;
    Page::render(&AppPage::new(&context, app, None))
}

#[derive(Deserialize)]
pub struct AppForm {
    secret: String,
    uri: String,
    code: String,
}

pub async fn confirm(context: RequestContext, Form(form): Form<AppForm>) -> Result<Page, PageError> {
    context.require_account()?;
    let body = ConfirmApp { secret: form.secret, code: form.code };
    match context.api().request(op::ConfirmApp::new(body.clone())).execute().await {
        Ok(()) => Ok(Page::redirect("/settings/sign-in")),
        Err(error) => {
            let wrong = refusal(error, t("account-app-wrong-code"))?;
            let app = AppSecret { secret: body.secret, uri: form.uri };
            Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &AppPage::new(&context, app, Some(wrong)))
        }
    }
}
