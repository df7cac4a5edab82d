//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod animated_gif {
    use crate::animated_gif::{GifEncoder, GifLayout};
    use faultline_text::Text;

    #[deprecated = "renamed to `GifLayout`"]
    pub type Film = crate::animated_gif::GifLayout;
    #[deprecated = "renamed to `GifEncoder`"]
    pub type Cut = crate::animated_gif::GifEncoder;

    impl GifLayout {
        #[deprecated = "renamed to `sprite_sheet`"]
        #[doc(hidden)]
        pub fn sheet(&self) -> &str {
            self.sprite_sheet()
        }
    }

    impl GifEncoder {
        #[deprecated = "renamed to `advance`"]
        #[doc(hidden)]
        pub fn go_on(&mut self) -> Result<bool, Text> {
            self.advance()
        }
    }
}

pub mod json {
    use faultline_scenario::run::{Run, Scene};
    use serde_json::Value;

    #[deprecated = "use `narrated_event`, which needs no scene"]
    pub fn event(run: &Run, scene: &Scene) -> Value {
        crate::json::narrated_event(run, scene.event, &scene.narration)
    }
}

pub mod root {
    #[deprecated = "renamed to `EventRange`"]
    pub type Part = crate::EventRange;

    #[deprecated = "renamed to `animated_gif`"]
    pub mod film {
        pub use crate::animated_gif::*;
    }
}

pub mod wire {
    #[deprecated = "renamed to `ExportStatus`"]
    pub use crate::wire::ExportStatus as News;
}
