//! Decides which commands are audited if they take effect.
//!
//! Not audited: orders and their addresses, whose rows have the buyer; waitlist positions and entries of draws, which
//! become orders; what nodes do continuously by themselves (ticks, reports of payments, deliveries, mails and purges,
//! renewed addresses, uses of API keys); pictures and profiles, whose rows have the creator; preferences, and the mails that
//! people ask for; and refreshes, since the sign-in is recorded. The reuse of a refresh token is audited, because the token may have been
//! stolen.

use crate::books::{connect, earnings, payments};
use crate::catalogue::products;
use crate::foundation::commands::OperatorIdentity;
use crate::notifying::{creator_messages, messaging, webhooks};
use crate::operating::audit::{Action, Actor, AuditEvent};
use crate::operating::{https, members};
use crate::people::accounts::{self, Right, Role};
use crate::people::{follows, reports, sellers};
use crate::selling::{drops, shipping, withdrawals};
use crate::storage::state_version;
use crate::{AccountId, ApiKeyId, Command, FatalError, Feature, Reply, View};

/// The audit event of a command, to be recorded if it changes something and [`took_effect`]. Reads nothing but the
/// session that is signed out or refreshed, the account of an invited address, a customer or a new webhook endpoint, and
/// the state version.
pub(super) fn event_for(
    view: &dyn View,
    command: &Command,
    operator: Option<&OperatorIdentity>,
) -> Result<Option<AuditEvent>, FatalError> {
    // Before state version 2, names in certificates are not recorded.
    let unnamed = OperatorIdentity::token();
    let operator = match operator {
        Some(OperatorIdentity { certificate: Some(_), .. }) if !Feature::CertificateNames.is_active(view)? => {
            Some(&unnamed)
        }
        operator => operator,
    };
    Ok(match command {
        Command::Orders(crate::selling::orders::Command::PlaceAsGuest(it)) => {
            let id = it.place.buyer_id;
            Some(event(Actor::Account(id), Action::AccountRegistered, id, "role=buyer guest=true"))
        }
        Command::Orders(_)
        | Command::Waitlist(_)
        | Command::Scheduler(_)
        | Command::Sandbox(_)
        | Command::Cdn(_)
        | Command::Backups(_)
        | Command::Https(https::Command::Record(_))
        | Command::Notifications(_)
        | Command::Pictures(_)
        | Command::Profiles(_)
        | Command::Handles(_)
        | Command::SellerDetails(_)
        | Command::DropDefaults(_)
        | Command::Discounts(_)
        | Command::Journal(_)
        | Command::Shelf(_)
        | Command::Draws(_) => None,
        Command::Https(https::Command::Renew(_)) => {
            Some(event(operator_actor(operator), Action::RenewalRequested, "", ""))
        }
        Command::Https(https::Command::Revoke(_)) => {
            Some(event(operator_actor(operator), Action::RevocationRequested, "", ""))
        }
        Command::Payments(command) => payment_event(view, command, operator)?,
        Command::Accounts(accounts::Command::SignOut(command)) => {
            let session = accounts::session(view, command.session_id)?;
            let actor =
                session.map_or(operator_actor(operator), |session| operator_or_account(operator, session.account_id));
            Some(event(actor, Action::SignedOut, command.session_id, ""))
        }
        Command::Accounts(accounts::Command::Refresh(command)) => {
            // It is unknown who used the token first: the cluster itself closes the session.
            let session = accounts::session(view, command.session_id)?;
            session.map(|session| {
                let detail = format!("account={}", session.account_id);
                event(Actor::System, Action::SessionReused, command.session_id, detail)
            })
        }
        Command::Accounts(accounts::Command::Vouch(command)) => Some(vouch_event(view, command, operator)?),
        Command::Accounts(command) => account_event(command, operator),
        Command::Products(command) => Some(product_event(view, command)?),
        Command::Drops(command) => {
            let event = drop_event(view, command)?;
            let actor = operator.map_or(event.actor, |operator| operator_actor(Some(operator)));
            Some(AuditEvent { actor, ..event })
        }
        Command::Sellers(command) => seller_event(command, operator),
        Command::Shipping(shipping::Command::Ship(command)) => {
            let count = format!("parcels={}", command.parcels.len());
            Some(event(Actor::Account(command.creator_id), Action::OrderShipped, "", count))
        }
        Command::Shipping(shipping::Command::CorrectShipment(it)) => {
            let detail = format!("shipment={}", it.shipment_id);
            Some(event(Actor::Account(it.creator_id), Action::ShipmentCorrected, it.parcel.order_id, detail))
        }
        Command::Shipping(shipping::Command::UndoShipment(it)) => {
            let detail = format!("shipment={}", it.shipment_id);
            Some(event(Actor::Account(it.creator_id), Action::ShipmentUndone, it.order_id, detail))
        }
        Command::Shipping(shipping::Command::Swap(it)) => {
            let detail = format!("units={} restock={}", it.units, it.restock);
            Some(event(Actor::Account(it.creator_id), Action::OrderSwapped, it.order_id, detail))
        }
        Command::Shipping(shipping::Command::CorrectAddress(it)) => {
            Some(event(Actor::Account(it.creator_id), Action::AddressCorrected, it.order_id, ""))
        }
        Command::Shipping(shipping::Command::MoveParcel(it)) => {
            let detail = it.difference.map(|difference| format!("difference={difference} refund={}", it.refunds));
            Some(event(
                Actor::Account(it.creator_id),
                Action::AddressCorrected,
                it.order_id,
                detail.unwrap_or_default(),
            ))
        }
        Command::Shipping(shipping::Command::CorrectRates(it)) => {
            let detail = format!("difference={} refund={}", it.difference, it.refunds);
            Some(event(Actor::Account(it.creator_id), Action::RatesCorrected, it.order_id, detail))
        }
        Command::Shipping(_) => None,
        Command::Reports(reports::Command::Decide(command)) => Some(report_event(command, operator)),
        Command::Withdrawals(withdrawals::Command::Revoke(it)) => {
            Some(event(Actor::Account(it.buyer_id), Action::WithdrawalRevoked, it.order_id, ""))
        }
        Command::Withdrawals(withdrawals::Command::Submit(it)) => {
            Some(event(Actor::System, Action::OrderWithdrawn, it.order_id, ""))
        }
        Command::Reports(reports::Command::Submit(_)) => None,
        Command::Connect(command) => connect_event(command, operator),
        Command::Earnings(command) => Some(payout_event(view, command, operator)?),
        Command::Webhooks(command) => webhook_event(view, command)?,
        Command::Follows(command) => Some(follow_event(command, operator)),
        Command::Members(command) => member_event(command, operator),
        Command::Messaging(command) => messaging_event(view, command, operator)?,
        Command::CreatorMessages(creator_messages::Command::Send(it)) => {
            (!it.is_test).then(|| event(Actor::Account(it.creator_id), Action::MessageSent, it.message_id, ""))
        }
        Command::CreatorMessages(creator_messages::Command::Stop(it)) => {
            Some(event(Actor::Account(it.creator_id), Action::MessageStopped, it.message_id, ""))
        }
    })
}

