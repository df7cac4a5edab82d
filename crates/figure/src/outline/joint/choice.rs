//! Chooses the events that a pair shows. Each has a row in every run in which it happens.
//!
//! They are those of the original figure, and the [differences](crate::outline::differences) that the edit adds to it.

use crate::outline::annotations::Annotations;
use crate::outline::arrangement::Plan;
use crate::outline::matching::Matching;
use crate::outline::order::{Item, Part};
use crate::outline::{Outline, Row, selection};

pub(super) struct Choice<'m> {
    matching: &'m Matching<'m>,
    pub annotations: [Annotations; 2],
}

impl<'m> Choice<'m> {
    /// `wanted` has the items that the user has asked for in each run.
    pub fn of(matching: &'m Matching<'m>, outlines: [&Outline; 2], wanted: [&[Item]; 2]) -> (Choice<'m>, [Plan; 2]) {
        let mut choice = Choice { matching, annotations: outlines.map(|outline| outline.annotations().clone()) };
        for side in [0, 1] {
            choice.share_omissions(side, outlines[side]);
        }
        for side in [0, 1] {
            choice.take_figure(side, outlines[side]);
            for item in wanted[side] {
                choice.keep(side, *item);
            }
        }

        // A row brings others with it, such as the rest of a broadcast, and so do faults and violations.
        while choice.keep_one_sided(&choice.plans()) {}

        for side in [0, 1] {
            choice.reword_folds(side, outlines[side]);
        }
        let plans = choice.plans();
        (choice, plans)
    }

    fn plans(&self) -> [Plan; 2] {
        [0, 1].map(|side| {
            let source = self.matching.sources[side].showing(&self.annotations[side]);
            selection::by_name(source, &self.matching.traffic[side], &[])
        })
    }

    fn share_omissions(&mut self, side: usize, outline: &Outline) {
        let other = self.matching.sources[1 - side];
        let twins = outline.annotations().omitted.iter().filter_map(|item| self.matching.twin(side, *item));
        self.annotations[1 - side].omitted.extend(twins.filter(|twin| other.is_omissible(*twin)));
    }

    /// A figure that nobody has written consists of the rows that the rules have chosen.
    fn take_figure(&mut self, side: usize, outline: &Outline) {
        // A node that only the pair needs comes after those of the figure.
        let mut order: Vec<_> = outline.columns.iter().flat_map(|column| column.nodes.clone()).collect();
        order.append(&mut self.annotations[side].columns);
        self.annotations[side].columns = order;

        let mut items = outline.annotations().kept.clone();
        if items.is_empty() {
            items.extend(outline.rows.iter().flat_map(Row::named_items));
            self.annotations[side].plain_folds.extend(outline.items_below_folds());
        }
        for item in items {
            self.keep(side, item);
        }
    }

    /// Keeps an event in both runs, and says whether that is new.
    fn keep(&mut self, side: usize, item: Item) -> bool {
        let mut is_new = false;
        for (side, item) in [(side, Some(item)), (1 - side, self.matching.twin(side, item))] {
            let Some(item) = item.filter(|item| !matches!(item, Item::Verdict(_))) else { continue };
            let annotations = &mut self.annotations[side];
            annotations.omitted.retain(|omitted| omitted.whole() != item.whole());
            if !annotations.kept.contains(&item) {
                annotations.kept.push(item);
                is_new = true;
            }
        }
        is_new
    }

    /// Keeps what has a row in only one of the runs that have it, and says whether there was any.
    fn keep_one_sided(&mut self, plans: &[Plan; 2]) -> bool {
        let mut has_any = false;
        for side in [0, 1] {
            for part in &plans[side].parts {
                for &item in &part.items {
                    let request = item.message().and_then(|it| self.matching.traffic[side].requests[it as usize]);
                    let rides_along = request.is_some_and(|request| shows(part, Item::Send(request)));
                    if rides_along {
                        continue;
                    }

                    let Some(twin) = self.matching.twin(side, item) else { continue };
                    if !plans[1 - side].parts.iter().any(|other| shows(other, twin)) {
                        has_any |= self.keep(side, item.whole());
                    }
                }
            }
        }
        has_any
    }

    /// An author's text for a fold is about all that it hides in the run's own figure.
    fn reword_folds(&mut self, side: usize, outline: &Outline) {
        let source = self.matching.sources[side];
        let annotations = &mut self.annotations[side];
        let mut added = annotations.kept.clone();
        added.retain(|item| outline.rows.iter().flat_map(|row| &row.items).all(|own| own.whole() != item.whole()));

        for rows in outline.rows.windows(2) {
            if let Some(fold) = &rows[0].fold
                && rows[0].number.is_none()
                && added.iter().any(|item| fold.events.contains(&source.event_of(*item)))
            {
                annotations.folds.0.retain(|(item, _)| !rows[1].items.contains(item));
                annotations.plain_folds.extend(rows[1].items.first());
            }
        }
    }
}

fn shows(part: &Part, item: Item) -> bool {
    part.items.iter().any(|own| own.whole() == item.whole())
        || item.message().is_some_and(|message| part.unordered.contains(&message))
}
