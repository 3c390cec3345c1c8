//! The panel for sharing the current position or lecture.

pub(crate) mod figure;
pub(crate) mod handout;
pub(crate) mod slides;

use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::handlers::input_value;
use crate::components::widgets::segmented_control::segmented_control;
use crate::effects::packager;
use model::action::{Addition, Export, Lecture, ShareFormat, View};
use model::i18n::{Key, Locale, keys};
use model::keyboard;
use model::view_model::learn::lesson::OfferVm;
use model::view_model::menu::manual_page;
use model::view_model::share::{QrCodeVm, ShareVm, SnippetVm, WarningVm, package_size};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<ShareVm>;

const MARKUP: [ShareFormat; 4] = [
    ShareFormat::Iframe,
    ShareFormat::Element,
    ShareFormat::SlideIframe,
    ShareFormat::SlideElement,
];

/// Renders the share panel: the link, and below it the other ways to share, each folded.
pub(crate) fn panel(props: &Props) -> Html {
    let vm = &*props.vm;
    // The form of a figure needs the whole panel.
    let has_others = vm.figure_form.is_none();
    let body = html! {
        <>
            if has_others { { link(props) } }
            if has_others && !vm.add_offers.is_empty() {
                <div class="deeds">{ for vm.add_offers.iter().map(|offer| add_button(offer).render(&props.dispatch)) }</div>
            }
            if vm.offers_figure { { figure::form::fold(props) } }
            if has_others { { other_ways(props) } }
        </>
    };
    let title = if vm.is_lecture { keys::SHARE_LECTURE_TITLE } else { keys::SHARE_TITLE };
    props.panel("share", "share-dialog", title, body)
}

fn other_ways(props: &Props) -> Html {
    let vm = &*props.vm;
    let exports_title =
        if vm.is_lecture { keys::SHARE_EXPORTS_LECTURE } else { keys::SHARE_EXPORTS };
    html! {
        <>
            if !vm.rows.is_empty() {
                { fold("fold-embed", props.text(keys::SHARE_EMBEDDING), embed_code(props)) }
            }
            if let Some(note) = &vm.package_note {
                { fold("fold-package", props.text(keys::SHARE_HOMEWORK), package(props, note)) }
            }
            { fold("fold-export", props.text(exports_title), exports(props)) }
            if let Some(code) = &vm.code {
                { qr_code(code, &props.text(keys::SHARE_CODE)) }
            }
        </>
    }
}

fn add_button(offer: &OfferVm) -> Button {
    let has_key = offer.action == Lecture::Add(Addition::Screen).into();
    let key = if has_key { keyboard::ADD_SLIDE } else { "" };
    Button::new(offer.name, offer.label.clone(), key, offer.action.clone())
}

fn fold(name: &'static str, title: String, content: Html) -> Html {
    html! { <details class="share-fold"><summary data-name={name}>{ title }</summary><div>{ content }</div></details> }
}

fn rows(props: &Props, formats: &[ShareFormat]) -> Html {
    let is_wanted = |row: &&SnippetVm| formats.iter().any(|it| row.export == Export::Share(*it));
    props.vm.rows.iter().filter(is_wanted).map(|it| row(it, props)).collect()
}

fn link(props: &Props) -> Html {
    let vm = &*props.vm;
    html! {
        <>
            { rows(props, &[ShareFormat::Link, ShareFormat::Card, ShareFormat::Backup]) }
            <p class="note" data-name="share-note">{ vm.note.clone() }</p>
            { link_warnings(&vm.warnings) }
            if let Some(note) = &vm.length_note {
                <p class="problem" data-name="share-long">{ note.clone() }</p>
            }
        </>
    }
}

fn link_warnings(warnings: &[WarningVm]) -> Html {
    warnings
        .iter()
        .map(|it| html! { <p class="note" data-name={it.name}>{ &it.text }</p> })
        .collect()
}

fn embed_code(props: &Props) -> Html {
    let (form, dispatch) = (&props.vm.embed_form, &props.dispatch);
    let oninput = dispatch.reform(|event: InputEvent| View::EmbedTitle(input_value(&event)).into());
    let theme_label = props.text(keys::SHARE_THEME);
    html! {
        <>
            <label class="share-field"><span>{ props.text(keys::SHARE_EMBED_TITLE) }</span>
                <input type="text" autocomplete="off" data-name="embed-title" value={form.title.clone()} placeholder={form.default_title.clone()} {oninput} />
            </label>
            <div class="share-field">
                <span aria-hidden="true">{ theme_label.clone() }</span>
                { segmented_control("embed-theme", theme_label, &form.themes, dispatch) }
            </div>
            if let Some(tab) = &form.tab {
                <label class="setting-switch">
                    <input type="checkbox" data-name="embed-tab" checked={tab.selected} onclick={on_click(dispatch, tab.action.clone())} />
                    <span>{ tab.label.clone() }</span>
                </label>
            }
            if let Some(url) = &form.preview_url {
                <div class="deeds"><a class="button" data-name="embed-preview" href={url.clone()} target="_blank">{ props.text(keys::SHARE_EMBED_PREVIEW) }<span aria-hidden="true">{ "↗" }</span></a></div>
            }
            { rows(props, &MARKUP) }
        </>
    }
}