/// Names the API key that has sent a command.
pub(super) fn with_key(event: AuditEvent, key: Option<ApiKeyId>) -> AuditEvent {
    let Some(key) = key else { return event };
    AuditEvent { detail: format!("{} key={key}", event.detail), ..event }
}

/// Whether a command that changed something did what the event says.
pub(super) fn took_effect(event: &AuditEvent, reply: &Reply) -> bool {
    let was_reused = *reply == Reply::Accounts(accounts::Reply::ReuseDetected);
    // A wrong code costs a guess, which is written.
    (event.action != Action::SessionReused || was_reused) && *reply != Reply::Messaging(messaging::Reply::WrongCode)
}

/// The requesting operator, or the node.
fn operator_actor(operator: Option<&OperatorIdentity>) -> Actor {
    match operator {
        None => Actor::System,
        Some(OperatorIdentity { account: Some(id), .. }) => Actor::Account(*id),
        Some(OperatorIdentity { certificate: Some(name), .. }) => Actor::Certificate(name.clone()),
        Some(OperatorIdentity { account: None, certificate: None }) => Actor::Operator,
    }
}

/// The requesting operator, or the account of the command.
fn operator_or_account(operator: Option<&OperatorIdentity>, account: AccountId) -> Actor {
    operator.map_or(Actor::Account(account), |operator| operator_actor(Some(operator)))
}

fn event(actor: Actor, action: Action, subject: impl ToString, detail: impl Into<String>) -> AuditEvent {
    AuditEvent { actor, action, subject: subject.to_string(), detail: detail.into() }
}

fn account_event(command: &accounts::Command, operator: Option<&OperatorIdentity>) -> Option<AuditEvent> {
    use accounts::Command::*;
    let of = |id, action, detail: String| Some(event(operator_or_account(operator, id), action, id, detail));
    match command {
        Register(it) => of(it.account_id, Action::AccountRegistered, role_detail(it.role)),
        SignIn(it) => Some(sign_in_event(it, operator)),
        Refresh(_) | SignOut(_) | Vouch(_) => None,
        Import(it) => {
            let count = format!("accounts={}", it.accounts.len());
            Some(event(operator_actor(operator), Action::AccountsImported, "", count))
        }
        ChangePassword(it) => {
            let detail = it.keep.map(|session| format!("kept={session}"));
            of(it.account_id, Action::PasswordChanged, detail.unwrap_or_default())
        }
        SignOutEverywhere(it) => {
            let detail = it.except.map(|session| format!("kept={session}"));
            of(it.account_id, Action::SignedOutEverywhere, detail.unwrap_or_default())
        }
        SetRole(it) => Some(event(operator_actor(operator), Action::RoleSet, it.account_id, role_detail(it.role))),
        Disable(it) => Some(event(operator_actor(operator), Action::AccountDisabled, it.account_id, "")),
        Enable(it) => Some(event(operator_actor(operator), Action::AccountEnabled, it.account_id, "")),
        AddSigningKey(it) => Some(event(operator_actor(operator), Action::SigningKeyAdded, &it.key.id, "")),
        RotateSigningKey(it) => {
            let detail = format!("old_good_for_ms={}", it.old_valid_for_ms);
            Some(event(operator_actor(operator), Action::SigningKeyRotated, &it.key.id, detail))
        }
        RevokeSigningKey(it) => Some(event(operator_actor(operator), Action::SigningKeyRevoked, &it.key_id, "")),
        VerifyEmail(it) => of(it.account_id, Action::EmailVerified, String::new()),
        Edit(it) => of(it.account_id, Action::AccountEdited, String::new()),
        ChangeEmail(it) => of(it.account_id, Action::EmailChanged, String::new()),
        RestoreEmail(it) => of(it.account_id, Action::EmailRestored, String::new()),
        Close(it) => of(it.account_id, Action::AccountClosed, String::new()),
        AddApiKey(it) => {
            let has = |right: &Right| it.rights & right.bit() != 0;
            let names: Vec<&str> = Right::ALL.into_iter().filter(has).map(Right::name).collect();
            let (actor, rights) = (operator_or_account(operator, it.account_id), names.join(","));
            Some(event(actor, Action::ApiKeyAdded, it.key_id, format!("rights={rights}")))
        }
        RevokeApiKey(it) => {
            Some(event(operator_or_account(operator, it.account_id), Action::ApiKeyRevoked, it.key_id, ""))
        }
        UseApiKey(_) => None,
        SetSites(it) => of(it.creator_id, Action::SitesSet, format!("sites={}", it.origins.len())),
        AddPasskey(it) => of(it.account_id, Action::PasskeyAdded, String::new()),
        RemovePasskey(it) => of(it.account_id, Action::PasskeyRemoved, String::new()),
        SetSecondFactor(it) => {
            of(it.account_id, Action::SecondFactorSet, if it.required { "on" } else { "off" }.to_owned())
        }
        SignInByProof(it) => Some(sign_in_event(&it.sign_in, operator)),
        SignInByLink(it) => Some(sign_in_event(&it.sign_in, operator)),
        RegisterGuest(it) => of(it.sign_in.account_id, Action::AccountRegistered, "role=buyer guest=true".to_owned()),
        CorrectEmail(it) => of(it.account_id, Action::EmailChanged, "corrected".to_owned()),
        DisownEmail(it) => of(it.account_id, Action::EmailChanged, "disowned".to_owned()),
        ConfirmEmail(it) => of(it.account_id, Action::EmailVerified, String::new()),
    }
}

