//! The panel for sharing the current position or lecture.
use super::button::{Button, on_click};
use super::slides;
use crate::effects::packager;
use model::action::Export;
use model::i18n::{Locale, keys};
use model::view_model::menu::manual_page;
use model::view_model::share::{QrCodeVm, ShareVm, SnippetVm, package_size};
use yew::prelude::*;

type Props = super::props::Props<ShareVm>;

/// Renders the share panel.
pub(crate) fn panel(props: &Props) -> Html {
    let vm = &*props.vm;
    let export_button =
        |name, key, export| Button::new(name, props.text(key), "", export).render(&props.dispatch);
    let package = vm.package_note.as_ref().map(|note| html! {
        <>
            <p class="note" data-name="package-note">{ note.clone() }</p>
            if let Some(activity) = &vm.package {
                <div class="deeds">{ export_button("share-package", keys::SHARE_PACKAGE, Export::Package) }<a class="button" data-name="homework-guide" href={manual_page(props.locale, "teaching") + "#homework"}>{ props.text(keys::SHARE_HOMEWORK_GUIDE) }</a></div>
                <PackageSize activity={activity.clone()} locale={props.locale} />
            }
        </>
    });
    // A lecture is rarely set as homework, so its link and its PDF come first.
    let (package_first, package_last) =
        if vm.is_lecture { (None, package) } else { (package, None) };
    let body = html! {
        <>
            if !vm.add_offers.is_empty() {
                <div class="deeds">{ for vm.add_offers.iter().map(|offer| Button::new(offer.name, offer.label.clone(), "", offer.action.clone()).render(&props.dispatch)) }</div>
            }
            { for vm.print.iter().map(|form| slides::print_form(form, props.locale, &props.dispatch)) }
            { for package_first }
            if vm.is_lecture || vm.package_note.is_some() { <h3>{ props.text(keys::SHARE_LINKS) }</h3> }
            <p class="note" data-name="share-note">{ vm.note.clone() }</p>
            if let Some(note) = &vm.local_note {
                <p class="note" data-name="share-local">{ note.clone() }</p>
            }
            if let Some(note) = &vm.length_note {
                <p class="problem" data-name="share-long">{ note.clone() }</p>
            }
            { for vm.rows.iter().map(|row| self::row(row, props)) }
            if let Some(code) = &vm.code {
                { self::qr_code(code, &props.text(keys::SHARE_CODE)) }
            }
            <h3>{ props.text(keys::PRESENT_TAKE) }</h3>
            <div class="deeds">
                { export_button("share-svg", keys::PRESENT_SVG, Export::Svg) }
                { export_button("share-png", keys::PRESENT_PNG, Export::Png) }
                { export_button("share-text", keys::PRESENT_TEXT, Export::Text) }
                { export_button("share-script", keys::SHARE_SCRIPT, Export::Run) }
            </div>
            { for vm.slides.iter().map(|form| slides::form(form, props.locale, &props.dispatch)) }
            { for package_last }
        </>
    };
    let title = if vm.is_lecture { keys::SHARE_LECTURE_TITLE } else { keys::SHARE_TITLE };
    props.panel("share", "share-dialog", title, body)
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
    let label = row.label.clone();
    let copy_label = format!("{}: {label}", props.locale.get(keys::SHARE_COPY));
    html! {
        <div class="share-row">
            <label><span>{ label }</span>
                <textarea readonly=true rows="2" spellcheck="false" data-name={format!("share-{}", row.name)} value={row.text.clone()} />
            </label>
            <button type="button" class="button" data-name={format!("copy-{}", row.name)} aria-label={copy_label} onclick={copy}>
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
