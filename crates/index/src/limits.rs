//! Which of the things that a model leaves out could change a property's verdict.

use faultline_catalogue::content::limits;
use faultline_scenario::Scenario;
use faultline_text::Text;

/// The entries of the scenario's "Not modelled" list that matter for a property. For a user's program they all may.
pub fn limits_of(scenario: &Scenario, property: &str) -> Vec<&'static Text> {
    let protocol = scenario.protocol;
    let limits =
        limits().iter().filter(|limit| limit.protocol == protocol.id() && limit.properties.contains(&property));
    let matters = |entry: &&Text| {
        scenario.own_source().is_some() || limits.clone().any(|limit| entry.en.starts_with(limit.begins))
    };
    protocol.not_modelled().iter().filter(matters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_scenario::catalogue::Catalogue;
    use faultline_specs::sources::Limit;

    const CATALOGUE: Catalogue = Catalogue(faultline_catalogue::CATALOGUE);

    #[test]
    fn every_limit_names_one_entry_and_existing_properties() {
        for Limit { protocol, begins, properties } in limits() {
            let known = CATALOGUE.protocol(protocol).unwrap_or_else(|| panic!("{protocol} is no protocol"));
            let entries = known.not_modelled().iter().filter(|entry| entry.en.starts_with(begins));
            assert_eq!(entries.count(), 1, "{protocol}: “{begins}”");
            for id in *properties {
                assert!(known.properties().iter().any(|property| property.id == *id), "{protocol}: {id}");
            }
        }
    }

    #[test]
    fn the_page_cache_matters_for_message_loss_but_not_for_the_number_of_replicas() {
        let kafka = Scenario::of(CATALOGUE.protocol("kafka-replication").unwrap());
        let has_page_cache = |property| limits_of(&kafka, property).iter().any(|entry| entry.en.contains("page cache"));
        assert!(has_page_cache("no-loss") && !has_page_cache("two-replicas"));
    }
}