fn export_button(props: &Props, name: &'static str, label: Key, export: Export) -> Html {
    Button::new(name, props.text(label), "", export).render(&props.dispatch)
}

fn package(props: &Props, note: &str) -> Html {
    let guide = manual_page(props.locale, "teaching") + "#homework";
    html! {
        <>
            <p class="note" data-name="package-note">{ note }</p>
            if let Some(activity) = &props.vm.package {
                <div class="deeds">
                    { export_button(props, "share-package", keys::SHARE_PACKAGE, Export::Package) }
                    <a class="button" data-name="homework-guide" href={guide}>{ props.text(keys::SHARE_HOMEWORK_GUIDE) }</a>
                </div>
                <PackageSize activity={activity.clone()} locale={props.locale} />
            }
        </>
    }
}

fn exports(props: &Props) -> Html {
    let vm = &*props.vm;
    html! {
        <>
            { for vm.print.iter().map(|form| slides::print_form(form, props.locale, &props.dispatch)) }
            <div class="deeds">
                { export_button(props, "share-svg", keys::PRESENT_SVG, Export::Svg) }
                { export_button(props, "share-png", keys::PRESENT_PNG, Export::Png) }
                { export_button(props, "share-text", keys::PRESENT_TEXT, Export::Text) }
                { export_button(props, "share-script", keys::SHARE_SCRIPT, Export::Run) }
            </div>
            { rows(props, &[ShareFormat::Markdown]) }
            { for vm.slides.iter().map(|form| slides::form(form, props.locale, &props.dispatch)) }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct PackageSizeProps {
    activity: String,
    locale: Locale,
}

/// Measures the activity's package, and renders its size.
#[component]
fn PackageSize(props: &PackageSizeProps) -> Html {
    let measured = use_state(|| None);
    let setter = measured.setter();
    use_effect_with(props.activity.clone(), |activity| {
        let activity = activity.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let bytes = packager::measure(&activity).await;
            setter.set(bytes.map(|bytes| (activity, bytes)));
        });
    });
    let current = measured.as_ref().filter(|(activity, _)| *activity == props.activity);
    let content = match current {
        Some(&(_, bytes)) => {
            let vm = package_size(props.locale, bytes);
            html! {
                <>
                    <data value={bytes.to_string()}>{ vm.text }</data>
                    if let Some(warning) = vm.warning { { " " }<strong>{ warning }</strong> }
                </>
            }
        }
        // The line keeps its height, so that nothing moves when the size arrives.
        None => html! { "\u{a0}" },
    };
    html! { <p class="note" data-name="package-size" role="status">{ content }</p> }
}

fn row(row: &SnippetVm, props: &Props) -> Html {
    let copy = on_click(&props.dispatch, row.export);
    let (label, is_link) = (row.label.clone(), row.export == Export::Share(ShareFormat::Link));
    let copy_label = format!("{}: {label}", props.locale.get(keys::SHARE_COPY));
    let is_markup = MARKUP.into_iter().any(|format| row.export == Export::Share(format));
    html! {
        <div class="share-row">
            <label><span>{ label }</span>
                <textarea readonly=true rows={if is_markup { "7" } else { "2" }} spellcheck="false" data-name={format!("share-{}", row.name)} value={row.text.clone()} />
            </label>
            <button type="button" class={classes!("button", is_link.then_some("go"))} data-name={format!("copy-{}", row.name)} aria-label={copy_label} onclick={copy}>
                { props.text(keys::SHARE_COPY) }
            </button>
            if let Some(note) = &row.note {
                <p class="note" data-name={format!("share-{}-note", row.name)}>{ note.clone() }</p>
            }
        </div>
    }
}

fn qr_code(vm: &QrCodeVm, label: &str) -> Html {
    let size = vm.size;
    html! {
        <svg class="share-code" role="img" aria-label={label.to_owned()} viewBox={format!("0 0 {size} {size}")} shape-rendering="crispEdges">
            <rect width={size.to_string()} height={size.to_string()} fill="white" />
            <path d={vm.path.clone()} fill="black" />
        </svg>
    }
}
