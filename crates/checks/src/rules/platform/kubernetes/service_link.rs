//! KL612 in Kubernetes: a Service whose name becomes a variable that an image refuses.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let by_image = std::cell::LazyCell::new(|| nodes_by_image(cx));
    for link in cx.model.kubernetes().flat_map(|resources| &resources.pods).flat_map(|pod| &pod.service_links)
    {
        let (variable, service) = (&link.variable, link.service.as_str());
        let image = ImageReference::parse(link.image.as_str()).name;
        let why = match link.is_read_as_port {
            true => format!(
                "The image expects a port number in {variable}, but Kubernetes sets that variable to the \
                 Service's address (`tcp://…`)."
            ),
            false => format!(
                "Kubernetes sets {variable} in every pod because of the Service's name, and the image's \
                 start script exits if that variable is set."
            ),
        };
        let message = format!("{image} fails to start if there is a Service named {service}");
        let finding = Finding::at(Code::KL612, link.service.slice(), message)
            .label(format!("makes Kubernetes set {variable} in every pod"))
            .related_text(
                &link.image,
                if link.is_read_as_port { "its port" } else { "this image rejects the variable" },
            )
            .help(format!("Set `enableServiceLinks: false` in the pod spec, or rename the Service. {why}"))
            .key(variable.as_str());
        out.push(
            finding.harm(ClusterDamage::Stops(by_image.get(&link.image.span()).cloned().unwrap_or_default())),
        );
    }
}

/// By the place that names the image.
fn nodes_by_image(cx: &Context<'_>) -> HashMap<Span, Vec<NodeRef>> {
    let mut all: HashMap<_, Vec<_>> = HashMap::default();
    for node in &cx.model.nodes {
        if let Some(image) = cx.image_of(node) {
            all.entry(image.span()).or_default().push(node.node_ref);
        }
    }
    all
}