/// The external id and the address are personal data, so the record names only the account.
fn vouch_event(
    view: &dyn View,
    command: &accounts::Vouch,
    operator: Option<&OperatorIdentity>,
) -> Result<AuditEvent, FatalError> {
    let accounts::Customer { account, refusal } = accounts::find_customer(view, command)?;
    let subject = account.as_ref().map_or(command.sign_in.account_id, |account| account.id);
    let key = command.key_id.map(|id| format!(" key={id}")).unwrap_or_default();

    if let Some(refusal) = refusal {
        let reason = match refusal {
            accounts::Rejection::Disabled => "disabled",
            accounts::Rejection::OwnSignInNeeded => "own_sign_in",
            _ => "email_taken",
        };
        return Ok(event(operator_actor(operator), Action::VouchRefused, subject, format!("reason={reason}{key}")));
    }

    let change = match account {
        None => "registered",
        Some(account) if account.external_id.is_none() => "linked",
        Some(account) if !account.has_address(&command.email) => "email_changed",
        Some(_) => "known",
    };
    let detail = format!("account={change} session={}{key}", command.sign_in.session_id);
    Ok(event(operator_actor(operator), Action::Vouched, subject, detail))
}

fn sign_in_event(it: &accounts::SignIn, operator: Option<&OperatorIdentity>) -> AuditEvent {
    let actor = operator_or_account(operator, it.account_id);
    event(actor, Action::SignedIn, it.account_id, it.session_id.to_string())
}

fn role_detail(role: Role) -> String {
    let name = match role {
        Role::Buyer => "buyer",
        Role::Creator => "creator",
        Role::Operator => "operator",
    };
    format!("role={name}")
}

fn product_event(view: &dyn View, command: &products::Command) -> Result<AuditEvent, FatalError> {
    use products::Command::*;
    let of = |creator, action, id, detail: String| event(Actor::Account(creator), action, id, detail);
    Ok(match command {
        Create(it) => of(it.creator_id, Action::ProductCreated, it.product_id, String::new()),
        Edit(it) => {
            let fields = field_names([
                ("name", it.name.is_some()),
                ("description", it.description.is_some()),
                ("image_url", it.image_url.is_some()),
                ("price", it.price.is_some()),
                ("tags", it.tags.is_some()),
                // Older programs do not know the field.
                ("pictures", it.pictures.is_some() && Feature::Pictures.is_active(view)?),
                ("draft", it.draft.is_some() && Feature::Drafts.is_active(view)?),
                ("variants", it.variants.is_some() && Feature::ProductVariants.is_active(view)?),
                ("more_image_urls", it.more_image_urls.is_some() && Feature::ProductVariants.is_active(view)?),
                ("settings", it.settings.is_some() && Feature::KeptStock.is_active(view)?),
            ]);
            of(it.creator_id, Action::ProductEdited, it.product_id, fields)
        }
        Retire(it) => of(it.creator_id, Action::ProductRetired, it.product_id, String::new()),
    })
}

/// The events of the steps of a command after its first one.
pub(super) fn later_steps(view: &dyn View, command: &Command) -> Result<Vec<AuditEvent>, FatalError> {
    match command {
        Command::Drops(drops::Command::Save(it)) => {
            let paid = it
                .paid_sale
                .iter()
                .map(|sale| Ok(event(Actor::Account(it.creator_id), Action::OrderPaidOutside, sale.order_id, "")));
            it.steps.iter().skip(1).map(|step| drop_event(view, step)).chain(paid).collect()
        }
        Command::Accounts(command) => {
            let Some(account) = command.demoted_account() else { return Ok(Vec::new()) };
            let ended = webhooks::endpoints(view, account)?.into_iter().filter(webhooks::Endpoint::is_for_all_sellers);
            Ok(ended
                .map(|it| event(Actor::System, Action::EndpointDeleted, it.id, format!("account={account}")))
                .collect())
        }
        _ => Ok(Vec::new()),
    }
}

