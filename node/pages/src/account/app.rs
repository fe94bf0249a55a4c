//! Adding an authenticator app, which shows a new code every half minute.

use askama::Template;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::passkeys::{AppSecret, ConfirmApp};
use qrcode::{Color, EcLevel, QrCode};
use serde::Deserialize;

use crate::error_page::PageError;
use crate::form::Form;
use crate::layout::{Frame, Page};
use crate::request_context::RequestContext;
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
        AppPage { frame: context.frame(), picture: draw_qr_code(&app.uri), app, wrong }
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

/// A QR code with one line for each run of dark modules, which is a quarter of the size of one with their outlines.
/// `None` if the text is too long for one.
fn draw_qr_code(text: &str) -> Option<String> {
    /// Scanners need this much light around it.
    const MARGIN: usize = 4;
    let code = QrCode::with_error_correction_level(text, EcLevel::L).ok()?;
    let (width, side) = (code.width(), code.width() + 2 * MARGIN);
    let mut lines = String::new();
    for (y, row) in code.into_colors().chunks(width).enumerate() {
        let mut x = 0;
        for run in row.chunk_by(|one, next| one == next) {
            if run.contains(&Color::Dark) {
                lines += &format!("M{} {}h{}", x + MARGIN, y + MARGIN, run.len());
            }
            x += run.len();
        }
    }
    // A line is drawn half above and half below its place.
    Some(format!(
        "<svg role=\"img\" aria-label=\"{}\" width=\"240\" height=\"240\" viewBox=\"0 -.5 {side} {side}\" \
         shape-rendering=\"crispEdges\"><path fill=\"#fff\" d=\"M0-.5h{side}v{side}H0z\"/><path stroke=\"#000\" \
         d=\"{lines}\"/></svg>",
        t("account-app-picture")
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_qr_code_has_all_its_dark_modules() {
        let text = "otpauth://totp/Livedrop:ada%40demo.example?secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP&issuer=Livedrop";
        let picture = draw_qr_code(text).expect("it is short enough");
        let code = QrCode::with_error_correction_level(text, EcLevel::L).expect("it is short enough");
        let mut drawn = vec![Color::Light; code.width() * code.width()];
        let (_, lines) = picture.rsplit_once(" d=\"M").expect("it has lines");
        for line in lines.split('"').next().unwrap_or_default().split('M') {
            let numbers: Vec<usize> = line.split([' ', 'h']).map(|number| number.parse().expect("a number")).collect();
            let begin = (numbers[1] - 4) * code.width() + numbers[0] - 4;
            drawn[begin..begin + numbers[2]].fill(Color::Dark);
        }
        assert!(drawn == code.into_colors());
        assert!(picture.len() < 6_000, "{} bytes", picture.len());
        assert!(draw_qr_code(&"x".repeat(3_000)).is_none());
    }
}