fn drop_event(view: &dyn View, command: &drops::Command) -> Result<AuditEvent, FatalError> {
    use drops::Command::*;
    let status_event = |it: &drops::ChangeStatus, action| event(Actor::Account(it.creator_id), action, it.drop_id, "");
    Ok(match command {
        Schedule(it) => {
            event(Actor::Account(it.creator_id), Action::DropScheduled, it.drop_id, it.product_id.to_string())
        }
        Edit(it) => {
            let version = state_version::current(view)?;
            let fields = [
                ("starts_at", it.starts_at.is_some()),
                ("ends_at", it.ends_at.is_some()),
                ("items", it.items.is_some()),
                ("per_customer_limit", it.per_customer_limit.is_some()),
                ("hold_ms", it.hold_ms.is_some()),
                ("low_stock_threshold", it.low_stock_threshold.is_some()),
                ("terms", it.terms.is_some() && Feature::SaleTerms.is_in(version)),
                ("prices", it.changes.is_some() && Feature::ItemChanges.is_in(version)),
            ];
            let options = it.options.rules().map(|rule| (rule.name, rule.feature.is_in(version)));
            let fields = field_names(fields.into_iter().chain(options));
            event(Actor::Account(it.creator_id), Action::DropEdited, it.drop_id, fields)
        }
        Restock(it) => {
            let units = format!("{}+{}", it.sku, it.quantity);
            event(Actor::Account(it.creator_id), Action::DropRestocked, it.drop_id, units)
        }
        Save(it) => match it.steps.first() {
            Some(step) => drop_event(view, step)?,
            None => event(Actor::Account(it.creator_id), Action::DropEdited, it.drop_id, ""),
        },
        SetFresh(it) => event(Actor::Account(it.creator_id), Action::DropEdited, it.drop_id, "fresh"),
        Pause(it) => status_event(it, Action::DropPaused),
        Resume(it) => status_event(it, Action::DropResumed),
        End(it) => status_event(it, Action::DropEnded),
        Cancel(it) => status_event(it, Action::DropCancelled),
        Delay(it) => {
            let day = format!("ships_by_day={}", it.ships_by);
            event(Actor::Account(it.creator_id), Action::DropDelayed, it.drop_id, day)
        }
        Withdraw(it) => {
            let units = format!("{}-{}", it.sku, it.quantity);
            event(Actor::Account(it.creator_id), Action::DropWithdrawn, it.drop_id, units)
        }
        AddItems(it) => {
            let mut detail = format!("items+{}", it.items.len());
            if let Some(changes) = &it.changes
                && Feature::ItemChanges.is_active(view)?
            {
                detail = format!("{detail} changed={}", changes.len());
            }
            event(Actor::Account(it.creator_id), Action::DropEdited, it.drop_id, detail)
        }
    })
}

/// Reasons are left out: they may name people, and the trail outlives accounts.
fn seller_event(command: &sellers::Command, operator: Option<&OperatorIdentity>) -> Option<AuditEvent> {
    use sellers::Command::*;
    let by = operator_actor(operator);
    let own = |id, action, detail: String| event(Actor::Account(id), action, id, detail);
    Some(match command {
        Register(it) => own(it.account.account_id, Action::AccountRegistered, role_detail(it.account.role)),
        Apply(it) => own(it.account_id, Action::SellerApplied, String::new()),
        Rename(it) => own(it.edit.account_id, Action::AccountEdited, String::new()),
        Decide(it) if it.is_approved => event(by, Action::SellerApproved, it.applicant.account_id, ""),
        Decide(it) => event(by, Action::SellerDeclined, it.applicant.account_id, ""),
        TakeDown(it) => event(by, Action::TakenDown, it.subject, ground_detail(it.ground)),
        Restore(it) => event(by, Action::TakedownLifted, it.subject, ""),
        CancelDrop(it) => event(by, Action::DropCancelled, it.drop_id, ""),
        IndexNames(_) => return None,
    })
}

/// The reason is left out, like everything that the reporter wrote.
fn report_event(command: &reports::Decide, operator: Option<&OperatorIdentity>) -> AuditEvent {
    let by = operator_actor(operator);
    match &command.takedown {
        Some(it) => {
            let detail = format!("subject={} {}", it.subject, ground_detail(it.ground));
            event(by, Action::ReportUpheld, command.id, detail)
        }
        None => event(by, Action::ReportDismissed, command.id, ""),
    }
}

fn ground_detail(ground: sellers::Ground) -> &'static str {
    match ground {
        sellers::Ground::Illegal => "ground=illegal",
        sellers::Ground::Terms => "ground=terms",
    }
}

fn follow_event(command: &follows::Command, operator: Option<&OperatorIdentity>) -> AuditEvent {
    use follows::Command::*;
    match command {
        Follow(it) => event(Actor::Account(it.follower_id), Action::Followed, it.creator_id, ""),
        Unfollow(it) => event(Actor::Account(it.follower_id), Action::Unfollowed, it.creator_id, ""),
        ShareEmail(it) => {
            let consent = format!("shared={}", it.is_shared);
            event(Actor::Account(it.follower_id), Action::EmailSharingSet, it.creator_id, consent)
        }
        Import(it) => {
            let count = format!("followers={}", it.followers.len());
            event(operator_actor(operator), Action::FollowersImported, it.creator_id, count)
        }
    }
}

fn member_event(command: &members::Command, operator: Option<&OperatorIdentity>) -> Option<AuditEvent> {
    use members::Command::*;
    Some(match command {
        ActivateVersion(_) => return None,
        ConfirmTime(it) => event(operator_actor(operator), Action::TimeConfirmed, "", format!("now_ms={}", it.now.0)),
        DismissRestore(_) => event(operator_actor(operator), Action::RestoreDismissed, "", ""),
        Register(it) => event(Actor::System, Action::MemberRegistered, it.node_id, ""),
        // The id is unknown until it is allocated; the registration records it.
        Invite(it) => {
            let detail = format!("peer={} http={} to_vote={}", it.peer, it.http, it.to_vote);
            let node_id = it.node_id.map(|id| id.to_string());
            event(operator_actor(operator), Action::MemberInvited, node_id.unwrap_or_default(), detail)
        }
        Promote(it) => event(operator_actor(operator), Action::MemberPromoted, it.node_id, ""),
        Remove(it) => event(operator_actor(operator), Action::MemberRemoved, it.node_id, ""),
        EvictMembers(it) => {
            let ids: Vec<String> = it.node_ids.iter().map(u64::to_string).collect();
            event(Actor::Operator, Action::MembersLeftBehind, ids.join(","), "")
        }
    })
}

fn payment_event(
    view: &dyn View,
    command: &payments::Command,
    operator: Option<&OperatorIdentity>,
) -> Result<Option<AuditEvent>, FatalError> {
    use payments::Command::*;
    Ok(match command {
        Pay(_)
        | PayAmount(_)
        | PlaceAndPay(_)
        | PlaceAndPayAmount(_)
        | Report(_)
        | ReportRefund(_)
        | ReportStall(_)
        | PayAnotherWay(_)
        | ExtendHold(_)
        | ReportLeft(_)
        | ReportCapabilities(_)
        | ReportDispute(_)
        | ReportExternalRefunds(_)
        | ReportGateway(_) => None,
        Cancel(it) => Some(event(Actor::Account(it.buyer_id), Action::OrderCancelled, it.order_id, "")),
        CancelHold(it) => {
            let actor = it.creator_id.map_or_else(|| operator_actor(operator), Actor::Account);
            Some(event(actor, Action::OrderCancelled, it.order_id, ""))
        }
        RetryRefunds(it) => {
            let actor = it.creator_id.map_or_else(|| operator_actor(operator), Actor::Account);
            Some(event(actor, Action::OrderRefunded, it.order_id, "retry=true"))
        }
        Settle(it) => {
            let detail = match it.verdict {
                payments::Verdict::Charged => "outcome=charged",
                payments::Verdict::NotCharged => "outcome=not_charged",
                payments::Verdict::DisputeWon => "outcome=dispute_won",
                payments::Verdict::DisputeLost => "outcome=dispute_lost",
            };
            Some(event(operator_actor(operator), Action::PaymentSettled, it.order_id, detail))
        }
        RecordOutsidePayment(it) => {
            Some(event(Actor::Account(it.creator_id), Action::OrderPaidOutside, it.order_id, ""))
        }
        RecordOutsideRefund(it) => {
            let actor = it.creator_id.map_or_else(|| operator_actor(operator), Actor::Account);
            Some(event(actor, Action::OrderRefunded, it.order_id, format!("amount={} paid_outside=true", it.amount)))
        }
        ItemizedRefund(it) => {
            let named = it.lines.iter().flatten().fold(0, |sum: u32, line| sum.saturating_add(line.units));
            let has_lines = named > 0 && Feature::Carts.is_active(view)?;
            let units = if has_lines { Some(named) } else { it.items.units };
            let has_bills = Feature::Bills.is_active(view)?;
            let what = match it.items {
                payments::RefundItems { shipping_amount: Some(amount), .. } if has_bills => {
                    format!("units={} shipping={amount}", units.unwrap_or_default())
                }
                payments::RefundItems { amount: Some(amount), keeps_units: Some(true), .. } if has_bills => {
                    format!("kept_units={} amount={amount}", units.unwrap_or_default())
                }
                payments::RefundItems { amount: Some(amount), .. } if units.is_some() => {
                    format!("units={} amount={amount}", units.unwrap_or_default())
                }
                items if has_lines => format!("units={named} shipping={}", items.shipping),
                payments::RefundItems { amount: Some(amount), .. } => format!("amount={amount}"),
                payments::RefundItems { units: None, shipping: false, .. } => "amount=all".to_owned(),
                items => format!("units={} shipping={}", items.units.unwrap_or_default(), items.shipping),
            };
            let actor = it.creator_id.map_or_else(|| operator_actor(operator), Actor::Account);
            Some(event(actor, Action::OrderRefunded, it.order_id, format!("{what} restock={}", it.restock)))
        }
        Refund(it) => {
            let what = match (it.units, it.amount) {
                // Older programs do not know the field.
                (Some(units), _) if Feature::PartialRefunds.is_active(view)? => format!("units={units}"),
                (_, Some(amount)) => format!("amount={amount}"),
                (_, None) => "amount=all".to_owned(),
            };
            let detail = format!("{what} restock={}", it.restock);
            Some(event(operator_or_account(operator, it.requested_by), Action::OrderRefunded, it.order_id, detail))
        }
    })
}

fn connect_event(command: &connect::Command, operator: Option<&OperatorIdentity>) -> Option<AuditEvent> {
    use connect::Command::*;
    match command {
        RecordAccount(it) => {
            Some(event(Actor::Account(it.creator_id), Action::GatewayAccountConnected, it.creator_id, &it.account_id))
        }
        SetFee(it) => {
            let rate = it.fee_basis_points.map_or("default".to_owned(), |rate| rate.to_string());
            Some(event(operator_actor(operator), Action::FeeSet, it.creator_id, format!("basis_points={rate}")))
        }
        BeginOnboarding(_) | ReportStatus(_) | RemindOfRefunds(_) => None,
    }
}

/// Without the reference, which may have a name in it.
fn payout_event(
    view: &dyn View,
    command: &earnings::Command,
    operator: Option<&OperatorIdentity>,
) -> Result<AuditEvent, FatalError> {
    let actor = operator_actor(operator);
    Ok(match command {
        earnings::Command::RecordPayout(it) => {
            let number = earnings::summary(view, it.creator_id)?.count + 1;
            let (amount, currency) = (it.amount.amount, it.amount.currency);
            let detail = format!("number={number} amount={amount} currency={currency} livemode={}", it.livemode);
            event(actor, Action::PayoutRecorded, it.creator_id, detail)
        }
        earnings::Command::VoidPayout(it) => {
            event(actor, Action::PayoutVoided, it.creator_id, format!("number={}", it.number))
        }
    })
}

fn webhook_event(view: &dyn View, command: &webhooks::Command) -> Result<Option<AuditEvent>, FatalError> {
    use webhooks::Command::*;
    let of = |creator, action, id, detail: String| Some(event(Actor::Account(creator), action, id, detail));
    Ok(match command {
        // URLs may contain secrets.
        Create(it) if Feature::OperatorWebhooks.is_active(view)? && webhooks::is_operator(view, it.creator_id)? => {
            of(it.creator_id, Action::EndpointCreated, it.endpoint_id, "all_sellers=true".to_owned())
        }
        Create(it) => of(it.creator_id, Action::EndpointCreated, it.endpoint_id, String::new()),
        Edit(it) => {
            let fields = field_names([
                ("url", it.url.is_some()),
                ("events", it.events.is_some()),
                ("enabled", it.enabled.is_some()),
            ]);
            of(it.creator_id, Action::EndpointEdited, it.endpoint_id, fields)
        }
        Delete(it) => of(it.creator_id, Action::EndpointDeleted, it.endpoint_id, String::new()),
        Rotate(it) => of(it.creator_id, Action::EndpointRotated, it.endpoint_id, String::new()),
        Enqueue(_) | RecordAttempt(_) | Resend(_) => None,
    })
}

fn messaging_event(
    view: &dyn View,
    command: &messaging::Command,
    operator: Option<&OperatorIdentity>,
) -> Result<Option<AuditEvent>, FatalError> {
    use messaging::Command::*;
    Ok(match command {
        SignInByCode(it) => Some(sign_in_event(&it.sign_in, operator)),
        Invite(it) => {
            let count = format!("people={}", it.people.len());
            Some(event(Actor::Account(it.creator_id), Action::FollowersInvited, "", count))
        }
        ReplaceSecret(_) => Some(event(operator_actor(operator), Action::SigningKeyRevoked, "statements", "")),
        Resend(it) => Some(event(operator_actor(operator), Action::MailResent, it.id, "")),
        ResendAll(it) => {
            Some(event(operator_actor(operator), Action::MailResent, "", format!("emails={}", it.ids.len())))
        }
        ReportBounces(it) => {
            let count = format!("{}={}", if it.are_complaints { "complaints" } else { "bounces" }, it.addresses.len());
            Some(event(operator_actor(operator), Action::BouncesReported, "", count))
        }
        ResumeInvitations(it) => Some(event(operator_actor(operator), Action::InvitationsResumed, it.creator_id, "")),
        AddKeys(_) | RequestMail(_) | Enqueue(_) | RecordMail(_) | Advance(_) | MarkUnreachable(_) => None,
        RecordMessage(_) | ChangeNews(_) | Wake(_) | QueueNews(_) | ExtendOffers(_) => None,
        SetChannels(_) | SetCreatorChannels(_) | AddDevice(_) | RemoveDevices(_) => None,
        AnswerInvitation(it) => match &it.accept {
            // It opens an account.
            Some(new) if accounts::by_email(view, &new.email)?.is_none() => {
                let (actor, detail) = (Actor::Account(new.account_id), role_detail(Role::Buyer));
                Some(event(actor, Action::AccountRegistered, new.account_id, detail))
            }
            _ => None,
        },
    })
}

/// The names of the fields that are set.
fn field_names(fields: impl IntoIterator<Item = (&'static str, bool)>) -> String {
    let names: Vec<&str> = fields.into_iter().filter(|(_, is_set)| *is_set).map(|(name, _)| name).collect();
    names.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::operating::audit::{Record, after};
    use crate::people::accounts::{Disable, SignIn, SignOut};
    use crate::{ApiKeyId, InvitationId, MailId, OrderId, SessionId};

    fn records(machine: &Machine) -> Vec<Record> {
        after(&machine.view, 0, 100).expect("in-memory reads do not fail")
    }

    fn recorded_actions(machine: &Machine) -> Vec<(String, &'static str, String)> {
        let summary = |record: Record| (record.actor.to_string(), record.action.name(), record.detail);
        records(machine).into_iter().map(summary).collect()
    }

    #[test]
    fn cancellations_are_audited_and_purchases_are_not() {
        let mut machine = Machine::with_drop(5);
        let before = records(&machine).len();
        machine.place(1, 1, 1).expect("there are five");
        machine.pay(1, 1).expect("it is reserved");
        machine.tick();
        assert_eq!(records(&machine).len(), before);
        machine.cancel(1, 1).expect("it is not paid");
        let last = records(&machine).pop().expect("there is one");
        assert_eq!((last.action, last.subject), (Action::OrderCancelled, OrderId::from_u128(1).to_string()));
        assert_eq!(last.actor, Actor::Account(machine.buyer(1)));
    }

    #[test]
    fn record_has_the_actor_the_action_and_the_detail() {
        let mut machine = Machine::with_drop(5);
        let creator = drop(1).creator_id.to_string();
        let restock = drops::Restock {
            drop_id: drop(1).drop_id,
            creator_id: drop(1).creator_id,
            sku: "default".into(),
            quantity: 3,
        };
        machine.run(drops::Command::Restock(restock)).expect("the creator is allowed");
        let product = drop(1).product_id.to_string();
        let expected = [
            (creator.clone(), "account.registered", "role=creator".to_owned()),
            (creator.clone(), "product.created", String::new()),
            (creator.clone(), "drop.scheduled", product),
            (creator, "drop.restocked", "default+3".to_owned()),
        ];
        assert_eq!(recorded_actions(&machine), expected);
    }

    #[test]
    fn parcels_and_refunds_by_units_are_recorded_without_addresses() {
        let mut machine = Machine::with_parcels(5);
        machine.paid_parcel(1, 1, 2);
        let before = records(&machine).len();
        machine.set_address(1, 1, "DE").expect("nothing was sent");
        let (order_id, creator_id) = (OrderId::from_u128(1), drop(1).creator_id);
        let parcel = shipping::NewParcel::new(order_id, "DHL", None);
        let ship = || shipping::Command::Ship(shipping::Ship { creator_id, parcels: vec![parcel.clone()] });
        machine.run(ship()).expect("there is one parcel");
        machine.run(ship()).expect("it is known");
        let (is_operator, amount, restock) = (false, None, true);
        let units = Some(1);
        let refund =
            payments::RequestRefund { order_id, requested_by: creator_id, is_operator, amount, restock, units };
        machine.run(payments::Command::Refund(refund)).expect("there are two");
        let details: Vec<_> =
            records(&machine)[before..].iter().map(|it| (it.action, it.subject.clone(), it.detail.clone())).collect();
        let expected = [
            (Action::OrderShipped, String::new(), "parcels=1".to_owned()),
            (Action::OrderRefunded, order_id.to_string(), "units=1 restock=true".to_owned()),
        ];
        assert_eq!(details, expected);
    }

    #[test]
    fn record_names_the_operator() {
        let mut machine = Machine::at_version(1).and_creator();
        let (account_id, account) = (drop(1).creator_id, AccountId::from_u128(7));
        let disable = || accounts::Command::Disable(Disable { account_id });
        machine.run_by(Some(OperatorIdentity::certificate("anna")), disable().into()).expect("it exists");
        let unnamed_record = records(&machine).pop().expect("it is recorded");
        assert_eq!(unnamed_record.actor, Actor::Operator, "state version 1 does not record names");
        machine.run_by(None, accounts::Command::Enable(accounts::Enable { account_id }).into()).expect("it exists");
        machine
            .run_unchecked(members::Command::ActivateVersion(members::ActivateVersion { version: 2 }))
            .expect("the version is supported");
        let before = records(&machine).len();
        for operator in [
            Some(OperatorIdentity::token()),
            Some(OperatorIdentity::account(account)),
            Some(OperatorIdentity::certificate("anna")),
            None,
        ] {
            machine.run_by(operator.clone(), disable().into()).expect("it exists");
            let enable = accounts::Command::Enable(accounts::Enable { account_id });
            machine.run_by(operator, enable.into()).expect("it exists");
        }
        let actors: Vec<_> = records(&machine)[before..].iter().map(|record| record.actor.to_string()).collect();
        let account = account.to_string();
        let expected = ["operator", &account, "operator/anna", "system"].into_iter().flat_map(|actor| [actor, actor]);
        assert_eq!(actors, expected.collect::<Vec<_>>());
    }

    #[test]
    fn sign_out_is_attributed_to_the_session_owner() {
        let mut machine = Machine::with_creator();
        let (account_id, session_id) = (drop(1).creator_id, SessionId::from_u128(5));
        let (refresh_hash, lifetime_ms, session_epoch, device) = ([1; 32], 1_000, None, None);
        let sign_in = SignIn { session_id, account_id, refresh_hash, lifetime_ms, session_epoch, device };
        machine.run(accounts::Command::SignIn(sign_in)).expect("the account exists");
        for _ in 0..2 {
            machine.run(accounts::Command::SignOut(SignOut { session_id })).expect("signing out always works");
        }
        let all = records(&machine);
        let [_, signed_in, signed_out] = &all[..] else { panic!("the second sign-out changed nothing: {all:?}") };
        assert_eq!((&signed_in.actor, &signed_out.actor), (&Actor::Account(account_id), &Actor::Account(account_id)));
        assert_eq!(signed_out.subject, session_id.to_string());
    }

    #[test]
    fn sign_in_by_code_is_audited_and_a_wrong_code_is_not() {
        let mut machine = Machine::with_creator();
        machine.request_mail(1, 1, messaging::Kind::SignInCode);
        let before = records(&machine).len();
        let (account_id, session_id) = (drop(1).creator_id, SessionId::from_u128(5));
        // The code of the secret `[1; 16]`, and another one before.
        for code in [76_672, 76_673] {
            let (refresh_hash, lifetime_ms, session_epoch, device) = ([1; 32], 1_000, None, None);
            let sign_in = SignIn { session_id, account_id, refresh_hash, lifetime_ms, session_epoch, device };
            let command = messaging::Command::SignInByCode(messaging::SignInByCode {
                sign_in,
                code,
                session: None,
                is_repeatable: None,
                sender: None,
            });
            machine.run(command).expect("it is never rejected");
        }
        let actions: Vec<_> = records(&machine)[before..].iter().map(|record| record.action).collect();
        assert_eq!(actions, [Action::SignedIn]);
    }

    #[test]
    fn account_of_an_invited_person_is_recorded_when_it_is_opened() {
        let mut machine = Machine::with_creator();
        let (creator_id, account_id, id) = (drop(1).creator_id, AccountId::from_u128(7), InvitationId::from_u128(7));
        machine
            .run(accounts::Command::VerifyEmail(accounts::VerifyEmail { account_id: creator_id }))
            .expect("it exists");
        let address = shipping::SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] };
        let person = messaging::NewInvitation { id, anyone: id, mail_id: MailId::from_u128(7), address };
        let invite = messaging::Invite { creator_id, people: vec![person] };
        machine.run(messaging::Command::Invite(invite)).expect("the creator has confirmed the address");
        let before = records(&machine).len();
        for _ in 0..2 {
            let (email, display_name) = ("ben@example.com".to_owned(), "Ben".to_owned());
            let accept = Some(messaging::NewFollower { account_id, email, display_name, language: None });
            let answer = messaging::AnswerInvitation { id, accept };
            machine.run(messaging::Command::AnswerInvitation(answer)).expect("it is the same answer");
        }
        let all = records(&machine);
        let [record] = &all[before..] else { panic!("the second answer changed nothing: {:?}", &all[before..]) };
        assert_eq!((record.action, &record.actor), (Action::AccountRegistered, &Actor::Account(account_id)));
        assert_eq!((&record.subject, record.detail.as_str()), (&account_id.to_string(), "role=buyer"));
    }

    #[test]
    fn changes_of_an_account_are_recorded_without_names_addresses_and_secrets() {
        let mut machine = Machine::with_creator();
        let (account_id, key_id) = (drop(1).creator_id, ApiKeyId::from_u128(6));
        let (verified, secret) = (true, [7; 16]);
        let key = accounts::AddApiKey {
            account_id,
            key_id,
            name: "Till".into(),
            secret_hash: [1; 32],
            rights: Right::Read.bit() | Right::Sell.bit(),
            per_minute: 60,
            lifetime_ms: None,
            creator_id: None,
            helper: None,
        };
        let (id, session_id, at) = (vec![1; 16], SessionId::from_u128(5), machine.now);
        let (public_key, name, sign_count) = (vec![1; 77], "Phone".into(), 0);
        let passkey =
            accounts::AddPasskey { account_id, id: id.clone(), public_key, name, sign_count, challenged_at: at };
        let proof = accounts::Proof::Passkey { id: id.clone(), challenged_at: at.after_ms(1), sign_count };
        let (refresh_hash, lifetime_ms, session_epoch, device) = ([1; 32], 1_000, None, None);
        let sign_in = accounts::SignIn { session_id, account_id, refresh_hash, lifetime_ms, session_epoch, device };
        let before = records(&machine).len();
        use accounts::Command::*;
        for command in [
            Edit(accounts::Edit { account_id, display_name: Some("Cora".into()), language: None }),
            SetSites(accounts::SetSites { creator_id: account_id, origins: vec!["https://cora.example".into()] }),
            ChangeEmail(accounts::ChangeEmail { account_id, email: "cora@example.com".into(), verified, secret }),
            AddApiKey(key),
            UseApiKey(accounts::UseApiKey { account_id, key_id }),
            RevokeApiKey(accounts::RevokeApiKey { account_id, key_id }),
            AddPasskey(passkey),
            SetSecondFactor(accounts::SetSecondFactor { account_id, required: true, totp: None }),
            SignInByProof(accounts::SignInByProof { sign_in, proof }),
            RemovePasskey(accounts::RemovePasskey { account_id, id }),
            RestoreEmail(accounts::RestoreEmail { account_id, secret }),
            Close(accounts::Close { account_id }),
        ] {
            machine.run(command).expect("the account exists");
        }
        machine.tick();
        let recorded: Vec<_> = records(&machine)[before..]
            .iter()
            .map(|it| (it.action.name(), it.subject.clone(), it.detail.clone()))
            .collect();
        let (account, key, session) = (account_id.to_string(), key_id.to_string(), session_id.to_string());
        let expected = [
            ("account.edited", &account, ""),
            ("creator.sites_set", &account, "sites=1"),
            ("account.email_changed", &account, ""),
            ("api_key.added", &key, "rights=read,sell"),
            ("api_key.revoked", &key, ""),
            ("passkey.added", &account, ""),
            ("second_factor.set", &account, "on"),
            ("session.opened", &account, session.as_str()),
            ("passkey.removed", &account, ""),
            ("account.email_restored", &account, ""),
            ("account.closed", &account, ""),
            ("account.forgotten", &account, ""),
        ];
        assert_eq!(recorded, expected.map(|(action, subject, detail)| (action, subject.clone(), detail.to_owned())));
    }

    #[test]
    fn refresh_token_reuse_is_audited_and_a_refresh_is_not() {
        let mut machine = Machine::with_creator();
        let (account_id, session_id) = (drop(1).creator_id, SessionId::from_u128(5));
        let (refresh_hash, lifetime_ms, session_epoch, device) = ([1; 32], 1_000, None, None);
        let sign_in = SignIn { session_id, account_id, refresh_hash, lifetime_ms, session_epoch, device };
        machine.run(accounts::Command::SignIn(sign_in)).expect("the account exists");
        let refresh = |presented: u8, next: u8| {
            let (presented_hash, next_hash) = ([presented; 32], [next; 32]);
            accounts::Command::Refresh(accounts::Refresh { session_id, presented_hash, next_hash, lifetime_ms: 1_000 })
        };
        machine.run(refresh(1, 2)).expect("it is the newest");
        let before = records(&machine).len();
        machine.run(refresh(1, 3)).expect("it is a reply");
        machine.run(refresh(2, 3)).expect_err("the session is closed");
        let all = records(&machine);
        let [last] = &all[before..] else { panic!("one of the three is recorded: {:?}", &all[before..]) };
        assert_eq!((last.action, &last.actor), (Action::SessionReused, &Actor::System));
        assert_eq!((&last.subject, &last.detail), (&session_id.to_string(), &format!("account={account_id}")));
    }
}
